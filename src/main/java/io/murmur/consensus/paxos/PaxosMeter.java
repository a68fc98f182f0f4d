package io.murmur.consensus.paxos;

/// Counts what proposers and callers do.
@FunctionalInterface
public interface PaxosMeter {

    /// What is counted. The names of the rounds are labels of a metric.
    enum Event {
        /// A round that reads.
        READ,
        PREPARE,
        ACCEPT,
        /// An acceptor has refused a round, since it has promised a later ballot.
        CONFLICT,
        /// A caller has sent a command to another proposer, since the first one was silent or unreachable.
        TAKEOVER,
        /// A replica has copied a register that it lacked, or has had it decided again.
        REPAIR,
        /// A replica has removed the register of a deleted key.
        PURGE
    }

    void count(Event event);
}
