package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Deletes old backups, and the chunks that no remaining backup needs. Manifests are deleted before chunks, so an
/// interrupted prune never leaves a backup whose chunks are missing.
public final class Pruning {

    /// The outcome of a prune.
    ///
    /// @param deleted the names of the deleted backups
    /// @param kept the number of remaining backups
    /// @param isBackupRunning whether all chunks were kept because a running backup may need them
    /// @param namespacesByOldBackup the backups that stay only because the newer ones lack these namespaces
    public record Result(
            List<String> deleted,
            int kept,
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

    /// Prunes the archive, keeping the newest `keep` backups of each cluster.
    Result run(int keep) throws IOException {
        // Check the leases before listing the backups. In the opposite order, a backup could complete between the two
        // steps, and neither step would see it.
        boolean isBackupRunning = lease.isAnyHeld(Lease.BACKUP_PREFIX);
        List<String> names = archive.backupNames();
        List<String> obsoleteBackups = new ArrayList<>();
        Set<String> neededChunks = new HashSet<>();
        Map<String, Integer> backupCountByCluster = new HashMap<>();
        // Each cluster's newest backup with keys is always kept, so that empty backups after a FLUSHALL cannot
        // displace it. So is the newest backup of each namespace that the cluster's newest backup has left out.
        List<Manifest> protectedBackups = new ArrayList<>();
        Set<String> clustersWithKeys = new HashSet<>();
        Map<String, Set<String>> lackingByCluster = new HashMap<>();
        Map<String, List<String>> namespacesByOldBackup = new HashMap<>();
        Set<String> prunedClusters = new HashSet<>();
        Map<String, Long> firstCutByCluster = new HashMap<>();
        for (String name : names.reversed()) {
            Manifest manifest = manifest(name);
            boolean isNewestWithKeys = manifest.keys() > 0 && clustersWithKeys.add(manifest.clusterId());
            List<String> lastOf = takeLackingNamespaces(manifest, lackingByCluster);
            boolean isProtected = isNewestWithKeys || !lastOf.isEmpty();
            // The loop goes from new to old, so the count is this backup's rank in its cluster: 1 for the newest.
            boolean isOld = backupCountByCluster.merge(manifest.clusterId(), 1, Integer::sum) > keep;
            if (isOld && !isProtected) {
                obsoleteBackups.addFirst(name);
                prunedClusters.add(manifest.clusterId());
            } else {
                manifest.chunkFiles().forEach(neededChunks::add);
                firstCutByCluster.merge(manifest.clusterId(), manifest.state().firstCutMillis(), Math::min);
            }
            if (isProtected) {
                protectedBackups.add(manifest);
            }
            if (isOld && !lastOf.isEmpty()) {
                namespacesByOldBackup.put(name, lastOf);
            }
        }
        List<Store.FileInfo> unusedChunks = findUnusedChunks(neededChunks);
        unusedChunks.addAll(findOldSegments(firstCutByCluster));
        // Before a cluster loses a backup, check that its protected backups can be restored.
        for (Manifest backup : protectedBackups) {
            if (prunedClusters.contains(backup.clusterId())) {
                requireIntact(backup);
            }
        }
        delete(obsoleteBackups.stream().map(Archive::manifestFile).toList());
        lease.deleteExpired();
        int kept = names.size() - obsoleteBackups.size();
        if (isBackupRunning) {
            return new Result(obsoleteBackups, kept, 0, true, namespacesByOldBackup);
        }
        delete(unusedChunks.stream().map(Store.FileInfo::name).toList());
        long freedBytes = unusedChunks.stream().mapToLong(Store.FileInfo::bytes).sum();
        return new Result(obsoleteBackups, kept, freedBytes, false, namespacesByOldBackup);
    }

    /// Returns the namespaces that a backup has and all newer ones lack, and removes them from `lackingByCluster`. Must
    /// be called for each backup, newest first.
    private static List<String> takeLackingNamespaces(Manifest backup, Map<String, Set<String>> lackingByCluster) {
        List<String> skipped = backup.state().skippedNamespaces();
        Set<String> lacking = lackingByCluster.computeIfAbsent(backup.clusterId(), _ -> new TreeSet<>(skipped));
        List<String> found = lacking.stream()
                .filter(namespace -> backup.parts().stream().anyMatch(part -> part.belongsTo(namespace)))
                .toList();
        found.forEach(lacking::remove);
        return found;
    }

    private Manifest manifest(String name) throws IOException {
        try {
            return archive.manifest(name);
        } catch (DamagedFile damaged) {
            throw new IOException(
                    damaged.getMessage() + ". Nothing was pruned; delete that file to discard this backup", damaged);
        }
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

    /// Returns the chunk files that are not in `neededChunks`. Fails if a needed chunk is missing, because an older
    /// backup may then be the last intact one.
    private List<Store.FileInfo> findUnusedChunks(Set<String> neededChunks) throws IOException {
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
                    store.locate(missingChunks.iterator().next()),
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

    /// Returns the entries of change feeds that precede the oldest backup that stays.
    private List<Store.FileInfo> findOldSegments(Map<String, Long> firstCutByCluster) throws IOException {
        List<Store.FileInfo> old = new ArrayList<>();
        store.list(FeedSegment.PREFIX, file -> {
            FeedSegment segment = FeedSegment.parse(file.name());
            if (segment != null && segment.readMillis() < firstCutByCluster.getOrDefault(segment.clusterId(), 0L)) {
                old.add(file);
            }
        });
        return old;
    }

    private Transfer<String> startDeleting(String name) {
        return new Transfer<>(() -> {
            store.delete(name);
            return name;
        });
    }
}
