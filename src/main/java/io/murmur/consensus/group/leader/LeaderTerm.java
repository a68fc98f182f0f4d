package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.leader.HeldCommands.ArrivedCommand;
import io.murmur.consensus.group.leader.PendingReplies.Pending;
import io.murmur.consensus.group.locks.KeyLocked;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.locks.Participant;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Declined;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.patch.PatchWriter;
import io.murmur.consensus.group.patch.WrongBase;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.size.Evictions;
import io.murmur.consensus.group.size.SizeCounter;
import io.murmur.consensus.group.snapshot.Cuts;
import io.murmur.consensus.group.snapshot.KeyPages;
import io.murmur.consensus.group.snapshot.SnapshotSender;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.group.state.Result;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Invariant;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Executes the commands of a Raft group during one term of its leader. Used only on the shard's thread.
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
/// ## What this class owns
///
/// | state | fields |
/// |---|---|
/// | the changes that are not committed yet | `uncommittedItems`, `uncommittedEntries`, `loggedReplies` |
/// | the open batch, which becomes the next log entry | `batchChanges`, `batchResults`, `batchNotices` |
/// | replies that may not be sent yet | [PendingReplies] |
/// | commands that wait for the disk or for a lock | [HeldCommands] |
/// | clients of blocking commands such as `BLPOP` | [WaitQueues] |
/// | `WATCH` and transactions across groups | [KeyVersions], [LockTable], [Participant] |
/// | running flushes, backups and snapshot transfers | [Flushes], [Cuts], [SnapshotSender] |
/// | the sizes of limited databases, and eviction | [SizeCounter], [Evictions] |
///
/// Commands run on the *newest state*: the committed rows, overlaid with the uncommitted changes ([NewestKeys]). A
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
/// ## Batching
///
/// The commands that reach the shard together share one log entry, and so one sync and one message to each follower.
/// No timer is involved: batches grow with the load. A batch also ends when it exceeds [#BATCH_BYTES], and around a
/// command such as `WATCH` that uses a log index to separate earlier changes from later ones.
///
/// The open batch has reserved the next log index, and its changes and replies already carry that index. So the batch
/// must end before anything else is appended to the log.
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
/// A pipeline of short reads from this node's own clients is executed and confirmed as one read ([#executeRun]).
///
/// ## Early replies
///
/// Over a long link, the replica on the caller's node can know before the leader that an entry is committed: it has the
/// entry on disk, and the leader has said that it has too. [PendingReplies] therefore sends that replica an *early
/// reply*. A client can then know of a write that is not yet in the committed rows. Commands are not affected, because
/// they run on the newest state. Listings and flushes read the committed rows, and wait ([#needsEarlyWrites]).
///
/// ## Retries
///
/// A caller numbers its commands, and resends a command until it gets a reply, possibly to several leaders. Each
/// command must still take effect at most once, and in the order of its connection. These rules ensure that:
///
/// - **The reply of a write is logged with its changes** ([ResultMemory]). Any leader that has the changes also has
///   the reply, and returns it for a retry instead of executing the command again.
/// - **Each command carries its caller's *floor*,** the lowest number for which the caller still awaits a reply.
///   Replicas drop the replies below the floor, which bounds their memory. A leader must therefore drop a delayed
///   command below the floor, because it can no longer tell whether that command has run.
/// - **Each command names its predecessor on the connection,** and is declined until the predecessor has run. Messages
///   can be lost or overtake each other.
/// - **A command runs at most once in a term,** even if it is not logged ([SeenCommands]). Later commands of its
///   connection may have run since, so a retry gets the first reply.
/// - **A write is logged with the unlogged replies of its predecessors.** Suppose that a client pipelines `GET k` and
///   `SET k`, and the leader fails after committing the `SET`. Without this rule, the next leader would execute the
///   resent `GET` again, and return the value of the later `SET`.
/// - **A command is logged even if it only reads, if the caller reports an unanswered attempt**
///   ([Submit#mayHaveRun]). That attempt may still be in flight. Logging makes the reply and the floor final, so the
///   attempt cannot take effect afterwards.
///
/// ## Waiting without blocking
///
/// All groups of a node share one thread, so a command does not wait in place. If it needs a row from a slow disk, it
/// throws [RowOnDisk]. If it needs a locked key, it throws [KeyLocked]. [#tryRun] catches both, and the command is
/// *held* and later executed again from the start. Only the later commands of its own connection wait with it. To
/// limit the repeated work, a command that has waited often or run for long reads from disk directly.
///
/// A blocking command such as `BLPOP` is not held. It gets the reply that there is no data yet, and its caller retries
/// when the leader reports that a key has changed ([BlockedCalls]).
///
/// ## Locks and transactions
///
/// A transaction or script within one group needs no locks. It runs in one workspace, and its changes go into one
/// entry.
///
/// A transaction across groups locks its keys from its prepare step until its decision. Each [TransactionStep] is an
/// ordinary command, and the locks and prepared changes are hidden rows. They therefore follow the rules above, and
/// survive a change of leader.
///
/// Other commands are checked against the locks *after* they have run ([#checkLocks]), because only then are their keys
/// known. A command waits if it changes a locked key, or if it reads a key with a prepared change, which the
/// transaction's client may already know to be committed. After [#LOCK_WAIT_NANOS] it fails with `TRYAGAIN`.
///
/// See also `src/docs/internals/consensus.md` and `src/docs/internals/transactions.md`.
public final class LeaderTerm {

    /// The size above which a batch ends, so that its log entry fits into one message.
    private static final long BATCH_BYTES = 1 << 20;

