package io.murmur.examples.foldersync;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A range of bytes in a local file, identified by its SHA-256 hash.
record Chunk(String hash, Path file, long offset, int length) {
    static final int BYTES_MIN = 16 << 10;
    static final int BYTES_MAX = 256 << 10;

    /// The number of leading zero bits in the rolling hash that mark a boundary. This gives chunks of about 80 KiB.
    private static final int ZERO_BITS = 16;

    /// The lookup table of the rolling hash. A seeded `Random` produces the same numbers on every machine.
    private static final long[] GEAR = new Random(1).longs(256).toArray();

    /// Splits a file into chunks. A chunk ends where a rolling hash of the last 64 bytes starts with zeros. An
    /// insertion therefore moves the later boundaries along with the data, and changes only the chunks around it.
    static List<Chunk> split(Path file) throws IOException {
        List<Chunk> chunks = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            byte[] buffer = new byte[BYTES_MAX];
            long offset = 0;
            int filled = in.readNBytes(buffer, 0, BYTES_MAX);
            while (filled > 0) {
                int length = boundary(buffer, filled);
                chunks.add(new Chunk(hashOf(Arrays.copyOf(buffer, length)), file, offset, length));
                offset += length;
                filled -= length;
                System.arraycopy(buffer, length, buffer, 0, filled);
                filled += in.readNBytes(buffer, filled, BYTES_MAX - filled);
            }
        }
        return chunks;
    }

    private static int boundary(byte[] buffer, int filled) {
        long rolling = 0;
        for (int i = BYTES_MIN; i < filled; i++) {
            rolling = (rolling << 1) + GEAR[Byte.toUnsignedInt(buffer[i])];
            if (Long.numberOfLeadingZeros(rolling) >= ZERO_BITS) {
                return i + 1;
            }
        }
        return filled;
    }

    /// Returns the hashes of the chunks, one per line.
    static byte[] listOf(List<Chunk> chunks) {
        return chunks.stream()
                .map(Chunk::hash)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    static String hashOf(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /// Reads the bytes of this chunk. Returns null if the file has changed, so that it does not contain them any
    /// more.
    byte @Nullable [] read() {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[length];
            in.seek(offset);
            in.readFully(bytes);
            return hashOf(bytes).equals(hash) ? bytes : null;
        } catch (IOException shorterOrGone) {
            return null;
        }
    }
}
