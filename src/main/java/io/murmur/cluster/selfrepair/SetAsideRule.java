package io.murmur.cluster.selfrepair;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Decides whether a starting node gives up the content of its data directory, and joins empty.
///
/// The only evidence is the epoch in that directory. A node stores only decided epochs of its own cluster, and a lost
/// id stays lost in all later epochs. So neither a timer, a proposal nor an outdated epoch makes a node give up data.
public final class SetAsideRule {

    private SetAsideRule() {}

    /// Returns whether the data must be set aside.
    ///
    /// @param record the bootstrap record in the data directory
    /// @param name the configured name of the node
    /// @param node the id of the data directory
    public static boolean applies(BootstrapRecord record, String name, NodeId node, Safeguards safeguards) {
        if (!(record.phase() instanceof BootstrapPhase.Member(var formed)) || node.equals(formed.idOf(name))) {
            return false;
        }
        // The directory cannot serve under this name. But it may be another member's, and mounted here by mistake.
        boolean isOwnAndLost = record.name().equals(name)
                && record.node().equals(node)
                && formed.lostNodes().contains(node);
        return isOwnAndLost || !safeguards.has(Safeguard.SET_ASIDE_ONLY_IF_LOST);
    }
}
