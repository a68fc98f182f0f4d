package io.murmur.actor.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Now;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalTrimTest {

    private static final String LANE = "lane";

    @AutoClose
    private DataDirectory directory;

    private JournalTrim trim;
    private long sequence;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        directory = new DataDirectories().opened(folder);
        trim = new JournalTrim(directory, LANE, afterPeriods(0));
    }

    private static Now afterPeriods(int periods) {
        return new Now(periods * JournalTrim.QUIET_MILLIS * 1_000_000, 0);
    }

    private void append(int bytes) {
        byte[] record = new byte[bytes];
        new Random(++sequence).nextBytes(record);
        JournalStore.Append append = new JournalStore(directory).append(LANE);
        append.add(sequence, record);
        append.submit().join();
    }

    private void snapshot() {
        append(1);
        var snapshot = new SnapshotStore.StoredSnapshot(new SnapshotStore.Metadata(sequence, 1), new byte[1]);
        new SnapshotStore(directory).save(LANE, snapshot).join();
        trim.onSnapshot(sequence).join();
    }

    private List<Long> records() {
        List<Long> found = new ArrayList<>();
        new JournalStore(directory)
                .replay(LANE, new JournalStore.Range(1, sequence, sequence), event -> found.add(event.sequence()))
                .join();
        return found;
    }

    private Optional<Long> newestSnapshot(long upTo) {
        return new SnapshotStore(directory)
                .newest(LANE, new SnapshotStore.Bounds(0, upTo, 0, 1))
                .join()
                .map(snapshot -> snapshot.metadata().sequence());
    }

    @Test
    void keepsTwoSnapshotsAndTheRecordsAfterTheFirst() {
        snapshot();
        append(17 << 20);
        // Reading causes a checkpoint, after which the journal counts with its size.
        assertEquals(List.of(1L, 2L), records());
        trim.addEvents(JournalTrim.QUIET_EVENTS_MAX + 1);
        assertFalse(trim.tick(afterPeriods(1)), "the lane is busy");
        assertTrue(trim.tick(afterPeriods(2)));
        assertFalse(trim.tick(afterPeriods(2)), "the first snapshot is not durable yet");
        snapshot();
        assertEquals(List.of(1L, 2L, 3L), records());
        assertTrue(trim.tick(afterPeriods(2)));
        snapshot();

        assertEquals(List.of(4L), records());
        assertEquals(Optional.of(3L), newestSnapshot(3));
        assertEquals(Optional.empty(), newestSnapshot(2));
        assertFalse(trim.tick(afterPeriods(3)));
    }

    @Test
    void leavesAShortJournalAlone() {
        append(1 << 20);
        assertFalse(trim.tick(afterPeriods(1)));
    }
}
