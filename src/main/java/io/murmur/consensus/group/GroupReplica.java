package io.murmur.consensus.group;

import io.murmur.capacity.Room;
import io.murmur.capacity.Usage;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.check.Disputes;
import io.murmur.consensus.group.check.EntryChecker;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.leader.LeaderTerm;
import io.murmur.consensus.group.leader.LogTime;
import io.murmur.consensus.group.leader.SeenCommands;
import io.murmur.consensus.group.local.LocalReplica;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupMessage.Page;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.patch.WrongBase;
import io.murmur.consensus.group.rows.Lookahead;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.size.SizeReports;
import io.murmur.consensus.group.snapshot.SnapshotReceiver;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One replica of a Raft group: the replicated state machine that applies the committed entries of a [RaftReplica] to
/// the group's [Rows]. Used only on the shard's thread.
///
/// The shard passes every input of the group to this class: commands, Raft messages, completed syncs and timer ticks.
/// While the replica is the leader, it has a [LeaderTerm], which executes the commands. Otherwise it declines
/// commands and names the leader. If it falls too far behind, it fetches a snapshot with a [SnapshotReceiver].
///
/// The commands that arrive together form one batch. Their changes become one log entry, which [#endBatch] appends
/// and sends to the followers.
public final class GroupReplica {

    /// The number of expiry times that a search examines for each row of a step. A leader passes those of the keys that
    /// its previous step has deleted, and a follower passes nothing else.
    private static final int EXAMINED_PER_ROW = 3;

    /// The most rows of a step that has to keep up with clients, unless [#BACKLOG_DIVISOR] allows more. Clients can
    /// write thousands of keys between two steps.
    private static final int CATCH_UP_ROWS = 8_000;

    /// A step may also have the rows by which expiry lags behind, divided by this number. Across regions, clients can
    /// write more than [#CATCH_UP_ROWS] in every round trip, and expired rows would fill the disk.
    private static final int BACKLOG_DIVISOR = 8;

    /// The delay with which a follower searches for expired keys. The search also cleans up the index of expiry
    /// times. The delay keeps that work from slowing the follower's acknowledgements while the leader deletes many
    /// keys.
    private static final int FOLLOWER_LAG_MILLIS = 10_000;

    /// The time that one step may spend on runs of reads. Further reads wait for their turn as ordinary commands.
    private static final long READ_RUNS_NANOS_MAX = 10_000_000;

    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final RandomGenerator random;
    private final LocalReplica local;
    private final PatchReader patches;
    private final EntryChecker checker;
    private final Disputes disputes;
    private final SizeReports sizes;
    /// The replies of executed writes, as of the last applied entry. They are replicated so that a retry gets the
    /// same reply.
    private ResultMemory results;
    private final SeenCommands seenCommands = new SeenCommands();
    private final EarlyReplies earlyReplies;
    private final StalledCommits stalledCommits;
    /// The index of the last entry that the rows include.
    private long appliedIndex;
    private long appliedTerm;
    /// The time of the last batch that this replica has applied, see [LogTime].
    private long wallMillis;
    /// The highest value that `wallMillis` has had in this process.
    private long maxWallMillis;
    /// The current or most recent snapshot transfer to this replica, or null.
    private @Nullable SnapshotReceiver snapshot;
    /// The state of the current term while this replica is the leader, and otherwise null.
    private @Nullable LeaderTerm leaderTerm;

    /// What this replica has reported about its rows below this applied index may have been affected by a snapshot
    /// transfer, and says nothing about its current rows.
    private long comparableIndex;

    /// Whether the last call of [#expire] needed a leader and knew of none.
    private boolean hasWantedLeader;

    /// The number of rows with an expiry time that were applied, and for which no step of expiry has grown yet.
    private long newExpiringRows;

    /// Creates a replica from its stored state.
    ///
    /// @param raft the Raft log, which continues after `state`
    /// @param rows the rows as of `state`
    public GroupReplica(
            RaftReplica raft,
            Engine engine,
            Rows rows,
            Checkpoint state,
            GroupSettings settings,
            RandomGenerator random) {
        this.random = random;
        this.raft = raft;
        this.earlyReplies = new EarlyReplies(raft);
        this.stalledCommits = new StalledCommits(raft);
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.appliedIndex = state.index();
        this.appliedTerm = state.indexTerm();
        updateWallMillis(state.wallMillis());
        this.results = state.results().copy();
        this.local = new LocalReplica(raft, engine, rows, state.pageTerm(), settings, random);
        this.patches = new PatchReader(raft, rows, state.pageTerm(), settings.environment(), settings.safeguards());
        this.checker = new EntryChecker(raft, rows, patches, settings.safeguards());
        this.disputes = new Disputes(raft, settings.safeguards());
        this.sizes = new SizeReports(rows, settings.environment());
        if (settings.safeguards().has(Safeguard.CHECK_ROWS_BEFORE_APPEND)) {
            raft.requireChecks(Change::hasChecks);
        }
        if (state.hasWrongRows()) {
            raft.markRowsWrong();
        }
    }

