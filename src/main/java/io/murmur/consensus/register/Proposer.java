package io.murmur.consensus.register;

import io.murmur.consensus.register.RegisterMessage.Accept;
import io.murmur.consensus.register.RegisterMessage.Accepted;
import io.murmur.consensus.register.RegisterMessage.Prepare;
import io.murmur.consensus.register.RegisterMessage.Promised;
import io.murmur.consensus.register.RegisterMessage.Refused;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;

/// The state of one attempt to write a register with single-decree Paxos. Immutable.
///
/// - [Preparing] becomes [Accepting] when a majority has promised. The proposer then proposes the latest value that
///   any of those acceptors has accepted, because that value may already be chosen. If there is none, it proposes its
///   own value.
/// - [Accepting] becomes [Chosen] when a majority has accepted.
/// - Either phase becomes [Preempted] when an acceptor has promised a later ballot.
public sealed interface Proposer {

    /// The first phase, in which `request` is sent to all acceptors.
    ///
    /// @param ownValue the value to propose if no acceptor reports an accepted value
    /// @param latest the latest proposal that the acceptors have reported so far
    /// @param answered the acceptors that have promised, as a bit set of their indexes
    record Preparing(Prepare request, Value ownValue, Accept latest, int answered) implements Proposer {}

    /// The second phase, in which `request` is sent to all acceptors.
    record Accepting(Accept request, int answered) implements Proposer {}

    /// The register holds this value permanently. It may be the value of another proposer.
    record Chosen(Value value) implements Proposer {}

    /// The attempt was preempted, and the next attempt needs a later round than `round`. The proposed value may still
    /// be chosen.
    record Preempted(long round) implements Proposer {}

    static Proposer begin(Ballot ballot, Value ownValue) {
        return new Preparing(new Prepare(ballot), ownValue, Accept.NOTHING, 0);
    }

    /// Returns the state after a reply from an acceptor.
    ///
    /// @param index the index of the sender among the acceptors. There are at most 32 acceptors
    /// @param majority the number of acceptors that must agree
    default Proposer afterReply(int index, RegisterMessage.Answer answer, int majority, Safeguards safeguards) {
        if (this instanceof Preparing phase && answer.ballot().equals(phase.request.ballot())) {
            if (answer instanceof Promised(var ballot, var accepted)) {
                boolean isLater = accepted.ballot().isAfter(phase.latest.ballot())
                        && safeguards.has(Safeguard.PROPOSE_LATEST_ACCEPTED);
                Accept latest = isLater ? accepted : phase.latest;
                // Setting the acceptor's bit makes a duplicate reply count only once.
                int answered = phase.answered | 1 << index;
                Value value = latest.equals(Accept.NOTHING) ? phase.ownValue : latest.value();
                return Integer.bitCount(answered) < majority
                        ? new Preparing(phase.request, phase.ownValue, latest, answered)
                        : new Accepting(new Accept(ballot, value), 0);
            }
            return preemptIfRefused(answer);
        }
        if (this instanceof Accepting phase && answer.ballot().equals(phase.request.ballot())) {
            if (answer instanceof Accepted) {
                int answered = phase.answered | 1 << index;
                return Integer.bitCount(answered) < majority
                        ? new Accepting(phase.request, answered)
                        : new Chosen(phase.request.value());
            }
            return preemptIfRefused(answer);
        }
        // The reply belongs to another ballot, or the attempt has already ended.
        return this;
    }

    private Proposer preemptIfRefused(RegisterMessage.Answer answer) {
        return answer instanceof Refused refused
                ? new Preempted(refused.promised().round())
                : this;
    }
}
