package io.murmur.consensus.raft;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.Invariant;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One replica of a Raft group: elects leaders and replicates the log. The replica's *owner*, `GroupReplica`, passes
/// in all inputs and applies the committed entries. This class does no I/O. It hands its records and messages to the
/// [RaftStep] of each call. Not thread-safe.
///
/// ## Roles
///
/// | transition | happens when |
/// |---|---|
/// | [#becomeCandidate], for a pre-vote | a leader is needed ([#requireLeader]) and none responds |
/// | [#becomeCandidate], in a new term | a majority has granted the pre-vote, or the leader hands over |
/// | [#becomeLeader] | a majority has voted for this replica |
/// | [#becomeFollower] | it learns of a leader or a higher term, its election times out, or the replicas change |
///
/// Each transition is reported to [RaftStep#roleChanged]. A replica always restarts as a follower. As the leader it
/// may have sent entries that never reached its own disk, and it must not send different entries with the same index
/// and term.
///
/// ## Invariants
///
/// - `baseIndex <= commitIndex`: only committed entries are discarded.
/// - An entry is replaced only if `index > commitIndex`.
/// - The term never decreases, and a vote never changes within its term.
/// - Only a member accepts or acknowledges entries.
///
/// A violation stops the node. The commit index is *not* monotonic: after a loss of data, a snapshot can set it back.
///
/// ## Differences from the Raft paper
///
/// - An idle leader sends no heartbeats, and followers have no election timer. An election starts only when the owner
///   needs a leader.
/// - The leader sends entries while its own disk syncs. Its own copy counts towards a majority only after [#synced],
///   as a follower's copy counts only after its acknowledgement.
/// - The partition map defines the replicas ([#updateReplicas]), not the log. A replica handles only messages of its
///   own epoch, that is, of the same version of the group's replica list.
/// - A replica whose disk may have lost data is not a [member][#isMember] but a learner. It neither votes nor
///   acknowledges entries until it has installed a snapshot.
/// - A replica with an intact log and [wrong rows][#markRowsWrong] votes and acknowledges entries, but does not lead.
///
/// `src/docs/internals/consensus.md` gives the reasons.
public final class RaftReplica {

    /// The most full-sized messages that may be in flight to a follower. It also limits the number of buffered
    /// messages from later epochs.
    private static final long IN_FLIGHT_MESSAGES_MAX = 16;

    /// The divisor for the amount of log that a follower keeps for lagging replicas, relative to a leader. A follower
    /// keeps some because it may become the next leader.
    private static final int FOLLOWER_LAG_DIVISOR = 8;

    /// The number of election timeouts for which a replica with wrong rows leaves an election to the others.
    private static final int YIELD_TIMEOUTS = 3;

    private final NodeId self;

    private final RaftSettings settings;
    private final RandomGenerator random;
    private final LogState state;
    private final RecentEntries entries;
    private final SyncMarks syncMarks;
    /// Buffered messages from epochs that this replica has not reached yet. Nodes adopt an epoch within milliseconds
    /// of each other, and a message that was dropped in that time would be resent much later.
    private final List<FutureMessage> futureMessages = new ArrayList<>();

    private record FutureMessage(NodeId from, RaftMessage message) {}

    private Role role = new Role.Follower();
    private Replicas replicas;
    private long commitIndex;
    private boolean hasLostEntries;

    /// The last epoch in which a leader has confirmed that this replica has caught up.
    private long caughtUpEpoch;

    /// The nodes whose disks survived according to the last recovery, or empty if there has been no recovery.
    private Set<NodeId> survivors = Collections.emptySet();

    /// Whether that recovery allows this replica to vote and lead although it is suspended. It is reset when the
    /// suspension ends.
    private boolean isRecovering;

    /// Whether that recovery allows this replica to lead although its rows are wrong. It is reset when the replica
    /// has caught up and compacts its log.
    private boolean isLossAccepted;

    private boolean hasWrongRows;

    /// Selects the payloads that a follower's owner must check, see [#requireChecks].
    private Predicate<Value> needsCheck = _ -> false;

    /// The time until which a replica with wrong rows leaves the election to the others. It is set by the first
    /// pre-vote that this replica wins in a recovery.
    private long yieldEndNanos = Role.Follower.NEVER;

    /// The earliest time of the next [#urgeElectionForRepair], or `NEVER` before the first.
    private long nextUrgeNanos = Role.Follower.NEVER;

    /// Creates a replica from its stored state.
    ///
    /// @param replicas the replicas of the group, including this one
    /// @param state the persistent state, as read from disk
    /// @param random randomizes election timeouts, so that one of several candidates retries first
    public RaftReplica(NodeId self, Replicas replicas, LogState state, RaftSettings settings, RandomGenerator random) {
        this.self = self;
        this.replicas = effectiveReplicas(replicas, settings);
        this.state = state;
        this.entries = state.entries();
        this.settings = settings;
        this.random = random;
        this.syncMarks = new SyncMarks(entries.lastIndex());
        this.commitIndex = entries.baseIndex();
        if (self.equals(state.vote()) && !settings.safeguards().has(Safeguard.FOLLOW_AFTER_RESTART)) {
            // Deliberately unsafe. Only tests that switch the safeguard off resume as the leader.
            role = new Leader(self, this.replicas, entries.lastIndex() + 1, Long.MAX_VALUE);
        }
    }

    /// Returns the replicas whose majorities count. These are the given ones, unless a test disables the joint stage
    /// of a move.
    private static Replicas effectiveReplicas(Replicas replicas, RaftSettings settings) {
        return settings.safeguards().has(Safeguard.ASK_BOTH_LISTS)
                ? replicas
                : new Replicas(replicas.epoch(), replicas.voters(), replicas.joining(), null, false);
    }

    // Queries from the owner.

    public boolean isLeader() {
        return role instanceof Leader;
    }

    /// Returns whether this replica is the leader and has committed an entry of its term. Only then does its commit
    /// index cover everything that earlier leaders have committed.
    public boolean isReady() {
        return role instanceof Leader leaderState && commitIndex >= leaderState.firstIndex;
    }

    public long term() {
        return state.term();
    }

    /// Returns the current term, and this replica's vote in it.
    public RaftRecord.Ballot ballot() {
        return new RaftRecord.Ballot(state.term(), state.vote());
    }

    /// Returns the leader as far as this replica knows, or null if it knows none.
    public @Nullable NodeId leader() {
        return switch (role) {
            case Leader _ -> self;
            case Role.Follower followerState -> followerState.leader;
            case Role.Candidate _ -> null;
        };
    }

    /// Returns whether this replica is still being copied to this node, and does not count towards any majority yet.
    public boolean isBeingCopied() {
        return self.equals(replicas.joining()) && !replicas.isJoint();
    }

    /// Returns whether this replica may vote, acknowledge entries and lead.
    public boolean isMember() {
        return state.isMember();
    }

    /// Returns whether this replica has fully recovered from any loss of data, so that an ordinary majority can elect
    /// it.
    public boolean isVoter() {
        long synced = Math.max(entries.baseIndex(), Math.min(syncMarks.durableIndex(), entries.lastIndex()));
        return state.isMember() && entries.termAt(synced) >= membership().earlyTerm();
    }

    /// Returns whether this replica has everything that was committed when it first received a message from its
    /// leader.
    public boolean isUpToDate() {
        return switch (role) {
            case Leader _ -> isReady();
            case Role.Follower followerState ->
                !needsSnapshot()
                        && !hasWrongRows
                        && commitIndex >= followerState.firstCommitIndex
                        && entries.termAt(commitIndex) == state.term();
            case Role.Candidate _ -> false;
        };
    }

    /// Returns whether this follower knows of work that only a leader can finish, and reaches enough replicas to elect
    /// one. Either it has entries that may be committed, or its leader is gone and a replica may lack entries.
    public boolean awaitsLeader(RaftStep step) {
        if (!(role instanceof Role.Follower followerState) || !state.isMember()) {
            return false;
        }
        boolean hasOpenEntries = commitIndex < entries.lastIndex();
        boolean reachesLeader = followerState.leader != null && step.isReachable(followerState.leader);
        boolean isWorkLeft = reachesLeader
                ? hasOpenEntries && !needsSnapshot()
                : hasOpenEntries || followerState.heldByAll < entries.lastIndex();
        return isWorkLeft && replicas.isMajority(node -> node.equals(self) || step.isReachable(node));
    }