    /// The most bytes of its predecessors' replies that a write may add to the log.
    private static final long EARLIER_REPLY_BYTES_MAX = 64 << 10;

    /// The most bytes of replies that may be in flight to one caller before its commands are declined. Without this
    /// limit, many concurrent reads of large values would fill the memory of both nodes.
    private static final long UNCONFIRMED_BYTES_MAX = 8 << 20;

    /// The number of waits after which a command reads from disk directly. Each wait restarts the command.
    private static final int WAITS_MAX = 16;

    /// The running time after which a command reads from disk directly, because a restart would waste too much work.
    private static final int RESTARTABLE_MILLIS_MAX = 10;

    /// The same for the number of rows that a command has found. Finding them again takes as long as a disk read.
    private static final int RESTARTABLE_ROWS_MAX = 64;

    /// The number of changed rows at which a round of expiry ends, unless it has more than half as many keys. One
    /// expired row can free many pages of a collection.
    private static final int EXPIRED_ROWS_MAX = 2_000;

    /// The most entries of one round of expiry, each of about [#BATCH_BYTES]. They all go into one record of the log.
    private static final int EXPIRY_ENTRIES_MAX = 4;

    /// The rows that a step of counting reads for each row of [GroupStep#stepRows]. It changes none of them.
    private static final int COUNTED_ROWS_PER_STEP_ROW = 4;

    /// The age from which the notices of an inherited entry are dropped. After a restart, a leader commits entries
    /// again that were announced long ago.
    private static final long NOTICE_AGE_MILLIS_MAX = 10_000;

    /// The longest wait for a lock. Soon after this time the caller would consider the command lost, and resend it.
    private static final long LOCK_WAIT_NANOS = 2_500_000_000L;

    /// The time that one step may spend on runs of reads. Further reads wait for their turn as ordinary commands.
    private static final long READ_RUNS_NANOS_MAX = 10_000_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The latest uncommitted change of a key.
    ///
    /// @param item the new item, or null if the key is deleted
    /// @param index the index of the entry that makes the change
    private record UncommittedItem(@Nullable Item item, long index) {}

    private final long term;

    /// The index of the last entry that this leader has inherited.
    private final long inheritedIndex;

    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final Safeguards safeguards;
    private final SeenCommands seenCommands;
    private final RandomGenerator random;

    private final PendingReplies replies;
    private final HeldCommands heldCommands = new HeldCommands();
    private final WaitQueues waitQueues;
    private final KeyVersions versions;
    private final LockTable locks;
    private final Participant participant;
    private final Flushes flushes;
    private final Cuts cuts;
    private final SnapshotSender snapshots;
    private final PatchReader patchReader;
    private final PatchWriter patchWriter;
    private final SizeCounter sizes;
    private final Evictions evictions;
    private final NoLoopWriters writers = new NoLoopWriters();

    /// The overlay on the committed rows: the keys that uncommitted entries or the open batch change.
    private final Map<Key, UncommittedItem> uncommittedItems = new LinkedHashMap<>();

    /// The payloads of this term's uncommitted entries by index, so that they need not be decoded when they are
    /// committed. Inherited entries are decoded twice, because their patches can expand to many times their size.
    private final LookupTable<Long, Change> uncommittedEntries = new LookupTable<>();

    /// The replies for retries, including those of uncommitted entries and of the open batch.
    private final ResultMemory loggedReplies;

    /// The group's time as of the last batch, or the time of a transaction if that is later. See [LogTime].
    private long wallMillis;

    // The open batch.
    private Map<Key, @Nullable Item> batchChanges = new LinkedHashMap<>();
    private List<Result> batchResults = new ArrayList<>();
    private List<Notice> batchNotices = new ArrayList<>();
    private long batchBytes;

    /// The log index that the open batch has reserved.
    private long batchIndex;

    /// The highest log index on which the running command depends. Its reply waits until this index is committed.
    private long readIndex;

    /// The last index of the log after the latest round of expiry.
    private long expiryIndex;

    /// The last index of the log after the latest step of counting or eviction.
    private long limitsIndex;

    /// The highest index for whose commit a command has been held.
    private long lastAwaitedIndex;

