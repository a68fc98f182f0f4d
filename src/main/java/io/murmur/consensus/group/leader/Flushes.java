package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.locks.KeyLocked;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.locks.Participation;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Tracks the `FLUSHDB` and `FLUSHALL` commands that are running in a group, and executes each [FlushStep]. Each
/// [LeaderTerm] has one instance. Not thread-safe.
///
/// A flush deletes its keys page by page, while other commands run. `RENAME` or `LMOVE` could move old data to a page
/// that the flush has already passed. So the flush first records the last index of the log. A row that was written up
/// to that index is *old*, and a command that looks it up deletes it, as if it had expired. Newer rows therefore
/// contain no old data, and the flush keeps them.
///
/// This state is only in memory. After a change of leader, the client's node starts the flush again.
final class Flushes {

    /// The longest time for which a flush blocks transactions. The limit matters if the node that runs the flush
    /// fails.
    private static final int HOLD_MILLIS_MAX = 3_000;

    /// A flush is abandoned if its next step does not arrive within this time.
    private static final int IDLE_TIMEOUT_MILLIS = 60_000;

    private static final int FLUSHES_MAX = 1_024;

    /// The rows of a page for each row of [GroupStep#stepRows]. A flush reads its rows in sequence, which costs much
    /// less than the lookups of expiry.
    private static final int PAGE_ROWS_PER_STEP_ROW = 2;

    private static final int PAGE_BYTES = 256 << 10;
    private static final long UNMARKED = -1;

    /// The leader's log as a step sees it. Calling either method delays the step's reply until the entries that the
    /// result depends on are committed.
    interface Leader {
        /// Returns the index of the last entry in the log.
        long lastIndex();

        /// Returns whether an uncommitted entry changes the key.
        boolean isSuperseded(Key key);
    }

    private static final class Flush {
        private final int databases;
        /// The log index up to which rows are old, or [Flushes#UNMARKED] before [FlushStep.Kind#MARK].
        private long oldIndex = UNMARKED;
        private boolean blocksTransactions;
        private long expiryNanos;

        private Flush(int databases, long expiryNanos) {
            this.databases = databases;
            this.expiryNanos = expiryNanos;
        }
    }

    private final RaftReplica raft;
    private final Rows rows;
    private final LockTable locks;

    /// The running flushes by token.
    private final Map<Long, Flush> flushes = new LinkedHashMap<>();

    Flushes(RaftReplica raft, Rows rows, LockTable locks) {
        this.raft = raft;
        this.rows = rows;
        this.locks = locks;
    }

    boolean isIdle() {
        return flushes.isEmpty();
    }

    /// Returns whether a flush currently blocks new transactions across groups.
    boolean isBlockingTransactions() {
        return !isIdle() && flushes.values().stream().anyMatch(flush -> flush.blocksTransactions);
    }

    /// Returns whether a running flush has to delete a row.
    ///
    /// @param index the index of the entry that wrote the row
    boolean isOld(Key key, long index) {
        return index != KeyVersions.NO_ROW
                && flushes.values().stream().anyMatch(flush -> isOld(flush, index) && key.isInAnyOf(flush.databases));
    }

    /// Returns whether a row with this index is old for a flush. An index beyond the log also counts as old: after
    /// `murmur recover`, rows from an unfinished snapshot can have such an index.
    private boolean isOld(Flush flush, long index) {
        return flush.oldIndex != UNMARKED && (index <= flush.oldIndex || index > raft.lastIndex() + 1);
    }

    /// Abandons the flushes whose next step has not arrived in time.
    void expire(Now now) {
        if (!isIdle()) {
            flushes.values().removeIf(flush -> now.hasReached(flush.expiryNanos));
        }
    }

