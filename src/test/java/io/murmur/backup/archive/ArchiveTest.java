package io.murmur.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.backup.archive.store.Store;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes backups into a directory, and reads, damages and prunes them.
final class ArchiveTest {

    @TempDir
    Path directory;

    private Archive open() throws IOException {
        return Archive.open(new DirectoryStore(directory), null, true);
    }

    private Path chunk(Manifest backup, int layer, int index) {
        return directory.resolve(SealedFiles.chunkFile(
                backup.parts().getFirst().layers().get(layer).chunks().get(index)));
    }

    @Test
    void readsBackAllWrittenKeys() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(100, 10);
        Backups.put(keys, "larger than a chunk", 3_000_000, new Random(1));
        Key other = Key.inDatabase(3, new byte[] {0, -1});
        keys.put(other, new DumpedKey(other, 12345, Value.EMPTY, List.of(Value.of("a"), Value.EMPTY)));
        Manifest written = Backups.write(open(), keys, 256);
        assertEquals(written, open().find(null));
        assertEquals(Backups.STATE, written.state());
        assertEquals(102, written.keys());
        assertEquals(keys, Backups.read(open(), written.name()));
    }

    @Test
    void raisesTheFormatOnlyForSiblingsWithTheirOwnExpiryTimes() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(10, 10);
        Key key = Key.of("siblings");
        List<Value> siblings = List.of(Value.of("a"), Value.of("b"));
        keys.put(key, new DumpedKey(key, 7, Value.EMPTY, siblings));
        Backups.write(open(), keys, 1);
        assertTrue(Files.readString(directory.resolve(Descriptor.FILE_NAME)).contains("format 1"));

        keys.put(key, new DumpedKey(key, 7, Value.EMPTY, siblings, List.of(DumpedKey.NEVER, 5L)));
        Manifest changed = Backups.write(open(), keys, 1);
        assertTrue(Files.readString(directory.resolve(Descriptor.FILE_NAME)).contains("format 4"));
        assertEquals(keys, Backups.read(open(), changed.name()));
    }

    /// Writes enough backups that every part is rewritten in full.
    @Test
    void incrementalBackupsAreSmallAndOmitDeletedKeys() throws IOException {
        Archive archive = open();
        NavigableMap<Key, DumpedKey> keys = Backups.keys(4000, 200);
        Manifest first = Backups.write(archive, keys, 16);
        Random random = new Random(2);
        for (int round = 0; round < 21; round++) {
            for (int change = 0; change < 20; change++) {
                keys.remove(Key.of("key:" + random.nextInt(4100)));
                Backups.put(keys, "key:" + random.nextInt(4100), 200, random);
            }
            Manifest later = Backups.write(archive, keys, 16);
            assertEquals(keys, Backups.read(archive, later.name()));
            assertTrue(later.uploadedBytes() < first.uploadedBytes() / 10, round + ": " + later.uploadedBytes());
            assertTrue(later.parts().stream().allMatch(part -> part.layers().size() <= 18));
        }
        assertEquals(Backups.keys(4000, 200), Backups.read(archive, first.name()));
        assertEquals(0, Backups.write(archive, new TreeMap<>(), 16).keys());
    }

    @Test
    void restartedPartReplacesAbandonedPart() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(5, 10);
        try (BackupWriter writer = open().beginBackup("cluster")) {
            Backups.writeParts(writer, Backups.keys(20, 10), 1, 1);
            BackupWriter.Part abandoned = writer.part("default", 0);
            abandoned.add(keys.lastEntry().getValue());
            assertThrows(
                    IllegalArgumentException.class,
                    () -> abandoned.add(keys.firstEntry().getValue()));
            assertThrows(IllegalStateException.class, () -> writer.commit(Backups.STATE));
            Backups.writeParts(writer, keys, 1, 1);
            assertThrows(IllegalStateException.class, abandoned::finish);
            assertEquals(keys, Backups.read(open(), writer.commit(Backups.STATE).name()));
        }
    }

    @Test
    void resumesAlthoughKeysHaveChanged() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(2000, 200);
        try (BackupWriter interrupted = open().beginBackup("cluster")) {
            Backups.writeParts(interrupted, keys, 8, 7);
        }
        assertEquals(List.of(), open().backupNames());
        IntStream.range(0, 40).forEach(i -> keys.remove(Key.of("key:" + i)));
        Manifest resumed = Backups.write(open(), keys, 8);
        assertTrue(resumed.uploadedBytes() < resumed.bytes() / 4, resumed::toString);
        assertEquals(keys, Backups.read(open(), resumed.name()));
    }

    @Test
    void resumesWithinAPartitionSeveralTimes() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(2000, 200);
        for (int written : List.of(300, 0, 1800)) {
            try (BackupWriter interrupted = open().beginBackup("cluster")) {
                BackupWriter.Part part = interrupted.part("default", 0);
                for (DumpedKey key : keys.values().stream().limit(written).toList()) {
                    part.add(key);
                }
            }
            // Removing the first key shifts all bytes, so no chunk would have the same content again.
            keys.pollFirstEntry();
        }
        for (int share : List.of(5, 100)) {
            Manifest backup = Backups.write(open(), keys, 1);
            assertTrue(backup.uploadedBytes() < backup.bytes() / share, backup::toString);
            assertEquals(keys, Backups.read(open(), backup.name()));
        }
    }

    @Test
    void rewritesAPartitionWhoseStoredKeysAreMostlyDeleted() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(100, 200);
        Backups.write(open(), keys, 1);
        IntStream.range(0, 60).forEach(_ -> keys.pollFirstEntry());
        assertEquals(
                2, Backups.write(open(), keys, 1).parts().getFirst().layers().size());
        assertEquals(
                1, Backups.write(open(), keys, 1).parts().getFirst().layers().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @Full
    void backupAfterDamagedOneIsIntact(int damagedChunk) throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(2500, 1000);
        Manifest first = Backups.write(open(), keys, 1);
        Files.writeString(chunk(first, 0, damagedChunk), "damaged");
        IntStream.range(0, 40).forEach(i -> keys.remove(Key.of("key:" + i)));
        IntStream.range(0, 40).forEach(i -> Backups.put(keys, "new:" + i, 10, new Random(i)));
        assertEquals(keys, Backups.read(open(), Backups.write(open(), keys, 1).name()));
    }

    @Test
    void errorDescribesTheDamage() throws IOException {
        Manifest backup = Backups.write(open(), Backups.keys(1500, 1000), 1);
        Path file = chunk(backup, 0, 1);
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, 100));
        assertDamaged(backup, file + " is truncated");
        bytes[100] ^= 1;
        Files.write(file, bytes);
        assertDamaged(backup, file + " has a wrong checksum");
        Files.writeString(file, "REDIS0011");
        assertDamaged(backup, file + " is not a file of a Murmur backup");
        Files.write(file, Files.readAllBytes(chunk(backup, 0, 0)));
        assertDamaged(backup, file + " has the content of another file");
        Files.delete(file);
        assertDamaged(backup, file + " is missing");
    }

    private void assertDamaged(Manifest backup, String expected) {
        assertEquals(
                "the backup is damaged: " + expected,
                assertThrows(DamagedFile.class, () -> open().verify(backup)).getMessage());
    }

    @Test
    void refusesForeignDirectoryAndNewerFormat() throws IOException {
        Files.writeString(directory.resolve("thesis.txt"), "mine");
        assertFails("contains files that are not backups", this::open);
        Files.writeString(directory.resolve(Descriptor.FILE_NAME), "Murmur backups, format 7\nwho knows");
        assertFails("has backup format 7", this::open);
    }

    @Test
    void encryptsContentsAndNames(@TempDir Path elsewhere) throws IOException {
        ArchiveKey key = ArchiveKey.read(Files.writeString(elsewhere.resolve("key"), "k".repeat(32) + "\n"));
        ArchiveKey wrong = ArchiveKey.read(Files.writeString(elsewhere.resolve("wrong"), "w".repeat(32)));
        Store store = new DirectoryStore(elsewhere.resolve("encrypted"));
        NavigableMap<Key, DumpedKey> keys = Backups.keys(10, 10);
        Manifest encrypted = Backups.write(Archive.open(store, key, true), keys, 1);
        assertEquals(keys, Backups.read(Archive.open(store, key, false), encrypted.name()));
        assertNotEquals(
                Backups.write(open(), keys, 1).chunkFiles().toList(),
                encrypted.chunkFiles().toList());

        String chunk = encrypted.chunkFiles().findFirst().orElseThrow();
        assertFails("cannot be decompressed", () -> new SealedFiles(store, null).read(chunk));
        store.write("renamed", Objects.requireNonNull(store.read(chunk)));
        assertFails("was changed, renamed", () -> new SealedFiles(store, key).read("renamed"));
        assertFails("is encrypted; name its key", () -> Archive.open(store, null, true));
        assertFails("is encrypted with another key", () -> Archive.open(store, wrong, true));
        assertFails("is not encrypted", () -> Archive.open(new DirectoryStore(directory), key, true));
        assertFails("must have 32 to", () -> ArchiveKey.read(Files.writeString(elsewhere.resolve("short"), "hello")));
    }

    @Test
    void pruneKeepsNewestBackupOfEachCluster() throws IOException {
        Archive archive = open();
        String foreign;
        try (BackupWriter writer = archive.beginBackup("another cluster")) {
            foreign = writer.commit(Backups.STATE).name();
        }
        List<String> old = new ArrayList<>();
        for (int count = 10; count < 13; count++) {
            old.add(Backups.write(archive, Backups.keys(count, 100), 2).name());
        }
        Manifest newest = Backups.write(archive, Backups.keys(13, 100), 2);
        Pruning.Result result = archive.prune(Retention.ofCount(1));
        assertEquals(old, result.deleted());
        assertTrue(result.freedBytes() > 0);
        assertEquals(List.of(foreign, newest.name()), archive.backupNames());
        assertEquals(
                newest.chunkFiles().map(directory::resolve).sorted().toList(),
                Backups.files(directory.resolve("chunks")));
        assertEquals(Backups.keys(13, 100), Backups.read(archive, newest.name()));
    }

    @Test
    void pruneLeavesTheFilesOfRunningBackup() throws IOException {
        NavigableMap<Key, DumpedKey> keys = Backups.keys(10_000, 10);
        try (BackupWriter writer = open().beginBackup("cluster")) {
            Backups.writeParts(writer, keys, 20, 20);
            assertTrue(open().prune(Retention.ofCount(1)).isBackupRunning());
            assertEquals(keys, Backups.read(open(), writer.commit(Backups.STATE).name()));
        }
        Path abandoned = Files.writeString(directory.resolve(Lease.BACKUP_PREFIX + "killed"), "");
        Files.setLastModifiedTime(abandoned, FileTime.from(Instant.EPOCH));
        assertFalse(open().prune(Retention.ofCount(1)).isBackupRunning());
        assertFalse(Files.exists(abandoned));
    }

    @Test
    void ignoresAFreshLeaseOnlyIfItsProcessIsKnownToHaveEnded() throws IOException {
        Backups.write(open(), Backups.keys(10, 10), 1);
        long ended = new ProcessBuilder("true").start().onExit().join().pid();
        Path prune = Files.createFile(directory.resolve(Lease.PRUNE_PREFIX + "killed" + LeaseHolder.suffixFor(ended)));
        Backups.write(open(), Backups.keys(10, 10), 1);
        assertFalse(Files.exists(prune));
        Files.createFile(directory.resolve(Lease.BACKUP_PREFIX + "killed" + LeaseHolder.suffixFor(ended)));
        assertFalse(open().prune(Retention.ofCount(1)).isBackupRunning());
        Files.createFile(directory.resolve(Lease.BACKUP_PREFIX + "running_elsewhere_" + ended));
        assertTrue(open().prune(Retention.ofCount(1)).isBackupRunning());
    }

    /// A signal releases the lease while the backup still runs.
    @Test
    void completesNoBackupAfterItsLeaseWasReleased() throws IOException {
        BackupWriter writer = open().beginBackup("cluster");
        writer.close();
        assertFails("was interrupted", () -> writer.commit(Backups.STATE));
        assertEquals(List.of(), open().backupNames());
    }

    @Test
    void pruneKeepsOldBackupsIfTheNewestLacksAFile() throws IOException {
        Backups.write(open(), Backups.keys(10, 10), 1);
        Files.delete(chunk(Backups.write(open(), Backups.keys(11, 10), 1), 1, 0));
        assertFails("Nothing was pruned", () -> open().prune(Retention.ofCount(1)));
        assertEquals(2, open().backupNames().size());
    }

    @Test
    void pruneKeepsOldBackupsIfTheNewestIsDamaged() throws IOException {
        Backups.write(open(), Backups.keys(10, 10), 1);
        Files.writeString(chunk(Backups.write(open(), Backups.keys(11, 10), 1), 1, 0), "");
        assertFails("is truncated. Nothing was pruned", () -> open().prune(Retention.ofCount(1)));
        assertEquals(2, open().backupNames().size());
    }

    @Test
    void pruneKeepsTheLastBackupThatHasKeys() throws IOException {
        String full = Backups.write(open(), Backups.keys(10, 10), 1).name();
        String empty = Backups.write(open(), new TreeMap<>(), 1).name();
        Backups.write(open(), new TreeMap<>(), 1);
        assertEquals(List.of(empty), open().prune(Retention.ofCount(1)).deleted());
        assertEquals(Backups.keys(10, 10), Backups.read(open(), full));
    }

    @Test
    void pruneKeepsTheLastBackupOfASkippedNamespace() throws IOException {
        String oldest = Backups.write(open(), Backups.keys(9, 10), 1).name();
        String full = Backups.write(open(), Backups.keys(10, 10), 1).name();
        String partial = writeWithoutDefaultNamespace();
        writeWithoutDefaultNamespace();
        Pruning.Result result = open().prune(Retention.ofCount(1));
        assertEquals(List.of(oldest, partial), result.deleted());
        assertEquals(Map.of(full, List.of("default")), result.namespacesByOldBackup());
        assertEquals(Backups.keys(10, 10), Backups.read(open(), full));

        String newest = Backups.write(open(), Backups.keys(11, 10), 1).name();
        assertEquals(Map.of(), open().prune(Retention.ofCount(1)).namespacesByOldBackup());
        assertEquals(List.of(newest), open().backupNames());
    }

    private String writeWithoutDefaultNamespace() throws IOException {
        var skipped = new ClusterState.Namespace("default", "raft", List.of("default"), true);
        var other = new ClusterState.Namespace("other", "raft", List.of("other"));
        var state = new ClusterState(Instant.EPOCH, List.of(skipped, other), List.of(), List.of(), Map.of());
        try (BackupWriter writer = open().beginBackup("cluster")) {
            BackupWriter.Part part = writer.part("other", 0);
            part.add(new DumpedKey(Key.of("other:key"), DumpedKey.NEVER, Value.of("value")));
            part.finish();
            return writer.commit(state).name();
        }
    }

    @Test
    void explainsHowToReplaceALostDescriptor(@TempDir Path other) throws IOException {
        Files.createFile(directory.resolve(".DS_Store"));
        String name = Backups.write(open(), Backups.keys(10, 10), 1).name();
        Files.delete(directory.resolve(Descriptor.FILE_NAME));
        assertFails("copy the file of the same name", this::open);
        Archive.open(new DirectoryStore(other), null, true).close();
        Files.copy(other.resolve(Descriptor.FILE_NAME), directory.resolve(Descriptor.FILE_NAME));
        assertEquals(Backups.keys(10, 10), Backups.read(open(), name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE", "UTF-16LE"})
    void keyFileIgnoresEncodingAndLineEndings(String charset) throws IOException {
        String line = "k".repeat(32);
        Path clean = Files.writeString(directory.resolve("clean"), line + "\n" + line);
        Path saved = Files.writeString(
                directory.resolve("saved"), "\uFEFF" + line + "\r\n" + line + " \r\n", Charset.forName(charset));
        assertEquals(ArchiveKey.read(clean).checkValue(), ArchiveKey.read(saved).checkValue());
    }

    @Test
    void commitFailsIfReusedFileWasDeleted() throws IOException {
        Manifest first = Backups.write(open(), Backups.keys(10, 10), 1);
        try (BackupWriter writer = open().beginBackup("cluster")) {
            Backups.writeParts(writer, Backups.keys(10, 10), 1, 1);
            Files.delete(chunk(first, 0, 0));
            assertFails("was deleted while the backup ran", () -> writer.commit(Backups.STATE));
        }
        assertEquals(List.of(first.name()), open().backupNames());
    }

    @Test
    void failedUploadLeavesNoBackup() throws IOException {
        Archive archive = open();
        Files.writeString(directory.resolve("chunks"), "in the way");
        assertFails("chunks", () -> Backups.write(archive, Backups.keys(10, 10), 1));
        assertEquals(List.of(), archive.backupNames());
    }

    private static void assertFails(String expected, Executable action) {
        String message = String.valueOf(assertThrows(IOException.class, action).getMessage());
        assertTrue(message.contains(expected), message);
    }
}
