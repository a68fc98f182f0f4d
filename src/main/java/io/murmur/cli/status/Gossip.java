package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The load and disk figures of a node, as another node has received them through gossip. They are available even if
/// the node itself did not reply to this command. Immutable.
///
/// @param viewer the node that received the gossip
record Gossip(NodeStatus viewer, NodeStatus.GossipReport report) {

    /// Returns the newest gossip about the node of `row` among all nodes that replied, or null if there is none.
    static @Nullable Gossip findNewest(ClusterOverview overview, ClusterOverview.Row row) {
        Gossip newest = null;
        for (NodeStatus viewer : overview.statuses()) {
            NodeStatus.Member member = ClusterOverview.memberSeenBy(viewer, row);
            NodeStatus.GossipReport report = member == null || member.self() ? null : member.heard();
            if (report != null
                    && (newest == null || report.ageSeconds() < newest.report().ageSeconds())) {
                newest = new Gossip(viewer, report);
            }
        }
        return newest;
    }

    List<String> toTableCells(ClusterOverview.Row row) {
        Double roundTrip = roundTripTo(row.name());
        return List.of(
                row.name(),
                Texts.duration(report.ageSeconds()) + " ago",
                viewer.node().name(),
                String.valueOf(report.operationsPerSecond()),
                String.valueOf(report.inFlight()),
                Texts.bytes(report.freeDiskBytes()),
                roundTrip == null ? "?" : Texts.seconds(roundTrip));
    }

    /// Returns the round-trip time in seconds that the viewer has measured to the named node, or null if it is
    /// unknown.
    private @Nullable Double roundTripTo(String name) {
        for (NodeStatus.Member member : viewer.members()) {
            // The viewer's own report contains the round-trip times that it has measured.
            NodeStatus.GossipReport viewerReport = member.self() ? member.heard() : null;
            if (viewerReport != null) {
                return viewerReport.roundTripSeconds().get(name);
            }
        }
        return null;
    }
}
