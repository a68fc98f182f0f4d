package io.murmur.storage.log;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTest {

    private final LogFiles files = new LogFiles();

    @Test
    void reportsDurableRecordsAfterSync() throws IOException {
        try (Log log = files.open()) {
            assertEquals(0, log.lastRecord());
            assertEquals(1, log.append(LogFiles.record(0)));
            assertEquals(2, log.append(LogFiles.record(log.recordBytesMax())));
            assertEquals(0, files.synced);
            log.sync();
            assertEquals(2, files.synced);
            assertThrows(InvariantViolation.class, () -> log.append(LogFiles.record(log.recordBytesMax() + 1)));
        }
    }

    @Test
    void writesWholePages() throws IOException {
        try (Log log = files.open()) {
            int before = files.disk.partialPages;
            log.append(LogFiles.record(1));
            log.append(LogFiles.record(Sector.SECTORS_PER_PAGE * Sector.BYTES));
            assertEquals(before, files.disk.partialPages);
        }
    }

    @Test
    void reusesFilesOfReleasedRecords() throws IOException {
        try (Log log = files.open()) {
            LogFiles.fill(log, 13);
            log.release(11);
            LogFiles.fill(log, 10);
        }
        assertEquals(
                List.of("000000000003.log", "000000000004.log", "000000000005.log", "000000000006.log", "segments"),
                files.disk.fileNames());
        files.open().close();
        assertEquals(11, files.replayed.getFirst());
        assertEquals(23, files.replayed.getLast());
    }

    @Test
    void failsPermanentlyWhenSyncFails() throws IOException {
        try (Log log = files.open()) {
            LogFiles.fill(log, 1);
            log.append(LogFiles.record(1));
            files.disk.failAfter(0);
            log.sync();
            assertFails(log);
        }
    }

    @Test
    void failsPermanentlyWhenWriteFails() throws IOException {
        try (Log log = files.open()) {
            LogFiles.fill(log, 1);
            files.disk.failAfter(0);
            assertThrows(IOException.class, () -> log.append(LogFiles.record(1000)));
            assertFails(log);
        }
    }

    private void assertFails(Log log) {
        assertEquals(1, files.failures.size());
        assertThrows(IOException.class, log::sync);
        assertThrows(IOException.class, () -> log.append(LogFiles.record(1)));
        assertEquals(1, files.synced);
        assertEquals(1, files.failures.size(), "told once");
    }

    @Test
    void refusesRecordsUntilDiskSpaceIsFree() throws IOException {
        try (Log log = files.open()) {
            files.disk.setCapacity(4L * LogFiles.SECTORS * Sector.BYTES);
            while (log.hasSpace()) {
                LogFiles.fill(log, 1);
            }
            assertNotNull(log.spaceError());
            long last = log.lastRecord();
            assertThrows(LogFull.class, () -> log.append(LogFiles.record(log.recordBytesMax())));
            assertEquals(last, log.lastRecord());
            LogFiles.fill(log, 1);
            assertEquals(last + 1, files.synced, "what fits into the segment is taken");
            log.release(last);
            assertTrue(log.hasSpace(), "a file that is used again needs no room");
            assertNull(log.spaceError());
            while (log.hasSpace()) {
                LogFiles.fill(log, 1);
            }
            files.disk.setCapacity(Long.MAX_VALUE);
            log.prepareSegments();
            assertTrue(log.hasSpace());
        }
        assertEquals(List.of(), files.failures);
        files.open().close();
    }

    @Test
    void acceptsChangedSegmentSize() throws IOException {
        try (Log log = files.open()) {
            LogFiles.fill(log, 7);
        }
        LogSettings larger = new LogSettings(64 * Sector.BYTES, 2, 0, _ -> true, Runnable::run, Safeguards.ALL);
        for (int last = 7; last < 10; last++) {
            try (Log log = Log.open(files.disk, larger, 7, last, (_, _) -> {}, files)) {
                assertEquals(last, log.lastRecord());
                log.append(LogFiles.record(log.recordBytesMax()));
                log.sync();
            }
        }
    }

    /// A start appends at once, and a crash may have left a full segment without a successor.
    @Test
    void appendDoesNotDependOnBackgroundWork(@TempDir Path folder) throws IOException {
        LogSettings settings = new LogSettings(1 << 20, 1, 1, _ -> true, _ -> {}, Safeguards.ALL);
        try (Log log = Log.open(folder.resolve("log"), settings, 0, (_, _) -> {}, files)) {
            for (int number = 1; number <= 4; number++) {
                assertEquals(number, log.append(ByteBuffer.allocate(log.recordBytesMax())));
            }
        }
    }

    /// Uses the real file system, with segments created by another thread.
    @Test
    void keepsRecordsInRealDirectory(@TempDir Path folder) throws IOException {
        Random random = new Random(1);
        byte[] record = new byte[700_000];
        random.nextBytes(record);
        try (ExecutorService background = Executors.newSingleThreadExecutor()) {
            LogSettings settings = new LogSettings(1 << 20, 2, 2, _ -> true, background, Safeguards.ALL);
            try (Log log = Log.open(folder.resolve("log"), settings, 0, (_, _) -> {}, files)) {
                for (int i = 0; i < 12; i++) {
                    await("the log has space", log::hasSpace);
                    log.append(ByteBuffer.wrap(record));
                    log.sync();
                    log.release(Math.max(1, log.lastRecord() - 3));
                }
            }
            try (Log log = Log.open(folder.resolve("log"), settings, 12, this::replay, files)) {
                assertEquals(12, log.lastRecord());
            }
        }
        assertEquals(12, files.replayed.getLast());
        assertEquals(List.of(), files.failures);
    }

    private void replay(long number, ByteBuffer bytes) {
        assertEquals(700_000, bytes.remaining());
        files.replayed.add(number);
    }
}