    /// Returns the view of the committed rows on which local reads run.
    public LocalReplica local() {
        return local;
    }

    /// Returns the Raft log, for queries only. All changes to the log must go through this class.
    public RaftReplica log() {
        return raft;
    }

    private void updateWallMillis(long millis) {
        wallMillis = millis;
        maxWallMillis = Math.max(maxWallMillis, millis);
    }

    public boolean isLeader() {
        return raft.isLeader();
    }

    /// Returns this replica's progress and condition, for comparing it with other replicas.
    public GroupMessage.ReplicaStatus status() {
        return new GroupMessage.ReplicaStatus(
                appliedIndex,
                isComplete() ? GroupMessage.Condition.WHOLE : GroupMessage.Condition.FETCHING,
                // A leader counts only when it is ready, which means that it has committed an entry of its own term.
                raft.isLeader() && !raft.isReady() ? null : raft.leader());
    }

    /// Returns this replica's status for a comparison of the survivors of a loss. A replica that was restored
    /// cannot serve, but its rows are those of some log entry.
    public GroupMessage.ReplicaStatus statusAsSurvivor() {
        boolean isWhole = !raft.hasWrongRows() && (snapshot == null || (snapshot.isConsistent() && !hasSnapshot()));
        return new GroupMessage.ReplicaStatus(
                appliedIndex, isWhole ? GroupMessage.Condition.WHOLE : GroupMessage.Condition.FETCHING, null);
    }

    /// Returns the reply that says where this replica's log ends.
    public GroupMessage.LogEnd logEnd(long requestId, long generation) {
        var status = new GroupMessage.ReplicaStatus(appliedIndex, GroupMessage.Condition.WHOLE, null);
        return new GroupMessage.LogEnd(requestId, status, generation, raft.termAt(raft.lastIndex()), raft.lastIndex());
    }

    /// Returns whether this replica has all rows of its group.
    private boolean isComplete() {
        return raft.isMember() && !raft.needsSnapshot() && !hasSnapshot() && !raft.hasWrongRows();
    }

    /// Returns the last term in which this replica has lost a patch, see [PatchReader#lossTerm].
    public long lossTerm() {
        return patches.lossTerm();
    }

    /// Returns the latest time of any batch that this replica has or has had, committed or not. Returns 0 if there is
    /// no such batch.
    public long newestMillis() {
        long newest = maxWallMillis;
        for (long index = Math.max(appliedIndex, raft.baseIndex()) + 1; index <= raft.lastIndex(); index++) {
            newest = Math.max(newest, Change.wallMillisOf(raft.entry(index).payload()));
        }
        return newest;
    }

    /// Returns the checkpoint that describes the current rows.
    public Checkpoint state() {
        // A complete snapshot has restored what this replica had lost, so the checkpoint records it as a full member
        // again.
        Membership membership = hasSnapshot() ? raft.membership().asMember() : raft.membership();
        boolean hasWrongRows =
                raft.hasWrongRows() && !hasSnapshot() && settings.safeguards().has(Safeguard.REMEMBER_WRONG_ROWS);
        return new Checkpoint(
                raft.ballot(),
                membership,
                appliedIndex,
                appliedTerm,
                wallMillis,
                results.copy(),
                patches.pageTerm(appliedTerm),
                hasWrongRows);
    }

    /// Continues after the rows as of `index` and their [Checkpoint] have reached the disk. Installs a fetched
    /// snapshot if the checkpoint includes it, and otherwise compacts the log.
    public void onCheckpointStored(long index, GroupStep step) {
        SnapshotReceiver receiver = snapshot;
        GroupMessage.SnapshotEnd end = receiver == null ? null : receiver.end();
        if (receiver != null && end != null && index >= end.index()) {
            receiver.onStored();
            raft.installSnapshot(end.index(), end.indexTerm(), step);
            // An intact log may have committed further entries meanwhile, and an idle leader sends nothing more.
            if (appliedIndex < raft.commitIndex()) {
                advance(step);
            }
        } else {
            raft.compact(Math.max(raft.baseIndex(), index));
        }
    }

