package io.murmur.script.library;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Table;
import java.util.HexFormat;
import java.util.function.IntBinaryOperator;

/// Implements the Lua library `bit`, which has bitwise operations on signed 32-bit integers.
final class BitLibrary {
    /// Adding this number leaves the rounded integer in the low bits of a double.
    private static final double ROUNDING = 0x1.8p52;
    private static final int HEX_DIGITS = 8;

    private BitLibrary() {}

    static void addTo(Table library) {
        library.function("tobit", in -> (double) bits(in, 0));
        library.function("bnot", in -> (double) ~bits(in, 0));
        library.function("bswap", in -> (double) Integer.reverseBytes(bits(in, 0)));
        library.function("band", in -> fold(in, (left, right) -> left & right));
        library.function("bor", in -> fold(in, (left, right) -> left | right));
        library.function("bxor", in -> fold(in, (left, right) -> left ^ right));
        library.function("lshift", in -> (double) (bits(in, 0) << bits(in, 1)));
        library.function("rshift", in -> (double) (bits(in, 0) >>> bits(in, 1)));
        library.function("arshift", in -> (double) (bits(in, 0) >> bits(in, 1)));
        library.function("rol", in -> (double) Integer.rotateLeft(bits(in, 0), bits(in, 1)));
        library.function("ror", in -> (double) Integer.rotateRight(bits(in, 0), bits(in, 1)));
        library.function("tohex", BitLibrary::toHex);
    }

    private static int bits(Arguments in, int index) {
        return (int) Double.doubleToRawLongBits(in.number(index) + ROUNDING);
    }

    private static double fold(Arguments in, IntBinaryOperator operator) {
        int result = bits(in, 0);
        for (int i = 1; i < in.size(); i++) {
            result = operator.applyAsInt(result, bits(in, i));
        }
        return result;
    }

    private static String toHex(Arguments in) {
        // A negative number of digits selects upper case.
        long digits = in.has(1) ? bits(in, 1) : HEX_DIGITS;
        HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
        return in.budget().counted(format.toHexDigits(bits(in, 0), (int) Math.min(HEX_DIGITS, Math.abs(digits))));
    }
}
