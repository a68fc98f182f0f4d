package io.murmur.shard.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.Usage;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.RowOnDisk;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecentRowsTest {

    private static final Key KEY = Key.of("k");
    private static final GroupId GROUP = new GroupId(3);

    @AutoClose
    private final StoredRows stored;

    private final RowCache cache = new RowCache(1 << 16);
    private final RecentRows rows;

    RecentRowsTest(@TempDir Path folder) throws IOException {
        stored = new RocksRows(folder, 1 << 20, 1 << 20);
        rows = new RecentRows(GROUP, stored, cache, Safeguards.ALL);
    }

    @BeforeEach
    void storeSome() throws IOException {
        rows.put(KEY, ending(100, 1));
        settle();
    }

    private static Row ending(long millis, long index) {
        return new Row(Item.text(new byte[] {1}).withExpiry(millis), index);
    }

    private void settle() throws IOException {
        cache.beginCheckpoint();
        stored.write(
                List.of(new StoredRows.Changes(GROUP, rows.beginCheckpoint(), Checkpoint.empty(true)::writeTo)), 1);
        rows.endCheckpoint();
        cache.endCheckpoint();
    }

    @Test
    void showsNoCachedRowThatHasChangedSince() throws IOException {
        assertEquals(ending(100, 1), rows.findInMemory(KEY));
        rows.put(KEY, ending(500, 2));
        settle();
        assertEquals(ending(500, 2), rows.findInMemory(KEY));
        rows.remove(KEY);
        settle();
        assertNull(rows.findInMemory(KEY));
    }

    @Test
    void findsCachedRowWithoutReadingStoredOnes() {
        RecentRows fresh = new RecentRows(GROUP, stored, cache, Safeguards.ALL);
        assertNull(fresh.findIfCached(KEY));
        assertEquals(ending(100, 1), fresh.findInMemory(KEY));
        assertEquals(ending(100, 1), fresh.findIfCached(KEY));
        fresh.remove(KEY);
        assertNull(fresh.findIfCached(KEY));
        fresh.put(KEY, ending(500, 2));
        assertEquals(ending(500, 2), fresh.findIfCached(KEY));
    }

    @Test
    void cachesRowThatACommandHasWaitedFor() {
        RecentRows fresh = new RecentRows(GROUP, stored, cache, Safeguards.ALL);
        assertEquals(ending(100, 1), fresh.findAndCache(KEY));
        assertEquals(ending(100, 1), fresh.findIfCached(KEY));
    }

    @Test
    void keepsWrittenRowAfterItsCheckpoint() {
        assertEquals(ending(100, 1), rows.findIfCached(KEY));
    }

    @Test
    void streamOfNewKeysEvictsOnlyRowsThatNobodyUses() throws IOException {
        Key written = Key.of("written");
        Key requested = Key.of("requested");
        Key read = Key.of("read");
        stored.write(List.of(new StoredRows.Changes(GROUP, Map.of(read, ending(1, 1)), out -> out.u8(1))), 1);
        assertEquals(ending(1, 1), rows.findInMemory(read));
        rows.put(written, ending(2, 2));
        rows.putAndCache(requested, ending(3, 3));

        for (int i = 0; i < 10_000; i++) {
            rows.put(Key.of("new" + i), ending(Item.NEVER, 4));
            if (cache.needsCheckpoint()) {
                settle();
            }
        }

        assertEquals(ending(1, 1), rows.findIfCached(read));
        assertEquals(ending(3, 3), rows.findIfCached(requested));
        assertNull(rows.findIfCached(written));
    }

    private void putAll(String prefix, int count, int valueBytes) throws IOException {
        for (int i = 0; i < count; i++) {
            rows.put(Key.of(prefix + i), new Row(Item.text(new byte[valueBytes]), 1));
            if (cache.needsCheckpoint()) {
                settle();
            }
        }
    }

    private void assertAllCached(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            assertNotNull(rows.findIfCached(Key.of(prefix + i)), prefix + i);
        }
    }

    /// Stores rows that the cache treats as used repeatedly. Each takes about 130 of its 58,000 bytes.
    private void putReused(String prefix, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            rows.putAndCache(Key.of(prefix + i), new Row(Item.text(new byte[100]), 1));
        }
        settle();
    }

    @Test
    void oldVersionsOfRowsDoNotDisplaceOtherRows() throws IOException {
        putReused("idle", 200);
        for (int round = 0; round < 30; round++) {
            // A row that shrinks or grows this much needs a new entry.
            putAll("busy", 60, round % 2 == 0 ? 150 : 10);
            settle();
        }
        assertAllCached("idle", 200);
    }

    @Test
    void rowsThatAreOnlyUsedWhileNewDoNotDisplaceOtherRows() throws IOException {
        putReused("idle", 330);
        for (int step = 0; step < 4_000; step++) {
            Key page = Key.of("page" + step / 4);
            var _ = rows.findIfCached(page);
            rows.put(page, new Row(Item.text(new byte[40 * (1 + step % 4)]), 1));
            if (step % 4 == 3 && cache.needsCheckpoint()) {
                settle();
            }
        }
        assertAllCached("idle", 330);
    }

    @Test
    void keepsRowsInUseDuringAScan() throws IOException {
        putReused("busy", 50);
        for (int i = 0; i < 5_000; i++) {
            rows.putAndCache(Key.of("scanned" + i), new Row(Item.text(new byte[100]), 1));
            if (i % 50 == 0) {
                settle();
                assertAllCached("busy", 50);
            }
        }
    }

    @Test
    void isFullBeforeRowsWithoutAChunkFillTheHeap() {
        Row row = new Row(Item.text(new byte[10_000]), 1);
        try (RowCache largeCache = new RowCache(16 << 20)) {
            RecentRows fresh = new RecentRows(GROUP, stored, largeCache, Safeguards.ALL);
            IntStream.range(0, 1_400).forEach(i -> fresh.putAndCache(Key.of("old" + i), row));
            largeCache.beginCheckpoint();
            var _ = fresh.beginCheckpoint();
            fresh.endCheckpoint();
            largeCache.endCheckpoint();
            // A chunk has 26 rows, so these few changes hold half of the chunks until their checkpoint ends.
            IntStream.range(0, 53).forEach(i -> fresh.put(Key.of("old" + 26 * i), row));
            largeCache.beginCheckpoint();
            var _ = fresh.beginCheckpoint();

            for (int i = 0; !largeCache.isFull(); i++) {
                fresh.put(Key.of("new" + i), row);
            }

            long heapBytes = largeCache.heapBytes();
            assertTrue(heapBytes > 0 && heapBytes < 9 << 20, heapBytes + " bytes in the heap");
            fresh.endCheckpoint();
            largeCache.endCheckpoint();
            assertFalse(largeCache.isFull());
        }
    }

    @Test
    void combinesChangesOfAGrowingRow() {
        for (int i = 0; i < 10_000; i++) {
            rows.put(KEY, new Row(Item.text(new byte[i / 100]), i));
        }
        assertFalse(cache.needsCheckpoint());
        List<Row> written = new ArrayList<>();
        rows.beginCheckpoint().forEach((_, row) -> written.add(row));
        assertEquals(List.of(new Row(Item.text(new byte[99]), 9_999)), written);
    }

    @Test
    void findsExpiredKeys() {
        assertEquals(List.of(), rows.expiredBy(99, 10, 4_000));
        assertEquals(List.of(KEY), rows.expiredBy(100, 10, 4_000));
    }

    @Test
    void forgetsExpiryOfReplacedRow() throws IOException {
        rows.put(KEY, ending(500, 2));
        assertEquals(List.of(), rows.expiredBy(100, 10, 4_000));
        settle();
        assertEquals(List.of(), rows.expiredBy(100, 10, 4_000));
        assertEquals(List.of(KEY), rows.expiredBy(500, 10, 4_000));
    }

    @Test
    void examinesOnlyTheAllowedNumberOfDirtyExpiryTimes() {
        Key renewed = Key.of("renewed");
        for (int millis = 1; millis <= 10; millis++) {
            rows.put(renewed, ending(millis, 2));
        }
        assertEquals(List.of(), rows.expiredBy(50, 10, 6));
        assertTrue(rows.hasManyExpired());
        assertEquals(List.of(renewed), rows.expiredBy(50, 10, 6));
    }

    /// A follower asks for one key, and under load it nearly always has one among its recent rows.
    @Test
    void removesOldExpiryTimesWhileRecentRowsAreDue() throws IOException {
        rows.remove(KEY);
        settle();
        rows.put(Key.of("recent"), ending(150, 2));
        assertEquals(List.of(Key.of("recent")), rows.expiredBy(200, 1, 4_000));
        assertEquals(
                List.of(),
                stored.findExpired(
                                GROUP,
                                StoredRows.ExpiryMark.at(0),
                                200,
                                10,
                                4_000,
                                (_, _) -> StoredRows.ExpiryStatus.DUE)
                        .keys());
    }

    @Test
    void keepsExpiryOfKeyThatReturnsDuringAMassExpiry() throws IOException {
        assertEquals(List.of(KEY), rows.expiredBy(100, 10, 4_000));
        rows.remove(KEY);
        rows.put(KEY, ending(100, 2));
        settle();

        assertEquals(List.of(KEY), rows.expiredBy(100, 10, 4_000));
        rows.remove(KEY);
        settle();
        assertEquals(List.of(), rows.expiredBy(100, 10, 4_000));
        assertEquals(Item.NEVER, rows.nextExpiryMillis());
    }

    @Test
    void keepsExpiryThatIsWrittenAgain() throws IOException {
        rows.put(KEY, ending(100, 2));
        assertEquals(List.of(KEY), rows.expiredBy(100, 10, 4_000));
        settle();
        assertEquals(List.of(KEY), rows.expiredBy(100, 10, 4_000));
    }

    /// Beyond a limit the number of rows is an estimate.
    @Test
    void countsRows() throws IOException {
        IntStream.range(0, 20_000).forEach(i -> rows.put(Key.of("key" + i), ending(Item.NEVER, 1)));
        settle();
        assertEquals(
                20_001,
                stored.estimate(GROUP, 30_000, Long.MAX_VALUE, (_, _) -> 1).keys());
        assertEquals(
                20_001.0,
                (double) stored.estimate(GROUP, 5_000, Long.MAX_VALUE, (_, _) -> 1)
                        .keys(),
                1_000);
        assertEquals(
                0,
                stored.estimate(new GroupId(GROUP.number() + 1), 5_000, Long.MAX_VALUE, (_, _) -> 1)
                        .keys());
        // A row has more than one byte, so this reads about 1,000.
        assertEquals(
                20_001.0,
                (double) stored.estimate(GROUP, 30_000, 12_000, (_, _) -> 1).keys(),
                4_000);
    }

    @Test
    void pageThatCouldNotBeReadIsNotEmpty() {
        RecentRows.BackgroundRead failed = rows.read(new WantedRows(null, 5));
        rows.onLoaded(failed);
        assertEquals(rows.readPage(new WantedRows(null, 5)), rows.readPageInMemory(new WantedRows(null, 5)));
        assertEquals(1, rows.readPageInMemory(new WantedRows(null, 5)).size());
    }

    /// Each page begins after a key, and only the last page is empty.
    @Test
    void listsChangesOverStoredRows() throws IOException {
        List<Key> keys =
                IntStream.range(0, 20).mapToObj(i -> Key.of("key" + i)).sorted().toList();
        keys.forEach(key -> rows.put(key, ending(Item.NEVER, 1)));
        rows.remove(KEY);
        settle();
        assertNull(rows.find(KEY));
        // Delete a whole page of stored rows.
        keys.subList(0, 10).forEach(rows::remove);
        List<Key> listed = new ArrayList<>();
        List<KeyedRow> page = rows.readPage(new WantedRows(null, 5));
        while (!page.isEmpty()) {
            page.forEach(one -> listed.add(one.key()));
            page = rows.readPage(new WantedRows(listed.getLast(), 5));
        }
        assertEquals(keys.subList(10, 20), listed);
    }

    @Test
    void listingPassesMoreDeletedPagesThanMayBeLoaded() throws IOException {
        List<Key> keys =
                IntStream.range(0, 50).mapToObj(i -> Key.of("key" + i)).sorted().toList();
        keys.forEach(key -> rows.put(key, ending(Item.NEVER, 1)));
        rows.remove(KEY);
        settle();
        keys.subList(0, 49).forEach(rows::remove);

        List<KeyedRow> page = List.of();
        for (int attempt = 0; attempt < 200 && page.isEmpty(); attempt++) {
            try {
                page = rows.readPageInMemory(new WantedRows(null, 1));
            } catch (RowOnDisk missing) {
                rows.forgetLoaded(true);
                RecentRows.BackgroundRead read = rows.read(missing.wanted());
                read.run();
                rows.onLoaded(read);
            }
        }

        assertEquals(List.of(new KeyedRow(keys.getLast(), ending(Item.NEVER, 1))), page);
    }

    @Test
    void cachesRowThatWasReadInBackground() {
        RecentRows fresh = new RecentRows(GROUP, stored, new RowCache(1 << 16), Safeguards.ALL);
        RecentRows.BackgroundRead read = fresh.read(WantedRows.of(KEY));
        read.run();
        assertNull(fresh.findIfCached(KEY));
        fresh.onLoaded(read);
        assertEquals(ending(100, 1), fresh.findIfCached(KEY));
    }

    @Test
    void dropsRowsThatAreReadFasterThanTheShardTakesThem() throws IOException {
        Row large = new Row(Item.text(new byte[30_000]), 1);
        List<Key> keys = IntStream.range(0, 200).mapToObj(i -> Key.of("k" + i)).toList();
        keys.forEach(key -> rows.put(key, large));
        settle();
        try (RowCache largeCache = new RowCache(16 << 20)) {
            RecentRows fresh = new RecentRows(GROUP, stored, largeCache, Safeguards.ALL);
            List<RecentRows.BackgroundRead> reads = new ArrayList<>();
            keys.forEach(key -> reads.add(fresh.read(WantedRows.of(key))));
            reads.forEach(Runnable::run);
            reads.forEach(fresh::onLoaded);
            assertEquals(large, fresh.findIfCached(keys.getFirst()));
            assertNull(fresh.findIfCached(keys.getLast()));
            assertEquals(large, fresh.findInMemory(keys.getLast()));

            RecentRows.BackgroundRead later = fresh.read(WantedRows.of(keys.get(198)));
            later.run();
            fresh.onLoaded(later);
            assertEquals(large, fresh.findIfCached(keys.get(198)));
        }
    }

    @Test
    void readsDirectlyWhileTooManyLoadedRowsAreNotCached() {
        RecentRows slow = onSlowDisk();
        for (int i = 0; i < 5_000; i++) {
            // A read that has not run counts as failed.
            slow.onLoaded(slow.read(WantedRows.of(Key.of("failed" + i))));
        }
        assertNull(slow.findInMemory(Key.of("failed4999")));
        assertEquals(ending(100, 1), slow.findInMemory(KEY));

        slow.forgetLoaded(false);
        assertThrows(RowOnDisk.class, () -> slow.findInMemory(Key.of("other")));
    }

    @Test
    void keepsReadingInBackgroundAfterManyCachedLoads() {
        RecentRows slow = onSlowDisk();
        for (int i = 0; i < 5_000; i++) {
            RecentRows.BackgroundRead read = slow.read(WantedRows.of(Key.of("absent" + i)));
            read.run();
            slow.onLoaded(read);
        }
        assertThrows(RowOnDisk.class, () -> slow.findInMemory(KEY));

        slow.onLoaded(slow.read(WantedRows.of(KEY)));
        assertEquals(ending(100, 1), slow.findInMemory(KEY));
    }

    private RecentRows onSlowDisk() {
        InvocationHandler handler = (_, method, arguments) ->
                method.getName().equals("areReadsFast") ? false : method.invoke(stored, arguments);
        Class<?>[] types = {StoredRows.class};
        StoredRows slow = (StoredRows) Proxy.newProxyInstance(StoredRows.class.getClassLoader(), types, handler);
        return new RecentRows(GROUP, slow, new RowCache(1 << 20), Safeguards.ALL);
    }

    @Test
    void discardsBackgroundReadOfKeyThatHasChanged() {
        assertEquals(ending(500, 2), findAfterOvertakenRead(Safeguards.ALL));
        assertEquals(ending(100, 1), findAfterOvertakenRead(Safeguards.without(Safeguard.DISCARD_OUTDATED_READ)));
    }

    private Row findAfterOvertakenRead(Safeguards safeguards) {
        RecentRows fresh = new RecentRows(GROUP, stored, new RowCache(1 << 16), safeguards);
        RecentRows.BackgroundRead read = fresh.read(WantedRows.of(KEY));
        read.run();
        fresh.put(KEY, ending(500, 2));
        fresh.onLoaded(read);
        return Objects.requireNonNull(fresh.findInMemory(KEY));
    }

    /// A full cache deletes a row for each one that it writes. New rows in another database do not help a listing.
    @Test
    void deletionsNeedACheckpointOnlyIfFewRowsOfTheirDatabaseAreNew() {
        try (RowCache large = new RowCache(48 << 20)) {
            RecentRows changes = new RecentRows(GROUP, stored, large, Safeguards.ALL);
            for (int i = 0; i < 11_000; i++) {
                changes.put(Key.of("new" + i), ending(Item.NEVER, 2));
                changes.remove(Key.of("old" + i));
            }
            assertFalse(large.needsCheckpoint());
            for (int i = 0; i < 11_000; i++) {
                changes.remove(Key.inDatabase(1, Key.of("old" + i).bytes()));
            }
            assertTrue(large.needsCheckpoint());
        }
    }

    /// A sample of the rows would either miss the large collection or multiply it.
    @Test
    void estimatesTheBytesOfOneLargeCollectionAmongManySmallKeys() throws IOException {
        Workspace workspace = new Workspace(
                _ -> null,
                0,
                new CommandEnvironment() {
                    @Override
                    public boolean hasSizeLimits() {
                        return true;
                    }
                },
                () -> 0,
                Long.MAX_VALUE);
        Engine engine = new Engine(1 << 20);
        for (int i = 0; i < 200; i++) {
            var _ = engine.run(Request.of("RPUSH", "queue", "v".repeat(2_000)), workspace, Client.forDatabase(0));
        }
        for (int i = 0; i < 20_000; i++) {
            workspace.put(Key.of("k" + (10_000 + i)), Item.text(new byte[14]));
        }
        workspace.changes().forEach((key, item) -> rows.put(key, new Row(item, 2)));
        settle();
        Usage usage = stored.estimate(GROUP, 2_000, Long.MAX_VALUE, (key, item) -> item.size(key))
                .databases()
                .get(0);
        assertEquals(20_002.0, (double) usage.keys(), 1_500);
        assertEquals(800_000.0, (double) usage.bytes(), 40_000);
    }
}
