package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.check.CheckWriter;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Change;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state on which a leader executes commands: the committed rows, overlaid with the changes of the uncommitted
/// entries and of the open batch. Each [LeaderTerm] has one instance. Not thread-safe.
///
/// A command reads this state through a [NewestKeys]. Commands run one at a time, and [#readIndex] tells on which
/// uncommitted entries the running one depends.
final class NewestState {

    /// The latest uncommitted change of a key.
    ///
    /// @param item the new item, or null if the key is deleted
    /// @param index the index of the entry that makes the change
    record UncommittedItem(@Nullable Item item, long index) {}

    /// The index of the last entry that this leader has inherited.
    private final long inheritedIndex;

    private final RaftReplica raft;
    private final Rows rows;
    private final LockTable locks;
    private final Flushes flushes;
    private final GroupSettings settings;
    private final Safeguards safeguards;
    private final RandomGenerator random;
    private final CheckWriter checks;
    private final @Nullable OpenTrees openTrees;

    /// Stands for this term in [#openTrees], which outlives it.
    private final Object identity = new Object();

    /// The overlay on the committed rows: the keys that uncommitted entries or the open batch change.
    private final Map<Key, UncommittedItem> uncommittedItems = new LinkedHashMap<>();

    /// The group's time as of the last batch, or the time of a transaction if that is later. See [LogTime].
    private long wallMillis;

    private long readIndex;

    /// Whether the running command has read a page for whose check the next entry has no space.
    private boolean hasReadUnchecked;

    /// Whether the group has a change feed, so that commands must record their effects.
    private boolean hasFeed;

    /// Creates the state without an overlay. The inherited entries must then be passed to [#inherit], in order.
    ///
    /// @param wallMillis the group's time as of the committed rows
    NewestState(
            RaftReplica raft,
            Rows rows,
            long wallMillis,
            LockTable locks,
            Flushes flushes,
            GroupSettings settings,
            RandomGenerator random,
            @Nullable OpenTrees openTrees) {
        this.inheritedIndex = raft.lastIndex();
        this.raft = raft;
        this.rows = rows;
        this.wallMillis = wallMillis;
        this.locks = locks;
        this.flushes = flushes;
        this.settings = settings;
        this.safeguards = settings.safeguards();
        this.random = random;
        this.openTrees = openTrees;
        this.checks = new CheckWriter(raft, settings.environment());
    }

    /// Returns the checks of the committed rows that commands have read.
    CheckWriter checks() {
        return checks;
    }

    /// Returns the trees to which the running command may leave its pages, or null if followers would not check them.
    @Nullable
    OpenTrees openTrees() {
        return hasReadUnchecked ? null : openTrees;
    }

    // Changes.

    /// Adds the changes of an entry that an earlier leader has appended.
    void inherit(Change change, long index) {
        change.items().forEach((key, item) -> put(key, item, index));
        wallMillis = change.timeAfter(wallMillis);
    }

    /// Adds a change of the entry at `index`. Returns the key's previous change if that is not committed yet.
    @Nullable
    UncommittedItem put(Key key, @Nullable Item item, long index) {
        UncommittedItem previous = uncommittedItems.put(key, new UncommittedItem(item, index));
        locks.onRowChanged(key, item, index);
        return previous;
    }

