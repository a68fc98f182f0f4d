package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;

/// Decompresses LZF (Marc Lehmann's LibLZF). The format consists of literal runs and back-references of up to 8 KiB.
final class Lzf {

    private static final int LITERALS_MAX = 32;
    private static final int LENGTH_SHIFT = 5;
    private static final int LENGTH_CONTINUES = 7;
    private static final int DISTANCE_MASK = 0x1F;

    /// The maximum expansion ratio: three compressed bytes decode to at most 264 bytes.
    private static final int GROWTH_MAX = 88;

    private Lzf() {}

    /// Decompresses all remaining bytes.
    ///
    /// @param size the size after decompression
    static byte[] decompress(BytesReader in, int size) {
        require(size / GROWTH_MAX <= in.remaining());
        byte[] out = new byte[size];
        int position = 0;
        while (!in.isAtEnd()) {
            int control = in.u8();
            // A control byte below 32 starts a run of literal bytes. Any other starts a back-reference: three bits of
            // length, and the five high bits of the distance.
            int length = control < LITERALS_MAX ? control + 1 : (control >>> LENGTH_SHIFT) + 2;
            if (control < LITERALS_MAX) {
                require(length <= size - position);
                System.arraycopy(in.raw(length), 0, out, position, length);
                position += length;
                continue;
            }
            length += control >>> LENGTH_SHIFT == LENGTH_CONTINUES ? in.u8() : 0;
            int sourcePosition = position - ((control & DISTANCE_MASK) << Byte.SIZE) - in.u8() - 1;
            require(sourcePosition >= 0 && length <= size - position);
            // Copy byte by byte, because source and target may overlap. This is how LZF encodes repeated bytes.
            for (int end = position + length; position < end; position++, sourcePosition++) {
                out[position] = out[sourcePosition];
            }
        }
        require(position == size);
        return out;
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new MalformedBytes("compressed bytes that do not fit their size");
        }
    }
}
