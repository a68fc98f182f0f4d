package io.murmur.engine.bits;

import io.murmur.resp.CommandError;
import java.math.BigInteger;

/// The integer type of a `BITFIELD` field: `i1` to `i64` (signed), or `u1` to `u63` (unsigned).
///
/// @param bits the width of the field
record BitNumber(boolean isSigned, int bits) {

    private static final int SIGNED_BITS_MAX = 64;
    private static final int UNSIGNED_BITS_MAX = 63;

    /// Parses a type such as `i16`.
    ///
    /// @throws CommandError if the text is not a valid type
    static BitNumber parse(String text) {
        boolean isSigned = text.startsWith("i");
        if (text.matches("[iu][1-9][0-9]?")) {
            int bits = Integer.parseInt(text.substring(1));
            if (bits <= (isSigned ? SIGNED_BITS_MAX : UNSIGNED_BITS_MAX)) {
                return new BitNumber(isSigned, bits);
            }
        }
        throw new CommandError(
                "Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64" + " is.");
    }

    /// Reads the number at a bit offset. Bits after the end of `bytes` count as 0.
    BigInteger read(byte[] bytes, long offset) {
        BigInteger number = BigInteger.ZERO;
        for (int i = 0; i < bits; i++) {
            if (Bits.isSet(bytes, offset + i)) {
                number = number.setBit(bits - 1 - i);
            }
        }
        return wrap(number);
    }

    /// Writes a number at a bit offset. The number must fit into this type.
    void write(byte[] bytes, long offset, BigInteger number) {
        for (int i = 0; i < bits; i++) {
            int byteIndex = (int) ((offset + i) / Byte.SIZE);
            int mask = 0x80 >>> ((offset + i) % Byte.SIZE);
            bytes[byteIndex] =
                    (byte) (number.testBit(bits - 1 - i) ? bytes[byteIndex] | mask : bytes[byteIndex] & ~mask);
        }
    }

    /// Converts the argument of `SET`. For an unsigned type, a negative argument is read as the unsigned 64-bit
    /// number with the same bits.
    BigInteger convertArgument(long number) {
        return isSigned || number >= 0
                ? BigInteger.valueOf(number)
                : BigInteger.valueOf(number).add(BigInteger.ONE.shiftLeft(Long.SIZE));
    }

    private BigInteger min() {
        return isSigned ? BigInteger.ONE.shiftLeft(bits - 1).negate() : BigInteger.ZERO;
    }

    private BigInteger max() {
        return BigInteger.ONE.shiftLeft(isSigned ? bits - 1 : bits).subtract(BigInteger.ONE);
    }

    boolean canRepresent(BigInteger number) {
        return number.compareTo(min()) >= 0 && number.compareTo(max()) <= 0;
    }

    BigInteger saturate(BigInteger number) {
        return number.max(min()).min(max());
    }

    /// Truncates `number` to the width of this type, as `OVERFLOW WRAP` does.
    BigInteger wrap(BigInteger number) {
        BigInteger lowBits = number.and(BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE));
        // In two's complement, a set top bit means a negative number.
        return isSigned && lowBits.testBit(bits - 1) ? lowBits.subtract(BigInteger.ONE.shiftLeft(bits)) : lowBits;
    }
}