    /// Returns whether the leader has proved that this replica's disk was rolled back. The disk may have lost votes
    /// as well, so the owner must stop the replica.
    public boolean hasLostEntries() {
        return hasLostEntries;
    }

    /// Returns whether this replica has to fetch a snapshot from its leader, because it is a learner, lacks entries
    /// that the leader has discarded, or has wrong rows.
    public boolean needsSnapshot() {
        return role instanceof Role.Follower followerState
                && followerState.leader != null
                && (followerState.isLeftBehind || !state.isMember() || mayReplaceWrongRows());
    }

    /// Wrong rows are replaced only after the leader has committed an entry. An earlier snapshot could end before this
    /// replica's checkpoint, and its transfer would pause the entries that the leader may need for its majority.
    private boolean mayReplaceWrongRows() {
        return hasWrongRows && entries.termAt(commitIndex) == state.term();
    }

    /// Returns whether the owner's rows are wrong, see [#markRowsWrong].
    public boolean hasWrongRows() {
        return hasWrongRows;
    }

    /// Returns whether an operator has accepted the loss of data in this group, and the recovery is not over.
    public boolean isLossAccepted() {
        return isLossAccepted;
    }

    /// Returns whether this replica is a member, and how often it has been suspended.
    public Membership membership() {
        return state.membership();
    }

    /// Returns the index of the last entry that has been discarded because a checkpoint includes it.
    public long baseIndex() {
        return entries.baseIndex();
    }

    /// Returns the highest index that this replica knows to be committed.
    public long commitIndex() {
        return commitIndex;
    }

    public long lastIndex() {
        return entries.lastIndex();
    }

    /// Returns the term of the entry at `index`, for `baseIndex <= index <= lastIndex`.
    public long termAt(long index) {
        return entries.termAt(index);
    }

    /// Returns the entry at `index`, for `baseIndex < index <= lastIndex`.
    public LogEntry entry(long index) {
        return entries.entryAt(index);
    }

    /// Returns the last round of [#confirm] that a majority has acknowledged, or 0 if this replica is not the leader.
    public long confirmedRound() {
        return role instanceof Leader leaderState ? leaderState.confirmedRound() : 0;
    }

    /// Returns the highest index that a majority has on disk without counting `node`, or 0 if this replica is not the
    /// leader.
    public long majorityIndexWithout(NodeId node) {
        return role instanceof Leader leaderState ? leaderState.heldByMajority(syncMarks.durableIndex(), node) : 0;
    }

    /// Returns whether this replica is asking for votes or pre-votes.
    public boolean isCampaigning() {
        return role instanceof Role.Candidate;
    }

    /// Returns, for metrics, the highest index that a follower has acknowledged to this leader. Before the follower's
    /// first acknowledgement, returns the last index of earlier terms. Returns 0 if this replica is not the leader.
    public long acknowledgedIndexOf(NodeId node) {
        if (!(role instanceof Leader leaderState)) {
            return 0;
        }
        Leader.Progress follower = leaderState.follower(node);
        return follower == null || follower.matchIndex == 0 ? leaderState.firstIndex - 1 : follower.matchIndex;
    }

    /// Returns the leader, or else the candidate that this replica has just voted for. Returns null if there is
    /// neither.
    public @Nullable NodeId likelyLeader(RaftStep step) {
        return role instanceof Role.Follower followerState && awaitsElection(followerState, step)
                ? state.vote()
                : leader();
    }

    /// Returns the index of this leader's first entry. May be called only on the leader.
    public long firstIndexOfTerm() {
        return leaderState().firstIndex;
    }

    private Leader leaderState() {
        Invariant.check(isLeader(), "this replica must be the leader");
        return (Leader) role;
    }

    /// Returns the highest index up to which this replica's log is on disk.
    public long syncedIndex() {
        return syncMarks.durableIndex();
    }

    /// Returns this replica's current term and epoch, or null if it is not a voter and so may have forgotten a
    /// later term.
    public @Nullable Witness witness() {
        return isVoter() || !settings.safeguards().has(Safeguard.WITNESS_IS_VOTER)
                ? new Witness(state.term(), replicas.epoch())
                : null;
    }

    /// Returns whether another replica, which has sent `witness`, has the same term and epoch as this one, and whether
    /// the two are a majority.
    public boolean isMajorityWith(NodeId other, Witness witness) {
        Safeguards safeguards = settings.safeguards();
        return (witness.term() == state.term() || !safeguards.has(Safeguard.WITNESS_HAS_SAME_TERM))
                && (witness.epoch() == replicas.epoch() || !safeguards.has(Safeguard.WITNESS_HAS_SAME_EPOCH))
                && (replicas.isMajority(node -> node.equals(self) || node.equals(other))
                        || !safeguards.has(Safeguard.WITNESS_MAKES_MAJORITY));
    }

    /// Returns whether this replica follows `leader`, and could acknowledge that leader's entries up to `index`.
    public boolean hasSyncedFrom(NodeId leader, long index) {
        boolean isSynced = syncMarks.isBallotSynced() && syncMarks.durableIndex() >= index;
        return role instanceof Role.Follower followerState
                && leader.equals(followerState.leader)
                && followerState.matchIndex >= index
                && (isSynced || !settings.safeguards().has(Safeguard.EARLY_REPLY_AFTER_FOLLOWER_SYNC));
    }

    /// Returns whether the link to `node` is so long that extra messages are worth sending if they save waiting time.
    public boolean isFar(NodeId node, RaftStep step) {
        return step.roundTripNanos(node) >= settings.farLinkNanos();
    }

    /// Returns the number of records that this replica has written, for [#synced].
    public long writtenRecordCount() {
        return syncMarks.writtenCount();
    }

    // Inputs from the owner.

    /// Appends an entry to the log. The next [#flush] sends it. May be called only on the leader.
    ///
    /// @return the index of the entry
    public long append(Value payload, RaftStep step) {
        Invariant.check(isLeader(), "only the leader may append entries");
        LogEntry entry = new LogEntry(entries.lastIndex() + 1, state.term(), payload);
        write(new RaftRecord.Entries(List.of(entry)), step);
        return entry.index();
    }

    /// Starts a *confirmation round*: the next [#flush] asks the followers to confirm that this replica is still the
    /// leader. Reads need this to be linearizable. May be called only on the leader.
    ///
    /// @return the number of the round. The leader is confirmed when `confirmedRound() >= round`
    public long confirm() {
        return leaderState().startRound();
    }

    /// Sends the followers all new entries and any new confirmation round. The owner calls it once at the end of each
    /// batch. A distant follower is also sent a new commit index, so that its local reads need not wait for a tick.
    public void flush(RaftStep step) {
        if (role instanceof Leader leaderState) {
            for (Leader.Progress follower : leaderState.followers) {
                boolean hasNews = maySendEntries(follower)
                        || needsRound(leaderState, follower, step)
                        || (follower.sentCommitIndex < commitIndex && isFar(follower.node, step));
                if (hasNews && follower.maySend(step)) {
                    sendAppend(leaderState, follower, step);
                }
            }
        }
    }

    /// Returns whether a follower must be sent the newest confirmation round now.
    ///
    /// If all followers can reply at once, the round goes only to as many as a majority needs, and only to those
    /// that have acknowledged their last one. If one stalls, the next round or the next [#tick] goes to the others.
    private boolean needsRound(Leader leaderState, Leader.Progress follower, RaftStep step) {
        return follower.sentRound < leaderState.round
                && (!canAllReplyAtOnce(leaderState, step)
                        || (follower.round >= follower.sentRound && !leaderState.isRoundSentToMajority()));
    }

    /// Returns whether all followers are near, and none may be busy syncing entries.
    private boolean canAllReplyAtOnce(Leader leaderState, RaftStep step) {
        for (Leader.Progress follower : leaderState.followers) {
            if (follower.matchIndex < entries.lastIndex() || isFar(follower.node, step)) {
                return false;
            }
        }
        return true;
    }