    /// Compacts the log in memory up to the last entry that is both applied and synced. The owner must keep these
    /// entries on disk until a checkpoint includes them.
    public void releaseEntries() {
        if (!hasSnapshot()) {
            raft.compact(Math.max(raft.baseIndex(), Math.min(appliedIndex, raft.syncedIndex())));
        }
    }

    /// Returns the number of log records written so far, for [#onSynced].
    public long writtenRecordCount() {
        return raft.writtenRecordCount();
    }

    /// Continues after the first `recordCount` records of this replica's log have reached the disk.
    public void onSynced(long recordCount, GroupStep step) {
        raft.synced(recordCount, step);
        advance(step);
    }

    public void receive(NodeId from, RaftMessage message, GroupStep step) {
        boolean isWaiting = raft.uncheckedEntry() != null;
        raft.receive(from, message, step);
        advance(step);
        if (isWaiting || raft.uncheckedEntry() != null) {
            RaftMessage inner = message instanceof RaftMessage.InEpoch(_, var wrapped) ? wrapped : message;
            if (inner instanceof RaftMessage.Append append) {
                checker.readAhead(append.entries(), step);
            }
        }
    }

    /// Handles a follower's refusal of an entry. A leader that a majority has outvoted steps down.
    public void handleDispute(NodeId from, GroupMessage.Dispute dispute, GroupStep step) {
        switch (disputes.decide(from, dispute, step.now())) {
            case OPEN -> {}
            case FOLLOWER_GIVES_WAY -> step.send(from, new GroupMessage.Overruled(dispute.term(), dispute.index()));
            case LEADER_IS_WRONG -> {
                raft.nameSuccessor(from, step);
                distrustRows(step);
            }
        }
    }

    /// Handles the leader's decision of a tie. This replica accepts the refused entry when it is sent again.
    public void handleOverruled(GroupMessage.Overruled decision, GroupStep step) {
        if (checker.mustGiveWay(decision)) {
            distrustRows(step);
        }
    }

    /// Handles the result of a comparison in which a majority had another version of one of this replica's rows.
    public void handleOutvoted(GroupMessage.Outvoted outvoted, GroupStep step) {
        if (isComplete()
                && !mayHaveRowsAhead()
                && outvoted.applied() >= comparableIndex
                && settings.safeguards().has(Safeguard.REPAIR_OUTVOTED_ROWS)) {
            distrustRows(step);
        }
    }

    /// Returns whether an unfinished snapshot transfer may have left rows that are newer than the applied index.
    private boolean mayHaveRowsAhead() {
        return patches.pageTerm(appliedTerm) != 0;
    }

    /// Returns the witness for a command that the caller on this node is sending now, or null if this replica cannot
    /// be one.
    public @Nullable Witness witness() {
        return !raft.isLeader() && settings.environment().hasQuorumShortcuts() ? raft.witness() : null;
    }

    /// Handles the leader's early reply to a command of this node.
    public void receiveEarlyReply(NodeId from, GroupMessage.EarlyReply reply, GroupStep step) {
        earlyReplies.add(from, reply, step);
        earlyReplies.deliverDue(step);
    }

    public boolean needsTicks(GroupStep step) {
        return raft.needsTicks(step)
                || raft.needsSnapshot()
                || raft.uncheckedEntry() != null
                || (leaderTerm != null && leaderTerm.needsTicks())
                || hasToEvict();
    }

    /// Handles Raft's timeouts, and requests the next page if this replica needs a snapshot.
    public void tick(GroupStep step) {
        raft.tick(step);
        NodeId leader = raft.leader();
        if (raft.needsSnapshot() && leader != null && (!raft.hasWrongRows() || step.mayReplaceWrongRows())) {
            // Keep a complete snapshot even if the leader has changed. The log continues after it.
            if (snapshot == null || (snapshot.term != raft.term() && !hasSnapshot())) {
                snapshot = new SnapshotReceiver(raft.term(), random.nextLong(), rows, settings.safeguards(), step);
            }
            // By default, only a transfer that fills a new replica is paused. The group may need any other one.
            boolean isLimited = raft.isBeingCopied() || step.limitsRepairs();
            if (!isLimited || step.mayCopy() || !snapshot.mayPause(step)) {
                boolean isMember = raft.prepareSnapshotRequest(step);
                snapshot.tick(leader, isMember, isMember && !raft.hasWrongRows() ? appliedIndex : 0, step);
            }
        }
        advance(step);
    }

