package io.murmur.backup.changes;

import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.load.KeyNames;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.time.ZoneId;
import java.util.List;

/// Chooses the cluster whose history a restore uses. A target often has two: a lost cluster, and the empty one that
/// has replaced it. Taking the wrong one would succeed and restore nothing, so the user must settle any doubt.
public final class ClusterChoice {

    private ClusterChoice() {}

    /// Returns the cluster that the user has named, by its id or by a unique beginning of it.
    public static ClusterHistory named(Inventory inventory, String id, ZoneId zone) throws CommandFailed {
        List<ClusterHistory> all = withBackups(inventory);
        List<ClusterHistory> matching = all.stream()
                .filter(cluster -> !id.isBlank() && cluster.id().startsWith(id.strip()))
                .toList();
        if (matching.size() != 1) {
            throw choose(
                    "--cluster " + KeyNames.maskControlCharacters(id) + " does not name one cluster of the target",
                    all,
                    zone);
        }
        return matching.getFirst();
    }

    /// Returns the only cluster that can have a moment.
    ///
    /// @param inventory has at least one backup
    /// @param runningId the cluster into which the restore loads. Its feeds reach beyond the target
    public static ClusterHistory forMoment(
            Inventory inventory, Moment moment, String runningId, ZoneId zone, Safeguards safeguards)
            throws CommandFailed {
        // A cluster whose manifests are all lost may still be the one that the user means.
        List<ClusterHistory> all = inventory.clusters().stream()
                .filter(cluster -> !cluster.backups().isEmpty()
                        || !cluster.namespacesWithFeeds().isEmpty())
                .toList();
        List<ClusterHistory> possible = all.stream()
                .filter(cluster -> mayHave(cluster, moment, cluster.id().equals(runningId)))
                .toList();
        if (all.size() == 1 || !safeguards.has(Safeguard.RESTORE_NEEDS_ONE_CLUSTER)) {
            return all.getLast();
        } else if (possible.size() == 1 && !possible.getFirst().backups().isEmpty()) {
            return possible.getFirst();
        }
        throw possible.isEmpty()
                ? choose("none of the clusters in the target has that moment", all, zone)
                : choose("the target has backups of several clusters", possible, zone);
    }

    private static boolean mayHave(ClusterHistory cluster, Moment moment, boolean isRunning) {
        return switch (moment) {
            case Moment.At(long millis) ->
                cluster.namespacesWithFeeds().stream()
                        .map(cluster::timeline)
                        .anyMatch(timeline -> timeline.contains(millis)
                                || (isRunning
                                        && timeline.routesUpTo(millis).findAny().isPresent()));
            case Moment.BeforeLastFlush _ -> !cluster.namespacesWithFeeds().isEmpty();
            case Moment.Now _, Moment.Latest _ -> true;
        };
    }

    private static List<ClusterHistory> withBackups(Inventory inventory) {
        return inventory.clusters().stream()
                .filter(cluster -> !cluster.backups().isEmpty())
                .toList();
    }

    private static CommandFailed choose(String reason, List<ClusterHistory> clusters, ZoneId zone) {
        StringBuilder text = new StringBuilder(
                reason + "; nothing was restored. Choose a cluster, or one of its backups with --backup:");
        for (ClusterHistory cluster : clusters) {
            if (cluster.backups().isEmpty()) {
                text.append("\n  (cluster " + cluster.id() + " has changes, but no backup that can be read)");
                continue;
            }
            long fromMillis = cluster.backups().getFirst().state().startedAt().toEpochMilli();
            text.append("\n  --cluster " + cluster.id() + "  (from " + Moments.describe(fromMillis, zone) + " to "
                    + Moments.describe(Math.max(fromMillis, cluster.lastMillis()), zone) + "; its last backup has "
                    + KeyNames.count(cluster.backups().getLast().keys()) + ")");
        }
        return new CommandFailed(ExitCode.USAGE, text.toString());
    }
}
