package io.murmur.server.http.status;

import java.util.List;
import java.util.Locale;

/// Formats sizes, rates, durations and lists as human-readable text. The result does not depend on the locale.
public final class Texts {

    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 60 * SECONDS_PER_MINUTE;
    private static final long SECONDS_PER_DAY = 24 * SECONDS_PER_HOUR;

    private Texts() {}

    /// Formats a size in binary units, such as `1.5 MiB` or `512 KiB`.
    public static String bytes(long bytes) {
        double value = bytes;
        int unitIndex = 0;
        while (value >= 1024 && unitIndex < UNITS.size() - 1) {
            value /= 1024;
            unitIndex++;
        }
        return (unitIndex == 0 || value >= 100 ? whole(value) : withOneDecimal(value)) + " " + UNITS.get(unitIndex);
    }

    /// Formats a rate. Only rates between 0 and 10 get a decimal place.
    public static String rate(double perSecond) {
        return perSecond == 0 || perSecond >= 10 ? whole(perSecond) : withOneDecimal(perSecond);
    }

    /// Formats a short duration, such as `250 ms` or `1.5 s`.
    public static String seconds(double seconds) {
        return seconds < 1 ? whole(seconds * 1000) + " ms" : withOneDecimal(seconds) + " s";
    }

    /// Formats a network latency in milliseconds, such as `0.4 ms` or `49 ms`.
    public static String latency(double seconds) {
        return rate(seconds * 1000) + " ms";
    }

    /// Formats a duration with its two largest units, such as `3 h 20 min`.
    public static String duration(double seconds) {
        long whole = Math.round(seconds);
        if (whole < SECONDS_PER_MINUTE) {
            return whole + " s";
        }
        if (whole < SECONDS_PER_HOUR) {
            return whole / SECONDS_PER_MINUTE + " min " + whole % SECONDS_PER_MINUTE + " s";
        }
        return whole < SECONDS_PER_DAY
                ? whole / SECONDS_PER_HOUR + " h " + whole % SECONDS_PER_HOUR / SECONDS_PER_MINUTE + " min"
                : whole / SECONDS_PER_DAY + " d " + whole % SECONDS_PER_DAY / SECONDS_PER_HOUR + " h";
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%.0f", value);
    }

    private static String withOneDecimal(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    /// Joins names as in "a, b and c". The list must not be empty.
    public static String joinWithAnd(List<String> names) {
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
