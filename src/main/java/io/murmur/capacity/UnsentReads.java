package io.murmur.capacity;

import java.util.function.LongConsumer;

/// The set of keys that this node's clients have read since the last tick, in one namespace. Thread-safe without
/// locks. A key that is read many times is sent once. If the set is nearly full or two threads race, a read is lost.
///
/// A read is one number that holds the key's identity, its database and its partition.
final class UnsentReads {

    /// The size of the set. It holds the reads of about 500,000 different keys per second, and fits into one frame.
    static final int READS_MAX = 1 << 15;

    private static final int PROBES_MAX = 8;
    private static final int DATABASE_BITS = 4;
    private static final int USE_BITS = UseTable.IDENTITY_BITS + DATABASE_BITS;

    private final SharedLongs reads = new SharedLongs(READS_MAX);
    private volatile boolean hasReads;

    /// Returns the part of a read that other nodes receive, see [CapacityMessage.Reads].
    static long useOf(long read) {
        return read & ((1L << USE_BITS) - 1);
    }

    static int partitionOf(long read) {
        return (int) (read >>> USE_BITS) - 1;
    }

    static int databaseOf(long use) {
        return (int) (use >>> UseTable.IDENTITY_BITS);
    }

    static long identityOf(long use) {
        return use & ((1L << UseTable.IDENTITY_BITS) - 1);
    }

    static long readOf(int partition, long use) {
        // Adding one keeps the number from being 0, which marks a free place.
        return ((partition + 1L) << USE_BITS) | use;
    }

    void add(long identity, int database, int partition) {
        long read = readOf(partition, ((long) database << UseTable.IDENTITY_BITS) | identity);
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            int index = (int) ((identity + probe) & (READS_MAX - 1));
            long present = reads.get(index);
            if (present == 0) {
                reads.set(index, read);
            }
            if (present == 0 || present == read) {
                break;
            }
        }
        if (!hasReads) {
            hasReads = true;
        }
    }

    /// Removes all reads, and passes them to `receiver`.
    void drainTo(LongConsumer receiver) {
        if (!hasReads) {
            return;
        }
        hasReads = false;
        for (int index = 0; index < READS_MAX; index++) {
            long read = reads.get(index);
            if (read != 0) {
                reads.set(index, 0);
                receiver.accept(read);
            }
        }
    }
}
