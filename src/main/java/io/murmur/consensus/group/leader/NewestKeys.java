package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.EffectLog;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One command's view of the [NewestState]. It records which keys the command reads, for the check against the locks.
/// It also limits the command's running time, and decides when the command has done too much work to be restarted for
/// a row on disk. Not thread-safe.
final class NewestKeys implements StoredKeys, Flushes.Leader {

    /// The running time after which a command reads from disk directly, because a restart would waste too much work.
    private static final int RESTARTABLE_MILLIS_MAX = 10;

    /// The same for the number of rows that a command has found. Finding them again takes as long as a disk read.
    private static final int RESTARTABLE_ROWS_MAX = 64;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NewestState newest;
    private final GroupSettings settings;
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

    NewestKeys(NewestState newest, GroupSettings settings, boolean readsDisk, GroupStep step) {
        this.newest = newest;
        this.settings = settings;
        this.readsDisk = readsDisk;
        this.step = step;
    }

    /// Returns a new view for the dry run of a transaction across groups.
    NewestKeys forDryRun() {
        NewestKeys keys = new NewestKeys(newest, settings, readsDisk, step);
        keys.isAcrossGroups = true;
        return keys;
    }

    /// Starts to record the keys that are read. Returns the map that receives them, and whether each existed.
    Map<Key, Boolean> trackReadKeys() {
        readKeys = new LinkedHashMap<>();
        return readKeys;
    }

    /// Returns the keys that were read, or null if they are not tracked.
    @Nullable
    Set<Key> readKeys() {
        return readKeys == null ? null : readKeys.keySet();
    }

    boolean hasListedKeys() {
        return hasListedKeys;
    }

    @Override
    public @Nullable Item find(Key key) {
        readsDisk |= ++foundRows > RESTARTABLE_ROWS_MAX;
        Item item = newest.read(key, readsDisk);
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
    @Nullable
    Item replacedItemOf(Key key) {
        return firstKey != null && firstKey.equals(key) ? firstItem : newest.replacedItemOf(key, readsDisk);
    }

    @Override
    public NavigableMap<Key, @Nullable Item> pageAfter(int databases, Key key, int limit) {
        if (isAcrossGroups) {
            return StoredKeys.super.pageAfter(databases, key, limit);
        }
        hasListedKeys = true;
        return newest.readPageAfter(databases, key, limit);
    }

    @Override
    public EffectLog effects() {
        return newest.hasFeed() ? new FeedRecorder() : EffectLog.NONE;
    }

    @Override
    public boolean writesSinglePages() {
        return true;
    }

    /// A command that reuses pages does not look them up. Its reply still waits for them, because it looks up the
    /// root, which every change of a page has rewritten.
    @Override
    public @Nullable OpenTrees openTrees() {
        return readKeys == null ? newest.openTrees() : null;
    }

    @Override
    public boolean mayHavePages(Key key) {
        return newest.mayHavePages(key);
    }

    @Override
    public boolean mayHaveEnded(Key key, long wallMillis) {
        return newest.mayHaveEnded(key, wallMillis);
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
        return newest.isFlushed(key);
    }

    @Override
    public long lastIndex() {
        return newest.dependOnLog();
    }

    @Override
    public boolean isSuperseded(Key key) {
        return newest.isSuperseded(key);
    }
}
