package io.murmur.engine.bits;

import io.murmur.resp.CommandError;
import java.math.BigInteger;

/// The type of a number within a string: `i1` to `i64` with a sign, `u1` to `u63` without.
///
/// @param bits its size
record BitNumber(boolean isSigned, int bits) {

    private static final int SIGNED_MAX = 64;
    private static final int UNSIGNED_MAX = 63;

    /// Parses a type.
    ///
    /// @throws CommandError when it is none
    static BitNumber parse(String text) {
        boolean isSigned = text.startsWith("i");
        if (text.matches("[iu][1-9][0-9]?")) {
            int bits = Integer.parseInt(text.substring(1));
            if (bits <= (isSigned ? SIGNED_MAX : UNSIGNED_MAX)) {
                return new BitNumber(isSigned, bits);
            }
        }
        throw new CommandError(
                "Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64" + " is.");
    }

    /// The number at a place. Behind the end of the bytes all bits are 0.
    BigInteger read(byte[] bytes, long place) {
        BigInteger number = BigInteger.ZERO;
        for (int i = 0; i < bits; i++) {
            if (Bits.isSet(bytes, place + i)) {
                number = number.setBit(bits - 1 - i);
            }
        }
        return wrapped(number);
    }

    /// Writes a number that fits.
    void write(byte[] bytes, long place, BigInteger number) {
        for (int i = 0; i < bits; i++) {
            int at = (int) ((place + i) / Byte.SIZE);
            int mask = 0x80 >>> ((place + i) % Byte.SIZE);
            bytes[at] = (byte) (number.testBit(bits - 1 - i) ? bytes[at] | mask : bytes[at] & ~mask);
        }
    }

    /// A number that a client sets. For a type without a sign a negative one counts as the large number with the same
    /// bits.
    BigInteger asGiven(long number) {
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

    boolean holds(BigInteger number) {
        return number.compareTo(min()) >= 0 && number.compareTo(max()) <= 0;
    }

    BigInteger nearest(BigInteger number) {
        return number.max(min()).min(max());
    }

    /// The number that the lowest bits of `number` make.
    BigInteger wrapped(BigInteger number) {
        BigInteger lowest = number.and(BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE));
        return isSigned && lowest.testBit(bits - 1) ? lowest.subtract(BigInteger.ONE.shiftLeft(bits)) : lowest;
    }
}
