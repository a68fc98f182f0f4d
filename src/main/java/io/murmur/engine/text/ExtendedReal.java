package io.murmur.engine.text;

import io.murmur.resp.CommandError;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A floating-point number with a 64-bit mantissa. It emulates the x86-64 `long double` that Redis uses for
/// `INCRBYFLOAT`, so that sums match Redis to the last digit.
///
/// @param exact the exact value, or null for infinity
public record ExtendedReal(@Nullable BigDecimal exact) {

    public static final ExtendedReal ZERO = new ExtendedReal(BigDecimal.ZERO);

    private static final ExtendedReal INFINITY = new ExtendedReal(null);
    private static final int MANTISSA_BITS = 64;
    private static final int DECIMALS = 17;
    /// The largest decimal exponent of a `long double`. Numbers with a larger positive or negative exponent are
    /// rejected.
    private static final int EXPONENT_MAX = 4932;
    private static final int LENGTH_MAX = 5_000;

    /// Parses a number.
    ///
    /// @throws CommandError if the text is not a valid number
    public static ExtendedReal parse(byte[] bytes) {
        return parse(bytes, "value is not a valid float");
    }

    /// Parses a number, and uses `errorMessage` as the error message if the text is invalid.
    public static ExtendedReal parse(byte[] bytes, String errorMessage) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        String unsigned = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        if (unsigned.equalsIgnoreCase("inf") || unsigned.equalsIgnoreCase("infinity")) {
            return INFINITY;
        }
        try {
            // A text that is too long is replaced by an empty one, which fails to parse.
            BigDecimal decimal = new BigDecimal(text.length() > LENGTH_MAX ? "" : text);
            long exponent = (long) decimal.precision() - decimal.scale();
            if (decimal.signum() == 0 || Math.abs(exponent) <= EXPONENT_MAX) {
                return round(decimal);
            }
        } catch (NumberFormatException _) {
            // The text is rejected below, like a number that is too large or too small.
        }
        throw new CommandError(errorMessage);
    }

    ExtendedReal plus(ExtendedReal other) {
        return exact == null || other.exact == null ? INFINITY : round(exact.add(other.exact));
    }

    public boolean isInfinite() {
        return exact == null;
    }

    /// Rounds to the nearest number with a 64-bit mantissa.
    private static ExtendedReal round(BigDecimal decimal) {
        if (decimal.signum() == 0) {
            return ZERO;
        }
        BigDecimal magnitude = decimal.abs();
        // Scale by a power of two until the integer part has 64 bits, round to an integer, and scale back.
        int shift = MANTISSA_BITS - 1 - binaryExponent(magnitude);
        BigInteger power = BigInteger.TWO.pow(Math.abs(shift));
        BigDecimal scaled = shift >= 0
                ? magnitude.multiply(new BigDecimal(power))
                : magnitude.divide(new BigDecimal(power), MathContext.UNLIMITED);
        BigDecimal mantissa = scaled.setScale(0, RoundingMode.HALF_EVEN);
        BigDecimal nearest = shift >= 0
                ? mantissa.divide(new BigDecimal(power), MathContext.UNLIMITED)
                : mantissa.multiply(new BigDecimal(power));
        return new ExtendedReal(decimal.signum() < 0 ? nearest.negate() : nearest);
    }

    /// Returns the exponent of the greatest power of two that does not exceed `magnitude`.
    private static int binaryExponent(BigDecimal magnitude) {
        if (magnitude.compareTo(BigDecimal.ONE) >= 0) {
            return magnitude.toBigInteger().bitLength() - 1;
        }
        // The reciprocal gives an exponent that may be one too low. The comparison below corrects it.
        int exponent = -BigDecimal.ONE
                .divide(magnitude, MathContext.DECIMAL128)
                .toBigInteger()
                .bitLength();
        BigDecimal nextPowerOfTwo =
                BigDecimal.ONE.divide(new BigDecimal(BigInteger.TWO.pow(-exponent - 1)), MathContext.UNLIMITED);
        return magnitude.compareTo(nextPowerOfTwo) >= 0 ? exponent + 1 : exponent;
    }

    /// Formats the number with up to 17 decimal places, without trailing zeros.
    @Override
    public String toString() {
        if (exact == null) {
            return "inf";
        }
        BigDecimal roundedValue =
                exact.setScale(DECIMALS, RoundingMode.HALF_EVEN).stripTrailingZeros();
        return roundedValue.signum() == 0 ? "0" : roundedValue.toPlainString();
    }
}
