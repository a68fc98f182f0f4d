package io.murmur.encoding.hyperloglog;

import io.murmur.bytes.MalformedBytes;

/// Implements the dense encoding of a [HyperLogLog]. As in Redis, it stores every register in 6 bits, lowest bits
/// first.
final class DenseRegisters {

    private static final int REGISTER_BITS = 6;
    private static final int MASK = (1 << REGISTER_BITS) - 1;

    private DenseRegisters() {}

    static byte[] pack(byte[] registers) {
        byte[] packed = new byte[HyperLogLog.PACKED_BYTES];
        for (int i = 0; i < registers.length; i++) {
            int byteIndex = (i * REGISTER_BITS) >>> 3;
            int shifted = registers[i] << ((i * REGISTER_BITS) & 7);
            packed[byteIndex] |= (byte) shifted;
            // A register can span two bytes.
            if (shifted > 0xFF) {
                packed[byteIndex + 1] |= (byte) (shifted >>> 8);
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
            int byteIndex = from + ((i * REGISTER_BITS) >>> 3);
            int shift = (i * REGISTER_BITS) & 7;
            int bits = (packed[byteIndex] & 0xFF) >>> shift;
            if (shift > 8 - REGISTER_BITS) {
                bits |= packed[byteIndex + 1] << (8 - shift);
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
        int byteIndex = from + ((register.index() * REGISTER_BITS) >>> 3);
        int shift = (register.index() * REGISTER_BITS) & 7;
        int secondByteIndex = shift > 8 - REGISTER_BITS ? byteIndex + 1 : byteIndex;
        int oldValue = (((packed[byteIndex] & 0xFF) | (packed[secondByteIndex] << 8)) >>> shift) & MASK;
        // Flipping the bits in which the old and the new value differ leaves the neighbouring registers unchanged.
        int changedBits = (oldValue ^ Math.max(oldValue, register.value())) << shift;
        packed[byteIndex] ^= (byte) changedBits;
        packed[secondByteIndex] ^= (byte) (changedBits >>> 8);
        return changedBits != 0;
    }
}
