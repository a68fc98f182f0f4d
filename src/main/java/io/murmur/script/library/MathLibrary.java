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
        unary(library, "abs", Math::abs);
        unary(library, "ceil", Math::ceil);
        unary(library, "floor", Math::floor);
        unary(library, "sqrt", Math::sqrt);
        unary(library, "exp", Math::exp);
        unary(library, "log", Math::log);
        unary(library, "log10", Math::log10);
        unary(library, "sin", Math::sin);
        unary(library, "cos", Math::cos);
        unary(library, "tan", Math::tan);
        unary(library, "asin", Math::asin);
        unary(library, "acos", Math::acos);
        unary(library, "atan", Math::atan);
        unary(library, "sinh", Math::sinh);
        unary(library, "cosh", Math::cosh);
        unary(library, "tanh", Math::tanh);
        unary(library, "deg", Math::toDegrees);
        unary(library, "rad", Math::toRadians);
        binary(library, "atan2", Math::atan2);
        binary(library, "pow", Numbers::power);
        binary(library, "ldexp", (number, exponent) -> Math.scalb(number, (int) exponent));
        library.function("fmod", MathLibrary::remainder);
        library.function("mod", MathLibrary::remainder);
        library.function("min", in -> extreme(in, false));
        library.function("max", in -> extreme(in, true));
        library.procedure("modf", in -> wholeAndFraction(in.number(0)));
        library.procedure("frexp", in -> mantissaAndExponent(in.number(0)));
        library.function("random", this::random);
        library.procedure("randomseed", in -> {
            reset((Numbers.toLong(in.number(0)) << Short.SIZE) | SEED_LOW_BITS);
            return Values.of();
        });
    }

    private static void unary(Table library, String name, DoubleUnaryOperator function) {
        library.function(name, in -> {
            in.budget().work(FUNCTION_STEPS);
            return function.applyAsDouble(in.number(0));
        });
    }

    private static void binary(Table library, String name, DoubleBinaryOperator function) {
        library.function(name, in -> {
            in.budget().work(FUNCTION_STEPS);
            return function.applyAsDouble(in.number(0), in.number(1));
        });
    }

    private static double remainder(Arguments in) {
        double dividend = in.number(0);
        double divisor = in.number(1);
        in.budget().work(Math.max(0, Math.getExponent(dividend) - Math.getExponent(divisor)) / 4);
        return dividend % divisor;
    }

    private static double extreme(Arguments in, boolean isGreatest) {
        double best = in.number(0);
        for (int i = 1; i < in.size(); i++) {
            double number = in.number(i);
            if (isGreatest ? number > best : number < best) {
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

    private double random(Arguments in) {
        state = state * MULTIPLIER + INCREMENT;
        // `lrand48` returns bits 17 to 47 of the state. The division maps them to [0, 1).
        double fraction = (double) (((state >>> 17) & Integer.MAX_VALUE) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
        if (in.size() == 0) {
            return fraction;
        }
        if (in.size() > 2) {
            throw new ScriptError("wrong number of arguments");
        }
        double least = in.size() == 1 ? 1 : in.integer(0);
        double greatest = in.integer(in.size() - 1);
        in.require(least <= greatest, in.size() - 1, "interval is empty");
        return Math.floor(fraction * (greatest - least + 1)) + least;
    }
}
