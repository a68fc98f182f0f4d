package io.murmur.shard.raft;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftRole;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes one replica, which is a pure state machine and cannot log. It compares the replica's state after each
/// batch with the state before, and reports the differences to [RaftEvents]. For the thread of the shard.
final class ReplicaWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaWatch.class);

    /// Campaigns that have failed for this long are logged.
    private static final long NO_LEADER_NANOS = TimeUnit.SECONDS.toNanos(10);
    /// A group campaigns only when somebody needs it. After this long without a campaign it counts as idle again.
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final GroupId group;
    private final RaftReplica raft;
    private final RaftWatch watch;
    private final CommitTimes commits = new CommitTimes();

    private long term;
    private boolean wasCampaigning;
    /// The last leader that was known, and its term.
    private @Nullable NodeId leader;
    private long leaderTerm;
    /// Set from the first election that this replica starts until a leader is known.
    private @Nullable ElectionReason reason;

    private boolean lacksLeader;
    private boolean hasWarned;
    private long firstCampaignNanos;
    private long lastCampaignNanos;

    private boolean isFetching;
    private boolean hasSnapshot;

    ReplicaWatch(GroupId group, RaftReplica raft, RaftWatch watch) {
        this.group = group;
        this.raft = raft;
        this.watch = watch;
        this.term = raft.term();
    }

    /// Call it after each batch. Unless something has changed, it only compares a few fields.
    ///
    /// @param hasAllRows whether the last page of a snapshot has arrived
    void look(boolean hasAllRows, long nowNanos) {
        if (raft.term() != term) {
            term = raft.term();
            if (watch.isSelf(raft.ballot().vote())) {
                reason = reason == null ? watch.reasonToReplace(group, leader, wasCampaigning) : reason;
                watch.eventsOf(group).startedElection(group, term, reason, watch.nameOf(leader));
            }
        }
        wasCampaigning = raft.isCampaigning();
        NodeId current = raft.leader();
        if (current != null) {
            lacksLeader = false;
            if (leaderTerm != term) {
                leaderChanged(current);
            }
        } else if (wasCampaigning) {
            campaigns(nowNanos);
        }
        if (isFetching || raft.needsSnapshot()) {
            lookAtSnapshot(hasAllRows);
        }
    }

    /// Every change of role is logged for debugging. Operators get the summaries of [RaftEvents].
    void roleChanged(RaftRole role, long inTerm) {
        LOG.debug("Raft group {} is {} in term {}", group, role, inTerm);
    }

    private void leaderChanged(NodeId current) {
        RaftEvents events = watch.eventsOf(group);
        if (reason != null && raft.isLeader()) {
            events.wonElection(group, term, reason, watch.nameOf(leader));
        } else {
            events.follows(group, term, watch.nameOf(current), watch.nameOf(leader));
        }
        leader = current;
        leaderTerm = term;
        reason = null;
        commits.clear();
    }

    private void campaigns(long nowNanos) {
        if (!isTrying(nowNanos)) {
            lacksLeader = true;
            hasWarned = false;
            firstCampaignNanos = nowNanos;
        }
        lastCampaignNanos = nowNanos;
        if (!hasWarned && nowNanos - firstCampaignNanos >= NO_LEADER_NANOS) {
            hasWarned = true;
            watch.eventsOf(group).findsNoLeader(group, term);
        }
    }

    private boolean isTrying(long nowNanos) {
        return lacksLeader && nowNanos - lastCampaignNanos < IDLE_NANOS;
    }

    private void lookAtSnapshot(boolean hasAllRows) {
        if (!isFetching) {
            isFetching = true;
            hasSnapshot = false;
            watch.eventsOf(group).beganSnapshot(group, term, watch.nameOf(raft.leader()), whyFetching());
        }
        hasSnapshot |= hasAllRows;
        if (!isCatchingUp()) {
            // A new leader may still have the entries, and the transfer ends without a snapshot.
            isFetching = false;
            if (hasSnapshot) {
                watch.eventsOf(group).installedSnapshot(group, term);
            }
        }
    }

    private String whyFetching() {
        if (raft.isCopied()) {
            return "a plan moves the replica to this node";
        }
        return raft.isMember()
                ? "the leader no longer has the log entries that this node missed"
                : "the replica on this node is new or has lost data";
    }

    private boolean isCatchingUp() {
        return !raft.isMember() || raft.needsSnapshot();
    }

    /// A page of a snapshot has arrived.
    void received(long bytes) {
        watch.eventsOf(group).receivedRows(bytes);
    }

    /// @param canLead whether it takes part and reaches a majority. A leader that is cut off does not step down
    RaftFigures.Local figures(boolean canLead, long nowNanos) {
        return new RaftFigures.Local(
                1,
                canLead && raft.isLeader() ? 1 : 0,
                isCatchingUp() ? 1 : 0,
                raft.term(),
                canLead && isTrying(nowNanos) ? lastCampaignNanos - firstCampaignNanos : 0);
    }

    /// Reports the lag of each follower, if this replica leads. Call it regularly.
    ///
    /// @param voters the replicas of the group, without one that a plan is still copying
    void measureLag(List<NodeId> voters, long nowNanos, BiConsumer<NodeId, RaftFigures.Lag> report) {
        if (!raft.isLeader()) {
            return;
        }
        List<NodeId> followers =
                voters.stream().filter(node -> !watch.isSelf(node)).toList();
        long committed = raft.commitIndex();
        commits.note(
                committed,
                followers.stream().mapToLong(raft::heldAtMostBy).min().orElse(committed),
                nowNanos);
        for (NodeId follower : followers) {
            long held = raft.heldAtMostBy(follower);
            report.accept(
                    follower, new RaftFigures.Lag(Math.max(0, committed - held), commits.ageAfter(held, nowNanos)));
        }
    }
}
