package io.murmur.consensus.raft;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The state that a [RaftReplica] keeps while it is the leader: the progress of each follower, and the majorities
/// that follow from it. Not thread-safe.
final class Leader implements Role {

    /// The most times that the resend interval is doubled.
    private static final int BACKOFF_STEPS_MAX = 10;

    /// The leader's view of one follower. Invariant: `held <= matchIndex < next`.
    static final class Progress {

        final NodeId node;
        /// The highest index that the follower has synced and that matches the leader's log.
        long matchIndex;
        /// The highest index that the follower has acknowledged in the current epoch. Unlike `matchIndex`, it
        /// starts at 0 in each epoch. Only this index counts towards a majority.
        long held;

        /// The index of the next entry to send to the follower. Raft calls it `nextIndex`.
        long next;
        /// The last confirmation round that was sent to the follower.
        long sentRound;
        /// The last confirmation round that the follower has acknowledged.
        long round;
        /// The highest commit index that the follower has reported back.
        long reportedCommitIndex;
        /// The highest commit index that was sent to the follower.
        long sentCommitIndex;
        /// The time of the follower's last reply.
        private long repliedNanos;
        /// The time at which unacknowledged messages are resent.
        long resendNanos;
        /// The lowest index from which entries were sent to the follower in this term.
        private long firstSentIndex;
        /// The index of the entry that the follower last reported as missing.
        private long missingIndex;
        /// The time from which that entry counts as lost, and is resent.
        private long missingLostAtNanos;
        /// The number of consecutive resends without a reply.
        private int resendCount;
        /// Whether sending to the follower is paused until `pauseEndNanos`.
        boolean isPaused;
        private long pauseEndNanos;

        private Progress(NodeId node, long next) {
            this.node = node;
            this.next = next;
            this.firstSentIndex = next;
        }

        /// Returns whether an entry that the follower reports as missing may still be in flight, overtaken by a later
        /// message. The leader need not resend such an entry yet.
        boolean mayBeInFlight(long index, RaftSettings settings, RaftStep step) {
            // The entry has never been sent in this term, so it cannot be in flight.
            if (index < firstSentIndex) {
                firstSentIndex = index;
                return false;
            }
            if (index != missingIndex) {
                missingIndex = index;
                missingLostAtNanos = step.now().nanosAfterMillis(settings.resendMillis()) + step.allowanceNanos(node);
            }
            return !step.now().hasReached(missingLostAtNanos);
        }

        /// Restarts the resend timer. The interval doubles with each unanswered resend, because the follower may be
        /// busy with the earlier messages, and more would slow it down further.
        void restartResendTimer(RaftSettings settings, RaftStep step) {
            int millis = Math.min(settings.resendMillis() << resendCount, settings.electionTimeoutMillis());
            resendNanos = step.now().nanosAfterMillis(millis) + step.allowanceNanos(node);
        }

        void backOff() {
            resendCount = Math.min(resendCount + 1, BACKOFF_STEPS_MAX);
        }

        void onReply(RaftSettings settings, RaftStep step) {
            resendCount = 0;
            repliedNanos = step.now().nanos();
            restartResendTimer(settings, step);
        }

        /// Returns whether the follower has all entries, or will have them within about one round trip.
        boolean isClose(long lastIndex, RaftSettings settings, RaftStep step) {
            boolean isReplying = step.now().nanos() - repliedNanos < settings.resendNanos() + step.allowanceNanos(node);
            return step.isReachable(node) && (matchIndex == lastIndex || (next > lastIndex && isReplying && !isPaused));
        }

        void pauseUntil(long untilNanos) {
            isPaused = true;
            pauseEndNanos = untilNanos;
        }

        /// Returns whether the leader may send to the follower: it is reachable, and sending is not paused.
        boolean maySend(RaftStep step) {
            isPaused &= !step.now().hasReached(pauseEndNanos);
            return !isPaused && step.isReachable(node);
        }
    }

    /// The index of the first entry of this term. Once it is committed, the leader's commit index covers everything
    /// that earlier leaders have committed.
    final long firstIndex;
    Progress[] followers = {};

