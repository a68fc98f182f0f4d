package io.murmur.consensus.group;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Usage;
import io.murmur.machine.Key;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// The limits of one namespace on one node, which a test sets directly. Only this node's reports count.
public final class TestCapacity implements NamespaceCapacity {

    public volatile int limitedDatabases;

    /// The one database that evicts.
    public volatile int evictingDatabase;

    public volatile long limitBytes = Long.MAX_VALUE;
    public volatile Evictable rule = Evictable.ALL;

    /// Replaces the idle times that follow from [#touch].
    public ToLongFunction<Key> idleTimes = this::touchesSince;

    private long evictions;
    private long emptySearches;

    /// The reports by partition and database.
    private final Map<Integer, Map<Integer, Usage>> reports = new TreeMap<>();

    private final Map<Key, Long> lastTouches = new TreeMap<>();
    private long touches;

    /// Returns the sum of the reports for a database.
    public synchronized Usage usage(int database) {
        return reports.keySet().stream()
                .map(partition -> usage(partition, database))
                .reduce(Usage.NONE, Usage::plus);
    }

    public synchronized Usage usage(int partition, int database) {
        return reports.getOrDefault(partition, Map.of()).getOrDefault(database, Usage.NONE);
    }

    public synchronized long evictions() {
        return evictions;
    }

    public synchronized long emptySearches() {
        return emptySearches;
    }

    public synchronized boolean hasReport(int partition) {
        return reports.containsKey(partition);
    }

    @Override
    public int limitedDatabases() {
        return limitedDatabases;
    }

    @Override
    public synchronized void report(int partition, int database, Usage usage) {
        reports.computeIfAbsent(partition, _ -> new TreeMap<>()).put(database, usage);
    }

    @Override
    public synchronized void withdraw(int partition) {
        reports.remove(partition);
    }

    @Override
    public Evictable evictable(int database) {
        return excessShare(database) > 0 ? rule : Evictable.NONE;
    }

    @Override
    public double excessShare(int database) {
        long bytes = database == evictingDatabase ? usage(database).bytes() : 0;
        return bytes > limitBytes ? (bytes - limitBytes) / (double) bytes : 0;
    }

    @Override
    public synchronized void recordEvictions(int database, int keys) {
        evictions += keys;
    }

    @Override
    public synchronized void recordNothingToEvict(int database) {
        emptySearches++;
    }

    @Override
    public void touch(Key key) {
        lastTouches.put(key, ++touches);
    }

    @Override
    public long idleMillis(Key key) {
        return idleTimes.applyAsLong(key);
    }

    private long touchesSince(Key key) {
        Long last = lastTouches.get(key);
        return last == null ? Long.MAX_VALUE : touches - last;
    }
}
