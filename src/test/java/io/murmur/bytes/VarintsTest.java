package io.murmur.bytes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/// Compares [Varints] with [BytesWriter] and [BytesReader].
final class VarintsTest {

    @Test
    void writesAndReadsWhatTheWriterWrites() {
        for (int bit = 0; bit < Long.SIZE; bit++) {
            for (long value : new long[] {(1L << bit) - 1, 1L << bit, -(1L << bit)}) {
                byte[] bytes = Varints.encode(value);
                assertArrayEquals(new BytesWriter(0).varint(value).toByteArray(), bytes);
                assertEquals(value, Varints.read(bytes, 0));
            }
        }
    }

    @Test
    void skipsAndRejectsWhatTheReaderDoes() {
        byte[] alphabet = {0, 1, 2, 5, 127, -128, -128, -127, -1, -1};
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(14)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = alphabet[random.nextInt(alphabet.length)];
            }
            int offset = random.nextInt(bytes.length + 1);
            BytesReader number = new BytesReader(bytes).skip(offset);
            BytesReader prefixed = new BytesReader(bytes).skip(offset);
            BytesReader two = new BytesReader(bytes).skip(offset);
            assertEquals(
                    outcomeOf(() -> offset + Varints.sizeOf(two.varint()) + Varints.sizeOf(two.varint())),
                    outcomeOf(() -> Varints.skipTwo(bytes, offset)));
            assertEquals(
                    outcomeOf(() -> offset + Varints.sizeOf(number.varint())),
                    outcomeOf(() -> Varints.skip(bytes, offset)));
            assertEquals(
                    outcomeOf(() ->
                            prefixed.skip(prefixed.count(prefixed.remaining())).position()),
                    outcomeOf(() -> Varints.skipPrefixed(bytes, offset)));
        }
    }

    private static String outcomeOf(IntSupplier skip) {
        try {
            return "ends at " + skip.getAsInt();
        } catch (MalformedBytes malformed) {
            return malformed.toString();
        }
    }
}
