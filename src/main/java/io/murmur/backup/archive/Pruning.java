package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Deletes the backups that a [Retention] does not keep, and the chunks and changes that no remaining backup needs.
/// Manifests are deleted first, so an interrupted prune never leaves a backup whose files are missing.
public final class Pruning {

    /// The outcome of a prune.
    ///
    /// @param deleted the names of the deleted backups
    /// @param kept the number of remaining backups
    /// @param keptOfFollowers how many of those were made by a follower
    /// @param isBackupRunning whether all chunks were kept because a running backup may need them
    /// @param namespacesByOldBackup the backups that stay only because the newer ones lack these namespaces
    public record Result(
            List<String> deleted,
            int kept,
            int keptOfFollowers,
            long freedBytes,
            boolean isBackupRunning,
            Map<String, List<String>> namespacesByOldBackup) {

        public Result {
            deleted = List.copyOf(deleted);
            namespacesByOldBackup = Collections.unmodifiableMap(new TreeMap<>(namespacesByOldBackup));
        }
    }

    /// Matches the name of a chunk file, or of a chunk's temporary file.
    private static final Pattern CHUNK_FILE =
            Pattern.compile(SealedFiles.CHUNK_PREFIX + "[0-9a-f]{2}/[0-9a-f]{64}(\\..*\\.tmp)?");

    private static final int PARALLEL_DELETES = 16;

    private final Archive archive;
    private final Store store;
    private final Lease lease;

    Pruning(Archive archive, Store store, Lease lease) {
        this.archive = archive;
        this.store = store;
        this.lease = lease;
    }

    Result run(Retention retention) throws IOException {
        // Check the leases before listing the backups. In the opposite order, a backup could complete between the two
        // steps, and neither step would see it.
        boolean isBackupRunning = lease.isAnyHeld(Lease.BACKUP_PREFIX);
        Inventory inventory = archive.survey();
        if (!inventory.unreadableBackups().isEmpty()) {
            DamagedFile damaged = inventory.unreadableBackups().firstEntry().getValue();
            throw new IOException(
                    damaged.getMessage() + ". Nothing was pruned; delete that file to discard this backup", damaged);
        }
        Set<String> keptNames = new HashSet<>();
        Set<String> oldSegments = new HashSet<>();
        Map<String, Long> horizons = new TreeMap<>();
        Map<String, List<String>> namespacesByOldBackup = new TreeMap<>();
        List<String> oldNotes = new ArrayList<>();
        for (ClusterHistory cluster : inventory.clusters()) {
            if (cluster.backups().isEmpty()) {
                cluster.segments().forEach(segment -> oldSegments.add(segment.file()));
                oldNotes.addAll(archive.notes().filesOf(cluster.id()));
                continue;
            }
            Retention.Choice choice = retention.choose(cluster, archive.safeguards());
            keptNames.addAll(choice.kept());
            namespacesByOldBackup.putAll(choice.namespacesByOldBackup());
            oldSegments.addAll(findOldSegments(cluster, choice));
            boolean losesBackups = choice.kept().size() < cluster.backups().size();
            for (Manifest backup : choice.essential()) {
                if (losesBackups || cluster.damageOf(backup) != null) {
                    requireIntact(backup);
                }
            }
            if (losesBackups || !choice.namespacesByOldBackup().isEmpty()) {
                horizons.put(cluster.id(), choice.horizonMillis());
            }
        }
        List<Manifest> kept = inventory.backups().stream()
                .filter(backup -> keptNames.contains(backup.name()))
                .toList();
        List<Store.FileInfo> unused = findUnusedChunks(kept);
        store.list(FeedFiles.PREFIX, file -> {
            if (oldSegments.contains(file.name())) {
                unused.add(file);
            }
        });
        for (Map.Entry<String, Long> horizon : horizons.entrySet()) {
            archive.notes().releaseBefore(horizon.getKey(), horizon.getValue());
        }
        List<String> deleted = inventory.backupNames().stream()
                .filter(name -> !keptNames.contains(name))
                .toList();
        delete(deleted.stream().map(Archive::manifestFile).toList());
        lease.deleteExpired();
        if (!isBackupRunning) {
            delete(unused.stream().map(Store.FileInfo::name).toList());
            delete(oldNotes);
        }
        return new Result(
                deleted,
                kept.size(),
                (int) kept.stream()
                        .filter(backup -> inventory.cluster(backup.clusterId()).isByFollower(backup))
                        .count(),
                isBackupRunning
                        ? 0
                        : unused.stream().mapToLong(Store.FileInfo::bytes).sum(),
                isBackupRunning,
                namespacesByOldBackup);
    }

