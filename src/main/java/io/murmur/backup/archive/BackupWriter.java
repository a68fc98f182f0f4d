package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes one backup: first its parts, and then the manifest. A part holds the keys of one partition
/// of a namespace. Not thread-safe.
///
/// Backups are incremental. Each part is compared with the same part of the cluster's previous backup, and only the
/// differences are uploaded. They form a new *layer* on top of that part's existing layers.
///
/// The writer periodically saves its progress in the target. If the backup is interrupted, the next backup compares
/// with the saved progress, and so reuses the data that was already uploaded.
public final class BackupWriter implements AutoCloseable {

    /// The name of the file that holds the saved progress, in the format of a manifest.
    static final String PROGRESS_FILE = "unfinished";

    private static final Duration PROGRESS_SAVE_INTERVAL = Duration.ofSeconds(10);

    /// The number of backups after which it is a part's turn again to be rewritten as a single layer. The parts
    /// take turns, which limits the number of layers without making any single backup large.
    private static final int REWRITE_CYCLE = 16;

    /// A part with at most this many layers skips its turn in the [#REWRITE_CYCLE].
    private static final int LAYERS_ALWAYS_KEPT = 2;

    private record PartId(String namespace, int partition) {}

    private final Archive archive;
    private final SealedFiles files;
    private final Lease lease;
    private final String clusterId;
    private final long sequence;
    private final Uploads uploads;
    private final Map<PartId, Manifest.Part> previousParts = new LinkedHashMap<>();
    private final Map<PartId, Manifest.Part> finishedParts = new LinkedHashMap<>();
    private final Set<PartId> startedParts = new HashSet<>();
    private final Map<PartId, Part> openParts = new LinkedHashMap<>();
    private long progressSavedNanos = System.nanoTime();
    private boolean allowsSiblingExpiries;
    private boolean isCommitted;

    BackupWriter(Archive archive, SealedFiles files, Lease lease, String clusterId) throws IOException {
        this.archive = archive;
        this.files = files;
        this.lease = lease;
        this.clusterId = clusterId;
        this.uploads = new Uploads(files);
        Manifest previous = archive.findNewest(backup -> backup.clusterId().equals(clusterId));
        this.sequence = previous == null ? 1 : previous.sequence() + 1;
        // The saved progress comes second, so its parts replace those of the previous backup.
        Stream.of(previous, readSavedProgress())
                .filter(Objects::nonNull)
                .filter(manifest -> manifest.clusterId().equals(clusterId))
                .flatMap(manifest -> manifest.parts().stream())
                .forEach(part -> previousParts.put(new PartId(part.namespace(), part.partition()), part));
    }

    private @Nullable Manifest readSavedProgress() throws IOException {
        try {
            return ManifestFormat.read(files, PROGRESS_FILE);
        } catch (DamagedFile missingOrDamaged) {
            return null;
        }
    }

    /// Writes the keys of one partition of a namespace.
    public final class Part {

        private final PartId partId;
        private final PartWriter writer;

        private Part(PartId partId) {
            this.partId = partId;
            this.writer = new PartWriter(files, uploads, baseLayersFor(partId));
        }

        /// Adds a key. Keys must be added in strictly ascending order.
        public void add(DumpedKey key) throws IOException {
            checkOpen();
            if (!allowsSiblingExpiries && key.hasSeveralExpiries()) {
                Descriptor.allowSiblingExpiries(files.store(), files.key());
                allowsSiblingExpiries = true;
            }
            // If the next call fails, the layer may end in the middle of an entry. Removing the part keeps such a
            // layer out of the saved progress.
            openParts.remove(partId);
            writer.add(key);
            openParts.put(partId, this);
            saveProgressIfDue();
        }

        public void finish() throws IOException {
            checkOpen();
            openParts.remove(partId);
            finishedParts.put(partId, writer.finish(partId.namespace(), partId.partition()));
            saveProgressIfDue();
        }

        private void checkOpen() {
            if (!equals(openParts.get(partId))) {
                throw new IllegalStateException(partId + " is finished, or was started again");
            }
        }
    }

    /// Starts a part. This discards any earlier attempt to write the same partition. Other parts may be unfinished.
    public Part part(String namespace, int partition) {
        PartId partId = new PartId(namespace, partition);
        startedParts.add(partId);
        finishedParts.remove(partId);
        Part part = new Part(partId);
        openParts.put(partId, part);
        return part;
    }

