package io.murmur.shard.rows;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.rows.StoredRows;
import io.murmur.storage.rows.StoredRows.ExpiryMark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The rows of one group. Recently changed rows are held in memory, and override the rows in RocksDB. Not
/// thread-safe.
///
/// A change first goes to `changed`. A checkpoint moves all of these changes to `writing`, and drops them from memory
/// when RocksDB has them. The shard's [RowCache] additionally keeps small rows that were read recently.
public final class RecentRows implements Rows {

    /// If a search finds at least this number of expired rows, the next search follows soon.
    private static final int MANY_EXPIRED = 50;

    /// The age at which an expired field is overdue. It is longer than the interval between two regular searches.
    private static final long OVERDUE_MILLIS = 1_500;

    /// The limit for loaded pages, so that overlapping listings do not keep all pages in memory. A listing whose
    /// pages were dropped reads them again.
    private static final int LOADED_PAGES_MAX = 32;

    private static final int DELETED_KEYS_MAX = 4_000;

    private final GroupId group;
    private final StoredRows stored;
    private final RowCache cache;
    private final Safeguards safeguards;
    private ChangedRows changed = new ChangedRows();
    /// The changes that the running checkpoint is writing to RocksDB.
    private ChangedRows writing = new ChangedRows();
    /// The pages that were read from disk for a command or a snapshot, which will request them again.
    private final Map<WantedRows, List<KeyedRow>> loadedPages = new HashMap<>();
    /// The running background reads of single rows. A change of the key removes its read, whose result is then
    /// outdated.
    private final Map<Key, BackgroundRead> currentReads = new HashMap<>();
    /// The keys whose rows were read from disk for a command that has not run again yet.
    private final Set<Key> loadedKeys = new HashSet<>();
    /// The number of completed checkpoints. A page that was read before a checkpoint ended may lack the changes of
    /// that checkpoint.
    private int checkpointCount;
    /// A lower bound for the expiry times of all rows.
    private ExpiryMark earliestExpiry = ExpiryMark.at(0);

    private boolean hasManyExpired;
    /// The keys that were deleted since [#expiredBy] last found expired keys, or null if it found none. The next call
    /// drops their entries from the expiry index without reading RocksDB.
    private @Nullable Set<Key> deletedSinceExpiry;

    public RecentRows(GroupId group, StoredRows stored, RowCache cache, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.cache = cache;
        this.group = group;
        this.stored = stored;
    }

    /// Returns whether any row has changed since the last call of [#beginCheckpoint].
    public boolean hasChanged() {
        return !changed.all().isEmpty();
    }

    /// Returns the changes that the checkpoint must write. Later changes go to a new map.
    public Map<Key, @Nullable Row> beginCheckpoint() {
        Invariant.check(writing.all().isEmpty(), "a checkpoint must end before the next one begins");
        writing = changed;
        changed = new ChangedRows();
        return writing.all();
    }

    /// Drops the changes of the checkpoint from memory, because RocksDB has them.
    public void endCheckpoint() {
        writing = new ChangedRows();
        checkpointCount++;
        loadedPages.clear();
    }

    @Override
    public @Nullable Row find(Key key) {
        return hasRecentChange(key) ? recent(key) : stored.find(group, key);
    }

    private boolean hasRecentChange(Key key) {
        return changed.all().containsKey(key) || writing.all().containsKey(key);
    }

    private @Nullable Row recent(Key key) {
        return changed.all().containsKey(key)
                ? changed.all().get(key)
                : writing.all().get(key);
    }

    @Override
    public @Nullable Row findInMemory(Key key) {
        // The cache never holds an outdated row, so it can be checked first.
        Row row = cache.find(group, key);
        if (row != null) {
            return row;
        } else if (hasRecentChange(key)) {
            return recent(key);
        }
        // A row that was just loaded is missing if it is too large for the cache, or if its read has failed. Read it
        // here, or it would be loaded forever.
        if (!stored.areReadsFast() && !loadedKeys.contains(key)) {
            throw new RowOnDisk(WantedRows.of(key));
        }
        row = stored.find(group, key);
        if (row != null) {
            cache.add(group, key, row);
        }
        return row;
    }

    @Override
    public @Nullable Row findIfCached(Key key) {
        Row row = cache.find(group, key);
        return row != null ? row : recent(key);
    }

    /// A read that runs on a thread that may wait for the disk.
    public final class BackgroundRead implements Runnable {

        private final WantedRows wanted;
        private final int checkpointsBefore = checkpointCount;
        /// The rows that were read. It is null before the read, after a failed read, and for a single row that is too
        /// large for the cache.
        private volatile @Nullable List<KeyedRow> found;

        private BackgroundRead(WantedRows wanted) {
            this.wanted = wanted;
        }

        @Override
        public void run() {
            found = stored.whileOpen(() ->
                    wanted.isPage() ? stored.after(group, wanted) : readRow(Objects.requireNonNull(wanted.key())));
        }

