package io.murmur.storage.rocks;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.XxHash64;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An off-heap cache of the rows of small objects that were recently written or read. Thread-safe.
///
/// Every write of a key first reads its object. RocksDB's block cache helps little with these reads. Rows are sorted
/// by hash, so the neighbors of a hot key are not hot, and finding even a cached block takes several searches.
///
/// Invariant: a cached row equals the row that was last written to the database. A write removes its rows from the
/// cache before it begins, and adds them after it has succeeded. A read adds its row only if no write to the same
/// bucket ran during the read.
///
/// The memory is divided into buckets, and the hash of a key selects the bucket. A bucket starts with a table of
/// slots. Each slot has a tag taken from the hash, and the length of an entry. The entries follow in the same order,
/// each as key length, key and value. A removed entry leaves a hole, which the next entry of the same length fills.
final class ObjectCache implements AutoCloseable {

    static final int BUCKET_BYTES = 8192;
    static final int ENTRY_BYTES_MAX = 2048;

    private static final int SLOTS = 64;
    private static final int SLOT_BYTES = 2 * Character.BYTES;
    private static final int TABLE_BYTES = SLOTS * SLOT_BYTES;
    private static final char HOLE = 0;
    private static final int NONE = -1;

    private final int buckets;
    private final Arena arena = Arena.ofShared();

    /// The buckets. They are allocated when the first row is added, because many nodes have no leaderless keys.
    private ByteBuffer memory = ByteBuffer.allocate(0);

    /// For each bucket, a number that rises when a write of one of its rows begins or ends.
    private final long[] versions;
    /// For each bucket, the number of its rows that are being written.
    private final int[] writes;

    /// @param bytes the size of the cache, which must be below 2 GiB
    ObjectCache(long bytes) {
        this.buckets = Math.toIntExact(Math.max(1, bytes / BUCKET_BYTES));
        this.versions = new long[buckets];
        this.writes = new int[buckets];
    }

    /// Returns the value of a row, or null if it is not cached.
    synchronized byte @Nullable [] get(byte[] key) {
        if (memory.capacity() == 0) {
            return null;
        }
        long hash = hashOf(key);
        int bucket = bucketOf(hash);
        int slot = find(bucket, tagOf(hash), key);
        if (slot == NONE) {
            return null;
        }
        int skipped = Character.BYTES + key.length;
        byte[] value = new byte[lengthAt(bucket, slot) - skipped];
        memory.get(entryAt(bucket, slot) + skipped, value);
        return value;
    }

    /// Returns the version of the key's bucket. Call this before reading the database, and pass the result to
    /// [#offer].
    synchronized long version(byte[] key) {
        return versions[bucketIndexOf(key)];
    }

    /// Adds a row that was read from the database, unless a write may have changed it since `readVersion`.
    synchronized void offer(byte[] key, byte[] value, long readVersion) {
        int number = bucketIndexOf(key);
        if (writes[number] == 0 && versions[number] == readVersion) {
            replace(key, ByteSlice.ofOwned(value));
        }
    }

    /// Removes the rows from the cache. Must be called before they are written to the database.
    synchronized void beginWrite(List<WriteOperations.Row> rows) {
        for (WriteOperations.Row row : rows) {
            countWrite(row, 1);
            replace(row.key().bytes(), null);
        }
    }

    /// Caches the rows of a write that has succeeded. After a failed write this method is not called, so reads stop
    /// adding rows to the affected buckets.
    synchronized void endWrite(List<WriteOperations.Row> rows) {
        for (WriteOperations.Row row : rows) {
            replace(row.key().bytes(), row.value());
            countWrite(row, -1);
        }
    }

    /// Removes a row, so that its next read goes to the database.
    synchronized void evict(byte[] key) {
        replace(key, null);
    }

    private void countWrite(WriteOperations.Row row, int delta) {
        int number = bucketIndexOf(row.key().bytes());
        writes[number] += delta;
        versions[number]++;
    }

    private int bucketIndexOf(byte[] key) {
        return bucketOf(hashOf(key)) / BUCKET_BYTES;
    }

    private void replace(byte[] key, @Nullable ByteSlice value) {
        long hash = hashOf(key);
        int bucket = bucketOf(hash);
        int old = memory.capacity() == 0 ? NONE : find(bucket, tagOf(hash), key);
        if (old != NONE) {
            setSlot(bucket, old, HOLE, lengthAt(bucket, old));
        }
        if (value != null && value.length() <= ENTRY_BYTES_MAX - Character.BYTES - key.length) {
            add(bucket, tagOf(hash), key, value);
        }
    }

