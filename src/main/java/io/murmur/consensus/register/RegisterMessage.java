package io.murmur.consensus.register;

import io.murmur.machine.Value;

/// What proposers and acceptors send each other. Any message may be lost, come late, twice, or in another order.
public sealed interface RegisterMessage {

    /// Of the attempt that it is about.
    Ballot ballot();

    /// What a proposer asks.
    sealed interface Request extends RegisterMessage {}

    /// What an acceptor answers.
    sealed interface Answer extends RegisterMessage {}

    /// Asks for the promise to accept nothing of an earlier ballot.
    record Prepare(Ballot ballot) implements Request {}

    /// Asks to accept a value.
    record Accept(Ballot ballot, Value value) implements Request {

        /// What an acceptor has accepted in the beginning.
        public static final Accept NOTHING = new Accept(Ballot.NONE, Value.EMPTY);
    }

    /// Answers [Prepare].
    ///
    /// @param accepted the last one
    record Promised(Ballot ballot, Accept accepted) implements Answer {}

    /// Answers [Accept].
    record Accepted(Ballot ballot) implements Answer {}

    /// The acceptor has promised a later ballot.
    record Refused(Ballot ballot, Ballot promised) implements Answer {}
}
