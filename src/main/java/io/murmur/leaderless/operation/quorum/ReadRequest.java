package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.List;

/// The parameters of a read.
///
/// @param repair how the read repairs replicas that are out of date
/// @param preferred the replicas in the order in which they are asked, with the reachable ones first
/// @param allReachable whether all replicas are reachable
/// @param seen the events of the partition that the session has seen, or empty without a session
public record ReadRequest(
        Key key, Level level, ReadRepair repair, List<NodeId> preferred, boolean allReachable, VersionVector seen) {

    /// Returns the same settings for a key and an order of the replicas.
    public ReadRequest with(Key otherKey, List<NodeId> order) {
        return new ReadRequest(otherKey, level, repair, order, allReachable, seen);
    }
}
