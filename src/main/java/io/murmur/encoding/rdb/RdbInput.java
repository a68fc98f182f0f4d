package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Reads lengths and strings in the encoding of a Redis snapshot (RDB). Use one instance per payload.
final class RdbInput {

    // The two high bits of a first byte select a 6-bit length, a 14-bit length, a longer one, or a specially encoded
    // string.
    private static final int KIND_SHIFT = 6;
    private static final int LOW_BITS_MASK = 0x3F;
    private static final int LENGTH_32_BIT = 0x80;
    private static final int LENGTH_64_BIT = 0x81;

    private final byte[] payload;
    private final BytesReader in;
    private final DumpLimits limits;
    private long unpacked;
    private long elements;
    private @Nullable String limitError;

    /// Reads the first `length` bytes of `payload`.
    RdbInput(byte[] payload, int length, DumpLimits limits) {
        this.payload = payload;
        this.in = new BytesReader(payload, 0, length);
        this.limits = limits;
    }

    /// Reads the type of the next value; see [RdbType].
    int type() {
        return in.u8();
    }

    int position() {
        return in.position();
    }

    /// Returns the total size of the strings read so far, after decompression.
    long unpackedBytes() {
        return unpacked;
    }

    void expectEnd() {
        in.expectEnd();
    }

    /// Returns the error message if the payload has exceeded a limit, and null otherwise.
    @Nullable
    String limitError() {
        return limitError;
    }

    /// Reads the number of elements that follow. The number comes from the payload, and may be false.
    long count() {
        return length(in.u8());
    }

    private long length(int firstByte) {
        return switch (firstByte >>> KIND_SHIFT) {
            case 0 -> firstByte & LOW_BITS_MASK;
            case 1 -> ((firstByte & LOW_BITS_MASK) << Byte.SIZE) | in.u8();
            case 2 -> longLength(firstByte);
            default -> throw new MalformedBytes("a text where a length should be");
        };
    }

    private long longLength(int firstByte) {
        return switch (firstByte) {
            case LENGTH_32_BIT -> Integer.toUnsignedLong(in.i32());
            case LENGTH_64_BIT -> in.i64();
            default -> throw new MalformedBytes("no length begins with " + firstByte);
        };
    }

    Value text() {
        return Value.ofOwned(bytes());
    }

    /// Reads a string. A string that is encoded as an integer is converted to text.
    byte[] bytes() {
        int firstByte = in.u8();
        if (firstByte >>> KIND_SHIFT != 3) {
            return in.raw(countBytes(length(firstByte)));
        }
        // The special encodings are integers of 1, 2 and 4 bytes, and LZF compression.
        return switch (firstByte & LOW_BITS_MASK) {
            case 0 -> Numbers.text((byte) in.u8());
            case 1 -> Numbers.text(Short.reverseBytes((short) in.u16()));
            case 2 -> Numbers.text(Integer.reverseBytes(in.i32()));
            case 3 -> unpacked();
            default -> throw new MalformedBytes("no text begins with " + firstByte);
        };
    }

    private byte[] unpacked() {
        int compressedLength = checkedLength(length(in.u8()));
        int size = countBytes(length(in.u8()));
        int from = in.position();
        in.skip(compressedLength);
        return Lzf.decompress(new BytesReader(payload, from, compressedLength), size);
    }

    private static int checkedLength(long length) {
        if (length < 0 || length > Integer.MAX_VALUE) {
            throw new MalformedBytes("a length of " + length);
        }
        return (int) length;
    }

    /// Counts the bytes of a string against the limit, and returns their number.
    private int countBytes(long length) {
        if (length > limits.bytesMax() - unpacked) {
            throw limitExceeded("the value is larger than the " + limits.bytesMax() + " bytes that are allowed");
        }
        unpacked += length;
        return checkedLength(length);
    }

    /// Counts an element against the limit.
    void countElement() {
        if (++elements > limits.elementsMax()) {
            throw limitExceeded(
                    "the value has more than " + limits.elementsMax() + " elements; spread them over several keys");
        }
    }

    private MalformedBytes limitExceeded(String message) {
        limitError = message;
        return new MalformedBytes(message);
    }

    /// Reads a big-endian integer of eight bytes.
    long i64() {
        return in.i64();
    }

    /// Reads a floating-point number of eight bytes.
    double readDouble() {
        return Double.longBitsToDouble(Long.reverseBytes(in.i64()));
    }

    /// Reads a floating-point number that is stored as length-prefixed text, as Redis did before version 4.
    double readDoubleAsText() {
        int length = in.u8();
        return switch (length) {
            case 0xFF -> Double.NEGATIVE_INFINITY;
            case 0xFE -> Double.POSITIVE_INFINITY;
            case 0xFD -> Double.NaN;
            default -> Numbers.parseScore(Value.ofOwned(in.raw(length)));
        };
    }
}
