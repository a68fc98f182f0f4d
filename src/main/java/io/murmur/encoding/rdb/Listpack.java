package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Decodes a listpack, the packed encoding of Redis 7 and later (Sanfilippo, "Listpack specification"). A listpack
/// consists of its size, its count and the entries. Each entry is followed by its own length.
final class Listpack implements PackedEntries {

    static final int END = 0xFF;
    private static final int NUMBER_BITS = 13;

    private final BytesReader in;
    private int paddingOffset = -1;

    Listpack(byte[] bytes) {
        this.in = new BytesReader(bytes).skip(Integer.BYTES + Short.BYTES);
    }

    @Override
    public @Nullable Value next() {
        int entryStart = in.position();
        int firstByte = in.u8();
        if (firstByte == END) {
            in.expectEnd();
            return null;
        }
        byte[] entry = entry(firstByte);
        int length = in.position() - entryStart;
        // For these three lengths, older servers write a leading zero byte and newer ones do not; see BackLengths.
        boolean hasTwoForms = length == 16_383 || length == 2_097_151 || length == 268_435_455;
        paddingOffset = hasTwoForms && in.peek() == 0 ? in.position() : -1;
        in.skip(lengthBytes(length) - (hasTwoForms && paddingOffset < 0 ? 1 : 0));
        return Value.ofOwned(entry);
    }

    /// Returns the position of the padding byte in the length of the last entry read, or -1 if there is none. See
    /// [BackLengths].
    int paddingOffset() {
        return paddingOffset;
    }

    /// Decodes an entry. The high bits of its first byte select a 7-bit integer, a string with a 6-bit length, a
    /// signed 13-bit integer, a string with a 12-bit length, or a wider encoding.
    private byte[] entry(int firstByte) {
        if (firstByte < 0x80) {
            return Numbers.text(firstByte);
        }
        return switch (firstByte >>> 4) {
            case 0x8, 0x9, 0xA, 0xB -> in.raw(firstByte & 0x3F);
            case 0xC, 0xD -> {
                int bits = ((firstByte & 0x1F) << Byte.SIZE) | in.u8();
                int unusedBits = Integer.SIZE - NUMBER_BITS;
                yield Numbers.text(bits << unusedBits >> unusedBits);
            }
            case 0xE -> in.raw(((firstByte & 0x0F) << Byte.SIZE) | in.u8());
            default -> readWideEntry(firstByte);
        };
    }

    private byte[] readWideEntry(int firstByte) {
        return switch (firstByte) {
            case 0xF0 -> in.raw(Integer.reverseBytes(in.i32()));
            case 0xF1 -> Numbers.text(LittleEndian.read(in, 2));
            case 0xF2 -> Numbers.text(LittleEndian.read(in, 3));
            case 0xF3 -> Numbers.text(LittleEndian.read(in, 4));
            case 0xF4 -> Numbers.text(LittleEndian.read(in, 8));
            default -> throw new MalformedBytes("no entry begins with " + firstByte);
        };
    }

    /// Returns the size in bytes of the length field that follows an entry, in the [padded encoding][BackLengths].
    static int lengthBytes(int length) {
        return length <= 127 ? 1 : length < 16_383 ? 2 : length < 2_097_151 ? 3 : length < 268_435_455 ? 4 : 5;
    }
}
