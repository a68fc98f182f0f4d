package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.leader.HeldCommands.ArrivedCommand;
import io.murmur.consensus.group.leader.PendingReplies.Pending;
import io.murmur.consensus.group.locks.KeyLocked;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.size.Evictions;
import io.murmur.consensus.group.size.SizeCounter;
import io.murmur.consensus.group.snapshot.SnapshotSender;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Takes each command of a Raft group from its arrival to its reply, during one term of the group's leader. Used only
/// on the shard's thread.
///
/// `GroupReplica` creates an instance when it wins an election, and drops it when the term ends. Nothing in this class
/// is persistent: a new leader builds the state that it needs from the committed rows and from its log.
///
/// ## The log holds effects, not commands
///
/// In textbook Raft, the log holds commands, and every replica executes them after they are committed. Here only the
/// leader executes a command, and it does so *before* replication. The log entry holds the changed rows and the reply
/// ([Change]), and followers only store those. Commands therefore need not be deterministic. They may read the clock,
/// draw random numbers or run a script.
///
/// The price is that the leader works on state that may never be committed. Most rules below follow from this, and
/// the main one is: **a reply is sent only when everything that its command read or wrote is committed.**
///
/// ## The parts of a term
///
/// This class decides when a command runs and what becomes of its outcome. Its parts own the state:
///
/// | state | owner |
/// |---|---|
/// | the changes that are not committed yet, and the group's time | [NewestState] |
/// | the open batch, which becomes the next log entry | [LogBatches] |
/// | the commands that have run, and their replies | [RetryRules] |
/// | the effects that the change feed has yet to get | [ChangeFeed] |
/// | replies that may not be sent yet | [PendingReplies] |
/// | commands that wait for the disk or for a lock | [HeldCommands] |
/// | clients of blocking commands such as `BLPOP` | [WaitQueues] |
/// | `WATCH`, transactions across groups, flushes and backups | [OperationExecutor] |
/// | background work | [ExpiryRounds], [LimitSteps], [SnapshotSender] |
///
/// Commands run on the *newest state*: the committed rows, overlaid with the uncommitted changes ([NewestState]). A
/// command thus sees the writes before it without waiting for their commit. A new leader overlays the entries that it
/// inherited in the same way, so it can execute commands immediately.
///
/// ## The life of a command
///
/// 1. **Arrive** ([#submit]). A *caller*, the `GroupCaller` of the client's node, has sent the command.
/// 2. **Admit** ([#run]). The leader checks that the command is not in the log already, and that it may run now. If it
///    may not, the leader *declines* it, and the caller resends it later.
/// 3. **Execute** ([#execute]). The [Engine] runs the command in a [Workspace], which collects the changes and leaves
///    the leader's state untouched. The leader can therefore abandon a command halfway, by dropping its workspace.
/// 4. **Record** ([#recordOutcome]). The changes and the reply of a write join the open batch, and the next command
///    sees the changes. For a read, only the reply is queued.
/// 5. **Replicate** ([#endBatch]). The batch is appended to the log as one entry, and sent to the followers.
/// 6. **Commit** ([#takeCommitted], [#noteCommitted]). When a majority has the entry on disk, `GroupReplica` applies
///    it to the committed rows, and its changes leave the overlay.
/// 7. **Reply** ([#sendDue]). The leader sends the replies that have become due.
///
/// If the term ends earlier, [#resign] declines all unanswered commands, and their callers turn to the next leader.
///
/// ## Reads
///
/// A command that changes nothing is normally not logged. Its reply waits for two conditions:
///
/// - The uncommitted entries that it read from are committed. Otherwise the client could see a write that is lost
///   with this leader. `readIndex` tracks the last such entry. A read of keys that are not being written waits for
///   no sync.
/// - A majority confirms, after the command has run, that this replica is still the leader. Otherwise a deposed leader
///   could miss the writes of its successor. One round of confirmation serves all reads of a batch. There are no
///   leases, so safety does not depend on clocks. The round is not needed if the replica on the caller's node has sent
///   a *witness* of the same term with the command, and if that replica and the leader are a majority.
///
/// A command that finds an expired key deletes it, and so becomes a write. The key then stays deleted even if the
/// group's time goes back ([LogTime]).
///
/// Short reads that arrive together from this node's own clients are executed and confirmed as one read
/// ([#executeRun]).
///
/// ## Early replies
///
/// Over a long link, the replica on the caller's node can know before the leader that an entry is committed: it has the
/// entry on disk, and the leader has said that it has too. [PendingReplies] therefore sends that replica an *early
/// reply*. A client can then know of a write that is not yet in the committed rows. Commands are not affected, because
/// they run on the newest state. Listings and flushes read the committed rows, and wait ([#needsEarlyWrites]).
///
/// ## Waiting without blocking
///
/// All groups of a node share one thread, so a command does not wait in place. If it needs a row from a slow disk, it
/// throws [RowOnDisk]. If it needs a locked key, it throws [KeyLocked]. [#tryRun] catches both, and the command is
/// *held* and later executed again from the start. Only the later commands of its own connection wait with it. To
/// limit the repeated work, a command that has waited often or run for long reads from disk directly. A write is also
/// held for a moment if a snapshot transfer could not catch up otherwise.
///
/// A blocking command such as `BLPOP` is not held. It gets the reply that there is no data yet, and its caller retries
/// when the leader reports that a key has changed ([BlockedCalls]).
///
/// See also `src/docs/internals/consensus.md` and `src/docs/internals/transactions.md`.
public final class LeaderTerm {