    /// Adopts the group's replicas from a new partition map, see [RaftReplica#updateReplicas].
    public void updateReplicas(Replicas replicas, GroupStep step) {
        // A leader appends an entry in each new epoch, but the open batch has reserved the next log index.
        if (settings.safeguards().has(Safeguard.END_BATCH_BEFORE_EPOCH)) {
            endBatch(step);
        }
        raft.updateReplicas(replicas, step);
        advance(step);
    }

    /// Returns whether a move of the group may proceed to its next stage, see [RaftReplica#hasCaughtUp].
    public boolean hasCaughtUp(GroupStep step) {
        boolean hasCaughtUp = raft.hasCaughtUp(step);
        advance(step);
        return hasCaughtUp;
    }

    /// Asks the leader for the entries that this replica has missed, see [RaftReplica#seekLeader].
    public void seekLeader(boolean mayCampaign, GroupStep step) {
        raft.seekLeader(mayCampaign, step);
        advance(step);
    }

    /// Asks the other replicas to elect a leader, see [RaftReplica#urgeElection].
    public void urgeElection(GroupStep step) {
        raft.urgeElection(step);
    }

    /// Asks for a leader if the last one has left commits unfinished, see [StalledCommits]. Must be called about once
    /// a second.
    public void finishStalledCommits(GroupStep step) {
        if (!raft.isLeader() && settings.safeguards().has(Safeguard.FINISH_STALLED_COMMITS)) {
            stalledCommits.check(step);
            advance(step);
        }
    }

    /// Stops serving, because this node is no longer a replica of the group. If it was the leader, the waiting
    /// callers are told to resend their commands.
    public void leave(GroupStep step) {
        if (leaderTerm != null) {
            leaderTerm.resign(step);
            leaderTerm = null;
        }
    }

    /// Returns the reply of a node that has no replica of the group. The reply says that the command may have run,
    /// because the node may still have had a replica when a duplicate of the message arrived.
    public static Declined declineAsNonReplica(Submit submit) {
        return new Declined(submit.attemptId(), true, null);
    }

    /// Starts a recovery from the loss of a majority, see [RaftReplica#recover].
    public void recover(Set<NodeId> survivors) {
        raft.recover(survivors);
    }

    /// Records a recovery that has already filled this node, see [RaftReplica#recovered].
    public void recovered(Set<NodeId> survivors) {
        raft.recovered(survivors);
    }

    /// Handles another replica's request for a snapshot page. Ignores the request unless this replica leads in the
    /// request's term.
    public void handleSnapshotRequest(NodeId from, AskRows request, GroupStep step) {
        if (leaderTerm != null && request.term() == leaderTerm.term()) {
            leaderTerm.handleSnapshotRequest(from, request, step);
            advance(step);
        }
    }

    /// Applies a snapshot page that this replica has requested.
    public void applySnapshotPage(Page page, GroupStep step) {
        SnapshotReceiver receiver = snapshot;
        if (receiver != null && raft.needsSnapshot() && receiver.term == raft.term()) {
            if (receiver.apply(page, hasVoteOnRows(), step)) {
                sizes.withdraw();
                checker.reset();
                local.onSnapshotPage(patches.onSnapshotPage(page.end()));
            }
            GroupMessage.SnapshotEnd end = receiver.end();
            if (end != null) {
                appliedIndex = end.index();
                comparableIndex = appliedIndex;
                appliedTerm = end.indexTerm();
                updateWallMillis(end.wallMillis());
                results = end.results().copy();
            }
            tick(step);
        }
    }

    /// Returns whether this replica's rows are as trustworthy as the leader's, and a majority will decide between the
    /// two. After a loss of data, an equal log index need not mean the same entry.
    private boolean hasVoteOnRows() {
        return raft.isMember()
                && !raft.hasWrongRows()
                && !raft.isLossAccepted()
                && settings.environment().mayCheckRows();
    }

    /// Returns whether a complete snapshot has been fetched but not yet stored. The owner must then store the rows
    /// with [#state], and call [#onCheckpointStored].
    public boolean hasSnapshot() {
        return snapshot != null && snapshot.end() != null;
    }

