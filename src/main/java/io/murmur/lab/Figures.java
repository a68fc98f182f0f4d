package io.murmur.lab;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.stream.DoubleStream;

/// Computes and formats figures.
final class Figures {

    private Figures() {}

    /// The smallest value that this share of the values does not exceed.
    static double quantile(DoubleStream values, double share) {
        double[] sorted = values.sorted().toArray();
        return sorted[Math.clamp((long) Math.ceil(share * sorted.length) - 1, 0, sorted.length - 1)];
    }

    /// 0 if there is nothing to count.
    static double percent(double part, double all) {
        return all == 0 ? 0 : round(100 * part / all);
    }

    /// Drops digits that no measurement has.
    static double round(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }

    /// With one decimal below 10, and none from there on.
    static String brief(double value) {
        return String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%,.0f", value);
    }

    /// With all its digits.
    static String exact(double value) {
        return BigDecimal.valueOf(round(value)).stripTrailingZeros().toPlainString();
    }
}
