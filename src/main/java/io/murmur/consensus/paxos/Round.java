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
    /// @param known for an accept, the proposal to accept. Otherwise the proposal that the local acceptor holds
    static Round begin(Proposal known) {
        return new Round(known, 0, State.OPEN);
    }

    boolean hasAgreed(int index) {
        return (agreed >> index & 1) != 0;
    }

    /// Returns the state of this round after a reply to its request.
    Round on(NodeId from, PaxosMessage.Answer answer, Replicas replicas, Safeguards safeguards) {
        List<NodeId> all = replicas.all();
        int index = all.indexOf(from);
        if (state != State.OPEN || index < 0) {
            return this;
        }
        // Null means that this reply fails the round.
        Proposal next = switch (answer) {
            case PaxosMessage.Refused _ -> null;
            case PaxosMessage.Accepted _ -> latest;
            case PaxosMessage.Holds(_, var accepted) -> accepted.equals(latest.ballot()) ? latest : null;
            case PaxosMessage.Promised(_, var newer, _) ->
                newer.ballot().isAfter(latest.ballot()) && safeguards.has(Safeguard.PROPOSE_LATEST_ACCEPTED)
                        ? newer
                        : latest;
        };
        if (next == null) {
            return new Round(latest, agreed, State.FAILED);
        }
        int nowAgreed = agreed | 1 << index;
        boolean hasMajority = replicas.isMajority(node -> (nowAgreed >> all.indexOf(node) & 1) != 0)
                || (answer instanceof PaxosMessage.Holds && !safeguards.has(Safeguard.READ_FROM_MAJORITY));
        return new Round(next, nowAgreed, hasMajority ? State.SUCCEEDED : State.OPEN);
    }
}