    /// Returns the existing layers on which to write the differences, or an empty list if the part should be
    /// rewritten in full.
    private List<Manifest.Layer> baseLayersFor(PartId partId) {
        Manifest.Part part = previousParts.get(partId);
        if (part == null) {
            return List.of();
        }
        List<Manifest.Layer> layers = part.layers();
        long currentBytes = part.bytes() + part.keys() * LayerEntry.OVERHEAD_BYTES;
        long outdatedBytes = layers.stream().mapToLong(Manifest.Layer::bytes).sum() - currentBytes;
        boolean isRewriteDue =
                layers.size() > LAYERS_ALWAYS_KEPT && (sequence + partId.partition()) % REWRITE_CYCLE == 0;
        // Interrupted backups add layers without advancing the sequence, so a part's turn may never come.
        boolean hasTooManyLayers = layers.size() > LAYERS_ALWAYS_KEPT + REWRITE_CYCLE;
        return isRewriteDue || hasTooManyLayers || outdatedBytes > currentBytes / 2 ? List.of() : layers;
    }

    /// Returns the number of bytes uploaded so far, after compression.
    public long uploadedBytes() {
        return uploads.uploadedBytes();
    }

    /// Completes the backup by writing its manifest. Every part that was started must be finished.
    public Manifest commit(ClusterState state) throws IOException {
        if (isCommitted || !finishedParts.keySet().containsAll(startedParts)) {
            throw new IllegalStateException("the backup is complete already, or has an unfinished part");
        }
        uploads.awaitAll();
        String name = archive.newBackupName(state.startedAt());
        String file = Archive.manifestFile(name);
        Manifest draft = manifest(name, state, 0);
        // If this process was suspended for minutes, a prune may have treated its lease as expired and started to
        // delete chunks.
        if (!lease.wasRenewedInTime()) {
            archive.awaitPrunes(lease);
        }
        checkChunksExist(draft);
        Descriptor.allow(draft, files.store(), files.key());
        // The uploaded bytes include the manifest itself. The draft is sealed only to measure that size.
        Manifest manifest =
                manifest(name, state, uploads.uploadedBytes() + files.seal(file, ManifestFormat.encode(draft)).length);
        files.store().delete(PROGRESS_FILE);
        lease.whileHeld(() -> files.write(file, ManifestFormat.encode(manifest)));
        isCommitted = true;
        return manifest;
    }

    private void checkChunksExist(Manifest manifest) throws IOException {
        Set<String> missingChunks = manifest.chunkFiles().collect(Collectors.toCollection(HashSet::new));
        files.store().list(SealedFiles.CHUNK_PREFIX, file -> missingChunks.remove(file.name()));
        if (!missingChunks.isEmpty()) {
            throw files.damaged(missingChunks.iterator().next(), "was deleted while the backup ran; run it again");
        }
    }

    private Manifest manifest(String name, ClusterState state, long uploadedBytes) {
        return new Manifest(name, clusterId, sequence, state, uploadedBytes, nonEmptyParts(finishedParts));
    }

    private static List<Manifest.Part> nonEmptyParts(Map<PartId, Manifest.Part> parts) {
        return parts.values().stream().filter(part -> !part.layers().isEmpty()).toList();
    }

    private void saveProgressIfDue() throws IOException {
        if (System.nanoTime() - progressSavedNanos > PROGRESS_SAVE_INTERVAL.toNanos()) {
            saveProgress();
        }
    }

    private void saveProgress() throws IOException {
        Map<PartId, Manifest.Part> parts = new LinkedHashMap<>(previousParts);
        parts.putAll(finishedParts);
        for (Part openPart : openParts.values()) {
            Manifest.Part partialPart =
                    openPart.writer.writtenSoFar(openPart.partId.namespace(), openPart.partId.partition());
            parts.put(openPart.partId, partialPart);
        }
        uploads.awaitAll();
        ClusterState emptyState = new ClusterState(Instant.EPOCH, List.of(), List.of(), List.of(), Map.of());
        files.write(
                PROGRESS_FILE,
                ManifestFormat.encode(
                        new Manifest(PROGRESS_FILE, clusterId, sequence, emptyState, 0, nonEmptyParts(parts))));
        progressSavedNanos = System.nanoTime();
    }

    /// Releases the lease. If the backup was not committed, this method first saves the progress for the next
    /// backup.
    @Override
    public void close() {
        try (lease) {
            if (!isCommitted) {
                saveProgress();
            }
        } catch (IOException failure) {
            // The backup has already failed. Without the saved progress, the next backup merely uploads more.
        }
    }
}
