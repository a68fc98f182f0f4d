package io.murmur.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.backup.load.Payloads;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads two backups in format 1. The second backup is a layer on top of the first. The files must never change.
final class GoldenBackupTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/online-backup");

    @ParameterizedTest
    @ValueSource(strings = {"plain", "encrypted"})
    void readsFormatOne(String kind) throws IOException {
        ArchiveKey key = kind.equals("plain") ? null : ArchiveKey.read(GOLDEN.resolve("key.txt"));
        try (Archive archive = Archive.open(new DirectoryStore(GOLDEN.resolve(kind)), key, false)) {
            String kept = "kept (database 3) = shown [sibling] until 4000000000000";
            assertEquals(
                    Set.of(kept, "changed = old []", "deleted = old []"),
                    keysOf(archive, archive.backupNames().getFirst()));
            assertEquals(
                    Set.of(kept, "changed = new []"),
                    keysOf(archive, archive.backupNames().getLast()));

            Manifest newest = archive.find(null);
            assertEquals(2, archive.verify(newest));
            assertEquals(2, newest.parts().getFirst().layers().size());
            assertEquals("golden", newest.clusterId());
            assertEquals(
                    new ClusterState(
                            Instant.parse("2026-01-02T00:00:00Z"),
                            List.of(new ClusterState.Namespace(
                                    "default", "active", List.of("default", "protocol=active"))),
                            List.of("user default on nopass ~* &* +@all"),
                            List.of("return 1"),
                            Map.of("default", 77L)),
                    newest.state());
        }
    }

    private static Set<String> keysOf(Archive archive, String name) throws IOException {
        return Backups.read(archive, name).values().stream()
                .map(GoldenBackupTest::describe)
                .collect(Collectors.toSet());
    }

    private static String describe(DumpedKey key) {
        Value value = ((Content.Text) Payloads.content(key.payload().bytes())).value();
        return key.key() + " = " + value + " " + key.siblings()
                + (key.expiresAt() == DumpedKey.NEVER ? "" : " until " + key.expiresAt());
    }
}
