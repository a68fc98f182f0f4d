package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.salvage.Salvage;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A compaction meets a damaged block, after which RocksDB refuses all writes. The next start must replace the
/// database, and must never show an old row or hide a lost one.
final class DamagedDatabaseTest {

    private static final int KEYS = 1_500;
    private static final int PARTITIONS = 4;
    /// Each key is written twice, so that an older table file has an outdated version of every row.
    private static final int EVENTS = 2 * KEYS;
    private static final int SNAPSHOT = EVENTS - KEYS / 4;
    private static final ActorId WRITER = new ActorId(new NodeId(1), 1);
    private static final SnapshotStore.Bounds ALL =
            new SnapshotStore.Bounds(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    @TempDir
    private static Path template;

    private static Identity identity;

    private final DataDirectories directories = new DataDirectories();

    @TempDir
    private Path data;

    private record Write(long counter) implements StorableEvent {

        Key key() {
            return Key.of("key" + counter % KEYS);
        }

        int partition() {
            return (int) (counter % PARTITIONS);
        }

        StoredObject object() {
            Dot dot = new Dot(WRITER, counter);
            Sibling sibling = new Sibling(dot, counter, new OperationId(1, counter), Value.ofOwned(record()));
            return StoredObject.of(VersionVector.of(dot), List.of(sibling));
        }

        byte[] indexRow() {
            return IndexRow.measured(object(), null).encode();
        }

        @Override
        public int recordTag() {
            return 1;
        }

        @Override
        public byte[] record() {
            // The second writes are longer, so that their table files are the largest.
            byte[] bytes = new byte[counter > KEYS ? 100 : 10];
            new Random(counter).nextBytes(bytes);
            return bytes;
        }

        @Override
        public void writeRows(RowWriter rows) {
            rows.putObject(partition(), key(), object().encoded(), indexRow());
            rows.putDot(partition(), new Dot(WRITER, counter), key());
            if (counter > KEYS) {
                rows.deleteDot(partition(), new Dot(WRITER, counter - KEYS));
            }
            rows.writeLocal(partition(), new byte[] {1, (byte) counter}, new byte[] {1});
        }

        @Override
        public boolean requiresSync() {
            return false;
        }
    }

    @BeforeAll
    static void write() throws IOException {
        for (int first = 1; first <= EVENTS; first += KEYS) {
            try (DataDirectory directory = new DataDirectories().opened(template)) {
                JournalStore.Append append = new JournalStore(directory).append("lane");
                LongStream.range(first, first + KEYS).forEach(counter -> append.add(counter, new Write(counter)));
                append.submit().join();
                if (first > 1) {
                    var metadata = new SnapshotStore.Metadata(SNAPSHOT, 1);
                    new SnapshotStore(directory)
                            .save("lane", new SnapshotStore.StoredSnapshot(metadata, new byte[1]))
                            .join();
                }
                identity = directory.identity();
            }
        }
    }

    @BeforeEach
    void copy() throws IOException {
        DataDirectories.copy(template, data);
    }

    /// Checks all rows, and returns the number of objects that are reported as damaged.
    private static int check(DataDirectory directory) throws IOException {
        ObjectTable table = directory.objects();
        int refused = 0;
        for (long counter = KEYS + 1; counter <= EVENTS; counter++) {
            Write write = new Write(counter);
            assertArrayEquals(write.indexRow(), table.indexRow(write.partition(), write.key()));
            try {
                assertArrayEquals(write.object().encoded(), table.object(write.partition(), write.key()));
            } catch (StorageFailure missing) {
                refused++;
            }
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var dots = table.dots(partition, WRITER, 1, EVENTS, EVENTS);
            assertEquals(KEYS / PARTITIONS, dots.size());
            dots.forEach((counter, key) -> assertEquals(new Write(counter).key(), key));
            assertTrue(dots.firstKey() > KEYS);
        }
        var snapshot = new SnapshotStore(directory).newest("lane", ALL).join();
        assertEquals(SNAPSHOT, snapshot.orElseThrow().metadata().sequence());
        assertEquals(LongStream.rangeClosed(SNAPSHOT + 1, EVENTS).boxed().toList(), replay(directory));
        return refused;
    }

    private static List<Long> replay(DataDirectory directory) {
        List<Long> replayed = new ArrayList<>();
        new JournalStore(directory)
                .replay(
                        "lane",
                        new JournalStore.Range(SNAPSHOT + 1, EVENTS, EVENTS),
                        event -> replayed.add(event.sequence()))
                .join();
        return replayed;
    }

    @ParameterizedTest
    @CsvSource({"OBJECTS, 0, 0.5", "INDEX, 0, 1", "DOTS, 0, 0.5", "JOURNAL, 0.2, 0.4"})
    void nextStartCopiesEverythingButTheDamagedObjects(Family family, double first, double second) throws IOException {
        DamagedTables.failCompaction(data, family, first, second);
        try (DataDirectory directory = directories.opened(data)) {
            assertEquals(identity.actor(), directory.identity().actor());
            assertFalse(directory.isRebuilding());
            int refused = check(directory);
            // Two blocks have about 100 objects.
            assertTrue(family == Family.OBJECTS ? refused > 0 && refused < 150 : refused == 0, "refused " + refused);
            directory.database().verify();
            DataDirectories.append(directory, "other", 1).join();
        }
        assertTrue(Files.exists(data.resolve(DamagedDatabase.OLD)));
        directories.opened(data).close();
    }

    /// The damage is in the local rows, in the journal after the snapshot, or in the snapshot.
    @ParameterizedTest
    @CsvSource({"OBJECTS", "JOURNAL", "SNAPSHOTS"})
    void refusesToHideLostRows(Family family) throws IOException {
        DamagedTables.failCompaction(data, family, 1);
        Opening.Refused refused = directories.refused(data);
        assertEquals(Opening.Reason.DAMAGED, refused.reason());
        assertTrue(refused.message().contains("rows of " + family + " are unreadable"), refused.message());
        assertTrue(refused.message().contains("--accept-loss"), refused.message());
        assertFalse(Files.exists(data.resolve(DamagedDatabase.OLD)));
    }

    @Test
    void withoutTheSafeguardTheJournalEndsEarly(@TempDir Path copy) throws IOException {
        DamagedTables.failCompaction(data, Family.JOURNAL, 1);
        Path database = data.resolve(DataDirectory.DATABASE);
        try (Database from = Database.openReadOnly(database, DataDirectories.SMALL);
                Database to = Database.open(copy.resolve("db"), DataDirectories.SMALL)) {
            var _ = new Salvage(from, to, _ -> true, true, Safeguards.without(Safeguard.SALVAGE_ACCOUNTS_FOR_GAPS))
                    .run();
        }
        Directories.delete(database);
        DataDirectories.copy(copy.resolve("db"), database);
        try (DataDirectory directory = directories.opened(data)) {
            assertTrue(replay(directory).getLast() < EVENTS);
        }
    }

    @Test
    void unreadableJournalIsGivenUpOnlyIfTheConditionHolds() throws IOException {
        DamagedDatabase damaged = new DamagedDatabase(data, DataDirectories.SMALL);
        directories.opened(data).close();
        assertFalse(damaged.giveUpIf(_ -> true), "it is intact");
        DamagedTables.change(data.resolve(DataDirectory.DATABASE), Family.JOURNAL, 1);
        try (DataDirectory directory = directories.opened(data)) {
            assertThrows(CompletionException.class, () -> replay(directory));
        }
        assertEquals(Opening.Reason.DAMAGED, directories.refused(data).reason());
        assertFalse(damaged.giveUpIf(_ -> false));
        assertTrue(damaged.giveUpIf(identity.node()::equals));
        assertTrue(Files.exists(data.resolve(DamagedDatabase.OLD).resolve("CURRENT")));
        Opening opening = directories.open(data, AcceptLossFile.existsIn(data));
        try (DataDirectory directory =
                assertInstanceOf(Opening.Opened.class, opening).dataDirectory()) {
            assertTrue(directory.isRebuilding());
        }
    }

    @Test
    @Full
    void keepsTheFilesOfEarlierDamageAndRepeatsAnInterruptedCopy() throws IOException {
        DamagedTables.failCompaction(data, Family.INDEX, 0.5);
        Path earlier = Files.createDirectory(data.resolve(DamagedDatabase.OLD));
        assertTrue(directories.refused(data).message().contains("is left from earlier damage"));
        assertFalse(new DamagedDatabase(data, DataDirectories.SMALL).giveUpIf(_ -> true));
        Files.delete(earlier);
        for (String leftover : List.of(DamagedDatabase.UNFINISHED_COPY, DataDirectory.NEW_DATABASE)) {
            Files.writeString(Files.createDirectory(data.resolve(leftover)).resolve("CURRENT"), "half");
        }
        directories.opened(data).close();
        // The process died before the last step.
        Files.move(data.resolve(DataDirectory.DATABASE), data.resolve(DataDirectory.NEW_DATABASE));
        try (DataDirectory directory = directories.opened(data)) {
            assertEquals(0, check(directory));
        }
    }
}
