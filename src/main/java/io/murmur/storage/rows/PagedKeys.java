package io.murmur.storage.rows;

import io.murmur.machine.Key;
import java.util.concurrent.atomic.AtomicLongArray;
import org.rocksdb.RocksDB;

/// A Bloom filter of the keys whose stored values are split into pages. A `SET` of any other key need not read the
/// row that it replaces. Only one thread at a time may change the filter, and any thread may read it.
///
/// The filter is built from the entries that RocksDB has for these keys ([RowKeys#paged]). Keys cannot be removed
/// from a Bloom filter, so it is rebuilt after many additions.
final class PagedKeys {

    /// The size of the filter. With 100,000 keys, one lookup in 450 is a false positive.
    private static final int BITS = 1 << 22;

    private static final int ADDITIONS_MAX = 100_000;

    private final RocksDB rocks;
    private volatile AtomicLongArray bits = new AtomicLongArray(0);
    /// The number of keys that may still be added before the filter is rebuilt.
    private long remainingAdditions;

    /// Whether any key was ever added. If not, a lookup need not wait for the memory of the filter.
    private volatile boolean isUsed;

    PagedKeys(RocksDB rocks) {
        this.rocks = rocks;
        build();
    }

    private void build() {
        AtomicLongArray newBits = new AtomicLongArray(BITS / Long.SIZE);
        // The stored keys are added to the allowance, so that a larger filter is rebuilt less often.
        remainingAdditions = ADDITIONS_MAX;
        try (RowCursor cursor = new RowCursor(rocks, RowKeys.ALL_PAGED)) {
            for (; cursor.hasEntry(); cursor.next()) {
                setBits(newBits, RowKeys.hashInPaged(cursor.storageKey()));
                remainingAdditions++;
            }
        }
        bits = newBits;
    }

    /// Rebuilds the filter if many keys were added. Call this only when RocksDB has the entries of all added keys.
    void rebuildIfDue() {
        if (remainingAdditions < 0) {
            build();
        }
    }

    void add(Key key) {
        if (!mayContain(key)) {
            setBits(bits, key.hash());
            remainingAdditions--;
        }
    }

    boolean mayContain(Key key) {
        AtomicLongArray current = bits;
        return isUsed && isSet(current, firstBitOf(key.hash())) && isSet(current, secondBitOf(key.hash()));
    }

    private void setBits(AtomicLongArray bits, long hash) {
        isUsed = true;
        for (int bit : new int[] {firstBitOf(hash), secondBitOf(hash)}) {
            // Java takes the shift distance modulo 64, so `1L << bit` selects the bit within its word.
            bits.set(bit / Long.SIZE, bits.get(bit / Long.SIZE) | (1L << bit));
        }
    }

    private static boolean isSet(AtomicLongArray bits, int bit) {
        return (bits.get(bit / Long.SIZE) & (1L << bit)) != 0;
    }

    private static int firstBitOf(long hash) {
        return (int) hash & (BITS - 1);
    }

    private static int secondBitOf(long hash) {
        return (int) (hash >>> Integer.SIZE) & (BITS - 1);
    }
}
