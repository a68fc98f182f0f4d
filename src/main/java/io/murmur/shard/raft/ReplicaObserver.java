package io.murmur.shard.raft;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftRole;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes one Raft replica, which is a pure state machine and cannot write log messages itself. After each batch,
/// this class compares the replica's state with its previous state, and reports the changes to [RaftEvents]. Used
/// only on the shard's thread.
final class ReplicaObserver {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaObserver.class);

    /// A warning is logged when a replica has campaigned for this time without finding a leader.
    private static final long NO_LEADER_NANOS = TimeUnit.SECONDS.toNanos(10);
    /// A replica that has not campaigned for this time counts as idle again, because a replica campaigns only while
    /// its group is needed.
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final GroupId group;
    private final RaftReplica raft;
    private final RaftObserver observer;
    private final CommitTimes commitTimes = new CommitTimes();

    private long term;
    private boolean wasCampaigning;
    /// The last known leader. `leaderTerm` holds its term.
    private @Nullable NodeId leader;
    private long leaderTerm;
    /// The reason for the current elections. It is set from this replica's first election until a leader is known.
    private @Nullable ElectionReason reason;

    private boolean lacksLeader;
    private boolean hasWarned;
    private long firstCampaignNanos;
    private long lastCampaignNanos;

    private boolean isFetching;
    private boolean hasSnapshot;
    private boolean hasWrongRows;
    private boolean hasLastingDifference;
    private long reportedLossTerm;

    ReplicaObserver(GroupId group, RaftReplica raft, RaftObserver observer) {
        this.group = group;
        this.raft = raft;
        this.observer = observer;
        this.term = raft.term();
    }

    /// Reports the changes since the last call. Must be called after each batch. If nothing has changed, it only
    /// compares a few fields.
    ///
    /// @param hasAllRows whether the last page of a snapshot has arrived
    void observe(boolean hasAllRows, long nowNanos) {
        if (raft.term() != term) {
            term = raft.term();
            // A replica votes for itself only when it starts an election.
            if (observer.isSelf(raft.ballot().vote())) {
                reason = reason == null ? observer.electionReason(group, leader, wasCampaigning) : reason;
                observer.eventsOf(group).onElectionStarted(group, term, reason, observer.nameOf(leader));
            }
        }
        wasCampaigning = raft.isCampaigning();
        NodeId currentLeader = raft.leader();
        if (currentLeader != null) {
            lacksLeader = false;
            if (leaderTerm != term) {
                onLeaderChanged(currentLeader);
            }
        } else if (wasCampaigning) {
            recordCampaign(nowNanos);
        }
        if (raft.hasWrongRows() && !hasWrongRows) {
            observer.onWrongRows();
            LOG.error(
                    "The rows of Raft group {} on this node do not match its log or the other replicas. The replica"
                            + " does not lead or answer reads until it has fetched a snapshot",
                    group);
        }
        hasWrongRows = raft.hasWrongRows();
        if (isFetching || raft.needsSnapshot()) {
            observeSnapshot(hasAllRows);
        }
    }

    /// Logs an error once for each term in which the replica has skipped patches that did not fit its rows.
    void observeLoss(long lossTerm) {
        if (lossTerm != reportedLossTerm) {
            reportedLossTerm = lossTerm;
            LOG.error(
                    "This node leads Raft group {} after a recovery, and has skipped changes that do not fit its rows."
                            + " Keys may be outdated or damaged, and replicas may differ",
                    group);
        }
    }

    /// Logs an error when comparisons begin to find a difference that no repair removes.
    void onCompared(boolean differs) {
        if (differs && !hasLastingDifference) {
            LOG.error(
                    "The replicas of Raft group {} differ, and no majority can repair them. Run bin/murmur verify",
                    group);
        }
        hasLastingDifference = differs;
    }

    boolean hasLastingDifference() {
        return hasLastingDifference;
    }

    /// Logs every change of role at debug level. Operators see only the summaries of [RaftEvents].
    void roleChanged(RaftRole role, long roleTerm) {
        LOG.debug("Raft group {} is {} in term {}", group, role, roleTerm);
    }

    private void onLeaderChanged(NodeId currentLeader) {
        RaftEvents events = observer.eventsOf(group);
        if (reason != null && raft.isLeader()) {
            events.onElectionWon(group, term, reason, observer.nameOf(leader));
        } else {
            events.onNewLeader(group, term, observer.nameOf(currentLeader), observer.nameOf(leader));
        }
        leader = currentLeader;
        leaderTerm = term;
        reason = null;
        commitTimes.clear();
    }

    private void recordCampaign(long nowNanos) {
        if (!isSeekingLeader(nowNanos)) {
            lacksLeader = true;
            hasWarned = false;
            firstCampaignNanos = nowNanos;
        }
        lastCampaignNanos = nowNanos;
        if (!hasWarned && nowNanos - firstCampaignNanos >= NO_LEADER_NANOS) {
            hasWarned = true;
            observer.eventsOf(group).onNoLeader(group, term);
        }
    }

    private boolean isSeekingLeader(long nowNanos) {
        return lacksLeader && nowNanos - lastCampaignNanos < IDLE_NANOS;
    }

    private void observeSnapshot(boolean hasAllRows) {
        if (!isFetching) {
            isFetching = true;
            hasSnapshot = false;
            observer.eventsOf(group).onSnapshotStarted(group, term, observer.nameOf(raft.leader()), snapshotReason());
        }
        hasSnapshot |= hasAllRows;
        if (!isCatchingUp()) {
            // The transfer can end without a snapshot, because a new leader may still have the missing entries.
            isFetching = false;
            if (hasSnapshot) {
                observer.eventsOf(group).onSnapshotInstalled(group, term);
            }
        }
    }

    private String snapshotReason() {
        if (raft.isBeingCopied()) {
            return "a plan moves the replica to this node";
        } else if (raft.hasWrongRows()) {
            return "the rows on this node are wrong";
        }
        return raft.isMember()
                ? "the leader no longer has the log entries that this node missed"
                : "the replica on this node is new or has lost data";
    }

    private boolean isCatchingUp() {
        return !raft.isMember() || raft.needsSnapshot() || raft.hasWrongRows();
    }

    /// Counts a received page of a snapshot.
    void onSnapshotPage(long bytes) {
        observer.eventsOf(group).onSnapshotRowsReceived(bytes);
    }

    /// Returns the metrics of this replica.
    ///
    /// @param canLead whether the replica takes part and reaches a majority. This must be checked separately,
    ///     because a leader that is cut off does not step down
    RaftFigures.Local figures(boolean canLead, long nowNanos) {
        return new RaftFigures.Local(
                1,
                canLead && raft.isLeader() ? 1 : 0,
                isCatchingUp() ? 1 : 0,
                raft.term(),
                canLead && isSeekingLeader(nowNanos) ? lastCampaignNanos - firstCampaignNanos : 0);
    }

    /// Reports the lag of each follower, if this replica is the leader. Must be called regularly.
    ///
    /// @param voters the replicas of the group, excluding a replica that a plan is still copying
    void measureLag(List<NodeId> voters, long nowNanos, BiConsumer<NodeId, RaftFigures.Lag> report) {
        if (!raft.isLeader()) {
            return;
        }
        List<NodeId> followers =
                voters.stream().filter(node -> !observer.isSelf(node)).toList();
        long commitIndex = raft.commitIndex();
        commitTimes.addSample(
                commitIndex,
                followers.stream().mapToLong(raft::acknowledgedIndexOf).min().orElse(commitIndex),
                nowNanos);
        for (NodeId follower : followers) {
            long acknowledgedIndex = raft.acknowledgedIndexOf(follower);
            report.accept(
                    follower,
                    new RaftFigures.Lag(
                            Math.max(0, commitIndex - acknowledgedIndex),
                            commitTimes.ageNanosAfter(acknowledgedIndex, nowNanos)));
        }
    }

    void onEarlyReply() {
        observer.onEarlyReply();
    }
}
