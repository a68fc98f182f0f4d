package io.murmur.consensus.group.patch;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.FieldExpiry;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Value;
import io.murmur.testing.Seeds;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests the encoding of patches with fixed bytes, with seeded random changes and with damaged input.
class BytePatchTest {

    private static final Seeds SEEDS = Seeds.of(600, 3_000);
    private static final byte[] BASE = ascii("the quick brown fox jumps over the lazy dog");
    private static final byte[] RESULT = ascii("the quick red fox jumps over the lazy dog!");

    /// The tag, base index 300, an expiring string with its time, and 17 bytes: the length, the checksum, and three
    /// splices.
    private static final String GOLDEN =
            "80" + "ac02" + "02" + "00000000000003e8" + "11" + "2a" + "145c23d7" + "000a00" + "037265641c0f" + "012100";

    private final BytePatch search = new BytePatch();

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }

    private byte[] patch(byte[] base, byte[] result) {
        return Objects.requireNonNull(search.between(base, result, Integer.MAX_VALUE));
    }

    @Test
    void keepsReleasedEncoding() {
        Row base = new Row(Item.text(BASE), 300);
        Item changed = Item.text(RESULT).withExpiry(1_000);
        BytesWriter out = new BytesWriter(64);
        RowPatch.of(base, changed, patch(BASE, RESULT)).writeTo(out);
        assertEquals(GOLDEN, HexFormat.of().formatHex(out.toByteArray()));
        assertEquals(
                changed,
                RowPatch.readFrom(new BytesReader(HexFormat.of().parseHex(GOLDEN)))
                        .applyTo(base));
    }

    @Test
    void carriesTypeAndExpiryTimesAndChecksBaseIndex() {
        Item changed = new Item(new Content.Head(CollectionType.HASH, Value.ofOwned(RESULT)), 9, new FieldExpiry(3, 5));
        BytesWriter out = new BytesWriter(64);
        RowPatch.of(new Row(Item.text(BASE), 7), changed, patch(BASE, RESULT)).writeTo(out);
        RowPatch read = RowPatch.readFrom(new BytesReader(out.toByteArray()));
        assertEquals(changed, read.applyTo(new Row(Item.text(BASE), 7)));
        assertNull(read.applyTo(new Row(Item.text(BASE), 6)));
    }

    /// Small alphabets cause many accidental matches.
    private static byte[] randomBytes(SplittableRandom random, int length, int alphabet) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt(alphabet);
        }
        return bytes;
    }

    private static byte[] spliced(SplittableRandom random, byte[] bytes, int alphabet) {
        int from = random.nextInt(bytes.length + 1);
        int to = Math.min(bytes.length, from + random.nextInt(40));
        byte[] all = new BytesWriter(bytes.length)
                .raw(bytes, 0, from)
                .raw(randomBytes(random, random.nextInt(40), alphabet))
                .raw(bytes, to, bytes.length - to)
                .toByteArray();
        return Arrays.copyOf(all, Math.min(all.length, BytePatch.RESULT_BYTES_MAX));
    }

    @Test
    void manyInsertionsCostLittleMoreThanTheirBytes() {
        SplittableRandom random = new SplittableRandom(1);
        byte[] base = randomBytes(random, 8_000, 256);
        BytesWriter result = new BytesWriter(base.length);
        for (int from = 0; from < base.length; from += 50) {
            result.raw(base, from, 25).raw(randomBytes(random, 25, 256)).raw(base, from + 25, 25);
        }

        byte[] patch = patch(base, result.toByteArray());

        assertArrayEquals(result.toByteArray(), BytePatch.apply(base, patch));
        assertTrue(patch.length < 160 * 30, patch.length + " bytes");
    }

    @Test
    void reproducesResultWithinLimit() {
        int patches = 0;
        for (long seed : SEEDS.stream().toArray()) {
            SplittableRandom random = new SplittableRandom(seed);
            int alphabet = 1 << random.nextInt(9);
            int length = seed % 100 == 0 ? BytePatch.RESULT_BYTES_MAX : random.nextInt(1_200);
            byte[] base = randomBytes(random, length, alphabet);
            byte[] result = base;
            for (int changes = random.nextInt(8); changes > 0; changes--) {
                result = spliced(random, result, alphabet);
            }
            int bytesMax = random.nextInt(2 * result.length + 1);
            byte[] patch = search.between(base, result, bytesMax);
            if (patch != null) {
                patches++;
                assertTrue(patch.length <= bytesMax, "seed " + seed);
                assertArrayEquals(result, BytePatch.apply(base, patch), "seed " + seed);
            }
        }
        assertTrue(patches >= SEEDS.minimum(2_001), patches + " patches");
    }

    @Test
    void staysSmallForSeveralInsertionsAmongSimilarElements() {
        int insertions = 3;
        long patchBytes = 0;
        for (long seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            TreeSet<String> elements = new TreeSet<>();
            while (elements.size() < 30) {
                elements.add("element:0000" + random.nextInt(10_000_000, 20_000_000));
            }
            byte[] base = ascii(String.join("", elements));
            for (int i = 0; i < insertions; i++) {
                elements.add("element:0000" + random.nextInt(11_000_000, 19_000_000));
            }
            patchBytes += patch(base, ascii(String.join("", elements))).length;
        }
        assertTrue(patchBytes / 100 < insertions * 30L, patchBytes / 100 + " bytes for 60 new bytes in 660");
    }

    @Test
    void givesUpOnUnrelatedBytes() {
        SplittableRandom random = new SplittableRandom(1);
        byte[] base = randomBytes(random, 1_000, 256);
        byte[] result = randomBytes(random, 1_000, 256);
        assertNull(search.between(base, result, 500));
        System.arraycopy(base, 0, result, 0, 100);
        assertNull(search.between(base, result, 500));
    }

    @Test
    void refusesOtherBase() {
        byte[] patch = patch(BASE, RESULT);
        assertNull(BytePatch.apply(ascii("the quick brown fox jumps over the lazy cat"), patch));
        assertNull(BytePatch.apply(ascii("the quick brown fox"), patch));
    }

    @Test
    void refusesResultAboveLimit() {
        byte[] patch = new BytesWriter(16)
                .varint(BytePatch.RESULT_BYTES_MAX + 1)
                .i32(0)
                .toByteArray();
        assertThrows(MalformedBytes.class, () -> BytePatch.apply(BASE, patch));
    }

    @Test
    void neverTurnsDamagedPatchIntoOtherBytes() {
        int malformed = 0;
        int refused = 0;
        for (long seed : SEEDS.stream().toArray()) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] base = randomBytes(random, 600, 256);
            byte[] result = Arrays.copyOf(base, 610);
            System.arraycopy(base, 100, result, 110, 500);
            byte[] patch = patch(base, result);
            if (random.nextInt(4) == 0) {
                patch = spliced(random, patch, 256);
            } else {
                patch[random.nextInt(patch.length)] = (byte) random.nextInt();
            }
            try {
                byte[] applied = BytePatch.apply(base, patch);
                refused += applied == null ? 1 : 0;
                assertTrue(applied == null || Arrays.equals(result, applied), "seed " + seed);
            } catch (MalformedBytes _) {
                malformed++;
            }
        }
        assertTrue(
                malformed >= SEEDS.minimum(301) && refused >= SEEDS.minimum(301),
                malformed + " malformed, " + refused + " refused");
    }
}
