package io.murmur.load.codec;

import io.murmur.bytes.SlotHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/// Generates the keys and values of a run. Keys have [#KEY_BYTES] bytes, and values do not compress.
///
/// An instance is immutable, and all connections share it.
public final class KeySpace {

    /// The size of a key, which consists of `key:` and twelve digits.
    public static final int KEY_BYTES = 16;

    /// The maximum size of a value.
    public static final int VALUE_BYTES_MAX = 64 * 1024;

    private static final int DIGITS = 12;
    private static final int NOISE_BYTES = 64 * 1024;

    private final byte[] prefix;
    private final long keys;
    private final int valueBytes;
    private final byte[] noise = new byte[NOISE_BYTES + VALUE_BYTES_MAX];

    public KeySpace(long keys, int valueBytes) {
        this("key:", keys, valueBytes);
    }

    /// @param prefix four characters that replace `key:`, for example to select a namespace
    public KeySpace(String prefix, long keys, int valueBytes) {
        if (keys < 1 || valueBytes < 1 || valueBytes > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "at least one key is required, and values must have 1 to " + VALUE_BYTES_MAX + " bytes");
        }
        this.prefix = prefix.getBytes(StandardCharsets.US_ASCII);
        this.keys = keys;
        this.valueBytes = valueBytes;
        new Random(1).nextBytes(noise);
    }

    public long keys() {
        return keys;
    }

    public int valueBytes() {
        return valueBytes;
    }

    /// Returns the Redis Cluster slot of key number `key`.
    public int slotOf(long key) {
        ByteBuffer bytes = ByteBuffer.allocate(KEY_BYTES);
        putKey(key, bytes);
        return SlotHash.slotOf(bytes.array());
    }

    /// Writes the bytes of key number `key`.
    void putKey(long key, ByteBuffer out) {
        out.put(prefix);
        int start = out.position();
        long rest = key;
        for (int index = DIGITS - 1; index >= 0; index--) {
            out.put(start + index, (byte) ('0' + rest % 10));
            rest /= 10;
        }
        out.position(start + DIGITS);
    }

    /// Writes one value. It is a slice of the pregenerated random bytes, at a position that depends on `salt`.
    void putValue(long salt, ByteBuffer out) {
        out.put(noise, (int) Math.floorMod(salt * 31, (long) NOISE_BYTES), valueBytes);
    }
}