    private void requireIntact(Manifest backup) throws IOException {
        try {
            archive.verify(backup);
        } catch (DamagedFile damaged) {
            throw new IOException(
                    damaged.getMessage() + ". Nothing was pruned, because " + backup.name()
                            + " needs it; make a new backup first",
                    damaged);
        }
    }

    /// Returns the chunk files that none of these backups needs. Fails if a needed chunk is missing, because an older
    /// backup may then be the last intact one.
    private List<Store.FileInfo> findUnusedChunks(List<Manifest> kept) throws IOException {
        Set<String> neededChunks = kept.stream().flatMap(Manifest::chunkFiles).collect(Collectors.toSet());
        List<Store.FileInfo> unusedChunks = new ArrayList<>();
        Set<String> missingChunks = new HashSet<>(neededChunks);
        store.list(SealedFiles.CHUNK_PREFIX, file -> {
            missingChunks.remove(file.name());
            if (!neededChunks.contains(file.name())
                    && CHUNK_FILE.matcher(file.name()).matches()) {
                unusedChunks.add(file);
            }
        });
        if (!missingChunks.isEmpty()) {
            throw new DamagedFile(
                    store,
                    missingChunks.iterator().next(),
                    "is missing. Nothing was pruned; bin/murmur backup verify shows which backups need it");
        }
        return unusedChunks;
    }

    private void delete(List<String> names) throws IOException {
        for (int from = 0; from < names.size(); from += PARALLEL_DELETES) {
            if (!lease.wasRenewedInTime()) {
                throw new IOException(
                        "the prune stalled for minutes, so a backup may have started; run the prune again");
            }
            List<String> batch = names.subList(from, Math.min(names.size(), from + PARALLEL_DELETES));
            lease.whileHeld(() -> {
                // `toList` starts all deletions of the batch before the loop waits for the first.
                for (Transfer<String> deletion :
                        batch.stream().map(this::startDeleting).toList()) {
                    deletion.await();
                }
            });
        }
    }

    /// Returns the files whose changes precede all remaining backups of their namespaces. Files from after the start
    /// of the newest backup always stay, because a follower may be about to make the backup that they need.
    private static Set<String> findOldSegments(ClusterHistory cluster, Retention.Choice choice) {
        long newestMillis = cluster.backups().getLast().state().startedAt().toEpochMilli();
        Set<String> old = cluster.segments().stream()
                .filter(segment -> segment.readMillis() < newestMillis)
                .map(FeedSegment::file)
                .collect(Collectors.toCollection(HashSet::new));
        for (String namespace : cluster.namespacesWithFeeds()) {
            long firstCutMillis = cluster.backups().stream()
                    .filter(backup -> choice.keepsChangesAfter(backup, namespace))
                    .flatMap(backup -> backup.state().cutOf(namespace).stream())
                    .mapToLong(FeedPosition::millis)
                    .min()
                    .orElse(Long.MAX_VALUE);
            cluster.segmentsOf(namespace).stream()
                    .filter(segment -> segment.readMillis() >= firstCutMillis)
                    .forEach(segment -> old.remove(segment.file()));
        }
        return old;
    }

    private Transfer<String> startDeleting(String name) {
        return new Transfer<>(() -> {
            store.delete(name);
            return name;
        });
    }
}
