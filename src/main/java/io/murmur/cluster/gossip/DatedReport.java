package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.AgedReport;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;

/// A gossip report, with this node's estimate of when it was created. Immutable.
///
/// The reports about a node form a lattice in which the newer version wins. Of two copies of the same version, the
/// copy with the earlier time wins. It is the better estimate, because ages do not include the time on the network.
///
/// @param createdNanos the latest possible creation time, by this node's monotonic clock
public record DatedReport(Report report, long createdNanos) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    static DatedReport of(AgedReport received, Now now) {
        return new DatedReport(received.report(), now.nanos() - received.ageMillis() * NANOS_PER_MILLI);
    }

    /// Returns the node that the report is about.
    public NodeId origin() {
        return report.origin();
    }

    /// Returns a lower bound for the age of the report.
    public long ageMillis(long nowNanos) {
        return Math.max(0, nowNanos - createdNanos) / NANOS_PER_MILLI;
    }

    AgedReport withAge(Now now) {
        return new AgedReport(report, ageMillis(now.nanos()));
    }

    boolean isNewerThan(DatedReport other) {
        int byVersion = report.version().compareTo(other.report.version());
        // The times are subtracted, because a monotonic clock may overflow.
        return byVersion == 0 ? createdNanos - other.createdNanos < 0 : byVersion > 0;
    }
}
