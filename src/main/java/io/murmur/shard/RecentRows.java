package io.murmur.shard;

import io.murmur.consensus.group.FrozenRows;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.KeyedRow;
import io.murmur.consensus.group.Row;
import io.murmur.consensus.group.RowOnDisk;
import io.murmur.consensus.group.Rows;
import io.murmur.consensus.group.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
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

/// The rows of a group: those that have changed lately in memory, over those in RocksDB. For one thread.
final class RecentRows implements Rows {

    /// With so many ended rows the next ones are looked for soon.
    private static final int MANY_ENDED = 50;

    /// Longer than the time between two regular rounds of expiry.
    private static final long OVERDUE_MILLIS = 1_500;

    /// Overlapping listings must not keep all pages in memory. One that loses its pages reads them again.
    private static final int LOADED_PAGES_MAX = 32;

    private static final int DELETED_KEYS_MAX = 4_000;

    private final GroupId group;
    private final StoredRows stored;
    private final RowCache cache;
    private ChangedRows changed = new ChangedRows();
    /// What is being written to RocksDB.
    private ChangedRows writing = new ChangedRows();
    /// Pages that were read for a command or a snapshot that will ask for them again.
    private final Map<WantedRows, List<KeyedRow>> loadedPages = new HashMap<>();
    /// The same for single rows, which are in RocksDB's cache.
    private final Set<Key> loadedKeys = new HashSet<>();
    /// How often changes have gone from memory to RocksDB. A page that was read before that may lack them.
    private int checkpoints;
    /// No row ends earlier.
    private ExpiryMark quietUntil = ExpiryMark.at(0);

    private boolean hasManyEnded;
    /// Keys that were deleted since [#endedBy] found expired ones. Its next call drops their expiry entries without
    /// reading RocksDB. Null if it found none.
    private @Nullable Set<Key> deletedSinceExpiry;

    RecentRows(GroupId group, StoredRows stored, RowCache cache) {
        this.cache = cache;
        this.group = group;
        this.stored = stored;
    }

    /// Whether anything has changed since [#beginCheckpoint].
    boolean hasChanged() {
        return !changed.all().isEmpty();
    }

    /// The changes to write. Nobody changes them any more.
    Map<Key, @Nullable Row> beginCheckpoint() {
        writing = changed;
        changed = new ChangedRows();
        return writing.all();
    }

    /// They are written.
    void endCheckpoint() {
        writing = new ChangedRows();
        checkpoints++;
        loadedPages.clear();
    }

    @Override
    public @Nullable Row find(Key key) {
        return isRecent(key) ? recent(key) : stored.find(group, key);
    }

    private boolean isRecent(Key key) {
        return changed.all().containsKey(key) || writing.all().containsKey(key);
    }

    private @Nullable Row recent(Key key) {
        return changed.all().containsKey(key)
                ? changed.all().get(key)
                : writing.all().get(key);
    }

    @Override
    public @Nullable Row findInMemory(Key key) {
        // The cache has no row that has changed since.
        Row row = cache.find(group, key);
        if (row != null) {
            return row;
        } else if (isRecent(key)) {
            return recent(key);
        }
        // A row that was loaded a moment ago may have left RocksDB's cache. Then it is read here, not over and over.
        row = loadedKeys.contains(key) ? stored.find(group, key) : stored.findCached(group, key);
        if (row != null) {
            cache.add(group, key, row);
        }
        return row;
    }

    /// Reads rows on a thread that may wait for the disk. Those of single keys go to the cache only.
    final class Reading implements Runnable {

        private final WantedRows wanted;
        private final int checkpointsBefore = checkpoints;
        /// Null until it was read, and if that failed.
        private volatile @Nullable List<KeyedRow> found;

        private Reading(WantedRows wanted) {
            this.wanted = wanted;
        }

        @Override
        public void run() {
            found = stored.load(group, wanted);
        }
    }

    /// Brings the row of a key into the cache. On a thread that may wait for the disk.
    void load(Key key) {
        stored.load(group, WantedRows.of(key));
    }

    Reading read(WantedRows wanted) {
        return new Reading(wanted);
    }

    /// Rows were read, or could not be. A page that failed is read again here, and fails for all to see: taken for
    /// an empty one, which is the last, it would have another replica delete its rows.
    void loaded(Reading reading) {
        WantedRows wanted = reading.wanted;
        if (!wanted.isPage()) {
            loadedKeys.add(wanted.key());
        } else if (reading.checkpointsBefore == checkpoints) {
            List<KeyedRow> page = reading.found;
            loadedPages.put(wanted, page == null ? stored.after(group, wanted) : page);
        }
    }

    /// All commands whose rows were loaded have run again.
    ///
    /// @param keepsPages whether a command waits for a further page, and will need the earlier ones again
    void forgetLoaded(boolean keepsPages) {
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
        noteChange(key, row);
    }

    @Override
    public void putAndCache(Key key, Row row) {
        cache.add(group, key, row);
        noteChange(key, row);
    }