    /// Whether held commands have to be checked, because an awaited entry has been committed, or because the shard's
    /// batch was full at the last check.
    private boolean isResumeDue;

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
            Now now) {
        this.term = raft.term();
        this.inheritedIndex = raft.lastIndex();
        this.raft = raft;
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.safeguards = settings.safeguards();
        this.seenCommands = seenCommands;
        this.random = random;
        this.replies = new PendingReplies(raft, settings);
        this.waitQueues = new WaitQueues(engine);
        this.versions = new KeyVersions(raft, this::rowIndexOf, safeguards);
        this.locks = new LockTable(safeguards, now);
        this.participant = new Participant(locks, safeguards);
        this.flushes = new Flushes(raft, rows, locks);
        this.cuts = new Cuts(locks, this::freezeNewest, safeguards);
        this.snapshots = new SnapshotSender(raft, rows, safeguards);
        this.patchReader = patchReader;
        this.patchWriter = new PatchWriter(rows, settings.environment(), safeguards);
        this.loggedReplies = state.results();
        this.wallMillis = state.wallMillis();
        if (settings.environment().mayShareTransactions()) {
            locks.load(rows);
        }
        overlayInheritedEntries(state.index());
        locks.beginTerm();
        CommandEnvironment environment = settings.environment();
        this.sizes = new SizeCounter(
                readNewestItem(HiddenKeys.SIZES), raft.isLossAccepted(), locks, environment, safeguards);
        this.evictions =
                new Evictions(rows, sizes, locks, uncommittedItems::containsKey, environment, safeguards, random);
    }

    /// Adds the entries after `applied` to the newest state. A leader never removes entries from its own log, so it
    /// can build on them before they are committed.
    private void overlayInheritedEntries(long applied) {
        for (long index = applied + 1; index <= raft.lastIndex(); index++) {
            overlayInheritedEntry(index);
        }
    }

    private void overlayInheritedEntry(long index) {
        Change change = patchReader.decode(raft.entry(index), this::newestRowOf);
        change.items().forEach((key, item) -> {
            uncommittedItems.put(key, new UncommittedItem(item, index));
            locks.onRowChanged(key, item, index);
        });
        change.results().forEach(result -> loggedReplies.add(result, index));
        wallMillis = change.timeAfter(wallMillis);
    }

    private @Nullable Row newestRowOf(Key key) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest == null) {
            return rows.find(key);
        }
        return latest.item() == null ? null : new Row(latest.item(), latest.index());
    }

    /// Returns the newest item of a key. May wait for the disk.
    private @Nullable Item readNewestItem(Key key) {
        Row row = newestRowOf(key);
        return row == null ? null : row.item();
    }

    public long term() {
        return term;
    }

    // Step 1: a command arrives.

    /// Handles a command from a caller. Runs it now if possible, and otherwise holds it.
    public void submit(Submit submit, GroupStep step) {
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
            run(command, waitCount >= WAITS_MAX, step);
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
        long startNanos = step.runningNanos();
        long arrivedNanos = step.now().nanos();
        if (raft.isHandingOver(step) || !locks.isIdle() || startNanos - arrivedNanos > READ_RUNS_NANOS_MAX) {
            return false;
        }
        readIndex = 0;
        try {
            Workspace workspace = openWorkspace(false, settings.changeBytesMax(), step);
            if (!run.execute(engine, workspace, startNanos, step::runningNanos)) {
                return false;
            }
        } catch (RowOnDisk | Aborted | CommandDefect _) {
            // The ordinary command waits for the row, or gets the error.
            return false;
        }
        replies.addRead(new Pending(run.id(), null, arrivedNanos, Replies.OK, startNanos, step), readIndex, step);
        return true;
    }

    // Step 2: admit it.

    /// Executes a new command, or declines it for now. A retry of a logged command gets the logged reply instead.
    ///
    /// @param readsDisk whether the command reads from disk directly, instead of throwing [RowOnDisk]
    /// @throws RowOnDisk if the command has to wait for the disk
    /// @throws KeyLocked if the command has to wait for a lock
    private void run(ArrivedCommand command, boolean readsDisk, GroupStep step) {
        AttemptId id = command.submit().attemptId();
        long startNanos = step.runningNanos();
        ResultMemory.LoggedReply logged = loggedReplies.find(id.caller(), id.number());
        boolean isNew = logged == null && !loggedReplies.mayHaveForgotten(id.caller(), id.number());
        if (isNew && mayExecuteNow(command.submit(), step)) {
            execute(command, readsDisk, startNanos, step);
        } else if (isNew) {
            decline(id, step);
        } else if (logged != null) {
            replies.addLogged(new Pending(command, logged.reply(), startNanos, step), logged.index(), true, step);
        } else {
            dropObsolete(id, step);
        }
    }

    private boolean mayExecuteNow(Submit submit, GroupStep step) {
        return !raft.isHandingOver(step)
                && hasPredecessorRun(submit)
                && hasCapacityForReply(submit)
                && !mustPostpone(submit.operation(), step);
    }

    /// Returns whether the previous command of the same connection has run, or is no longer awaited.
    private boolean hasPredecessorRun(Submit submit) {
        Caller caller = submit.attemptId().caller();
        long predecessor = submit.after();
        return predecessor == 0
                || !safeguards.has(Safeguard.KEEP_ORDER_OF_CONNECTION)
                || seenCommands.hasRun(caller, predecessor, term)
                || loggedReplies.find(caller, predecessor) != null
                || loggedReplies.mayHaveForgotten(caller, predecessor);
    }

    /// Returns whether flow control admits a command. It always admits the caller's oldest open command, because the
    /// caller can confirm replies only by raising its floor past that command. It also admits steps with short
    /// replies on which other commands may be waiting.
    private boolean hasCapacityForReply(Submit submit) {
        return submit.attemptId().number() == submit.floor()
                || isWithinReplyLimit(submit.attemptId().caller())
                || submit.operation() instanceof FlushStep
                || (submit.operation() instanceof TransactionStep step && step.hasShortReply());
    }

    private boolean isWithinReplyLimit(Caller caller) {
        return seenCommands.unconfirmedBytes(caller) <= UNCONFIRMED_BYTES_MAX;
    }

    /// Returns whether an operation of this kind cannot run at the moment:
    ///
    /// - A flush can block transactions across groups.
    /// - A backup can delay their commits.
    /// - A listing reads only the committed rows. Until this leader has committed an entry, those may lack writes
    ///   that an earlier leader has acknowledged.
    private boolean mustPostpone(GroupOperation operation, GroupStep step) {
        return (operation instanceof TransactionStep.Observe && flushes.isBlockingTransactions())
                || cuts.mustDelay(operation, step.now())
                || (operation instanceof GroupOperation.Walk && !raft.isReady());
    }

    /// Tells the caller that this attempt had no effect, and that it should resend the command.
    private void decline(AttemptId id, GroupStep step) {
        step.send(id.caller().node(), new Declined(id, false, raft.likelyLeader(step)));
    }

    /// Drops a command that is below its caller's floor, or whose node has used a higher *start number*, the number
    /// that tells a node's processes apart. In the second case the sender is told that number, because it may be a
    /// newer process that has chosen its own too low.
    private void dropObsolete(AttemptId id, GroupStep step) {
        long latestStart = loggedReplies.latestStartNumberOf(id.caller().node());
        if (latestStart > id.caller().start()) {
            step.send(id.caller().node(), new GroupMessage.Outdated(id, false, latestStart));
        }
    }

    // Step 3: execute it.

    /// Executes a command in a new workspace, and records the outcome. If the command is aborted, its changes are
    /// discarded and the error becomes its reply.
    private void execute(ArrivedCommand command, boolean readsDisk, long startNanos, GroupStep step) {
        Submit submit = command.submit();
        readIndex = 0;
        NewestKeys state = newestKeysFor(submit.operation(), readsDisk, step);
        Workspace workspace = openWorkspace(state, timeFor(submit.operation(), step), settings.changeBytesMax());
        Reply earlierReply = earlierReplyTo(submit.attemptId());
        Reply reply;
        try {
            reply = earlierReply == null ? dispatch(command, state, workspace) : earlierReply;
            checkLocks(command, state, workspace);
            workspace.checkChangeLimit(Replies.estimateBytes(reply));
            // A step of a flush would restart for every key of its page.
            sizes.measure(
                    workspace, submit.operation() instanceof FlushStep ? this::readNewestItem : state::replacedItemOf);
        } catch (KeyLocked locked) {
            if (mayWaitForLock(submit.attemptId().caller(), lockDeadlineOf(command), step)) {
                throw locked;
            }
            workspace = emptyWorkspace(step);
            reply = locked.reply();
        } catch (CommandDefect defect) {
            workspace = emptyWorkspace(step);
            reply = defect.reply();
        } catch (Aborted aborted) {
            workspace = emptyWorkspace(step);
            reply = aborted.reply();
        }
        recordOutcome(command, workspace, reply, earlierReply != null, startNanos, step);
    }

    /// Returns the reply of an earlier attempt that ran in this term and was not logged, or null if there is none. That
    /// reply must stand, because later commands of the connection may have run since.
    private @Nullable Reply earlierReplyTo(AttemptId id) {
        return safeguards.has(Safeguard.RUN_ONCE_PER_TERM) ? seenCommands.unloggedReply(id, term) : null;
    }

    /// Passes an operation to the class that implements it, and returns the reply.
    private Reply dispatch(ArrivedCommand arrived, NewestKeys state, Workspace workspace) {
        Submit submit = arrived.submit();
        Blocked continuedWait = submit.waiter() == null
                ? null
                : waitQueues.findIfBehindOthers(submit.attemptId().caller().node(), submit.waiter());
        if (continuedWait != null) {
            // The retry of a blocking command must not overtake the clients that are being woken.
            workspace.block(continuedWait);
            return Replies.NULL_ARRAY;
        }
        Client client = submit.client();
        return switch (submit.operation()) {
            case GroupOperation.Command(var command) -> engine.runOrAbortIfUnknown(command, workspace, client);
            case GroupOperation.Transaction transaction -> executeTransaction(transaction, workspace, client);
            case GroupOperation.Watch(var command) ->
                versions.watch(command, client.database(), workspace, () -> indexToAwait(workspace));
            case TransactionStep step ->
                participant.execute(step, workspace, new ParticipantContext(state, workspace, client));
            case FlushStep step -> flushes.execute(step, workspace, state, state.step);
            case GroupOperation.Walk walk -> {
                checkReservedKeys(workspace);
                yield KeyPages.answer(walk, rows, workspace);
            }
            case GroupOperation.Barrier _ -> {
                // The commit index is not enough: clients can know of commits that this leader has yet to learn of.
                dependOn(safeguards.has(Safeguard.BARRIER_COVERS_LOG) ? raft.lastIndex() : 0);
                yield Replies.OK;
            }
            case GroupOperation.Cut(var command) -> {
                dependOn(locks.lastIndex());
                yield cuts.execute(command, arrived.sequence(), workspace, state.step.now());
            }
            case CrossGroup _ -> throw new InvariantViolation("only a coordinator accepts commands for several groups");
        };
    }

    /// Executes the commands of an `EXEC`. Returns nil instead if a watched key has changed.
    private Reply executeTransaction(GroupOperation.Transaction transaction, Workspace workspace, Client client) {
        for (Watched watched : transaction.watched()) {
            if (versions.hasChanged(watched, workspace)) {
                return Replies.NULL_ARRAY;
            }
        }
        return engine.runAll(transaction.commands(), workspace, client);
    }

    /// Checks the keys that a command has used against the locks of transactions across groups.
    ///
    /// @throws KeyLocked if the command has to wait
    private void checkLocks(ArrivedCommand command, NewestKeys state, Workspace workspace) {
        GroupOperation operation = command.submit().operation();
        if (operation instanceof TransactionStep && !(operation instanceof TransactionStep.Unlocked)) {
            // The participant has checked the locks itself, so the reply depends on the state of the lock table.
            dependOn(locks.lastIndex());
        } else if (state.readKeys != null) {
            locks.check(state.readKeys.keySet(), workspace.changes().keySet());
            if (state.hasListedKeys || operation instanceof GroupOperation.Walk) {
                locks.checkListing(command.sequence());
            }
        }
    }

    /// Aborts a listing while an uncommitted entry changes a key of a namespace that is being added or is changing its
    /// protocol. Such a change is preceded by a search for the namespace's keys. A listing shows only committed
    /// rows, so the search would miss a write that commits later.
    private void checkReservedKeys(Workspace workspace) {
        if (safeguards.has(Safeguard.SEARCH_AFTER_WRITES)
                && uncommittedItems.keySet().stream().anyMatch(workspace.environment()::isReserved)) {
            throw new Aborted("TRYAGAIN", "writes to a namespace that is being changed are not committed yet");
        }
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
        } else if (mayLogEarlierReplies(submit)) {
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

    /// Returns whether the unlogged replies of a command's predecessors are small enough to be logged with it.
    private boolean mayLogEarlierReplies(Submit submit) {
        return seenCommands.unloggedBytes(submit.attemptId().caller(), submit.after(), term) <= EARLIER_REPLY_BYTES_MAX;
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
        addChanges(workspace, index, writer, index);
        addReplies(submit, reply, index);

        long bytes = workspace.changedBytes() + Replies.estimateBytes(reply);
        step.addBatchBytes(bytes);
        batchBytes += bytes;
        if (batchBytes > BATCH_BYTES) {
            endBatch(step);
        }
    }

    /// Queues the reply of a command that is not logged.
    private void recordRead(ArrivedCommand command, Workspace workspace, Reply reply, long startNanos, GroupStep step) {
        workspace.lookups().report();
        seenCommands.recordExecution(command.submit().attemptId(), term, reply, false);
        replies.addRead(new Pending(command, reply, startNanos, step), readIndex, step);
    }

    /// Adds the changes of a workspace to the open batch and to the newest state.
    ///
    /// @param index the index of the entry that the open batch becomes
    /// @param writer the `NOLOOP` connection that made the changes, or 0. See [NoLoopWriters]
    /// @param writeIndex see [DeletedKeys#add]
    private void addChanges(Workspace workspace, long index, long writer, long writeIndex) {
        if (isBatchEmpty()) {
            batchIndex = index;
        }
        sizes.add(workspace, this::readNewestItem);
        versions.recordChanges(workspace);
        workspace.changes().forEach((key, item) -> addChange(key, item, index, writer, writeIndex));
        batchNotices.addAll(workspace.notices());
        workspace.lookups().report();
    }

    private void addChange(Key key, @Nullable Item item, long index, long writer, long writeIndex) {
        int sizeBefore = batchChanges.size();
        batchChanges.put(key, item);
        // The map has grown only if this is the batch's first change of the key.
        writers.recordWrite(key, writer, batchChanges.size() > sizeBefore);
        UncommittedItem previous = uncommittedItems.put(key, new UncommittedItem(item, index));
        if (previous != null && previous.index() < index) {
            patchWriter.setUncommittedBase(key, previous.item(), previous.index());
        }
        waitQueues.onKeyChanged(key);
        locks.onRowChanged(key, item, index);
        if (item == null && !HiddenKeys.isHidden(key)) {
            versions.recordDeletion(key, index, writeIndex);
        }
    }

    /// Adds the reply of a command to the open batch, together with the unlogged replies of its predecessors.
    private void addReplies(Submit submit, Reply reply, long index) {
        AttemptId id = submit.attemptId();
        seenCommands.recordExecution(id, term, reply, true);
        if (safeguards.has(Safeguard.LOG_EARLIER_ANSWERS)) {
            seenCommands
                    .takeUnlogged(id.caller(), submit.floor(), submit.after(), term)
                    .forEach(earlier -> addResult(earlier, index));
        }
        if (safeguards.has(Safeguard.REMEMBER_RESULTS)) {
            addResult(new Result(id.caller(), id.number(), submit.floor(), reply), index);
        }
    }

    private void addResult(Result result, long index) {
        batchResults.add(result);
        loggedReplies.add(result, index);
    }

    // Step 5: replicate the batch.

    /// Ends the open batch. Appends its changes to the log, starts the confirmation of its reads, and wakes the blocked
    /// clients that can now be served. Then sends the new entry and the confirmation round to the followers.
    public void endBatch(GroupStep step) {
        if (sizes.hasChanged()) {
            addChange(HiddenKeys.SIZES, sizes.takeRow(), batchIndex, 0, batchIndex);
        }
        if (!isBatchEmpty()) {
            appendBatch(step);
        }
        replies.endBatch(step);
        waitQueues.wake(_ -> openWorkspace(true, settings.changeBytesMax(), step), step.now(), step::send);
        raft.flush(step);
    }

    private boolean isBatchEmpty() {
        return batchChanges.isEmpty() && batchResults.isEmpty();
    }

    /// Appends the open batch to the log as one entry, and opens an empty batch.
    private void appendBatch(GroupStep step) {
        wallMillis = groupTime(step);
        Change change = new Change(wallMillis, batchChanges, batchResults, batchNotices);
        long index = raft.append(patchWriter.encode(change), step);
        Invariant.check(index == batchIndex, "no other entry may be appended while a batch is open");
        uncommittedEntries.put(index, change);
        writers.endBatch(index);

        batchChanges = new LinkedHashMap<>();
        batchResults = new ArrayList<>();
        batchNotices = new ArrayList<>();
        batchBytes = 0;
    }

    // Step 6: the entry is committed.

    /// Returns the payload of an entry that has just been committed, and announces its notices to the subscribers.
    public Change takeCommitted(LogEntry entry, GroupStep step) {
        isResumeDue |= entry.index() <= lastAwaitedIndex;
        Change cached = uncommittedEntries.remove(entry.index());
        if (cached != null) {
            rows.prefetch(cached.items().keySet());
        }
        Change change = cached != null ? cached : patchReader.decode(entry);
        if (!change.notices().isEmpty() && (entry.term() == term || isRecent(change, step))) {
            step.announce(new GroupMessage.Announced(entry.index(), entry.term(), change.notices()));
        }
        return change;
    }

    private boolean isRecent(Change change, GroupStep step) {
        return Math.abs(groupTime(step) - change.wallMillis()) < NOTICE_AGE_MILLIS_MAX;
    }

    /// Returns the `NOLOOP` connection that alone changed each key of a committed entry, see [NoLoopWriters#take].
    public Map<Key, Long> takeWriters(long index) {
        return writers.take(index);
    }

    /// Records that the committed rows now include the change of a key by the entry at `index`. The key leaves the
    /// overlay, unless a later entry changes it again.
    public void noteCommitted(Key key, @Nullable Item item, long index) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest != null && latest.index() == index) {
            uncommittedItems.remove(key);
        }
        snapshots.onKeyChanged(key);
        evictions.onCommitted(key, item);
    }

    // Step 7: reply.

    /// Sends the replies and the snapshot pages that have become due.
    ///
    /// @param applied the index of the last entry that the committed rows include
    /// @param committedMillis the group's time as of that entry
    /// @param results the logged replies as of that entry
    public void sendDue(long applied, long committedMillis, ResultMemory results, GroupStep step) {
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
        cuts.releaseAll();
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
            case HeldCommands.Locked(var holder, var caller, var deadlineNanos) ->
                locks.holdsLocks(holder) && mayWaitForLock(caller, deadlineNanos, step);
        };
    }

    /// Returns whether a command may wait, or keep waiting, for a lock. While it waits, its caller cannot raise its
    /// floor, and so cannot confirm the replies to later commands. The wait therefore ends early if those replies
    /// exceed their limit.
    private boolean mayWaitForLock(Caller caller, long deadlineNanos, GroupStep step) {
        return !step.now().hasReached(deadlineNanos) && isWithinReplyLimit(caller);
    }

    private static long lockDeadlineOf(ArrivedCommand command) {
        return command.arrivedNanos() + LOCK_WAIT_NANOS;
    }

    // Background work.

    /// Returns whether [#checkTimeouts] or [#endBatch] will have work to do after some time, even without new commands.
    public boolean needsTicks() {
        return waitQueues.needsTicks()
                || locks.needsTicks()
                || cuts.needsTicks()
                || !flushes.isIdle()
                || (isResumeDue && !heldCommands.isEmpty());
    }

    /// Reports transactions that stay open for too long, and drops expired cuts and flushes. Then continues the
    /// commands whose locks are free or whose wait has timed out.
    public void checkTimeouts(GroupStep step) {
        locks.reportOverdue(Objects.requireNonNull(raft.leader()), step);
        cuts.expire(step.now());
        flushes.expire(step.now());
        resumeUnlocked(step);
    }

    /// Returns whether a round of expiry may start. The previous round must be committed first, because the search for
    /// expired keys reads the committed rows and would find the same keys again.
    public boolean mayExpire(GroupStep step) {
        return raft.commitIndex() >= expiryIndex && !raft.isHandingOver(step);
    }

    /// Deletes expired keys, usually as many as fit into one entry. Skips locked keys.
    ///
    /// @param candidates keys that have expired according to the committed rows
    /// @param owedCount the number of candidates that should be deleted now to keep up with clients. For long keys
    ///     that can take up to [#EXPIRY_ENTRIES_MAX] entries
    public void expire(List<Key> candidates, int owedCount, GroupStep step) {
        int rowsMax = Math.max(EXPIRED_ROWS_MAX, 2 * candidates.size());
        int next = 0;
        int entryCount = 0;
        boolean hasOnlyDeletedKeys;
        do {
            Workspace workspace = openWorkspace(true, Long.MAX_VALUE, step);
            int first = next;
            while (next < candidates.size()
                    && workspace.changes().size() < rowsMax
                    && workspace.changedBytes() < BATCH_BYTES) {
                Key key = candidates.get(next++);
                if (locks.holderOf(List.of(key)) == null) {
                    // The lookup deletes the key if it has also expired in the newest state.
                    workspace.has(key);
                }
            }
            // One key can change many pages, so further entries of that kind could make the step very long.
            hasOnlyDeletedKeys = workspace.changes().size() <= next - first
                    && workspace.changes().values().stream().allMatch(Objects::isNull);
            long index = raft.lastIndex() + 1;
            addChanges(workspace, index, 0, index);
            endBatch(step);
            entryCount++;
        } while (next < Math.min(owedCount, candidates.size())
                && hasOnlyDeletedKeys
                && entryCount < EXPIRY_ENTRIES_MAX
                && step.mayWrite());
        expiryIndex = raft.lastIndex();
    }

    /// Returns whether a step of counting or eviction is due. The previous step must be committed first, because the
    /// excess over a limit follows the committed sizes.
    public boolean hasWorkForLimits(GroupStep step) {
        return (evictions.isDue(step.now().nanos()) || sizes.needsScan())
                && raft.commitIndex() >= limitsIndex
                && raft.isReady()
                && !raft.isHandingOver(step);
    }

    /// Runs the step that [#hasWorkForLimits] has found due, and ends the batch.
    public void keepLimits(GroupStep step) {
        NewestKeys state = new NewestKeys(true, step);
        Workspace workspace = openWorkspace(state, groupTime(step), Long.MAX_VALUE);
        long index = raft.lastIndex() + 1;
        long writeIndex = index;
        if (evictions.isDue(step.now().nanos()) && (!sizes.needsScan() || random.nextBoolean())) {
            // After a recovery, the index of a row can be beyond the log.
            writeIndex = Math.min(evictions.evict(workspace, step), raft.lastIndex());
        } else if (sizes.needsScan()) {
            sizes.scan(state, workspace, COUNTED_ROWS_PER_STEP_ROW * step.stepRows());
        }
        addChanges(workspace, index, 0, writeIndex);
        endBatch(step);
        limitsIndex = raft.lastIndex();
    }

    /// See [Evictions#exhaustedDatabases].
    public int exhaustedDatabases() {
        return evictions.exhaustedDatabases();
    }

    /// Handles another replica's request for a snapshot page.
    public void handleSnapshotRequest(NodeId from, AskRows request, GroupStep step) {
        // The sender may append an entry, but the open batch has reserved the next log index.
        endBatch(step);
        snapshots.ask(from, request, step);
    }

    // The newest state, as commands see it.

    private NewestKeys newestKeysFor(GroupOperation operation, boolean readsDisk, GroupStep step) {
        NewestKeys state = new NewestKeys(readsDisk, step);
        if (operation instanceof TransactionStep.Read) {
            // This step validates the keys that it has read, so it needs them even if no key is locked.
            state.readKeys = new LinkedHashMap<>();
        }
        return state;
    }

    private Workspace openWorkspace(NewestKeys state, long millis, long bytesMax) {
        return new Workspace(state, millis, settings.environment(), random, bytesMax);
    }

    private Workspace openWorkspace(boolean readsDisk, long bytesMax, GroupStep step) {
        return openWorkspace(new NewestKeys(readsDisk, step), groupTime(step), bytesMax);
    }

    /// Returns a workspace without changes, which replaces that of an aborted command.
    private Workspace emptyWorkspace(GroupStep step) {
        return openWorkspace(false, 0, step);
    }

    /// Returns the time at which an operation runs. If a coordinator has chosen the time, the group's time advances to
    /// it. Otherwise the next transaction could run at a time before the expiry of a key that this one has deleted.
    private long timeFor(GroupOperation operation, GroupStep step) {
        long chosenMillis = operation instanceof TransactionStep transactionStep
                ? transactionStep.wallMillis()
                : TransactionStep.UNTIMED;
        if (chosenMillis == TransactionStep.UNTIMED) {
            return groupTime(step);
        }
        if (safeguards.has(Safeguard.ADOPT_TRANSACTION_TIME)) {
            wallMillis = Math.max(wallMillis, chosenMillis);
        }
        return chosenMillis;
    }

    private long groupTime(GroupStep step) {
        return LogTime.now(wallMillis, step.now().wallMillis(), settings.environment());
    }

    /// Delays the reply of the running command until the entry at `index` is committed.
    private void dependOn(long index) {
        readIndex = Math.max(readIndex, index);
    }

    /// Returns a log index that includes everything that the running command has read or changed, and delays the reply
    /// until that index is committed. An uncommitted index must not reach the caller, because the next leader could
    /// use it for other changes.
    private long indexToAwait(Workspace workspace) {
        // A command with changes depends on the open batch, whose index follows the last one in the log.
        readIndex = workspace.changes().isEmpty() ? Math.max(readIndex, versions.baseIndex()) : raft.lastIndex() + 1;
        return readIndex;
    }

    /// Returns the committed row of a key, or null if there is none.
    ///
    /// @param readsDisk whether to wait for the disk here, instead of throwing [RowOnDisk]
    private @Nullable Row committedRowOf(Key key, boolean readsDisk) {
        return readsDisk ? rows.findAndCache(key) : rows.findInMemory(key);
    }

    /// Returns whether a stored row is newer than the commit index. The overlay lacks its key if the patches that led
    /// to it were skipped, but a reply must still name an index that includes the row.
    private boolean isAheadOfLog(Row row) {
        return row.index() > raft.commitIndex() && safeguards.has(Safeguard.READ_AWAITS_SKIPPED_PATCH);
    }

    /// Returns the index of the entry that wrote a key's newest row, or [KeyVersions#NO_ROW] if the key has no row.
    private long rowIndexOf(Key key) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest != null) {
            return latest.item() == null ? KeyVersions.NO_ROW : latest.index();
        }
        Row row = committedRowOf(key, true);
        return row == null ? KeyVersions.NO_ROW : row.index();
    }

    /// Freezes the newest state for a backup. The reply of the running command waits until all of it is committed.
    private FrozenRows freezeNewest() {
        FrozenRows frozen = rows.freeze();
        uncommittedItems.forEach((key, latest) -> {
            frozen.change(key, latest.item());
            dependOn(latest.index());
        });
        return frozen;
    }

    /// One command's view of the newest state: the committed rows, overlaid with the uncommitted changes. It records
    /// what the command reads, which decides how long the reply waits and which locks are checked.
    private final class NewestKeys implements StoredKeys, Flushes.Leader {
        private final GroupStep step;

        /// Whether to wait for the disk, instead of throwing [RowOnDisk].
        private boolean readsDisk;

        private long foundRows;

        /// Whether `startNanos` is set. Short commands never read the clock, so the running time counts from the first
        /// call of [#checkTime].
        private boolean hasStartTime;

        private long startNanos;

        /// The keys that were read, and whether each existed. Null if they are not needed, because no key is locked.
        private @Nullable Map<Key, Boolean> readKeys;

        private boolean isAcrossGroups;
        private boolean hasListedKeys;

        // The first key that the command has found, and its item. For most commands, only this key has a size.
        private @Nullable Key firstKey;
        private @Nullable Item firstItem;

        private NewestKeys(boolean readsDisk, GroupStep step) {
            this.readsDisk = readsDisk;
            this.step = step;
            this.readKeys = locks.isIdle() ? null : new LinkedHashMap<>();
        }

        @Override
        public @Nullable Item find(Key key) {
            readsDisk |= ++foundRows > RESTARTABLE_ROWS_MAX;
            Item item = newestItemOf(key);
            if (readKeys != null) {
                readKeys.put(key, item != null);
            }
            if (firstKey == null) {
                firstKey = key;
                firstItem = item;
            }
            return item;
        }

        /// Returns the item that a change of the command replaces. Unlike [#find], this does not count as a read.
        private @Nullable Item replacedItemOf(Key key) {
            if (firstKey != null && firstKey.equals(key)) {
                return firstItem;
            } else if (readsDisk || uncommittedItems.containsKey(key)) {
                return readNewestItem(key);
            }
            Row row = rows.findReplaced(key);
            return row == null ? null : row.item();
        }

        private @Nullable Item newestItemOf(Key key) {
            UncommittedItem latest = uncommittedItems.get(key);
            if (latest != null) {
                dependOn(latest.index());
                return latest.item();
            }
            Row row = committedRowOf(key, readsDisk);
            if (row != null && isAheadOfLog(row)) {
                // The row is from an unfinished snapshot transfer. After a recovery, its index can be beyond the log.
                dependOn(Math.min(row.index(), inheritedIndex));
            }
            return row == null ? null : row.item();
        }

        @Override
        public NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int limit) {
            if (isAcrossGroups) {
                return StoredKeys.super.pageAfter(databases, key, limit);
            }
            hasListedKeys = true;
            NavigableMap<Key, @Nullable Item> page = new TreeMap<>();
            // Read from disk directly. Otherwise the command would restart for every page.
            for (KeyedRow stored : rows.readPage(new WantedRows(key, limit, databases))) {
                page.put(stored.key(), stored.row().item());
            }
            // Overlay the uncommitted changes that fall into the key range of this page.
            Key lastKey = page.isEmpty() ? null : page.lastKey();
            for (Key changedKey : uncommittedItems.keySet()) {
                if (changedKey.isInAnyOf(databases)
                        && changedKey.compareTo(key) > 0
                        && (lastKey == null || changedKey.compareTo(lastKey) <= 0)) {
                    page.put(changedKey, newestItemOf(changedKey));
                }
            }
            return page;
        }

        @Override
        public boolean writesSinglePages() {
            return true;
        }

        /// A command that reuses pages does not look them up. Its reply still waits for them, because it looks up the
        /// root, which every change of a page has rewritten.
        @Override
        public @Nullable OpenTrees openTrees() {
            return readKeys == null ? step.openTrees() : null;
        }

        @Override
        public boolean mayHavePages(Key key) {
            UncommittedItem latest = uncommittedItems.get(key);
            if (latest == null) {
                return rows.mayHavePages(key);
            }
            Item item = latest.item();
            return item != null && item.content().hasPages();
        }

        @Override
        public void checkTime() {
            long nanos = step.runningNanos();
            if (!hasStartTime) {
                hasStartTime = true;
                startNanos = nanos;
            }
            long millis = (nanos - startNanos) / NANOS_PER_MILLI;
            readsDisk |= millis >= RESTARTABLE_MILLIS_MAX;
            if (millis > settings.runMillisMax()) {
                throw Aborted.timeLimitExceeded(settings.runMillisMax());
            }
        }

        @Override
        public boolean isAcrossGroups() {
            return isAcrossGroups;
        }

        @Override
        public boolean isFlushed(Key key) {
            return !flushes.isIdle()
                    && !HiddenKeys.isHidden(key)
                    && safeguards.has(Safeguard.FLUSH_HIDES_OLD_KEYS)
                    && flushes.isOld(key, rowIndexOf(key));
        }

        @Override
        public long lastIndex() {
            readIndex = raft.lastIndex();
            return readIndex;
        }

        @Override
        public boolean isSuperseded(Key key) {
            UncommittedItem latest = uncommittedItems.get(key);
            dependOn(latest == null ? 0 : latest.index());
            return latest != null;
        }
    }

    /// The leader as the [Participant] sees it during one step of a transaction across groups.
    private final class ParticipantContext implements Participant.Leader {
        private final NewestKeys stepState;
        private final Workspace stepWorkspace;
        private final Client client;

        private ParticipantContext(NewestKeys stepState, Workspace stepWorkspace, Client client) {
            this.stepState = stepState;
            this.stepWorkspace = stepWorkspace;
            this.client = client;
        }

        @Override
        public Participant.DryRun openDryRun(long millis) {
            NewestKeys state = new NewestKeys(stepState.readsDisk, stepState.step);
            Map<Key, Boolean> readKeys = new LinkedHashMap<>();
            state.readKeys = readKeys;
            state.isAcrossGroups = true;
            // The entry of a vote holds the changes, the locked keys and the reply, so each may use a third of it.
            long bytesMax = Math.min(StagedChanges.BYTES_MAX, settings.changeBytesMax() / 3);
            return new Participant.DryRun(openWorkspace(state, millis, bytesMax), readKeys);
        }

        @Override
        public long committedIndex() {
            return indexToAwait(stepWorkspace);
        }

        @Override
        public long lastIndex() {
            return raft.lastIndex();
        }

        @Override
        public boolean isUnchangedSince(long index, Key key) {
            return versions.isUnchangedSince(index, key) && !stepState.isFlushed(key);
        }

        @Override
        public @Nullable Set<Key> readKeys() {
            return stepState.hasListedKeys || stepState.readKeys == null ? null : stepState.readKeys.keySet();
        }

        @Override
        public boolean isFlushing() {
            return flushes.isBlockingTransactions();
        }

        @Override
        public Reply execute(GroupOperation.Transaction commands, Workspace workspace) {
            return executeTransaction(commands, workspace, client);
        }
    }
}