    /// The number of waits after which a command reads from disk directly. Each wait restarts the command.
    private static final int WAITS_MAX = 16;

    /// The age from which the notices of an inherited entry are dropped. After a restart, a leader commits entries
    /// again that were announced long ago.
    private static final long NOTICE_AGE_MILLIS_MAX = 10_000;

    /// The longest wait for a lock. Soon after this time the caller would consider the command lost, and resend it.
    private static final long LOCK_WAIT_NANOS = 2_500_000_000L;

    private final long term;
    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final Safeguards safeguards;
    private final PatchReader patchReader;

    private final NewestState newest;
    private final LogBatches batches;
    private final RetryRules retries;
    private final OperationExecutor executor;
    private final PendingReplies replies;
    private final HeldCommands heldCommands = new HeldCommands();
    private final WaitQueues waitQueues;
    private final LockTable locks;
    private final SizeCounter sizes;
    private final ChangeFeed feed;
    private final ExpiryRounds expiry;
    private final LimitSteps limits;
    private final SnapshotSender snapshots;

    /// The highest index for whose commit a command has been held.
    private long lastAwaitedIndex;

    /// Whether held commands have to be checked, because an awaited entry has been committed, or because the shard's
    /// batch was full at the last check.
    private boolean isResumeDue;

    /// Whether a command has waited for a snapshot transfer since the last tick.
    private boolean waitsForTransfer;

