package io.murmur.shard.rows;

import io.murmur.bytes.BytesWriter;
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
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The rows of one group. Changed rows are held in the shard's [RowCache], and override the rows in RocksDB. Not
/// thread-safe.
///
/// A change is first listed in `changed`. A checkpoint moves that list to `writing`, and drops it when RocksDB has the
/// rows. The cache never returns an outdated row, so a lookup tries the cache, then the two lists, and then RocksDB.
public final class RecentRows implements Rows {

    /// If a search finds at least this number of expired rows, the next search follows soon.
    private static final int MANY_EXPIRED = 50;

    /// The age at which an expired field is overdue. It is longer than the interval between two regular searches.
    private static final long OVERDUE_MILLIS = 1_500;

    /// The limit for loaded pages, so that overlapping listings do not keep all pages in memory. A listing whose
    /// pages were dropped reads them again.
    private static final int LOADED_PAGES_MAX = 32;

    /// The limit for loaded keys. A bulk load can postpone [#forgetLoaded] for as long as it lasts.
    private static final int LOADED_KEYS_MAX = 4_096;

    private final GroupId group;
    private final StoredRows stored;
    private final RowCache cache;
    private final Safeguards safeguards;
    /// The number that identifies this replica's rows in the cache.
    private final int owner;
    private ChangedRows changed;
    /// The changes that the running checkpoint is writing to RocksDB.
    private ChangedRows writing;
    /// A lower bound for the expiry times that the running checkpoint adds to RocksDB's index.
    private long writingExpiryMillis = Item.NEVER;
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

    /// The number of checkpoints at which the last wait for a row is no longer recent.
    private int waitedUntilCheckpoint;
    /// A lower bound for the expiry times of all rows.
    private ExpiryMark earliestExpiry = ExpiryMark.at(0);

    private boolean hasManyExpired;

    public RecentRows(GroupId group, StoredRows stored, RowCache cache, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.cache = cache;
        this.group = group;
        this.stored = stored;
        this.owner = cache.newOwner();
        this.changed = new ChangedRows(cache, owner);
        this.writing = new ChangedRows(cache, owner);
    }

    /// Returns whether any row has changed since the last call of [#beginCheckpoint].
    public boolean hasChanged() {
        return !changed.isEmpty();
    }

    /// Returns the changes that the checkpoint must write. Must be called together with [RowCache#beginCheckpoint].
    public StoredRows.ChangeSource beginCheckpoint() {
        Invariant.check(writing.isEmpty(), "a checkpoint must end before the next one begins");
        writing = changed;
        changed = new ChangedRows(cache, owner);
        writingExpiryMillis = writing.earliestExpiryMillis();
        return writing;
    }

    /// Forgets the changes of the checkpoint, because RocksDB has them.
    public void endCheckpoint() {
        writing.release();
        writing = new ChangedRows(cache, owner);
        // A search may have passed expiry times that RocksDB's index did not have yet. It must still delete them.
        earliestExpiry = earliestExpiry.earlierOf(writingExpiryMillis);
        checkpointCount++;
        loadedPages.clear();
    }

    /// Discards the changes that no checkpoint has taken, because this node is no longer a replica of the group. The
    /// cache will reuse their entries.
    public void drop() {
        changed.release();
        changed = new ChangedRows(cache, owner);
    }

    @Override
    public @Nullable Row find(Key key) {
        long address = cache.search(owner, key);
        if (address != RowCache.NONE) {
            return cache.use(address);
        }
        return hasRecentChange(key) ? recent(key) : stored.find(group, key);
    }

    @Override
    public void prefetch(Collection<Key> keys) {
        cache.prefetch(owner, keys);
    }

    @Override
    public boolean hasWaitedForDisk() {
        return checkpointCount < waitedUntilCheckpoint;
    }

    private boolean hasRecentChange(Key key) {
        return changed.search(key) != RowCache.NONE || writing.search(key) != RowCache.NONE;
    }

    /// Returns the dirty row of a key, or null if the row is deleted or not dirty.
    private @Nullable Row recent(Key key) {
        long address = changed.search(key);
        if (address != RowCache.NONE) {
            return changed.rowAt(address);
        }
        address = writing.search(key);
        return address == RowCache.NONE ? null : writing.rowAt(address);
    }

    @Override
    public @Nullable Row findInMemory(Key key) {
        return find(key, true, false);
    }

    @Override
    public int checksumInMemory(Key key, BytesWriter scratch) {
        long address = cache.search(owner, key);
        return address == RowCache.NONE ? Rows.super.checksumInMemory(key, scratch) : cache.checksumAt(address);
    }

    @Override
    public @Nullable Row findAndCache(Key key) {
        return find(key, true, true);
    }

    @Override
    public @Nullable Row findReplaced(Key key) {
        return find(key, false, false);
    }

    private @Nullable Row find(Key key, boolean caches, boolean mayBlock) {
        long address = cache.search(owner, key);
        if (address != RowCache.NONE) {
            return cache.use(address);
        } else if (hasRecentChange(key)) {
            return recent(key);
        }
        // A row that was just loaded is missing if its reader has dropped it, or if its read has failed. Read it here,
        // or it would be loaded forever. If `loadedKeys` is full, that may be true of any key.
        if (!mayBlock && !stored.areReadsFast() && !loadedKeys.contains(key) && loadedKeys.size() < LOADED_KEYS_MAX) {
            waitedUntilCheckpoint = checkpointCount + 2;
            throw new RowOnDisk(WantedRows.of(key));
        }
        Row row = stored.find(group, key);
        if (caches) {
            cache.add(owner, key, row);
        }
        return row;
    }

