package io.murmur.load.meter;

import java.io.IOException;

/// The work that all nodes of a cluster have done since they started. A figure that a store does not report is NaN.
///
/// @param syncs the number of disk syncs that writes waited for before they were acknowledged
/// @param frames the number of frames sent to other nodes
/// @param bytes the number of bytes sent to other nodes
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

    /// Returns the work done since the reading `earlier`.
    public ClusterEffort since(ClusterEffort earlier) {
        return new ClusterEffort(syncs - earlier.syncs, frames - earlier.frames, bytes - earlier.bytes);
    }
}