    /// Starts the term of a replica that has just become the leader.
    ///
    /// @param rows the committed rows
    /// @param state the checkpoint that describes `rows`. This object takes over its results, and modifies them
    /// @param seenCommands the commands that this replica has received, in this term or before
    /// @throws WrongBase if an inherited entry proves that the rows are wrong
    public LeaderTerm(
            RaftReplica raft,
            Engine engine,
            Rows rows,
            PatchReader patchReader,
            Checkpoint state,
            GroupSettings settings,
            SeenCommands seenCommands,
            RandomGenerator random,
            GroupStep step) {
        Invariant.check(raft.isLeader() && !raft.hasWrongRows(), "only a leader that trusts its rows may serve");
        this.term = raft.term();
        this.raft = raft;
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.safeguards = settings.safeguards();
        this.patchReader = patchReader;
        this.replies = new PendingReplies(raft, settings);
        this.waitQueues = new WaitQueues(engine);
        this.locks = new LockTable(safeguards, step.now());
        this.snapshots = new SnapshotSender(raft, rows, safeguards);
        Flushes flushes = new Flushes(raft, rows, locks);
        this.newest =
                new NewestState(raft, rows, state.wallMillis(), locks, flushes, settings, random, step.openTrees());
        this.retries = new RetryRules(term, state.results(), seenCommands, safeguards);
        CommandEnvironment environment = settings.environment();
        if (environment.mayShareTransactions()) {
            locks.load(rows);
        }
        overlayInheritedEntries(state.index());
        locks.beginTerm();

        KeyVersions versions = new KeyVersions(raft, newest::rowIndexOf, safeguards);
        this.feed = new ChangeFeed(newest, locks, settings, raft.isLossAccepted());
        this.executor = new OperationExecutor(raft, engine, rows, newest, versions, locks, flushes, feed, settings);
        this.sizes =
                new SizeCounter(newest.itemOf(HiddenKeys.SIZES), raft.isLossAccepted(), locks, environment, safeguards);
        this.batches = new LogBatches(raft, rows, newest, sizes, feed, versions, waitQueues, replies, settings);
        this.expiry = new ExpiryRounds(raft, newest, locks, batches);
        Evictions evictions = new Evictions(rows, sizes, locks, newest::isUncommitted, environment, safeguards, random);
        this.limits = new LimitSteps(raft, newest, batches, sizes, evictions, random);
    }

    /// Adds the entries after `applied` to the newest state. A leader never removes entries from its own log, so it
    /// can build on them before they are committed.
    private void overlayInheritedEntries(long applied) {
        for (long index = applied + 1; index <= raft.lastIndex(); index++) {
            Change change = patchReader.decode(raft.entry(index), newest::rowOf);
            newest.inherit(change, index);
            retries.inherit(change, index);
        }
    }

    public long term() {
        return term;
    }

    private void checkLeads() {
        Invariant.check(raft.isLeader() && raft.term() == term, "a deposed leader must have resigned");
    }

    // Step 1: a command arrives.

    /// Handles a command from a caller. Runs it now if possible, and otherwise holds it.
    public void submit(Submit submit, GroupStep step) {
        checkLeads();
        ArrivedCommand command =
                new ArrivedCommand(submit, step.arrivedNanos(), locks.sequence(), replies.earlyIndex());
        if (heldCommands.addIfPredecessorHeld(command)) {
            readAhead(submit, step);
            return;
        }
        HeldCommands.Obstacle obstacle = tryRun(command, 0, step);
        if (obstacle != null) {
            heldCommands.add(command, obstacle);
        }
        // If this command released locks, the commands that waited for them go before those that arrive next.
        resumeUnlocked(step);
    }

    /// Tries to run a command. If it needs rows from disk, starts to load them.
    ///
    /// @param waitCount the number of times that the command has already waited
    /// @return null if the command has been handled, and otherwise the reason why it has to wait
    private HeldCommands.@Nullable Obstacle tryRun(ArrivedCommand command, int waitCount, GroupStep step) {
        if (command.earlyIndex() > raft.commitIndex()
                && needsEarlyWrites(command.submit().operation())) {
            lastAwaitedIndex = Math.max(lastAwaitedIndex, command.earlyIndex());
            return new HeldCommands.Uncommitted(command.earlyIndex());
        }
        boolean splitsBatch = splitsBatch(command.submit().operation());
        if (splitsBatch) {
            endBatch(step);
        }
        try {
            if (!run(command, waitCount >= WAITS_MAX, step)) {
                waitsForTransfer = true;
                return new HeldCommands.Transfer(command.arrivedNanos());
            }
        } catch (RowOnDisk missing) {
            step.load(missing.wanted());
            return new HeldCommands.OnDisk(missing.wanted());
        } catch (KeyLocked locked) {
            return new HeldCommands.Locked(
                    locked.holder(), command.submit().attemptId().caller(), lockDeadlineOf(command));
        }
        if (splitsBatch) {
            endBatch(step);
        }
        return null;
    }

