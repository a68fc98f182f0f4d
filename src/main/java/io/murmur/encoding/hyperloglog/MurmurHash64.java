package io.murmur.encoding.hyperloglog;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// MurmurHash64A by Austin Appleby, the hash that Redis uses for HyperLogLogs.
final class MurmurHash64 {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    // The multiplier and the shift, named as in the reference implementation.
    private static final long M = 0xc6a4a7935bd1e995L;
    private static final int R = 47;

    private MurmurHash64() {}

    static long hash(byte[] bytes, long seed) {
        long hash = seed ^ (bytes.length * M);
        int position = 0;
        for (; position + 8 <= bytes.length; position += 8) {
            long block = (long) LONGS.get(bytes, position) * M;
            block = (block ^ (block >>> R)) * M;
            hash = (hash ^ block) * M;
        }
        if (position < bytes.length) {
            long tail = 0;
            for (int i = bytes.length - 1; i >= position; i--) {
                tail = (tail << 8) | (bytes[i] & 0xFF);
            }
            hash = (hash ^ tail) * M;
        }
        hash = (hash ^ (hash >>> R)) * M;
        return hash ^ (hash >>> R);
    }
}
