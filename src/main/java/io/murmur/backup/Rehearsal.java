package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.changes.Moment;
import io.murmur.backup.changes.MomentSearch;
import io.murmur.backup.changes.ReplayedKeys;
import io.murmur.backup.changes.RestorePoint;
import io.murmur.backup.changes.Scratch;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.restore.SelectedKeys;
import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The work of `murmur backup verify --rehearse`: restores the latest moment of each cluster as `restore --at latest`
/// would, but into an engine in this process, which drops each key again. It notes each success in the target, from
/// where a follower or the next backup reports it to the nodes.
public record Rehearsal(Archive archive, Scratch scratch, PrintWriter out) {

    /// Rehearses every cluster that has a backup.
    ///
    /// @throws CommandFailed after the last cluster, if one of them cannot be restored
    public void run() throws IOException, CommandFailed, InterruptedException {
        Inventory inventory = archive.survey();
        List<String> failures = new ArrayList<>();
        for (ClusterHistory cluster : inventory.clusters()) {
            try {
                if (!cluster.backups().isEmpty()) {
                    rehearse(inventory, cluster.id());
                }
            } catch (CommandFailed | DamagedFile failure) {
                failures.add("the rehearsal of cluster " + cluster.id() + " has failed: " + failure.getMessage());
            } finally {
                out.flush();
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandFailed(ExitCode.REFUSED, String.join("\n", failures));
        }
    }

    /// Rehearses one cluster.
    public void rehearse(Inventory inventory, String clusterId)
            throws IOException, CommandFailed, InterruptedException {
        long startNanos = System.nanoTime();
        ZoneId zone = ZoneId.systemDefault();
        var wanted = new MomentSearch.Wanted(
                clusterId, null, new Moment.Latest(), names -> names, Key.ALL_DATABASES, false, zone);
        RestorePoint point = new MomentSearch(archive, inventory, wanted, null, scratch).find();
        Map<String, Long> counts = countKeys(point);
        out.println("Rehearsal of cluster " + clusterId + ":");
        point.warnings().forEach(out::println);
        point.sources()
                .forEach((namespace, source) -> out.println("  " + namespace + ": "
                        + KeyNames.count(counts.getOrDefault(namespace, 0L)) + ", " + source.describe(zone) + "."));
        out.printf(
                Locale.ROOT,
                "The rehearsal has restored %s in %.1f s. Loading them into a cluster takes further time.%n",
                KeyNames.count(
                        counts.values().stream().mapToLong(Long::longValue).sum()),
                (System.nanoTime() - startNanos) / 1e9);
        try {
            archive.notes().noteRehearsal(clusterId, System.currentTimeMillis());
        } catch (IOException readOnly) {
            out.println("Warning: the nodes will not learn of this rehearsal, because " + readOnly.getMessage());
        }
    }

    /// Loads every key, and returns the number of those that have not expired, by namespace.
    private Map<String, Long> countKeys(RestorePoint point) throws IOException, CommandFailed, InterruptedException {
        SelectedKeys keys = SelectedKeys.all(archive, point);
        Map<String, Long> counts = new TreeMap<>();
        long nowMillis = System.currentTimeMillis();
        keys.forEach((namespace, key) -> {
            String problem = ReplayedKeys.problemOf(key);
            if (problem != null) {
                throw new CommandFailed(
                        ExitCode.REFUSED,
                        "the key " + KeyNames.printable(key.key().toString()) + " cannot be loaded: " + problem);
            }
            counts.merge(namespace.name(), key.lastExpiresAt() > nowMillis ? 1L : 0L, Long::sum);
        });
        keys.forEachFence((_, _) -> {});
        keys.checkReplies();
        return counts;
    }
}
