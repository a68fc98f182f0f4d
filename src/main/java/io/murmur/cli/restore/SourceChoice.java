package io.murmur.cli.restore;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.changes.ClusterChoice;
import io.murmur.backup.changes.Flush;
import io.murmur.backup.changes.LiveFeed;
import io.murmur.backup.changes.MomentSearch;
import io.murmur.backup.changes.Moments;
import io.murmur.backup.changes.RestorePoint;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.restore.DefaultBackup;
import io.murmur.backup.restore.NamespaceReport;
import io.murmur.backup.restore.SelectedKeys;
import io.murmur.backup.restore.Selection;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Chooses the backup or the moment that `murmur restore` loads, and reports that choice.
///
/// @param backupName the value of `--backup`
/// @param sourceId the value of `--cluster`
record SourceChoice(
        Archive archive,
        Inventory inventory,
        @Nullable String backupName,
        @Nullable String sourceId,
        SelectionOptions selectionOptions,
        PrintWriter out) {

    /// Returns the keys of a backup as it is.
    ///
    /// @param runningId the id of the cluster `into`
    SelectedKeys selectBackup(TargetCluster into, String runningId) throws IOException, CommandFailed {
        ClusterHistory named = namedCluster();
        List<Manifest> candidates = named == null ? inventory.backups() : named.backups();
        Manifest backup = backupName == null ? DefaultBackup.choose(candidates, runningId) : archive.find(backupName);
        SortedMap<String, DamagedFile> later = inventory.unreadableBackups().tailMap(backup.name());
        if (backupName == null && !later.isEmpty()) {
            throw later.lastEntry().getValue();
        }
        Selection selection = selectionOptions.toSelection(backup.state().namespaceNames());
        SelectedKeys keys = new SelectedKeys(archive, RestorePoint.of(backup, selection.namespaces()), selection);
        report(keys, into, ZoneId.systemDefault());
        if (backup.state().feeds().stream()
                .anyMatch(feed -> selection.namespaces().contains(feed.namespace()))) {
            out.println("Changes after the backup are left out. To replay the change feed, add --at or --before-flush,"
                    + " such as --at latest.");
        }
        if (backupName == null) {
            out.println("If this restore is interrupted, run it again with --backup " + backup.name() + ".");
        }
        out.flush();
        return keys;
    }

    /// Replays the changes up to a moment, and returns the keys of that moment.
    SelectedKeys selectMoment(TargetCluster into, String runningId, MomentOptions.Parsed options, Scratch scratch)
            throws IOException, CommandFailed, InterruptedException {
        ZoneId zone = options.zone();
        ClusterHistory named = namedCluster();
        String clusterId = (named == null
                        ? ClusterChoice.forMoment(inventory, options.moment(), runningId, zone, archive.safeguards())
                        : named)
                .id();
        var wanted = new MomentSearch.Wanted(
                clusterId,
                backupName,
                options.moment(),
                names -> selectionOptions.toSelection(names).namespaces(),
                selectionOptions.databaseMask(),
                options.acceptsLoss(),
                zone);
        RestorePoint point;
        try (TargetSession session = into.session()) {
            LiveFeed live = clusterId.equals(runningId) ? new LiveFeed(session) : null;
            point = new MomentSearch(archive, inventory, wanted, live, scratch).find();
        }
        List<Flush> flushes = point.flushes();
        out.println("Restoring the state " + (flushes.isEmpty() ? "at " : "before the flush at ")
                + Moments.describe(point.millis(), zone) + ".");
        if (!flushes.isEmpty() && flushes.getLast().commands() > 1) {
            out.println(
                    "It had " + flushes.getLast().commands() + " commands for different slots, which count as one.");
        }
        if (flushes.size() > 1) {
            out.println("Earlier flushes are not undone:");
            flushes.subList(0, flushes.size() - 1).forEach(flush -> out.println("  " + flush.describe(zone)));
        }
        SelectedKeys keys = new SelectedKeys(
                archive,
                point,
                selectionOptions.toSelection(point.backup().state().namespaceNames()));
        report(keys, into, zone);
        List<Long> moments = point.sources().values().stream()
                .filter(RestorePoint.Source::isReplayed)
                .map(RestorePoint.Source::millis)
                .distinct()
                .toList();
        if (moments.isEmpty()) {
            out.println("If this restore is interrupted, run it again with --backup "
                    + point.backup().name() + ".");
        } else if (moments.size() > 1) {
            out.println("The namespaces end at different moments. For one moment in all of them, give --at TIME.");
        } else if (flushes.isEmpty()) {
            out.println("If this restore is interrupted, run it again with --at " + moments.getFirst()
                    + (inventory.clusters().size() > 1 ? " --cluster " + clusterId : "") + ".");
        }
        out.flush();
        return keys;
    }

    /// Returns the cluster that `--backup` or `--cluster` names, or null. Fails if the target has no usable backup.
    private @Nullable ClusterHistory namedCluster() throws IOException, CommandFailed {
        if (inventory.backups().isEmpty()) {
            // This names the reason: the target has no backup, or the newest is damaged.
            var _ = archive.find(backupName);
            throw new IOException(archive.location() + " has just got its first backup; run the command again");
        }
        selectionOptions.requireSkippedIn(inventory.backups());
        ClusterHistory named =
                sourceId == null ? null : ClusterChoice.named(inventory, sourceId, ZoneId.systemDefault());
        if (backupName == null) {
            return named;
        }
        ClusterHistory owner = inventory.cluster(archive.find(backupName).clusterId());
        if (named != null && !named.id().equals(owner.id())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the backup " + backupName + " is of cluster " + owner.id() + ", not " + named.id());
        }
        return owner;
    }

    private void report(SelectedKeys keys, TargetCluster into, ZoneId zone) {
        Manifest backup = keys.point().backup();
        out.println("Backup " + backup.name() + " of cluster " + backup.clusterId() + ", started at "
                + backup.state().startedAt().truncatedTo(ChronoUnit.SECONDS) + ".");
        List<String> destination =
                into.namespaces().stream().map(TargetNamespace::name).toList();
        NamespaceReport.lines(keys, inventory.cluster(backup.clusterId()), destination, zone)
                .forEach(out::println);
        keys.point().warnings().forEach(out::println);
    }
}
