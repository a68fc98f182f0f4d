package io.murmur.consensus.commit;

import java.util.List;

/// Receives the events of a [Coordinator] and the blocked transactions that it knows of, for metrics and operators.
public interface CommitMeter {

    /// The events that are counted. Their names are the values of a metric label.
    enum Event {
        COMMITTED,
        /// A read-only transaction has completed without locks.
        READ,
        /// A transaction was discarded because a watched key had changed.
        DISCARDED,
        /// An attempt has conflicted with another transaction, and is retried.
        RETRIED,
        /// The client got an error instead of results.
        FAILED,
        /// This node has ended a transaction that a client's request had left open, with the outcome that this node
        /// proposed.
        RECOVERED,
        /// This node has sent the groups an outcome that had already been decided. This can happen several times for
        /// one transaction, even after the transaction has ended.
        RELAYED
    }

    void count(Event event);

    /// Publishes the two-phase transactions in the cluster that are waiting for their coordinators, as far as this
    /// node knows.
    void publishBlocked(List<BlockedTransaction> blocked);
}
