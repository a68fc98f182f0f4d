package io.murmur.bytes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that a writer produces the same bytes whether it references long arrays or copies them.
class BytesWriterTest {

    private static final int LONG = 64 * 1024;

    private final Random random = new Random(31);

    /// Two writers that receive the same writes. One shares arrays, and the other copies them.
    private record Pair(BytesWriter sharing, BytesWriter copying) {

        private Pair() {
            this(new BytesWriter(0), new BytesWriter(0));
        }

        private void check(Random random) {
            byte[] expected = copying.toByteArray();
            assertEquals(expected.length, sharing.size());
            assertArrayEquals(expected, sharing.toByteArray());
            int from = random.nextInt(expected.length + 1);
            int length = random.nextInt(expected.length - from + 1);
            ByteChain chain = sharing.toChain();
            assertEquals(expected.length, chain.length());
            assertEquals(ByteSlice.ofOwned(expected, from, length), chain.slice(from, length));
            int checksum =
                    ByteSlice.ofOwned(expected, from, expected.length - from).crc32c();
            assertEquals(checksum, chain.crc32c(from));
            assertEquals(checksum, sharing.crc32c(from));
        }
    }

    @Test
    void writesTheSameBytesWithAndWithoutCopies() {
        for (int round = 0; round < 100; round++) {
            Pair pair = randomWrites();
            pair.check(random);
            Pair joined = randomWrites();
            joined.sharing().append(pair.sharing());
            joined.copying().raw(pair.copying().toByteArray());
            joined.check(random);
            byte[] buffer = joined.sharing().buffer();
            assertEquals(
                    ByteSlice.ofOwned(joined.copying().toByteArray()),
                    ByteSlice.ofOwned(buffer, 0, joined.sharing().size()));
            joined.check(random);
        }
    }

    /// Writes random numbers and arrays, overwrites some numbers, and sometimes truncates the end.
    private Pair randomWrites() {
        Pair pair = new Pair();
        int steps = random.nextInt(6);
        for (int i = 0; i < steps; i++) {
            byte[] bytes = new byte[random.nextBoolean() ? LONG + random.nextInt(9) : random.nextInt(99)];
            random.nextBytes(bytes);
            int number = pair.copying().size();
            pair.sharing().i32(i).shared(bytes);
            pair.copying().i32(i).bytes(bytes);
            if (random.nextBoolean()) {
                pair.sharing().i32At(number, -i);
                pair.copying().i32At(number, -i);
            }
            if (random.nextInt(4) == 0) {
                pair.sharing().truncate(number + Integer.BYTES);
                pair.copying().truncate(number + Integer.BYTES);
            }
        }
        return pair;
    }

    @Test
    void doesNotCopyLongArray() {
        byte[] value = new byte[LONG];
        value[7] = 5;
        ByteSlice part = new BytesWriter(8).shared(value).toChain().slice(3, LONG);
        value[7] = 6;
        assertEquals(ByteSlice.ofOwned(value), part);
        assertEquals(0, BytesWriter.copiedLengthOf(LONG));
        assertEquals(LONG - 1, BytesWriter.copiedLengthOf(LONG - 1));
    }
}
