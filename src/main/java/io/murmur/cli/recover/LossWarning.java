package io.murmur.cli.recover;

import io.murmur.server.http.status.RecoveryDocument;
import io.murmur.tool.TextTable;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/// The warning that is shown before data directories are declared lost.
final class LossWarning {

    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private LossWarning() {}

    /// Returns a table of the nodes, followed by a description of the writes that will be lost.
    ///
    /// @param remaining the reports of the remaining nodes
    /// @param lostNodes the names of all other nodes
    static String text(List<RecoveryDocument> remaining, List<String> lostNodes) {
        TextTable table = new TextTable();
        table.row(List.of("node", "newest write it holds", "data directory"));
        remaining.forEach(node -> table.row(
                List.of(node.node(), formatTime(node.newestWriteMillis()), node.lacksData() ? "lost data" : "whole")));
        lostNodes.forEach(name -> table.row(List.of(name, "-", "permanently lost")));
        LongSummaryStatistics newestWrites = remaining.stream()
                .mapToLong(RecoveryDocument::newestWriteMillis)
                .summaryStatistics();
        return table.text()
                + "Permanently lost: any writes and deletes after " + formatTime(newestWrites.getMax())
                + ", and earlier ones that none of these nodes holds"
                // If no node is lost, every write up to the time of the oldest data directory is still there.
                + (lostNodes.isEmpty() ? " (none before " + formatTime(newestWrites.getMin()) + ")" : "")
                + ".\nKeys whose delete was lost will reappear.\n";
    }

    private static String formatTime(long millis) {
        return millis == 0 ? "none" : TIME_FORMAT.format(Instant.ofEpochMilli(millis));
    }
}
