package io.murmur.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares hash functions with published values. All nodes must compute the same hashes.
class HashesTest {

    private static long xxHash(String text, long seed) {
        byte[] bytes = ("#" + text + "#").getBytes(StandardCharsets.UTF_8);
        return XxHash64.hash(bytes, 1, bytes.length - 2, seed);
    }

    private static int slot(String key) {
        return SlotHash.slotOf(key.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void computesXxHash64AsSpecified() {
        assertEquals(0xEF46DB3751D8E999L, xxHash("", 0));
        assertEquals(0xD24EC4F1A98C6E5BL, xxHash("a", 0));
        assertEquals(0x44BC2CF5AD770999L, xxHash("abc", 0));
        assertEquals(0xFBCEA83C8A378BF1L, xxHash("Nobody inspects the spammish repetition", 0));
    }

    /// The expected hashes are replies of Redis 8.8 to `DIGEST`, at the ends of each range of lengths.
    @ParameterizedTest
    @CsvSource({
        "0, 2d06800538d394c2",
        "1, f0f28117d57ca107",
        "2, 90f6b9ec85f43cc7",
        "3, 03e37ac8ecc46874",
        "4, 6b4363e2271ad8ba",
        "8, d0966054c4a0b45c",
        "9, 46b1103f482eec4b",
        "16, 9ec90e783feaf388",
        "17, 4a501a7d13ec5c33",
        "32, d68c787ee03ed79f",
        "33, caef317762b6b04c",
        "128, 99a1f05f451ddfef",
        "129, ae21baf87463ba58",
        "240, c5d57ac6a46ca7b9",
        "241, 6b8b58c1986b3dc5",
        "1024, 12d82e59feccf5bb",
        "1025, db1d7b6f52584a95",
        "65536, 08f7ce6fe1921592",
        "65537, accaa0200d53b4b7",
        "65601, 2b5aa60702ea783d",
        "200000, feb0198e5d22c156"
    })
    void computesXxh3AsRedisDoes(int length, String expected) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (200 + i % 251);
        }
        long hash = Xxh3.hash(length, (from, to) -> Arrays.copyOfRange(bytes, from, to));
        assertEquals(expected, HexFormat.of().toHexDigits(hash));
    }

    @Test
    void computesTheSlotsOfRedisCluster() {
        assertEquals(0x31C3, SlotHash.crc16("123456789".getBytes(StandardCharsets.UTF_8), 0, 9));
        assertEquals(12_739, slot("123456789"));
        assertEquals(12_182, slot("foo"));
        assertEquals(slot("foo"), slot("x{foo}y{bar}"));
        assertEquals(slot("user1000"), slot("{user1000}.following"));
        assertEquals(slot("foo{}{bar}"), SlotHash.crc16("foo{}{bar}".getBytes(StandardCharsets.UTF_8), 0, 10) % 16_384);
        assertEquals(slot("{bar"), slot("foo{{bar}}zap"));
    }
}
