package io.murmur.script.library;

import io.murmur.script.lua.Arguments;
import io.murmur.script.lua.Numbers;
import io.murmur.script.lua.ScriptError;
import io.murmur.script.lua.Table;
import io.murmur.script.lua.Values;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/// Implements the Lua library `math`. Random numbers use the algorithm of POSIX `lrand48`, so a seed produces the
/// same sequence as in Redis.
final class MathLibrary {
    private static final int FUNCTION_STEPS = 5;
    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long INCREMENT = 0xB;
    private static final long SEED_LOW_BITS = 0x330E;

    private long state;

    void reset(long seed) {
        state = seed;
    }

    void addTo(Table library) {
        library.define("pi", Math.PI);
        library.define("huge", Double.POSITIVE_INFINITY);
        defineUnary(library, "abs", Math::abs);
        defineUnary(library, "ceil", Math::ceil);
        defineUnary(library, "floor", Math::floor);
        defineUnary(library, "sqrt", Math::sqrt);
        defineUnary(library, "exp", Math::exp);
        defineUnary(library, "log", Math::log);
        defineUnary(library, "log10", Math::log10);
        defineUnary(library, "sin", Math::sin);
        defineUnary(library, "cos", Math::cos);
        defineUnary(library, "tan", Math::tan);
        defineUnary(library, "asin", Math::asin);
        defineUnary(library, "acos", Math::acos);
        defineUnary(library, "atan", Math::atan);
        defineUnary(library, "sinh", Math::sinh);
        defineUnary(library, "cosh", Math::cosh);
        defineUnary(library, "tanh", Math::tanh);
        defineUnary(library, "deg", Math::toDegrees);
        defineUnary(library, "rad", Math::toRadians);
        defineBinary(library, "atan2", Math::atan2);
        defineBinary(library, "pow", Numbers::power);
        defineBinary(library, "ldexp", (number, exponent) -> Math.scalb(number, (int) exponent));
        library.function("fmod", MathLibrary::remainder);
        library.function("mod", MathLibrary::remainder);
        library.function("min", args -> minOrMax(args, false));
        library.function("max", args -> minOrMax(args, true));
        library.multiResultFunction("modf", args -> wholeAndFraction(args.number(0)));
        library.multiResultFunction("frexp", args -> mantissaAndExponent(args.number(0)));
        library.function("random", this::random);
        library.multiResultFunction("randomseed", args -> {
            reset((Numbers.toLong(args.number(0)) << Short.SIZE) | SEED_LOW_BITS);
            return Values.of();
        });
    }

    private static void defineUnary(Table library, String name, DoubleUnaryOperator function) {
        library.function(name, args -> {
            args.budget().chargeSteps(FUNCTION_STEPS);
            return function.applyAsDouble(args.number(0));
        });
    }

    private static void defineBinary(Table library, String name, DoubleBinaryOperator function) {
        library.function(name, args -> {
            args.budget().chargeSteps(FUNCTION_STEPS);
            return function.applyAsDouble(args.number(0), args.number(1));
        });
    }

    private static double remainder(Arguments args) {
        double dividend = args.number(0);
        double divisor = args.number(1);
        args.budget().chargeSteps(Math.max(0, Math.getExponent(dividend) - Math.getExponent(divisor)) / 4);
        return dividend % divisor;
    }

    private static double minOrMax(Arguments args, boolean isMax) {
        double best = args.number(0);
        for (int i = 1; i < args.size(); i++) {
            double number = args.number(i);
            if (isMax ? number > best : number < best) {
                best = number;
            }
        }
        return best;
    }

    private static Object[] wholeAndFraction(double number) {
        double whole = number < 0 ? Math.ceil(number) : Math.floor(number);
        return Values.of(whole, Math.copySign(Double.isInfinite(number) ? 0 : number - whole, number));
    }

    private static Object[] mantissaAndExponent(double number) {
        if (number == 0 || !Double.isFinite(number)) {
            return Values.of(number, 0.0);
        }
        // `getExponent` gives the same result for all subnormal numbers, so scale such a number up first.
        int shift = Math.abs(number) < Double.MIN_NORMAL ? Double.PRECISION : 0;
        int exponent = Math.getExponent(Math.scalb(number, shift)) - shift + 1;
        return Values.of(Math.scalb(number, -exponent), (double) exponent);
    }

    private double random(Arguments args) {
        state = state * MULTIPLIER + INCREMENT;
        // `lrand48` returns bits 17 to 47 of the state. The division maps them to [0, 1).
        double fraction = (double) (((state >>> 17) & Integer.MAX_VALUE) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
        if (args.size() == 0) {
            return fraction;
        }
        if (args.size() > 2) {
            throw new ScriptError("wrong number of arguments");
        }
        double lowerBound = args.size() == 1 ? 1 : args.integer(0);
        double upperBound = args.integer(args.size() - 1);
        args.require(lowerBound <= upperBound, args.size() - 1, "interval is empty");
        return Math.floor(fraction * (upperBound - lowerBound + 1)) + lowerBound;
    }
}
