package io.murmur.shard.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares two replicas that share a cache with sorted maps, under random changes, reads, checkpoints and backups.
final class RowCacheTest {

    private static final int SEEDS = 12;
    private static final int STEPS = 4_000;

    @Test
    void behavesLikeASortedMap(@TempDir Path folder) throws IOException {
        int fullCount = 0;
        int evictedCount = 0;
        try (StoredRows stored = new RocksRows(folder, 1 << 20, 16 << 20)) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Run run = new Run(seed, stored);
                for (int step = 1; step <= STEPS; step++) {
                    run.step(step);
                }
                fullCount += run.fullCount;
                evictedCount += run.evictedCount;
            }
        }
        assertTrue(fullCount > 100 && evictedCount > 100, fullCount + " times full, " + evictedCount + " evicted");
    }

    /// Memory is allocated only when it is used, and not from the JVM's limit for direct buffers.
    @Test
    void canBeLargerThanTheHeap() {
        try (RowCache cache = new RowCache(64L << 30)) {
            Key key = Key.of("k");
            Row row = new Row(Item.text(new byte[20_000]), 1);
            cache.add(1, key, row);
            assertEquals(row, cache.use(cache.search(1, key)));
        }
    }

    private record Replica(
            GroupId group, RecentRows rows, TreeMap<Key, Row> model, Set<Key> changed, Set<Key> writing) {
        boolean isDirty(Key key) {
            return changed.contains(key) || writing.contains(key);
        }
    }

    private record Backup(FrozenRows frozen, NavigableMap<Key, Row> model) {}

    private static final class Run {
        private final String name;
        private final SplittableRandom random;
        private final StoredRows stored;
        private final RowCache cache;
        private final int keyCount;
        private final List<Replica> replicas = new ArrayList<>();
        private final List<Runnable> runningReads = new ArrayList<>();
        private @Nullable List<StoredRows.Changes> checkpoint;
        private boolean isWritten;
        private @Nullable Backup backup;
        private int fullCount;
        private int evictedCount;

        Run(int seed, StoredRows stored) {
            this.name = "seed " + seed;
            this.random = new SplittableRandom(seed);
            this.stored = stored;
            this.cache = new RowCache(2_048L << seed % 6);
            this.keyCount = seed % 4 == 0 ? 10 : 300;
            for (int i = 0; i < 2; i++) {
                GroupId group = new GroupId(2 * seed + i);
                RecentRows rows = new RecentRows(group, stored, cache, Safeguards.ALL);
                replicas.add(new Replica(group, rows, new TreeMap<>(), new TreeSet<>(), new TreeSet<>()));
            }
        }

        private Key randomKey() {
            return Key.inDatabase(
                    random.nextInt(10) / 9,
                    Value.of("key" + random.nextInt(keyCount)).bytes());
        }

        void step(int now) throws IOException {
            Replica replica = replicas.get(random.nextInt(replicas.size()));
            Key key = randomKey();
            int choice = random.nextInt(400);
            if (choice < 200) {
                change(replica, key, now);
            } else if (choice < 320) {
                find(replica, key);
            } else if (choice < 350) {
                RecentRows.BackgroundRead read = replica.rows().read(WantedRows.of(key));
                read.run();
                runningReads.add(() -> replica.rows().onLoaded(read));
            } else if (choice < 380 && !runningReads.isEmpty()) {
                runningReads.remove(random.nextInt(runningReads.size())).run();
            } else if (choice < 386) {
                expire(replica, now);
            } else if (choice < 394) {
                advanceCheckpoint();
            } else if (choice < 396) {
                list(replica, random.nextBoolean() ? 1 : Key.ALL_DATABASES);
            } else if (choice < 398) {
                audit(replica);
            } else {
                advanceBackup(replica);
            }
            fullCount += cache.isFull() ? 1 : 0;
        }

        private void change(Replica replica, Key key, int now) {
            if (random.nextInt(5) == 0) {
                replica.rows().remove(key);
                replica.model().remove(key);
                return;
            }
            byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 1_000 : 40)];
            random.nextBytes(value);
            // Expiry times are rounded, so that a key often gets the same time again.
            long expiry = random.nextBoolean() ? Item.NEVER : (now / 500 + random.nextInt(3)) * 500L;
            Row row = new Row(Item.text(value).withExpiry(expiry), now);
            if (random.nextInt(10) == 0) {
                replica.rows().putAndCache(key, row);
            } else {
                replica.rows().put(key, row);
            }
            replica.model().put(key, row);
            replica.changed().add(key);
        }

        private void find(Replica replica, Key key) {
            Row expected = replica.model().get(key);
            Row cached = replica.rows().findIfCached(key);
            assertTrue(cached == null || cached.equals(expected), name);
            Row dirty = replica.rows().findIfChanged(key);
            assertEquals(replica.isDirty(key) ? expected : null, dirty, name);
            evictedCount += cached == null && expected != null ? 1 : 0;
            boolean caches = random.nextBoolean() && stored.areReadsFast();
            assertEquals(
                    expected,
                    caches ? replica.rows().findInMemory(key) : replica.rows().find(key),
                    name);
        }

        private void expire(Replica replica, int now) {
            for (List<Key> keys = replica.rows().expiredBy(now, 7, 4_000);
                    !keys.isEmpty();
                    keys = replica.rows().expiredBy(now, 7, 4_000)) {
                for (Key key : keys) {
                    Row row = Objects.requireNonNull(replica.model().remove(key), name);
                    assertTrue(row.item().hasEndedAt(now), name);
                    replica.rows().remove(key);
                }
            }
            for (Row row : replica.model().values()) {
                assertFalse(row.item().hasEndedAt(now), name);
                assertTrue(replica.rows().nextExpiryMillis() <= row.item().dueAt(), name);
            }
        }

        /// Begins, writes or ends a checkpoint, so that other steps happen between these stages.
        private void advanceCheckpoint() throws IOException {
            if (checkpoint == null) {
                cache.beginCheckpoint();
                for (Replica replica : replicas) {
                    replica.writing().addAll(replica.changed());
                    replica.changed().clear();
                }
                checkpoint = replicas.stream()
                        .map(one ->
                                new StoredRows.Changes(one.group(), one.rows().beginCheckpoint(), out -> out.u8(1)))
                        .toList();
            } else if (!isWritten) {
                stored.write(checkpoint, 1);
                isWritten = true;
            } else {
                replicas.forEach(one -> one.rows().endCheckpoint());
                replicas.forEach(one -> one.writing().clear());
                cache.endCheckpoint();
                checkpoint = null;
                isWritten = false;
            }
        }

        private static List<KeyedRow> rowsOf(Replica replica, int databases) {
            return replica.model().entrySet().stream()
                    .filter(entry -> entry.getKey().isInAnyOf(databases))
                    .map(entry -> new KeyedRow(entry.getKey(), entry.getValue()))
                    .toList();
        }

        private void list(Replica replica, int databases) {
            List<KeyedRow> listed = new ArrayList<>();
            WantedRows first = new WantedRows(null, 1 + random.nextInt(50), databases);
            for (List<KeyedRow> page = replica.rows().readPage(first);
                    !page.isEmpty();
                    page = replica.rows()
                            .readPage(first.startingAfter(page.getLast().key()))) {
                assertTrue(page.size() <= first.limit(), name);
                listed.addAll(page);
            }
            assertEquals(rowsOf(replica, databases), listed, name);
        }

        private void audit(Replica replica) {
            List<KeyedRow> listed = new ArrayList<>();
            Key after = null;
            do {
                DetachedPage.Content page =
                        Objects.requireNonNull(replica.rows().detach(after, 30).read());
                listed.addAll(page.rows());
                after = page.upTo();
            } while (after != null);
            assertEquals(rowsOf(replica, Key.ALL_DATABASES), listed, name);
        }

        /// Freezes the rows, or checks and releases the rows that an earlier step has frozen.
        private void advanceBackup(Replica replica) {
            if (backup == null) {
                backup = new Backup(replica.rows().freeze(), new TreeMap<>(replica.model()));
                return;
            }
            FrozenRows frozen = backup.frozen();
            Map<Key, @Nullable Item> expected = new TreeMap<>();
            backup.model().forEach((key, row) -> expected.put(key, row.item()));
            Map<Key, @Nullable Item> listed = new TreeMap<>();
            for (var page = frozen.pageAfter(null, 40, Key.ALL_DATABASES);
                    !page.isEmpty();
                    page = frozen.pageAfter(page.lastKey(), 40, Key.ALL_DATABASES)) {
                listed.putAll(page);
            }
            assertEquals(expected, listed, name);
            for (int i = 0; i < 20; i++) {
                Key key = randomKey();
                assertEquals(expected.get(key), frozen.find(key), name);
            }
            frozen.release();
            backup = null;
        }
    }

    private record Pair(long order, long value) {}

    /// Few orders make equal orders span several blocks.
    @Test
    void keepsPairsSorted() {
        SplittableRandom random = new SplittableRandom(1);
        SortedPairs pairs = new SortedPairs(new ArrayDeque<>());
        TreeSet<Pair> model =
                new TreeSet<>(Comparator.comparingLong(Pair::order).thenComparingLong(Pair::value));
        for (int step = 0; step < 30_000; step++) {
            Pair pair = new Pair(random.nextInt(-5, 5), random.nextInt(-200, 200));
            // The set grows and shrinks in turns.
            if (random.nextInt(10) < (step / 5_000 % 2 == 0 ? 9 : 1)) {
                assertEquals(model.add(pair), pairs.add(pair.order(), pair.value()));
                continue;
            }
            int at = pairs.first();
            while (at != SortedPairs.END && pairs.orderAt(at) < pair.order()) {
                at = pairs.next(at);
            }
            Pair expected = model.ceiling(new Pair(pair.order(), Long.MIN_VALUE));
            assertEquals(expected, pairAt(pairs, at));
            if (expected != null) {
                model.remove(expected);
                assertEquals(model.higher(expected), pairAt(pairs, pairs.removeAt(at)));
            }
        }
    }

    /// Every third key has one of a few orders, which makes blocks grow because they cannot be divided.
    @Test
    void findsAndSortsChangedKeys() {
        SplittableRandom random = new SplittableRandom(1);
        ChangedKeys keys = new ChangedKeys(new ArrayDeque<>());
        List<Pair> model = new ArrayList<>();
        for (int address = 1; address <= 5_000; address++) {
            long order = address % 3 == 0 ? random.nextInt(3) : random.nextLong();
            keys.add(order, address);
            model.add(new Pair(order, address));
            int chosen = random.nextInt(address);
            Pair old = model.get(chosen);
            assertEquals(old.value(), keys.find(old.order(), found -> found == old.value()));
            keys.replace(old.order(), old.value(), -old.value());
            assertEquals(RowCache.NONE, keys.find(old.order(), found -> found == old.value()));
            model.set(chosen, new Pair(old.order(), -old.value()));
        }
        model.sort(Comparator.comparingLong(Pair::order));
        for (long from : new long[] {Long.MIN_VALUE, 0, 1, 3, model.get(100).order(), Long.MAX_VALUE}) {
            List<Pair> visited = new ArrayList<>();
            for (ChangedKeys.Cursor at = keys.copy().from(from); at.next(); ) {
                visited.add(new Pair(at.order(), at.address()));
            }
            assertEquals(model.stream().filter(pair -> pair.order() >= from).toList(), visited);
        }
    }

    private static @Nullable Pair pairAt(SortedPairs pairs, int position) {
        return position == SortedPairs.END ? null : new Pair(pairs.orderAt(position), pairs.valueAt(position));
    }
}