    /// The index of the first entry that this leader has appended in the current epoch.
    long firstIndexOfEpoch;

    private final NodeId self;
    private Replicas replicas;
    /// The followers whose probes the leader answers after its next sync.
    final TreeSet<NodeId> pendingProbes = new TreeSet<>();
    /// The last confirmation round that has been started, see [RaftReplica#confirm].
    long round;
    final Handover handover;

    Leader(NodeId self, Replicas replicas, long firstIndex, long handOverNanos) {
        this.self = self;
        this.replicas = replicas;
        this.handover = new Handover(handOverNanos);
        this.firstIndex = firstIndex;
        beginEpoch(replicas, firstIndex);
    }

    /// Starts a new epoch, in which earlier acknowledgements no longer count.
    ///
    /// @param index the index of the next entry that the leader appends
    void beginEpoch(Replicas next, long index) {
        List<Progress> newFollowers = new ArrayList<>();
        for (NodeId node : next.all()) {
            if (!node.equals(self)) {
                Progress progress = Objects.requireNonNullElseGet(follower(node), () -> new Progress(node, index));
                // Resend unacknowledged entries. A follower that entered this epoch first has dropped those in
                // flight.
                progress.next = progress.matchIndex == 0 ? progress.next : progress.matchIndex + 1;
                progress.held = 0;
                progress.round = 0;
                newFollowers.add(progress);
            }
        }
        followers = newFollowers.toArray(Progress[]::new);
        replicas = next;
        firstIndexOfEpoch = index;
    }

    @Nullable
    Progress follower(NodeId node) {
        for (Progress follower : followers) {
            if (follower.node.equals(node)) {
                return follower;
            }
        }
        return null;
    }

    /// Returns the highest index that a majority has on disk.
    ///
    /// @param leaderValue the highest index that the leader itself has on disk
    /// @param excluded a follower that does not count, or null if all count
    long heldByMajority(long leaderValue, @Nullable NodeId excluded) {
        return reachedByMajority(leaderValue, follower -> follower.node.equals(excluded) ? 0 : follower.held);
    }

    /// Returns the highest index that all followers have on disk.
    long heldByAll() {
        long held = Long.MAX_VALUE;
        for (Progress follower : followers) {
            held = Math.min(held, follower.matchIndex);
        }
        return held;
    }

    long startRound() {
        return ++round;
    }

    /// Returns the last confirmation round that a majority has acknowledged.
    long confirmedRound() {
        return reachedByMajority(round, follower -> follower.round);
    }

    boolean isRoundSentToMajority() {
        return isReachedByMajority(round, round, follower -> follower.sentRound);
    }

    /// Returns the highest number that a majority of the replicas has reached. With so few replicas, counting is
    /// cheaper than sorting.
    private long reachedByMajority(long leaderValue, ToLongFunction<Progress> followerValue) {
        long highest = 0;
        // The extra iteration stands for the leader itself.
        for (int i = 0; i <= followers.length; i++) {
            long candidate = i == followers.length ? leaderValue : followerValue.applyAsLong(followers[i]);
            if (candidate > highest && isReachedByMajority(candidate, leaderValue, followerValue)) {
                highest = candidate;
            }
        }
        return highest;
    }

    private boolean isReachedByMajority(long candidate, long leaderValue, ToLongFunction<Progress> followerValue) {
        // While the group is moving, a plain count would include the wrong replicas.
        if (replicas.joining() != null || replicas.isJoint()) {
            return replicas.isMajority(node -> {
                Progress follower = follower(node);
                return (follower == null ? leaderValue : followerValue.applyAsLong(follower)) >= candidate;
            });
        }
        int count = leaderValue >= candidate ? 1 : 0;
        for (Progress follower : followers) {
            count += followerValue.applyAsLong(follower) >= candidate ? 1 : 0;
        }
        return count >= Quorums.majorityOf(followers.length + 1);
    }

    /// Returns whether a follower has yet to acknowledge the last entry, the last confirmation round or the commit
    /// index.
    boolean isBehind(Progress follower, long lastIndex, long commitIndex) {
        return follower.held < lastIndex || follower.round < round || follower.reportedCommitIndex < commitIndex;
    }
}
