package io.murmur.backup.archive;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes and reads backups of generated keys.
public final class Backups {

    public static final ClusterState STATE = new ClusterState(
            Instant.parse("2026-01-02T03:04:05Z"),
            List.of(new ClusterState.Namespace("default", "raft", List.of("default", "protocol=raft"))),
            List.of("user default on nopass ~* &* +@all"),
            List.of("return 1"),
            Map.of("default", 77L));

    private Backups() {}

    /// Returns keys whose values cannot be compressed.
    public static NavigableMap<Key, DumpedKey> keys(int count, int valueBytes) {
        Random random = new Random(count);
        NavigableMap<Key, DumpedKey> keys = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            put(keys, "key:" + i, valueBytes, random);
        }
        return keys;
    }

    static void put(Map<Key, DumpedKey> keys, String name, int valueBytes, Random random) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        keys.put(Key.of(name), new DumpedKey(Key.of(name), DumpedKey.NEVER, Value.ofOwned(value)));
    }

    public static Manifest write(Archive archive, SortedMap<Key, DumpedKey> keys, int partitions) throws IOException {
        try (BackupWriter writer = archive.beginBackup("cluster")) {
            writeParts(writer, keys, partitions, partitions);
            return writer.commit(STATE);
        }
    }

    /// Writes only the first `written` partitions, out of `partitions`.
    static void writeParts(BackupWriter writer, SortedMap<Key, DumpedKey> keys, int partitions, int written)
            throws IOException {
        Map<Integer, List<DumpedKey>> parts = keys.values().stream()
                .collect(Collectors.groupingBy(key -> key.key().slot() % partitions));
        for (int partition = 0; partition < written; partition++) {
            BackupWriter.Part part = writer.part("default", partition);
            for (DumpedKey key : parts.getOrDefault(partition, List.of())) {
                part.add(key);
            }
            part.finish();
        }
    }

    static SortedMap<Key, DumpedKey> read(Archive archive, String name) throws IOException {
        SortedMap<Key, DumpedKey> keys = new TreeMap<>();
        KeyReader reader = archive.read(archive.find(name), "default");
        for (DumpedKey key = reader.next(); key != null; key = reader.next()) {
            assertNull(keys.put(key.key(), key));
        }
        return keys;
    }

    public static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
