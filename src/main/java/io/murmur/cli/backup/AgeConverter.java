package io.murmur.cli.backup;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads the age in `--keep-for`, such as `14d` or `36h`. It needs a unit, and rejects `m`, which some would take for
/// months.
final class AgeConverter implements ITypeConverter<Duration> {

    private static final Pattern AGE =
            Pattern.compile("([1-9][0-9]{0,5}) ?(s|seconds?|min|minutes?|h|hours?|d|days?|w|weeks?)");

    @Override
    public Duration convert(String text) {
        Matcher age = AGE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!age.matches()) {
            throw new TypeConversionException("it must be a number with the unit s, min, h, d or w, such as 14d");
        }
        long amount = Long.parseLong(age.group(1));
        return switch (age.group(2).charAt(0)) {
            case 's' -> Duration.ofSeconds(amount);
            case 'm' -> Duration.ofMinutes(amount);
            case 'h' -> Duration.ofHours(amount);
            case 'd' -> Duration.ofDays(amount);
            default -> Duration.ofDays(7 * amount);
        };
    }
}