    /// Returns whether there are entries for a follower, and the limits on entries in flight allow sending them.
    /// Without these limits, the messages to a slow follower would fill the memory.
    private boolean maySendEntries(Leader.Progress follower) {
        return follower.next <= entries.lastIndex()
                && follower.next - follower.matchIndex <= settings.inFlightEntriesMax()
                && entries.bytesBetween(follower.matchIndex, follower.next)
                        <= IN_FLIGHT_MESSAGES_MAX * settings.appendBytesMax();
    }

    /// Starts a recovery from the loss of a majority. Too few replicas have intact disks to elect a leader, so an
    /// operator has declared all disks lost except those of `survivingNodes`. If this replica is suspended, it may
    /// now help to elect the remaining replica that has the newest log.
    ///
    /// The new leader needs the votes of all remaining replicas, so none of them has a newer log. Votes that were
    /// stored on a lost disk no longer matter: a candidate that relied on them is gone, and does not return with
    /// its old disk.
    public void recover(Set<NodeId> survivingNodes) {
        survivors = new TreeSet<>(survivingNodes);
        isRecovering = !state.isMember();
        // Wrong rows can block even a majority of survivors, if they belong to the only replica with the newest log.
        isLossAccepted = isRecovering || hasWrongRows || !replicas.isMajority(survivors::contains);
        yieldEndNanos = Role.Follower.NEVER;
    }

    /// Records that the owner's rows do not match the log, until [#installSnapshot]. The log and the vote are intact
    /// and may be needed for a majority, so the replica keeps voting and acknowledging entries. It does not
    /// campaign. If it is the leader or a candidate, the owner must also call [#stepDown].
    public void markRowsWrong() {
        hasWrongRows = true;
    }

    /// Asks a follower to start an election at once, because this leader is about to step down. Otherwise all followers
    /// would campaign at the same time.
    public void nameSuccessor(NodeId follower, RaftStep step) {
        sendTo(step, follower, new RaftMessage.TakeOver(state.term()));
    }

    /// Makes this replica a follower, if it is not one.
    public void stepDown(RaftStep step) {
        if (!(role instanceof Role.Follower)) {
            becomeFollower(null, step);
        }
    }

    /// Records a recovery that has already filled this node. Other replicas may still be filling, and their votes
    /// count only together with the votes of all of `survivingNodes`.
    public void recovered(Set<NodeId> survivingNodes) {
        survivors = new TreeSet<>(survivingNodes);
        isRecovering = false;
        // A survivor counts as filled at once, before it has been elected and has applied the entries that it inherits.
        isLossAccepted &= !isUpToDate();
    }

    /// Returns the voters whose disks survived the last recovery. If none survived, returns all voters, which then
    /// start with an empty log.
    private List<NodeId> survivingVoters() {
        List<NodeId> survivingVoters =
                replicas.voters().stream().filter(survivors::contains).toList();
        return survivingVoters.isEmpty() ? replicas.voters() : survivingVoters;
    }

    /// Adopts the replicas from a new partition map. This replica must still be one of them.
    public void updateReplicas(Replicas next, RaftStep step) {
        boolean isNewEpoch = next.epoch() != replicas.epoch();
        replicas = effectiveReplicas(next, settings);
        if (role instanceof Leader leaderState && next.voters().contains(self)) {
            if (isNewEpoch) {
                leaderState.beginEpoch(replicas, entries.lastIndex() + 1);
                append(Value.EMPTY, step);
            }
            leaderState.handover.reset(step.now());
        } else if (role instanceof Role.Follower followerState) {
            if (followerState.leader != null && !next.voters().contains(followerState.leader)) {
                becomeFollower(null, step);
            }
            followerState.confirmedRound = 0;
        } else if (isNewEpoch) {
            becomeFollower(null, step);
        }
        // Handle the messages that arrived before this epoch did. Those of still later epochs are buffered again.
        List<FutureMessage> bufferedMessages = List.copyOf(futureMessages);
        futureMessages.clear();
        bufferedMessages.forEach(one -> receive(one.from(), one.message(), step));
    }

    /// Returns whether this replica has caught up in the current epoch, so that a move of the group may proceed to
    /// its next stage. If that is not known yet, asks the leader.
    public boolean hasCaughtUp(RaftStep step) {
        if (role instanceof Leader leaderState && commitIndex >= leaderState.firstIndexOfEpoch) {
            caughtUpEpoch = replicas.epoch();
        } else if (caughtUpEpoch != replicas.epoch()) {
            requireLeader(false, step);
            sendToAll(new RaftMessage.AskCaughtUp(state.term()), step);
        }
        return caughtUpEpoch == replicas.epoch() && !hasWrongRows;
    }

    private void handleAskCaughtUp(NodeId from, RaftStep step) {
        if (!(role instanceof Leader leaderState)) {
            requireLeader(false, step);
            return;
        }
        Leader.Progress follower = leaderState.follower(from);
        boolean isCommitted = commitIndex >= leaderState.firstIndexOfEpoch;
        if (!settings.safeguards().has(Safeguard.COMMIT_WHILE_MOVING)
                || (follower != null && follower.held >= leaderState.firstIndexOfEpoch && isCommitted)) {
            sendTo(step, from, new RaftMessage.CaughtUp(state.term()));
        } else if (follower != null && follower.maySend(step)) {
            sendAppend(leaderState, follower, step);
        }
    }

    /// Sends a message, marked with the current epoch unless that is the first.
    private void sendTo(RaftStep step, NodeId to, RaftMessage message) {
        step.send(to, replicas.epoch() == 1 ? message : new RaftMessage.InEpoch(replicas.epoch(), message));
    }

    private void sendToAll(RaftMessage message, RaftStep step) {
        for (NodeId node : replicas.all()) {
            if (!node.equals(self)) {
                sendTo(step, node, message);
            }
        }
    }

    private boolean mayLead() {
        return (state.isMember() || (isRecovering && survivingVoters().contains(self)))
                && !self.equals(replicas.joining())
                && hasRowsToLead();
    }

    private boolean hasRowsToLead() {
        return !hasWrongRows || isLossAccepted;
    }

    /// Makes sure that the group gets a working leader. Starts a pre-vote if this replica may lead and knows no
    /// responsive leader.
    ///
    /// @param isUnanswered whether the known leader has left requests unanswered. This replica then probes the
    ///     leader
    public void requireLeader(boolean isUnanswered, RaftStep step) {
        // Do not campaign while a vote waits for its sync. A candidate would never send that vote.
        if (role instanceof Role.Follower followerState && mayLead() && followerState.pendingVoteFor == null) {
            if (needsElection(followerState, step)) {
                becomeCandidate(true, step);
            } else if (isUnanswered) {
                probe(followerState, step);
            }
        }
    }

    /// Asks the leader for the entries that this replica has missed. It does so with a pre-vote, to which a leader
    /// replies with its entries.
    ///
    /// @param mayCampaign whether this replica may campaign if there is no leader
    public void seekLeader(boolean mayCampaign, RaftStep step) {
        if (role instanceof Role.Follower followerState && followerState.pendingVoteFor == null && !needsSnapshot()) {
            if (mayCampaign && mayLead() && needsElection(followerState, step)) {
                becomeCandidate(true, step);
            } else {
                askForVotes(true, step);
            }
        }
    }

    /// Asks the other replicas to elect a leader if they have none. A replica does this when it cannot win itself.
    public void urgeElection(RaftStep step) {
        // A replica that has no working leader reacts to this request by starting an election.
        sendToAll(new RaftMessage.AskCaughtUp(state.term()), step);
    }

    /// Continues after the first `mark` records have reached the disk, see [#writtenRecordCount]. Sends the votes and
    /// acknowledgements that waited for the sync, and advances a leader's commit index.
    public void synced(long mark, RaftStep step) {
        syncMarks.synced(mark);
        switch (role) {
            case Role.Follower followerState -> {
                sendVote(followerState, step);
                acknowledge(followerState, step);
            }
            case Role.Candidate campaign -> countVotes(campaign, step);
            case Leader leaderState -> {
                advanceCommitIndex(leaderState);
                if (!leaderState.pendingProbes.isEmpty() && syncMarks.isBallotSynced()) {
                    leaderState.pendingProbes.forEach(node -> announceLeadership(leaderState, node, step));
                    leaderState.pendingProbes.clear();
                }
            }
        }
    }

