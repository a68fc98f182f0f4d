package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// A mutable index of the expiry times of a hash's fields, with the earliest time first.
///
/// The index entries are stored in the same tree as the fields, and sort before them. The name of an entry consists
/// of a zero byte, the expiry time, and the name of the field's element. The tree counts its elements, so expired
/// fields can be counted without reading them.
public final class ExpiryIndex {
    private static final int NAME_OFFSET = 1 + Long.BYTES;
    private static final byte[] AFTER_ALL_ENTRIES = {1};
    private static final byte[] EMPTY_BYTES = {};

    /// The maximum number of fields that one call of [#removeExpired] removes.
    private static final int REMOVED_MAX = 1_000;

    private final Elements elements;

    /// False if the index is known to be empty. This avoids lookups in a hash without expiry times.
    private boolean mayHaveEntries;

    public ExpiryIndex(Elements elements) {
        this.elements = elements;
        this.mayHaveEntries = elements.fieldExpiry().hasAny();
    }

    /// Adds the entry of an element to a hash that is being built.
    public static void addTo(SinglePage page, byte[] name, long expiresAt) {
        page.add(entry(expiresAt, name), EMPTY_BYTES);
    }

    private static byte[] entry(long millis, byte[] name) {
        return new BytesWriter(NAME_OFFSET + name.length)
                .u8(0)
                .i64(millis)
                .raw(name)
                .toByteArray();
    }

    /// Changes the expiry time of an element. [Item#NEVER] means that the element has no entry.
    public void update(byte[] name, long oldExpiresAt, long newExpiresAt) {
        if (oldExpiresAt != newExpiresAt && oldExpiresAt != Item.NEVER) {
            elements.remove(entry(oldExpiresAt, name));
        }
        if (oldExpiresAt != newExpiresAt && newExpiresAt != Item.NEVER) {
            elements.put(entry(newExpiresAt, name), EMPTY_BYTES);
            mayHaveEntries = true;
        }
    }

    /// Returns the number of entries, which is also the rank of the first field.
    public long size() {
        return mayHaveEntries ? elements.rankOf(AFTER_ALL_ENTRIES) : 0;
    }

    /// Returns the number of stored fields that have expired.
    public long countExpired(long wallMillis) {
        // New entries always expire in the future, so only entries that existed at the last save can have expired.
        return elements.fieldExpiry().earliest() > wallMillis ? 0 : elements.rankOf(entry(wallMillis + 1, EMPTY_BYTES));
    }

    /// Stores the changes of the hash; see [Elements#save].
    public void save(String... events) {
        long size = size();
        // If the index entries make up half of the elements, every field expires, and the key ends with the last one.
        elements.setFieldExpiry(
                size == 0
                        ? FieldExpiry.NONE
                        : new FieldExpiry(
                                expiryAtRank(0), 2 * size == elements.size() ? expiryAtRank(size - 1) : Item.NEVER));
        elements.save(events);
    }

    private long expiryAtRank(long rank) {
        return new BytesReader(namesOf(rank, rank + 1, 0).getFirst()).skip(1).i64();
    }

    /// Returns the names of a range of entries. Stops after the entry with which their total size exceeds
    /// `bytesMax`.
    private List<byte[]> namesOf(long from, long to, long bytesMax) {
        List<byte[]> names = new ArrayList<>();
        long[] bytes = {0};
        elements.visit(from, to, false, (_, entry) -> {
            names.add(entry.name());
            bytes[0] += entry.sizeBytes();
            return bytes[0] <= bytesMax;
        });
        return names;
    }

    /// Removes the fields that expired first, and saves the hash. At least one field is removed.
    ///
    /// @param bytesMax the approximate limit on the bytes to read and change
    /// @return the approximate number of bytes that were read and changed
    long removeExpired(long wallMillis, long bytesMax, List<byte[]> removedNames) {
        List<byte[]> entries = namesOf(0, Math.min(countExpired(wallMillis), REMOVED_MAX), bytesMax);
        int removed = 0;
        long bytes = 0;
        do {
            byte[] entry = entries.get(removed++);
            byte[] name = Arrays.copyOfRange(entry, NAME_OFFSET, entry.length);
            bytes += entry.length + Objects.requireNonNull(elements.get(name)).length;
            elements.remove(name);
            removedNames.add(name);
        } while (removed < entries.size() && bytes + elements.unsavedBytes() < bytesMax);
        // The loop has removed the fields. Their index entries are the first elements of the tree.
        elements.remove(0, removed);
        bytes += Math.max(0, elements.unsavedBytes());
        save("hexpired");
        return bytes;
    }
}
