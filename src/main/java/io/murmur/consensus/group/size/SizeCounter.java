package io.murmur.consensus.group.size;

import io.murmur.capacity.Usage;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Counts the keys and bytes of the limited databases in a leader's newest state. Each `LeaderTerm` has one instance.
/// Not thread-safe.
///
/// Every entry that changes a count also writes the row [HiddenKeys#SIZES]. The row is therefore exact at every log
/// index, and restarts, snapshots and elections need no recount. The row decides which databases are counted, not the
/// limits: a leader may have an older epoch than its predecessor.
public final class SizeCounter {

    /// The rows that a scan charges for measuring a collection of an earlier release.
    private static final int MEASURING_ROWS = 64;

    private static final long STEP_BYTES_MAX = 1 << 20;

    /// The effect of one changed key on its count.
    private record Difference(Key key, int keys, long bytes) {}

    private final DatabaseSizes sizes;
    private final CommandEnvironment environment;
    private final LockTable locks;
    private final Safeguards safeguards;

    /// The databases whose stored counts may be wrong.
    private int doubtful;

    /// Whether `sizes` differs from the row in the log.
    private boolean hasChanged;

    /// The last workspace that was measured and has not been added, or null.
    private @Nullable Workspace measured;

    private final List<Difference> differences = new ArrayList<>();

    /// Creates the counter for a term that is just starting.
    ///
    /// @param row the newest item of [HiddenKeys#SIZES]
    /// @param mayHaveLostRows whether the term begins during `murmur recover`
    public SizeCounter(
            @Nullable Item row,
            boolean mayHaveLostRows,
            LockTable locks,
            CommandEnvironment environment,
            Safeguards safeguards) {
        this.sizes = DatabaseSizes.of(row);
        this.doubtful = mayHaveLostRows ? sizes.counted() : 0;
        this.locks = locks;
        this.environment = environment;
        this.safeguards = safeguards;
    }

    /// Returns the bit mask of the databases whose sizes are known.
    int complete() {
        return sizes.complete() & ~doubtful;
    }

    Usage usage(int database) {
        return sizes.usage(database);
    }

    /// Computes the effect of a workspace on the counts, for [#add]. Reads nothing unless a database is counted.
    ///
    /// @param oldItems returns the item of a key before the workspace. It may throw, because nothing changes yet
    public void measure(Workspace workspace, Function<Key, @Nullable Item> oldItems) {
        if (sizes.counted() == 0 || workspace.changedBytes() == 0) {
            return;
        }
        measured = null;
        differences.clear();
        for (Map.Entry<Key, @Nullable Item> change : workspace.changes().entrySet()) {
            Key key = change.getKey();
            if (sizes.includes(key) && mustCount(key)) {
                Item before = oldItems.apply(key);
                Item after = change.getValue();
                int keys = (after == null ? 0 : 1) - (before == null ? 0 : 1);
                long bytes = (after == null ? 0 : after.size(key)) - (before == null ? 0 : before.size(key));
                if (keys != 0 || bytes != 0) {
                    differences.add(new Difference(key, keys, bytes));
                }
            }
        }
        measured = workspace;
    }

    private boolean mustCount(Key key) {
        return safeguards.has(Safeguard.COUNT_STORED_DATABASES)
                || key.isInAnyOf(environment.capacity().limitedDatabases());
    }

    /// Counts the changes of a workspace. Must be called just before they join the newest state.
    ///
    /// @param oldItems is used unless the workspace has just been measured, and must not throw
    public void add(Workspace workspace, Function<Key, @Nullable Item> oldItems) {
        if (sizes.counted() == 0 || workspace.changedBytes() == 0) {
            return;
        }
        if (!workspace.equals(measured)) {
            measure(workspace, oldItems);
        }
        for (Difference difference : differences) {
            // An earlier difference may have restarted the count.
            if (sizes.includes(difference.key())) {
                sizes.add(difference.key().database(), difference.keys(), difference.bytes());
                hasChanged = true;
            }
        }
        differences.clear();
        measured = null;
    }

    /// Returns whether the open batch must write [HiddenKeys#SIZES].
    public boolean hasChanged() {
        return hasChanged;
    }

    /// Returns the new item of [HiddenKeys#SIZES], or null if the row must be deleted.
    public @Nullable Item takeRow() {
        hasChanged = false;
        return sizes.toItem();
    }

    /// Returns whether [#scan] has work, because a limit was added or removed.
    public boolean needsScan() {
        int limited = environment.capacity().limitedDatabases();
        return (limited != sizes.counted() || limited != complete()) && environment.hasSizeLimits();
    }

    /// Starts and stops counts as the limits require, and continues one incomplete count.
    ///
    /// @param keys the newest state
    /// @param workspace receives the heads of the collections that had to be measured. Pass it to [#add] next
    /// @param rowsMax the approximate number of rows to read
    public void scan(StoredKeys keys, Workspace workspace, int rowsMax) {
        int limited = environment.capacity().limitedDatabases();
        int missing = ~sizes.counted() | doubtful;
        for (int database = 0; database < Key.DATABASES; database++) {
            if ((limited >>> database & 1) == 0) {
                sizes.stop(database);
            } else if ((missing >>> database & 1) != 0) {
                sizes.start(database);
            }
        }
        doubtful = 0;
        hasChanged = true;
        int incomplete = sizes.counted() & ~sizes.complete();
        if (incomplete != 0) {
            scan(Integer.numberOfTrailingZeros(incomplete), keys, workspace, rowsMax);
        }
    }

    private void scan(int database, StoredKeys keys, Workspace workspace, int rowsMax) {
        Key last = Key.beforeHash(sizes.nextHash(database));
        int rowCount = 0;
        long readBytes = 0;
        // One row more than the step counts shows where the next step begins.
        for (NavigableMap<Key, @Nullable Item> page = keys.pageAfter(1 << database, last, rowsMax + 1);
                !page.isEmpty();
                page = keys.pageAfter(1 << database, last, rowsMax + 1)) {
            for (Map.Entry<Key, @Nullable Item> row : page.entrySet()) {
                Key key = row.getKey();
                // The position is a hash, so a step must not end between keys with equal hashes.
                if ((rowCount >= rowsMax || readBytes >= STEP_BYTES_MAX) && key.hash() != last.hash()) {
                    sizes.advance(database, key.hash());
                    return;
                }
                last = key;
                Item item = row.getValue();
                if (item != null) {
                    sizes.add(database, 1, item.size(key));
                    readBytes += key.length() + item.weight();
                    rowCount += measureIfNeeded(key, item, workspace) ? MEASURING_ROWS : 1;
                }
            }
        }
        sizes.finish(database);
    }

    /// Stores the size in the head of a large collection of an earlier release, and returns whether it was one.
    private boolean measureIfNeeded(Key key, Item item, Workspace workspace) {
        boolean isNeeded = item.needsMeasuring() && locks.holderOf(List.of(key)) == null;
        if (isNeeded) {
            Elements.measure(workspace, key);
        }
        return isNeeded;
    }
}
