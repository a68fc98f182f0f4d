package io.murmur.consensus.group.size;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Usage;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reports the sizes of one replica and the uses of its keys to the node. Not thread-safe.
///
/// A counted database is reported from the committed row [HiddenKeys#SIZES], whenever that row changes. An incomplete
/// count is reported as it is. Extrapolating it could overstate the size, and evict too much.
public final class SizeReports {

    private final Rows rows;
    private final CommandEnvironment environment;
    private final int partition;
    private NamespaceCapacity capacity;

    /// The committed sizes, or null if they have to be read from the rows.
    private @Nullable DatabaseSizes committed;

    /// The bit mask of the databases whose last report may not have been empty.
    private int reported;

    /// @param rows the committed rows
    public SizeReports(Rows rows, CommandEnvironment environment) {
        this.rows = rows;
        this.environment = environment;
        this.capacity = environment.capacity();
        this.partition = environment.partition();
    }

    /// Returns where the replica reports. That changes when a move of keys opens or drops the group.
    public NamespaceCapacity capacity() {
        NamespaceCapacity current = environment.capacity();
        if (!current.equals(capacity)) {
            capacity.withdraw(partition);
            capacity = current;
        }
        return capacity;
    }

    private DatabaseSizes sizes() {
        if (committed == null) {
            Row row = rows.find(HiddenKeys.SIZES);
            committed = DatabaseSizes.of(row == null ? null : row.item());
        }
        return committed;
    }

    /// Records the changes of an entry that has been applied.
    ///
    /// @param isComplete whether the replica has all rows of its group
    public void onApplied(Map<Key, @Nullable Item> changes, boolean isComplete) {
        int limited = capacity().limitedDatabases();
        if (limited != 0) {
            changes.forEach((key, item) -> {
                if (item != null && key.isInAnyOf(limited)) {
                    capacity().touch(key);
                }
            });
        }
        if (changes.containsKey(HiddenKeys.SIZES)) {
            committed = DatabaseSizes.of(changes.get(HiddenKeys.SIZES));
            if (isComplete) {
                reportCounts();
            }
        }
    }

    /// Reports all databases.
    ///
    /// @param estimates the estimated sizes of the databases that have keys, or null if they are not known yet
    public void report(@Nullable Map<Integer, Usage> estimates) {
        reportCounts();
        if (estimates == null) {
            return;
        }
        for (int database = 0; database < Key.DATABASES; database++) {
            int bit = 1 << database;
            Usage estimate = estimates.getOrDefault(database, Usage.NONE);
            // Database 0 is always reported, so that an empty replica counts as well.
            if ((sizes().counted() & bit) == 0 && (database == 0 || estimate.keys() > 0 || (reported & bit) != 0)) {
                capacity().report(partition, database, estimate);
                reported = estimate.keys() > 0 ? reported | bit : reported & ~bit;
            }
        }
    }

    private void reportCounts() {
        DatabaseSizes sizes = sizes();
        for (int rest = sizes.counted(); rest != 0; rest &= rest - 1) {
            int database = Integer.numberOfTrailingZeros(rest);
            capacity().report(partition, database, sizes.usage(database));
        }
        reported |= sizes.counted();
    }

    /// Withdraws the reports, because the rows are incomplete or outdated, or are being replaced.
    public void withdraw() {
        committed = null;
        reported = 0;
        capacity().withdraw(partition);
    }

    /// Returns the bit mask of the databases in which the namespace should evict.
    public int evictingDatabases() {
        int evicting = 0;
        for (int rest = capacity().limitedDatabases(); rest != 0; rest &= rest - 1) {
            int database = Integer.numberOfTrailingZeros(rest);
            if (capacity().excessShare(database) > 0 && capacity().evictable(database) != Evictable.NONE) {
                evicting |= 1 << database;
            }
        }
        return evicting;
    }

    /// Returns whether the group has work that only a leader can do: to evict, or to start or stop a count.
    public boolean needsLeader() {
        int limited = capacity().limitedDatabases();
        return environment.hasSizeLimits()
                && (limited != sizes().counted() || limited != sizes().complete() || evictingDatabases() != 0);
    }
}
