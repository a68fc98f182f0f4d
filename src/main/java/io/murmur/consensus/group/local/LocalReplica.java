package io.murmur.consensus.group.local;

import io.murmur.consensus.group.caller.ReadBasis;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.leader.LogTime;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.patch.PatchReader;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.FunctionsVersion;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Executes reads on the committed rows of one replica, whether it leads or follows. `GroupReplica` owns it, and
/// reports each change of the rows. Used only on the shard's thread.
///
/// ## Whole rows
///
/// The rows are *whole* if they are the group's state at the applied index. A snapshot transfer breaks this, because
/// it writes newer rows among older ones. Those rows stay if the transfer is abandoned, and even survive a restart.
/// The rows are whole again when the replica has caught up with the leader of a later term, or when it completes a
/// transfer from a leader that has committed an entry. An earlier snapshot can be older than the rows that were left.
/// After a start, the replica must also catch up with a leader, because its checkpoint may lack applied entries.
public final class LocalReplica {
    /// The size of the log entries whose keys a follower searches for each read of a run.
    private static final int SEARCHED_BYTES_PER_READ = 256;

    private static final int ENTRY_OVERHEAD_BYTES = 64;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The running time after which a command reads from disk directly, because a restart would waste too much work.
    private static final int RESTARTABLE_MILLIS_MAX = 10;

    /// The result of an attempt to execute a read.
    public sealed interface Result {
        record Answered(Reply reply) implements Result {}

        record NeedsLeader(ReadOutcome reason) implements Result {}

        record NeedsRows(WantedRows wanted) implements Result {}
    }

    /// What a read does with a key that has a prepared change or seems to have expired, and with other effects.
    public enum Strictness {
        /// The leader answers in all these cases.
        STRICT,
        /// The read ignores prepared changes, and does not see expired keys. The leader answers if the command has
        /// other effects, such as storing a script.
        STALE,
        /// Like [#STALE], but the other effects are dropped, because no leader can be reached.
        CUT_OFF
    }

    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final Safeguards safeguards;
    private final RandomGenerator random;

    private long appliedIndex;
    private long wallMillis;
    private boolean areRowsWhole;

    /// The last term whose entries the rows may include before they are applied, or 0.
    private long pageTerm;

    /// The open transactions in the committed rows. Null until a read needs them, so that a replica without local
    /// reads pays nothing.
    private @Nullable LockTable locks;

    /// @param pageTerm the `PatchReader.pageTerm` that was stored with `rows`
    public LocalReplica(
            RaftReplica raft, Engine engine, Rows rows, long pageTerm, GroupSettings settings, RandomGenerator random) {
        this.pageTerm = pageTerm;
        this.raft = raft;
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.safeguards = settings.safeguards();
        this.random = random;
    }

    /// Records that the committed entry at `index` has changed a row.
    public void onRowChanged(Key key, @Nullable Item item, long index) {
        if (locks != null) {
            locks.onRowChanged(key, item, index);
            locks.onApplied(index);
        }
    }

    /// Records that a snapshot page has changed the rows.
    ///
    /// @param newPageTerm the last term whose entries the rows may now include before they are applied, or 0
    public void onSnapshotPage(long newPageTerm) {
        areRowsWhole = newPageTerm == 0;
        pageTerm = newPageTerm;
        locks = null;
    }