    /// Executes a step and returns its reply.
    ///
    /// @throws KeyLocked if the step has to wait for a transaction
    Reply execute(FlushStep step, Workspace workspace, Leader leader, GroupStep context) {
        Now now = context.now();
        Flush flush = flushes.get(step.token());
        return switch (step.kind()) {
            case BEGIN -> begin((int) step.argument() & Key.ALL_DATABASES, workspace, now);
            case HOLD -> flush == null ? FlushStep.LOST : hold(flush, now);
            case MARK ->
                flush == null ? FlushStep.LOST : mark(flush, step.argument(), workspace, leader.lastIndex(), now);
            case PAGE -> flush == null ? FlushStep.LOST : deletePage(flush, step, workspace, leader, context);
            case END -> {
                flushes.remove(step.token());
                yield Replies.OK;
            }
        };
    }

    private Reply begin(int databases, Workspace workspace, Now now) {
        if (!workspace.environment().hasTransactionTime()) {
            throw new Aborted("NOTSUPPORTED", "not all nodes support " + FlushStep.COMMAND + "; nothing was done");
        } else if (flushes.size() == FLUSHES_MAX) {
            throw new Aborted("TRYAGAIN", "too many flushes are running; nothing was done");
        }
        long token = workspace.random().nextLong();
        flushes.put(token, new Flush(databases, now.nanosAfterMillis(IDLE_TIMEOUT_MILLIS)));
        return Reply.number(token);
    }

    /// Blocks new transactions across groups, and waits for the open ones that use the flushed databases.
    private Reply hold(Flush flush, Now now) {
        if (!flush.blocksTransactions && flush.oldIndex == UNMARKED) {
            flush.blocksTransactions = true;
            flush.expiryNanos = now.nanosAfterMillis(HOLD_MILLIS_MAX);
        }
        for (Participation participation : locks.participations()) {
            if (participation.keys().stream().anyMatch(key -> key.isInAnyOf(flush.databases))) {
                throw new KeyLocked(participation.id());
            }
        }
        return Replies.OK;
    }

    /// Marks all rows up to `lastIndex` as old, and admits transactions again. A repeated step changes nothing.
    private static Reply mark(Flush flush, long id, Workspace workspace, long lastIndex, Now now) {
        if (flush.oldIndex == UNMARKED) {
            workspace.effects().onFlush(workspace, flush.databases, id);
            flush.oldIndex = lastIndex;
            flush.blocksTransactions = false;
            flush.expiryNanos = now.nanosAfterMillis(IDLE_TIMEOUT_MILLIS);
        }
        return Replies.OK;
    }

    /// Deletes the old rows of one page. It is enough to read the committed rows: the reply to [FlushStep.Kind#MARK]
    /// waited until all old rows were committed.
    private Reply deletePage(Flush flush, FlushStep step, Workspace workspace, Leader leader, GroupStep context) {
        flush.expiryNanos = context.now().nanosAfterMillis(IDLE_TIMEOUT_MILLIS);
        int pageRows = Math.min(PAGE_ROWS_PER_STEP_ROW * context.stepRows(), GroupStep.STEP_ROWS_MAX);
        List<KeyedRow> page = rows.readPage(new WantedRows(Key.beforeHash(step.argument()), pageRows, flush.databases));
        long deletedCount = 0;
        long lastHash = 0;
        for (KeyedRow keyedRow : page) {
            lastHash = keyedRow.key().hash();
            if (isOld(flush, keyedRow.row().index()) && !leader.isSuperseded(keyedRow.key())) {
                workspace.discard(keyedRow.key(), keyedRow.row().item(), Cause.FLUSHED);
                deletedCount++;
            }
            // Deleting a collection also changes the rows of its child pages, so limit the changes as well.
            if (workspace.changes().size() >= 2 * pageRows || workspace.changedBytes() >= PAGE_BYTES) {
                break;
            }
        }
        // Several keys can have the same hash. If this page deleted a key, the next page therefore starts at the last
        // hash again. Hashes are unsigned, so -1 is the highest hash and ends the flush.
        if (deletedCount > 0 || (!page.isEmpty() && lastHash != -1)) {
            return Reply.array(Reply.number(deletedCount), Reply.number(deletedCount > 0 ? lastHash : lastHash + 1));
        }
        flushes.remove(step.token());
        return Reply.array(Replies.ZERO);
    }
}
