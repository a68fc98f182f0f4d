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
/// by hash, so a block with one hot key is mostly filled with cold ones. Also, finding a cached block takes several
/// searches.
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

    private final int bucketCount;
    private final Arena arena = Arena.ofShared();

    /// The buckets. They are allocated when the first row is added, because many nodes have no leaderless keys.
    private ByteBuffer memory = ByteBuffer.allocate(0);

    /// For each bucket, a number that rises when a write of one of its rows begins or ends.
    private final long[] versions;
    /// For each bucket, the number of its rows that are being written.
    private final int[] writesInFlight;

    /// @param bytes the size of the cache, which must be below 2 GiB
    ObjectCache(long bytes) {
        this.bucketCount = Math.toIntExact(Math.max(1, bytes / BUCKET_BYTES));
        this.versions = new long[bucketCount];
        this.writesInFlight = new int[bucketCount];
    }

    /// Returns the value of a row, or null if it is not cached.
    synchronized byte @Nullable [] get(byte[] key) {
        if (memory.capacity() == 0) {
            return null;
        }
        long hash = hashOf(key);
        int bucketOffset = bucketOffsetOf(hash);
        int slot = findSlot(bucketOffset, tagOf(hash), key);
        if (slot == NONE) {
            return null;
        }
        int valueOffset = Character.BYTES + key.length;
        byte[] value = new byte[lengthAt(bucketOffset, slot) - valueOffset];
        memory.get(entryOffset(bucketOffset, slot) + valueOffset, value);
        return value;
    }

    /// Returns the version of the key's bucket. Call this before reading the database, and pass the result to
    /// [#offer].
    synchronized long version(byte[] key) {
        return versions[bucketIndexOf(key)];
    }

    /// Adds a row that was read from the database, unless a write may have changed it since `readVersion`.
    synchronized void offer(byte[] key, byte[] value, long readVersion) {
        int bucketIndex = bucketIndexOf(key);
        if (writesInFlight[bucketIndex] == 0 && versions[bucketIndex] == readVersion) {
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
        int bucketIndex = bucketIndexOf(row.key().bytes());
        writesInFlight[bucketIndex] += delta;
        versions[bucketIndex]++;
    }

    private int bucketIndexOf(byte[] key) {
        return bucketOffsetOf(hashOf(key)) / BUCKET_BYTES;
    }

    private void replace(byte[] key, @Nullable ByteSlice value) {
        long hash = hashOf(key);
        int bucketOffset = bucketOffsetOf(hash);
        int oldSlot = memory.capacity() == 0 ? NONE : findSlot(bucketOffset, tagOf(hash), key);
        if (oldSlot != NONE) {
            setSlot(bucketOffset, oldSlot, HOLE, lengthAt(bucketOffset, oldSlot));
        }
        if (value != null && value.length() <= ENTRY_BYTES_MAX - Character.BYTES - key.length) {
            add(bucketOffset, tagOf(hash), key, value);
        }
    }

    private void add(int bucketOffset, char tag, byte[] key, ByteSlice value) {
        if (memory.capacity() == 0) {
            memory = arena.allocate((long) bucketCount * BUCKET_BYTES, BUCKET_BYTES)
                    .asByteBuffer()
                    .order(ByteOrder.nativeOrder());
        }
        int length = Character.BYTES + key.length + value.length();
        int slot = allocateSlot(bucketOffset, length);
        setSlot(bucketOffset, slot, tag, length);
        int offset = entryOffset(bucketOffset, slot);
        memory.putChar(offset, (char) key.length).put(offset + Character.BYTES, key);
        value.copyTo(memory, offset + Character.BYTES + key.length);
    }

    private int findSlot(int bucketOffset, char tag, byte[] key) {
        for (int slot = 0; slot < SLOTS && lengthAt(bucketOffset, slot) > 0; slot++) {
            if (tagAt(bucketOffset, slot) == tag && hasKey(entryOffset(bucketOffset, slot), key)) {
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
    private int allocateSlot(int bucketOffset, int length) {
        int usedSlots = 0;
        int usedBytes = 0;
        for (; usedSlots < SLOTS && lengthAt(bucketOffset, usedSlots) > 0; usedSlots++) {
            if (tagAt(bucketOffset, usedSlots) == HOLE && lengthAt(bucketOffset, usedSlots) == length) {
                return usedSlots;
            }
            usedBytes += lengthAt(bucketOffset, usedSlots);
        }
        return fits(usedSlots + 1, usedBytes + length) ? usedSlots : compact(bucketOffset, usedSlots, length);
    }

    private static boolean fits(int entries, int bytes) {
        return entries <= SLOTS && TABLE_BYTES + bytes <= BUCKET_BYTES;
    }

    /// Closes the holes, and evicts the oldest entries until one of `newEntryBytes` bytes fits.
    ///
    /// @return the number of entries that are left
    private int compact(int bucketOffset, int usedSlots, int newEntryBytes) {
        // Count the new entry first, then keep existing entries from the newest to the oldest while they fit.
        int entries = 1;
        int bytes = newEntryBytes;
        for (int slot = usedSlots - 1; slot >= 0; slot--) {
            if (tagAt(bucketOffset, slot) != HOLE) {
                entries++;
                bytes += lengthAt(bucketOffset, slot);
                if (!fits(entries, bytes)) {
                    setSlot(bucketOffset, slot, HOLE, lengthAt(bucketOffset, slot));
                }
            }
        }
        // Move the remaining entries to the front of the bucket.
        int kept = 0;
        int from = bucketOffset + TABLE_BYTES;
        int to = from;
        for (int slot = 0; slot < usedSlots; slot++) {
            char tag = tagAt(bucketOffset, slot);
            int length = lengthAt(bucketOffset, slot);
            setSlot(bucketOffset, slot, HOLE, 0);
            if (tag != HOLE) {
                memory.put(to, memory, from, length);
                setSlot(bucketOffset, kept++, tag, length);
                to += length;
            }
            from += length;
        }
        return kept;
    }

    /// Returns the offset in [#memory] of a slot's entry, which follows the entries of all earlier slots.
    private int entryOffset(int bucketOffset, int slot) {
        int offset = bucketOffset + TABLE_BYTES;
        for (int earlierSlot = 0; earlierSlot < slot; earlierSlot++) {
            offset += lengthAt(bucketOffset, earlierSlot);
        }
        return offset;
    }

    private char tagAt(int bucketOffset, int slot) {
        return memory.getChar(bucketOffset + slot * SLOT_BYTES);
    }

    /// Returns the length of a slot's entry, or 0 if the slot is unused.
    private int lengthAt(int bucketOffset, int slot) {
        return memory.getChar(bucketOffset + slot * SLOT_BYTES + Character.BYTES);
    }

    private void setSlot(int bucketOffset, int slot, char tag, int length) {
        memory.putChar(bucketOffset + slot * SLOT_BYTES, tag)
                .putChar(bucketOffset + slot * SLOT_BYTES + Character.BYTES, (char) length);
    }

    private static long hashOf(byte[] key) {
        return XxHash64.hash(key, 0, key.length, 0);
    }

    /// Returns the offset in [#memory] of the bucket for a hash.
    private int bucketOffsetOf(long hash) {
        // Maps the upper half of the hash to a bucket by multiplying and shifting, which avoids a division.
        return (int) (((hash >>> Integer.SIZE) * bucketCount) >>> Integer.SIZE) * BUCKET_BYTES;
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