    /// Discards the entries up to `index`, which are applied and on disk. Keeps a limited tail of them if other
    /// replicas may still need it.
    public void compact(long index) {
        Invariant.check(index <= commitIndex, "only committed entries may be compacted");
        isLossAccepted &= !isUpToDate();
        if (role instanceof Leader leaderState) {
            entries.compact(index, leaderState.heldByAll(), settings.lagBytesMax());
        } else {
            long durableIndex = role instanceof Role.Follower followerState ? followerState.heldByAll : 0;
            entries.compact(index, durableIndex, settings.lagBytesMax() / FOLLOWER_LAG_DIVISOR);
        }
        Invariant.check(entries.baseIndex() <= commitIndex, "only committed entries may be discarded");
    }

    /// Prepares a request for a snapshot. During a recovery, records that the snapshot may be incomplete
    /// ([RaftRecord.EarlySnapshot]).
    ///
    /// @return whether the leader may send the snapshot immediately. If false, the leader must first make sure that
    ///     a vote which this replica may have forgotten is harmless
    public boolean prepareSnapshotRequest(RaftStep step) {
        if (isRecovering && membership().earlyTerm() < state.term()) {
            write(new RaftRecord.EarlySnapshot(state.term()), step);
        }
        return isRecovering || state.isMember();
    }

    /// Continues the log after a snapshot that was fetched from the leader and is on disk.
    ///
    /// @param index the index of the last entry that the snapshot includes. That entry is committed
    public void installSnapshot(long index, long indexTerm, RaftStep step) {
        boolean containsSnapshotEnd = state.isMember() && entries.has(index) && entries.termAt(index) == indexTerm;
        boolean replacesLog = !containsSnapshotEnd && (index > entries.baseIndex() || !state.isMember());
        if (replacesLog) {
            write(
                    new RaftRecord.SnapshotInstalled(
                            index, indexTerm, membership().suspensions()),
                    step);
            commitIndex = index;
        }
        commitIndex = Math.max(commitIndex, index);
        Invariant.check(entries.baseIndex() <= commitIndex, "a snapshot must hold only committed entries");
        Invariant.check(state.isMember(), "a snapshot must end a suspension");
        hasWrongRows = false;
        if (role instanceof Role.Follower followerState) {
            followerState.isLeftBehind = false;
            followerState.unchecked = null;
            // During a recovery, a snapshot can end before this replica's previous checkpoint.
            followerState.matchIndex = replacesLog ? index : Math.max(followerState.matchIndex, index);
            followerState.owesAcknowledgement = true;
        }
    }

    /// Pauses sending entries to a follower, which needs none while it fetches a snapshot.
    public void pauseReplication(NodeId follower, RaftStep step) {
        if (role instanceof Leader leaderState) {
            Leader.Progress one = leaderState.follower(follower);
            if (one != null) {
                one.pauseUntil(step.now().nanosAfterMillis(settings.electionTimeoutMillis()));
            }
        }
    }

    /// Returns whether [#tick] has to be called. An idle replica needs no ticks.
    public boolean needsTicks(RaftStep step) {
        return switch (role) {
            case Role.Follower followerState -> lacksLeaderForSnapshot(followerState);
            case Role.Candidate _ -> true;
            case Leader leaderState -> awaitsFollower(leaderState, step) || successor(leaderState, step) != null;
        };
    }

    private boolean awaitsFollower(Leader leaderState, RaftStep step) {
        for (Leader.Progress follower : leaderState.followers) {
            if (leaderState.isBehind(follower, entries.lastIndex(), commitIndex) && step.isReachable(follower.node)) {
                return true;
            }
        }
        return false;
    }

    /// Handles timeouts. A leader resends unacknowledged messages, a candidate ends an election that has timed out,
    /// and a learner looks for a leader.
    public void tick(RaftStep step) {
        switch (role) {
            case Leader leaderState -> {
                resendUnacknowledged(leaderState, step);
                sendRoundToOthers(leaderState, step);
                handOver(leaderState, step);
            }
            case Role.Follower followerState -> {
                searchLeaderAsLearner(followerState, step);
                urgeElectionForRepair(step);
            }
            case Role.Candidate campaign -> endElectionIfTimedOut(campaign, step);
        }
    }

    private void resendUnacknowledged(Leader leaderState, RaftStep step) {
        for (Leader.Progress follower : leaderState.followers) {
            if (follower.maySend(step)
                    && leaderState.isBehind(follower, entries.lastIndex(), commitIndex)
                    && step.now().hasReached(follower.resendNanos)) {
                follower.next = Math.min(follower.next, follower.matchIndex + 1);
                follower.backOff();
                sendAppend(leaderState, follower, step);
            }
        }
    }

    /// Sends an unconfirmed round to the followers that [#needsRound] has left out.
    private void sendRoundToOthers(Leader leaderState, RaftStep step) {
        if (leaderState.confirmedRound() < leaderState.round) {
            for (Leader.Progress follower : leaderState.followers) {
                if (follower.sentRound < leaderState.round && follower.maySend(step)) {
                    sendAppend(leaderState, follower, step);
                }
            }
        }
    }

    private boolean lacksLeaderForSnapshot(Role.Follower followerState) {
        return (!state.isMember() || hasWrongRows) && followerState.leader == null;
    }

    /// Sends a pre-vote once in each election timeout while this replica is a learner or has wrong rows, and knows no
    /// leader. It needs a leader from which to fetch its snapshot.
    private void searchLeaderAsLearner(Role.Follower followerState, RaftStep step) {
        boolean hasAsked = followerState.leaderSearchNanos != Role.Follower.NEVER
                && step.now().nanos() - followerState.leaderSearchNanos < settings.electionTimeoutNanos();
        if (lacksLeaderForSnapshot(followerState) && !hasAsked) {
            followerState.leaderSearchNanos = step.now().nanos();
            if (mayLead()) {
                becomeCandidate(true, step);
            } else {
                askForVotes(true, step);
            }
        }
    }

    /// Urges an election while this replica has wrong rows and knows no leader. It may have been the leader, and
    /// the others may see no need for one.
    ///
    /// The pause is random and outlasts terms. A request in each term would bring back the candidates that have
    /// just dropped out of a split vote, which could then repeat forever.
    private void urgeElectionForRepair(RaftStep step) {
        if (hasWrongRows
                && leader() == null
                && (nextUrgeNanos == Role.Follower.NEVER || step.now().hasReached(nextUrgeNanos))) {
            long timeoutNanos = settings.electionTimeoutNanos();
            nextUrgeNanos = step.now().nanos() + timeoutNanos + random.nextLong(timeoutNanos);
            urgeElection(step);
        }
    }

    private void endElectionIfTimedOut(Role.Candidate campaign, RaftStep step) {
        if (step.now().hasReached(campaign.deadlineNanos)) {
            becomeFollower(null, step);
            if (!campaign.isPreVote) {
                // This candidate's term has deposed the leader. An idle group would now stay without one.
                urgeElection(step);
            }
        }
    }

    /// Begins a [Handover] if a better placed replica can take over. That replica never forces an election itself:
    /// two nodes that cannot reach each other would depose one another forever.
    private void handOver(Leader leaderState, RaftStep step) {
        Leader.Progress successor = successor(leaderState, step);
        if (successor != null
                && (step.mayReceiveLeaders(successor.node) || !replicas.voters().contains(self))
                && leaderState.handover.mayBegin(step.now())
                && step.mayHandOver()) {
            leaderState.handover.begin(successor.node, settings, step);
            askToTakeOver(leaderState, successor, step);
        }
    }

    /// Returns the first voter that comes before this leader in the order of preference and is nearly up to date.
    /// Returns null if there is none.
    private Leader.@Nullable Progress successor(Leader leaderState, RaftStep step) {
        for (NodeId voter : replicas.voters()) {
            Leader.Progress follower = leaderState.follower(voter);
            if (follower == null || commitIndex < leaderState.firstIndex) {
                break;
            } else if (follower.matchIndex >= leaderState.firstIndex
                    && follower.isClose(entries.lastIndex(), settings, step)) {
                return follower;
            }
        }
        return null;
    }

