package io.murmur.capacity;

import io.murmur.capacity.Victims.Candidate;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/// The search for keys to evict from one database, in all protocols. Not thread-safe.
///
/// A protocol reads its rows in a circle, and [adds][#add] the keys that may be evicted until the search
/// [has enough][#hasEnough]. The search then chooses the victims, and records the candidates as the sample of their
/// partition. After that it is empty, and can be used again.
///
/// @param <T> the protocol's name for a key and for the version that it has examined
public final class VictimSearch<T> {

    /// The total length of the candidates' names at which a search has enough.
    private static final int KEY_BYTES_MAX = 1 << 20;

    /// A key that may be evicted.
    ///
    /// @param written a number that is higher for later writes
    public record Found<T>(T subject, int partition, Key key, long bytes, long written) {}

    private final NamespaceCapacity capacity;
    private final int database;
    private final Map<Key, Found<T>> found = new LinkedHashMap<>();
    private final Map<Integer, List<Candidate<Found<T>>>> samples = new TreeMap<>();
    private long keyBytes;

    /// Creates a search over several partitions. Only those in which it finds a candidate get a sample.
    public VictimSearch(NamespaceCapacity capacity, int database) {
        this.capacity = capacity;
        this.database = database;
    }

    /// Returns a search in one partition. Its first choice records a sample even if it has found nothing.
    public static <T> VictimSearch<T> inPartition(NamespaceCapacity capacity, int database, int partition) {
        VictimSearch<T> search = new VictimSearch<>(capacity, database);
        search.samples.put(partition, new ArrayList<>());
        return search;
    }

    /// Returns how many keys of average size make up `bytes`.
    public static long keysIn(long bytes, Usage usage) {
        return (long) Math.ceil((double) bytes * usage.keys() / Math.max(1, usage.bytes()));
    }

    /// Adds a candidate. It replaces an earlier one with the same key.
    public void add(Found<T> candidate) {
        found.put(candidate.key(), candidate);
        keyBytes += candidate.key().length();
    }

    public boolean hasEnough(int candidatesWanted) {
        return found.size() >= candidatesWanted || keyBytes >= KEY_BYTES_MAX;
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /// Ends the search with [Victims#choose].
    public List<Found<T>> choose(long bytesWanted, Cutoff cutoff) {
        return finish(candidates -> Victims.choose(candidates, bytesWanted, cutoff));
    }

    /// Ends the search with [Victims#chooseUpToHalf].
    public List<Found<T>> chooseUpToHalf(long bytesWanted, Cutoff cutoff) {
        return finish(candidates -> Victims.chooseUpToHalf(candidates, bytesWanted, cutoff));
    }

    /// Like [#choose], but first takes all keys that have expired.
    ///
    /// @param cost the work of evicting a key. The choice ends with the victim that reaches `costMax`
    public List<Found<T>> chooseExpiredFirst(
            long bytesWanted, Cutoff cutoff, Predicate<T> hasExpired, ToLongFunction<T> cost, long costMax) {
        return finish(candidates -> {
            List<Candidate<Found<T>>> victims = new ArrayList<>();
            List<Candidate<Found<T>>> living = new ArrayList<>(candidates.size());
            candidates.forEach(one -> (hasExpired.test(one.subject().subject()) ? victims : living).add(one));
            long expiredBytes = victims.stream().mapToLong(Candidate::bytes).sum();
            victims.addAll(Victims.choose(living, bytesWanted - expiredBytes, cutoff));
            int count = 0;
            for (long sum = 0; count < victims.size() && sum < costMax; count++) {
                sum += cost.applyAsLong(victims.get(count).subject().subject());
            }
            return victims.subList(0, count);
        });
    }

    private List<Found<T>> finish(UnaryOperator<List<Candidate<Found<T>>>> choice) {
        List<Candidate<Found<T>>> candidates = new ArrayList<>(found.size());
        for (Found<T> one : found.values()) {
            Candidate<Found<T>> candidate = Candidate.of(one, one.key(), one.bytes(), one.written(), capacity);
            candidates.add(candidate);
            samples.computeIfAbsent(one.partition(), _ -> new ArrayList<>()).add(candidate);
        }
        List<Candidate<Found<T>>> victims = choice.apply(candidates);
        samples.forEach((partition, sample) -> capacity.recordSample(
                partition,
                database,
                sample,
                victims.stream()
                        .filter(victim -> victim.subject().partition() == partition)
                        .toList()));
        clear();
        return victims.stream().map(Candidate::subject).toList();
    }

    /// Forgets the candidates.
    public void clear() {
        found.clear();
        samples.clear();
        keyBytes = 0;
    }
}