    private void add(int bucket, char tag, byte[] key, ByteSlice value) {
        if (memory.capacity() == 0) {
            memory = arena.allocate((long) buckets * BUCKET_BYTES, BUCKET_BYTES)
                    .asByteBuffer()
                    .order(ByteOrder.nativeOrder());
        }
        int length = Character.BYTES + key.length + value.length();
        int slot = slotFor(bucket, length);
        setSlot(bucket, slot, tag, length);
        int at = entryAt(bucket, slot);
        memory.putChar(at, (char) key.length).put(at + Character.BYTES, key);
        value.copyTo(memory, at + Character.BYTES + key.length);
    }

    private int find(int bucket, char tag, byte[] key) {
        for (int slot = 0; slot < SLOTS && lengthAt(bucket, slot) > 0; slot++) {
            if (tagAt(bucket, slot) == tag && hasKey(entryAt(bucket, slot), key)) {
                return slot;
            }
        }
        return NONE;
    }

    private boolean hasKey(int entry, byte[] key) {
        byte[] stored = new byte[memory.getChar(entry)];
        memory.get(entry + Character.BYTES, stored);
        return Arrays.equals(stored, key);
    }

    /// Returns a hole of this length, or else the first unused slot. Evicts entries if the bucket is full.
    private int slotFor(int bucket, int length) {
        int used = 0;
        int usedBytes = 0;
        for (; used < SLOTS && lengthAt(bucket, used) > 0; used++) {
            if (tagAt(bucket, used) == HOLE && lengthAt(bucket, used) == length) {
                return used;
            }
            usedBytes += lengthAt(bucket, used);
        }
        return fits(used + 1, usedBytes + length) ? used : compact(bucket, used, length);
    }

    private static boolean fits(int entries, int bytes) {
        return entries <= SLOTS && TABLE_BYTES + bytes <= BUCKET_BYTES;
    }

    /// Closes the holes, and evicts the oldest entries until one of `wanted` bytes fits.
    ///
    /// @return the number of entries that are left
    private int compact(int bucket, int used, int wanted) {
        // Count the new entry first, then keep existing entries from the newest to the oldest while they fit.
        int entries = 1;
        int bytes = wanted;
        for (int slot = used - 1; slot >= 0; slot--) {
            if (tagAt(bucket, slot) != HOLE) {
                entries++;
                bytes += lengthAt(bucket, slot);
                if (!fits(entries, bytes)) {
                    setSlot(bucket, slot, HOLE, lengthAt(bucket, slot));
                }
            }
        }
        // Move the remaining entries to the front of the bucket.
        int kept = 0;
        int from = bucket + TABLE_BYTES;
        int to = from;
        for (int slot = 0; slot < used; slot++) {
            char tag = tagAt(bucket, slot);
            int length = lengthAt(bucket, slot);
            setSlot(bucket, slot, HOLE, 0);
            if (tag != HOLE) {
                memory.put(to, memory, from, length);
                setSlot(bucket, kept++, tag, length);
                to += length;
            }
            from += length;
        }
        return kept;
    }

    /// Returns the offset in [#memory] of a slot's entry, which follows the entries of all earlier slots.
    private int entryAt(int bucket, int slot) {
        int at = bucket + TABLE_BYTES;
        for (int before = 0; before < slot; before++) {
            at += lengthAt(bucket, before);
        }
        return at;
    }

    private char tagAt(int bucket, int slot) {
        return memory.getChar(bucket + slot * SLOT_BYTES);
    }

    /// Returns the length of a slot's entry, or 0 if the slot is unused.
    private int lengthAt(int bucket, int slot) {
        return memory.getChar(bucket + slot * SLOT_BYTES + Character.BYTES);
    }

    private void setSlot(int bucket, int slot, char tag, int length) {
        memory.putChar(bucket + slot * SLOT_BYTES, tag)
                .putChar(bucket + slot * SLOT_BYTES + Character.BYTES, (char) length);
    }

    private static long hashOf(byte[] key) {
        return XxHash64.hash(key, 0, key.length, 0);
    }

    /// Returns the offset in [#memory] of the bucket for a hash.
    private int bucketOf(long hash) {
        // Maps the upper half of the hash to a bucket by multiplying and shifting, which avoids a division.
        return (int) (((hash >>> Integer.SIZE) * buckets) >>> Integer.SIZE) * BUCKET_BYTES;
    }

    private static char tagOf(long hash) {
        // The lowest bit is set so that a tag never equals HOLE.
        return (char) (hash | 1);
    }

    @Override
    public synchronized void close() {
        arena.close();
    }
}
