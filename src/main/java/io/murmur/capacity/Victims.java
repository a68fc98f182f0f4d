package io.murmur.capacity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Chooses the keys to evict from a page of keys. Keys are stored in the order of their hashes, so a page is a random
/// sample, and its least recently used keys are among those of the whole cache.
public final class Victims {

    /// At most one in this number of candidates is evicted. A higher number comes closer to exact LRU, but reads more
    /// keys for each eviction.
    public static final int CANDIDATES_PER_VICTIM = 4;

    /// A key that may be evicted.
    ///
    /// @param subject the protocol's name for the key and for the version that it has examined
    /// @param idleMillis see [NamespaceCapacity#idleMillis]
    /// @param written a number that is higher for later writes. It orders keys that are equally idle
    public record Candidate<T>(T subject, long bytes, long idleMillis, long written) {}

    private Victims() {}

    /// Returns the least recently used candidates, until they have `bytesWanted` or reach their share of the page.
    public static <T> List<Candidate<T>> choose(List<Candidate<T>> candidates, long bytesWanted) {
        List<Candidate<T>> oldestFirst = new ArrayList<>(candidates);
        oldestFirst.sort(Comparator.<Candidate<T>>comparingLong(Candidate::idleMillis)
                .reversed()
                .thenComparingLong(Candidate::written));
        int countMax = Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM);
        int count = 0;
        for (long bytes = 0; count < countMax && bytes < bytesWanted; count++) {
            bytes += oldestFirst.get(count).bytes();
        }
        return oldestFirst.subList(0, count);
    }
}