    /// Asks a follower to start an election, if it is the successor in a handover and has the last entry.
    private void askToTakeOver(Leader leaderState, Leader.Progress follower, RaftStep step) {
        if (follower.matchIndex == entries.lastIndex() && leaderState.handover.awaits(follower.node, step.now())) {
            leaderState.handover.onAsked(follower.node, settings, step);
            sendTo(step, follower.node, new RaftMessage.TakeOver(state.term()));
        }
    }

    /// Returns whether this leader is in a [Handover]. It should append nothing during that time.
    public boolean isHandingOver(RaftStep step) {
        return role instanceof Leader leaderState && leaderState.handover.isPausing(step.now());
    }

    /// Handles a message from another replica.
    public void receive(NodeId from, RaftMessage sent, RaftStep step) {
        long epoch = sent instanceof RaftMessage.InEpoch inEpoch ? inEpoch.epoch() : 1;
        RaftMessage message = sent instanceof RaftMessage.InEpoch inEpoch ? inEpoch.message() : sent;
        boolean isOtherEpoch =
                epoch != replicas.epoch() && settings.safeguards().has(Safeguard.REFUSE_OTHER_EPOCH);
        if (!isOtherEpoch && replicas.includes(from)) {
            adoptHigherTerm(message, step);
            dispatch(from, message, epoch, step);
        } else if (isOtherEpoch && epoch > replicas.epoch() && futureMessages.size() < IN_FLIGHT_MESSAGES_MAX) {
            futureMessages.add(new FutureMessage(from, sent));
        }
    }

    /// Becomes a follower in the sender's term if that term is higher.
    private void adoptHigherTerm(RaftMessage message, RaftStep step) {
        if (message.term() > state.term() && !message.leavesReceiverTermUnchanged()) {
            write(new RaftRecord.Ballot(message.term(), null), step);
            becomeFollower(null, step);
        }
    }

    private void dispatch(NodeId from, RaftMessage message, long epoch, RaftStep step) {
        switch (message) {
            case RaftMessage.Append append -> handleAppend(from, append, step);
            case RaftMessage.Appended reply -> handleAppended(from, reply, step);
            case RaftMessage.AskVote request -> handleAskVote(from, request, step);
            case RaftMessage.Vote vote -> handleVote(from, vote, step);
            case RaftMessage.Compacted compacted -> handleCompacted(from, compacted, step);
            case RaftMessage.Acknowledged acknowledged -> handleAcknowledged(acknowledged);
            case RaftMessage.AskCaughtUp _ -> handleAskCaughtUp(from, step);
            case RaftMessage.CaughtUp _ -> caughtUpEpoch = epoch;
            case RaftMessage.Probe(var term) -> handleProbe(from, term, step);
            case RaftMessage.TakeOver(var term) -> handleTakeOver(term, step);
            case RaftMessage.InEpoch _ -> {}
        }
    }

    /// Writes the leader's ballot again, only to cause a sync. [#synced] then replies to the probe.
    private void handleProbe(NodeId from, long term, RaftStep step) {
        if (role instanceof Leader leaderState && term == state.term()) {
            leaderState.pendingProbes.add(from);
            write(new RaftRecord.Ballot(state.term(), self), step);
        }
    }

    /// Starts an election without a pre-vote, which the other replicas would refuse while they have a leader.
    private void handleTakeOver(long term, RaftStep step) {
        if (term == state.term() && role instanceof Role.Follower && state.isMember() && mayLead() && !hasWrongRows) {
            becomeCandidate(false, step);
        }
    }

    /// Applies a record to the state in memory, and adds it to the node's log. The record is durable only after
    /// [#synced].
    private void write(RaftRecord record, RaftStep step) {
        if (record instanceof RaftRecord.Ballot(var term, var vote)) {
            Invariant.check(term >= state.term(), "the term must not decrease");
            Invariant.check(
                    term > state.term() || state.vote() == null || Objects.equals(state.vote(), vote),
                    "a vote must not change within its term");
        }
        state.apply(record);
        isRecovering &= !state.isMember();
        switch (record) {
            case RaftRecord.Ballot _ -> syncMarks.onBallotWritten();
            case RaftRecord.Entries(var added) ->
                syncMarks.onEntriesWritten(
                        added.getFirst().index(), added.getLast().index());
            case RaftRecord.SnapshotInstalled(var index, _, _) -> syncMarks.onSnapshotWritten(index);
            case RaftRecord.Reinstated _, RaftRecord.EarlySnapshot _ -> syncMarks.onBallotWritten();
            case RaftRecord.Suspended _ -> throw new InvariantViolation("a replica is suspended only at startup");
        }
        step.write(record);
    }

    // Changes of role.

    /// Makes this replica a follower.
    ///
    /// @param leader the leader, or null if none is known
    private Role.Follower becomeFollower(@Nullable NodeId leader, RaftStep step) {
        Role.Follower next = new Role.Follower();
        if (leader != null) {
            next.leader = leader;
            next.matchIndex = commitIndex;
            next.acknowledgedIndex = commitIndex;
        }
        role = next;
        step.roleChanged(RaftRole.FOLLOWER, state.term());
        return next;
    }

    private void becomeCandidate(boolean isPreVote, RaftStep step) {
        Invariant.check(!isLeader(), "a leader must step down before it campaigns");
        // A failed pre-vote is harmless, so retry it soon. The others may notice the leader's failure a moment later.
        long timeoutNanos = isPreVote ? settings.resendNanos() : settings.electionTimeoutNanos();
        long deadlineNanos = step.now().nanos() + longestAllowanceNanos(step) + timeoutNanos;
        Role.Candidate campaign = new Role.Candidate(isPreVote, deadlineNanos + random.nextLong(timeoutNanos));
        role = campaign;
        if (!isPreVote) {
            write(new RaftRecord.Ballot(state.term() + 1, self), step);
        }
        step.roleChanged(isPreVote ? RaftRole.PRE_CANDIDATE : RaftRole.CANDIDATE, state.term());
        askForVotes(isPreVote, step);
        countVotes(campaign, step);
    }

    private void becomeLeader(RaftStep step) {
        Invariant.check(
                role instanceof Role.Candidate campaign && !campaign.isPreVote, "only an election makes a leader");
        Invariant.check(self.equals(state.vote()), "a leader must have voted for itself");
        if (!state.isMember()) {
            write(new RaftRecord.Reinstated(membership().suspensions()), step);
        }
        Invariant.check(state.isMember(), "a leader must be a member");
        // Wrong rows win only in a recovery. They are then the best rows that the group has.
        hasWrongRows = false;
        role = new Leader(
                self, replicas, entries.lastIndex() + 1, step.now().nanosAfterMillis(settings.electionTimeoutMillis()));
        step.roleChanged(RaftRole.LEADER, state.term());
        // The no-op entry lets this leader commit the entries of earlier terms.
        append(Value.EMPTY, step);
        flush(step);
    }

    // Elections.

    private boolean needsElection(Role.Follower followerState, RaftStep step) {
        return !isLeaderResponsive(followerState, step) && !awaitsElection(followerState, step);
    }

    /// Returns whether this follower has voted so recently that its candidate may have won without having said so
    /// yet. A campaign during that time could depose the winner.
    private boolean awaitsElection(Role.Follower followerState, RaftStep step) {
        NodeId candidate = state.vote();
        return followerState.leader == null
                && followerState.votedNanos != Role.Follower.NEVER
                && candidate != null
                && step.isReachable(candidate)
                && !step.now().hasReached(followerState.votedNanos + 2 * longestAllowanceNanos(step));
    }

    private long longestAllowanceNanos(RaftStep step) {
        return replicas.all().stream().mapToLong(step::allowanceNanos).max().orElse(0);
    }

    /// Returns whether a follower's leader is responsive: it is reachable, and it has not let a probe time out,
    /// unless it is known to be busy.
    private boolean isLeaderResponsive(Role.Follower followerState, RaftStep step) {
        return followerState.leader != null
                && step.isReachable(followerState.leader)
                && (followerState.probeSentNanos == Role.Follower.NEVER
                        || step.isBusy(followerState.leader)
                        || step.now().nanos() - followerState.probeSentNanos
                                < settings.electionTimeoutNanos() + step.allowanceNanos(followerState.leader));
    }

