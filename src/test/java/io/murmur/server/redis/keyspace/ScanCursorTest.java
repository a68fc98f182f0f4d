package io.murmur.server.redis.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.resp.CommandError;
import io.murmur.server.redis.cluster.SlotShare;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the cursors of `SCAN` work with clients in any language.
class ScanCursorTest {

    private static final int TRIES = 100_000;
    private static final List<SlotShare> SHARES = List.of(
            SlotShare.ALL,
            new SlotShare(0, 0),
            new SlotShare(2, 1),
            new SlotShare(15, 15),
            new SlotShare(16, 3),
            new SlotShare(7, 1023));

    /// Some clients store numbers as floating point, with 53 bits of precision. A cursor must survive that
    /// conversion unchanged.
    @Test
    void survivesClientsWith53BitNumbers() {
        Random random = new Random(1);
        for (int i = 0; i < TRIES; i++) {
            int slot = random.nextInt(ScanCursor.END_SLOT);
            long hash = random.nextLong();
            SlotShare share = SHARES.get(i % SHARES.size());
            ScanCursor cursor = ScanCursor.roundedDown(share, slot, hash);
            String kept = Long.toString((long) Double.parseDouble(cursor.toString()));
            assertEquals(cursor.toString(), kept);
            assertEquals(cursor, ScanCursor.parse(kept));
            assertEquals(share, cursor.share());
            assertEquals(slot, cursor.slot());
            assertTrue(Long.compareUnsigned(cursor.hash(), hash) <= 0, "never skips a key");
            assertTrue(hash - cursor.hash() < 1L << 48, "goes back by little");
        }
    }

    @Test
    void followsTheOrderOfKeys() {
        Random random = new Random(2);
        for (int i = 0; i < TRIES; i++) {
            long one = random.nextLong();
            long other = random.nextLong();
            SlotShare share = SHARES.get(i % SHARES.size());
            int order = Long.compareUnsigned(
                    ScanCursor.roundedDown(share, 5, one).hash(),
                    ScanCursor.roundedDown(share, 5, other).hash());
            assertTrue(order == 0 || order == Long.compareUnsigned(one, other));
        }
    }

    /// The cursors of the first release have 14 bits of slot and 50 bits of hash. The cursors of later releases
    /// have one leading bit and 38 bits of hash.
    @Test
    void acceptsCursorsOfEarlierVersions() {
        Random random = new Random(3);
        for (int i = 0; i < TRIES; i++) {
            int slot = 64 * random.nextInt(256);
            long hash = random.nextLong() >>> 14 << 14;
            String earlier = Long.toUnsignedString((long) slot << 50 | hash >>> 14);
            assertEquals(
                    ScanCursor.roundedDown(SlotShare.ALL, slot, hash),
                    slot + hash == 0 ? null : ScanCursor.parse(earlier));
            long later = 1L << 52 | (long) slot << 38 | hash >>> 26;
            assertEquals(ScanCursor.roundedDown(SlotShare.ALL, slot, hash), ScanCursor.parse(Long.toString(later)));
        }
    }

    /// The previous release reads the cursor of a [SlotShare] as 14 bits of slot and 50 bits of hash. During a
    /// rolling upgrade, the position that it reads must not be later than the real position.
    @Test
    void earlierVersionsDoNotSkipKeysWithNewCursor() {
        Random random = new Random(4);
        for (int i = 0; i < TRIES; i++) {
            SlotShare share = SHARES.get(1 + i % (SHARES.size() - 1));
            int slot = 64 * random.nextInt(256);
            ScanCursor cursor = ScanCursor.roundedDown(share, slot, random.nextLong());
            long bits = Long.parseLong(cursor.toString());
            assertTrue(bits < 1L << 52 && bits >>> 50 < 64, "a slot of the first partition");
            assertTrue(slot > 0 || Long.compareUnsigned(bits << 14, cursor.hash()) <= 0, "not behind the real place");
        }
    }

    @Test
    void beginsAndEndsWithZero() {
        assertEquals("0", ScanCursor.END.toString());
        assertEquals(
                "0",
                ScanCursor.roundedDown(SlotShare.ALL, ScanCursor.END_SLOT, 0).toString());
        assertEquals(ScanCursor.START_OF_ALL, ScanCursor.parse(ScanCursor.START_OF_ALL.toString()));
        assertEquals(ScanCursor.START, ScanCursor.parse("0"));
        assertEquals(ScanCursor.START_OF_ALL, ScanCursor.parse("1"), "for clients that may not get 0 yet");
        assertEquals(ScanCursor.START, ScanCursor.parse(ScanCursor.START.toString()));
    }

    @Test
    void rejectsCursorsThatAreNot64BitNumbers() {
        for (String text : new String[] {"-1", "99999999999999999999", "", "x"}) {
            assertThrows(CommandError.class, () -> ScanCursor.parse(text));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 256, 16_384})
    void startsAgainAfterTheSwitchOfAMove(int count) {
        Partitions partitions = new Partitions(count);
        for (long hash : new long[] {0, -1}) {
            ScanCursor position = ScanCursor.roundedDown(SlotShare.ALL, partitions.firstSlotOf(count - 1), hash)
                    .markable(partitions);
            for (long switches = 0; switches < 3; switches++) {
                ScanCursor sent =
                        ScanCursor.parse(position.marked(partitions, switches).toString());
                assertEquals(position, sent.unmarked(partitions, switches));
                assertEquals(ScanCursor.START_OF_ALL, sent.unmarked(partitions, switches + 1));
            }
        }
    }
}
