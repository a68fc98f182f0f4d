package io.murmur.lab;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.stream.DoubleStream;

/// Helper methods that compute and format the numbers in the lab's result.
public final class Figures {

    private Figures() {}

    /// Returns the smallest value such that at least `share` of the values are less than or equal to it.
    public static double quantile(DoubleStream values, double share) {
        double[] sorted = values.sorted().toArray();
        return sorted[Math.clamp((long) Math.ceil(share * sorted.length) - 1, 0, sorted.length - 1)];
    }

    /// Returns `part` as a percentage of `total`, or 0 if `total` is 0.
    static double percent(double part, double total) {
        return total == 0 ? 0 : round(100 * part / total);
    }

    /// Rounds to three decimals. No measurement is more precise than that.
    static double round(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }

    /// Formats a value with one decimal if it is below 10, and otherwise without decimals.
    public static String formatBrief(double value) {
        // Values from 9.95 would round to "10.0".
        return String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%,.0f", value);
    }

    /// Formats a value with up to three decimals and no trailing zeros.
    public static String formatExact(double value) {
        return BigDecimal.valueOf(round(value)).stripTrailingZeros().toPlainString();
    }
}
