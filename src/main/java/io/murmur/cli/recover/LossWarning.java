package io.murmur.cli.recover;

import io.murmur.tool.TextTable;
import io.murmur.server.http.status.RecoveryDocument;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/// The warning that is shown before data directories are declared lost.
final class LossWarning {

    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private LossWarning() {}

    /// Returns a table of the nodes, followed by a description of the writes that will be lost.
    ///
    /// @param left the reports of the remaining nodes
    /// @param gone the names of all other nodes
    static String text(List<RecoveryDocument> left, List<String> gone) {
        TextTable table = new TextTable();
        table.row(List.of("node", "newest write it holds", "data directory"));
        left.forEach(node -> table.row(
                List.of(node.node(), moment(node.newestWriteMillis()), node.lacksData() ? "lost data" : "whole")));
        gone.forEach(name -> table.row(List.of(name, "-", "permanently lost")));
        LongSummaryStatistics newest =
                left.stream().mapToLong(RecoveryDocument::newestWriteMillis).summaryStatistics();
        return table.text()
                + "Permanently lost: any writes and deletes after " + moment(newest.getMax())
                + ", and earlier ones that none of these nodes holds"
                + (gone.isEmpty() ? " (none before " + moment(newest.getMin()) + ")" : "")
                + ".\nKeys whose delete was lost will reappear.\n";
    }

    private static String moment(long millis) {
        return millis == 0 ? "none" : MOMENT.format(Instant.ofEpochMilli(millis));
    }
}
