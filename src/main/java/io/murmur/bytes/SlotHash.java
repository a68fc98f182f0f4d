package io.murmur.bytes;

/// The slot of a key in Redis Cluster: CRC16/XMODEM modulo 16384, of the hash tag if there is one.
///
/// Source: Redis Cluster specification, "Key distribution model" and "Hash tags".
public final class SlotHash {

    public static final int SLOTS = 16_384;

    private static final int POLYNOMIAL = 0x1021;
    private static final int[] TABLE = table();

    private SlotHash() {}

    /// The slot of `key`. Only the bytes between the first `{` and the next `}` count, unless there are none.
    public static int slotOf(byte[] key) {
        int open = indexOf(key, '{', 0);
        int close = tagEnd(key, open);
        return (close < 0 ? crc16(key, 0, key.length) : crc16(key, open + 1, close)) % SLOTS;
    }

    /// Whether a hash tag decides the slot, so that all keys which begin like this one have the same.
    public static boolean hasTag(byte[] key) {
        return tagEnd(key, indexOf(key, '{', 0)) >= 0;
    }

    /// Where the tag ends that begins at `open`; -1 if there is none.
    private static int tagEnd(byte[] key, int open) {
        int close = open < 0 ? -1 : indexOf(key, '}', open + 1);
        return close > open + 1 ? close : -1;
    }

    /// CRC16/XMODEM of the bytes from `from` to `to` (exclusive).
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