    private void probe(Role.Follower followerState, RaftStep step) {
        if (followerState.leader != null && followerState.probeSentNanos == Role.Follower.NEVER) {
            followerState.probeSentNanos = step.now().nanos();
            sendTo(step, followerState.leader, new RaftMessage.Probe(state.term()));
        }
    }

    /// Sends a request for a vote or pre-vote to all other replicas. If there is a leader, it replies to a pre-vote
    /// by announcing itself.
    private void askForVotes(boolean isPreVote, RaftStep step) {
        long term = isPreVote ? state.term() + 1 : state.term();
        sendToAll(new RaftMessage.AskVote(term, entries.lastIndex(), entries.lastTerm(), isPreVote), step);
    }

    private void handleAskVote(NodeId from, RaftMessage.AskVote request, RaftStep step) {
        boolean isLogUpToDate = request.lastTerm() > entries.lastTerm()
                || (request.lastTerm() == entries.lastTerm() && request.lastIndex() >= entries.lastIndex());
        boolean hasVotingRight = state.isMember()
                || (isRecovering && survivingVoters().contains(from))
                || !settings.safeguards().has(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE);
        boolean mayVote = hasVotingRight && isLogUpToDate;
        if (request.isPreVote()) {
            replyToPreVote(from, request, mayVote, isLogUpToDate, step);
        } else if (request.term() < state.term()) {
            sendTo(step, from, new RaftMessage.Vote(state.term(), false, false));
        } else if (mayVote && role instanceof Role.Follower followerState) {
            Invariant.check(request.term() == state.term(), "a vote must be for the current term");
            grantVote(from, followerState, step);
        } else if (role instanceof Role.Candidate campaign
                && !campaign.isPreVote
                && !(isLogUpToDate && rivalHasPriority(from, request))) {
            // Split vote: both have voted for themselves. One restarts immediately, so that they need not wait for a
            // timeout.
            becomeCandidate(true, step);
        }
    }

    /// Grants a pre-vote if this replica could vote for the candidate and has no working leader.
    private void replyToPreVote(
            NodeId from, RaftMessage.AskVote request, boolean mayVote, boolean isLogUpToDate, RaftStep step) {
        boolean hasLeader = hasLeader(from, step);
        boolean isGranted = !hasLeader && mayVote && request.term() > state.term();
        long term = isGranted ? request.term() : state.term();
        sendTo(step, from, new RaftMessage.Vote(term, isGranted, true, isProvisional()));
        if (!hasLeader && !isLogUpToDate) {
            campaignInJointStage(step);
        }
    }

    /// Votes for a candidate, unless this replica has already voted for another one in this term.
    private void grantVote(NodeId candidate, Role.Follower followerState, RaftStep step) {
        if (state.vote() == null) {
            write(new RaftRecord.Ballot(state.term(), candidate), step);
        }
        if (candidate.equals(state.vote())) {
            followerState.pendingVoteFor = candidate;
            followerState.votedNanos = step.now().nanos();
            sendVote(followerState, step);
        }
    }

    /// Starts a pre-vote if this replica is joining the group and its vote already counts. A joining replica normally
    /// leaves leading to the others. But if its log is newer than theirs, none of them may be able to win.
    private void campaignInJointStage(RaftStep step) {
        if (replicas.isJoint()
                && self.equals(replicas.joining())
                && state.isMember()
                && hasRowsToLead()
                && role instanceof Role.Follower followerState
                && followerState.pendingVoteFor == null) {
            becomeCandidate(true, step);
        }
    }

    /// Returns whether a rival candidate should win against this replica, given that the rival's log is at least as
    /// new. A newer log wins. With equal logs, the replica that comes first in the list of voters wins.
    private boolean rivalHasPriority(NodeId rival, RaftMessage.AskVote request) {
        return request.lastTerm() != entries.lastTerm()
                || request.lastIndex() != entries.lastIndex()
                || replicas.voters().indexOf(rival) < replicas.voters().indexOf(self);
    }

    /// Returns whether there is a working leader, which a candidate must not depose. If this replica is that leader,
    /// it announces itself to the candidate.
    private boolean hasLeader(NodeId candidate, RaftStep step) {
        return switch (role) {
            case Leader leaderState -> {
                announceLeadership(leaderState, candidate, step);
                yield true;
            }
            case Role.Follower followerState -> {
                if (candidate.equals(followerState.leader)) {
                    // The known leader has stepped down, or it would not ask for a vote.
                    followerState.forgetLeader();
                }
                boolean isLeaderResponsive = isLeaderResponsive(followerState, step);
                if (isLeaderResponsive) {
                    // The candidate may be right about the leader. If the probe times out, the next pre-vote
                    // succeeds.
                    probe(followerState, step);
                }
                yield isLeaderResponsive;
            }
            case Role.Candidate _ -> false;
        };
    }

    /// Sends a granted vote to its candidate, once the vote is on disk.
    private void sendVote(Role.Follower followerState, RaftStep step) {
        if (followerState.pendingVoteFor != null
                && (syncMarks.isBallotSynced() || !settings.safeguards().has(Safeguard.VOTE_IS_SYNCED))) {
            Invariant.check(followerState.pendingVoteFor.equals(state.vote()), "only a recorded vote may be sent");
            sendTo(
                    step,
                    followerState.pendingVoteFor,
                    new RaftMessage.Vote(state.term(), true, false, isProvisional()));
            followerState.pendingVoteFor = null;
        }
    }

    private void handleVote(NodeId from, RaftMessage.Vote vote, RaftStep step) {
        if (role instanceof Role.Candidate campaign
                && vote.isGranted()
                && vote.isPreVote() == campaign.isPreVote
                && vote.term() == state.term() + (campaign.isPreVote ? 1 : 0)) {
            campaign.votes.add(from);
            if (vote.isProvisional() && settings.safeguards().has(Safeguard.PROVISIONAL_VOTE_NEEDS_ALL)) {
                campaign.provisionalVotes.add(from);
            }
            countVotes(campaign, step);
        }
    }

    /// Counts a candidate's votes. With enough of them, a pre-vote leads to an election, and an election to
    /// leadership.
    private void countVotes(Role.Candidate campaign, RaftStep step) {
        boolean hasOwnVote = campaign.isPreVote || syncMarks.isBallotSynced();
        if (!replicas.isMajority(node -> node.equals(self) ? hasOwnVote : campaign.votes.contains(node))
                || lacksVotes(campaign)) {
            return;
        }
        if (!campaign.isPreVote) {
            becomeLeader(step);
        } else if (yieldsToIntactRows(step)) {
            urgeElection(step);
        } else {
            becomeCandidate(false, step);
        }
    }

    /// Returns whether the winner of a pre-vote must first let the other survivors of a recovery try, because its rows
    /// are wrong. The wait begins only now, because the pre-vote shows that enough replicas are running.
    private boolean yieldsToIntactRows(RaftStep step) {
        if (!hasWrongRows || survivingVoters().size() == 1) {
            return false;
        }
        if (yieldEndNanos == Role.Follower.NEVER) {
            long timeoutNanos = settings.electionTimeoutNanos() + longestAllowanceNanos(step);
            yieldEndNanos = step.now().nanos() + YIELD_TIMEOUTS * timeoutNanos;
        }
        return !step.now().hasReached(yieldEndNanos);
    }

    /// Returns whether a candidate with a majority still needs more votes, because a recovery may have left another
    /// replica with a newer log ([RaftRecord.EarlySnapshot]). It then needs the votes of all surviving replicas.
    /// After a restart it may not know yet which those are, and has to wait.
    private boolean lacksVotes(Role.Candidate campaign) {
        boolean isProven = state.isMember()
                && !isProvisional()
                && replicas.isMajority(node -> node.equals(self)
                        || (campaign.votes.contains(node) && !campaign.provisionalVotes.contains(node)));
        return !isProven
                && (survivors.isEmpty()
                        || survivingVoters().stream()
                                .anyMatch(node -> !node.equals(self) && !campaign.votes.contains(node)));
    }

