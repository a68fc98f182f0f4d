package io.murmur.server.http.status;

import java.util.List;
import java.util.Locale;

/// Formats sizes, rates, durations and lists as human-readable text. The result does not depend on the locale.
public final class Texts {

    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    private Texts() {}

    /// Formats a size in binary units, such as `1.5 MiB` or `512 KiB`.
    public static String bytes(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.size() - 1) {
            value /= 1024;
            unit++;
        }
        return (unit == 0 || value >= 100 ? whole(value) : tenths(value)) + " " + UNITS.get(unit);
    }

    /// Formats a rate. Only rates between 0 and 10 get a decimal place.
    public static String rate(double perSecond) {
        return perSecond == 0 || perSecond >= 10 ? whole(perSecond) : tenths(perSecond);
    }

    /// Formats a short duration, such as `250 ms` or `1.5 s`.
    public static String seconds(double seconds) {
        return seconds < 1 ? whole(seconds * 1000) + " ms" : tenths(seconds) + " s";
    }

    /// Formats a duration with its two largest units, such as `3 h 20 min`.
    public static String span(double seconds) {
        long whole = Math.round(seconds);
        if (whole < MINUTE) {
            return whole + " s";
        }
        if (whole < HOUR) {
            return whole / MINUTE + " min " + whole % MINUTE + " s";
        }
        return whole < DAY
                ? whole / HOUR + " h " + whole % HOUR / MINUTE + " min"
                : whole / DAY + " d " + whole % DAY / HOUR + " h";
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%.0f", value);
    }

    private static String tenths(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    /// Joins names as in "a, b and c". The list must not be empty.
    public static String and(List<String> names) {
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