    /// Returns whether an operation reads the committed rows instead of the newest state. Those rows can lack writes
    /// that a client has already seen through an early reply.
    private boolean needsEarlyWrites(GroupOperation operation) {
        return (operation instanceof GroupOperation.Walk || operation instanceof FlushStep)
                && safeguards.has(Safeguard.LIST_AFTER_EARLY_REPLIES);
    }

    /// Returns whether an operation records a log index. The changes before and after it must then be in different
    /// entries, so that the index tells them apart.
    private static boolean splitsBatch(GroupOperation operation) {
        return operation instanceof GroupOperation.Watch
                || operation instanceof TransactionStep.Observe
                || operation instanceof FlushStep;
    }

    /// Executes a run of reads from the caller on this node, and queues one reply for all of them.
    ///
    /// @return false if the reads have to be sent as ordinary commands. The attempt then had no effect
    public boolean executeRun(ReadRun run, GroupStep step) {
        checkLeads();
        long startNanos = step.runningNanos();
        long arrivedNanos = step.now().nanos();
        if (raft.isHandingOver(step) || !locks.isIdle()) {
            return false;
        }
        newest.resetReadIndex(0);
        rows.prefetch(run.keys());
        try {
            Workspace workspace = newest.openWorkspace(false, settings.changeBytesMax(), step);
            if (!run.execute(engine, workspace, startNanos, step::runningNanos)) {
                return false;
            }
        } catch (RowOnDisk | Aborted | CommandDefect _) {
            // The ordinary command waits for the row, or gets the error.
            return false;
        }
        if (newest.readIndex() > raft.commitIndex() && run.isShared()) {
            // The other connections must not wait for that sync.
            return false;
        }
        replies.addRead(
                new Pending(run.id(), null, arrivedNanos, Replies.OK, startNanos, step), newest.readIndex(), step);
        return true;
    }

    // Step 2: admit it.

    /// Executes a new command, or declines it for now. A retry of a logged command gets the logged reply instead.
    ///
    /// @param readsDisk whether the command reads from disk directly, instead of throwing [RowOnDisk]
    /// @return false if the command has to wait for a snapshot transfer
    /// @throws RowOnDisk if the command has to wait for the disk
    /// @throws KeyLocked if the command has to wait for a lock
    private boolean run(ArrivedCommand command, boolean readsDisk, GroupStep step) {
        AttemptId id = command.submit().attemptId();
        long startNanos = step.runningNanos();
        ResultMemory.LoggedReply logged = retries.loggedReplyTo(id);
        boolean isNew = logged == null && !retries.isObsolete(id);
        if (isNew && mayExecuteNow(command.submit(), step)) {
            return execute(command, readsDisk, startNanos, step);
        } else if (isNew) {
            decline(id, step);
        } else if (logged != null) {
            replies.addLogged(new Pending(command, logged.reply(), startNanos, step), logged.index(), true, step);
        } else {
            retries.dropObsolete(id, step);
        }
        return true;
    }

    private boolean mayExecuteNow(Submit submit, GroupStep step) {
        return !raft.isHandingOver(step)
                && retries.hasPredecessorRun(submit)
                && retries.hasCapacityForReply(submit)
                && !executor.mustPostpone(submit.operation(), step);
    }

    /// Tells the caller that this attempt had no effect, and that it should resend the command.
    private void decline(AttemptId id, GroupStep step) {
        step.send(id.caller().node(), new Declined(id, false, raft.likelyLeader(step)));
    }

    // Step 3: execute it.

