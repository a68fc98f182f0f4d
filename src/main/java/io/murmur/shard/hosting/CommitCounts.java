package io.murmur.shard.hosting;

import io.murmur.consensus.commit.BlockedTransaction;
import io.murmur.consensus.commit.CommitMeter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// The counters of this node's transaction coordinator, and the blocked transactions that it knows of. Metrics and
/// reports for operators read them. Thread-safe.
public final class CommitCounts implements CommitMeter {

    private final Map<Event, LongAdder> counts = new ConcurrentHashMap<>();
    private volatile List<BlockedTransaction> blocked = List.of();

    @Override
    public void count(Event event) {
        counts.computeIfAbsent(event, _ -> new LongAdder()).increment();
    }

    public long countOf(Event event) {
        LongAdder count = counts.get(event);
        return count == null ? 0 : count.sum();
    }

    /// Returns the blocked transactions that were last passed to [#publishBlocked].
    public List<BlockedTransaction> blocked() {
        return blocked;
    }

    @Override
    public void publishBlocked(List<BlockedTransaction> transactions) {
        blocked = List.copyOf(transactions);
    }
}
