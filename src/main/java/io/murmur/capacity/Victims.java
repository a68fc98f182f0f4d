package io.murmur.capacity;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Chooses the keys to evict from a page of keys. Keys are stored in the order of their hashes, so a page is a random
/// sample of its partition. The [Cutoff] compares it with the other partitions.
public final class Victims {

    /// At most one in this number of candidates is evicted. A higher number comes closer to exact LRU, but reads more
    /// keys for each eviction.
    public static final int CANDIDATES_PER_VICTIM = 4;

    /// The same number for [#chooseUpToHalf].
    public static final int CANDIDATES_PER_VICTIM_MIN = 2;

    /// The number of candidates to read when a partition [needs a sample][NamespaceCapacity#needsSample].
    public static final int SAMPLE_CANDIDATES = 32;

    /// A key that may be evicted.
    ///
    /// @param subject the protocol's name for the key and for the version that it has examined
    /// @param idleMillis see [NamespaceCapacity#idleMillis]
    /// @param age see [Cutoff]
    /// @param written a number that is higher for later writes. It orders keys that are equally idle
    public record Candidate<T>(T subject, long bytes, long idleMillis, int age, long written) {
        /// Looks up the last use of a key. If none is remembered, the age is the lowest that the key can have.
        /// Otherwise the keys of a node that has just restarted would count as the coldest of all.
        static <T> Candidate<T> of(T subject, Key key, long bytes, long written, NamespaceCapacity capacity) {
            if (bytes > capacity.bytesMax(key.database())) {
                return new Candidate<>(subject, bytes, 0, Cutoff.OVERSIZED, written);
            }
            long idleMillis = capacity.idleMillis(key);
            IdleTime bound = idleMillis == Long.MAX_VALUE ? capacity.idleTime(key) : null;
            int age = Cutoff.ageOf(bound == null ? idleMillis : bound.millis());
            return new Candidate<>(subject, bytes, idleMillis, age, written);
        }
    }

    private Victims() {}

    /// Returns the least recently used candidates that the cutoff does not spare, until they have `bytesWanted` or
    /// reach their share of the page. A candidate that exceeds a whole limit is the only victim, even if no
    /// bytes are wanted.
    static <T> List<Candidate<T>> choose(List<Candidate<T>> candidates, long bytesWanted, Cutoff cutoff) {
        return chooseAtMost(Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM), candidates, bytesWanted, cutoff);
    }

    /// Like [#choose], but goes beyond that share while the candidates are at least half as idle as the last one
    /// within it. This needs fewer candidates, and still spares the keys that are in frequent use.
    static <T> List<Candidate<T>> chooseUpToHalf(List<Candidate<T>> candidates, long bytesWanted, Cutoff cutoff) {
        List<Candidate<T>> oldest = chooseAtMost(
                Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM_MIN), candidates, bytesWanted, cutoff);
        int share = Math.ceilDiv(candidates.size(), CANDIDATES_PER_VICTIM);
        int count = Math.min(share, oldest.size());
        while (count < oldest.size()
                && oldest.get(count).idleMillis() >= oldest.get(share - 1).idleMillis() / 2) {
            count++;
        }
        return oldest.subList(0, count);
    }

    private static <T> List<Candidate<T>> chooseAtMost(
            int countMax, List<Candidate<T>> candidates, long bytesWanted, Cutoff cutoff) {
        List<Candidate<T>> oldestFirst = new ArrayList<>(candidates.size());
        for (Candidate<T> candidate : candidates) {
            if (candidate.age() == Cutoff.OVERSIZED) {
                return List.of(candidate);
            } else if (!cutoff.spares(candidate.age())) {
                oldestFirst.add(candidate);
            }
        }
        oldestFirst.sort(Comparator.<Candidate<T>>comparingLong(Candidate::idleMillis)
                .reversed()
                .thenComparingLong(Candidate::written));
        int count = 0;
        for (long bytes = 0; count < Math.min(countMax, oldestFirst.size()) && bytes < bytesWanted; count++) {
            bytes += oldestFirst.get(count).bytes();
        }
        return oldestFirst.subList(0, count);
    }
}
