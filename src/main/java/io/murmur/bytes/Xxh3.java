package io.murmur.bytes;

import static io.murmur.bytes.XxHash64.PRIME_1;
import static io.murmur.bytes.XxHash64.PRIME_2;
import static io.murmur.bytes.XxHash64.PRIME_3;
import static io.murmur.bytes.XxHash64.PRIME_4;
import static io.murmur.bytes.XxHash64.PRIME_5;
import static io.murmur.bytes.XxHash64.longAt;
import static io.murmur.bytes.XxHash64.unsignedIntAt;

import java.util.HexFormat;

/// The 64-bit variant of XXH3 with seed 0 and the default secret. Redis uses it for `DIGEST`, and clients compute it
/// too.
///
/// Source: xxHash specification (XXH3), version 0.2.0. Implemented here because the pure layers use only the JDK.
public final class Xxh3 {

    /// Supplies the input in parts, so that a long input need not be in memory at once.
    @FunctionalInterface
    public interface Input {
        /// Returns the bytes from `from` (inclusive) to `to` (exclusive).
        byte[] read(int from, int to);
    }

    private static final byte[] SECRET = HexFormat.of()
            .parseHex("b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                    + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                    + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                    + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                    + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                    + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e");

    private static final long PRIME32_1 = 0x9E3779B1L;
    private static final long PRIME32_2 = 0x85EBCA77L;
    private static final long PRIME32_3 = 0xC2B2AE3DL;
    private static final long PRIME_MX1 = 0x165667919E3779F9L;
    private static final long PRIME_MX2 = 0x9FB21C651E98DF25L;

    private static final int MEDIUM_BYTES_MAX = 240;
    private static final int STRIPE_BYTES = 64;
    private static final int STRIPES_PER_BLOCK = 16;

    /// The most bytes that are requested from an [Input] at once. It is a multiple of the length of a block.
    private static final int PART_BYTES = 64 << 10;

    private Xxh3() {}

    /// Returns the hash of an input of `length` bytes.
    public static long hash(int length, Input input) {
        if (length > MEDIUM_BYTES_MAX) {
            return ofLarge(length, input);
        }
        byte[] bytes = input.read(0, length);
        if (length == 0) {
            return XxHash64.avalanche(longAt(SECRET, 56) ^ longAt(SECRET, 64));
        } else if (length <= 3) {
            return of1To3(bytes);
        } else if (length <= 8) {
            return of4To8(bytes);
        } else if (length <= 16) {
            return of9To16(bytes);
        }
        return length <= 128 ? of17To128(bytes) : of129To240(bytes);
    }

    private static long of1To3(byte[] bytes) {
        int length = bytes.length;
        long combined = (bytes[length - 1] & 0xFFL)
                | ((long) length << 8)
                | ((bytes[0] & 0xFFL) << 16)
                | ((bytes[length / 2] & 0xFFL) << 24);
        return XxHash64.avalanche(unsignedIntAt(SECRET, 0) ^ unsignedIntAt(SECRET, 4) ^ combined);
    }

    private static long of4To8(byte[] bytes) {
        long combined = unsignedIntAt(bytes, bytes.length - 4) | (unsignedIntAt(bytes, 0) << 32);
        long hash = longAt(SECRET, 8) ^ longAt(SECRET, 16) ^ combined;
        hash = (hash ^ Long.rotateLeft(hash, 49) ^ Long.rotateLeft(hash, 24)) * PRIME_MX2;
        hash = (hash ^ ((hash >>> 35) + bytes.length)) * PRIME_MX2;
        return hash ^ (hash >>> 28);
    }

    private static long of9To16(byte[] bytes) {
        long low = longAt(SECRET, 24) ^ longAt(SECRET, 32) ^ longAt(bytes, 0);
        long high = longAt(SECRET, 40) ^ longAt(SECRET, 48) ^ longAt(bytes, bytes.length - 8);
        return avalanche(bytes.length + Long.reverseBytes(low) + high + foldedProduct(low, high));
    }

    /// Mixes pieces of 16 bytes from both ends.
    private static long of17To128(byte[] bytes) {
        long hash = bytes.length * PRIME_1;
        for (int i = 0; i < Math.ceilDiv(bytes.length, 32); i++) {
            hash += mix(bytes, 16 * i, 32 * i) + mix(bytes, bytes.length - 16 * (i + 1), 32 * i + 16);
        }
        return avalanche(hash);
    }

    private static long of129To240(byte[] bytes) {
        long hash = bytes.length * PRIME_1;
        for (int i = 0; i < 8; i++) {
            hash += mix(bytes, 16 * i, 16 * i);
        }
        hash = avalanche(hash);
        for (int i = 8; i < bytes.length / 16; i++) {
            hash += mix(bytes, 16 * i, 16 * (i - 8) + 3);
        }
        return avalanche(hash + mix(bytes, bytes.length - 16, 119));
    }

    private static long ofLarge(int length, Input input) {
        long[] sums = {PRIME32_3, PRIME_1, PRIME_2, PRIME_3, PRIME_4, PRIME32_2, PRIME_5, PRIME32_1};
        // The last stripe is always the last 64 bytes, so it may overlap the stripe before it.
        int end = (length - 1) / STRIPE_BYTES * STRIPE_BYTES;
        for (int from = 0; from < end; from += PART_BYTES) {
            byte[] part = input.read(from, Math.min(end, from + PART_BYTES));
            for (int stripe = 0; stripe < part.length / STRIPE_BYTES; stripe++) {
                accumulate(sums, part, stripe * STRIPE_BYTES, stripe % STRIPES_PER_BLOCK * Long.BYTES);
                if ((stripe + 1) % STRIPES_PER_BLOCK == 0) {
                    scramble(sums);
                }
            }
        }
        accumulate(sums, input.read(length - STRIPE_BYTES, length), 0, SECRET.length - STRIPE_BYTES - 7);
        long hash = length * PRIME_1;
        for (int i = 0; i < sums.length; i += 2) {
            hash += foldedProduct(sums[i] ^ longAt(SECRET, 11 + 8 * i), sums[i + 1] ^ longAt(SECRET, 19 + 8 * i));
        }
        return avalanche(hash);
    }

    private static void accumulate(long[] sums, byte[] bytes, int offset, int secretOffset) {
        for (int i = 0; i < sums.length; i++) {
            long word = longAt(bytes, offset + 8 * i);
            long keyed = word ^ longAt(SECRET, secretOffset + 8 * i);
            sums[i ^ 1] += word;
            sums[i] += (keyed & 0xFFFFFFFFL) * (keyed >>> 32);
        }
    }

    private static void scramble(long[] sums) {
        for (int i = 0; i < sums.length; i++) {
            sums[i] = (sums[i] ^ (sums[i] >>> 47) ^ longAt(SECRET, SECRET.length - STRIPE_BYTES + 8 * i)) * PRIME32_1;
        }
    }

    private static long mix(byte[] bytes, int offset, int secretOffset) {
        return foldedProduct(
                longAt(bytes, offset) ^ longAt(SECRET, secretOffset),
                longAt(bytes, offset + 8) ^ longAt(SECRET, secretOffset + 8));
    }

    /// Returns the two halves of the 128-bit product, combined with exclusive or.
    private static long foldedProduct(long left, long right) {
        return (left * right) ^ Math.unsignedMultiplyHigh(left, right);
    }

    private static long avalanche(long value) {
        long hash = (value ^ (value >>> 37)) * PRIME_MX1;
        return hash ^ (hash >>> 32);
    }
}