        private @Nullable List<KeyedRow> readRow(Key key) {
            Row row = stored.find(group, key);
            if (row == null) {
                return List.of();
            }
            // Large rows are dropped, because a pipeline could fill the heap with them.
            return cache.accepts(key, row) ? List.of(new KeyedRow(key, row)) : null;
        }
    }

    /// Loads the row of a key into RocksDB's cache. Must be called on a thread that may wait for the disk.
    public void load(Key key) {
        var _ = stored.whileOpen(() -> stored.find(group, key));
    }

    /// Prepares a background read. The caller must pass it to [#onLoaded] when it has run.
    public BackgroundRead read(WantedRows wanted) {
        BackgroundRead read = new BackgroundRead(wanted);
        Key key = wanted.key();
        if (!wanted.isPage() && key != null && !hasRecentChange(key)) {
            currentReads.put(key, read);
        }
        return read;
    }

    /// Stores the result of a background read.
    ///
    /// If the read of a page has failed, this method reads the page again, so that the failure is thrown on the
    /// shard's thread. A failed page must not be treated as empty: an empty page marks the end of the rows, so
    /// another replica would delete its remaining rows.
    public void onLoaded(BackgroundRead backgroundRead) {
        WantedRows wanted = backgroundRead.wanted;
        if (!wanted.isPage()) {
            Key key = Objects.requireNonNull(wanted.key());
            List<KeyedRow> found = backgroundRead.found;
            if (currentReads.remove(key, backgroundRead) && found != null && !found.isEmpty()) {
                cache.add(group, key, found.getFirst().row());
            }
            loadedKeys.add(key);
        } else if (backgroundRead.checkpointsBefore == checkpointCount) {
            List<KeyedRow> page = backgroundRead.found;
            loadedPages.put(wanted, page == null ? stored.after(group, wanted) : page);
        }
    }

    /// Releases the loaded rows after all commands that waited for them have run again.
    ///
    /// @param keepsPages whether a command is waiting for a further page, and will then need the earlier pages
    ///     again
    public void forgetLoaded(boolean keepsPages) {
        loadedKeys.clear();
        if (!keepsPages || loadedPages.size() > LOADED_PAGES_MAX) {
            loadedPages.clear();
        }
    }

    @Override
    public boolean mayHavePages(Key key) {
        return stored.mayHavePages(key) || changed.mayHavePages(key) || writing.mayHavePages(key);
    }

    @Override
    public void put(Key key, Row row) {
        cache.replace(group, key, row);
        recordChange(key, row);
    }

    @Override
    public void putAndCache(Key key, Row row) {
        cache.add(group, key, row);
        recordChange(key, row);
    }

    private void recordChange(Key key, Row row) {
        discardRead(key);
        changed.put(key, row);
        if (deletedSinceExpiry != null) {
            deletedSinceExpiry.remove(key);
        }
        earliestExpiry = earliestExpiry.earlierOf(row.item().dueAt());
    }

    private void discardRead(Key key) {
        if (!currentReads.isEmpty() && safeguards.has(Safeguard.DISCARD_OUTDATED_READ)) {
            currentReads.remove(key);
        }
    }

    @Override
    public void remove(Key key) {
        cache.replace(group, key, null);
        discardRead(key);
        changed.put(key, null);
        if (deletedSinceExpiry != null && deletedSinceExpiry.size() < DELETED_KEYS_MAX) {
            deletedSinceExpiry.add(key);
        }
    }

    @Override
    public List<Key> expiredBy(long wallMillis, int limit) {
        List<Key> expired = new ArrayList<>();
        hasManyExpired = false;
        Set<Key> deletedKeys = deletedSinceExpiry == null ? Set.of() : deletedSinceExpiry;
        deletedSinceExpiry = null;
        if (wallMillis < earliestExpiry.millis()) {
            return expired;
        }
        // First search the changes in memory, which are not in RocksDB's expiry index yet.
        long nextExpiryMillis = Item.NEVER;
        for (ChangedRows recent : List.of(changed, writing)) {
            for (Map.Entry<Key, @Nullable Row> entry : recent.all().entrySet()) {
                Row row = entry.getValue();
                long end = row == null ? Item.NEVER : row.item().dueAt();
                nextExpiryMillis = Math.min(nextExpiryMillis, end);
                // A row that the checkpoint is writing may have been deleted since.
                if (end <= wallMillis && expired.size() < limit && Objects.equals(row, recent(entry.getKey()))) {
                    expired.add(entry.getKey());
                }
            }
        }
        StoredRows.ExpiredKeys found = stored.findExpired(
                group,
                earliestExpiry,
                wallMillis,
                Math.max(1, limit - expired.size()),
                // A limit of 1 comes from a follower, which only checks whether any key has expired.
                (key, end) -> deletedKeys.contains(key) ? StoredRows.ExpiryStatus.GONE : classify(key, end, limit > 1));
        deletedSinceExpiry = expired.isEmpty() && found.keys().isEmpty() ? null : new HashSet<>();
        expired.addAll(found.keys());
        earliestExpiry = found.next().earlierOf(nextExpiryMillis);
        hasManyExpired = expired.size() >= MANY_EXPIRED
                || found.hasMore()
                || (limit > 1 && hasOverdueFields(expired, wallMillis - OVERDUE_MILLIS));
        return expired;
    }

