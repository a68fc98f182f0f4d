package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one node has received about another by gossip. The other node need not have answered itself. Immutable.
///
/// @param viewer the node that has received it
record Gossip(NodeStatus viewer, NodeStatus.Heard heard) {

    /// The latest gossip about a node among all nodes that answered; null if there is none.
    static @Nullable Gossip newestOf(ClusterPicture picture, ClusterPicture.Row row) {
        Gossip newest = null;
        for (NodeStatus viewer : picture.answered()) {
            NodeStatus.Member seen = ClusterPicture.sight(viewer, row);
            NodeStatus.Heard heard = seen == null || seen.self() ? null : seen.heard();
            if (heard != null
                    && (newest == null || heard.ageSeconds() < newest.heard().ageSeconds())) {
                newest = new Gossip(viewer, heard);
            }
        }
        return newest;
    }

    List<String> cells(ClusterPicture.Row row) {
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

    /// The round-trip time that the viewer has measured.
    private @Nullable Double roundTripTo(String name) {
        for (NodeStatus.Member member : viewer.members()) {
            NodeStatus.Heard own = member.self() ? member.heard() : null;
            if (own != null) {
                return own.roundTripSeconds().get(name);
            }
        }
        return null;
    }
}
