package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.storage.SnapshotStore.Metadata;
import io.murmur.storage.SnapshotStore.StoredSnapshot;
import io.murmur.storage.backup.Manifest;
import io.murmur.storage.rocks.LogAudit;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A backup holds what the data directory held, and verification notices damage in it. A node must not start
/// from a backup as if it were its latest data directory.
@Execution(ExecutionMode.CONCURRENT)
class OfflineCopyTest {

    private static final int WRITES = 60;

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    private Path data;
    private Path backup;
    private Identity identity;

    @BeforeEach
    void write() throws IOException {
        data = folder.resolve("data");
        backup = folder.resolve("backup");
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            dataDirectory.file("formation").write(new byte[] {1, 2, 3});
            identity = dataDirectory.identity();
        }
        // The first half of the writes ends up in tables, the second half stays in RocksDB's log.
        for (long first = 1; first <= WRITES; first += WRITES / 2) {
            try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
                for (long number = first; number < first + WRITES / 2; number++) {
                    DataDirectories.append(dataDirectory, "a", number).join();
                }
                new SnapshotStore(dataDirectory)
                        .save("a", new StoredSnapshot(new Metadata(first, 5), new byte[100]))
                        .join();
            }
        }
    }

    @Test
    void keepsPermissionsOfDataDirectory() throws Exception {
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        backup = folder.resolve("backups/n1");
        whole(OfflineCopy.copy(data, backup));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
    }

    @Test
    void copiesEverythingAndChangesNothing() throws Exception {
        SortedMap<String, Integer> before = contentOf(data);
        OfflineCopy.Summary summary = whole(OfflineCopy.copy(data, backup));
        assertEquals(before, contentOf(data));
        assertEquals(identity.node(), summary.node());
        assertEquals(WRITES, summary.content().keys());
        assertEquals(WRITES, summary.content().records());
        assertEquals(2, summary.content().snapshots());
        assertEquals(WRITES + 2, summary.content().chain());
        assertEquals(summary, whole(OfflineCopy.verify(backup)));
        assertArrayEquals(new byte[] {1, 2, 3}, new DurableFile(backup.resolve("formation")).read());
        SortedMap<String, Integer> copied = contentOf(backup);
        assertTrue(before.keySet().containsAll(copied.headMap("backup").keySet()));
    }

    /// Otherwise a restored copy would accept data loss without the operator's consent.
    @Test
    void leavesOutALossThatWasAcceptedForTheOriginal() throws Exception {
        Files.createFile(data.resolve(AcceptLossFile.NAME));
        whole(OfflineCopy.copy(data, backup));
        assertFalse(AcceptLossFile.existsIn(backup));
    }

    /// A disk that is mounted as the data directory has the directory `lost+found`, which only root may read.
    @Test
    void skipsLostAndFoundDirectory() throws Exception {
        Path own = Files.createDirectory(data.resolve("lost+found"));
        Files.createFile(own.resolve("#12"));
        whole(OfflineCopy.copy(data, backup));
        assertFalse(Files.exists(backup.resolve("lost+found")));
    }

    @Test
    void opensAsDataDirectoryOnlyIfLossIsAccepted() throws Exception {
        whole(OfflineCopy.copy(data, backup));
        Opening.Refused refused = dataDirectories.refused(backup);
        assertEquals(Opening.Reason.ROLLED_BACK, refused.reason());
        assertTrue(refused.message().contains("is a copy of node " + identity.node()), refused.message());
        assertTrue(refused.message().contains("--accept-loss"), refused.message());
        var opened = assertInstanceOf(Opening.Opened.class, dataDirectories.open(backup, true));
        try (DataDirectory dataDirectory = opened.dataDirectory()) {
            assertTrue(opened.lossAccepted());
            assertTrue(dataDirectory.isRebuilding());
            assertEquals(identity.node(), dataDirectory.identity().node());
            assertNotEquals(identity.incarnation(), dataDirectory.identity().incarnation());
            for (long number = 1; number <= WRITES; number++) {
                assertArrayEquals(
                        ("a:" + number).getBytes(StandardCharsets.UTF_8),
                        dataDirectory.objects().object(7, DataDirectories.keyOf("a", number)));
            }
            assertEquals(
                    WRITES, new JournalStore(dataDirectory).highestSequence("a").join());
        }
        dataDirectories.opened(backup).close();
    }

    @Test
    void noticesEveryFlippedBit() throws Exception {
        whole(OfflineCopy.copy(data, backup));
        List<Path> files = Directories.listFilesRecursively(backup);
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            if (bytes.length > 0) {
                byte[] flipped = bytes.clone();
                flipped[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
                Files.write(file, flipped);
                String sentence = refusal(OfflineCopy.verify(backup));
                assertTrue(sentence.contains("is damaged"), "seed " + seed + ": " + sentence);
                Files.write(file, bytes);
            }
        }
        whole(OfflineCopy.verify(backup));
    }

    @Test
    void noticesMissingAndForeignFiles() throws Exception {
        whole(OfflineCopy.copy(data, backup));
        Path bootstrap = backup.resolve("formation");
        byte[] bytes = Files.readAllBytes(bootstrap);
        Files.delete(bootstrap);
        assertTrue(refusal(OfflineCopy.verify(backup)).contains("formation is missing"));
        Files.write(bootstrap, bytes);
        Files.write(backup.resolve("db/000001.sst"), bytes);
        assertTrue(refusal(OfflineCopy.verify(backup)).contains("does not belong to it"));
        Files.delete(backup.resolve("db/000001.sst"));
        Files.delete(backup.resolve(OfflineCopy.MANIFEST));
        assertTrue(refusal(OfflineCopy.verify(backup)).contains("no manifest"));
    }

    /// Imitates a copy that was interrupted by `kill -9`. It has the manifest, which is written first, and some of
    /// the files.
    private void cutOff(int files) throws IOException {
        whole(OfflineCopy.copy(data, backup));
        new DurableFile(backup.resolve(OfflineCopy.MANIFEST)).write(Manifest.encodeIncomplete());
        for (Path file :
                Directories.listFilesRecursively(backup).stream().skip(files).toList()) {
            if (!file.endsWith(OfflineCopy.MANIFEST)) {
                Files.delete(file);
            }
        }
    }

    @Test
    @Full
    void neverAcceptsInterruptedCopyAsBackup() throws Exception {
        int all = whole(OfflineCopy.copy(data, folder.resolve("other"))).files() + 1;
        for (int files = 0; files <= all; files++) {
            cutOff(files);
            assertTrue(refusal(OfflineCopy.verify(backup)).contains("copying was interrupted"));
            for (boolean acceptLoss : new boolean[] {false, true}) {
                var refused = assertInstanceOf(Opening.Refused.class, dataDirectories.open(backup, acceptLoss));
                assertEquals(Opening.Reason.INCOMPLETE_BACKUP, refused.reason(), "with " + files + " files");
            }
            whole(OfflineCopy.copy(data, backup));
            whole(OfflineCopy.verify(backup));
            Directories.delete(backup);
        }
    }

    @Test
    void restartsCopyIfFirstFileIsIncomplete() throws Exception {
        Files.createDirectories(backup);
        Files.write(backup.resolve("backup.new"), new byte[3]);
        whole(OfflineCopy.copy(data, backup));
    }

    /// A tool that copies a backup into place may also be interrupted.
    @Test
    void refusesABackupThatWasNotCopiedWhole() throws Exception {
        whole(OfflineCopy.copy(data, backup));
        Path place = folder.resolve("place");
        for (Path missing : Directories.listFilesRecursively(backup)) {
            DataDirectories.copy(backup, place);
            Path file = place.resolve(backup.relativize(missing));
            byte[] bytes = Files.readAllBytes(file);
            if (!missing.endsWith(OfflineCopy.MANIFEST) && bytes.length > 0) {
                Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
                assertIncomplete(place, "has " + (bytes.length - 1) + " bytes instead of " + bytes.length);
                Files.delete(file);
                assertIncomplete(place, backup.relativize(missing) + " is missing");
            }
            Directories.delete(place);
        }
    }

    private void assertIncomplete(Path place, String why) throws IOException {
        var refused = assertInstanceOf(Opening.Refused.class, dataDirectories.open(place, true));
        assertEquals(Opening.Reason.INCOMPLETE_BACKUP, refused.reason());
        assertTrue(refused.message().contains(why), refused.message());
    }

    @Test
    void refusesTheDataDirectoryOfARunningNode() throws Exception {
        try (DataDirectory _ = dataDirectories.opened(data)) {
            String sentence = refusal(OfflineCopy.copy(data, backup));
            assertTrue(sentence.contains("stop the node"), sentence);
        }
        assertTrue(Files.notExists(backup));
    }

    @Test
    void refusesUnsuitableDirectories() throws Exception {
        assertTrue(refusal(OfflineCopy.copy(folder.resolve("nothing"), backup)).contains("is not a data directory"));
        assertTrue(
                refusal(OfflineCopy.copy(data, data.resolve("backup-of-it"))).contains("must not contain each other"));
        Files.createDirectories(backup);
        Files.write(backup.resolve("something"), new byte[1]);
        assertTrue(refusal(OfflineCopy.copy(data, backup)).contains("is not empty"));
        Path other = folder.resolve("other");
        whole(OfflineCopy.copy(data, other));
        assertTrue(refusal(OfflineCopy.copy(other, folder.resolve("third"))).contains("is itself a copy"));
    }

    @Test
    void refusesToBackUpDamagedDataDirectory() throws Exception {
        Path table = Directories.listFilesRecursively(data.resolve("db")).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .findFirst()
                .orElseThrow();
        flip(table, 20);
        String sentence = refusal(OfflineCopy.copy(data, backup));
        assertTrue(sentence.contains("cannot be copied"), sentence);
        assertTrue(Files.notExists(backup));
    }

    @Test
    void refusesADataDirectoryWithAHoleInItsLog() throws Exception {
        DataDirectories.setLevel(data, Feature.BATCH_LOG.level() - 1);
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            for (long number = WRITES + 1; number <= WRITES + 5; number++) {
                DataDirectories.append(dataDirectory, "a", number).join();
            }
        }
        Path log = LogAudit.listLogs(data.resolve("db")).getLast();
        flip(log, 40);
        String sentence = refusal(OfflineCopy.copy(data, backup));
        assertTrue(sentence.contains("synced data is damaged or missing"), sentence);
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes);
    }

    private static OfflineCopy.Summary whole(OfflineCopy.Outcome outcome) {
        return assertInstanceOf(OfflineCopy.Outcome.Intact.class, outcome, outcome::toString)
                .summary();
    }

    private static String refusal(OfflineCopy.Outcome outcome) {
        return assertInstanceOf(OfflineCopy.Outcome.Refused.class, outcome).message();
    }

    private static SortedMap<String, Integer> contentOf(Path of) throws IOException {
        SortedMap<String, Integer> content = new TreeMap<>();
        for (Path file : Directories.listFilesRecursively(of)) {
            content.put(of.relativize(file).toString(), Arrays.hashCode(Files.readAllBytes(file)));
        }
        return content;
    }
}
