package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The role of a replica in its current term, with the state that only this role needs. [RaftReplica] changes roles
/// by replacing this object, so no state carries over. The third role is [Leader].
sealed interface Role permits Role.Follower, Role.Candidate, Leader {

    /// The state of a replica that follows a leader, or that knows of no leader.
    final class Follower implements Role {

        /// Messages that arrived before the entries that precede them, by their `previousIndex`.
        final TreeMap<Long, RaftMessage.Append> outOfOrder = new TreeMap<>();

        /// The rest of a message, whose first entry waits for the owner's check. Null if no entry waits.
        RaftMessage.@Nullable Append unchecked;

        /// The value of a time field whose event has not happened.
        static final long NEVER = Long.MIN_VALUE;

        @Nullable
        NodeId leader;

        /// The time of the probe that the leader has not answered yet, or [#NEVER].
        long probeSentNanos = NEVER;
        /// The time at which this replica, as a learner, last looked for a leader, or [#NEVER].
        long leaderSearchNanos = NEVER;
        /// The time at which this replica granted its vote in this term, or [#NEVER].
        long votedNanos = NEVER;
        /// The highest index up to which this log is known to match the leader's log.
        long matchIndex;
        /// The commit index in the first entries that arrived from this leader.
        long firstCommitIndex = Long.MAX_VALUE;
        /// The highest index that all followers have acknowledged, according to the leader.
        long heldByAll;
        /// The last confirmation round that the leader has sent.
        long round;
        /// The last confirmation round that this follower has acknowledged.
        long confirmedRound;
        /// The index in the last acknowledgement, or the commit index before the first one.
        long acknowledgedIndex;
        /// Whether the leader is waiting for an acknowledgement of its entries.
        boolean owesAcknowledgement;
        /// Whether the leader has discarded entries that this log lacks.
        boolean isLeftBehind;
        /// The candidate for which this replica has voted, while that vote has not been sent yet. Otherwise null.
        @Nullable
        NodeId pendingVoteFor;

        /// Forgets the leader, and drops its messages that still wait. An entry is checked only for a known leader.
        void forgetLeader() {
            leader = null;
            unchecked = null;
            outOfOrder.clear();
        }
    }

    /// The state of a replica that asks for pre-votes or for votes.
    final class Candidate implements Role {

        final boolean isPreVote;
        /// The time at which this election times out.
        final long deadlineNanos;
        final TreeSet<NodeId> votes = new TreeSet<>();

        /// The subset of `votes` that is *provisional*: a recovery is still filling the logs of these voters,
        /// so their votes do not prove that the candidate's log is up to date.
        final TreeSet<NodeId> provisionalVotes = new TreeSet<>();

        Candidate(boolean isPreVote, long deadlineNanos) {
            this.isPreVote = isPreVote;
            this.deadlineNanos = deadlineNanos;
        }
    }
}
