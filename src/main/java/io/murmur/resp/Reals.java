package io.murmur.resp;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Parses the floating-point numbers that clients send. NaN is rejected, and negative zero becomes zero.
public final class Reals {
    /// The maximum length of a number as text, which is more than any valid number needs.
    private static final int TEXT_LENGTH_MAX = 400;

    /// A double holds every integer with this many digits exactly.
    private static final int EXACT_DIGITS_MAX = 15;

    private Reals() {}

    /// Parses a number, which may be infinite.
    ///
    /// @throws CommandError with the message `errorMessage` if the text is not a valid number
    public static double parse(byte[] text, String errorMessage) {
        return parse(text, false, errorMessage);
    }

    /// Parses the bound of a range, or a timeout. Unlike in [#parse(byte[], String)], a number that is too large for a
    /// double counts as infinite.
    public static double parseLimit(byte[] text, String errorMessage) {
        return parse(text, true, errorMessage);
    }

    private static double parse(byte[] text, boolean mayOverflow, String errorMessage) {
        double value = parseShortDecimal(text);
        if (Double.isNaN(value)) {
            value = parseAnyForm(new String(text, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT), mayOverflow);
        }
        if (Double.isNaN(value)) {
            throw new CommandError(errorMessage);
        }
        // Adding 0.0 turns -0.0 into 0.0.
        return value + 0.0;
    }

    /// Parses the usual form of a score, such as `-12.5`. Returns NaN for any other text.
    private static double parseShortDecimal(byte[] text) {
        boolean isNegative = text.length > 0 && text[0] == '-';
        long digits = 0;
        int digitCount = 0;
        // The divisor is 0 until the decimal point has been read.
        long divisor = 0;
        for (int at = isNegative ? 1 : 0; at < text.length; at++) {
            if (text[at] >= '0' && text[at] <= '9' && digitCount < EXACT_DIGITS_MAX) {
                digits = digits * 10 + text[at] - '0';
                digitCount++;
                divisor *= 10;
            } else if (text[at] == '.' && divisor == 0) {
                divisor = 1;
            } else {
                return Double.NaN;
            }
        }
        // Both operands are exact, so the quotient is rounded correctly (Clinger, 1990).
        return digitCount == 0 ? Double.NaN : (double) (isNegative ? -digits : digits) / (double) Math.max(1, divisor);
    }

    private static double parseAnyForm(String number, boolean mayOverflow) {
        return switch (number) {
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> parseDigits(number, mayOverflow);
        };
    }

    /// Returns NaN if the text is not a number, is so small that it would be rounded to 0, or is too large and
    /// `mayOverflow` is false.
    private static double parseDigits(String number, boolean mayOverflow) {
        if (number.length() > TEXT_LENGTH_MAX) {
            return Double.NaN;
        }
        try {
            // BigDecimal also rejects forms that only Java accepts, such as "1d" and hexadecimal numbers.
            boolean isZero = new BigDecimal(number).signum() == 0;
            double value = Double.parseDouble(number);
            return (Double.isInfinite(value) && !mayOverflow) || (value == 0 && !isZero) ? Double.NaN : value;
        } catch (NumberFormatException _) {
            return Double.NaN;
        }
    }
}
