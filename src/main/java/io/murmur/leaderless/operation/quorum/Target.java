package io.murmur.leaderless.operation.quorum;

import io.murmur.leaderless.replica.message.Routing;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Voters;
import java.util.List;

/// The nodes to which a request is sent, with the partition, epoch and correlation id that its messages carry.
///
/// @param self this node
/// @param voters the replicas of the partition, in order of preference. With a sloppy quorum, fallback nodes may
///     replace some replicas
/// @param fallbacks the fallback nodes among `voters`
/// @param awaitsHandoff whether a former replica has not yet handed over its rows, which may contain unacknowledged
///     writes
/// @param correlation the id that matches replies with the request. Its lowest [#PHASE_BITS] bits are zero. Each
///     message puts the number of its phase there
/// @param distances the round trip times from this node
public record Target(
        NodeId self,
        int partition,
        long epoch,
        Voters voters,
        List<NodeId> fallbacks,
        boolean awaitsHandoff,
        long correlation,
        Distances distances) {

    /// The number of bits for the phase in a correlation id. A request therefore has at most 16 phases.
    public static final int PHASE_BITS = 4;

    /// Returns all nodes to which the request may be sent.
    public List<NodeId> replicas() {
        return voters.nodes();
    }

    /// Returns the time to add to a configured timeout for replies from all nodes ([Distances#allowanceMillis]).
    public long allowanceMillis() {
        return distances.allowanceMillis(replicas(), replicas().size());
    }

    /// Returns whether a node may still hold data that the replicas have purged. This applies to a fallback node, and
    /// to a node that is about to become a replica.
    public boolean mayHoldPurged(NodeId node) {
        return fallbacks.contains(node) || node.equals(voters.joining());
    }

    /// Returns whether this node is about to stop being a replica of the partition.
    public boolean isLeaving() {
        return self.equals(voters.leaving());
    }

    /// Returns the routing data for the messages of one phase.
    public Routing routing(int phase) {
        return new Routing(correlation | phase, partition, epoch);
    }

    /// Returns whether a reply belongs to `phase`. Late replies to an earlier phase must not count in the current
    /// phase.
    public boolean belongsToPhase(long replyCorrelation, int phase) {
        return replyCorrelation == (correlation | phase);
    }

    /// Returns the same nodes for another request.
    public Target withCorrelation(long other) {
        return new Target(self, partition, epoch, voters, fallbacks, awaitsHandoff, other, distances);
    }

    /// Returns a target of only these replicas.
    public Target only(List<NodeId> replicas) {
        return new Target(
                self, partition, epoch, Voters.of(replicas), List.of(), awaitsHandoff, correlation, distances);
    }
}
