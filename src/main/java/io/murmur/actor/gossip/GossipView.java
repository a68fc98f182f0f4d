package io.murmur.actor.gossip;

import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.GossipTable;
import io.murmur.machine.NodeId;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// What a node knows by gossip. Written by the gossip actor, read by any thread.
public final class GossipView {

    private static final double MILLIS_PER_SECOND = 1_000;

    private final LongSupplier nanoClock;
    private volatile GossipTable table;

    /// A view without reports.
    ///
    /// @param members nodes that may send reports
    /// @param nanoClock the actor's monotonic clock, in nanoseconds
    public GossipView(int members, LongSupplier nanoClock) {
        this.table = GossipTable.ofNobody(members);
        this.nanoClock = nanoClock;
    }

    void show(GossipTable next) {
        table = next;
    }

    /// The last report of a node, this one included; null if there is none.
    public @Nullable DatedReport of(NodeId node) {
        return table.of(node);
    }

    /// Number of running client operations in the last report of a node; 0 if there is none.
    public int waitingAt(NodeId node) {
        DatedReport known = table.of(node);
        return known == null ? 0 : Math.clamp(known.report().condition().waiting(), 0, Integer.MAX_VALUE);
    }

    /// Minimum age of a report.
    public double ageSeconds(DatedReport known) {
        return known.ageMillis(nanoClock.getAsLong()) / MILLIS_PER_SECOND;
    }

    /// Age of the oldest report of another node; 0 if there is none.
    public double oldestSeconds(NodeId self) {
        return table.all().stream()
                .filter(known -> !known.origin().equals(self))
                .mapToDouble(this::ageSeconds)
                .max()
                .orElse(0);
    }
}
