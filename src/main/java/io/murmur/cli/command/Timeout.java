package io.murmur.cli.command;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses durations such as `500ms`, `2s` and `1m`.
public final class Timeout {

    private static final Pattern DURATION_PATTERN = Pattern.compile("(\\d{1,6})(ms|s|m|min)");
    private static final Duration MAX = Duration.ofMinutes(10);

    private Timeout() {}

    /// Parses a timeout.
    ///
    /// @throws IllegalArgumentException when the text is not a duration, or out of range
    public static Duration parse(String text) {
        Matcher matcher = DURATION_PATTERN.matcher(text);
        if (matcher.matches()) {
            long amount = Long.parseLong(matcher.group(1));
            Duration timeout = switch (matcher.group(2)) {
                case "ms" -> Duration.ofMillis(amount);
                case "s" -> Duration.ofSeconds(amount);
                default -> Duration.ofMinutes(amount);
            };
            if (timeout.isPositive() && timeout.compareTo(MAX) <= 0) {
                return timeout;
            }
        }
        throw new IllegalArgumentException(
                "the timeout is \"" + text + "\"; it must be from 1ms to 10m, with a unit, such as 500ms or 2s");
    }
}
