package io.murmur.backup.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedFiles;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Route;
import io.murmur.backup.archive.Timeline;
import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The [Timeline]s of one cluster as a restore sees them. They can be limited to one backup, and extended with the
/// changes that only the running cluster has. So a restore into the same cluster reaches the present, even if no
/// follower runs. Not thread-safe.
final class Timelines {

    private final String clusterId;
    private final @Nullable String backupName;
    private final Scratch scratch;
    private final Map<String, Timeline> timelines = new TreeMap<>();
    private final Map<String, List<FeedSegment>> liveSegments = new TreeMap<>();

    /// Why the running cluster does not continue a timeline, by namespace.
    private final Map<String, String> liveGaps = new TreeMap<>();

    private Inventory inventory;

    /// @param backupName the only backup to use, or null
    Timelines(Inventory inventory, String clusterId, @Nullable String backupName, Scratch scratch) {
        this.inventory = inventory;
        this.clusterId = clusterId;
        this.backupName = backupName;
        this.scratch = scratch;
    }

    ClusterHistory cluster() {
        return inventory.cluster(clusterId);
    }

    /// Returns the intact backups that may be used, oldest first.
    List<Manifest> backups() {
        return cluster().intactBackups().stream()
                .filter(backup -> backupName == null || backup.name().equals(backupName))
                .toList();
    }

    /// Returns the damage of the backups that could otherwise be used, by their names.
    SortedMap<String, DamagedFile> damagedBackups() {
        SortedMap<String, DamagedFile> damaged = new TreeMap<>(inventory.unreadableBackups());
        for (Manifest backup : cluster().backups()) {
            Optional.ofNullable(cluster().damageOf(backup)).ifPresent(file -> damaged.put(backup.name(), file));
        }
        damaged.keySet().removeIf(name -> backupName != null && !name.equals(backupName));
        return damaged;
    }

    /// Returns the damaged files that are known.
    Collection<DamagedFile> damage() {
        return inventory.damage();
    }

    /// Stops using these files. Returns false if they were all known to be damaged.
    boolean exclude(List<DamagedFile> files) {
        int known = inventory.damage().size();
        inventory = inventory.without(files);
        timelines.clear();
        return inventory.damage().size() > known;
    }

    Timeline of(String namespace) {
        return timelines.computeIfAbsent(namespace, _ -> {
            Timeline stored = cluster().timeline(namespace);
            Timeline limited = backupName == null ? stored : stored.onlyFrom(backupName);
            return liveSegments.containsKey(namespace) ? limited.with(liveSegments.get(namespace)) : limited;
        });
    }

    /// Returns why the running cluster does not have the later changes of a namespace, or null.
    @Nullable
    String liveGapOf(String namespace) {
        return liveGaps.get(namespace);
    }

    /// Copies the changes that follow the first of these routes that the running feed continues.
    void extend(String namespace, List<Route> routes, FeedSource live)
            throws IOException, CommandFailed, InterruptedException {
        if (liveSegments.containsKey(namespace) || routes.isEmpty()) {
            return;
        }
        List<FeedStatus> streams = live.streamsOf(namespace);
        for (Route route : routes) {
            FeedFiles files = Archive.open(new DirectoryStore(scratch.newFile()), null, true)
                    .feeds();
            try {
                new FeedCopier(files, clusterId, namespace, route.readEnd(), FeedCopier.SEGMENT_BYTES)
                        .copy(live, streams, FeedCopier.completeMillisOf(streams.stream(), System.currentTimeMillis()));
                liveSegments.put(namespace, files.list());
                liveGaps.remove(namespace);
                timelines.remove(namespace);
                return;
            } catch (FeedGap gap) {
                liveGaps.put(namespace, String.valueOf(gap.getMessage()));
            }
        }
    }
}
