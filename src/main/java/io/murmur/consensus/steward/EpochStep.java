package io.murmur.consensus.steward;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.machine.Now;

/// What an [EpochAgreement] sees and does in one step.
public interface EpochStep {

    Now now();

    /// The last recovery that this node knows.
    Recovery recovery();

    /// Sends to a member, which may be this node.
    void send(FormedCluster.Member to, EpochMessage message);

    /// Stores a promise; it is on the disk when this returns.
    void store(Promise promise);

    /// Stores an epoch, and then puts it in force.
    ///
    /// @param isOwn whether it is the one that this node has proposed last
    void adopt(FormedCluster formed, boolean isOwn);
}