    /// Records that the rows include all entries up to `index`.
    ///
    /// @param millis the group's time as of that entry
    public void onApplied(long index, long millis) {
        appliedIndex = index;
        wallMillis = millis;
        areRowsWhole = areRowsWhole || (raft.term() > pageTerm && index >= raft.commitIndex() && raft.isUpToDate());
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    @Nullable
    NodeId leader() {
        return raft.leader();
    }

    /// Returns whether reads may use the rows.
    public boolean isUsable() {
        return (areRowsWhole && raft.isMember() && !raft.needsSnapshot() && !raft.hasWrongRows())
                || !safeguards.has(Safeguard.LOCAL_READ_NEEDS_WHOLE_ROWS);
    }

    /// Executes a command, and discards its changes.
    ///
    /// @param readsDisk whether to wait for the disk here, instead of returning [Result.NeedsRows]
    /// @param clock the monotonic time, which advances while the command runs
    Result execute(
            Request command, Client client, Strictness strictness, boolean readsDisk, Now now, LongSupplier clock) {
        CommittedKeys keys = new CommittedKeys(strictness == Strictness.STRICT ? locks(now) : null, readsDisk, clock);
        Workspace workspace = newWorkspace(keys, now);
        Reply reply;
        try {
            reply = engine.runOrAbortIfUnknown(command, workspace, client);
            workspace.checkReplyLimit(Replies.estimateBytes(reply));
        } catch (RowOnDisk missing) {
            return new Result.NeedsRows(missing.wanted());
        } catch (CommandDefect defect) {
            reply = defect.reply();
        } catch (Aborted aborted) {
            reply = aborted.reply();
        }
        ReadOutcome outcome = outcomeOf(keys, workspace, reply, strictness);
        if (outcome != ReadOutcome.LOCAL) {
            return new Result.NeedsLeader(outcome);
        }
        // The leader counts an expired key when it deletes the key.
        workspace.lookups().reportHitsAndMisses();
        return new Result.Answered(reply);
    }

    /// Executes a run of linearizable reads on a follower, and sets its [ReadBasis].
    ///
    /// @return false if the reads have to be sent to the leader. The attempt then had no effect
    public boolean executeRun(ReadRun run, Now now, LongSupplier clock) {
        if (!settings.environment().hasReadIndex()
                || !isUsable()
                || !isCheapToSearch(appliedIndex, raft.lastIndex(), run.size())) {
            return false;
        }
        long startNanos = clock.getAsLong();
        rows.prefetch(run.keys());
        CommittedKeys keys = new CommittedKeys(locks(now), false, clock);
        List<Key> readKeys = keys.trackReadKeys();
        Workspace workspace = newWorkspace(keys, now);
        try {
            if (!run.execute(engine, workspace, startNanos, clock)
                    || outcomeOf(keys, workspace, Replies.OK, Strictness.STRICT) != ReadOutcome.LOCAL) {
                return false;
            }
        } catch (RowOnDisk | Aborted | CommandDefect _) {
            // The leader has the row, or reports the error.
            return false;
        }
        run.setBasis(new ReadBasis(raft.term(), appliedIndex, readKeys, workspace.validUntilMillis()));
        // A reply such as that of TTL depends on the exact time, which is the leader's.
        return workspace.validUntilMillis() > workspace.untrackedMillis();
    }

    /// Returns whether the entries after `fromIndex` up to `toIndex` are in memory, and searching their keys costs less
    /// than sending the reads to the leader.
    private boolean isCheapToSearch(long fromIndex, long toIndex, int readCount) {
        if (fromIndex < toIndex && fromIndex < raft.baseIndex()) {
            return false;
        }
        long bytesLeft = (long) SEARCHED_BYTES_PER_READ * readCount;
        for (long index = fromIndex + 1; index <= toIndex && bytesLeft >= 0; index++) {
            bytesLeft -= ENTRY_OVERHEAD_BYTES + raft.entry(index).payload().length();
        }
        return bytesLeft >= 0;
    }

    /// Returns whether the rows of `basis` are the same at a read index from the leader of its term. Returns false if
    /// this replica cannot tell.
    public boolean isUnchangedUpTo(long index, ReadBasis basis) {
        if (!safeguards.has(Safeguard.FOLLOWER_RUN_CHECKS_LOG)) {
            return true;
        }
        // A read index names an entry of the leader's own term. If this log has it, the earlier entries match too.
        boolean hasLog = isUsable()
                && raft.term() == basis.term()
                && index >= Math.max(basis.index(), raft.baseIndex())
                && index <= raft.lastIndex()
                && raft.termAt(index) == basis.term();
        // The entries may have grown since the run was executed.
        if (!hasLog || !isCheapToSearch(basis.index(), index, 2 * basis.keys().size())) {
            return false;
        }
        for (long next = basis.index() + 1; next <= index; next++) {
            if (mayChange(PatchReader.keysOf(raft.entry(next)), basis.keys())) {
                return false;
            }
        }
        return true;
    }

    /// The row of a transaction may hold a prepared change of any key.
    private static boolean mayChange(Set<Key> changed, List<Key> read) {
        for (Key key : changed) {
            if (key.isInAnyOf(HiddenKeys.TRANSACTION_DATABASES)) {
                return true;
            }
        }
        for (Key key : read) {
            if (changed.contains(key)) {
                return true;
            }
        }
        return false;
    }

    private Workspace newWorkspace(CommittedKeys keys, Now now) {
        long millis = LogTime.now(wallMillis, now.wallMillis(), settings.environment());
        return new Workspace(keys, millis, settings.environment(), random, settings.changeBytesMax());
    }

    private ReadOutcome outcomeOf(CommittedKeys keys, Workspace workspace, Reply reply, Strictness strictness) {
        boolean hasExpired = workspace.lookups().hasExpired();
        boolean lacksScript = reply instanceof Reply.Failure failure
                && (failure.code().equals("NOSCRIPT") || failure.equals(FunctionsVersion.OUTDATED));
        boolean hasEffects = workspace.changedBytes() != 0 && !hasExpired && strictness != Strictness.CUT_OFF;
        if (keys.hasReadPrepared && safeguards.has(Safeguard.LOCAL_READ_AVOIDS_PREPARED)) {
            // The transaction's client may already know that it has committed.
            return ReadOutcome.UNSETTLED;
        } else if (hasExpired
                && strictness == Strictness.STRICT
                && safeguards.has(Safeguard.LOCAL_READ_AVOIDS_EXPIRED)) {
            // The leader may have extended the key's life, or have an earlier time.
            return ReadOutcome.UNSETTLED;
        }
        return keys.hasListed || lacksScript || hasEffects || workspace.takeBlocked() != null
                ? ReadOutcome.COMMAND
                : ReadOutcome.LOCAL;
    }

    private LockTable locks(Now now) {
        if (locks == null) {
            LockTable loaded = new LockTable(safeguards, now);
            if (settings.environment().mayShareTransactions()) {
                loaded.load(rows);
            }
            locks = loaded;
        }
        return locks;
    }

    /// One command's view of the committed rows.
    private final class CommittedKeys implements StoredKeys {
        /// The transactions whose prepared changes the command must not miss, or null if it may.
        private final @Nullable LockTable transactions;

        private final LongSupplier clock;
        private final long startNanos;
        private boolean readsDisk;
        private boolean hasReadPrepared;
        private boolean hasListed;

        /// Null unless the keys are tracked.
        private @Nullable List<Key> readKeys;

        private CommittedKeys(@Nullable LockTable transactions, boolean readsDisk, LongSupplier clock) {
            this.transactions = transactions;
            this.readsDisk = readsDisk;
            this.clock = clock;
            this.startNanos = clock.getAsLong();
        }

        /// Returns the list that receives the keys that are read from now on.
        List<Key> trackReadKeys() {
            readKeys = new ArrayList<>();
            return readKeys;
        }

        @Override
        public @Nullable Item find(Key key) {
            if (readKeys != null) {
                readKeys.add(key);
            }
            hasReadPrepared |= transactions != null && transactions.hasPreparedChange(key);
            Row row = readsDisk ? rows.find(key) : rows.findInMemory(key);
            return row == null ? null : row.item();
        }

        /// Ends the listing at once. The leader has to execute the command.
        @Override
        public NavigableMap<Key, @Nullable Item> pageAfter(int databaseMask, Key key, int limit) {
            hasListed = true;
            return new TreeMap<>();
        }

        @Override
        public void checkTime() {
            long millis = (clock.getAsLong() - startNanos) / NANOS_PER_MILLI;
            readsDisk |= millis >= RESTARTABLE_MILLIS_MAX;
            if (millis > settings.runMillisMax()) {
                throw Aborted.timeLimitExceeded(settings.runMillisMax());
            }
        }
    }
}
