package io.murmur.config;

import java.util.List;

/// Formats sizes and durations as they are written in a configuration.
final class Units {

    private record Unit(String singular, String plural, long factor) {
        Unit(String symbol, long factor) {
            this(symbol, symbol, factor);
        }
    }

    private static final List<Unit> SIZES =
            List.of(new Unit("GiB", 1L << 30), new Unit("MiB", 1L << 20), new Unit("KiB", 1L << 10), new Unit("B", 1));
    private static final List<Unit> DURATIONS = List.of(
            new Unit("day", "days", 86_400_000),
            new Unit("hour", "hours", 3_600_000),
            new Unit("minute", "minutes", 60_000),
            new Unit("s", 1_000),
            new Unit("ms", 1));

    private Units() {}

    static String size(long bytes) {
        return format(SIZES, bytes);
    }

    static String duration(long millis) {
        return format(DURATIONS, millis);
    }

    /// Formats a value in the largest unit that represents it exactly.
    private static String format(List<Unit> units, long value) {
        Unit largestUnit = units.stream()
                // Every unit divides 0, so 0 is excluded here and gets the smallest unit.
                .filter(unit -> value != 0 && value % unit.factor == 0)
                .findFirst()
                .orElse(units.getLast());
        long count = value / largestUnit.factor;
        return count + " " + (count == 1 ? largestUnit.singular : largestUnit.plural);
    }
}
