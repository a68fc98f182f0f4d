package io.murmur.actor.gossip;

import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.GossipTable;
import io.murmur.machine.NodeId;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The latest gossip reports that this node has about all nodes. Written by the gossip actor, and read by any thread.
public final class GossipView {

    private static final double MILLIS_PER_SECOND = 1_000;

    private final LongSupplier nanoClock;
    private volatile GossipTable table;

    /// Creates a view without reports.
    ///
    /// @param memberCount the number of nodes that may send reports
    /// @param nanoClock the actor's monotonic clock, in nanoseconds
    public GossipView(int memberCount, LongSupplier nanoClock) {
        this.table = GossipTable.empty(memberCount);
        this.nanoClock = nanoClock;
    }

    void publish(GossipTable newTable) {
        table = newTable;
    }

    /// Returns the latest report of `node`, which may be this node, or null if there is none.
    public @Nullable DatedReport reportOf(NodeId node) {
        return table.find(node);
    }

    /// Returns the number of client operations in flight according to the latest report of `node`, or 0 if there is
    /// no report.
    public int operationsInFlightAt(NodeId node) {
        DatedReport report = table.find(node);
        return report == null ? 0 : Math.clamp(report.report().condition().operationsInFlight(), 0, Integer.MAX_VALUE);
    }

    /// Returns a lower bound for the age of a report.
    public double ageSeconds(DatedReport report) {
        return report.ageMillis(nanoClock.getAsLong()) / MILLIS_PER_SECOND;
    }

    /// Returns the age of the oldest report from another node, or 0 if there is none.
    public double oldestAgeSeconds(NodeId self) {
        return table.all().stream()
                .filter(report -> !report.origin().equals(self))
                .mapToDouble(this::ageSeconds)
                .max()
                .orElse(0);
    }
}
