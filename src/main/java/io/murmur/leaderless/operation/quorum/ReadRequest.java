package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.List;

/// Parameters of a read.
///
/// @param repair how replicas are repaired that are behind
/// @param preferred the replicas in the order in which they are asked, reachable ones first
/// @param allReachable whether all of them are reachable
/// @param seen the events of the partition that the session has seen; empty if there is none
public record ReadRequest(
        Key key, Level level, ReadRepair repair, List<NodeId> preferred, boolean allReachable, VersionVector seen) {}
