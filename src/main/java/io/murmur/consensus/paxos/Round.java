package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// The state of one round, in which a proposer sends a request about one register to all acceptors. Immutable.
///
/// | request | succeeds when a majority | fails when any acceptor |
/// |---|---|---|
/// | read | holds the ballot of `latest` | holds another ballot |
/// | prepare | has promised; `latest` is then the value to build on | refuses |
/// | accept | has accepted `latest` | refuses |
///
/// @param agreed the acceptors that have agreed, as a bit set of their indexes in [Replicas#all]
record Round(Proposal latest, int agreed, State state) {

    enum State {
        OPEN,
        SUCCEEDED,
        FAILED
    }

    /// Returns the initial state of a round.
    ///
    /// @param knownProposal for an accept, the proposal to accept. Otherwise the proposal that the local acceptor
    ///     holds
    static Round begin(Proposal knownProposal) {
        return new Round(knownProposal, 0, State.OPEN);
    }

    boolean hasAgreed(int index) {
        return (agreed >> index & 1) != 0;
    }

    /// Returns the state of this round after a reply to its request.
    Round afterReply(NodeId from, PaxosMessage.Answer answer, Replicas replicas, Safeguards safeguards) {
        List<NodeId> nodes = replicas.all();
        int index = nodes.indexOf(from);
        if (state != State.OPEN || index < 0) {
            return this;
        }
        // Null means that this reply fails the round.
        Proposal newLatest = switch (answer) {
            case PaxosMessage.Refused _ -> null;
            case PaxosMessage.Accepted _ -> latest;
            case PaxosMessage.Holds(_, var accepted) -> accepted.equals(latest.ballot()) ? latest : null;
            case PaxosMessage.Promised(_, var newer, _) ->
                newer.ballot().isAfter(latest.ballot()) && safeguards.has(Safeguard.PROPOSE_LATEST_ACCEPTED)
                        ? newer
                        : latest;
        };
        if (newLatest == null) {
            return new Round(latest, agreed, State.FAILED);
        }
        int newAgreed = agreed | 1 << index;
        boolean hasMajority = replicas.isMajority(node -> (newAgreed >> nodes.indexOf(node) & 1) != 0)
                || (answer instanceof PaxosMessage.Holds && !safeguards.has(Safeguard.READ_FROM_MAJORITY));
        return new Round(newLatest, newAgreed, hasMajority ? State.SUCCEEDED : State.OPEN);
    }
}
