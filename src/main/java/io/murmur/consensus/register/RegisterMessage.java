package io.murmur.consensus.register;

import io.murmur.machine.Value;

/// The messages between proposers and acceptors. Any message may be lost, delayed, duplicated or reordered.
public sealed interface RegisterMessage {

    /// Returns the ballot of the attempt that this message belongs to.
    Ballot ballot();

    /// A message from a proposer to an acceptor.
    sealed interface Request extends RegisterMessage {}

    /// An acceptor's reply to a [Request].
    sealed interface Answer extends RegisterMessage {}

    /// Asks the acceptor to promise that it will accept no earlier ballot.
    record Prepare(Ballot ballot) implements Request {}

    /// Asks the acceptor to accept a value.
    record Accept(Ballot ballot, Value value) implements Request {

        /// The initial value of an acceptor that has accepted nothing.
        public static final Accept NOTHING = new Accept(Ballot.NONE, Value.EMPTY);
    }

    /// The reply to a successful [Prepare].
    ///
    /// @param accepted the last proposal that the acceptor has accepted
    record Promised(Ballot ballot, Accept accepted) implements Answer {}

    /// The reply to a successful [Accept].
    record Accepted(Ballot ballot) implements Answer {}

    /// The reply to any request if the acceptor has promised a later ballot.
    record Refused(Ballot ballot, Ballot promised) implements Answer {}
}
