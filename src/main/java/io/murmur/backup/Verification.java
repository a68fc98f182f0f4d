package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.TargetCheck;
import io.murmur.backup.load.KeyNames;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// The work of `murmur backup verify`: reads a target back, and prints what is intact and what is lost.
public record Verification(Archive archive, PrintWriter out) {

    /// Reads one backup.
    ///
    /// @throws CommandFailed if it is damaged
    public void verifyBackup(String name) throws IOException, CommandFailed {
        try {
            Manifest backup = archive.find(name);
            archive.verify(backup);
            printIntact(backup);
        } catch (DamagedFile damaged) {
            out.println(name + ": " + damaged.getMessage());
            archive.notes().noteDamage(List.of(damaged.name()), false);
            throw new CommandFailed(ExitCode.REFUSED, "1 of 1 backup cannot be restored");
        } finally {
            out.flush();
        }
    }

    private void printIntact(Manifest backup) {
        out.println(backup.name() + " is intact: " + KeyNames.count(backup.keys()) + ", "
                + ArchiveActions.formatSize(backup.bytes()));
    }

    /// Reads all backups, newest first, and then all changes that continue them.
    ///
    /// @param acceptsLoss whether to give up the lost periods, so that they are no failure from now on
    /// @throws CommandFailed if a backup is damaged, if a period was lost, or if the target has no backup
    public void verifyAll(boolean acceptsLoss) throws IOException, CommandFailed {
        TargetCheck check = new TargetCheck(archive, archive.survey().withoutNotedDamage());
        int backupCount = check.inventory().backupNames().size();
        if (backupCount == 0) {
            throw new CommandFailed(ExitCode.REFUSED, archive.location() + " has no complete backup");
        }
        int damagedCount = readBackups(check);
        int lostCount = 0;
        for (ClusterHistory cluster : check.inventory().clusters()) {
            for (String namespace : cluster.namespacesWithFeeds()) {
                lostCount += readChanges(check, cluster.id(), namespace, acceptsLoss);
            }
        }
        check.noteDamage(true);
        List<String> problems = new ArrayList<>();
        if (damagedCount > 0) {
            problems.add(damagedCount + " of " + KeyNames.count(backupCount, "backup")
                    + " cannot be restored. Make a new" + " backup, and discard a damaged one by deleting its file in "
                    + archive.location() + "/backups");
        }
        if (lostCount > 0 && !acceptsLoss) {
            problems.add(KeyNames.count(lostCount, "period") + " can no longer be restored. Run backup follow, which"
                    + " repairs what the feeds still have. To give up the rest, run backup verify --accept-loss");
        } else if (check.changeCount() > 0
                || check.inventory().clusters().stream().anyMatch(Verification::hasPeriods)) {
            out.println((lostCount > 0 ? "The other changes" : "The change feeds") + " are intact: "
                    + KeyNames.count(check.changeCount(), "change") + ".");
        }
        out.flush();
        if (!problems.isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, String.join(".\n", problems));
        }
    }

    private static boolean hasPeriods(ClusterHistory cluster) {
        return cluster.namespacesWithFeeds().stream()
                .anyMatch(namespace -> !cluster.timeline(namespace).periods().isEmpty());
    }

    /// Returns the number of damaged backups.
    private int readBackups(TargetCheck check) throws IOException {
        SortedMap<String, DamagedFile> unreadable = check.inventory().unreadableBackups();
        unreadable.forEach((name, damaged) -> out.println(name + ": " + damaged.getMessage()));
        int damagedCount = unreadable.size();
        for (Manifest backup : check.inventory().backups().reversed()) {
            DamagedFile damaged = check.readBackup(backup);
            if (damaged == null) {
                printIntact(backup);
            } else {
                out.println(backup.name() + ": " + damaged.getMessage());
                damagedCount++;
            }
            out.flush();
        }
        return damagedCount;
    }

    /// Returns the number of lost periods.
    private int readChanges(TargetCheck check, String clusterId, String namespace, boolean acceptsLoss)
            throws IOException, CommandFailed {
        Set<String> known =
                check.inventory().damage().stream().map(DamagedFile::name).collect(Collectors.toSet());
        List<Period> restorable = check.readPeriods(clusterId, namespace);
        List<Period> lost = check.inventory().cluster(clusterId).lostPeriods(namespace, restorable);
        String effect = lost.isEmpty() ? ". No restore needs that file, so you can delete it." : "";
        check.inventory().damage().stream()
                .filter(damaged -> !known.contains(damaged.name()))
                .forEach(damaged -> out.println(namespace + ": " + damaged.getMessage() + effect));
        for (Period period : lost) {
            if (acceptsLoss) {
                archive.notes().release(clusterId, namespace, period);
            }
            out.println(ArchiveActions.describeLoss(
                    acceptsLoss ? "Given up" : "Lost by damage", period, namespace, clusterId));
        }
        return lost.size();
    }
}
