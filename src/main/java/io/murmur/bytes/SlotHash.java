package io.murmur.bytes;

/// Computes the Redis Cluster slot of a key: CRC16/XMODEM modulo 16384. If the key has a hash tag, only the tag is
/// hashed.
///
/// Source: Redis Cluster specification, "Key distribution model" and "Hash tags".
public final class SlotHash {

    public static final int SLOTS = 16_384;

    private static final int POLYNOMIAL = 0x1021;
    private static final int[] TABLE = table();

    private SlotHash() {}

    /// Returns the slot of `key`. If there are bytes between the first `{` and the next `}`, only these bytes are
    /// hashed.
    public static int slotOf(byte[] key) {
        int open = indexOf(key, '{', 0);
        int close = tagEnd(key, open);
        return (close < 0 ? crc16(key, 0, key.length) : crc16(key, open + 1, close)) % SLOTS;
    }

    /// Returns whether `key` contains a hash tag. All keys that begin with `key` then have the same slot.
    public static boolean hasTag(byte[] key) {
        return tagEnd(key, indexOf(key, '{', 0)) >= 0;
    }

    /// Returns the index of the `}` that closes the tag at `open`, or -1 if there is no tag or it is empty.
    private static int tagEnd(byte[] key, int open) {
        int close = open < 0 ? -1 : indexOf(key, '}', open + 1);
        return close > open + 1 ? close : -1;
    }

    /// Returns the CRC16/XMODEM of the bytes from `from` to `to` (exclusive).
    static int crc16(byte[] bytes, int from, int to) {
        int crc = 0;
        for (int i = from; i < to; i++) {
            crc = ((crc << 8) & 0xFFFF) ^ TABLE[((crc >>> 8) ^ bytes[i]) & 0xFF];
        }
        return crc;
    }

    private static int indexOf(byte[] bytes, char wanted, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    /// Returns the CRC of each byte value, so that [#crc16] can process a byte at a time.
    private static int[] table() {
        int[] table = new int[256];
        for (int i = 0; i < table.length; i++) {
            int crc = i << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ POLYNOMIAL : crc << 1;
            }
            table[i] = crc & 0xFFFF;
        }
        return table;
    }
}