    /// Handles a command from a caller. The leader executes it, and any other replica declines it. A duplicate of an
    /// earlier attempt is dropped.
    public void submit(Submit submit, GroupStep step) {
        AttemptId attemptId = submit.attemptId();
        if (!seenCommands.add(submit)) {
            GroupMessage.Outdated outdated = seenCommands.outdated(attemptId);
            if (outdated != null) {
                step.send(attemptId.caller().node(), outdated);
            }
            return;
        }
        if (leaderTerm != null && raft.isLeader()) {
            leaderTerm.submit(submit, step);
        } else {
            // An earlier attempt without a reply suggests that the leader has failed, so it is passed on as a reason
            // to check.
            raft.requireLeader(submit.mayHaveRun(), step);
            step.send(attemptId.caller().node(), new Declined(attemptId, false, raft.likelyLeader(step)));
        }
    }

    /// Executes a run of reads, see [LeaderTerm#executeRun] and [LocalReplica#executeRun].
    public boolean executeRun(ReadRun run, GroupStep step) {
        if (step.runningNanos() - step.now().nanos() > READ_RUNS_NANOS_MAX) {
            return false;
        }
        return raft.isLeader()
                ? leaderTerm != null && leaderTerm.executeRun(run, step)
                : local.executeRun(run, step.now(), step::runningNanos);
    }

    /// See `CallerStep.mayCombineWrites`. This replica's disk stands for that of the leader.
    public boolean mayCombineWrites() {
        CommandEnvironment environment = settings.environment();
        return !environment.commitsAcrossGroups()
                && environment.feed() == null
                && environment.capacity().limitedDatabases() == 0
                && environment.diskRoom() == Room.FREE
                && !rows.hasWaitedForDisk();
    }

    /// Handles a caller's report that the leader has been silent. Probes the leader or starts an election, and
    /// replies with the leader if one is known.
    public void handleLeaderQuery(NodeId from, GroupStep step) {
        raft.requireLeader(true, step);
        NodeId leader = raft.leader();
        if (leader != null) {
            step.send(from, new GroupMessage.KnownLeader(leader));
        }
    }

    /// Returns whether any command waits for rows from disk or for a lock.
    public boolean hasHeldCommands() {
        return leaderTerm != null && leaderTerm.hasHeldCommands();
    }

    /// Returns whether a command waits for a page of rows from disk.
    public boolean waitsForPage() {
        return leaderTerm != null && leaderTerm.waitsForPage();
    }

    /// Continues the commands, checks and snapshot transfers that were waiting for rows from disk.
    public void onRowsLoaded(GroupStep step) {
        if (leaderTerm != null) {
            leaderTerm.onRowsLoaded(step);
        }
        advance(step);
    }

    /// Deletes expired keys that no command has looked up. Must be called periodically on every replica. Only the
    /// leader deletes keys, but a follower that finds expired keys or an open transaction makes sure that the group
    /// has a leader.
    public void expire(GroupStep step) {
        if (!mayExpire(step)) {
            return;
        }
        // A step grows with the writes since the last one, so that expiry keeps up with busy clients however rarely it
        // gets a turn. Writes at a time without expired keys must not cause long steps later.
        boolean isBehind = step.hasManyExpired();
        long wantedRows = step.stepRows() + newExpiringRows;
        long rowsMax = isBehind ? Math.max(CATCH_UP_ROWS, wantedRows / BACKLOG_DIVISOR) : GroupStep.STEP_ROWS_MAX;
        int stepRows = (int) Math.min(wantedRows, rowsMax);
        newExpiringRows = isBehind ? wantedRows - stepRows : 0;
        long nowMillis = LogTime.now(wallMillis, step.now().wallMillis(), settings.environment());
        if (leaderTerm != null) {
            expireAsLeader(leaderTerm, nowMillis, stepRows, isBehind ? stepRows - step.stepRows() : 0, step);
        } else {
            expireAsFollower(nowMillis, stepRows, step);
        }
    }

    /// Returns whether [#expire] can do anything now. A leader must wait until its previous deletions are committed.
    public boolean mayExpire(GroupStep step) {
        return leaderTerm == null || leaderTerm.expiry().mayExpire(step);
    }

