package io.murmur.encoding.hyperloglog;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts a [HyperLogLog] to and from the string format of Redis, which clients can read with `GET` and write back
/// with `SET`. The string consists of `HYLL`, the encoding type, three unused bytes, the cached cardinality in eight
/// bytes, and the registers.
public final class RedisForm {

    private static final byte[] MAGIC = "HYLL".getBytes(StandardCharsets.ISO_8859_1);
    private static final int ENCODING_OFFSET = 4;
    private static final int STALE_FLAG_OFFSET = 15;
    private static final int HEADER_BYTES = 16;
    private static final int DENSE = 0;
    private static final int SPARSE = 1;
    private static final int SPARSE_VALUE_MAX = 32;
    private static final int SPARSE_BYTES_MAX = 3_000;

    private RedisForm() {}

    /// Encodes a sketch in the dense encoding. The cached cardinality is marked as stale.
    public static byte[] write(HyperLogLog registers) {
        return withHeader(DENSE, DenseRegisters.pack(registers.registers()));
    }

    private static byte[] withHeader(int encoding, byte[] registers) {
        byte[] bytes = Arrays.copyOf(MAGIC, HEADER_BYTES + registers.length);
        bytes[ENCODING_OFFSET] = (byte) encoding;
        bytes[STALE_FLAG_OFFSET] = (byte) 0x80;
        System.arraycopy(registers, 0, bytes, HEADER_BYTES, registers.length);
        return bytes;
    }

    /// Encodes a sketch in the sparse encoding if that is short enough, and otherwise in the dense encoding.
    public static byte[] writeCompact(HyperLogLog registers) {
        return writeCompact(registers.registers());
    }

    private static byte[] writeCompact(byte[] registers) {
        BytesWriter runs = new BytesWriter(HEADER_BYTES);
        for (int position = 0; position < registers.length; ) {
            int value = registers[position];
            // One run covers any number of zeros, but at most four other registers.
            int limit = value == 0 ? registers.length : Math.min(registers.length, position + 4);
            // Comparing the registers with themselves, shifted by one, finds the end of the run.
            int differing = Arrays.mismatch(registers, position, limit - 1, registers, position + 1, limit);
            int repeats = differing < 0 ? limit - 1 - position : differing;
            if (value > SPARSE_VALUE_MAX || HEADER_BYTES + runs.size() >= SPARSE_BYTES_MAX) {
                return withHeader(DENSE, DenseRegisters.pack(registers));
            } else if (value > 0) {
                runs.u8(0x80 | ((value - 1) << 2) | repeats);
            } else if (repeats < 0x40) {
                runs.u8(repeats);
            } else {
                runs.u16(0x4000 | repeats);
            }
            position += repeats + 1;
        }
        return withHeader(SPARSE, runs.toByteArray());
    }

    /// Adds elements to an encoded sketch, which must [have a header][#hasHeader]. The dense encoding is updated
    /// without unpacking it.
    ///
    /// @return the new bytes; `bytes` itself if no register changed; or null if `bytes` is corrupt
    public static byte @Nullable [] add(byte[] bytes, List<byte[]> elements) {
        boolean isDense = bytes[ENCODING_OFFSET] == DENSE;
        byte[] updated = isDense ? bytes.clone() : decodeSparse(bytes);
        if (updated == null) {
            return null;
        }
        boolean isChanged = false;
        for (byte[] element : elements) {
            HyperLogLog.Register register = HyperLogLog.Register.of(element);
            isChanged |= isDense ? DenseRegisters.raise(updated, HEADER_BYTES, register) : register.raise(updated);
        }
        if (isDense) {
            updated[STALE_FLAG_OFFSET] |= (byte) 0x80;
        }
        return !isChanged ? bytes : isDense ? updated : writeCompact(updated);
    }

    /// Returns whether the bytes start with a valid header that matches their length.
    public static boolean hasHeader(byte[] bytes) {
        return bytes.length >= HEADER_BYTES
                && Arrays.equals(MAGIC, 0, MAGIC.length, bytes, 0, MAGIC.length)
                && (bytes[ENCODING_OFFSET] == SPARSE
                        || (bytes[ENCODING_OFFSET] == DENSE
                                && bytes.length == HEADER_BYTES + HyperLogLog.PACKED_BYTES));
    }

    /// Decodes either encoding. Returns null if the bytes are not a HyperLogLog.
    public static @Nullable HyperLogLog read(byte[] bytes) {
        if (!hasHeader(bytes)) {
            return null;
        }
        try {
            byte[] registers =
                    bytes[ENCODING_OFFSET] == DENSE ? DenseRegisters.unpack(bytes, HEADER_BYTES) : decodeSparse(bytes);
            return registers == null ? null : HyperLogLog.of(registers);
        } catch (MalformedBytes _) {
            return null;
        }
    }

    /// Decodes the sparse encoding, which is a list of runs. `00zzzzzz` and `01zzzzzz zzzzzzzz` stand for z + 1
    /// zeros. `1vvvvvnn` stands for n + 1 registers with the value v + 1.
    private static byte @Nullable [] decodeSparse(byte[] bytes) {
        byte[] registers = new byte[HyperLogLog.REGISTERS];
        int index = 0;
        for (int position = HEADER_BYTES; position < bytes.length; position++) {
            int code = bytes[position] & 0xFF;
            boolean isTwoByteRun = (code & 0xC0) == 0x40;
            if (isTwoByteRun && position + 1 == bytes.length) {
                return null;
            }
            int run = (code & 0x80) != 0 ? code & 3 : code & 0x3F;
            if (isTwoByteRun) {
                position++;
                run = (run << 8) | (bytes[position] & 0xFF);
            }
            int end = index + run + 1;
            if (end > HyperLogLog.REGISTERS) {
                return null;
            }
            if ((code & 0x80) != 0) {
                Arrays.fill(registers, index, end, (byte) (((code >>> 2) & 0x1F) + 1));
            }
            index = end;
        }
        return index == HyperLogLog.REGISTERS ? registers : null;
    }
}