    /// Returns whether a recovery has not yet given this replica the whole log, so that its vote is provisional.
    private boolean isProvisional() {
        return isRecovering
                || (entries.lastTerm() < membership().earlyTerm()
                        && settings.safeguards().has(Safeguard.FILLED_NEEDS_ALL_VOTES));
    }

    // The leader's side.

    /// Sends a follower its next entries, the commit index and any pending confirmation round. If those entries have
    /// been discarded, tells the follower to fetch a snapshot.
    private void sendAppend(Leader leaderState, Leader.Progress follower, RaftStep step) {
        Invariant.check(follower.held <= follower.matchIndex, "only matching entries count towards a majority");
        Invariant.check(follower.matchIndex < follower.next, "acknowledged entries must not be resent");
        follower.restartResendTimer(settings, step);
        follower.sentCommitIndex = commitIndex;
        long previousIndex = follower.next - 1;
        if (previousIndex < entries.baseIndex()) {
            sendTo(
                    step,
                    follower.node,
                    new RaftMessage.Compacted(state.term(), entries.baseIndex(), entries.termAt(entries.baseIndex())));
            return;
        }
        List<LogEntry> batch =
                maySendEntries(follower) ? entries.entriesFrom(follower.next, settings.appendBytesMax()) : List.of();
        long round = follower.round < leaderState.round ? leaderState.round : 0;
        sendTo(
                step,
                follower.node,
                new RaftMessage.Append(
                        state.term(),
                        previousIndex,
                        entries.termAt(previousIndex),
                        batch,
                        commitIndex,
                        leaderState.heldByAll(),
                        round));
        follower.next += batch.size();
        follower.sentRound = leaderState.round;
    }

    /// Tells a replica that this one is the leader, by sending it its next message.
    private void announceLeadership(Leader leaderState, NodeId node, RaftStep step) {
        Leader.Progress follower = leaderState.follower(node);
        if (follower != null) {
            sendAppend(leaderState, follower, step);
        }
    }

    private void handleAppended(NodeId from, RaftMessage.Appended reply, RaftStep step) {
        if (!(role instanceof Leader leaderState) || reply.term() != state.term()) {
            return;
        }
        Leader.Progress follower = leaderState.follower(from);
        if (follower == null) {
            return;
        }
        follower.round = Math.max(follower.round, reply.round());
        follower.onReply(settings, step);
        if (reply.isMatch()) {
            advanceFollower(leaderState, follower, reply, step);
        } else if (reply.index() < follower.matchIndex) {
            handleShorterLog(follower, step);
        } else if (reply.index() + 1 < follower.next) {
            resendFrom(reply.index() + 1, leaderState, follower, step);
        }
    }

    /// Records a follower's acknowledgement, advances the commit index, and sends the follower its next entries.
    private void advanceFollower(
            Leader leaderState, Leader.Progress follower, RaftMessage.Appended reply, RaftStep step) {
        // An acknowledgement of new entries ends a pause.
        follower.isPaused &= reply.index() <= follower.matchIndex;
        follower.matchIndex = Math.max(follower.matchIndex, reply.index());
        follower.held = Math.max(follower.held, reply.index());
        follower.next = Math.max(follower.next, follower.matchIndex + 1);
        follower.reportedCommitIndex = Math.max(follower.reportedCommitIndex, reply.commitIndex());
        advanceCommitIndex(leaderState);
        askToTakeOver(leaderState, follower, step);
        // If the follower needs discarded entries, let the next tick tell it. Otherwise the two would reply to each
        // other forever.
        if (follower.next > entries.baseIndex() && maySendEntries(follower)) {
            sendAppend(leaderState, follower, step);
        }
    }

    /// Handles a follower's report of a shorter log than it has acknowledged. Either the report is old, or the
    /// follower has lost entries. Sending is paused, because an immediate resend could loop forever.
    private void handleShorterLog(Leader.Progress follower, RaftStep step) {
        follower.next = follower.matchIndex + 1;
        follower.pauseUntil(step.now().nanosAfterMillis(settings.resendMillis()));
        if (settings.safeguards().has(Safeguard.NOTICE_SHRUNK_LOG)) {
            // Only the follower can tell which of the two has happened.
            long term = entries.has(follower.matchIndex) ? entries.termAt(follower.matchIndex) : 0;
            sendTo(step, follower.node, new RaftMessage.Acknowledged(state.term(), follower.matchIndex, term));
        }
    }

    /// Resends the entries that a follower lacks, unless they may still be in flight.
    private void resendFrom(long index, Leader leaderState, Leader.Progress follower, RaftStep step) {
        if (!follower.mayBeInFlight(index, settings, step)) {
            follower.next = index;
            sendAppend(leaderState, follower, step);
        }
    }

    /// Advances the commit index to the highest index that a majority has on disk. Entries of earlier terms are
    /// committed only together with the first entry of this term. A later leader can still replace such an entry
    /// even if a majority has it (section 5.4.2 of the Raft paper).
    private void advanceCommitIndex(Leader leaderState) {
        long durableIndex = leaderState.heldByMajority(syncMarks.durableIndex(), null);
        boolean isOwnTerm =
                durableIndex >= leaderState.firstIndex || !settings.safeguards().has(Safeguard.COMMIT_OWN_TERM);
        if (isOwnTerm && durableIndex > commitIndex) {
            commitIndex = durableIndex;
        }
    }

    // The follower's side.

    /// Returns this replica's state as a follower of `leader`, and takes that role first if necessary.
    private Role.Follower followerState(NodeId leader, RaftStep step) {
        Invariant.check(!(role instanceof Leader), () -> leader + " and " + self + " both lead the same term");
        return role instanceof Role.Follower followerState && leader.equals(followerState.leader)
                ? followerState
                : becomeFollower(leader, step);
    }

    /// Appends the leader's entries if this log matches the leader's up to them, and otherwise reports the mismatch.
    private void handleAppend(NodeId from, RaftMessage.Append append, RaftStep step) {
        if (append.term() < state.term()) {
            rejectOldLeader(from, step);
            return;
        }
        Role.Follower followerState = followerState(from, step);
        followerState.probeSentNanos = Role.Follower.NEVER;
        // A learner accepts no entries. It only records who leads, so that it can request a snapshot.
        if (!state.isMember() || isFullDuringRepair()) {
            return;
        }
        followerState.round = Math.max(followerState.round, append.round());
        followerState.firstCommitIndex = Math.min(followerState.firstCommitIndex, append.commitIndex());
        long previousIndex = append.previousIndex();
        boolean hasPrevious = previousIndex <= entries.lastIndex();
        if (hasPrevious && !conflictsWithLog(append)) {
            acceptAppend(append, 0, followerState, step);
            continueAfterAppend(followerState, step);
        } else if (hasPrevious) {
            sendTo(step, from, RaftMessage.Appended.mismatch(state.term(), lastIndexBeforeTermOf(previousIndex)));
        } else {
            // A small message can overtake a large one. Keep it until the entries before it arrive.
            if (followerState.outOfOrder.size() < settings.inFlightEntriesMax()) {
                followerState.outOfOrder.put(previousIndex, append);
            }
            if (followerState.unchecked == null) {
                sendTo(step, from, RaftMessage.Appended.mismatch(state.term(), entries.lastIndex()));
            }
        }
    }

    /// Accepts the buffered messages that fit now, and acknowledges them unless the owner has to check an entry first.
    private void continueAfterAppend(Role.Follower followerState, RaftStep step) {
        acceptOutOfOrder(followerState, step);
        followerState.owesAcknowledgement = true;
        if (followerState.unchecked == null) {
            acknowledge(followerState, step);
        }
    }

    /// Makes a follower stop before each new, uncommitted entry whose payload `selector` accepts. The owner must then
    /// take the [#uncheckedEntry], and call [#finishCheck].
    public void requireChecks(Predicate<Value> selector) {
        needsCheck = selector;
    }

    /// Returns the entry that waits for the owner's check, or null. The log matches the leader's up to that entry.
    public @Nullable LogEntry uncheckedEntry() {
        return role instanceof Role.Follower followerState && followerState.unchecked != null
                ? followerState.unchecked.entries().getFirst()
                : null;
    }

