package io.murmur.consensus.commit;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/// What the coordinator of a node has done, for metrics. Thread-safe.
public final class CommitCounts {

    /// What is counted. The names are labels of a metric.
    public enum Event {
        COMMITTED,
        /// A transaction that only reads has needed no locks.
        READ,
        /// A watched key had changed.
        DISCARDED,
        /// An attempt has met a lock, and another one follows.
        RETRIED,
        /// The client got an error instead of results.
        FAILED,
        /// This node has ended a transaction that its client's request had left open.
        RECOVERED
    }

    private final AtomicLongArray counts = new AtomicLongArray(Event.values().length);
    private volatile List<BlockedTransaction> blocked = List.of();

    @SuppressWarnings("EnumOrdinal") // The array is never stored or sent.
    void count(Event event) {
        counts.incrementAndGet(event.ordinal());
    }

    @SuppressWarnings("EnumOrdinal") // As above.
    public long of(Event event) {
        return counts.get(event.ordinal());
    }

    /// The two-phase transactions of the cluster that wait for their coordinators, as far as this node has heard.
    public List<BlockedTransaction> blocked() {
        return blocked;
    }

    void show(List<BlockedTransaction> current) {
        blocked = List.copyOf(current);
    }
}
