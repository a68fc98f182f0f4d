package io.murmur.consensus.group.size;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.EvictionPace;
import io.murmur.capacity.Usage;
import io.murmur.capacity.VictimSearch;
import io.murmur.capacity.VictimSearch.Found;
import io.murmur.capacity.Victims;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.Eviction;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Evicts the keys of a group while a limit is exceeded. Each `LeaderTerm` has one instance. Not thread-safe.
///
/// A step reads the next committed rows of one database, and deletes the least recently used of them in a workspace.
/// The leader logs that workspace like the changes of a command. No command runs during a step, so a row is the newest
/// version of its key unless an uncommitted entry changes the key.
public final class Evictions {

    /// The most keys of a step that has to keep up with clients.
    private static final int STEP_KEYS_MAX = 4_000;

    /// The fewest candidates among which a step chooses, if the database has that many.
    private static final int CANDIDATES_MIN = 16;

    /// A step ends at this size of its changes, so that its entry fits into one message.
    private static final long CHANGED_BYTES_MAX = 512 << 10;

    /// The pause after a step whose candidates were all in use.
    private static final long RETRY_NANOS = 20_000_000;

    /// The state of one database that has exceeded a limit in this term.
    private static final class Database {
        private final int number;
        private final EvictionPace pace;
        private final VictimSweep sweep;

        /// The rule by which the sweep has judged the keys.
        private Evictable rule = Evictable.NONE;

        /// The time before which no step is due.
        private long resumeNanos;

        private Database(int number, Rows rows, RandomGenerator random, long nanos) {
            this.resumeNanos = nanos;
            this.number = number;
            this.pace = new EvictionPace(random.nextDouble(), nanos);
            this.sweep = new VictimSweep(rows, number, random.nextLong());
        }
    }

    private final Rows rows;
    private final SizeCounter sizes;
    private final LockTable locks;
    private final Predicate<Key> isUncommitted;
    private final CommandEnvironment environment;
    private final int partition;
    private final Eviction eviction;
    private final Safeguards safeguards;
    private final RandomGenerator random;
    private final Map<Integer, Database> databases = new TreeMap<>();

    /// The database of the last step. The databases take turns.
    private int lastDatabase;

    /// The number of keys that clients have written since the last step, or since no step was due.
    private long writtenKeys;

    /// Creates the instance for a term that is just starting.
    ///
    /// @param rows the committed rows
    /// @param isUncommitted tests whether an uncommitted entry or the open batch changes a key
    public Evictions(
            Rows rows,
            SizeCounter sizes,
            LockTable locks,
            Predicate<Key> isUncommitted,
            CommandEnvironment environment,
            Safeguards safeguards,
            RandomGenerator random) {
        this.rows = rows;
        this.sizes = sizes;
        this.locks = locks;
        this.isUncommitted = isUncommitted;
        this.environment = environment;
        this.partition = environment.partition();
        this.eviction = new Eviction(safeguards);
        this.safeguards = safeguards;
        this.random = random;
    }

    /// Records that the committed rows have a new item of a key.
    public void onCommitted(Key key, @Nullable Item item) {
        Database database = item == null || databases.isEmpty() ? null : databases.get(key.database());
        if (database != null && item != null) {
            writtenKeys++;
            if (database.sweep.isWithoutCandidate() && eviction.allows(key, item, database.rule)) {
                database.sweep.recordCandidate();
            }
        }
    }

    /// Returns whether a step is due.
    public boolean isDue(long nanos) {
        boolean isDue = false;
        for (int rest = sizes.complete(); rest != 0; rest &= rest - 1) {
            int number = Integer.numberOfTrailingZeros(rest);
            isDue |= bytesDue(number, nanos) > 0 || environment.capacity().needsSample(partition, number);
        }
        // Otherwise the first step after a pause would be a long one, during which all clients wait.
        writtenKeys = isDue ? writtenKeys : 0;
        return isDue;
    }

    private long bytesDue(int number, long nanos) {
        double share = environment.capacity().excessShare(number);
        Evictable rule = share > 0 ? environment.capacity().evictable(number) : Evictable.NONE;
        Database database = databases.get(number);
        if (rule == Evictable.NONE) {
            return database == null ? 0 : database.pace.bytesDue(0, Usage.NONE, nanos);
        } else if (database == null) {
            database = new Database(number, rows, random, nanos);
            databases.put(number, database);
        }
        if (database.rule != rule) {
            database.rule = rule;
            database.sweep.recordCandidate();
        }
        boolean owesShare =
                !database.sweep.isExhausted() && environment.capacity().mayHaveVictims(partition, number);
        long bytes = database.pace.bytesDue(owesShare ? share : 0, sizes.usage(number), nanos);
        return nanos - database.resumeNanos < 0 ? 0 : bytes;
    }

