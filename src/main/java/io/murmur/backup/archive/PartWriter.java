package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes the keys of a [Manifest.Part] as a new layer on top of the layers of the previous backup.
///
/// The writer reads the previous backup's keys in step with the new keys, and writes only the differences. A previous
/// key that is not added again is written as a deletion. If a chunk of the previous backup turns out to be damaged,
/// the writer stores the part in full instead.
final class PartWriter {

    private final SealedFiles files;
    private final Uploads uploads;
    private List<Manifest.Layer> baseLayers;
    private PartReader previousKeys;
    private LayerWriter layerWriter;

    /// A key of the previous backup that was read but not yet compared, because it is greater than [#lastKey].
    private @Nullable DumpedKey lookahead;

    private @Nullable Key lastKey;
    private long keyCount;
    private long totalBytes;

    /// @param baseLayers the layers of the previous backup; empty to write all keys
    PartWriter(SealedFiles files, Uploads uploads, List<Manifest.Layer> baseLayers) {
        this.files = files;
        this.uploads = uploads;
        this.baseLayers = baseLayers;
        this.previousKeys = new PartReader(files, baseLayers);
        this.layerWriter = new LayerWriter(uploads);
    }

    /// Adds a key. Keys must be added in strictly ascending order.
    void add(DumpedKey dumpedKey) throws IOException {
        Key key = dumpedKey.key();
        if (lastKey != null && lastKey.compareTo(key) >= 0) {
            throw new IllegalArgumentException("the keys of a part must ascend, but " + key + " follows " + lastKey);
        }
        // Write the key only if it is new or differs from the previous backup.
        if (!dumpedKey.equals(deleteUpTo(key))) {
            layerWriter.add(new LayerEntry(key, dumpedKey));
        }
        lastKey = key;
        keyCount++;
        totalBytes += key.length() + dumpedKey.payload().length();
        for (Value sibling : dumpedKey.siblings()) {
            totalBytes += sibling.length();
        }
    }

    /// Returns a part with the keys added so far, followed by the remaining keys of the previous backup. The result
    /// must not be restored. It serves only as the base for the next attempt after an interruption.
    Manifest.Part writtenSoFar(String namespace, int partition) throws IOException {
        List<Manifest.Layer> layers = layerWriter.flushOnto(baseLayers);
        // Report all stored bytes as current data, so that the next attempt does not discard these layers as
        // outdated.
        return new Manifest.Part(
                namespace,
                partition,
                keyCount,
                layers.stream().mapToLong(Manifest.Layer::bytes).sum(),
                layers);
    }

    Manifest.Part finish(String namespace, int partition) throws IOException {
        if (keyCount == 0) {
            // An empty part needs no layers at all, so there is no need to write deletions.
            return new Manifest.Part(namespace, partition, 0, 0, List.of());
        }
        deleteUpTo(null);
        return new Manifest.Part(namespace, partition, keyCount, totalBytes, layerWriter.flushOnto(baseLayers));
    }

    /// Writes a deletion for each previous key that sorts before `key`, or for all remaining previous keys if `key`
    /// is null. Returns the previous content of `key`, or null if there is none.
    private @Nullable DumpedKey deleteUpTo(@Nullable Key key) throws IOException {
        try {
            DumpedKey next = lookahead == null ? previousKeys.next() : lookahead;
            while (next != null && (key == null || next.key().compareTo(key) < 0)) {
                layerWriter.add(new LayerEntry(next.key(), null));
                next = previousKeys.next();
            }
            boolean isSameKey = next != null && key != null && next.key().equals(key);
            lookahead = isSameKey ? null : next;
            return isSameKey ? next : null;
        } catch (DamagedFile damaged) {
            rewriteInFull();
            return null;
        }
    }

    /// Drops the previous backup's layers, and copies the keys added so far into a new base layer. The chunks that
    /// hold these keys were already read successfully.
    private void rewriteInFull() throws IOException {
        List<Manifest.Layer> writtenSoFar = layerWriter.flushOnto(baseLayers);
        // The keys are read back from the target below, so their chunks must have arrived.
        uploads.awaitAll();
        baseLayers = List.of();
        previousKeys = new PartReader(files, baseLayers);
        lookahead = null;
        layerWriter = new LayerWriter(uploads);
        PartReader addedKeys = new PartReader(files, writtenSoFar);
        for (long copied = 0; copied < keyCount; copied++) {
            DumpedKey dumpedKey = Objects.requireNonNull(addedKeys.next());
            layerWriter.add(new LayerEntry(dumpedKey.key(), dumpedKey));
        }
    }
}
