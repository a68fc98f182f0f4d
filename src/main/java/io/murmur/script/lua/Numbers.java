package io.murmur.script.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts Lua numbers to and from text and integers. The results match those of the C code of Redis on x86-64.
public final class Numbers {
    /// The number of significant digits that `tostring` prints.
    public static final int DIGITS = 14;
    private static final int CONVERSION_STEPS = 80;
    private static final int EXACT_DIGITS_MAX = 18;
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)(e[+-]?\\d++)?");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("[+-]?0x([0-9a-f]++\\.?[0-9a-f]*+|\\.[0-9a-f]++)(p[+-]?\\d++)?");

    private Numbers() {}

    /// Converts to an integer by dropping the fraction. A number that does not fit becomes `Long.MIN_VALUE`.
    public static long toLong(double number) {
        return number < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    /// Converts like [#toLong], but to an unsigned 64-bit integer.
    public static long toUnsigned(double number) {
        return number >= 0x1p63 ? toLong(number - 0x1p63) ^ Long.MIN_VALUE : toLong(number);
    }

    public static double fromUnsigned(long bits) {
        // Halve the number so that it is positive. Keeping the lowest bit makes the rounding correct.
        return bits >= 0 ? (double) bits : 2.0 * (double) ((bits >>> 1) | (bits & 1));
    }

    public static boolean isSpace(int character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }

    /// Returns the part of `text` before the first zero byte, which is the part that a C function sees.
    public static String beforeZero(String text) {
        int zero = text.indexOf(0);
        return zero < 0 ? text : text.substring(0, zero);
    }

    /// Returns the part of `text` that C parses as a number. [String#strip] would remove more kinds of whitespace
    /// than C does.
    public static String trim(String text) {
        String visible = beforeZero(text);
        int from = 0;
        int to = visible.length();
        while (from < to && isSpace(visible.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(visible.charAt(to - 1))) {
            to--;
        }
        return visible.substring(from, to);
    }

    /// Computes `pow` as C does. For the bases 1 and -1, C returns 1 in some cases where [Math#pow] returns NaN.
    public static double power(double base, double exponent) {
        return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
    }

    /// Parses a number, ignoring surrounding whitespace. Returns null if `text` is not a number.
    public static @Nullable Double parse(String text, Budget budget) {
        budget.chargeSteps(2 + text.length() / 4);
        int digits = 0;
        while (digits < text.length() && Character.isDigit(text.charAt(digits))) {
            digits++;
        }
        if (digits == text.length() && digits > 0 && digits <= EXACT_DIGITS_MAX) {
            return (double) Long.parseLong(text);
        }
        budget.chargeSteps(CONVERSION_STEPS + 4L * text.length());
        String normalized = trim(text).toLowerCase(Locale.ROOT);
        if (DECIMAL.matcher(normalized).matches()) {
            return Double.parseDouble(normalized);
        }
        if (HEXADECIMAL.matcher(normalized).matches()) {
            return Double.parseDouble(normalized.contains("p") ? normalized : normalized + "p0");
        }
        return switch (normalized) {
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            case "nan", "+nan", "-nan" -> Double.NaN;
            default -> null;
        };
    }

    /// Formats a number like `%g` in C, with `digits` significant digits.
    public static String formatGeneral(double number, int digits, Budget budget) {
        // Fast path for an integer that has no more digits than the precision.
        if (Math.abs(number) < 0x1p63 && number == Math.rint(number)) {
            budget.chargeSteps(3);
            String whole = Long.toString((long) Math.abs(number));
            if (whole.length() <= digits) {
                return sign(number).isEmpty() ? whole : "-" + whole;
            }
        }
        return format(number, 'g', digits, false, budget);
    }

    /// Formats a number like `%e`, `%f` or `%g` in C.
    ///
    /// @param keepsZeros whether `%g` keeps trailing zeros, as it does with the flag `#`
    public static String format(double number, char style, int precision, boolean keepsZeros, Budget budget) {
        if (!Double.isFinite(number)) {
            return sign(number) + (Double.isNaN(number) ? "nan" : "inf");
        }
        budget.chargeSteps(CONVERSION_STEPS + 4L * precision + (number == 0 ? 0 : Math.abs(Math.getExponent(number))));
        BigDecimal exact = new BigDecimal(Math.abs(number));
        if (style == 'f') {
            return sign(number)
                    + exact.setScale(precision, RoundingMode.HALF_EVEN).toPlainString();
        }
        int digits = style == 'e' ? precision + 1 : Math.max(1, precision);
        BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
        int exponent = rounded.precision() - rounded.scale() - 1;
        // As in C, `%g` uses an exponent only for very small numbers, and for those with more digits than the
        // precision.
        boolean isPlain = style == 'g' && exponent >= -4 && exponent < digits;
        BigDecimal significand = isPlain ? rounded : rounded.scaleByPowerOfTen(-exponent);
        significand = style == 'g' && !keepsZeros
                ? significand.stripTrailingZeros()
                : significand.setScale(digits - 1 - (isPlain ? exponent : 0), RoundingMode.HALF_EVEN);
        String power = (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
        return sign(number) + significand.toPlainString() + (isPlain ? "" : power);
    }

    private static String sign(double number) {
        return Double.doubleToRawLongBits(number) < 0 ? "-" : "";
    }
}
