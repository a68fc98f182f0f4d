package io.murmur.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// XXH64, a fast non-cryptographic 64-bit hash.
///
/// Source: xxHash specification (XXH64), version 0.1.1. Implemented here because the pure layers use only the JDK.
public final class XxHash64 {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    static final long PRIME_1 = 0x9E3779B185EBCA87L;
    static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    static final long PRIME_3 = 0x165667B19E3779F9L;
    static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
    static final long PRIME_5 = 0x27D4EB2F165667C5L;
    private static final int STRIPE_BYTES = 32;

    private XxHash64() {}

    /// Returns the hash of `length` bytes starting at `offset`.
    public static long hash(byte[] bytes, int offset, int length, long seed) {
        int end = offset + length;
        int position = offset;
        long hash;
        if (length >= STRIPE_BYTES) {
            int lastStripeStart = end - STRIPE_BYTES;
            // Four accumulators, each of which consumes 8 bytes of every stripe.
            long a = seed + PRIME_1 + PRIME_2;
            long b = seed + PRIME_2;
            long c = seed;
            long d = seed - PRIME_1;
            while (position <= lastStripeStart) {
                a = round(a, longAt(bytes, position));
                b = round(b, longAt(bytes, position + 8));
                c = round(c, longAt(bytes, position + 16));
                d = round(d, longAt(bytes, position + 24));
                position += STRIPE_BYTES;
            }
            hash = Long.rotateLeft(a, 1) + Long.rotateLeft(b, 7) + Long.rotateLeft(c, 12) + Long.rotateLeft(d, 18);
            hash = mergeRound(mergeRound(mergeRound(mergeRound(hash, a), b), c), d);
        } else {
            hash = seed + PRIME_5;
        }
        return finish(bytes, position, end, hash + length);
    }

    /// Consumes the last bytes, which fill no stripe, and mixes the bits of the result.
    private static long finish(byte[] bytes, int from, int end, long start) {
        long hash = start;
        int position = from;
        for (; position + 8 <= end; position += 8) {
            hash = Long.rotateLeft(hash ^ round(0, longAt(bytes, position)), 27) * PRIME_1 + PRIME_4;
        }
        if (position + 4 <= end) {
            hash = Long.rotateLeft(hash ^ unsignedIntAt(bytes, position) * PRIME_1, 23) * PRIME_2 + PRIME_3;
            position += 4;
        }
        for (; position < end; position++) {
            hash = Long.rotateLeft(hash ^ (bytes[position] & 0xFF) * PRIME_5, 11) * PRIME_1;
        }
        return avalanche(hash);
    }

    static long avalanche(long value) {
        long hash = (value ^ (value >>> 33)) * PRIME_2;
        hash = (hash ^ (hash >>> 29)) * PRIME_3;
        return hash ^ (hash >>> 32);
    }

    private static long round(long accumulator, long input) {
        return Long.rotateLeft(accumulator + input * PRIME_2, 31) * PRIME_1;
    }

    private static long mergeRound(long hash, long accumulator) {
        return (hash ^ round(0, accumulator)) * PRIME_1 + PRIME_4;
    }

    static long longAt(byte[] bytes, int position) {
        return (long) LONGS.get(bytes, position);
    }

    static long unsignedIntAt(byte[] bytes, int position) {
        return (int) INTS.get(bytes, position) & 0xFFFFFFFFL;
    }
}
