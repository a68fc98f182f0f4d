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
    private static final int LOW_BITS_MASK = 0x3F;
    private static final int LENGTH_32_BIT = 0x80;
    private static final int LENGTH_64_BIT = 0x81;
    private static final int ENCODED = 3;

    private final RdbFileReader.Source source;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int bufferPosition;
    private int bufferLimit;
    private long bytesBefore;
    private long checksumBefore;
    private @Nullable BytesWriter recording;
    private int recordBytesMax;

    RdbFileInput(RdbFileReader.Source source) {
        this.source = source;
    }

    long position() {
        return bytesBefore + bufferPosition;
    }

    /// Returns the checksum of all bytes read so far.
    long checksum() {
        return Crc64.update(checksumBefore, buffer, 0, bufferPosition);
    }

    /// Returns whether the file has ended. Refills the buffer if all its bytes have been consumed.
    boolean isAtEnd() {
        if (bufferPosition == bufferLimit) {
            checksumBefore = checksum();
            bytesBefore += bufferPosition;
            bufferPosition = 0;
            bufferLimit = Math.max(0, source.read(buffer));
        }
        return bufferPosition == bufferLimit;
    }

    private void requireMore() {
        if (isAtEnd()) {
            throw new MalformedBytes("it ends too early, after " + position() + " bytes: it is truncated or damaged");
        }
    }

    MalformedBytes damaged(String description) {
        return new MalformedBytes("it is damaged: before byte " + position() + " it has " + description);
    }

    /// Starts recording: the following bytes are appended to `out`. Recording stops if `out` would exceed
    /// `bytesMax`.
    void startRecording(BytesWriter out, int bytesMax) {
        recording = out;
        recordBytesMax = bytesMax;
    }

    /// Stops recording, and returns whether all bytes were recorded.
    boolean stopRecording() {
        boolean isComplete = recording != null;
        recording = null;
        return isComplete;
    }

    int u8() {
        requireMore();
        int value = buffer[bufferPosition] & 0xFF;
        consume(1);
        return value;
    }

    private void consume(int count) {
        if (recording != null) {
            recording = count > recordBytesMax - recording.size() ? null : recording.raw(buffer, bufferPosition, count);
        }
        bufferPosition += count;
    }

    void skip(long count) {
        if (count < 0) {
            throw damaged("an impossible length");
        }
        for (long remaining = count; remaining > 0; ) {
            requireMore();
            int step = (int) Math.min(remaining, bufferLimit - bufferPosition);
            consume(step);
            remaining -= step;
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

    private long number(int firstByte) {
        if (firstByte < LENGTH_32_BIT) {
            return firstByte <= LOW_BITS_MASK ? firstByte : ((firstByte & LOW_BITS_MASK) << Byte.SIZE) | u8();
        } else if (firstByte > LENGTH_64_BIT) {
            throw damaged("no length where one should be");
        }
        return bigEndian(firstByte == LENGTH_32_BIT ? Integer.BYTES : Long.BYTES);
    }

    void skipNumbers(int count) {
        for (int i = 0; i < count; i++) {
            number();
        }
    }

    /// Reads a count, and runs `skipOne` that many times. Each run must consume at least one byte.
    void skipEach(Runnable skipOne) {
        for (long remaining = number(); remaining != 0; remaining--) {
            skipOne.run();
        }
    }

    /// Skips a string without decompressing it.
    void skipText() {
        int firstByte = u8();
        if (firstByte >>> KIND_SHIFT != ENCODED) {
            skip(number(firstByte));
        } else if ((firstByte & LOW_BITS_MASK) < ENCODED) {
            // An integer of 1, 2 or 4 bytes.
            skip(1L << (firstByte & LOW_BITS_MASK));
        } else if ((firstByte & LOW_BITS_MASK) == ENCODED) {
            // An LZF string: the compressed length, the original length, and the compressed bytes.
            long compressedLength = number();
            number();
            skip(compressedLength);
        } else {
            throw damaged("a string of an unknown encoding");
        }
    }

    /// Reads a string. Returns null if it is longer than `bytesMax`.
    byte @Nullable [] text(int bytesMax) {
        BytesWriter encoded = new BytesWriter(Long.SIZE);
        startRecording(encoded, bytesMax);
        skipText();
        if (!stopRecording()) {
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