    private void noteChange(Key key, Row row) {
        changed.put(key, row);
        if (deletedSinceExpiry != null) {
            deletedSinceExpiry.remove(key);
        }
        quietUntil = quietUntil.including(row.item().dueAt());
    }

    @Override
    public void remove(Key key) {
        cache.replace(group, key, null);
        changed.put(key, null);
        if (deletedSinceExpiry != null && deletedSinceExpiry.size() < DELETED_KEYS_MAX) {
            deletedSinceExpiry.add(key);
        }
    }

    @Override
    public List<Key> endedBy(long wallMillis, int limit) {
        List<Key> ended = new ArrayList<>();
        hasManyEnded = false;
        Set<Key> deleted = deletedSinceExpiry == null ? Set.of() : deletedSinceExpiry;
        deletedSinceExpiry = null;
        if (wallMillis < quietUntil.millis()) {
            return ended;
        }
        long next = Item.NEVER;
        for (ChangedRows recent : List.of(changed, writing)) {
            for (Map.Entry<Key, @Nullable Row> one : recent.all().entrySet()) {
                Row row = one.getValue();
                long end = row == null ? Item.NEVER : row.item().dueAt();
                next = Math.min(next, end);
                // A row that is being written may have been deleted since.
                if (end <= wallMillis && ended.size() < limit && Objects.equals(row, recent(one.getKey()))) {
                    ended.add(one.getKey());
                }
            }
        }
        StoredRows.Ended found = stored.endedBy(
                group,
                quietUntil,
                wallMillis,
                Math.max(1, limit - ended.size()),
                (key, end) -> deleted.contains(key) ? StoredRows.End.GONE : judge(key, end, limit > 1));
        deletedSinceExpiry = ended.isEmpty() && found.keys().isEmpty() ? null : new HashSet<>();
        ended.addAll(found.keys());
        quietUntil = found.next().including(next);
        hasManyEnded = ended.size() >= MANY_ENDED
                || found.hasMore()
                || (limit > 1 && hasOverdueFields(ended, wallMillis - OVERDUE_MILLIS));
        return ended;
    }

    /// A round removes a limited number of fields. Those that earlier rounds have left are a mass expiry.
    private boolean hasOverdueFields(List<Key> ended, long overdueMillis) {
        return quietUntil.millis() <= overdueMillis
                && ended.stream()
                        .map(this::find)
                        .anyMatch(row -> row != null && row.item().fields().first() <= overdueMillis);
    }

    /// No row expires before this time.
    long nextExpiryMillis() {
        return quietUntil.millis();
    }

    /// Whether the last [#endedBy] has probably left some.
    boolean hasManyEnded() {
        return hasManyEnded;
    }

    /// @param willBeDeleted false at a follower, which only asks whether any key has expired
    private StoredRows.End judge(Key key, long end, boolean willBeDeleted) {
        Row row = find(key);
        if (row == null || row.item().dueAt() != end) {
            return StoredRows.End.GONE;
        }
        if (isRecent(key)) {
            return StoredRows.End.CHANGING;
        }
        if (willBeDeleted) {
            // The leader reads the row again when it deletes the key.
            cache.add(group, key, row);
        }
        return StoredRows.End.DUE;
    }

    @Override
    public List<KeyedRow> after(WantedRows page) {
        return after(page, wanted -> stored.after(group, wanted));
    }

    @Override
    public List<KeyedRow> afterInMemory(WantedRows page) {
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
        // Where all rows of a page were deleted lately, the next one is looked at.
        while (wanted != null && found.isEmpty()) {
            List<KeyedRow> page = storedRows.apply(wanted);
            Key end = page.isEmpty() ? null : page.getLast().key();
            page.forEach(one -> found.put(one.key(), one.row()));
            lay(writing.sorted(), wanted, end, found);
            lay(changed.sorted(), wanted, end, found);
            wanted = end == null ? null : wanted.behind(end);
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

    /// A page of rows for another thread, see [DetachedPage].
    DetachedPage detach(@Nullable Key key, int limit) {
        return new DetachedPage(group, stored, key, limit)
                .with(writing.sorted())
                .with(changed.sorted());
    }

    private static List<KeyedRow> first(Map<Key, Row> found, int limit) {
        List<KeyedRow> page = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<Key, Row> one : found.entrySet()) {
            if (page.size() == limit || bytes >= PAGE_BYTES) {
                break;
            }
            page.add(new KeyedRow(one.getKey(), one.getValue()));
            bytes += one.getValue().item().weight();
        }
        return page;
    }

    /// Lays the changes up to a key over a page of stored rows.
    private static void lay(
            NavigableMap<Key, @Nullable Row> changes, WantedRows page, @Nullable Key end, Map<Key, Row> rows) {
        Key from = page.key();
        NavigableMap<Key, @Nullable Row> behind = from == null ? changes : changes.tailMap(from, false);
        (end == null ? behind : behind.headMap(end, true)).forEach((key, row) -> {
            if (row == null) {
                rows.remove(key);
            } else if (key.isIn(page.databases())) {
                rows.put(key, row);
            }
        });
    }
}
