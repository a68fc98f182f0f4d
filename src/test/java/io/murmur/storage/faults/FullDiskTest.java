package io.murmur.storage.faults;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.NumberedEvent;
import io.murmur.storage.Opening;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a full file system. Reads continue, and each write is refused as a whole. Writes succeed again once space is
/// free, without a restart. The test mounts a small file system in memory, which only root can do.
class FullDiskTest {

    private static final long MIB = 1L << 20;
    private static final long RESERVE = 24 * MIB;

    private final List<StorageFailure> failures = Collections.synchronizedList(new ArrayList<>());

    @TempDir
    private Path folder;

    private Path disk;
    private boolean isMounted;

    @BeforeEach
    void mount() throws Exception {
        disk = Files.createDirectories(folder.resolve("disk"));
        List<String> arguments = List.of("-t", "tmpfs", "-o", "size=160m", "murmur-test", disk.toString());
        isMounted = InstalledTool.find("mount").execute(arguments, _ -> {}).exitCode() == 0;
        assumeTrue(isMounted, "needs the permission to mount a tmpfs, which only root has on Linux");
    }

    @AfterEach
    void unmount() throws Exception {
        if (isMounted) {
            // A process that another test is starting can still hold a file, so the disk may be busy.
            InstalledTool.find("umount").run("-l", disk.toString());
        }
    }

    @Test
    void refusesOnlyWritesAndOnlyUntilSpaceIsFree() throws Exception {
        StorageSettings settings = new StorageSettings(16 * MIB, 8 * MIB, 24 * MIB, RESERVE, 1024);
        Opening opening =
                DataDirectory.open(disk.resolve("data"), settings, false, new SplittableRandom(1), failures::add);
        try (DataDirectory dataDirectory =
                assertInstanceOf(Opening.Opened.class, opening).dataDirectory()) {
            for (long number = 1; number <= 100; number++) {
                DataDirectories.append(dataDirectory, "a", number).join();
            }
            assertTrue(dataDirectory.hasSpace());
            fillUpTo(RESERVE / 8);
            long commits = dataDirectory.counters().commits();
            await("the full disk is noticed", () -> !dataDirectory.hasSpace());
            for (int i = 0; i < 20; i++) {
                assertRefused(DataDirectories.append(dataDirectory, "a", 101));
            }
            assertEquals(commits, dataDirectory.counters().commits(), "nothing of a refused write is made");
            assertHolds(dataDirectory, 100);
            assertEquals(
                    100, new JournalStore(dataDirectory).highestSequence("a").join());
            Files.delete(disk.resolve("filler"));
            await("the free space is noticed", dataDirectory::hasSpace);
            DataDirectories.append(dataDirectory, "a", 101).join();
            assertHolds(dataDirectory, 101);
        }
        assertEquals(List.of(), failures, "the node need not stop");
    }

    /// Fills the file system until about `left` bytes are free.
    private void fillUpTo(long left) throws IOException {
        byte[] block = new byte[(int) MIB];
        try (RandomAccessFile filler =
                new RandomAccessFile(disk.resolve("filler").toFile(), "rw")) {
            while (Files.getFileStore(disk).getUsableSpace() > left + MIB) {
                filler.write(block);
            }
        }
    }

    private static void assertRefused(CompletableFuture<Void> write) {
        var failed = assertThrows(CompletionException.class, write::join);
        String sentence = failed.toString();
        assertTrue(sentence.contains("the disk is full: nothing was written"), sentence);
    }

    private static void assertHolds(DataDirectory dataDirectory, long last) throws IOException {
        for (long number = 1; number <= last; number++) {
            assertArrayEquals(
                    ("a:" + number).getBytes(StandardCharsets.UTF_8),
                    dataDirectory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number)));
        }
        assertFalse(dataDirectory.identity().isClean());
    }
}
