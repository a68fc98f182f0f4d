package io.murmur.backup.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests temporary rows that do not fit into memory.
final class ScratchTest {

    @Test
    void keepsRowsOnDiskAndLeavesNoFiles(@TempDir Path folder) throws IOException {
        try (Scratch scratch = new Scratch(folder, 20_000)) {
            Scratch.Rows rows = scratch.newRows();
            IntStream.range(0, 2_500)
                    .forEach(number -> rows.put(Key.of("k" + number), Item.text(new byte[] {(byte) number})));
            rows.put(Key.of("k7"), null);

            assertNull(rows.find(Key.of("k7")));
            assertEquals(Item.text(new byte[] {8}), rows.find(Key.of("k8")));
            assertEquals(2_499, rows.keys().distinct().count());
        }
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(), files.toList());
        }
    }
}
