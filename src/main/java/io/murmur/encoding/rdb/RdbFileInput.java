package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import org.jspecify.annotations.Nullable;

/// Reads the bytes of a snapshot file, and computes their checksum. It can also record the bytes that it reads or
/// skips. Memory use grows only with bytes that were really read, never with a length that the file claims.
final class RdbFileInput {

    private static final int BUFFER_BYTES = 64 << 10;
    // The two high bits of a first byte select a 6-bit length, a 14-bit length, a longer one, or a specially encoded
    // string.
    private static final int KIND_SHIFT = 6;
    private static final int REST = 0x3F;
    private static final int LONG = 0x80;
    private static final int VERY_LONG = 0x81;
    private static final int ENCODED = 3;

    private final RdbFileReader.Source source;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int end;
    private long bytesBefore;
    private long checksumBefore;
    private @Nullable BytesWriter record;
    private int recordBytesMax;

    RdbFileInput(RdbFileReader.Source source) {
        this.source = source;
    }

    long position() {
        return bytesBefore + at;
    }

    /// Returns the checksum of all bytes read so far.
    long checksum() {
        return Crc64.continued(checksumBefore, buffer, 0, at);
    }

    /// Returns whether the file has ended. Refills the buffer if all its bytes have been consumed.
    boolean isAtEnd() {
        if (at == end) {
            checksumBefore = checksum();
            bytesBefore += at;
            at = 0;
            end = Math.max(0, source.read(buffer));
        }
        return at == end;
    }

    private void requireMore() {
        if (isAtEnd()) {
            throw new MalformedBytes("it ends too early, after " + position() + " bytes: it is truncated or damaged");
        }
    }

    MalformedBytes damaged(String what) {
        return new MalformedBytes("it is damaged: before byte " + position() + " it has " + what);
    }

    /// Starts recording: the following bytes are appended to `out`. Recording stops if `out` would exceed
    /// `bytesMax`.
    void startRecord(BytesWriter out, int bytesMax) {
        record = out;
        recordBytesMax = bytesMax;
    }

    /// Stops recording, and returns whether all bytes were recorded.
    boolean endRecord() {
        boolean isComplete = record != null;
        record = null;
        return isComplete;
    }

    int u8() {
        requireMore();
        int value = buffer[at] & 0xFF;
        consume(1);
        return value;
    }

    private void consume(int count) {
        if (record != null) {
            record = count > recordBytesMax - record.size() ? null : record.raw(buffer, at, count);
        }
        at += count;
    }

    void skip(long count) {
        if (count < 0) {
            throw damaged("an impossible length");
        }
        for (long left = count; left > 0; ) {
            requireMore();
            int step = (int) Math.min(left, end - at);
            consume(step);
            left -= step;
        }
    }

    long littleEndian(int bytes) {
        return Long.reverseBytes(bigEndian(bytes)) >>> (Long.SIZE - bytes * Byte.SIZE);
    }

    private long bigEndian(int bytes) {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number = (number << Byte.SIZE) | u8();
        }
        return number;
    }

    /// Reads an unsigned number in the variable-length encoding of RDB.
    long number() {
        return number(u8());
    }

    private long number(int first) {
        if (first < LONG) {
            return first <= REST ? first : ((first & REST) << Byte.SIZE) | u8();
        } else if (first > VERY_LONG) {
            throw damaged("no length where one should be");
        }
        return bigEndian(first == LONG ? Integer.BYTES : Long.BYTES);
    }

    void skipNumbers(int count) {
        for (int i = 0; i < count; i++) {
            number();
        }
    }

    /// Reads a count, and runs `skipOne` that many times. Each run must consume at least one byte.
    void skipEach(Runnable skipOne) {
        for (long left = number(); left != 0; left--) {
            skipOne.run();
        }
    }

    /// Skips a string without decompressing it.
    void skipText() {
        int first = u8();
        if (first >>> KIND_SHIFT != ENCODED) {
            skip(number(first));
        } else if ((first & REST) < ENCODED) {
            // An integer of 1, 2 or 4 bytes.
            skip(1L << (first & REST));
        } else if ((first & REST) == ENCODED) {
            // An LZF string: the compressed length, the original length, and the compressed bytes.
            long packed = number();
            number();
            skip(packed);
        } else {
            throw damaged("a string of an unknown encoding");
        }
    }

    /// Reads a string. Returns null if it is longer than `bytesMax`.
    byte @Nullable [] text(int bytesMax) {
        BytesWriter encoded = new BytesWriter(Long.SIZE);
        startRecord(encoded, bytesMax);
        skipText();
        if (!endRecord()) {
            return null;
        }
        RdbInput in = new RdbInput(encoded.buffer(), encoded.size(), new DumpLimits(bytesMax, 1));
        try {
            return in.bytes();
        } catch (MalformedBytes malformed) {
            if (in.limitError() != null) {
                return null;
            }
            throw damaged(String.valueOf(malformed.getMessage()));
        }
    }
}
