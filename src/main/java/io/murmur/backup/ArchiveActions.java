package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedFiles;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Pruning;
import io.murmur.backup.changes.Moments;
import io.murmur.backup.load.KeyNames;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists, verifies and prunes the backups in an [Archive], and prints the results. The `murmur backup` subcommands
/// `list`, `verify` and `prune` call this class.
public record ArchiveActions(Archive archive, PrintWriter out) {

    private static final double BYTES_PER_MIB = 1 << 20;

    /// Prints a table of all complete backups.
    ///
    /// @throws CommandFailed after printing the table, if a manifest is damaged
    public void list() throws IOException, CommandFailed {
        TextTable table = new TextTable();
        table.row(List.of("NAME", "STARTED", "CLUSTER", "KEYS", "SIZE", "UPLOADED", "NAMESPACES"));
        List<String> names = archive.backupNames();
        List<String> damageMessages = new ArrayList<>();
        for (String name : names) {
            try {
                table.row(toRow(archive.manifest(name)));
            } catch (DamagedFile damaged) {
                // Continue, so that one damaged manifest does not hide the other backups.
                table.row(List.of(name, "damaged"));
                damageMessages.add(damaged.getMessage());
            }
        }
        out.print(names.isEmpty() ? archive.location() + " has no complete backup\n" : table.text());
        for (FeedFiles.Period period :
                FeedFiles.periodsOf(archive.backupsWithFeeds(), archive.feeds().list())) {
            out.println("Every moment from " + Moments.describe(period.fromMillis(), ZoneId.systemDefault()) + " to "
                    + Moments.describe(period.untilMillis(), ZoneId.systemDefault()) + " can be restored: "
                    + String.join(", ", period.namespaces()) + " of cluster " + period.clusterId() + ".");
        }
        out.flush();
        if (!damageMessages.isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, String.join("\n", damageMessages));
        }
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

    /// Reads backups back, newest first, and prints whether each is intact.
    ///
    /// @param name the only backup to verify; null for all backups
    /// @throws CommandFailed if a backup is damaged, or if the archive has no backup
    public void verify(@Nullable String name) throws IOException, CommandFailed {
        List<String> names = name == null ? archive.backupNames() : List.of(name);
        if (names.isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, archive.location() + " has no complete backup");
        }
        int damaged = 0;
        for (String backupName : names.reversed()) {
            damaged += verifyAndPrint(backupName) ? 0 : 1;
            out.flush();
        }
        if (damaged > 0) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    damaged + " of " + KeyNames.count(names.size(), "backup") + " cannot be restored");
        } else if (name == null) {
            verifyChanges();
        }
    }

    private void verifyChanges() throws IOException, CommandFailed {
        FeedFiles files = archive.feeds();
        List<FeedSegment> segments = files.list();
        long count = 0;
        for (int i = 0; i < segments.size(); i++) {
            FeedSegment segment = segments.get(i);
            FeedSegment previous = i == 0 ? segment : segments.get(i - 1);
            if (previous.chain().equals(segment.chain()) && previous.readMillis() < segment.sinceMillis()) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "the changes after " + Moments.describe(previous.completeMillis(), ZoneId.systemDefault())
                                + " are missing; make a new backup");
            }
            try {
                count += files.read(segment).stream()
                        .mapToLong(page -> page.entries().size())
                        .sum();
            } catch (DamagedFile damaged) {
                if (files.exists(segment)) {
                    throw new CommandFailed(
                            ExitCode.REFUSED,
                            damaged.getMessage() + ". The moments after "
                                    + Moments.describe(previous.completeMillis(), ZoneId.systemDefault())
                                    + " need a newer backup");
                }
            }
        }
        if (!segments.isEmpty()) {
            out.println("The change feeds are intact: " + KeyNames.count(count, "change") + ".");
        }
    }

    /// Reads one backup, prints the result, and returns whether the backup is intact.
    private boolean verifyAndPrint(String name) throws IOException {
        try {
            Manifest backup = archive.find(name);
            out.println(
                    name + " is intact: " + KeyNames.count(archive.verify(backup)) + ", " + formatSize(backup.bytes()));
            return true;
        } catch (DamagedFile damaged) {
            out.println(name + ": " + damaged.getMessage());
            return false;
        }
    }

    /// Deletes all but the newest `keep` backups of each cluster, and prints how much space was freed.
    public void prune(int keep) throws IOException {
        Pruning.Result result = archive.prune(keep);
        result.deleted().forEach(name -> out.println("Deleted " + name));
        result.namespacesByOldBackup().forEach(this::printKept);
        String spaceMessage = archive.keepsDeletedFiles()
                ? "Marked " + formatSize(result.freedBytes())
                        + " as deleted. The bucket keeps old versions, so only a lifecycle rule frees that space."
                : "Freed " + formatSize(result.freedBytes()) + ".";
        out.println("Backups kept: " + result.kept() + ". " + spaceMessage);
        if (result.isBackupRunning()) {
            out.println("A backup is running, so no chunks were deleted. The next prune frees their space.");
        }
    }

    private void printKept(String name, List<String> namespaces) {
        out.println("Kept " + name + ", because newer backups lack the namespace " + String.join(", ", namespaces));
    }

    private static String formatSize(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / BYTES_PER_MIB);
    }
}
