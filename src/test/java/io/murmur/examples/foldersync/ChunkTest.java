package io.murmur.examples.foldersync;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChunkTest {
    @TempDir
    private Path folder = Path.of("");

    static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    static byte[] withInsertion(byte[] bytes, int at) {
        return ByteBuffer.allocate(bytes.length + 100)
                .put(bytes, 0, at)
                .put(randomBytes(100))
                .put(bytes, at, bytes.length - at)
                .array();
    }

    private List<Chunk> split(byte[] bytes) throws IOException {
        return Chunk.split(Files.write(folder.resolve("file"), bytes));
    }

    @Test
    void chunksAreBoundedAndMakeUpTheFile() throws IOException {
        for (byte[] bytes : List.of(new byte[0], new byte[1], new byte[Chunk.BYTES_MAX + 1], randomBytes(1 << 20))) {
            ByteArrayOutputStream joined = new ByteArrayOutputStream();
            for (Chunk chunk : split(bytes)) {
                joined.write(chunk.read());
                assertTrue(chunk.length() <= Chunk.BYTES_MAX);
                assertTrue(chunk.length() >= Chunk.BYTES_MIN || joined.size() == bytes.length);
            }
            assertArrayEquals(bytes, joined.toByteArray());
        }
    }

    @Test
    void insertionChangesFewChunks() throws IOException {
        byte[] bytes = randomBytes(2 << 20);
        List<String> before = split(bytes).stream().map(Chunk::hash).toList();
        assertTrue(before.size() > 15);
        for (int at = 0; at < bytes.length; at += 300_000) {
            long changed = split(withInsertion(bytes, at)).stream()
                    .filter(chunk -> !before.contains(chunk.hash()))
                    .count();
            assertTrue(changed >= 1 && changed <= 3, changed + " chunks for an insertion at " + at);
        }
    }

    @Test
    void chunkOfAChangedFileIsNotRead() throws IOException {
        Chunk chunk = split(new byte[] {1, 2}).getFirst();
        assertEquals(1, split(new byte[] {1, 3}).size());
        assertNull(chunk.read());
    }
}
