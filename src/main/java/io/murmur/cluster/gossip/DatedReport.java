package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.AgedReport;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;

/// A report and when it was made, as far as this node can tell. Immutable.
///
/// The reports about a node form a lattice: the newer version wins. Of two copies of the same version, the one with
/// the earlier time wins, since the time on the network is not included in an age.
///
/// @param madeNanos latest possible time, by this node's monotonic clock
public record DatedReport(Report report, long madeNanos) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    static DatedReport of(AgedReport told, Now now) {
        return new DatedReport(told.report(), now.nanos() - told.ageMillis() * NANOS_PER_MILLI);
    }

    /// The node that the report is about.
    public NodeId origin() {
        return report.origin();
    }

    /// Minimum age of the report.
    public long ageMillis(long nowNanos) {
        return Math.max(0, nowNanos - madeNanos) / NANOS_PER_MILLI;
    }

    AgedReport toTell(Now now) {
        return new AgedReport(report, ageMillis(now.nanos()));
    }

    boolean isNewerThan(DatedReport other) {
        int byVersion = report.version().compareTo(other.report.version());
        return byVersion == 0 ? madeNanos - other.madeNanos < 0 : byVersion > 0;
    }
}
