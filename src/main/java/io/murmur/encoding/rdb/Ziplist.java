package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Decodes a ziplist, the packed encoding of Redis before version 7. A ziplist consists of its size, the offset of
/// the last entry, the count, and the entries. Each entry is preceded by the length of the previous entry.
final class Ziplist implements PackedEntries {

    private static final int END = 0xFF;
    private static final int LONG_PREVIOUS_LENGTH = 0xFE;

    private final BytesReader in;

    Ziplist(byte[] bytes) {
        this.in = new BytesReader(bytes).skip(2 * Integer.BYTES + Short.BYTES);
    }

    @Override
    public @Nullable Value next() {
        int previousLength = in.u8();
        if (previousLength == END) {
            in.expectEnd();
            return null;
        }
        in.skip(previousLength == LONG_PREVIOUS_LENGTH ? Integer.BYTES : 0);
        // The two high bits select a string with a length of 6, 14 or 32 bits, or an integer.
        int firstByte = in.u8();
        return Value.ofOwned(
                switch (firstByte >>> 6) {
                    case 0 -> in.raw(firstByte & 0x3F);
                    case 1 -> in.raw(((firstByte & 0x3F) << Byte.SIZE) | in.u8());
                    case 2 -> in.raw(in.i32());
                    default -> readInteger(firstByte);
                });
    }

    private byte[] readInteger(int firstByte) {
        return switch (firstByte) {
            case 0xC0 -> Numbers.text(LittleEndian.read(in, 2));
            case 0xD0 -> Numbers.text(LittleEndian.read(in, 4));
            case 0xE0 -> Numbers.text(LittleEndian.read(in, 8));
            case 0xF0 -> Numbers.text(LittleEndian.read(in, 3));
            case 0xFE -> Numbers.text(LittleEndian.read(in, 1));
            default -> decodeInlineInteger(firstByte);
        };
    }

    /// Decodes one of the integers 0 to 12, which are stored in the first byte itself.
    private static byte[] decodeInlineInteger(int firstByte) {
        if (firstByte < 0xF1 || firstByte > 0xFD) {
            throw new MalformedBytes("no entry begins with " + firstByte);
        }
        return Numbers.text((firstByte & 0x0F) - 1L);
    }
}
