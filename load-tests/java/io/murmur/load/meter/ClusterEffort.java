package io.murmur.load.meter;

import java.io.IOException;

/// The work of all nodes of a cluster since they started. Figures that a store does not report are NaN.
///
/// @param syncs that writes wait for before they are acknowledged
/// @param frames sent to other nodes
/// @param bytes sent to other nodes
public record ClusterEffort(double syncs, double frames, double bytes) {

    public static final ClusterEffort UNKNOWN = new ClusterEffort(Double.NaN, Double.NaN, Double.NaN);
    public static final ClusterEffort NONE = new ClusterEffort(0, 0, 0);

    /// Reads the counters of a cluster.
    public interface Source {
        ClusterEffort read() throws IOException;
    }

    public ClusterEffort plus(ClusterEffort other) {
        return new ClusterEffort(syncs + other.syncs, frames + other.frames, bytes + other.bytes);
    }

    /// The work since `earlier`.
    public ClusterEffort since(ClusterEffort earlier) {
        return new ClusterEffort(syncs - earlier.syncs, frames - earlier.frames, bytes - earlier.bytes);
    }
}
