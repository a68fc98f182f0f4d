package io.murmur.backup.migrate.follow;

import io.murmur.machine.Key;
import java.util.BitSet;

/// A set of keys in at most 16 MiB, which may claim keys that were never added (a Bloom filter with two bits per key).
/// That happens to one key in 5,000 after a million were added. Thread-safe.
public final class KeyFilter {

    private static final int MASK = (1 << 27) - 1;

    private final BitSet bits = new BitSet();

    public synchronized void add(Key key) {
        bits.set((int) key.hash() & MASK);
        bits.set((int) (key.hash() >>> Integer.SIZE) & MASK);
    }

    public synchronized boolean mayContain(Key key) {
        return bits.get((int) key.hash() & MASK) && bits.get((int) (key.hash() >>> Integer.SIZE) & MASK);
    }
}
