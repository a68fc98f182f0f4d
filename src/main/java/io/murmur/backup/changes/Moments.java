package io.murmur.backup.changes;

import io.murmur.backup.load.KeyNames;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads and writes the time of a restore. A time without a zone is in that of the clock.
public final class Moments {

    private static final String FORMS =
            "Write it as '2027-01-31 14:05', '14:05:30 UTC', 'yesterday 9pm Europe/Berlin', '10 minutes ago',"
                    + " 'latest', or as the field time of the change feed";

    private static final Pattern EPOCH = Pattern.compile("@?([0-9]{10})([0-9]{3})?");
    private static final Pattern AGO =
            Pattern.compile("(?i)((?:[0-9]{1,6} ?[a-z]+ ?)+?) ?ago|-((?:[0-9]{1,6} ?[a-z]+ ?)+)");
    private static final Pattern AMOUNT = Pattern.compile("(?i)([0-9]+) ?([a-z]+)");
    private static final Pattern WRITTEN = Pattern.compile(
            "(?i)(?:(?<year>[0-9]{4})[-/](?<month>[0-9]{1,2})[-/](?<day>[0-9]{1,2})|(?<d>[0-9]{1,2})\\.(?<m>[0-9]{1,2})\\.(?<y>[0-9]{4})|(?<word>today|yesterday))?(?:,?"
                + " |T)?(?:at"
                + " )?(?<hour>[0-9]{1,2})(?::(?<minute>[0-9]{2})(?::(?<second>[0-9]{2})(?:[.,](?<fraction>[0-9]{1,9}))?)?|(?="
                + " ?[ap]m)) ?(?<half>[ap]m\\b)? ?(?<zone>[^ (]+)?(?: ?\\((?<remark>[^)]*)\\))?");
    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS xxx", Locale.ROOT);

    private Moments() {}

    /// Returns a text that [#parse] reads as the same time, such as `2027-01-31 14:05:00.000 +01:00 (Europe/Berlin)`.
    public static String describe(long millis, ZoneId zone) {
        return FORMAT.format(Instant.ofEpochMilli(millis).atZone(zone))
                + (zone instanceof ZoneOffset ? "" : " (" + zone + ")");
    }

    /// Returns the time that a person means, in the zone that they have named.
    ///
    /// @param zoneVariable the variable `TZ`, or null
    public static ZonedDateTime parse(String typed, Clock clock, @Nullable String zoneVariable) throws CommandFailed {
        String text = typed.replaceAll("[\\s\\u00a0\\u202f]+", " ").strip();
        ZonedDateTime now = ZonedDateTime.now(clock);
        Matcher epoch = EPOCH.matcher(text);
        Matcher ago = AGO.matcher(text);
        Matcher written = WRITTEN.matcher(text);
        try {
            if (epoch.matches()) {
                return Instant.ofEpochMilli(
                                Long.parseLong(epoch.group(1) + Objects.requireNonNullElse(epoch.group(2), "000")))
                        .atZone(now.getZone());
            } else if (ago.matches()) {
                return now.minus(durationOf(Objects.requireNonNullElse(ago.group(1), ago.group(2))));
            } else if (written.matches()) {
                return timeOf(written, now, zoneVariable);
            }
            throw new DateTimeException(
                    text.matches(".*[0-9]/[0-9]{1,2}/[0-9]{2,4}.*")
                            ? "the order of its day and month is not clear"
                            : "it is no time of day, and no duration with 'ago'");
        } catch (DateTimeException invalid) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the time '" + KeyNames.maskControlCharacters(typed) + "' cannot be used: " + invalid.getMessage()
                            + ". " + FORMS);
        }
    }

    private static Duration durationOf(String text) {
        Duration sum = Duration.ZERO;
        for (Matcher amount = AMOUNT.matcher(text); amount.find(); ) {
            ChronoUnit unit = switch (amount.group(2).toLowerCase(Locale.ROOT)) {
                case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
                case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
                case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
                case "d", "day", "days" -> ChronoUnit.DAYS;
                default -> throw new DateTimeException("its units must be seconds, minutes, hours or days");
            };
            sum = sum.plus(Long.parseLong(amount.group(1)), unit);
        }
        return sum;
    }

    /// A time of day without a date is its latest occurrence.
    private static ZonedDateTime timeOf(Matcher written, ZonedDateTime localNow, @Nullable String zoneVariable) {
        String remark = written.group("remark");
        String named = written.group("zone") == null ? remark : written.group("zone");
        ZoneRules posixRules = named == null ? PosixZone.rulesOf(zoneVariable) : null;
        ZoneId zone = named == null ? localNow.getZone() : zoneOf(named);
        ZoneRules rules = Objects.requireNonNullElse(posixRules, zone.getRules());
        ZonedDateTime now = localNow.withZoneSameInstant(rules.getOffset(localNow.toInstant()));
        LocalTime time = timeOfDay(written);
        LocalDate date;
        if (written.group("year") != null) {
            date = LocalDate.of(number(written, "year"), number(written, "month"), number(written, "day"));
        } else if (written.group("y") != null) {
            date = LocalDate.of(number(written, "y"), number(written, "m"), number(written, "d"));
        } else {
            String word = written.group("word");
            boolean isYesterday = word == null ? time.isAfter(now.toLocalTime()) : word.equalsIgnoreCase("yesterday");
            date = now.toLocalDate().minusDays(isYesterday ? 1 : 0);
        }
        List<ZoneOffset> offsets = rules.getValidOffsets(date.atTime(time));
        if (offsets.size() != 1) {
            throw new DateTimeException("the clocks of " + (posixRules == null ? zone : "this machine")
                    + (offsets.isEmpty() ? " skipped it" : " showed it twice")
                    + ", so it needs an offset such as +02:00");
        }
        ZonedDateTime result = date.atTime(time).atZone(posixRules == null ? zone : offsets.getFirst());
        // Beside a zone, a remark such as (Central European Time) is common. It must not name a different zone.
        ZoneId remarked = remark == null ? null : findZone(remark);
        if (remarked != null
                && !remarked.getRules().getOffset(result.toInstant()).equals(result.getOffset())) {
            throw new DateTimeException("it has two zones that differ");
        }
        return result;
    }

    private static LocalTime timeOfDay(Matcher written) {
        int hour = number(written, "hour");
        String half = written.group("half");
        if (half != null && (hour < 1 || hour > 12)) {
            throw new DateTimeException("with am or pm, the hour is from 1 to 12");
        }
        String fraction = Objects.requireNonNullElse(written.group("fraction"), "") + "000000000";
        return LocalTime.of(
                half == null ? hour : hour % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0),
                number(written, "minute"),
                number(written, "second"),
                Integer.parseInt(fraction, 0, 9, 10));
    }

    private static ZoneId zoneOf(String name) {
        ZoneId zone = findZone(name);
        if (zone == null) {
            // CST has three meanings, and people write CET in summer too.
            throw new DateTimeException(
                    "its zone must be UTC, an offset such as +02:00, or a name such as Europe/Berlin");
        }
        return zone;
    }

    private static @Nullable ZoneId findZone(String text) {
        String name = text.replace(" ", "");
        if (name.matches("(?i)Z|UTC|GMT|(UTC|GMT)?[-+][0-9:]+")) {
            return ZoneId.of(name.toUpperCase(Locale.ROOT));
        }
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.contains("/") && id.equalsIgnoreCase(name))
                .findFirst()
                .map(ZoneId::of)
                .orElse(null);
    }

    private static int number(Matcher written, String group) {
        return Integer.parseInt(Objects.requireNonNullElse(written.group(group), "0"));
    }
}