    /// Returns the bit mask of the databases in which this group has no key that may be evicted.
    public int exhaustedDatabases() {
        int exhausted = 0;
        for (int rest = sizes.complete(); rest != 0; rest &= rest - 1) {
            int number = Integer.numberOfTrailingZeros(rest);
            Database database = databases.get(number);
            if (sizes.usage(number).keys() == 0 || (database != null && database.sweep.isExhausted())) {
                exhausted |= 1 << number;
            }
        }
        return exhausted;
    }

    /// Runs the step that is due, if there is one. The caller must log the workspace next.
    ///
    /// @return a log index that includes the last writes of the deleted keys
    public long evict(Workspace workspace, GroupStep step) {
        for (int turn = 1; turn <= Key.DATABASES; turn++) {
            int number = (lastDatabase + turn) % Key.DATABASES;
            if ((sizes.complete() >>> number & 1) == 0) {
                continue;
            }
            long bytes = bytesDue(number, step.now().nanos());
            Database database = databases.get(number);
            // The excess may have begun only now, so that the rule is still that of an earlier one.
            if (database != null
                    && (bytes > 0
                            || (environment.capacity().needsSample(partition, number)
                                    && database.rule == environment.capacity().evictable(number)))) {
                lastDatabase = number;
                // A step grows with the writes since the last one, so that it keeps up with pipelines.
                int keysMax = (int) Math.min(STEP_KEYS_MAX, step.stepRows() + 2 * writtenKeys);
                writtenKeys = 0;
                List<Found<KeyedRow>> victims = search(database, bytes, keysMax, step)
                        .chooseUpToHalf(bytes, environment.capacity().cutoff(number));
                delete(database, victims, workspace);
                return victims.stream().mapToLong(Found::written).max().orElse(0);
            }
        }
        return 0;
    }

    private VictimSearch<KeyedRow> search(Database database, long bytesWanted, int keysMax, GroupStep step) {
        long keysWanted = VictimSearch.keysIn(bytesWanted, sizes.usage(database.number));
        int countMin = environment.capacity().needsSample(partition, database.number)
                ? Victims.SAMPLE_CANDIDATES
                : CANDIDATES_MIN;
        List<KeyedRow> found = database.sweep.next(
                Math.max(countMin, Victims.CANDIDATES_PER_VICTIM_MIN * (int) Math.min(keysWanted, keysMax)),
                Math.max(countMin, Victims.CANDIDATES_PER_VICTIM * keysMax),
                row -> eviction.allows(row.key(), row.row().item(), database.rule));
        VictimSearch<KeyedRow> candidates =
                VictimSearch.inPartition(environment.capacity(), database.number, partition);
        for (KeyedRow row : found) {
            Key key = row.key();
            if (!isInUse(key)) {
                long bytes = row.row().item().size(key);
                candidates.add(new Found<>(row, partition, key, bytes, row.row().index()));
            }
        }
        if (candidates.isEmpty() && !found.isEmpty()) {
            database.resumeNanos = step.now().nanos() + RETRY_NANOS;
        }
        return candidates;
    }

    /// Returns whether a key has a newer version than its committed row, or is locked by a transaction.
    private boolean isInUse(Key key) {
        return (isUncommitted.test(key) && safeguards.has(Safeguard.EVICT_NEWEST_ROW_ONLY))
                || (!locks.isIdle()
                        && locks.holderOf(List.of(key)) != null
                        && safeguards.has(Safeguard.EVICTION_SPARES_TRANSACTIONS));
    }

    private void delete(Database database, List<Found<KeyedRow>> victims, Workspace workspace) {
        LookupTable<Key, Item> deleted = new LookupTable<>();
        int evictedKeys = 0;
        for (int i = 0; i < victims.size() && workspace.changedBytes() < CHANGED_BYTES_MAX; i++) {
            Key key = victims.get(i).subject().key();
            Item item = victims.get(i).subject().row().item();
            // The check deletes a key that has expired or is being flushed, which is no eviction.
            if (workspace.listedKeyExists(key, item) && eviction.evict(workspace, key, item)) {
                evictedKeys++;
            }
            deleted.put(key, item);
            database.pace.recordEvicted(victims.get(i).bytes());
        }
        sizes.measure(workspace, deleted::get);
        if (evictedKeys > 0) {
            environment.capacity().recordEvictions(database.number, evictedKeys);
        }
    }
}
