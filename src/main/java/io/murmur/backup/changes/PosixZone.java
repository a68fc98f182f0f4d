package io.murmur.backup.changes;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a variable `TZ` with rules for summer time, such as `CET-1CEST,M3.5.0,M10.5.0/3`. Java takes such a zone for
/// one fixed offset, so that a time of another season would be off by an hour.
final class PosixZone {

    private static final String NAME = "(?:<[^>]+>|[A-Za-z]{3,})";
    private static final String OFFSET = "([-+]?[0-9]{1,2}(?::[0-9]{2})?)";
    private static final String CHANGE = ",M([0-9]{1,2})\\.([1-5])\\.([0-6])(?:/([0-9]{1,2})(?::([0-9]{2}))?)?";
    private static final Pattern WITH_SUMMER_TIME = Pattern.compile(NAME + OFFSET + NAME + ".*");
    private static final Pattern WITH_RULES = Pattern.compile(NAME + OFFSET + NAME + OFFSET + "?" + CHANGE + CHANGE);

    private PosixZone() {}

    /// Returns the rules, or null if Java reads the variable correctly.
    ///
    /// @throws DateTimeException if the zone has summer time, but its rules have another form
    static @Nullable ZoneRules rulesOf(@Nullable String variable) {
        if (variable == null
                || !WITH_SUMMER_TIME.matcher(variable).matches()
                || ZoneId.getAvailableZoneIds().contains(variable)) {
            return null;
        }
        Matcher zone = WITH_RULES.matcher(variable);
        if (!zone.matches()) {
            throw new DateTimeException("the summer time in the variable TZ cannot be read, so it needs a zone");
        }
        ZoneOffset winter = offsetOf(zone.group(1));
        ZoneOffset summer = zone.group(2) == null
                ? ZoneOffset.ofTotalSeconds(winter.getTotalSeconds() + 3_600)
                : offsetOf(zone.group(2));
        List<ZoneOffsetTransitionRule> yearly = Stream.of(
                        changeAt(zone, 3, winter, winter, summer), changeAt(zone, 8, winter, summer, winter))
                .sorted(Comparator.comparing(ZoneOffsetTransitionRule::getMonth))
                .toList();
        // The yearly rules apply only after the last explicit transition.
        ZoneOffsetTransition first = yearly.getLast().createTransition(1970);
        return ZoneRules.of(winter, first.getOffsetBefore(), List.of(), List.of(first), yearly);
    }

    /// POSIX counts the hours west of Greenwich.
    private static ZoneOffset offsetOf(String text) {
        String[] parts = text.split(":", -1);
        int minutes = Math.abs(Integer.parseInt(parts[0])) * 60 + (parts.length > 1 ? Integer.parseInt(parts[1]) : 0);
        return ZoneOffset.ofTotalSeconds(minutes * (text.startsWith("-") ? 60 : -60));
    }

    /// Reads the month, the week, the weekday, the hour and the minute, from the group `first` on. Week 5 is the last.
    private static ZoneOffsetTransitionRule changeAt(
            Matcher zone, int first, ZoneOffset standard, ZoneOffset before, ZoneOffset after) {
        int week = number(zone, first + 1, 0);
        int hour = number(zone, first + 3, 2);
        return ZoneOffsetTransitionRule.of(
                Month.of(number(zone, first, 0)),
                week == 5 ? -1 : 7 * week - 6,
                DayOfWeek.SUNDAY.plus(number(zone, first + 2, 0)),
                hour == 24 ? LocalTime.MIDNIGHT : LocalTime.of(hour, number(zone, first + 4, 0)),
                hour == 24,
                ZoneOffsetTransitionRule.TimeDefinition.WALL,
                standard,
                before,
                after);
    }

    private static int number(Matcher zone, int group, int otherwise) {
        return zone.group(group) == null ? otherwise : Integer.parseInt(zone.group(group));
    }
}
