package io.murmur.backup.archive;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes the keys of a part as a layer on top of the layers of an earlier backup.
///
/// It reads the earlier keys alongside the new ones, and writes only differences. An earlier key that does not come
/// again is written as a deletion. If an earlier chunk turns out to be damaged, it writes the part in full instead.
final class PartWriter {

    private final SealedFiles files;
    private final Uploads uploads;
    private List<Manifest.Layer> below;
    private PartReader earlier;
    private LayerWriter layer;

    /// An earlier key that was read, and is greater than [#last].
    private @Nullable DumpedKey ahead;

    private @Nullable Key last;
    private long keys;
    private long bytes;

    /// @param below empty to write all keys
    PartWriter(SealedFiles files, Uploads uploads, List<Manifest.Layer> below) {
        this.files = files;
        this.uploads = uploads;
        this.below = below;
        this.earlier = new PartReader(files, below);
        this.layer = new LayerWriter(uploads);
    }

    void add(DumpedKey dumped) throws IOException {
        Key key = dumped.key();
        if (last != null && last.compareTo(key) >= 0) {
            throw new IllegalArgumentException("the keys of a part must ascend, but " + key + " follows " + last);
        }
        if (!dumped.equals(skipTo(key))) {
            layer.add(new LayerEntry(key, dumped));
        }
        last = key;
        keys++;
        bytes += key.length() + dumped.payload().length();
        for (Value sibling : dumped.siblings()) {
            bytes += sibling.length();
        }
    }

    /// The keys so far, followed by the rest of the earlier ones. It is only fit as the base of another attempt.
    Manifest.Part soFar(String namespace, int partition) throws IOException {
        List<Manifest.Layer> layers = layer.flushOnto(below);
        // All stored bytes count as current, so that the next attempt keeps these layers.
        return new Manifest.Part(
                namespace,
                partition,
                keys,
                layers.stream().mapToLong(Manifest.Layer::bytes).sum(),
                layers);
    }

    Manifest.Part finish(String namespace, int partition) throws IOException {
        if (keys == 0) {
            return new Manifest.Part(namespace, partition, 0, 0, List.of());
        }
        skipTo(null);
        return new Manifest.Part(namespace, partition, keys, bytes, layer.flushOnto(below));
    }

    /// Deletes the earlier keys before `key`, or all that are left if it is null. Returns the earlier content of `key`.
    private @Nullable DumpedKey skipTo(@Nullable Key key) throws IOException {
        try {
            DumpedKey next = ahead == null ? earlier.next() : ahead;
            while (next != null && (key == null || next.key().compareTo(key) < 0)) {
                layer.add(new LayerEntry(next.key(), null));
                next = earlier.next();
            }
            boolean isSameKey = next != null && key != null && next.key().equals(key);
            ahead = isSameKey ? null : next;
            return isSameKey ? next : null;
        } catch (DamagedFile damaged) {
            rewriteInFull();
            return null;
        }
    }

    /// Copies the keys that were added so far into a new first layer. The chunks that hold them have been read before.
    private void rewriteInFull() throws IOException {
        List<Manifest.Layer> soFar = layer.flushOnto(below);
        uploads.awaitAll();
        below = List.of();
        earlier = new PartReader(files, below);
        ahead = null;
        layer = new LayerWriter(uploads);
        PartReader added = new PartReader(files, soFar);
        for (long copied = 0; copied < keys; copied++) {
            DumpedKey dumped = Objects.requireNonNull(added.next());
            layer.add(new LayerEntry(dumped.key(), dumped));
        }
    }
}
