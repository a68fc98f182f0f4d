package io.murmur.consensus.register;

import io.murmur.consensus.register.RegisterMessage.Accept;
import io.murmur.consensus.register.RegisterMessage.Accepted;
import io.murmur.consensus.register.RegisterMessage.Prepare;
import io.murmur.consensus.register.RegisterMessage.Promised;
import io.murmur.consensus.register.RegisterMessage.Refused;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// The state that one acceptor keeps on disk for a register. A node that may have lost this state must not reply to
/// requests for the register.
///
/// @param promised the acceptor accepts no ballot before this one
/// @param accepted the last accepted proposal
public record Acceptor(Ballot promised, Accept accepted) {

    public static final Acceptor NEW = new Acceptor(Ballot.NONE, Accept.NOTHING);

    /// The result of handling a request.
    ///
    /// @param newState the new state of the acceptor
    /// @param answer the reply, which may be sent only when `newState` is on disk
    public record Transition(Acceptor newState, RegisterMessage.Answer answer) {}

    /// Returns the new state and the reply for a request. A ballot before the promised one is refused.
    public Transition handle(RegisterMessage.Request request, Safeguards safeguards) {
        Ballot ballot = request.ballot();
        if (promised.isAfter(ballot) && safeguards.has(Safeguard.KEEP_PROMISE)) {
            return new Transition(this, new Refused(ballot, promised));
        }
        return switch (request) {
            case Prepare _ -> new Transition(new Acceptor(ballot, accepted), new Promised(ballot, accepted));
            case Accept accept -> new Transition(new Acceptor(ballot, accept), new Accepted(ballot));
        };
    }
}
