package io.murmur.leaderless.operation.quorum;

import io.murmur.leaderless.replica.message.Routing;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Voters;
import java.util.List;

/// The nodes to which a request is sent.
///
/// @param self this node
/// @param voters the partition's replicas, preferred first; in a sloppy namespace, fallback nodes may replace some
/// @param fallbacks those fallback nodes
/// @param awaitsRows whether a former replica has still to hand over its rows, which may have unacknowledged writes
/// @param correlation identifies the request; its lowest [#PHASE_BITS] bits are zero and count the request's phases
public record Target(
        NodeId self,
        int partition,
        long epoch,
        Voters voters,
        List<NodeId> fallbacks,
        boolean awaitsRows,
        long correlation) {

    /// A request has at most 16 phases.
    public static final int PHASE_BITS = 4;

    /// All nodes that are asked.
    public List<NodeId> replicas() {
        return voters.nodes();
    }

    /// Whether a node may hold what the replicas have purged: a fallback node, or one that is about to join them.
    public boolean mayHoldPurged(NodeId node) {
        return fallbacks.contains(node) || node.equals(voters.joining());
    }

    /// Whether this node is about to give up its replica.
    public boolean isLeaving() {
        return self.equals(voters.leaving());
    }

    /// The routing data for messages of one phase.
    public Routing routing(int phase) {
        return new Routing(correlation | phase, partition, epoch);
    }

    /// Whether a reply belongs to `phase`. Late replies to an earlier phase must not count in this one.
    public boolean isOf(long replyCorrelation, int phase) {
        return replyCorrelation == (correlation | phase);
    }
}
