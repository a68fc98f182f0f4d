package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Decodes a Redis intset, the packed encoding of a set of integers. It consists of the width of the integers in
/// bytes, their count, and the integers.
final class Intset implements PackedEntries {

    private final BytesReader in;
    private final int width;

    Intset(byte[] bytes) {
        this.in = new BytesReader(bytes);
        this.width = Integer.reverseBytes(in.i32());
        int count = Integer.reverseBytes(in.i32());
        boolean isValidWidth = width == Short.BYTES || width == Integer.BYTES || width == Long.BYTES;
        if (!isValidWidth || (long) count * width != in.remaining()) {
            throw new MalformedBytes(count + " numbers of " + width + " bytes in " + in.remaining());
        }
    }

    @Override
    public @Nullable Value next() {
        return in.isAtEnd() ? null : Value.ofOwned(Numbers.text(LittleEndian.read(in, width)));
    }
}