    /// Records that the committed rows now include the change of a key by the entry at `index`. The key leaves the
    /// overlay, unless a later entry changes it again.
    void noteCommitted(Key key, long index) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest != null && latest.index() == index) {
            uncommittedItems.remove(key);
            Item item = latest.item();
            if (openTrees != null && item != null && item.content().hasPages()) {
                openTrees.onCommitted(key, item, new OpenTrees.Version(identity, index));
            }
        }
    }

    // Workspaces and their time.

    /// Returns a new view for one command.
    ///
    /// @param readsDisk whether the command waits for the disk, instead of throwing [RowOnDisk]
    NewestKeys openKeys(boolean readsDisk, GroupStep step) {
        checks.beginCommand();
        hasReadUnchecked = false;
        NewestKeys keys = new NewestKeys(this, settings, readsDisk, step);
        if (!locks.isIdle()) {
            keys.trackReadKeys();
        }
        return keys;
    }

    Workspace openWorkspace(NewestKeys keys, long millis, long bytesMax) {
        return new Workspace(keys, millis, settings.environment(), random, bytesMax);
    }

    Workspace openWorkspace(boolean readsDisk, long bytesMax, GroupStep step) {
        return openWorkspace(openKeys(readsDisk, step), groupTime(step), bytesMax);
    }

    /// Returns a workspace for the leader's own rows, in which nothing fails or waits.
    Workspace openUnlimitedWorkspace(GroupStep step) {
        StoredKeys keys = new StoredKeys() {
            @Override
            public @Nullable Item find(Key key) {
                return read(key, true);
            }

            @Override
            public boolean writesSinglePages() {
                return true;
            }

            @Override
            public @Nullable OpenTrees openTrees() {
                return step.openTrees();
            }
        };
        return new Workspace(keys, groupTime(step), settings.environment(), random, Long.MAX_VALUE);
    }

    boolean hasFeed() {
        return hasFeed;
    }

    void setHasFeed(boolean exists) {
        hasFeed = exists;
    }

    /// Returns a workspace without changes, which replaces that of an aborted command.
    Workspace emptyWorkspace(GroupStep step) {
        return openWorkspace(false, 0, step);
    }

    /// Returns the time at which an operation runs. If a coordinator has chosen the time, the group's time advances to
    /// it. Otherwise the next transaction could run at a time before the expiry of a key that this one has deleted.
    long timeFor(GroupOperation operation, GroupStep step) {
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

    long groupTime(GroupStep step) {
        return LogTime.now(wallMillis, step.now().wallMillis(), settings.environment());
    }

    /// Advances the group's time for a new entry, and returns that time.
    long advanceTime(GroupStep step) {
        wallMillis = groupTime(step);
        return wallMillis;
    }

    // Reads on which the reply of the running command depends.

    /// Returns the highest log index on which the running command depends. Its reply waits until
    /// `commitIndex >= readIndex`.
    long readIndex() {
        return readIndex;
    }

    /// Replaces the [#readIndex]. Each command starts with 0.
    void resetReadIndex(long index) {
        readIndex = index;
    }

    /// Delays the reply of the running command until the entry at `index` is committed.
    void dependOn(long index) {
        readIndex = Math.max(readIndex, index);
    }

    /// Delays the reply of the running command until the whole log is committed, and returns the log's last index.
    long dependOnLog() {
        readIndex = raft.lastIndex();
        return readIndex;
    }

    /// Returns the newest item of a key, and makes the running command depend on it.
    @Nullable
    Item read(Key key, boolean readsDisk) {
        // The empty map keeps its large table, so a lookup would miss the processor's cache.
        UncommittedItem latest = uncommittedItems.isEmpty() ? null : uncommittedItems.get(key);
        if (latest != null) {
            dependOn(latest.index());
            return latest.item();
        }
        Row row = committedRowOf(key, readsDisk);
        boolean staysDecoded = readIndex > 0 && HiddenKeys.isPage(key);
        if (staysDecoded && !checks.isFull()) {
            // The pages below an uncommitted root stay in `OpenTrees`, where a later write uses them without a lookup.
            checks.add(key, row);
        } else {
            hasReadUnchecked |= staysDecoded;
            checks.onRead(key, row);
        }
        if (row != null && isAheadOfLog(row)) {
            // The row is from an unfinished snapshot transfer. After a recovery, its index can be beyond the log.
            dependOn(Math.min(row.index(), inheritedIndex));
        }
        return row == null ? null : withKeptRoot(key, row);
    }

    private Item withKeptRoot(Key key, Row row) {
        return openTrees != null && row.item().content().hasPages()
                ? openTrees.withKeptRoot(key, row.item(), new OpenTrees.Version(identity, row.index()))
                : row.item();
    }

    /// Returns whether a stored row is newer than the commit index. The overlay lacks its key if the patches that led
    /// to it were skipped, but a reply must still name an index that includes the row.
    private boolean isAheadOfLog(Row row) {
        return row.index() > raft.commitIndex() && safeguards.has(Safeguard.READ_AWAITS_SKIPPED_PATCH);
    }

    /// See [StoredKeys#pageAfter].
    NavigableMap<Key, @Nullable Item> readPageAfter(int databases, Key key, int limit) {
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
                page.put(changedKey, read(changedKey, true));
            }
        }
        return page;
    }

    /// Returns whether a key has an uncommitted change, and makes the running command depend on that change.
    boolean isSuperseded(Key key) {
        UncommittedItem latest = uncommittedItems.get(key);
        dependOn(latest == null ? 0 : latest.index());
        return latest != null;
    }

    /// Freezes the newest state for a backup. The reply of the running command waits until all of it is committed.
    FrozenRows freeze() {
        FrozenRows frozen = rows.freeze();
        uncommittedItems.forEach((key, latest) -> {
            frozen.change(key, latest.item());
            dependOn(latest.index());
        });
        return frozen;
    }

    // Lookups that do not delay a reply.

    boolean isUncommitted(Key key) {
        return uncommittedItems.containsKey(key);
    }

    /// Returns whether a key with an uncommitted change is reserved, see [CommandEnvironment#isReserved].
    boolean hasUncommittedReservedKey(CommandEnvironment environment) {
        return uncommittedItems.keySet().stream().anyMatch(environment::isReserved);
    }

    @Nullable
    Row rowOf(Key key) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest == null) {
            return rows.find(key);
        }
        return latest.item() == null ? null : new Row(latest.item(), latest.index());
    }

    /// Returns the newest item of a key. May wait for the disk.
    @Nullable
    Item itemOf(Key key) {
        Row row = rowOf(key);
        return row == null ? null : row.item();
    }

    /// Returns the item that a change of a key replaces.
    @Nullable
    Item replacedItemOf(Key key, boolean readsDisk) {
        if (readsDisk || isUncommitted(key)) {
            return itemOf(key);
        }
        Row row = rows.findReplaced(key);
        return row == null ? null : row.item();
    }

    /// Returns the index of the entry that wrote a key's newest row, or [KeyVersions#NO_ROW] if the key has no row.
    long rowIndexOf(Key key) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest != null) {
            return latest.item() == null ? KeyVersions.NO_ROW : latest.index();
        }
        Row row = committedRowOf(key, true);
        return row == null ? KeyVersions.NO_ROW : row.index();
    }

    boolean mayHavePages(Key key) {
        UncommittedItem latest = uncommittedItems.get(key);
        if (latest == null) {
            return rows.mayHavePages(key);
        }
        Item item = latest.item();
        return item != null && item.content().hasPages();
    }

    boolean mayHaveEnded(Key key, long millis) {
        UncommittedItem latest = uncommittedItems.get(key);
        Item item = latest == null ? null : latest.item();
        long dueMillis = latest == null ? rows.nextExpiryMillis() : item == null ? Item.NEVER : item.dueAt();
        return (dueMillis <= millis && safeguards.has(Safeguard.OVERWRITE_REPORTS_EXPIRY)) || !flushes.isIdle();
    }

    /// Returns whether a running flush hides a key that it has yet to delete.
    boolean isFlushed(Key key) {
        return !flushes.isIdle()
                && !HiddenKeys.isHidden(key)
                && safeguards.has(Safeguard.FLUSH_HIDES_OLD_KEYS)
                && flushes.isOld(key, rowIndexOf(key));
    }

    /// Returns the committed row of a key, or null if there is none.
    ///
    /// @param readsDisk whether to wait for the disk here, instead of throwing [RowOnDisk]
    private @Nullable Row committedRowOf(Key key, boolean readsDisk) {
        return readsDisk ? rows.findAndCache(key) : rows.findInMemory(key);
    }
}