    /// Executes a command in a new workspace, and records the outcome. If the command is aborted, its changes are
    /// discarded and the error becomes its reply.
    ///
    /// @return false if the command has to wait for a snapshot transfer. It then has no effect
    private boolean execute(ArrivedCommand command, boolean readsDisk, long startNanos, GroupStep step) {
        Submit submit = command.submit();
        if (feed.isDueBefore(submit.operation(), step)) {
            batches.updateFeed(step);
            if (splitsBatch(submit.operation())) {
                endBatch(step);
            }
        }
        newest.resetReadIndex(0);
        NewestKeys keys = executor.openKeysFor(submit.operation(), readsDisk, step);
        Workspace workspace =
                newest.openWorkspace(keys, newest.timeFor(submit.operation(), step), settings.changeBytesMax());
        Reply earlierReply = retries.earlierReplyTo(submit.attemptId());
        Reply reply;
        try {
            reply = earlierReply == null ? dispatch(command, keys, workspace, step) : earlierReply;
            executor.checkLocks(command, keys, workspace);
            if (workspace.changedBytes() != 0 && mustWaitForTransfer(command, step)) {
                return false;
            }
            workspace.checkReplyLimit(Replies.estimateBytes(reply));
            // A step of a flush would restart for every key of its page.
            sizes.measure(workspace, submit.operation() instanceof FlushStep ? newest::itemOf : keys::replacedItemOf);
        } catch (KeyLocked locked) {
            if (mayWaitForLock(submit.attemptId().caller(), lockDeadlineOf(command), step)) {
                throw locked;
            }
            workspace = newest.emptyWorkspace(step);
            reply = locked.reply();
        } catch (CommandDefect defect) {
            workspace = newest.emptyWorkspace(step);
            reply = defect.reply();
        } catch (Aborted aborted) {
            workspace = newest.emptyWorkspace(step);
            reply = aborted.reply();
        }
        recordOutcome(command, workspace, reply, earlierReply != null, startNanos, step);
        return true;
    }

    /// Only the commands of clients wait. The steps of transactions across groups and of flushes hold up others.
    private boolean mustWaitForTransfer(ArrivedCommand command, GroupStep step) {
        Submit submit = command.submit();
        return snapshots.holdsWrite(command.arrivedNanos(), step.now())
                && (submit.operation() instanceof GroupOperation.Command
                        || submit.operation() instanceof GroupOperation.Transaction)
                && retries.isWithinReplyLimit(submit.attemptId().caller());
    }

    /// Executes the operation of a command and returns the reply, unless the command has to stay blocked.
    private Reply dispatch(ArrivedCommand arrived, NewestKeys keys, Workspace workspace, GroupStep step) {
        Submit submit = arrived.submit();
        Blocked continuedWait = submit.waiter() == null
                ? null
                : waitQueues.findIfBehindOthers(submit.attemptId().caller().node(), submit.waiter());
        if (continuedWait != null) {
            // The retry of a blocking command must not overtake the clients that are being woken.
            workspace.block(continuedWait);
            return Replies.NULL_ARRAY;
        }
        return executor.execute(arrived, keys, workspace, step);
    }

    // Step 4: record its outcome.

    /// Queues the reply of a read, or adds a write to the open batch.
    ///
    /// @param isRetry whether the reply comes from an earlier attempt, so that nothing was executed now
    private void recordOutcome(
            ArrivedCommand command,
            Workspace workspace,
            Reply outcome,
            boolean isRetry,
            long startNanos,
            GroupStep step) {
        Submit submit = command.submit();
        Reply reply = isRetry ? outcome : recordBlockingAttempt(submit, workspace, outcome, step);
        boolean mustBeLogged = workspace.changedBytes() != 0 || submit.mayHaveRun() || isRetry;
        if (!mustBeLogged) {
            recordRead(command, workspace, reply, startNanos, step);
        } else if (retries.mayLogEarlierReplies(submit)) {
            recordWrite(command, workspace, reply, startNanos, step);
        } else {
            // The caller gets the earlier replies in a moment. When it resends this command, they need not be logged.
            decline(submit.attemptId(), step);
        }
    }

    /// Updates the wait queues if the command is a blocking one, and returns the reply for its caller. That is `reply`,
    /// unless the command found no data and its client has to wait.
    private Reply recordBlockingAttempt(Submit submit, Workspace workspace, Reply reply, GroupStep step) {
        GroupMessage.Waiter waiter = submit.waiter();
        if (waiter == null) {
            return reply;
        }
        Blocked blocked = workspace.takeBlocked();
        waitQueues.recordAttempt(submit.attemptId().caller().node(), waiter, blocked, submit.client(), step.now());
        return blocked == null ? reply : BlockedCalls.noDataReply(blocked);
    }

