package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The load and disk figures of a node, as another node has received them through gossip. They are available even if
/// the node itself did not reply to this command. Immutable.
///
/// @param viewer the node that received the gossip
record Gossip(NodeStatus viewer, NodeStatus.GossipReport heard) {

    /// Returns the newest gossip about the node of `row` among all nodes that replied, or null if there is none.
    static @Nullable Gossip newestOf(ClusterOverview overview, ClusterOverview.Row row) {
        Gossip newest = null;
        for (NodeStatus viewer : overview.answered()) {
            NodeStatus.Member seen = ClusterOverview.memberSeenBy(viewer, row);
            NodeStatus.GossipReport heard = seen == null || seen.self() ? null : seen.heard();
            if (heard != null
                    && (newest == null || heard.ageSeconds() < newest.heard().ageSeconds())) {
                newest = new Gossip(viewer, heard);
            }
        }
        return newest;
    }

    List<String> cells(ClusterOverview.Row row) {
        Double roundTrip = roundTripTo(row.name());
        return List.of(
                row.name(),
                Texts.span(heard.ageSeconds()) + " ago",
                viewer.node().name(),
                String.valueOf(heard.operationsPerSecond()),
                String.valueOf(heard.inFlight()),
                Texts.bytes(heard.freeDiskBytes()),
                roundTrip == null ? "?" : Texts.seconds(roundTrip));
    }

    /// Returns the round-trip time in seconds that the viewer has measured to the named node, or null if it is
    /// unknown.
    private @Nullable Double roundTripTo(String name) {
        for (NodeStatus.Member member : viewer.members()) {
            // The viewer's own report contains the round-trip times that it has measured.
            NodeStatus.GossipReport own = member.self() ? member.heard() : null;
            if (own != null) {
                return own.roundTripSeconds().get(name);
            }
        }
        return null;
    }
}
