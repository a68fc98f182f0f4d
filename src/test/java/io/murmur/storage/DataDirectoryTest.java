package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.cluster.features.Feature;
import io.murmur.machine.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opening a data directory: its identity, its content, and when it is refused.
class DataDirectoryTest {

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    @Test
    void keepsIdentityAndDataAcrossACleanStop() throws Exception {
        Identity first;
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            first = dataDirectory.identity();
            assertFalse(first.isClean());
            DataDirectories.append(dataDirectory, "a", 1).join();
        }
        var again = assertInstanceOf(Opening.Opened.class, dataDirectories.open(folder, false));
        try (DataDirectory dataDirectory = again.dataDirectory()) {
            assertTrue(again.clean());
            assertFalse(again.fresh());
            assertEquals(first.actor(), dataDirectory.identity().actor());
            assertArrayEquals(
                    "a:1".getBytes(StandardCharsets.UTF_8),
                    dataDirectory.objects().object(7, DataDirectories.keyOf("a", 1)));
            assertNull(dataDirectory.objects().object(7, DataDirectories.keyOf("a", 2)));
        }
    }

    @Test
    void scansAPartitionInHashOrder() throws Exception {
        try (DataDirectory dataDirectory = dataDirectories.opened(folder)) {
            for (int number = 1; number <= 50; number++) {
                DataDirectories.append(dataDirectory, "a", number).join();
            }
            List<Key> seen = new ArrayList<>();
            dataDirectory.objects().scan(7, 0, (key, _) -> seen.add(key));
            assertEquals(50, seen.size());
            Key middle = seen.get(25);
            List<Key> rest = new ArrayList<>();
            dataDirectory.objects().scan(7, middle.hash(), (key, _) -> rest.add(key) && rest.size() < 8);
            assertEquals(seen.subList(25, 33), rest);
            dataDirectory.objects().scan(8, 0, (key, _) -> fail("another partition holds " + key));
        }
    }

    @Test
    void refusesToOpenDirectoryTwice() throws Exception {
        try (DataDirectory _ = dataDirectories.opened(folder)) {
            assertEquals(Opening.Reason.LOCKED, dataDirectories.refused(folder).reason());
        }
    }

    @Test
    void refusesADatabaseOlderThanTheIdentitySays() throws Exception {
        Path backup = folder.resolve("backup");
        Path data = folder.resolve("data");
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            DataDirectories.append(dataDirectory, "a", 1).join();
        }
        DataDirectories.copy(data.resolve("db"), backup);
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            DataDirectories.append(dataDirectory, "a", 2).join();
            dataDirectory.raiseChainFloor();
        }
        delete(data.resolve("db"));
        DataDirectories.copy(backup, data.resolve("db"));
        assertEquals(Opening.Reason.ROLLED_BACK, dataDirectories.refused(data).reason());
    }

    @Test
    void getsNewIncarnationWhenLossIsAccepted() throws Exception {
        Path data = folder.resolve("data");
        Identity before;
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            before = dataDirectory.identity();
        }
        delete(data.resolve("db"));
        assertEquals(Opening.Reason.ROLLED_BACK, dataDirectories.refused(data).reason());
        var opened = assertInstanceOf(Opening.Opened.class, dataDirectories.open(data, true));
        try (DataDirectory dataDirectory = opened.dataDirectory()) {
            assertEquals(before.node(), dataDirectory.identity().node());
            assertNotEquals(before.incarnation(), dataDirectory.identity().incarnation());
        }
    }

    @Test
    void refusesADatabaseWithoutIdentityAndADamagedIdentity() throws Exception {
        dataDirectories.opened(folder).close();
        Path identity = folder.resolve("identity");
        byte[] bytes = Files.readAllBytes(identity);
        bytes[20] ^= 1;
        Files.write(identity, bytes);
        assertEquals(
                Opening.Reason.IDENTITY_LOST, dataDirectories.refused(folder).reason());
        Files.delete(identity);
        assertEquals(
                Opening.Reason.IDENTITY_LOST, dataDirectories.refused(folder).reason());
    }

    @Test
    void startAndCopyAndVerifyNameANewerRelease(@TempDir Path copies) throws Exception {
        dataDirectories.opened(folder).close();
        Path copy = copies.resolve("first");
        assertInstanceOf(OfflineCopy.Outcome.Intact.class, OfflineCopy.copy(folder, copy));
        DataDirectories.setLevel(folder, Feature.ownLevel() + 1);
        DataDirectories.setLevel(copy, Feature.ownLevel() + 1);
        byte[] before = Files.readAllBytes(folder.resolve("identity"));

        Opening.Refused refused = dataDirectories.refused(folder);
        assertTrue(
                refused.message()
                        .contains("newer release " + Release.ofThisProgram().name()),
                refused.message());
        assertEquals(refused, dataDirectories.open(folder, true));
        assertEquals(
                new OfflineCopy.Outcome.Refused(refused.message()), OfflineCopy.copy(folder, copies.resolve("second")));
        assertEquals(new OfflineCopy.Outcome.Refused(refused.message()), OfflineCopy.verify(copy));
        assertArrayEquals(before, Files.readAllBytes(folder.resolve("identity")));
    }

    @Test
    void refusesAnIdentityOfAnotherVersion() throws Exception {
        dataDirectories.opened(folder).close();
        DurableFile file = new DurableFile(folder.resolve("identity"));
        byte[] identity = Objects.requireNonNull(file.read());
        identity[9] = 99;
        file.write(identity);
        Opening.Refused refused = dataDirectories.refused(folder);
        assertEquals(Opening.Reason.UNKNOWN_FORMAT, refused.reason());
        assertTrue(refused.message().contains("format 99"), refused.message());
    }

    @Test
    void refusesWritesWhenTheDiskIsNearlyFull() throws IOException {
        try (DiskSpace plenty = new DiskSpace(folder, 0);
                DiskSpace full = new DiskSpace(folder, Long.MAX_VALUE)) {
            assertTrue(plenty.hasSpace());
            assertFalse(full.hasSpace());
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void reclaimingUsesTheReserveOnlyDuringAShortage(@TempDir Path disk) throws IOException {
        long free = Files.getFileStore(disk).getUsableSpace();
        try (DiskSpace space = new DiskSpace(disk, free / 2)) {
            assertTrue(space.spaceForReclaiming(false).test(free / 4));
            assertFalse(space.spaceForReclaiming(false).test(free / 3 * 2));
            assertTrue(space.spaceForReclaiming(true).test(free / 3 * 2));
        }
    }
}
