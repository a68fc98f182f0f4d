package io.murmur.storage.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.NumberedEvent;
import io.murmur.storage.Opening;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests a data directory whose disk fails. It must acknowledge only durable writes, and then stop writing. The next
/// start must find every acknowledged write.
@Execution(ExecutionMode.CONCURRENT)
class DiskFaultTest {

    private static final int EIO = 5;
    private static final int ENOSPC = 28;

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    private Path data;

    @BeforeEach
    void choose() {
        data = folder.resolve("data");
    }

    @Test
    void stopsPermanentlyWhenLogSyncFails() throws Exception {
        DiskFaults faults = new DiskFaults(folder);
        try (DataDirectoryProcess process = new DataDirectoryProcess(data, faults.environment())) {
            assertEquals("open", process.greeting());
            assertEquals("20", process.tell("write 20 0"));
            DataDirectories.copyKilled(data, folder.resolve("idle"));
            faults.set("path=.log sync_fail=" + EIO);
            assertNoneAcknowledged(process.tell("write 30 0"));
            assertEquals("1", process.tell("fatal"));
            SortedMap<String, Integer> files = databaseFiles();
            faults.clear();
            assertNoneAcknowledged(process.tell("write 10 0"));
            assertEquals("1", process.tell("fatal"), "told once");
            assertEquals("a:20", process.tell("read 20"), "reads go on until the node stops");
            assertEquals(files, databaseFiles(), "nothing is written after a failed sync");
            assertEquals("closed", process.tell("close"));
            assertEquals(files, databaseFiles(), "nor when it closes");
        }
        assertNextStartHoldsAtLeast(20, 50);
    }

    @Full
    @Test
    void stopsWhenATableCannotBeSynced() throws Exception {
        writeUntilItFails("path=checkpoint.new sync_fail=" + EIO);
    }

    @Full
    @Test
    void stopsWhenTheDiskFillsUpInsideATable() throws Exception {
        writeUntilItFails("path=checkpoint.new write_fail=" + ENOSPC);
    }

    /// Tables are written in the background, some time after the log, so any write may be the first that fails.
    /// All writes acknowledged before it must be there after the next start.
    private void writeUntilItFails(String words) throws Exception {
        DiskFaults faults = new DiskFaults(folder);
        long acknowledged = 0;
        try (DataDirectoryProcess process = new DataDirectoryProcess(data, faults.environment())) {
            faults.set(words);
            String answer = "";
            for (int round = 0; round < 400 && !answer.contains(" "); round++) {
                answer = process.tell("write 20 4096");
                acknowledged += Long.parseLong(answer.split(" ", 2)[0]);
            }
            assertTrue(answer.contains(" "), "no write failed");
            assertEquals("1", process.tell("fatal"));
            faults.clear();
            assertNoneAcknowledged(process.tell("write 10 0"));
        }
        assertNextStartHoldsAtLeast(acknowledged, Long.MAX_VALUE);
    }

    @Test
    @Full
    void stopsWhenTheDiskFillsUpInsideTheLog() throws Exception {
        DiskFaults faults = new DiskFaults(folder);
        try (DataDirectoryProcess process = new DataDirectoryProcess(data, faults.environment())) {
            assertEquals("20", process.tell("write 20 0"));
            faults.set("path=.log write_fail=" + ENOSPC);
            assertNoneAcknowledged(process.tell("write 30 5000"));
            assertEquals("1", process.tell("fatal"));
            faults.clear();
            assertNoneAcknowledged(process.tell("write 10 0"));
        }
        assertNextStartHoldsAtLeast(20, 50);
    }

    /// A clean stop ends with a checkpoint. If that fails, the log must still have its rows.
    @Full
    @Test
    void keepsRowsThatCannotBeWrittenAtTheStop() throws Exception {
        DiskFaults faults = new DiskFaults(folder);
        try (DataDirectoryProcess process = new DataDirectoryProcess(data, faults.environment())) {
            assertEquals("20", process.tell("write 20 0"));
            faults.set("path=.log write_fail=" + EIO);
            String answer = process.tell("close");
            assertTrue(answer.startsWith("failure"), answer);
        }
        assertNextStartHoldsAtLeast(20, 20);
    }

    @Test
    @Full
    void survivesShortWrites() throws Exception {
        DiskFaults faults = new DiskFaults(folder);
        faults.set("path=" + data + " write_short=1");
        try (DataDirectoryProcess process = new DataDirectoryProcess(data, faults.environment())) {
            assertEquals("open", process.greeting());
            for (int round = 0; round < 40; round++) {
                assertEquals("50", process.tell("write 50 5000"));
            }
            assertEquals("0", process.tell("fatal"));
        }
        assertNextStartHoldsAtLeast(2000, 2000);
    }

    @Test
    @Full
    void refusesADataDirectoryThatAnotherProcessUses() throws Exception {
        try (DataDirectoryProcess process = new DataDirectoryProcess(data, Map.of());
                DataDirectoryProcess second = new DataDirectoryProcess(data, Map.of())) {
            assertEquals("open", process.greeting());
            assertTrue(
                    second.greeting().startsWith("LOCKED: another process uses the data directory"), second.greeting());
            Opening.Refused refused = dataDirectories.refused(data);
            assertEquals(Opening.Reason.LOCKED, refused.reason());
            assertTrue(refused.message().contains(data.toString()), refused.message());
            assertEquals("10", process.tell("write 10 0"));
        }
        assertNextStartHoldsAtLeast(10, 10);
    }

    private static void assertNoneAcknowledged(String answer) {
        assertTrue(answer.startsWith("0 "), answer);
    }

    /// Returns the files that hold data, each with a hash of its bytes.
    private SortedMap<String, Integer> databaseFiles() throws IOException {
        SortedMap<String, Integer> files = new TreeMap<>();
        try (Stream<Path> found = Files.walk(data.resolve("db"))) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                if (!name.startsWith("LOG")) {
                    files.put(name, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return files;
    }

    /// Opens the directory after an unclean stop. It must hold every acknowledged write, and a prefix of the
    /// others.
    private void assertNextStartHoldsAtLeast(long acknowledged, long written) throws Exception {
        var opened = assertInstanceOf(Opening.Opened.class, dataDirectories.open(data, false));
        try (DataDirectory dataDirectory = opened.dataDirectory()) {
            assertTrue(!opened.clean());
            long highest = new JournalStore(dataDirectory).highestSequence("a").join();
            assertTrue(highest >= acknowledged && highest <= written, acknowledged + " acknowledged, held " + highest);
            for (long number = 1; number <= highest; number++) {
                assertNotNull(rowOf(dataDirectory, number), "write " + number);
            }
            assertNull(rowOf(dataDirectory, highest + 1));
            DataDirectories.append(dataDirectory, "a", highest + 1).join();
        }
        assertEquals(0, dataDirectories.failures().size());
    }

    private static byte @Nullable [] rowOf(DataDirectory dataDirectory, long number) throws IOException {
        return dataDirectory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number));
    }
}
