package io.murmur.lab;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the numeric options of the lab. For invalid input, each method throws an [IllegalArgumentException] whose
/// message says which values are allowed.
public final class Amounts {

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,9}(?:[.,]\\d{1,9})?) ?([a-z%]*)");
    private static final Map<String, Double> BYTES_PER_UNIT =
            Map.of("", 1.0, "b", 1.0, "kb", 1e3, "k", 1024.0, "kib", 1024.0);
    private static final int VALUE_BYTES_MIN = 16;
    private static final int VALUE_BYTES_MAX = 256 << 10;

    private static final Map<String, Double> BITS_PER_UNIT = Map.of("mbit", 1e6, "gbit", 1e9);

    private Amounts() {}

    /// Parses a round-trip time or a jitter, and returns it in milliseconds.
    public static double millis(String text) {
        double millis = text.equals("0") ? 0 : parse(text, Map.of("ms", 1.0, "s", 1e3, "us", 1e-3));
        return require(millis <= Network.ROUND_TRIP_MILLIS_MAX, millis, text, "a time from 0ms to 500ms, such as 20ms");
    }

    /// Parses a percentage. The `%` sign is required, because 0.5 could mean a half or half a percent.
    public static double percent(String text) {
        double percent = text.equals("0") ? 0 : parse(text, Map.of("%", 1.0));
        return require(percent <= 100, percent, text, "a percentage from 0% to 100%, such as 5%");
    }

    public static int valueBytes(String text) {
        double bytes = parse(text, BYTES_PER_UNIT);
        boolean isValid = bytes >= VALUE_BYTES_MIN && bytes <= VALUE_BYTES_MAX;
        return (int) require(isValid, bytes, text, "a size from 16 bytes to 256KiB, such as 100 or 4KiB");
    }

    /// Parses a bandwidth. Units such as `MB` are refused, because they could mean bits or bytes.
    public static long bitsPerSecond(String text) {
        double bits = parse(text.replaceFirst("/s$", ""), BITS_PER_UNIT);
        return Math.round(
                require(bits >= 1e6 && bits <= 1e10, bits, text, "a rate from 1Mbit to 10Gbit, such as 10Mbit"));
    }

    /// Parses the error of a clock. It must stay below the default of `murmur.membership.clock-guard`.
    public static long clockErrorMillis(String text) {
        double millis = parse(text, Map.of("ms", 1.0, "s", 1e3));
        return Math.round(require(
                millis >= 50 && millis <= 450,
                millis,
                text,
                "a time from 50ms to 450ms, such as 300ms. A node whose clock is off by 500ms executes no writes"));
    }

    /// Parses a number followed by one of the units, and multiplies it by the unit's factor. Returns NaN for any
    /// other text.
    private static double parse(String text, Map<String, Double> units) {
        Matcher matcher = AMOUNT.matcher(text.strip().toLowerCase(Locale.ROOT));
        return matcher.matches()
                ? Double.parseDouble(matcher.group(1).replace(',', '.'))
                        // An unknown unit gives NaN, which fails every range check of the callers.
                        * units.getOrDefault(matcher.group(2), Double.NaN)
                : Double.NaN;
    }

    private static double require(boolean isValid, double value, String text, String allowed) {
        if (!isValid) {
            throw new IllegalArgumentException("\"" + text + "\" is not " + allowed);
        }
        return value;
    }
}
