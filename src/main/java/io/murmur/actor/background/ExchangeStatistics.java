package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/// Statistics of anti-entropy exchanges. They include, for each peer and partition, when this node and the peer last
/// held the same data. Written by the background actor, and read by any thread.
public final class ExchangeStatistics {

    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nanoClock;

    /// For each peer and partition, the last time at which both nodes were found to hold the same data.
    private final Map<NodeId, Map<Integer, Long>> agreedNanos = new TreeMap<>();
    private final LongAdder ended = new LongAdder();
    private final LongAdder givenUp = new LongAdder();
    private final LongAdder differing = new LongAdder();
    private final LongAdder fetchedByClocks = new LongAdder();
    private final LongAdder fetchedByTrees = new LongAdder();
    private final LongAdder fetchedBytes = new LongAdder();

    /// Creates statistics with all counters at 0.
    ///
    /// @param shared the partitions shared with each peer
    /// @param nanoClock the monotonic clock, in nanoseconds
    public ExchangeStatistics(Map<NodeId, int[]> shared, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        updateSharedPartitions(shared);
    }

    /// Updates the partitions that this node shares with each peer. The agreement age of a new partition starts at
    /// 0.
    public synchronized void updateSharedPartitions(Map<NodeId, int[]> shared) {
        long nowNanos = nanoClock.getAsLong();
        Map<NodeId, Map<Integer, Long>> previous = new TreeMap<>(agreedNanos);
        agreedNanos.clear();
        shared.forEach((peer, partitions) -> {
            Map<Integer, Long> previousTimes = previous.getOrDefault(peer, Collections.emptyMap());
            Map<Integer, Long> times = new TreeMap<>();
            Arrays.stream(partitions)
                    .forEach(partition -> times.put(partition, previousTimes.getOrDefault(partition, nowNanos)));
            agreedNanos.put(peer, times);
        });
    }

    /// Records a result of an exchange, or of filling a new replica.
    public synchronized void record(ExchangeNotice notice) {
        switch (notice) {
            case ExchangeNotice.Agreed(var peer, var partitions) -> {
                Map<Integer, Long> times = agreedNanos.get(peer);
                Long nowNanos = nanoClock.getAsLong();
                if (times != null) {
                    partitions.forEach(partition -> times.replace(partition, nowNanos));
                }
            }
            case ExchangeNotice.CaughtUp _,
                    ExchangeNotice.OperationsCopied _,
                    ExchangeNotice.PurgedRemoved _,
                    ExchangeNotice.Pulled _ -> {}
            case ExchangeNotice.Fetched(_, var objects, var bytes, var byClocks) -> {
                (byClocks ? fetchedByClocks : fetchedByTrees).add(objects);
                fetchedBytes.add(bytes);
            }
            case ExchangeNotice.Ended(_, var partitions) -> {
                ended.increment();
                differing.add(partitions);
            }
            case ExchangeNotice.GivenUp _ -> givenUp.increment();
        }
    }

    /// Returns the number of exchanges that ended normally.
    public long ended() {
        return ended.sum();
    }

    /// Returns the number of exchanges that failed.
    public long givenUp() {
        return givenUp.sum();
    }

    /// Returns the number of partitions that differed at the start of an exchange, summed over all exchanges.
    public long differing() {
        return differing.sum();
    }

    /// Returns the number of objects that were fetched because partition clocks showed that they were missing.
    public long fetchedByClocks() {
        return fetchedByClocks.sum();
    }

    /// Returns the number of objects that were fetched because Merkle trees showed a difference that the clocks did
    /// not explain.
    public long fetchedByTrees() {
        return fetchedByTrees.sum();
    }

    /// Returns the total size of the fetched objects.
    public long fetchedBytes() {
        return fetchedBytes.sum();
    }

    /// Returns the longest time for which any shared partition has not been found equal on this node and `peer`. If
    /// a partition was never found equal, the time counts from the start.
    public synchronized double agreementAgeSeconds(NodeId peer) {
        long nowNanos = nanoClock.getAsLong();
        long maxAge = 0;
        for (long agreedAtNanos :
                agreedNanos.getOrDefault(peer, Collections.emptyMap()).values()) {
            maxAge = Math.max(maxAge, nowNanos - agreedAtNanos);
        }
        return maxAge / NANOS_PER_SECOND;
    }

    /// Returns the maximum of [#agreementAgeSeconds] over all peers.
    public synchronized double agreementAgeSeconds() {
        double maxAge = 0;
        for (NodeId peer : agreedNanos.keySet()) {
            maxAge = Math.max(maxAge, agreementAgeSeconds(peer));
        }
        return maxAge;
    }
}
