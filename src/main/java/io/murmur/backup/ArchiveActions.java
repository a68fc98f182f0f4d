package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Pruning;
import io.murmur.backup.archive.Retention;
import io.murmur.backup.archive.Route;
import io.murmur.backup.changes.FlushLog;
import io.murmur.backup.changes.Moments;
import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Lists and prunes the backups in an [Archive], and prints the results. The `murmur backup` subcommands `list` and
/// `prune` call this class.
public record ArchiveActions(Archive archive, PrintWriter out) {

    private static final double BYTES_PER_MIB = 1 << 20;

    /// Prints a table of all complete backups, and the periods that can be restored.
    ///
    /// @throws CommandFailed after printing, if a manifest is damaged
    public void list() throws IOException, CommandFailed {
        Inventory inventory = archive.survey();
        SortedMap<String, List<String>> rows = new TreeMap<>();
        inventory.backups().forEach(backup -> rows.put(backup.name(), toRow(backup)));
        inventory.unreadableBackups().keySet().forEach(name -> rows.put(name, List.of(name, "damaged")));
        TextTable table = new TextTable();
        table.row(List.of("NAME", "STARTED", "CLUSTER", "KEYS", "SIZE", "UPLOADED", "NAMESPACES"));
        rows.values().forEach(table::row);
        out.print(rows.isEmpty() ? archive.location() + " has no complete backup\n" : table.text());
        for (ClusterHistory cluster : inventory.clusters()) {
            for (Manifest backup : cluster.backups()) {
                Optional.ofNullable(cluster.damageOf(backup))
                        .ifPresent(damaged -> out.println(backup.name() + ": " + damaged.getMessage()));
            }
            printPeriods(cluster);
            out.flush();
            printFlushes(cluster);
        }
        out.flush();
        if (!inventory.unreadableBackups().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    inventory.unreadableBackups().values().stream()
                            .map(DamagedFile::getMessage)
                            .collect(Collectors.joining("\n")));
        }
    }

    /// Prints a line for each stretch of time in which the same namespaces can be restored.
    private void printPeriods(ClusterHistory cluster) {
        SortedSet<Long> bounds = new TreeSet<>();
        for (String namespace : cluster.namespacesWithFeeds()) {
            cluster.timeline(namespace)
                    .periods()
                    .forEach(period -> bounds.addAll(List.of(period.fromMillis(), period.untilMillis() + 1)));
        }
        List<Long> ordered = List.copyOf(bounds);
        for (int i = 0; i + 1 < ordered.size(); i++) {
            Period period = new Period(ordered.get(i), ordered.get(i + 1) - 1);
            List<String> namespaces = cluster.namespacesWithFeeds().stream()
                    .filter(namespace -> cluster.timeline(namespace).contains(period.fromMillis()))
                    .toList();
            if (!namespaces.isEmpty() && !isWithinBackup(cluster, period)) {
                out.println("Every moment " + describe(period) + " can be restored: " + String.join(", ", namespaces)
                        + " of cluster " + cluster.id() + ".");
            }
        }
        for (String namespace : cluster.namespacesWithFeeds()) {
            cluster.lostPeriods(namespace, cluster.timeline(namespace).periods())
                    .forEach(period -> out.println(describeLoss("Lost by damage", period, namespace, cluster.id())));
        }
    }

    /// A backup cuts its namespaces one after the other. The moments between those cuts are not worth a line.
    private static boolean isWithinBackup(ClusterHistory cluster, Period period) {
        return cluster.intactBackups().stream()
                .map(backup -> backup.state().feeds().stream()
                        .mapToLong(FeedPosition::millis)
                        .summaryStatistics())
                .anyMatch(cuts -> cuts.getMin() <= period.fromMillis() && period.untilMillis() < cuts.getMax());
    }

    private void printFlushes(ClusterHistory cluster) throws IOException {
        FlushLog log = new FlushLog(Key.ALL_DATABASES, archive.safeguards());
        for (String namespace : cluster.namespacesWithFeeds()) {
            for (Route route : cluster.timeline(namespace).routes()) {
                log.read(route, segment -> segment.kind() == FeedSegment.Kind.FLUSH);
            }
        }
        log.flushes().stream()
                .filter(flush -> flush.startMillis() > 0)
                .forEach(flush -> out.println(flush.describe(ZoneId.systemDefault())));
    }

    static String describeLoss(String heading, Period period, String namespace, String clusterId) {
        return heading + ": " + namespace + " of cluster " + clusterId + ", " + describe(period) + ".";
    }

    private static String describe(Period period) {
        return "from " + Moments.describe(period.fromMillis(), ZoneId.systemDefault()) + " to "
                + Moments.describe(period.untilMillis(), ZoneId.systemDefault());
    }

    private static List<String> toRow(Manifest backup) {
        List<String> skipped = backup.state().skippedNamespaces();
        return List.of(
                backup.name(),
                backup.state().startedAt().truncatedTo(ChronoUnit.SECONDS).toString(),
                backup.clusterId(),
                Long.toString(backup.keys()),
                formatSize(backup.bytes()),
                formatSize(backup.uploadedBytes()),
                backup.state().namespaces().stream()
                                .filter(namespace -> !namespace.isSkipped())
                                .map(ClusterState.Namespace::name)
                                .collect(Collectors.joining(","))
                        + (skipped.isEmpty() ? "" : " (without " + String.join(",", skipped) + ")"));
    }

    /// Deletes the backups that `retention` does not keep, and prints how much space was freed.
    public void prune(Retention retention) throws IOException {
        Pruning.Result result = archive.prune(retention);
        result.deleted().forEach(name -> out.println("Deleted " + name));
        result.namespacesByOldBackup().forEach(this::printKept);
        String spaceMessage = archive.keepsDeletedFiles()
                ? "Marked " + formatSize(result.freedBytes())
                        + " as deleted. The bucket keeps old versions, so only a lifecycle rule frees that space."
                : "Freed " + formatSize(result.freedBytes()) + ".";
        out.println("Backups kept: " + result.kept() + ". " + spaceMessage);
        if (retention.count() > 0 && result.keptOfFollowers() > 0) {
            out.println("Made by backup follow, and so not counted by --keep: " + result.keptOfFollowers()
                    + " of them. Use --keep-for alone to delete those by age.");
        }
        if (result.isBackupRunning()) {
            out.println("A backup is running, so no chunks were deleted. The next prune frees their space.");
        }
    }

    private void printKept(String name, List<String> namespaces) {
        out.println("Kept " + name + ", because newer backups lack the namespace " + String.join(", ", namespaces));
    }

    static String formatSize(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / BYTES_PER_MIB);
    }
}
