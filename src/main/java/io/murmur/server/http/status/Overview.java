package io.murmur.server.http.status;

import io.murmur.machine.trace.Activity;
import java.util.List;

/// The document of `GET /overview`: what the dashboard shows of the cluster, as one node sees it. Immutable.
///
/// @param sampledSeconds the length of the period that `loads` describe; 0 if sampling has only just begun
/// @param loads of the clients of this node
public record Overview(
        int format, ClusterHealth health, NodeStatus status, double sampledSeconds, List<Activity.Load> loads) {

    /// The version of the document that this program writes.
    public static final int FORMAT = 1;

    public Overview {
        loads = List.copyOf(loads);
    }
}
