package io.murmur.cli.status;

import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.List;

/// Formats who suspects whom, and which nodes are slow themselves, for `murmur status`.
final class SuspicionTable {

    private SuspicionTable() {}

    /// Returns the suspicions that the nodes have reported of themselves. They are newer than any gossip.
    static List<FailureDetection.Suspicion> suspicions(ClusterOverview overview) {
        List<FailureDetection.Suspicion> all = new ArrayList<>();
        for (NodeStatus status : overview.statuses()) {
            FailureDetection detection = status.failureDetection();
            if (detection != null) {
                detection.suspicions().stream()
                        .filter(suspicion ->
                                suspicion.observer().equals(status.node().name()))
                        .forEach(all::add);
            }
        }
        return all;
    }

    /// Returns the text after an empty line, or an empty text if there is nothing to report.
    static String text(ClusterOverview overview) {
        List<FailureDetection.Suspicion> suspicions = suspicions(overview);
        TextTable table = new TextTable();
        table.row(List.of("node", "suspects", "phi", "verdict"));
        suspicions.forEach(suspicion -> table.row(List.of(
                suspicion.observer(),
                suspicion.suspect(),
                String.valueOf(suspicion.phi()),
                (suspicion.unreachable() ? "unreachable" : "late")
                        + (suspicion.refuted() ? ", but it replies to other nodes" : ""))));
        StringBuilder text = new StringBuilder(suspicions.isEmpty() ? "" : table.text());
        for (NodeStatus status : overview.statuses()) {
            FailureDetection detection = status.failureDetection();
            if (detection != null && detection.ownDelaySeconds() > 0) {
                text.append(status.node().name() + " was slow itself, and waits "
                        + Texts.seconds(detection.ownDelaySeconds()) + " longer for other nodes\n");
            }
        }
        return text.isEmpty() ? "" : "\n" + text;
    }
}
