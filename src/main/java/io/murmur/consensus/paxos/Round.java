package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// One round trip of a proposer for one register. Immutable.
///
/// | request | succeeds when a majority | fails when an acceptor |
/// |---|---|---|
/// | read | holds the ballot of `latest` | holds another one |
/// | prepare | has promised; `latest` is then the value to build on | refuses |
/// | accept | has accepted `latest` | refuses |
///
/// @param agreed the places of acceptors in [Replicas#all], as bits
record Round(Proposal latest, int agreed, State state) {

    enum State {
        OPEN,
        SUCCEEDED,
        FAILED
    }

    /// @param known the proposal that the proposer's own acceptor holds, or the one that is to be accepted
    static Round begin(Proposal known) {
        return new Round(known, 0, State.OPEN);
    }

    boolean hasAgreed(int place) {
        return (agreed >> place & 1) != 0;
    }

    /// What follows from an answer to the request of this round.
    Round on(NodeId from, PaxosMessage.Answer answer, Replicas replicas, Safeguards safeguards) {
        List<NodeId> all = replicas.all();
        int place = all.indexOf(from);
        if (state != State.OPEN || place < 0) {
            return this;
        }
        Proposal next = switch (answer) {
            case PaxosMessage.Refused _ -> null;
            case PaxosMessage.Accepted _ -> latest;
            case PaxosMessage.Holds(_, var accepted) -> accepted.equals(latest.ballot()) ? latest : null;
            case PaxosMessage.Promised(_, var newer, _) ->
                newer.ballot().isAfter(latest.ballot()) && safeguards.has(Safeguard.PROPOSE_WHAT_MAY_BE_CHOSEN)
                        ? newer
                        : latest;
        };
        if (next == null) {
            return new Round(latest, agreed, State.FAILED);
        }
        int more = agreed | 1 << place;
        boolean isEnough = replicas.isMajority(node -> (more >> all.indexOf(node) & 1) != 0)
                || (answer instanceof PaxosMessage.Holds && !safeguards.has(Safeguard.READ_FROM_MAJORITY));
        return new Round(next, more, isEnough ? State.SUCCEEDED : State.OPEN);
    }
}
