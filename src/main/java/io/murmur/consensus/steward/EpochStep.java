package io.murmur.consensus.steward;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.machine.Now;

/// The interface through which an [EpochAgreement] reaches the clock, the network and the disk during one step.
public interface EpochStep {

    Now now();

    /// Returns the latest recovery that this node knows.
    Recovery recovery();

    /// Sends a message to a member, which may be this node.
    void send(FormedCluster.Member to, EpochMessage message);

    /// Stores a promise. The promise is on disk when this method returns.
    void store(Promise promise);

    /// Stores an epoch, and then applies it.
    ///
    /// @param isOwn whether this epoch is the one that this node has proposed last
    void adopt(FormedCluster formed, boolean isOwn);
}
