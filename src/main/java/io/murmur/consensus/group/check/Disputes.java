package io.murmur.consensus.group.check;

import io.murmur.consensus.group.message.GroupMessage.Dispute;
import io.murmur.consensus.group.message.GroupMessage.RowVersion;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Decides between a leader and the followers that refuse one of its entries. The leader does this, because only it
/// knows the answers of all replicas. Not thread-safe.
public final class Disputes {

    /// How long a tie lasts before the leader wins it. This covers the restart of a replica that could break the tie.
    /// The group cannot commit meanwhile.
    private static final int TIE_MILLIS = 60_000;

    /// What follows from a dispute.
    public enum Outcome {
        /// Nothing is decided, and the follower keeps refusing.
        OPEN,
        /// A majority has the same other version of one row.
        LEADER_IS_WRONG,
        /// For a long time, no other version has had more replicas than the leader's.
        FOLLOWER_GIVES_WAY
    }

    private record Tie(Dispute dispute, long endNanos) {}

    private final RaftReplica raft;
    private final Safeguards safeguards;
    private final Map<NodeId, Dispute> latest = new TreeMap<>();
    private final Map<NodeId, Tie> ties = new TreeMap<>();

    public Disputes(RaftReplica raft, Safeguards safeguards) {
        this.raft = raft;
        this.safeguards = safeguards;
    }

    /// Records a dispute, which a follower repeats whenever the entry is resent.
    public Outcome decide(NodeId from, Dispute dispute, Now now) {
        if (!raft.isLeader() || dispute.term() != raft.term() || dispute.index() <= raft.commitIndex()) {
            return Outcome.OPEN;
        }
        latest.put(from, dispute);
        Map<NodeId, Dispute> refusals = new TreeMap<>(latest);
        refusals.values().removeIf(other -> other.term() != dispute.term() || other.index() != dispute.index());
        if (dispute.versions().stream()
                .anyMatch(version -> raft.isMajority(node -> refusals.containsKey(node)
                        && refusals.get(node).versions().contains(version)))) {
            return Outcome.LEADER_IS_WRONG;
        }
        if (safeguards.has(Safeguard.TIE_NEEDS_EQUAL_VOTES) && !mayLeaderWin(dispute.index(), refusals)) {
            ties.keySet().removeAll(refusals.keySet());
            return Outcome.OPEN;
        }
        Tie tie = ties.get(from);
        if (tie == null || !tie.dispute().equals(dispute)) {
            tie = new Tie(dispute, now.nanosAfterMillis(TIE_MILLIS));
            ties.put(from, tie);
        }
        return now.hasReached(tie.endNanos()) ? Outcome.FOLLOWER_GIVES_WAY : Outcome.OPEN;
    }

    /// Returns whether a majority has answered, and no version of any row has more replicas than the leader's.
    private boolean mayLeaderWin(long index, Map<NodeId, Dispute> refusals) {
        Set<NodeId> accepting = new TreeSet<>(raft.holdersOf(index));
        accepting.removeAll(refusals.keySet());
        return raft.isMajority(node -> accepting.contains(node) || refusals.containsKey(node))
                && refusals.values().stream()
                        .flatMap(refusal -> refusal.versions().stream())
                        .allMatch(version -> marginOf(version, refusals.values()) <= accepting.size());
    }

    /// Returns how many more of the refusing followers have this version of a row than have the leader's version.
    private static int marginOf(RowVersion version, Collection<Dispute> refusals) {
        int margin = 0;
        for (Dispute refusal : refusals) {
            if (refusal.versions().contains(version)) {
                margin++;
            } else if (refusal.versions().size() < Dispute.VERSIONS_MAX
                    && refusal.versions().stream().noneMatch(other -> other.position() == version.position())) {
                // Only a list that was not cut short shows that the other rows fit.
                margin--;
            }
        }
        return margin;
    }
}
