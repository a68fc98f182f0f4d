package io.murmur.consensus.register;

import io.murmur.consensus.register.RegisterMessage.Accept;
import io.murmur.consensus.register.RegisterMessage.Accepted;
import io.murmur.consensus.register.RegisterMessage.Prepare;
import io.murmur.consensus.register.RegisterMessage.Promised;
import io.murmur.consensus.register.RegisterMessage.Refused;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;

/// One attempt to write a register. Immutable.
///
/// - Preparing -> Accepting: a majority has promised. It proposes the latest value that one of them has accepted,
///   since that may be chosen already; if there is none, its own.
/// - Accepting -> Chosen: a majority has accepted.
/// - Preparing or Accepting -> Outdone: an acceptor has promised a later ballot.
public sealed interface Proposer {

    /// The first phase. All acceptors are sent `request`.
    ///
    /// @param wanted what it proposes if it is free to
    /// @param latest of what those have accepted who have answered
    /// @param answered the places of these acceptors, as bits
    record Preparing(Prepare request, Value wanted, Accept latest, int answered) implements Proposer {}

    /// The second phase. All acceptors are sent `request`.
    record Accepting(Accept request, int answered) implements Proposer {}

    /// The register holds this value for good. It may be that of another proposer.
    record Chosen(Value value) implements Proposer {}

    /// The next attempt needs a later round than this one. What was proposed may still be chosen.
    record Outdone(long round) implements Proposer {}

    static Proposer begin(Ballot ballot, Value wanted) {
        return new Preparing(new Prepare(ballot), wanted, Accept.NOTHING, 0);
    }

    /// What follows from an answer.
    ///
    /// @param place of its sender among the acceptors
    /// @param majority how many of the acceptors have to answer; there are at most 32
    default Proposer on(int place, RegisterMessage.Answer answer, int majority, Safeguards safeguards) {
        if (this instanceof Preparing phase && answer.ballot().equals(phase.request.ballot())) {
            if (answer instanceof Promised(var ballot, var accepted)) {
                boolean isLater = accepted.ballot().isAfter(phase.latest.ballot())
                        && safeguards.has(Safeguard.PROPOSE_WHAT_MAY_BE_CHOSEN);
                Accept latest = isLater ? accepted : phase.latest;
                int answered = phase.answered | 1 << place;
                Value value = latest.equals(Accept.NOTHING) ? phase.wanted : latest.value();
                return Integer.bitCount(answered) < majority
                        ? new Preparing(phase.request, phase.wanted, latest, answered)
                        : new Accepting(new Accept(ballot, value), 0);
            }
            return afterOther(answer);
        }
        if (this instanceof Accepting phase && answer.ballot().equals(phase.request.ballot())) {
            if (answer instanceof Accepted) {
                int answered = phase.answered | 1 << place;
                return Integer.bitCount(answered) < majority
                        ? new Accepting(phase.request, answered)
                        : new Chosen(phase.request.value());
            }
            return afterOther(answer);
        }
        return this;
    }

    private Proposer afterOther(RegisterMessage.Answer answer) {
        return answer instanceof Refused refused
                ? new Outdone(refused.promised().round())
                : this;
    }
}
