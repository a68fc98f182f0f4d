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

    /// The same number for [#chooseUpToHalf].
    public static final int CANDIDATES_PER_VICTIM_MIN = 2;

    /// A key that may be evicted.
    ///
    /// @param subject the protocol's name for the key and for the version that it has examined
    /// @param idleMillis see [NamespaceCapacity#idleMillis]
    /// @param written a number that is higher for later writes. It orders keys that are equally idle
    public record Candidate<T>(T subject, long bytes, long idleMillis, long written) {}

    private Victims() {}

    /// Returns the least recently used candidates, until they have `bytesWanted` or reach their share of the page.
    public static <T> List<Candidate<T>> choose(List<Candidate<T>> candidates, long bytesWanted) {
        return chooseAtMost(Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM), candidates, bytesWanted);
    }

    /// Like [#choose], but goes beyond that share while the candidates are at least half as idle as the last one
    /// within it. This needs fewer candidates, and still spares the keys that are in frequent use.
    public static <T> List<Candidate<T>> chooseUpToHalf(List<Candidate<T>> candidates, long bytesWanted) {
        List<Candidate<T>> oldest =
                chooseAtMost(Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM_MIN), candidates, bytesWanted);
        int share = Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM);
        int count = Math.min(share, oldest.size());
        while (count < oldest.size()
                && oldest.get(count).idleMillis() >= oldest.get(share - 1).idleMillis() / 2) {
            count++;
        }
        return oldest.subList(0, count);
    }

    private static <T> List<Candidate<T>> chooseAtMost(int countMax, List<Candidate<T>> candidates, long bytesWanted) {
        List<Candidate<T>> oldestFirst = new ArrayList<>(candidates);
        oldestFirst.sort(Comparator.<Candidate<T>>comparingLong(Candidate::idleMillis)
                .reversed()
                .thenComparingLong(Candidate::written));
        int count = 0;
        for (long bytes = 0; count < countMax && bytes < bytesWanted; count++) {
            bytes += oldestFirst.get(count).bytes();
        }
        return oldestFirst.subList(0, count);
    }
}
