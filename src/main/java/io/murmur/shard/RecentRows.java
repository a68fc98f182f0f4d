package io.murmur.shard;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.KeyedRow;
import io.murmur.consensus.group.Row;
import io.murmur.consensus.group.RowOnDisk;
import io.murmur.consensus.group.Rows;
import io.murmur.consensus.group.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.storage.rows.StoredRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The rows of a group: those that have changed lately in memory, over those in RocksDB. For one thread.
final class RecentRows implements Rows {

    private static final NavigableMap<Key, @Nullable Row> NONE = Collections.emptyNavigableMap();

    /// With so many ended rows the next ones are looked for soon.
    private static final int MANY_ENDED = 50;

    private final GroupId group;
    private final StoredRows stored;
    private final RowCache cache;
    /// Changed rows, null for deleted ones.
    private NavigableMap<Key, @Nullable Row> changed = new TreeMap<>();
    /// What is being written to RocksDB.
    private NavigableMap<Key, @Nullable Row> writing = NONE;

    /// What was read for somebody who will look again: the rows of a page, nothing for single rows.
    private final Map<WantedRows, List<KeyedRow>> loaded = new HashMap<>();
    /// How often changes have gone from memory to RocksDB. A page that was read before that may lack them.
    private int checkpoints;
    /// No row ends earlier.
    private long quietUntil;

    private boolean hasManyEnded;

    RecentRows(GroupId group, StoredRows stored, RowCache cache) {
        this.cache = cache;
        this.group = group;
        this.stored = stored;
    }

    /// Whether anything has changed since [#beginCheckpoint].
    boolean hasChanged() {
        return !changed.isEmpty();
    }

    /// The changes to write. Nobody changes them any more.
    NavigableMap<Key, @Nullable Row> beginCheckpoint() {
        writing = changed;
        changed = new TreeMap<>();
        return writing;
    }

    /// They are written.
    void endCheckpoint() {
        writing = NONE;
        checkpoints++;
        loaded.clear();
    }

    @Override
    public @Nullable Row find(Key key) {
        return isRecent(key) ? recent(key) : stored.find(group, key);
    }

    private boolean isRecent(Key key) {
        return changed.containsKey(key) || writing.containsKey(key);
    }

    private @Nullable Row recent(Key key) {
        return changed.containsKey(key) ? changed.get(key) : writing.get(key);
    }

    @Override
    public @Nullable Row findInMemory(Key key) {
        if (isRecent(key)) {
            return recent(key);
        }
        Row row = cache.find(group, key);
        if (row != null) {
            return row;
        }
        // A row that was loaded a moment ago may have left RocksDB's cache. Then it is read here, not over and over.
        row = loaded.containsKey(WantedRows.of(key)) ? stored.find(group, key) : stored.findCached(group, key);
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
        if (reading.checkpointsBefore == checkpoints) {
            List<KeyedRow> page = reading.found;
            if (page == null) {
                page = wanted.isPage() ? stored.after(group, wanted.key(), wanted.limit()) : List.of();
            }
            loaded.put(wanted, page);
        }
    }

    /// Nobody waits for rows any more.
    void forgetLoaded() {
        loaded.clear();
    }

    @Override
    public void put(Key key, Row row) {
        cache.replace(group, key, row);
        changed.put(key, row);
        quietUntil = Math.min(quietUntil, row.item().expiresAt());
    }

    @Override
    public void remove(Key key) {
        cache.replace(group, key, null);
        changed.put(key, null);
    }

    @Override
    public List<Key> endedBy(long wallMillis, int limit) {
        List<Key> ended = new ArrayList<>();
        hasManyEnded = false;
        if (wallMillis < quietUntil) {
            return ended;
        }
        long next = Item.NEVER;
        for (NavigableMap<Key, @Nullable Row> recent : List.of(changed, writing)) {
            for (Map.Entry<Key, @Nullable Row> one : recent.entrySet()) {
                Row row = one.getValue();
                long end = row == null ? Item.NEVER : row.item().expiresAt();
                next = Math.min(next, end);
                if (end <= wallMillis && ended.size() < limit) {
                    ended.add(one.getKey());
                }
            }
        }
        StoredRows.Ended found = stored.endedBy(group, quietUntil, wallMillis, limit - ended.size(), this::judge);
        ended.addAll(found.keys());
        hasManyEnded = ended.size() >= MANY_ENDED || found.hasMore();
        quietUntil = Math.min(next, found.next());
        return ended;
    }

    /// Whether the last [#endedBy] has probably left some.
    boolean hasManyEnded() {
        return hasManyEnded;
    }

    private StoredRows.End judge(Key key, long end) {
        Row row = find(key);
        if (row == null || row.item().expiresAt() != end) {
            return StoredRows.End.GONE;
        }
        return isRecent(key) ? StoredRows.End.CHANGING : StoredRows.End.DUE;
    }

    @Override
    public List<KeyedRow> after(@Nullable Key key, int limit) {
        return after(key, limit, from -> stored.after(group, from, limit));
    }

    @Override
    public List<KeyedRow> afterInMemory(@Nullable Key key, int limit) {
        return after(key, limit, from -> {
            WantedRows wanted = new WantedRows(from, limit);
            List<KeyedRow> page = loaded.get(wanted);
            if (page == null) {
                throw new RowOnDisk(wanted);
            }
            return page;
        });
    }

    private List<KeyedRow> after(@Nullable Key key, int limit, Function<@Nullable Key, List<KeyedRow>> storedBehind) {
        TreeMap<Key, Row> found = new TreeMap<>();
        Key from = key;
        boolean hasMore = true;
        // Where all rows of a page were deleted lately, the next one is looked at.
        while (hasMore && found.isEmpty()) {
            List<KeyedRow> page = storedBehind.apply(from);
            hasMore = !page.isEmpty();
            Key end = hasMore ? page.getLast().key() : null;
            page.forEach(one -> found.put(one.key(), one.row()));
            lay(writing, from, end, found);
            lay(changed, from, end, found);
            from = end;
        }
        return first(found, limit);
    }

    /// A page of rows for another thread, see [DetachedPage].
    DetachedPage detach(@Nullable Key key, int limit) {
        return new DetachedPage(group, stored, key, limit).with(writing).with(changed);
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

    /// Lays the changes between two keys over stored rows.
    private static void lay(
            NavigableMap<Key, @Nullable Row> changes, @Nullable Key from, @Nullable Key end, Map<Key, Row> rows) {
        NavigableMap<Key, @Nullable Row> behind = from == null ? changes : changes.tailMap(from, false);
        (end == null ? behind : behind.headMap(end, true)).forEach((key, row) -> {
            if (row == null) {
                rows.remove(key);
            } else {
                rows.put(key, row);
            }
        });
    }
}
