package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.Delay;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates the gossip reports about this node, and decides when a new one is due. Mutable, and owned by one
/// [GossipMachine].
final class OwnReports {

    private final NodeId self;
    private final GossipSettings settings;
    private Version version;
    private @Nullable Report lastReport;
    private long roundsSinceReport;
    /// Whether other nodes have a report about this node whose version is higher than that of this process's last
    /// report.
    private boolean isSuperseded;

    /// Creates the reporter.
    ///
    /// @param knownReport the report about this node that is known at the start; null if there is none
    OwnReports(GossipMachine.Identity identity, @Nullable Report knownReport, GossipSettings settings) {
        this.self = identity.node();
        this.settings = settings;
        this.version = Version.ofBoot(identity.boot());
        if (knownReport != null && knownReport.version().boot() == identity.boot()) {
            version = knownReport.version();
            lastReport = knownReport;
        } else if (knownReport != null) {
            onVersionSeen(knownReport.version());
        }
    }

    /// Handles the end of a round.
    ///
    /// @return the report to send now; null if none is due
    @Nullable
    Report tick(NodeCondition condition, RoundTrips roundTrips, int memberCount) {
        roundsSinceReport++;
        Report previous = lastReport;
        NodeCondition steadyCondition =
                previous == null ? condition : condition.ignoringSmallChangesSince(previous.condition());
        return previous == null || isDue(previous, steadyCondition, memberCount)
                ? createReport(steadyCondition, roundTrips.delays())
                : null;
    }

    /// Returns whether a new report is due. Round trip times change all the time, so they never trigger a report.
    /// They are only included in the next one.
    private boolean isDue(Report previous, NodeCondition condition, int memberCount) {
        int pauseRounds = settings.pauseRounds(memberCount);
        return isSuperseded
                || condition.isUrgentAfter(previous.condition())
                || (!condition.equals(previous.condition()) && roundsSinceReport >= pauseRounds)
                || (settings.repeatPauses() > 0 && roundsSinceReport >= (long) pauseRounds * settings.repeatPauses());
    }

    private Report createReport(NodeCondition condition, List<Delay> delays) {
        version = version.next();
        Report report = new Report(self, version, condition, delays);
        lastReport = report;
        roundsSinceReport = 0;
        isSuperseded = false;
        return report;
    }

    /// Records the version of another node's report about this node. If that version is higher than the own one, it
    /// comes from an earlier process, and the next report must exceed it.
    void onVersionSeen(Version received) {
        if (settings.safeguards().has(Safeguard.SUPERSEDE_OWN_OLD_REPORTS) && received.compareTo(version) > 0) {
            version = version.superseding(received);
            isSuperseded = true;
        }
    }

    /// Returns the last report with a higher version if [#onVersionSeen] has made that necessary, and otherwise null.
    @Nullable
    Report reissueIfSuperseded() {
        Report previous = lastReport;
        return isSuperseded && previous != null ? createReport(previous.condition(), previous.delays()) : null;
    }
}
