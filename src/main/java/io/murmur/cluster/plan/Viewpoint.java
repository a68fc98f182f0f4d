package io.murmur.cluster.plan;

import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.function.Predicate;

/// What the node that proposes an epoch knows beside the last one. None of it is part of a safety argument.
///
/// @param isReachable whether a member is heard, and answers for its replicas
/// @param isVacant whether a recovery has given up the data directory of a member, and none has taken its place
/// @param addresses the addresses in `murmur.cluster.nodes`, by name
public record Viewpoint(
        Predicate<NodeId> isReachable, Predicate<NodeId> isVacant, Map<String, String> addresses, long wallMillis) {}