    /// Returns whether any of the rows has a field that expired before `overdueMillis`. One search removes only a
    /// limited number of fields, so fields that earlier searches have left indicate a mass expiry.
    private boolean hasOverdueFields(List<Key> expired, long overdueMillis) {
        return earliestExpiry.millis() <= overdueMillis
                && expired.stream()
                        .map(this::find)
                        .anyMatch(row -> row != null && row.item().fieldExpiry().earliest() <= overdueMillis);
    }

    /// Returns a time before which no row expires.
    public long nextExpiryMillis() {
        return earliestExpiry.millis();
    }

    /// Returns whether the last call of [#expiredBy] has probably left some expired rows.
    public boolean hasManyExpired() {
        return hasManyExpired;
    }

    /// Checks an entry of the expiry index against the current row of its key.
    ///
    /// @param willBeDeleted false on a follower, which only checks whether any key has expired
    private StoredRows.ExpiryStatus classify(Key key, long end, boolean willBeDeleted) {
        Row row = find(key);
        if (row == null || row.item().dueAt() != end) {
            return StoredRows.ExpiryStatus.GONE;
        }
        if (hasRecentChange(key)) {
            return StoredRows.ExpiryStatus.CHANGING;
        }
        if (willBeDeleted) {
            // Cache the row, because the leader reads it again when it deletes the key.
            cache.add(group, key, row);
        }
        return StoredRows.ExpiryStatus.DUE;
    }

    @Override
    public List<KeyedRow> readPage(WantedRows page) {
        return after(page, wanted -> stored.after(group, wanted));
    }

    @Override
    public List<KeyedRow> readPageInMemory(WantedRows page) {
        return after(page, wanted -> {
            List<KeyedRow> rows = loadedPages.get(wanted);
            if (rows == null) {
                throw new RowOnDisk(wanted);
            }
            return rows;
        });
    }

    private List<KeyedRow> after(WantedRows first, Function<WantedRows, List<KeyedRow>> storedRows) {
        TreeMap<Key, Row> found = new TreeMap<>();
        WantedRows wanted = first;
        // If all rows of a stored page were deleted recently, continue with the next page.
        while (wanted != null && found.isEmpty()) {
            List<KeyedRow> page = storedRows.apply(wanted);
            Key end = page.isEmpty() ? null : page.getLast().key();
            page.forEach(entry -> found.put(entry.key(), entry.row()));
            // The newer changes are applied last, so that they win.
            overlay(writing.sorted(), wanted, end, found);
            overlay(changed.sorted(), wanted, end, found);
            wanted = end == null ? null : wanted.startingAfter(end);
        }
        return first(found, first.limit());
    }

    @Override
    public FrozenRows freeze() {
        FrozenRows frozen = new FrozenRows(stored.freeze(group));
        for (ChangedRows recent : List.of(writing, changed)) {
            recent.all().forEach((key, row) -> frozen.change(key, row == null ? null : row.item()));
        }
        return frozen;
    }

    /// Returns a page of rows that a background thread can read. See [DetachedPage].
    public DetachedPage detach(@Nullable Key key, int limit) {
        return new DetachedPage(group, stored, key, limit)
                .withChanges(writing.sorted())
                .withChanges(changed.sorted());
    }

    private static List<KeyedRow> first(Map<Key, Row> found, int limit) {
        List<KeyedRow> page = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<Key, Row> entry : found.entrySet()) {
            if (page.size() == limit || bytes >= PAGE_BYTES) {
                break;
            }
            page.add(new KeyedRow(entry.getKey(), entry.getValue()));
            bytes += entry.getValue().item().weight();
        }
        return page;
    }

    /// Applies the in-memory changes up to the key `end` to a page of stored rows.
    private static void overlay(
            NavigableMap<Key, @Nullable Row> changes, WantedRows page, @Nullable Key end, Map<Key, Row> rows) {
        Key startAfter = page.key();
        NavigableMap<Key, @Nullable Row> tail = startAfter == null ? changes : changes.tailMap(startAfter, false);
        (end == null ? tail : tail.headMap(end, true)).forEach((key, row) -> {
            if (row == null) {
                rows.remove(key);
            } else if (key.isInAnyOf(page.databases())) {
                rows.put(key, row);
            }
        });
    }
}
