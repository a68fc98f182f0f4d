package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.List;

/// Encodes one [Listpack]. It uses only the shortest and the longest encodings of numbers and strings.
final class ListpackWriter {
    private static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;
    private static final int COUNT_UNKNOWN = 0xFFFF;

    private final BytesWriter out = new BytesWriter(256);
    private int count;

    int count() {
        return count;
    }

    ListpackWriter number(long number) {
        int entryStart = out.size();
        // A number below 128 is its own first byte. 0xF4 announces a 64-bit integer.
        if (number >= 0 && number < 0x80) {
            out.u8((int) number);
        } else {
            out.u8(0xF4).i64(Long.reverseBytes(number));
        }
        endEntry(entryStart);
        return this;
    }

    ListpackWriter texts(List<Value> texts) {
        for (Value text : texts) {
            int entryStart = out.size();
            // A string of up to 63 bytes has its length in the first byte. 0xF0 announces a 32-bit length.
            if (text.length() < 0x40) {
                out.u8(0x80 | text.length());
            } else {
                out.u8(0xF0).i32(Integer.reverseBytes(text.length()));
            }
            out.raw(text.bytes());
            endEntry(entryStart);
        }
        return this;
    }

    /// Appends the length of the entry. Readers decode it backwards, seven bits per byte, until they reach a byte
    /// whose highest bit is clear.
    private void endEntry(int entryStart) {
        int length = out.size() - entryStart;
        int shift = 7 * (Listpack.lengthBytes(length) - 1);
        out.u8(length >>> shift);
        for (shift -= 7; shift >= 0; shift -= 7) {
            out.u8((length >>> shift) | 0x80);
        }
        count++;
    }

    Value finish() {
        int size = HEADER_BYTES + out.size() + 1;
        return Value.ofOwned(new BytesWriter(size)
                .i32(Integer.reverseBytes(size))
                .u16(Short.reverseBytes((short) Math.min(count, COUNT_UNKNOWN)))
                .append(out)
                .u8(Listpack.END)
                .toByteArray());
    }
}