    /// Adds the changes and the reply of a command to the open batch, and ends the batch if it is full.
    private void recordWrite(
            ArrivedCommand command, Workspace workspace, Reply reply, long startNanos, GroupStep step) {
        Submit submit = command.submit();
        long index = raft.lastIndex() + 1;
        boolean hasNotices = !workspace.notices().isEmpty();
        replies.addLogged(new Pending(command, reply, startNanos, step), index, hasNotices, step);
        // The client does not know about keys that its command found expired, so it needs invalidations despite NOLOOP.
        long writer = workspace.lookups().hasExpired() ? 0 : submit.client().writerId();
        batches.addChanges(
                workspace, index, writer, index, submit.operation() instanceof GroupOperation.Transaction, step);
        snapshots.onWritten(workspace.changes().size());
        retries.recordWrite(submit, reply, index, batches);
        batches.addBytes(workspace.changedBytes() + Replies.estimateBytes(reply), step);
    }

    /// Queues the reply of a command that is not logged.
    private void recordRead(ArrivedCommand command, Workspace workspace, Reply reply, long startNanos, GroupStep step) {
        workspace.lookups().report();
        retries.recordRead(command.submit().attemptId(), reply);
        replies.addRead(new Pending(command, reply, startNanos, step), newest.readIndex(), step);
    }

    // Step 5: replicate the batch.

    /// Ends the open batch and sends it to the followers, see [LogBatches#endBatch].
    public void endBatch(GroupStep step) {
        checkLeads();
        batches.endBatch(step);
    }

    // Step 6: the entry is committed.

    /// Returns the payload of an entry that has just been committed, and announces its notices to the subscribers.
    public Change takeCommitted(LogEntry entry, GroupStep step) {
        isResumeDue |= entry.index() <= lastAwaitedIndex;
        Change cached = batches.takePayload(entry.index());
        Invariant.check(cached == null || entry.term() == term, "a leader's own entry must not be replaced");
        Change change = cached != null ? cached : patchReader.decode(entry);
        if (!change.notices().isEmpty() && (entry.term() == term || isRecent(change, step))) {
            step.announce(new GroupMessage.Announced(entry.index(), entry.term(), change.notices()));
        }
        return change;
    }

    private boolean isRecent(Change change, GroupStep step) {
        return Math.abs(newest.groupTime(step) - change.wallMillis()) < NOTICE_AGE_MILLIS_MAX;
    }

    /// Returns the `NOLOOP` connection that alone changed each key of a committed entry, see [NoLoopWriters#take].
    public Map<Key, Long> takeWriters(long index) {
        return batches.takeWriters(index);
    }

    /// Records that the committed rows now include the change of a key by the entry at `index`.
    public void noteCommitted(Key key, @Nullable Item item, long index) {
        newest.noteCommitted(key, index);
        snapshots.onKeyChanged(key);
        limits.onCommitted(key, item);
    }

    // Step 7: reply.

    /// Sends the replies and the snapshot pages that have become due.
    ///
    /// @param applied the index of the last entry that the committed rows include
    /// @param committedMillis the group's time as of that entry
    /// @param results the logged replies as of that entry
    public void sendDue(long applied, long committedMillis, ResultMemory results, GroupStep step) {
        checkLeads();
        locks.onApplied(applied);
        replies.sendDue(step);
        snapshots.sendPages(applied, committedMillis, results, step);
    }

    /// Ends the term. Tells the callers of all unanswered and blocked commands to resend them, and releases the cuts of
    /// backups.
    public void resign(GroupStep step) {
        replies.declineAll(step);
        heldCommands.clear().forEach(id -> decline(id, step));
        waitQueues.wakeAll(step);
        executor.releaseCuts();
    }

    // Commands that wait for the disk or for a lock.

    /// Starts to load the row that a held command probably needs, so that a pipeline waits for the disk only once.
    private void readAhead(Submit submit, GroupStep step) {
        if (submit.operation() instanceof GroupOperation.Command(var command) && command.size() > 1) {
            try {
                rows.findInMemory(Key.inDatabase(submit.client().database(), command.bytesAt(1)));
            } catch (RowOnDisk missing) {
                step.load(missing.wanted());
            }
        }
    }

