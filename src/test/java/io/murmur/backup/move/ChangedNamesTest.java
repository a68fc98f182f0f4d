package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChangedNamesTest {

    /// Holds nine of the names below.
    private static final int BYTES_MAX = 1_000;

    @TempDir
    private Path directory;

    private static Set<Key> keys(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> Key.inDatabase(number % 3, ("k\0\r\n" + number).getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.toSet());
    }

    private static void addAll(ChangedNames names, Set<Key> keys) throws CommandFailed {
        for (Key key : keys) {
            names.add(key);
            var _ = names.spillIfFull();
        }
    }

    private static Set<Key> readAll(List<ChangedNames.Chunk> chunks) throws IOException {
        Set<Key> all = new HashSet<>();
        for (ChangedNames.Chunk chunk : chunks) {
            assertEquals(chunk.size(), chunk.read().size());
            assertTrue(chunk.size() <= 10, "a chunk must fit into memory");
            all.addAll(chunk.read());
        }
        return all;
    }

    @Test
    void returnsEachNameInTheRoundInWhichItChanged() throws Exception {
        try (var names = new ChangedNames(directory, BYTES_MAX)) {
            addAll(names, keys(0, 105));
            List<ChangedNames.Chunk> first = names.take();
            addAll(names, keys(100, 133));
            assertEquals(keys(0, 105), readAll(first));
            assertEquals(keys(100, 133), readAll(names.take()));
            assertEquals(List.of(), names.take());
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @Test
    void forgetsANameOnceItIsTaken() throws Exception {
        Key key = keys(0, 1).iterator().next();
        try (var names = new ChangedNames(directory, BYTES_MAX)) {
            names.add(key);
            assertTrue(names.contains(key));
            assertEquals(Set.of(key), readAll(names.take()));
            assertFalse(names.contains(key));
        }
    }

    @Test
    void needsNoFileForAFewKeysThatChangeOften() throws CommandFailed {
        Path missing = directory.resolve("missing");
        try (var names = new ChangedNames(missing, BYTES_MAX)) {
            for (int i = 0; i < 100; i++) {
                addAll(names, keys(0, 5));
            }
            var failed = assertThrows(CommandFailed.class, () -> addAll(names, keys(0, 20)));
            assertTrue(String.valueOf(failed.getMessage()).contains("directory " + missing + ": "), failed::toString);
        }
    }
}
