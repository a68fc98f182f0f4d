package io.murmur.consensus.paxos;

/// Counts the events of Paxos replicas and callers, for metrics.
@FunctionalInterface
public interface PaxosMeter {

    /// The events that are counted. The names of the three kinds of round are also the values of a metric label.
    enum Event {
        /// A proposer has started a read round.
        READ,
        PREPARE,
        ACCEPT,
        /// An acceptor has refused a round because it has promised a later ballot.
        CONFLICT,
        /// A caller has sent a command to another proposer because the first proposer was silent or unreachable.
        TAKEOVER,
        /// A replica has copied a register that it lacked, or has had the register decided again.
        REPAIR,
        /// A replica has removed the register of a deleted key.
        PURGE,
        /// A proposer has answered a command without a round, because the caller's node held the same ballot.
        SAMPLE,
        /// The replica on a caller's node has completed a round for one command, and has passed on the offered reply.
        OFFER
    }

    void count(Event event);
}