    private void expireAsLeader(LeaderTerm leader, long nowMillis, int stepRows, int owedRows, GroupStep step) {
        List<Key> expired = rows.expiredBy(nowMillis, stepRows, EXAMINED_PER_ROW * stepRows);
        if (!expired.isEmpty()) {
            leader.expiry().expire(expired, owedRows, step);
            advance(step);
        }
        hasWantedLeader = false;
    }

    /// Makes sure that the group gets a leader if it has expired keys or orphaned locks, or work for a size limit.
    private void expireAsFollower(long nowMillis, int stepRows, GroupStep step) {
        long lagMillis = followsReachableLeader(step) ? FOLLOWER_LAG_MILLIS : 0;
        // A long step delays acknowledgements, and one expiry time per row is enough to keep up.
        int examinedMax = Math.max(stepRows, EXAMINED_PER_ROW * Math.min(stepRows, GroupStep.STEP_ROWS_MAX));
        List<Key> expired = rows.expiredBy(nowMillis - lagMillis, 1, examinedMax);
        boolean wantsLeader = !expired.isEmpty() || hasOrphanedLocks(step) || (isComplete() && sizes.needsLeader());
        if (wantsLeader) {
            if (hasWantedLeader && raft.leader() == null) {
                // This replica may lack entries and be unable to win, while the others see no need for a leader.
                raft.urgeElection(step);
            }
            raft.requireLeader(false, step);
            advance(step);
        }
        hasWantedLeader = wantsLeader && raft.leader() == null;
    }

    private boolean followsReachableLeader(GroupStep step) {
        NodeId leader = raft.leader();
        return leader != null && step.isReachable(leader);
    }

    /// Returns whether the rows contain an open transaction while no leader is reachable. Only a leader can end a
    /// transaction whose coordinator has failed.
    private boolean hasOrphanedLocks(GroupStep step) {
        return !followsReachableLeader(step)
                && !raft.isLeader()
                && settings.environment().mayShareTransactions()
                && LockTable.hasOpenTransaction(rows);
    }

    public SizeReports sizes() {
        return sizes;
    }

    /// Reports this replica's sizes to its node, or withdraws them if it lacks rows. See [SizeReports#report].
    public void reportSizes(@Nullable Map<Integer, Usage> estimates) {
        if (isComplete()) {
            sizes.report(estimates);
        } else {
            sizes.withdraw();
        }
    }

    /// Returns whether [#keepLimits] can do anything now.
    public boolean hasWorkForLimits(GroupStep step) {
        return leaderTerm != null && leaderTerm.limits().isDue(step);
    }

    /// Runs one step of counting or evicting keys, if this replica is the leader and a step is due.
    public void keepLimits(GroupStep step) {
        if (leaderTerm != null && leaderTerm.limits().isDue(step)) {
            leaderTerm.limits().run(step);
            advance(step);
        }
        if (leaderTerm != null && leaderTerm.keepFeed(step)) {
            advance(step);
        }
    }

    /// Returns the bit mask of the databases in which this leader should evict, but has no key that may be evicted.
    public int exhaustedDatabases() {
        return leaderTerm == null
                ? 0
                : sizes.evictingDatabases() & leaderTerm.limits().exhaustedDatabases();
    }

    private boolean hasToEvict() {
        return leaderTerm != null
                && (sizes.evictingDatabases() & ~leaderTerm.limits().exhaustedDatabases()) != 0;
    }

    /// Ends the open batch: appends its changes to the log as one entry, and sends the entry to the followers.
    public void endBatch(GroupStep step) {
        if (leaderTerm != null) {
            leaderTerm.checkTimeouts(step);
            leaderTerm.endBatch(step);
            advance(step);
        } else if (raft.uncheckedEntry() != null) {
            advance(step);
        }
    }

    /// Brings this replica up to date with its Raft log. Ends or starts a [LeaderTerm] if the role has changed,
    /// applies the newly committed entries, and sends the replies that have become due.
    private void advance(GroupStep step) {
        boolean hasProgressed = true;
        while (hasProgressed) {
            try {
                followLog(step);
                hasProgressed = checkNextEntry(step);
            } catch (WrongBase _) {
                distrustRows(step);
            }
        }
        checker.onApplied(appliedIndex);
        local.onApplied(appliedIndex, wallMillis);
        if (leaderTerm != null) {
            leaderTerm.sendDue(appliedIndex, wallMillis, results, step);
        }
        earlyReplies.deliverDue(step);
    }