    /// Appends the [#uncheckedEntry], or drops it with the rest of its message. Dropping is as safe as the loss of that
    /// message, and the leader will send it again.
    public void finishCheck(boolean isAccepted, RaftStep step) {
        Role.Follower followerState = (Role.Follower) role;
        RaftMessage.Append append = Objects.requireNonNull(followerState.unchecked);
        followerState.unchecked = null;
        if (isAccepted) {
            acceptAppend(append, 1, followerState, step);
            continueAfterAppend(followerState, step);
        } else {
            acknowledge(followerState, step);
        }
    }

    /// Returns the number of replicas, including one that is joining.
    public int replicaCount() {
        return replicas.all().size();
    }

    /// Returns this leader and the followers that have acknowledged an entry.
    public List<NodeId> holdersOf(long index) {
        List<NodeId> holders = new ArrayList<>(List.of(self));
        for (Leader.Progress follower : ((Leader) role).followers) {
            if (follower.matchIndex >= index) {
                holders.add(follower.node);
            }
        }
        return holders;
    }

    /// Returns whether the selected nodes are a majority of the group.
    public boolean isMajority(Predicate<NodeId> isCounted) {
        return replicas.isMajority(isCounted);
    }

    /// Returns whether this replica must ignore entries until a snapshot has replaced its wrong rows. It can neither
    /// apply nor discard them, and under load its acknowledgements keep ending the leader's pause.
    private boolean isFullDuringRepair() {
        return mayReplaceWrongRows()
                && entries.bytesBetween(entries.baseIndex(), entries.lastIndex() + 1)
                        > IN_FLIGHT_MESSAGES_MAX * settings.appendBytesMax();
    }

    /// Accepts the buffered messages whose preceding entries have arrived.
    private void acceptOutOfOrder(Role.Follower followerState, RaftStep step) {
        while (followerState.unchecked == null
                && !followerState.outOfOrder.isEmpty()
                && followerState.outOfOrder.firstKey() <= entries.lastIndex()) {
            RaftMessage.Append next = followerState.outOfOrder.pollFirstEntry().getValue();
            if (!conflictsWithLog(next)) {
                acceptAppend(next, 0, followerState, step);
            }
        }
    }

    /// Returns whether this log has an entry of a different term at the position before the new entries.
    private boolean conflictsWithLog(RaftMessage.Append append) {
        long previousIndex = append.previousIndex();
        return previousIndex > entries.baseIndex() && entries.termAt(previousIndex) != append.previousTerm();
    }

    /// Appends the entries of a message up to the first one that the owner has yet to check.
    ///
    /// @param checkedCount the number of leading entries that the owner has accepted
    private void acceptAppend(RaftMessage.Append append, int checkedCount, Role.Follower followerState, RaftStep step) {
        Invariant.check(state.isMember(), "a learner must not accept entries");
        Invariant.check(append.term() == state.term(), "only the leader of the current term may add entries");
        List<LogEntry> sent = append.entries();
        int count = checkedCount;
        while (count < sent.size() && !mustBeChecked(sent.get(count), append.commitIndex())) {
            count++;
        }
        if (count < sent.size()) {
            followerState.unchecked = append.without(count);
        }
        appendMissing(sent.subList(0, count), step);
        followerState.isLeftBehind = false;
        followerState.heldByAll = append.heldByAll();
        followerState.matchIndex = Math.max(followerState.matchIndex, append.previousIndex() + count);
        commitIndex = Math.max(commitIndex, Math.min(append.commitIndex(), followerState.matchIndex));
    }

    private boolean mustBeChecked(LogEntry entry, long leaderCommitIndex) {
        return needsCheck.test(entry.payload())
                && entry.index() > Math.max(commitIndex, leaderCommitIndex)
                && !(entries.has(entry.index()) && entries.termAt(entry.index()) == entry.term());
    }

    /// Tells a leader of an earlier term about the current term, so that it steps down. Otherwise it could continue
    /// with a majority that excludes this replica, which would never have a leader again.
    private void rejectOldLeader(NodeId from, RaftStep step) {
        sendTo(step, from, RaftMessage.Appended.mismatch(state.term(), 0));
    }

    /// Handles the leader's message that it has discarded entries. This replica needs a snapshot unless it has the
    /// last discarded entry.
    private void handleCompacted(NodeId from, RaftMessage.Compacted compacted, RaftStep step) {
        if (compacted.term() < state.term()) {
            rejectOldLeader(from, step);
            return;
        }
        Role.Follower followerState = followerState(from, step);
        if (!state.isMember()) {
            return;
        }
        long baseIndex = compacted.baseIndex();
        if (baseIndex <= commitIndex || (entries.has(baseIndex) && entries.termAt(baseIndex) == compacted.baseTerm())) {
            followerState.matchIndex = Math.max(followerState.matchIndex, baseIndex);
            followerState.owesAcknowledgement = true;
            acknowledge(followerState, step);
        } else {
            followerState.isLeftBehind = true;
        }
    }

    /// Checks that this replica still has an entry that it has acknowledged. A follower never removes such an entry
    /// within the same term. So if it is missing, the disk was rolled back, however late this message is.
    private void handleAcknowledged(RaftMessage.Acknowledged acknowledged) {
        long index = acknowledged.index();
        if (acknowledged.term() == state.term() && state.isMember() && index > entries.baseIndex()) {
            hasLostEntries |= index > entries.lastIndex()
                    || (acknowledged.indexTerm() != 0 && acknowledged.indexTerm() != entries.termAt(index));
        }
    }

    /// Returns the last index before the entries that have the same term as the conflicting entry at `index`. The
    /// search stops at the commit index, because committed entries never conflict.
    private long lastIndexBeforeTermOf(long index) {
        long conflictingTerm = entries.termAt(index);
        long lastIndex = index - 1;
        while (lastIndex > commitIndex && entries.termAt(lastIndex) == conflictingTerm) {
            lastIndex--;
        }
        return lastIndex;
    }

    /// Appends the entries that the log lacks, and skips those that it has. The log is truncated only where a term
    /// differs, because a delayed message with fewer entries must not remove acknowledged entries.
    private void appendMissing(List<LogEntry> sent, RaftStep step) {
        for (int i = 0; i < sent.size(); i++) {
            LogEntry entry = sent.get(i);
            boolean isPresent = entry.index() <= entries.baseIndex()
                    || (entry.index() <= entries.lastIndex() && entries.termAt(entry.index()) == entry.term());
            if (!isPresent
                    || (entry.index() > commitIndex
                            && !settings.safeguards().has(Safeguard.TRUNCATE_ONLY_ON_CONFLICT))) {
                Invariant.check(entry.index() > commitIndex, () -> entry + " would replace a committed entry");
                write(new RaftRecord.Entries(sent.subList(i, sent.size())), step);
                return;
            }
        }
    }

    /// Acknowledges the leader's entries as far as they are on disk. It must not wait until all of them are, because
    /// under load new entries arrive during every sync. A confirmation round is acknowledged without waiting for a
    /// sync.
    private void acknowledge(Role.Follower followerState, RaftStep step) {
        boolean requiresSync = settings.safeguards().has(Safeguard.APPEND_IS_SYNCED);
        if (followerState.leader == null || (requiresSync && !syncMarks.isBallotSynced())) {
            return;
        }
        long durableIndex =
                requiresSync ? Math.min(followerState.matchIndex, syncMarks.durableIndex()) : followerState.matchIndex;
        boolean isAllSynced = durableIndex == followerState.matchIndex;
        boolean hasNews = isAllSynced || durableIndex > followerState.acknowledgedIndex;
        if ((followerState.owesAcknowledgement && hasNews) || followerState.round > followerState.confirmedRound) {
            Invariant.check(state.isMember(), "a learner must not acknowledge anything");
            sendTo(
                    step,
                    followerState.leader,
                    new RaftMessage.Appended(state.term(), true, durableIndex, followerState.round, commitIndex));
            followerState.confirmedRound = followerState.round;
            followerState.acknowledgedIndex = durableIndex;
            followerState.owesAcknowledgement &= !isAllSynced;
        }
    }

    @Override
    public String toString() {
        return (isLeader() ? "leader" : "replica that follows " + leader()) + " in term " + state.term() + " with "
                + entries + ", committed up to " + commitIndex + (state.isMember() ? "" : ", not a member yet");
    }
}