    /// Returns whether any command waits for rows from disk or for a lock.
    public boolean hasHeldCommands() {
        return !heldCommands.isEmpty();
    }

    /// Returns whether a command waits for a page of rows from disk.
    public boolean waitsForPage() {
        return heldCommands.waitsForPage();
    }

    /// Continues the commands and snapshot transfers whose rows have been loaded. Commands that do not fit into the
    /// shard's batch wait for the next call.
    public void onRowsLoaded(GroupStep step) {
        snapshots.onRowsLoaded();
        resumeHeld(step);
    }

    /// Continues the held commands if a lock may have been released, or if a wait may have timed out.
    private void resumeUnlocked(GroupStep step) {
        if ((locks.takeNeedsRecheck() || isResumeDue) && !heldCommands.isEmpty()) {
            resumeHeld(step);
            isResumeDue = !step.hasBatchCapacity();
        }
    }

    private void resumeHeld(GroupStep step) {
        heldCommands.resume(
                step,
                obstacle -> mustStillWait(obstacle, step),
                (command, waitCount) -> tryRun(command, waitCount, step));
    }

    private boolean mustStillWait(HeldCommands.Obstacle obstacle, GroupStep step) {
        return switch (obstacle) {
            case HeldCommands.OnDisk(var wanted) -> step.isLoading(wanted);
            case HeldCommands.Uncommitted(var index) -> raft.commitIndex() < index;
            case HeldCommands.Transfer(var arrivedNanos) -> {
                waitsForTransfer = true;
                yield snapshots.holdsWrite(arrivedNanos, step.now());
            }
            case HeldCommands.Locked(var holder, var caller, var deadlineNanos) ->
                locks.holdsLocks(holder) && mayWaitForLock(caller, deadlineNanos, step);
        };
    }

    /// Returns whether a command may wait, or keep waiting, for a lock. While it waits, its caller cannot raise its
    /// floor, and so cannot confirm the replies to later commands. The wait therefore ends early if those replies
    /// exceed their limit.
    private boolean mayWaitForLock(Caller caller, long deadlineNanos, GroupStep step) {
        return !step.now().hasReached(deadlineNanos) && retries.isWithinReplyLimit(caller);
    }

    private static long lockDeadlineOf(ArrivedCommand command) {
        return command.arrivedNanos() + LOCK_WAIT_NANOS;
    }

    // Background work.

    /// Returns whether [#checkTimeouts] or [#endBatch] will have work to do after some time, even without new commands.
    public boolean needsTicks() {
        return waitQueues.needsTicks()
                || locks.needsTicks()
                || executor.needsTicks()
                || ((isResumeDue || waitsForTransfer) && !heldCommands.isEmpty());
    }

    /// Reports transactions that stay open for too long, and drops expired cuts and flushes. Then continues the
    /// commands whose locks are free or whose wait has timed out.
    public void checkTimeouts(GroupStep step) {
        locks.reportOverdue(Objects.requireNonNull(raft.leader()), step);
        executor.checkTimeouts(step.now());
        isResumeDue |= waitsForTransfer;
        waitsForTransfer = false;
        resumeUnlocked(step);
    }

    /// Starts, trims or deletes the change feed if that is due, and then returns true.
    public boolean keepFeed(GroupStep step) {
        boolean isDue = feed.needsUpkeep(step) && !raft.isHandingOver(step);
        if (isDue) {
            batches.updateFeed(step);
            endBatch(step);
        }
        return isDue;
    }

    public ExpiryRounds expiry() {
        return expiry;
    }

    public LimitSteps limits() {
        return limits;
    }

    /// Handles another replica's request for a snapshot page.
    public void handleSnapshotRequest(NodeId from, AskRows request, GroupStep step) {
        // The sender may append an entry, but the open batch has reserved the next log index.
        endBatch(step);
        snapshots.ask(from, request, step);
    }
}
