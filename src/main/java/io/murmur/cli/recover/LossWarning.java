package io.murmur.cli.recover;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.server.http.status.RecoveryDocument;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.Collectors;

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
        List<String> replaced = lostNodes.stream()
                .filter(name -> remaining.stream()
                        .anyMatch(node ->
                                node.replaced() != null && node.replaced().contains(name)))
                .toList();
        // A data directory does not know what a majority has decided without it, not even that it was declared lost.
        boolean mayBeOutdated = lostNodes.size() > remaining.size() || !replaced.isEmpty();
        String intact = mayBeOutdated ? "possibly outdated" : "whole";
        TextTable table = new TextTable();
        table.row(List.of("node", "newest write it holds", "data directory"));
        remaining.forEach(node -> table.row(
                List.of(node.node(), formatTime(node.newestWriteMillis()), node.lacksData() ? "lost data" : intact)));
        lostNodes.forEach(name -> table.row(List.of(name, "-", "permanently lost")));
        LongSummaryStatistics newestWrites = remaining.stream()
                .mapToLong(RecoveryDocument::newestWriteMillis)
                .summaryStatistics();
        return table.text()
                + "Permanently lost: any writes and deletes after " + formatTime(newestWrites.getMax())
                + ", and earlier ones that none of these nodes holds"
                // If no node is lost, every write up to the time of the oldest data directory is still there.
                + (lostNodes.isEmpty() ? " (none before " + formatTime(newestWrites.getMin()) + ")" : "")
                + ".\nKeys whose delete was lost will reappear.\n"
                + transactionAdvice(remaining)
                + (mayBeOutdated ? mountAdvice(replaced) : "");
    }

    /// Says how to make the transactions whole again that span several groups.
    private static String transactionAdvice(List<RecoveryDocument> remaining) {
        List<String> spread = remaining.stream()
                .flatMap(node -> Objects.requireNonNullElse(node.spread(), List.<String>of()).stream())
                .distinct()
                .toList();
        if (spread.isEmpty()) {
            return "";
        }
        return "Each group goes back separately, so a transaction across groups can be partly present in "
                + Texts.joinWithAnd(spread)
                + ". To make them whole, stop the continuous backup before the recovery. Afterwards, and before"
                + " clients write, restore its last moment:\n"
                + spread.stream()
                        .map(name -> "  murmur restore --from BACKUPS --at latest --namespace " + name + " --exact\n")
                        .collect(Collectors.joining());
    }

    private static String mountAdvice(List<String> replaced) {
        return (replaced.isEmpty()
                        ? ""
                        : "Earlier data directories of " + Texts.joinWithAnd(replaced) + " were declared lost. ")
                + "The missing nodes may have continued without the remaining data directories, and declared them"
                + " lost. " + FormedCluster.Lost.NEWER_DATA_ADVICE
                + ". Then do not recover: stop the nodes, unmount those volumes, and start the nodes again.\n";
    }

    private static String formatTime(long millis) {
        return millis == 0 ? "none" : TIME_FORMAT.format(Instant.ofEpochMilli(millis));
    }
}
