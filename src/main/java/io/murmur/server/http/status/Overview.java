package io.murmur.server.http.status;

import io.murmur.machine.trace.Activity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `GET /overview`: the state of the cluster as one node sees it, for the dashboard. Immutable.
///
/// @param sampledSeconds the length of the period that `loads` covers; 0 if sampling has only just begun
/// @param loads the load from this node's clients
/// @param cluster the figures of all nodes; null while this node is not in a cluster
public record Overview(
        int format,
        ClusterHealth health,
        NodeStatus status,
        double sampledSeconds,
        List<Activity.Load> loads,
        @Nullable ClusterDocument cluster) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public Overview {
        loads = List.copyOf(loads);
    }
}
