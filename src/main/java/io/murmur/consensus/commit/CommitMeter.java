package io.murmur.consensus.commit;

import java.util.List;

/// Takes what a coordinator does and hears, for metrics and operators.
public interface CommitMeter {

    /// What is counted. The names are labels of a metric.
    enum Event {
        COMMITTED,
        /// A transaction that only reads has needed no locks.
        READ,
        /// A watched key had changed.
        DISCARDED,
        /// An attempt has met a lock, and another one follows.
        RETRIED,
        /// The client got an error instead of results.
        FAILED,
        /// This node has ended a transaction that its client's request had left open, with an outcome that it proposed.
        RECOVERED,
        /// This node has sent the groups an outcome that was known before. That may happen several times for one
        /// transaction, and after it has ended.
        RELAYED
    }

    void count(Event event);

    /// The two-phase transactions of the cluster that wait for their coordinators, as far as this node has heard.
    void show(List<BlockedTransaction> blocked);
}
