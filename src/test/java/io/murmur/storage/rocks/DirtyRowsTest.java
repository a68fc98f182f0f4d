package io.murmur.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.bytes.BytesWriter;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The order in which a buffer is settled. [WriteBackTest] compares reads and scans with a model.
final class DirtyRowsTest {

    private final DirtyRows buffer = new DirtyRows(1, 1 << 10);

    @Test
    void sortsRowsByTableAndKeyAndDropsReplacedVersions() {
        put(Family.DOTS, dotKey(7, 256), 1);
        put(Family.DOTS, dotKey(7, 255), 2);
        put(Family.DOTS, dotKey(6, 300), 3);
        put(Family.OBJECTS, objectKey(257, 0, 'a'), 4);
        put(Family.OBJECTS, objectKey(1, -1, 'a'), 5);
        put(Family.OBJECTS, objectKey(1, 1L << 50, 'a'), 6);
        put(Family.INDEX, objectKey(1, -1, 'a'), 7);
        put(Family.OBJECTS, objectKey(1, -1, 'a'), 8);

        // Any order of the tables is as good as another.
        assertEquals(List.of(3, 2, 1, 6, 8, 4, 7), settledValues());
    }

    @Test
    void keepsRowsWithTheSameRankApart() {
        put(Family.OBJECTS, objectKey(1, 5, 'a'), 1);
        put(Family.OBJECTS, objectKey(1, 5, 'b'), 2);
        put(Family.OBJECTS, objectKey(1, 5, 'a'), 3);
        put(Family.OBJECTS, objectKey(1, 5, 'a'), 4);

        assertEquals(4, valueOf(Objects.requireNonNull(buffer.find(Family.OBJECTS, objectKey(1, 5, 'a')))));
        assertEquals(2, valueOf(Objects.requireNonNull(buffer.find(Family.OBJECTS, objectKey(1, 5, 'b')))));
        assertNull(buffer.find(Family.OBJECTS, objectKey(1, 5, 'c')));
        assertNull(buffer.find(Family.INDEX, objectKey(1, 5, 'a')));
        assertEquals(List.of(1, 2, 4), settledValues());
    }

    private void put(Family family, byte[] key, int value) {
        WriteOperations operations = new WriteOperations(64);
        operations.put(family, key, new byte[] {(byte) value});
        buffer.add(new Operation(operations.toBatch(), WriteOperations.HEADER_BYTES));
    }

    private List<Integer> settledValues() {
        WriteOperations output = new WriteOperations(64);
        buffer.writeSortedTo(output);
        return Operation.allOf(output.toBatch(), WriteOperations.HEADER_BYTES).stream()
                .map(DirtyRowsTest::valueOf)
                .toList();
    }

    private static int valueOf(Operation operation) {
        return Objects.requireNonNull(operation.value())[0];
    }

    private static byte[] objectKey(int partition, long hash, char name) {
        return new BytesWriter(16).u16(partition).i64(hash).u8(name).toByteArray();
    }

    private static byte[] dotKey(long writer, long counter) {
        return new BytesWriter(32).u16(1).i64(writer << 56).i64(0).i64(counter).toByteArray();
    }
}
