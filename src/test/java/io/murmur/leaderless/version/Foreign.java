package io.murmur.leaderless.version;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;

/// Checks that every decoder must pass: it reads what was written and refuses everything else.
public final class Foreign {

    private Foreign() {}

    public static byte[] bytesOf(Consumer<BytesWriter> writing) {
        BytesWriter out = new BytesWriter(64);
        writing.accept(out);
        return out.toByteArray();
    }

    /// Reads exactly `bytes`.
    public static <T> T readAll(byte[] bytes, Function<BytesReader, T> reading) {
        BytesReader in = new BytesReader(bytes);
        T value = reading.apply(in);
        in.expectEnd();
        return value;
    }

    /// Checks that the written bytes are read back, and that no truncated form of them is accepted.
    public static <T> void assertRoundTrip(
            T value, Consumer<BytesWriter> writing, Function<BytesReader, T> reading, String seed) {
        byte[] bytes = bytesOf(writing);
        assertEquals(value, readAll(bytes, reading), seed);
        for (int length = 0; length < bytes.length; length++) {
            byte[] torn = Arrays.copyOf(bytes, length);
            assertThrows(MalformedBytes.class, () -> readAll(torn, reading), seed);
        }
    }

    /// Changes bytes at random. They must be refused with [MalformedBytes], or be the canonical bytes of the
    /// value that was read: a value with two encodings would have two digests.
    public static <T> void assertRefusedOrCanonical(
            byte[] bytes, Random random, Function<BytesReader, T> reading, Function<T, byte[]> writing) {
        byte[] changedBytes = changed(bytes, random);
        T value;
        try {
            value = readAll(changedBytes, reading);
        } catch (MalformedBytes refused) {
            return;
        }
        assertArrayEquals(changedBytes, writing.apply(value), () -> "another form of " + value);
    }

    /// Returns the bytes truncated, extended, replaced at random or unchanged, and then with up to three
    /// changed bytes.
    public static byte[] changed(byte[] bytes, Random random) {
        byte[] changedBytes = bytes.clone();
        switch (random.nextInt(4)) {
            case 0 -> changedBytes = Arrays.copyOf(changedBytes, random.nextInt(changedBytes.length + 4));
            case 1 -> random.nextBytes(changedBytes);
            default -> {}
        }
        for (int changes = random.nextInt(4); changedBytes.length > 0 && changes > 0; changes--) {
            changedBytes[random.nextInt(changedBytes.length)] = switch (random.nextInt(4)) {
                case 0 -> (byte) 0x80;
                case 1 -> (byte) 0xFF;
                case 2 -> (byte) random.nextInt(3);
                default -> (byte) random.nextInt(256);
            };
        }
        return changedBytes;
    }
}
