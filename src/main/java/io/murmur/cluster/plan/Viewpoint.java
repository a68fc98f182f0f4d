package io.murmur.cluster.plan;

import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.function.Predicate;

/// The local knowledge of the node that proposes an epoch, in addition to the last epoch. Safety does not depend on
/// any of it.
///
/// @param isReachable whether a member is reachable, and its replicas serve requests
/// @param isVacant whether a recovery has declared a member's data directory lost, and no other has replaced it
/// @param addresses the addresses in `murmur.cluster.nodes`, by name
public record Viewpoint(
        Predicate<NodeId> isReachable, Predicate<NodeId> isVacant, Map<String, String> addresses, long wallMillis) {}
