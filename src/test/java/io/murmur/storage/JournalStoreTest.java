package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.storage.SnapshotStore.Bounds;
import io.murmur.storage.SnapshotStore.Metadata;
import io.murmur.storage.SnapshotStore.StoredSnapshot;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Family;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the journal and the snapshot store on real files, against the expectations of Pekko Persistence.
class JournalStoreTest {

    private static final Bounds ALL = new Bounds(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    private DataDirectory dataDirectory;
    private JournalStore journal;
    private SnapshotStore snapshots;

    @BeforeEach
    void open() throws Exception {
        dataDirectory = dataDirectories.opened(folder);
        journal = new JournalStore(dataDirectory);
        snapshots = new SnapshotStore(dataDirectory);
    }

    @AfterEach
    void close() throws Exception {
        dataDirectory.close();
    }

    @Test
    void replaysInOrderWithinBoundsAndLimits() {
        append("a", 10);
        append("ab", 3);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L), replay("a", 0, Long.MAX_VALUE, 100));
        assertEquals(List.of(4L, 5L, 6L), replay("a", 4, 6, 100));
        assertEquals(List.of(2L, 3L), replay("a", 2, 10, 2));
        assertEquals(List.of(), replay("a", 2, 10, 0));
        assertEquals(List.of(), replay("a", 11, 20, 5));
        assertEquals(List.of(), replay("b", 0, 10, 5));
    }

    @Test
    void remembersTheHighestSequenceAcrossDeletesAndRestarts() throws Exception {
        assertEquals(0, journal.highestSequence("a").join());
        append("a", 7);
        journal.deleteTo("a", Long.MAX_VALUE).join();
        assertEquals(List.of(), replay("a", 0, Long.MAX_VALUE, 100));
        assertEquals(7, journal.highestSequence("a").join());
        close();
        open();
        assertEquals(7, journal.highestSequence("a").join());
    }

    @Test
    void deletesOnlyUpToGivenSequence() {
        append("a", 5);
        append("b", 5);
        journal.deleteTo("a", 3).join();
        assertEquals(List.of(4L, 5L), replay("a", 0, Long.MAX_VALUE, 100));
        assertEquals(5, replay("b", 0, Long.MAX_VALUE, 100).size());
    }

    @Test
    void reclaimingFreesDeletedEventsWithoutFurtherWrites() throws Exception {
        byte[] content = new byte[1 << 20];
        new Random(1).nextBytes(content);
        JournalStore.Append append = journal.append("a");
        append.add(1, content);
        append.submit().join();
        // The restart moves the event to a table file.
        close();
        open();
        assertTrue(dataDirectory.database().estimatedBytes(Family.JOURNAL) > content.length);

        journal.deleteTo("a", 1).join();
        // The first round flushes the deletion, and later ones compact.
        for (int round = 0; round < 3; round++) {
            dataDirectory.tables().reclaim(_ -> true);
        }

        long bytes = dataDirectory.database().estimatedBytes(Family.JOURNAL);
        assertTrue(bytes < content.length / 2, bytes + " bytes");
        assertEquals(1, journal.highestSequence("a").join());
    }

    @Test
    void readsAfterQueuedWrites() {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int number = 1; number <= 300; number++) {
            writes.add(DataDirectories.append(dataDirectory, "a", number));
        }
        assertEquals(300, journal.highestSequence("a").join());
        assertTrue(writes.stream().allMatch(CompletableFuture::isDone));
        assertTrue(dataDirectory.counters().syncs() <= 300);
    }

    @Test
    void selectsAndDeletesSnapshotsByBounds() {
        for (long sequence = 10; sequence <= 50; sequence += 10) {
            snapshots
                    .save("a", new StoredSnapshot(new Metadata(sequence, 1000 + sequence), bytes("s" + sequence)))
                    .join();
        }
        assertEquals(50, newest(ALL));
        assertEquals(30, newest(new Bounds(0, 39, Long.MIN_VALUE, Long.MAX_VALUE)));
        assertEquals(20, newest(new Bounds(0, Long.MAX_VALUE, Long.MIN_VALUE, 1025)));
        assertTrue(snapshots.newest("b", ALL).join().isEmpty());
        snapshots
                .delete("a", new Bounds(30, 50, Long.MIN_VALUE, Long.MAX_VALUE))
                .join();
        assertEquals(20, newest(ALL));
    }

    @Test
    void failsWritesAfterClose() throws Exception {
        dataDirectory.close();
        var failed = assertThrows(
                CompletionException.class,
                () -> DataDirectories.append(dataDirectory, "a", 1).join());
        assertTrue(failed.getCause() instanceof StorageFailure);
        open();
    }

    private void append(String id, int count) {
        for (int number = 1; number <= count; number++) {
            DataDirectories.append(dataDirectory, id, number).join();
        }
    }

    private List<Long> replay(String id, long from, long to, long max) {
        List<Long> sequences = new ArrayList<>();
        journal.replay(id, new JournalStore.Range(from, to, max), record -> {
                    assertEquals(id + ":" + record.sequence(), new String(record.content(), StandardCharsets.UTF_8));
                    sequences.add(record.sequence());
                })
                .join();
        return sequences;
    }

    private long newest(Bounds bounds) {
        return snapshots.newest("a", bounds).join().orElseThrow().metadata().sequence();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
