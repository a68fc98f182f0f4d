package io.murmur.consensus.group.check;

import io.murmur.consensus.group.message.GroupMessage.Dispute;
import io.murmur.consensus.group.message.GroupMessage.RowVersion;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.TreeMap;

/// The latest [Dispute] of each follower, from which a leader learns that its own rows are wrong. Not thread-safe.
public final class Disputes {

    private final RaftReplica raft;
    private final Map<NodeId, Dispute> latest = new TreeMap<>();

    public Disputes(RaftReplica raft) {
        this.raft = raft;
    }

    /// Records a dispute, and returns whether it outvotes this leader: a majority has the same other version of one
    /// row. Followers that differ from the leader in different ways prove nothing about the leader.
    public boolean outvotesLeader(NodeId from, Dispute dispute) {
        if (!raft.isLeader() || dispute.term() != raft.term() || dispute.index() <= raft.commitIndex()) {
            return false;
        }
        latest.put(from, dispute);
        return dispute.versions().stream().anyMatch(version -> raft.isMajority(node -> holds(node, dispute, version)));
    }

    private boolean holds(NodeId node, Dispute dispute, RowVersion version) {
        Dispute other = latest.get(node);
        return other != null
                && other.term() == dispute.term()
                && other.index() == dispute.index()
                && other.versions().contains(version);
    }
}