    @Override
    public @Nullable Row findIfChanged(Key key) {
        long address = cache.search(owner, key);
        if (address == RowCache.NONE) {
            return recent(key);
        }
        return cache.chunkOf(address).isDirty(address) ? cache.use(address) : null;
    }

    @Override
    public @Nullable Row findIfCached(Key key) {
        long address = cache.search(owner, key);
        return address == RowCache.NONE ? recent(key) : cache.use(address);
    }

    /// A read that runs on a thread that may wait for the disk.
    public final class BackgroundRead implements Runnable {

        private final WantedRows wanted;
        private final int checkpointsBefore = checkpointCount;
        /// The rows that were read. It is null before the read, after a failed read, and for a single row that was
        /// dropped.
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
            // Pipelines could fill the heap while the shard is busy. The shard reads a dropped row again, from memory.
            return cache.accepts(key, row) && cache.reserveIncoming(row) ? List.of(new KeyedRow(key, row)) : null;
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
            Row row = found == null || found.isEmpty() ? null : found.getFirst().row();
            if (row != null) {
                cache.releaseIncoming(row);
            }
            if (currentReads.remove(key, backgroundRead) && found != null) {
                cache.add(owner, key, row);
            }
            // A cached row needs its key only if it is evicted at once, so leave half of the space to the other rows.
            boolean isCached = cache.search(owner, key) != RowCache.NONE;
            if (loadedKeys.size() < (isCached ? LOADED_KEYS_MAX / 2 : LOADED_KEYS_MAX)) {
                loadedKeys.add(key);
            }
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
        recordChange(key, row, false);
    }

    @Override
    public void putAndCache(Key key, Row row) {
        recordChange(key, row, true);
    }

    @Override
    public void remove(Key key) {
        recordChange(key, null, false);
    }

    private void recordChange(Key key, @Nullable Row row, boolean isHot) {
        if (!currentReads.isEmpty() && safeguards.has(Safeguard.DISCARD_OUTDATED_READ)) {
            currentReads.remove(key);
        }
        changed.put(key, row, isHot);
        earliestExpiry = earliestExpiry.earlierOf(dueAt(row));
    }

    private static long dueAt(@Nullable Row row) {
        return row == null ? Item.NEVER : row.item().dueAt();
    }

    @Override
    public List<Key> expiredBy(long wallMillis, int limit, int examinedMax) {
        hasManyExpired = false;
        if (wallMillis < earliestExpiry.millis()) {
            return List.of();
        }
        // First search the dirty rows, which are not in RocksDB's expiry index yet.
        Set<Key> dirtyKeys = new LinkedHashSet<>();
        boolean hasGivenUp = false;
        for (ChangedRows changes : List.of(writing, changed)) {
            hasGivenUp |= changes.findExpired(wallMillis, limit, examinedMax, key -> dueAt(recent(key)), dirtyKeys);
        }
        List<Key> expired = new ArrayList<>(dirtyKeys);
        StoredRows.ExpiredKeys found = stored.findExpired(
                group,
                earliestExpiry,
                wallMillis,
                Math.max(1, limit - expired.size()),
                examinedMax,
                // A limit of 1 comes from a follower, which only checks whether any key has expired.
                (key, end) -> classify(key, end, limit > 1));
        expired.addAll(found.keys());
        earliestExpiry =
                found.next().earlierOf(Math.min(writing.earliestExpiryMillis(), changed.earliestExpiryMillis()));
        hasManyExpired = expired.size() >= MANY_EXPIRED
                || hasGivenUp
                || found.hasMore()
                || (limit > 1 && hasOverdueFields(expired, wallMillis - OVERDUE_MILLIS));
        return Collections.unmodifiableList(expired);
    }

    /// Returns whether any of the rows has a field that expired before `overdueMillis`. One search removes only a
    /// limited number of fields, so fields that earlier searches have left indicate a mass expiry.
    private boolean hasOverdueFields(List<Key> expired, long overdueMillis) {
        return earliestExpiry.millis() <= overdueMillis
                && expired.stream()
                        .map(this::find)
                        .anyMatch(row -> row != null && row.item().fieldExpiry().earliest() <= overdueMillis);
    }

    @Override
    public long nextExpiryMillis() {
        return earliestExpiry.millis();
    }

    /// Returns the position at which the next call of [#expiredBy] begins.
    public ExpiryMark expiryPosition() {
        return earliestExpiry;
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
            cache.add(owner, key, row);
        }
        return StoredRows.ExpiryStatus.DUE;
    }

    @Override
    public List<KeyedRow> readPage(WantedRows page) {
        return MergedPages.read(page, wanted -> stored.after(group, wanted), writing, changed);
    }

    @Override
    public List<KeyedRow> readPageInMemory(WantedRows page) {
        return MergedPages.read(page, this::loadedPage, writing, changed);
    }

    private List<KeyedRow> loadedPage(WantedRows wanted) {
        List<KeyedRow> rows = loadedPages.get(wanted);
        if (rows != null) {
            return rows;
        } else if (loadedPages.size() < LOADED_PAGES_MAX) {
            throw new RowOnDisk(wanted);
        }
        // Loading one more page would drop the earlier ones, so a listing that needs all of them would never end.
        return stored.after(group, wanted);
    }

    @Override
    public FrozenRows freeze() {
        return new FrozenRows(new RowSnapshot(stored.freeze(group), cache, writing, changed));
    }

    /// Returns a page of rows that a background thread can read. See [DetachedPage].
    public DetachedPage detach(@Nullable Key key, int limit) {
        return new DetachedPage(group, stored, new WantedRows(key, limit), writing, changed);
    }
}
