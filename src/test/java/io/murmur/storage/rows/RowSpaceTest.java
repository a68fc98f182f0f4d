package io.murmur.storage.rows;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that the rows of Raft and Paxos groups give their disk space back without further writes.
@Execution(ExecutionMode.CONCURRENT)
final class RowSpaceTest {

    private static final GroupId GROUP = new GroupId(3);
    private static final int MIB = 1 << 20;
    private static final int DELETED = -1;

    @TempDir
    private Path folder;

    private final Random random = new Random(1);

    private RocksRows open() throws IOException {
        return new RocksRows(folder, MIB, 16 * MIB);
    }

    /// Returns the keys `from` to `to` with random values of this length.
    private Map<Key, @Nullable Row> numbered(int from, int to, int valueBytes) {
        Map<Key, @Nullable Row> rows = new TreeMap<>();
        for (int number = from; number < to; number++) {
            byte[] value = new byte[Math.max(0, valueBytes)];
            random.nextBytes(value);
            rows.put(Key.of("key" + number), valueBytes == DELETED ? null : new Row(Item.text(value), 1));
        }
        return rows;
    }

    private static void write(RocksRows rows, Map<Key, @Nullable Row> changes) throws IOException {
        rows.write(List.of(new StoredRows.Changes(GROUP, changes, out -> out.u8(1))), 1);
    }

    /// Does what the reclaimer does in the intervals after the last write, and returns the number of compactions.
    private static int idle(RocksRows rows) throws IOException {
        return inspect(rows) + inspect(rows);
    }

    private static int inspect(RocksRows rows) throws IOException {
        rows.inspectSpace(false, _ -> true);
        int compactions = 0;
        while (rows.compactIfDue(_ -> true)) {
            assertTrue(++compactions < 20);
        }
        return compactions;
    }

    @ParameterizedTest
    @CsvSource({"8000, 1000, -1", "400, 20000, -1", "8, 1000000, -1", "8000, 1000, 10", "8, 1000000, 10"})
    void freesDeletedAndShortenedValuesAmongManySmallOnes(int keys, int bytes, int newBytes) throws IOException {
        try (RocksRows rows = open()) {
            Map<Key, @Nullable Row> all = numbered(0, keys, bytes);
            all.putAll(numbered(keys, keys + 20_000, 100));
            write(rows, all);
            assertEquals(0, idle(rows), "nothing is dead");
            long before = rows.fileBytes();

            write(rows, numbered(0, keys, newBytes));
            assertTrue(idle(rows) > 0);
            assertTrue(rows.fileBytes() < before - 7 * MIB, rows.fileBytes() + " of " + before);
            assertNotNull(rows.find(GROUP, Key.of("key" + keys)));
            assertEquals(0, idle(rows));
        }
    }

    @Test
    void freesSpaceAfterARestart() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 80, 100_000));
            write(rows, numbered(0, 80, DELETED));
            rows.flush();
        }
        try (RocksRows rows = open()) {
            assertTrue(inspect(rows) > 0);
            assertTrue(rows.fileBytes() < MIB);
        }
    }

    @Test
    void freesTheRowsOfADroppedReplica() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 8_000, 1_000));
            idle(rows);
            SortedMap<GroupId, StoredRows.@Nullable State> dropped = new TreeMap<>();
            dropped.put(GROUP, null);
            rows.reset(dropped, 1);
            idle(rows);
            assertTrue(rows.fileBytes() < MIB);
        }
    }

    @Test
    void compactsForASmallShareOnlyOnAFullDisk() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 5_000, 10_000));
            write(rows, numbered(0, 650, DELETED));
            assertEquals(0, idle(rows));
            write(rows, numbered(650, 651, DELETED));
            rows.inspectSpace(true, _ -> true);
            assertTrue(rows.compactIfDue(_ -> true));
        }
    }

    @Test
    void leavesTheSpaceThatWritesRefillToRocksDb() throws IOException {
        try (RocksRows rows = open()) {
            for (int interval = 0; interval < 6; interval++) {
                write(rows, numbered(0, interval == 5 ? 800 : 150, 10_000));
                rows.flush();
                assertEquals(0, inspect(rows));
            }
            assertTrue(inspect(rows) > 0, "the writes have ended");
        }
    }

    @Test
    void doesNotCompactEarlyForTheDeletionsOfAFullCache() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 30_000, 1));
            rows.flush();
            Map<Key, @Nullable Row> churn = numbered(0, 15_000, DELETED);
            churn.putAll(numbered(30_000, 45_000, 1));
            write(rows, churn);
            assertFalse(rows.isFlushDue());
            rows.flush();
            assertFalse(rows.hasManyDeletions());
        }
    }

    @Test
    void compactsManyDeletionsWhenTheyPause() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 20_000, 1));
            rows.flush();
            write(rows, numbered(0, 15_000, DELETED));
            rows.flush();
            assertFalse(rows.compactIfDue(_ -> true));
            assertTrue(rows.compactIfDue(_ -> true));
            assertFalse(rows.hasManyDeletions());
        }
    }

    @Test
    void abortsACompactionInsteadOfWaitingForItToClose() throws IOException, InterruptedException {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 80, 100_000));
            write(rows, numbered(0, 80, DELETED));
            rows.flush();
            Thread closing = new Thread(rows::close);
            // The step asks for space while it holds the lock that closing needs.
            LongPredicate hasSpaceOnceClosing = _ -> {
                if (closing.getState() == Thread.State.NEW) {
                    closing.start();
                }
                await("closing waits or ends", () -> !closing.isAlive() || closing.getState() == Thread.State.WAITING);
                return true;
            };
            assertFalse(rows.reclaim(hasSpaceOnceClosing));
            closing.join();
        }
        try (RocksRows rows = open()) {
            assertTrue(rows.reclaim(_ -> true), "the step is still to be done");
        }
    }

    @Test
    void freesSpaceAfterASnapshotIsReleased() throws Exception {
        try (RocksRows rows = open()) {
            write(rows, numbered(0, 80, 100_000));
            FrozenRows.StoredSnapshot snapshot = rows.freeze(GROUP);
            write(rows, numbered(0, 80, DELETED));
            assertEquals(0, idle(rows));
            snapshot.release();
            idle(rows);
            // After a release, RocksDB rewrites the oldest file by itself, which can block the compaction.
            await("the space is free", () -> !rows.compactIfDue(_ -> true) && rows.fileBytes() < MIB);
        }
    }
}
