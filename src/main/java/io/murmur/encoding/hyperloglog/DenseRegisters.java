package io.murmur.encoding.hyperloglog;

import io.murmur.bytes.MalformedBytes;

/// Implements the dense encoding of a [HyperLogLog]. As in Redis, it stores every register in 6 bits, lowest bits
/// first.
final class DenseRegisters {

    private static final int BITS = 6;
    private static final int MASK = (1 << BITS) - 1;

    private DenseRegisters() {}

    static byte[] pack(byte[] registers) {
        byte[] packed = new byte[HyperLogLog.PACKED_BYTES];
        for (int i = 0; i < registers.length; i++) {
            int at = (i * BITS) >>> 3;
            int shifted = registers[i] << ((i * BITS) & 7);
            packed[at] |= (byte) shifted;
            // A register can span two bytes.
            if (shifted > 0xFF) {
                packed[at + 1] |= (byte) (shifted >>> 8);
            }
        }
        return packed;
    }

    /// Decodes the registers that start at byte `from`.
    ///
    /// @throws MalformedBytes if a register has an impossible value
    static byte[] unpack(byte[] packed, int from) {
        byte[] registers = new byte[HyperLogLog.REGISTERS];
        for (int i = 0; i < registers.length; i++) {
            int at = from + ((i * BITS) >>> 3);
            int shift = (i * BITS) & 7;
            int bits = (packed[at] & 0xFF) >>> shift;
            if (shift > 8 - BITS) {
                bits |= packed[at + 1] << (8 - shift);
            }
            int value = bits & MASK;
            if (value > HyperLogLog.VALUE_MAX) {
                throw new MalformedBytes("register " + i + " has the value " + value + ", at most "
                        + HyperLogLog.VALUE_MAX + " is possible");
            }
            registers[i] = (byte) value;
        }
        return registers;
    }

    /// Raises one register in the packed registers that start at byte `from`. Returns whether its value changed.
    static boolean raise(byte[] packed, int from, HyperLogLog.Register register) {
        int at = from + ((register.index() * BITS) >>> 3);
        int shift = (register.index() * BITS) & 7;
        int next = shift > 8 - BITS ? at + 1 : at;
        int before = (((packed[at] & 0xFF) | (packed[next] << 8)) >>> shift) & MASK;
        // Flipping the bits in which the old and the new value differ leaves the neighbouring registers unchanged.
        int flipped = (before ^ Math.max(before, register.value())) << shift;
        packed[at] ^= (byte) flipped;
        packed[next] ^= (byte) (flipped >>> 8);
        return flipped != 0;
    }
}
