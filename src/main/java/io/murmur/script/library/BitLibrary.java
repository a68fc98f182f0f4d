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
        library.function("tobit", args -> (double) intArgument(args, 0));
        library.function("bnot", args -> (double) ~intArgument(args, 0));
        library.function("bswap", args -> (double) Integer.reverseBytes(intArgument(args, 0)));
        library.function("band", args -> fold(args, (left, right) -> left & right));
        library.function("bor", args -> fold(args, (left, right) -> left | right));
        library.function("bxor", args -> fold(args, (left, right) -> left ^ right));
        library.function("lshift", args -> (double) (intArgument(args, 0) << intArgument(args, 1)));
        library.function("rshift", args -> (double) (intArgument(args, 0) >>> intArgument(args, 1)));
        library.function("arshift", args -> (double) (intArgument(args, 0) >> intArgument(args, 1)));
        library.function("rol", args -> (double) Integer.rotateLeft(intArgument(args, 0), intArgument(args, 1)));
        library.function("ror", args -> (double) Integer.rotateRight(intArgument(args, 0), intArgument(args, 1)));
        library.function("tohex", BitLibrary::toHex);
    }

    private static int intArgument(Arguments args, int index) {
        return (int) Double.doubleToRawLongBits(args.number(index) + ROUNDING);
    }

    private static double fold(Arguments args, IntBinaryOperator operator) {
        int result = intArgument(args, 0);
        for (int i = 1; i < args.size(); i++) {
            result = operator.applyAsInt(result, intArgument(args, i));
        }
        return result;
    }

    private static String toHex(Arguments args) {
        // A negative number of digits selects upper case.
        long digits = args.has(1) ? intArgument(args, 1) : HEX_DIGITS;
        HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
        return args.budget()
                .chargeString(format.toHexDigits(intArgument(args, 0), (int) Math.min(HEX_DIGITS, Math.abs(digits))));
    }
}