    /// Checks the entry that this follower is about to append, if there is one. Returns whether it was appended.
    private boolean checkNextEntry(GroupStep step) {
        LogEntry entry = raft.uncheckedEntry();
        // The log may not continue a fetched snapshot until that is installed.
        if (entry == null || !step.mayWrite() || hasSnapshot()) {
            return false;
        }
        EntryChecker.Verdict verdict = checker.check(entry, appliedIndex, step);
        if (verdict == EntryChecker.Verdict.WAIT) {
            return false;
        } else if (verdict == EntryChecker.Verdict.GIVE_WAY) {
            distrustRows(step);
        }
        boolean isAccepted = verdict != EntryChecker.Verdict.REFUSE;
        raft.finishCheck(isAccepted, step);
        return isAccepted;
    }

    /// Stops using the rows until a snapshot has replaced all of them.
    private void distrustRows(GroupStep step) {
        raft.markRowsWrong();
        raft.stepDown(step);
        leave(step);
        checker.reset();
        // An earlier transfer would continue with only the rows that have changed.
        if (!hasSnapshot()) {
            snapshot = null;
        }
    }

    private void followLog(GroupStep step) {
        boolean wasLeader = leaderTerm != null;
        if (leaderTerm != null && (!raft.isLeader() || raft.term() != leaderTerm.term())) {
            leaderTerm.resign(step);
            leaderTerm = null;
        }
        if (leaderTerm == null && raft.isLeader()) {
            leaderTerm = new LeaderTerm(raft, engine, rows, patches, state(), settings, seenCommands, random, step);
        }
        // Apply nothing while a fetched snapshot waits to be stored. It may be older than the commit index of the
        // local log.
        while (!hasSnapshot() && !raft.hasWrongRows() && appliedIndex < raft.commitIndex()) {
            LogEntry entry = raft.entry(appliedIndex + 1);
            if (checker.hasRefused(entry)) {
                distrustRows(step);
            } else {
                apply(entry, wasLeader || leaderTerm != null, step);
            }
        }
    }

    /// Applies a committed entry to the rows and to the logged replies.
    ///
    /// @param invalidates whether to invalidate the caches of tracking clients. Some leader commits each entry, so
    ///     followers need not do this
    private void apply(LogEntry entry, boolean invalidates, GroupStep step) {
        // Abandon a partial snapshot. This entry could overwrite a fetched row with an older version, which the
        // transfer would not correct when it resumes.
        if (snapshot != null && !snapshot.isConsistent()) {
            snapshot = null;
        }
        long index = entry.index();
        Invariant.check(index == appliedIndex + 1, "entries must be applied in order");
        Invariant.check(index <= raft.commitIndex(), "only committed entries may be applied");
        Change change;
        if (leaderTerm == null) {
            // After a WrongBase, the rows have only a part of the entry. They are then replaced as a whole.
            change = patches.forEachRow(entry, rows::find, (key, item) -> applyRow(key, item, index, invalidates, 0));
        } else {
            change = applyAsLeader(leaderTerm, entry, step);
        }

        sizes.onApplied(change.items(), isComplete());
        change.results().forEach(result -> results.add(result, index));
        updateWallMillis(change.timeAfter(wallMillis));
        if (mayHaveRowsAhead()) {
            comparableIndex = index;
        }
        appliedIndex = index;
        appliedTerm = entry.term();
    }

    private Change applyAsLeader(LeaderTerm leader, LogEntry entry, GroupStep step) {
        Change change = leader.takeCommitted(entry, step);
        Map<Key, Long> writers = leader.takeWriters(entry.index());
        Lookahead lookahead = new Lookahead(rows, change.items().keySet());
        change.items().forEach((key, item) -> {
            lookahead.advance();
            applyRow(key, item, entry.index(), true, writers.getOrDefault(key, 0L));
            leader.noteCommitted(key, item, entry.index());
        });
        return change;
    }

    /// @param writer the `NOLOOP` connection that has made the change, or 0
    private void applyRow(Key key, @Nullable Item item, long index, boolean invalidates, long writer) {
        if (item == null) {
            rows.remove(key);
        } else {
            rows.put(key, new Row(item, index));
            newExpiringRows += item.dueAt() == Item.NEVER ? 0 : 1;
        }
        local.onRowChanged(key, item, index);
        if (invalidates) {
            settings.environment().onKeyChanged(key, writer);
        }
    }

    @Override
    public String toString() {
        return raft + ", applied up to " + appliedIndex + (hasSnapshot() ? ", has fetched rows" : "");
    }
}
