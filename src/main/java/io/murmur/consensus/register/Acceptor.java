package io.murmur.consensus.register;

import io.murmur.consensus.register.RegisterMessage.Accept;
import io.murmur.consensus.register.RegisterMessage.Accepted;
import io.murmur.consensus.register.RegisterMessage.Prepare;
import io.murmur.consensus.register.RegisterMessage.Promised;
import io.murmur.consensus.register.RegisterMessage.Refused;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// What one node keeps of a register on its disk. A node that may have lost it must not answer for this register.
///
/// @param promised it accepts nothing of an earlier ballot
/// @param accepted the last one
public record Acceptor(Ballot promised, Accept accepted) {

    public static final Acceptor NEW = new Acceptor(Ballot.NONE, Accept.NOTHING);

    /// What follows from a request.
    ///
    /// @param answer is sent when `stored` is on the disk
    public record Step(Acceptor stored, RegisterMessage.Answer answer) {}

    public Step on(RegisterMessage.Request request, Safeguards safeguards) {
        Ballot ballot = request.ballot();
        if (promised.isAfter(ballot) && safeguards.has(Safeguard.KEEP_PROMISE)) {
            return new Step(this, new Refused(ballot, promised));
        }
        return switch (request) {
            case Prepare _ -> new Step(new Acceptor(ballot, accepted), new Promised(ballot, accepted));
            case Accept accept -> new Step(new Acceptor(ballot, accept), new Accepted(ballot));
        };
    }
}
