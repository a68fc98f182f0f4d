package io.murmur.backup.migrate.follow;

import io.murmur.machine.Key;
import java.util.BitSet;

/// A Bloom filter for keys, which sets two bits per key and uses at most 16 MiB. After a million keys were added, the
/// false positive rate is one in 5,000. Thread-safe.
public final class KeyFilter {

    private static final int BIT_INDEX_MASK = (1 << 27) - 1;

    private final BitSet bits = new BitSet();

    public synchronized void add(Key key) {
        // The two halves of the 64-bit hash serve as the two hash functions.
        bits.set((int) key.hash() & BIT_INDEX_MASK);
        bits.set((int) (key.hash() >>> Integer.SIZE) & BIT_INDEX_MASK);
    }

    public synchronized boolean mayContain(Key key) {
        return bits.get((int) key.hash() & BIT_INDEX_MASK)
                && bits.get((int) (key.hash() >>> Integer.SIZE) & BIT_INDEX_MASK);
    }
}
