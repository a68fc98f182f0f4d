package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Decodes a zipmap, the packed hash encoding of Redis 2.4, which later versions still read. A zipmap consists of a
/// count, followed by alternating fields and values. Each of them is preceded by its length, and a value may be
/// followed by unused bytes.
final class Zipmap implements PackedEntries {

    private static final int END = 0xFF;
    private static final int LONG_LENGTH_MARKER = 0xFE;

    private final BytesReader in;
    private boolean isNextEntryValue;

    Zipmap(byte[] bytes) {
        this.in = new BytesReader(bytes).skip(1);
    }

    @Override
    public @Nullable Value next() {
        int firstByte = in.u8();
        if (firstByte == END) {
            in.expectEnd();
            return null;
        }
        int length = firstByte == LONG_LENGTH_MARKER ? Integer.reverseBytes(in.i32()) : firstByte;
        int unusedBytes = isNextEntryValue ? in.u8() : 0;
        Value entry = Value.ofOwned(in.raw(length));
        in.skip(unusedBytes);
        isNextEntryValue = !isNextEntryValue;
        return entry;
    }
}
