package io.murmur.backup.archive;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Decides which backups of a cluster a prune keeps. It keeps what either limit keeps.
///
/// Both limits come down to a *horizon*: a time from which every moment that can be restored must stay restorable.
///
/// @param count the number of backups to keep, without damaged ones and those of followers. It is 0 if only the age
///     counts
/// @param sinceMillis the earliest moment to keep, or [Long#MAX_VALUE] if only the count matters
public record Retention(int count, long sinceMillis) {

    /// The decision for one cluster.
    ///
    /// @param kept the names of the backups that stay
    /// @param essential the backups that must be intact before any other is deleted
    /// @param namespacesByOldBackup the backups that stay only because the newer ones lack these namespaces
    record Choice(
            long horizonMillis,
            Set<String> kept,
            List<Manifest> essential,
            Map<String, List<String>> namespacesByOldBackup) {

        /// Returns whether the changes of a namespace after a backup stay too.
        boolean keepsChangesAfter(Manifest backup, String namespace) {
            return kept.contains(backup.name())
                    && namespacesByOldBackup
                            .getOrDefault(backup.name(), List.of(namespace))
                            .contains(namespace);
        }
    }

    public static Retention ofCount(int count) {
        return new Retention(count, Long.MAX_VALUE);
    }

    /// @param cluster has at least one backup
    Choice choose(ClusterHistory cluster, Safeguards safeguards) {
        List<Manifest> backups = cluster.backups();
        List<Manifest> counted = cluster.intactBackups().stream()
                .filter(backup ->
                        !cluster.isByFollower(backup) || !safeguards.has(Safeguard.PRUNE_IGNORES_FOLLOWER_BACKUPS))
                .toList();
        int first = 0;
        if (count == 0) {
            first = backups.size() - 1;
        } else if (counted.size() >= count) {
            first = backups.indexOf(counted.get(counted.size() - count));
        }
        long horizonMillis = Math.min(sinceMillis, backups.get(first).state().endMillis());
        Set<String> kept = new TreeSet<>();
        for (int i = 0; i < backups.size(); i++) {
            // Backups can overlap, so one with an earlier name may begin a period after the horizon.
            ClusterState state = backups.get(i).state();
            if (i >= first || state.endMillis() > (state.feeds().isEmpty() ? sinceMillis : horizonMillis)) {
                kept.add(backups.get(i).name());
            }
        }
        keepForMoment(cluster, horizonMillis, kept);
        Choice choice = new Choice(horizonMillis, kept, new ArrayList<>(), new TreeMap<>());
        keepEssential(backups, choice);
        return choice;
    }

    /// Keeps the backups from which the horizon itself is restored.
    private static void keepForMoment(ClusterHistory cluster, long millis, Set<String> kept) {
        for (String namespace : cluster.namespacesWithFeeds()) {
            Timeline timeline = cluster.timeline(namespace);
            if (timeline.contains(millis)) {
                Stream<Route> routes = timeline.routesUpTo(millis)
                        .filter(route -> route.period().contains(millis));
                routes.findFirst().ifPresent(route -> kept.add(route.backup().name()));
            }
        }
    }

    /// The newest backup with keys always stays, so that empty backups after a `FLUSHALL` cannot displace it. So does
    /// the newest backup of each namespace that the newest of all has left out.
    private static void keepEssential(List<Manifest> backups, Choice choice) {
        Set<String> lacking = new TreeSet<>(backups.getLast().state().skippedNamespaces());
        boolean hasKeys = false;
        for (Manifest backup : backups.reversed()) {
            List<String> lastOf = lacking.stream()
                    .filter(namespace -> !backup.state().cutOf(namespace).isEmpty()
                            || backup.parts().stream().anyMatch(part -> part.belongsTo(namespace)))
                    .toList();
            lastOf.forEach(lacking::remove);
            boolean isNewestWithKeys = !hasKeys && backup.keys() > 0;
            if (!lastOf.isEmpty() || isNewestWithKeys) {
                choice.essential.add(backup);
                if (choice.kept.add(backup.name()) && !isNewestWithKeys) {
                    choice.namespacesByOldBackup.put(backup.name(), lastOf);
                }
            }
            hasKeys |= backup.keys() > 0;
        }
    }
}
