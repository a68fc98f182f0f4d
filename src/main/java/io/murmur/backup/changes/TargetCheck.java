package io.murmur.backup.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Route;
import io.murmur.backup.archive.Timeline;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads backups and changes back, and keeps an [Inventory] that is without the damaged files. Not thread-safe.
public final class TargetCheck {

    private final Archive archive;
    private final Set<String> intactBackups = new HashSet<>();
    private Inventory inventory;
    private long changeCount;

    public TargetCheck(Archive archive, Inventory inventory) {
        this.archive = archive;
        this.inventory = inventory;
    }

    /// Returns what can be restored, as far as the checks so far have shown.
    public Inventory inventory() {
        return inventory;
    }

    /// Returns the number of changes in the periods that [#readPeriods] has returned.
    public long changeCount() {
        return changeCount;
    }

    /// Reads a backup, and returns its first damaged file, or null if it is intact.
    public @Nullable DamagedFile readBackup(Manifest backup) throws IOException {
        try {
            if (!intactBackups.contains(backup.name())) {
                archive.verify(backup);
                intactBackups.add(backup.name());
            }
            return null;
        } catch (DamagedFile damaged) {
            inventory = inventory.without(List.of(damaged));
            return damaged;
        }
    }

    /// Reads all routes of a namespace, and returns the periods that they really restore.
    public List<Period> readPeriods(String clusterId, String namespace) throws IOException, CommandFailed {
        long countBefore = changeCount;
        while (true) {
            List<Period> periods = new ArrayList<>();
            List<DamagedFile> damage = new ArrayList<>();
            changeCount = countBefore;
            for (Route route : inventory.cluster(clusterId).timeline(namespace).routes()) {
                RouteReader reader = new RouteReader(route).read(Long.MAX_VALUE, (_, _, _) -> changeCount++);
                periods.add(new Period(route.period().fromMillis(), reader.completeMillis()));
                damage.addAll(reader.damage(true));
            }
            if (damage.isEmpty()) {
                return Period.union(periods);
            }
            inventory = inventory.without(damage);
        }
    }

    /// Reads what a restore of the latest moment needs: the newest backup, and the changes after it.
    public void readLatest(String clusterId) throws IOException, CommandFailed {
        int known;
        do {
            known = inventory.damage().size();
            ClusterHistory cluster = inventory.cluster(clusterId);
            if (!cluster.intactBackups().isEmpty()) {
                var _ = readBackup(cluster.intactBackups().getLast());
            }
            for (String namespace : cluster.namespacesWithFeeds()) {
                readNewestRoute(cluster.timeline(namespace));
            }
        } while (inventory.damage().size() > known);
    }

    /// Like a restore, it passes over a backup that its files do not continue, if an older one remains.
    private void readNewestRoute(Timeline timeline) throws IOException, CommandFailed {
        List<DamagedFile> damage = List.of();
        for (Iterator<Route> routes = timeline.routesUpTo(Long.MAX_VALUE).iterator(); routes.hasNext(); ) {
            Route route = routes.next();
            var _ = readBackup(route.backup());
            RouteReader reader = new RouteReader(route).read(Long.MAX_VALUE, (_, _, _) -> {});
            damage = reader.damage(true);
            if (damage.size() == reader.damage(false).size()) {
                break;
            }
        }
        inventory = inventory.without(damage);
    }

    /// Notes the damaged files in the target, for the commands that do not read them.
    ///
    /// @param areAll whether the whole target was read
    public void noteDamage(boolean areAll) {
        archive.notes()
                .noteDamage(inventory.damage().stream().map(DamagedFile::name).toList(), areAll);
    }
}
