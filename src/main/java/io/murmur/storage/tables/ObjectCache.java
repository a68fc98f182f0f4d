package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.XxHash64;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An off-heap cache of the rows of small objects that were recently written or read. Thread-safe.
///
/// Every write of a key first reads its object. RocksDB's block cache helps little with these reads. Rows are sorted
/// by hash, so a block with one hot key is mostly filled with cold ones. Also, finding a cached block takes several
/// searches.
///
/// The cache may forget any row. It is divided by hash, so that lanes rarely meet at a lock.
final class ObjectCache implements AutoCloseable {
    private static final int PARTS = 16;

    private final List<ObjectBuckets> parts;

    ObjectCache(long bytes) {
        this.parts = Stream.generate(() -> new ObjectBuckets(bytes / PARTS))
                .limit(PARTS)
                .toList();
    }

    static long hashOf(byte[] key) {
        return XxHash64.hash(key, 0, key.length, 0);
    }

    /// Returns the value of a row, or null if it is not cached.
    byte @Nullable [] get(long hash, byte[] key) {
        return partOf(hash).get(hash, key);
    }

    /// @param value null to remove the row
    void put(long hash, byte[] key, @Nullable ByteSlice value) {
        partOf(hash).replace(hash, key, value);
    }

    /// Uses bits of the hash that select neither the bucket nor the tag.
    private ObjectBuckets partOf(long hash) {
        return parts.get((int) (hash >>> Character.SIZE) & (PARTS - 1));
    }

    @Override
    public void close() {
        parts.forEach(ObjectBuckets::close);
    }
}
