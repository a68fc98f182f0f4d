package io.murmur.capacity;

/// Remembers when keys were last used, in 8 bytes for each key. Thread-safe without locks: if two threads race, one
/// use may be lost, which only makes a key look older.
///
/// A key is known by its *identity*, the top 36 bits of its hash. The first bits of the identity select a bucket of 8
/// entries, which is one cache line. A full bucket forgets its oldest entry. An entry has these fields:
///
/// | bits | field |
/// |---|---|
/// | 26 | the last bits of the identity. Together with the number of the bucket, they give the whole identity |
/// | 1 | whether the entry is *tentative* |
/// | 37 | the time of the last use in milliseconds. It wraps around, which is harmless for idle times below 2 years |
///
/// A read does not show that its key exists. So the first read of an unknown key makes a tentative entry, which the
/// next use confirms. In a full bucket, tentative entries replace each other once there are two of them. A flood of
/// misses therefore displaces at most a quarter of the other entries.
final class UseTable {

    static final int IDENTITY_BITS = 36;

    private static final int TIME_BITS = 37;
    private static final long TIME_MASK = (1L << TIME_BITS) - 1;
    private static final long TENTATIVE = 1L << TIME_BITS;
    private static final int TAG_SHIFT = TIME_BITS + 1;
    private static final int TAG_BITS = Long.SIZE - TAG_SHIFT;
    private static final long TAG_MASK = (1L << TAG_BITS) - 1;
    private static final int BUCKET_ENTRIES = 8;
    private static final int TENTATIVE_ENTRIES = 2;

    /// With fewer entries, the number of a bucket would not supply the bits that an entry lacks.
    static final int ENTRIES_MIN = BUCKET_ENTRIES << (IDENTITY_BITS - TAG_BITS);
    /// With more entries, too few bits would be left to tell the keys of a bucket apart.
    static final int ENTRIES_MAX = 1 << 26;

    private final SharedLongs entries;
    private final int bucketShift;

    /// @param entryCount a power of two from [#ENTRIES_MIN] to [#ENTRIES_MAX]
    UseTable(int entryCount) {
        this.entries = new SharedLongs(entryCount);
        this.bucketShift = IDENTITY_BITS - Integer.numberOfTrailingZeros(entryCount / BUCKET_ENTRIES);
    }

    static long identityOf(long hash) {
        return hash >>> (Long.SIZE - IDENTITY_BITS);
    }

    int entryCount() {
        return entries.length();
    }

    /// Records a use of a key.
    ///
    /// @param exists whether the key is known to exist
    void record(long identity, boolean exists, long nowMillis) {
        int first = firstIndexOf(identity);
        long entry = ((identity & TAG_MASK) << TAG_SHIFT) | (nowMillis & TIME_MASK);
        int index = find(first, identity);
        if (index >= 0) {
            entries.set(index, entry);
        } else {
            entries.set(indexToReplace(first, !exists, nowMillis), exists ? entry : entry | TENTATIVE);
        }
    }

    /// Returns the time since the last use of a key, or [Long#MAX_VALUE] if the table has no entry for it.
    long idleMillis(long identity, long nowMillis) {
        int index = find(firstIndexOf(identity), identity);
        return index < 0 ? Long.MAX_VALUE : ageOf(entries.get(index), nowMillis);
    }

    /// Returns for how long the table remembers the confirmed keys that share a bucket with this key. The result is
    /// [Long#MAX_VALUE] if the bucket has room, and so has forgotten nothing.
    long memoryMillis(long identity, long nowMillis) {
        int first = firstIndexOf(identity);
        long oldest = 0;
        for (int index = first; index < first + BUCKET_ENTRIES; index++) {
            oldest = Math.max(oldest, ageOf(entries.get(index), nowMillis));
        }
        return oldest;
    }

    /// Copies the entries into another table, which may be in use. If they do not fit, the newest are kept.
    void copyTo(UseTable target, long nowMillis) {
        for (int index = 0; index < entries.length(); index++) {
            long entry = entries.get(index);
            if (entry != 0) {
                long identity = ((long) (index / BUCKET_ENTRIES) << bucketShift) | (entry >>> TAG_SHIFT);
                target.adopt(identity, entry, nowMillis);
            }
        }
    }

    private void adopt(long identity, long entry, long nowMillis) {
        int first = firstIndexOf(identity);
        int known = find(first, identity);
        int index = known >= 0 ? known : indexToReplace(first, false, nowMillis);
        if (ageOf(entry, nowMillis) < ageOf(entries.get(index), nowMillis)) {
            entries.set(index, entry);
        }
    }

    private int firstIndexOf(long identity) {
        return (int) (identity >>> bucketShift) * BUCKET_ENTRIES;
    }

    private int find(int first, long identity) {
        for (int index = first; index < first + BUCKET_ENTRIES; index++) {
            long entry = entries.get(index);
            if (entry >>> TAG_SHIFT == (identity & TAG_MASK) && entry != 0) {
                return index;
            }
        }
        return -1;
    }

    private int indexToReplace(int first, boolean isTentative, long nowMillis) {
        int oldest = first;
        long oldestAge = -1;
        int oldestTentative = first;
        long oldestTentativeAge = -1;
        int tentativeCount = 0;
        for (int index = first; index < first + BUCKET_ENTRIES; index++) {
            long entry = entries.get(index);
            if (entry == 0) {
                return index;
            }
            long age = ageOf(entry, nowMillis);
            if (age > oldestAge) {
                oldest = index;
                oldestAge = age;
            }
            if ((entry & TENTATIVE) != 0) {
                tentativeCount++;
                if (age > oldestTentativeAge) {
                    oldestTentative = index;
                    oldestTentativeAge = age;
                }
            }
        }
        return tentativeCount + (isTentative ? 1 : 0) > TENTATIVE_ENTRIES ? oldestTentative : oldest;
    }

    /// Returns the age of an entry. An empty entry is older than all others.
    private static long ageOf(long entry, long nowMillis) {
        int unusedBits = Long.SIZE - TIME_BITS;
        // The difference is negative if another thread has stored a later time than this thread has read.
        long difference = ((nowMillis - entry) << unusedBits) >> unusedBits;
        return entry == 0 ? Long.MAX_VALUE : Math.max(0, difference);
    }
}
