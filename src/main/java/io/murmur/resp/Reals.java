package io.murmur.resp;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Parses the floating-point numbers that clients send. NaN is rejected, and negative zero becomes zero.
public final class Reals {
    /// The maximum length of a number as text, which is more than any valid number needs.
    private static final int TEXT_LENGTH_MAX = 400;

    private Reals() {}

    /// Parses a number, which may be infinite.
    ///
    /// @throws CommandError with the message `errorMessage` if the text is not a valid number
    public static double parse(byte[] text, String errorMessage) {
        String number = new String(text, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        double value = switch (number) {
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> parseFinite(number);
        };
        if (Double.isNaN(value)) {
            throw new CommandError(errorMessage);
        }
        // Adding 0.0 turns -0.0 into 0.0.
        return value + 0.0;
    }

    /// Parses a finite number. Returns NaN if the text is not a number, is too large, or is so small that it would be
    /// rounded to 0.
    private static double parseFinite(String number) {
        if (number.length() > TEXT_LENGTH_MAX) {
            return Double.NaN;
        }
        try {
            // BigDecimal also rejects forms that only Java accepts, such as "1d" and hexadecimal numbers.
            boolean isZero = new BigDecimal(number).signum() == 0;
            double value = Double.parseDouble(number);
            return Double.isInfinite(value) || (value == 0 && !isZero) ? Double.NaN : value;
        } catch (NumberFormatException _) {
            return Double.NaN;
        }
    }
}
