package io.murmur.backup.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.tool.CommandFailed;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the times that people type for a restore. It is 14:30 on 31 October 2027 in Berlin, whose clocks went back
/// that night.
final class MomentsTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-10-31T13:30:00Z"), ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2027-10-30T12:05:07Z | 2027-10-30T12:05:07Z",
                "2027-10-30T12:05:07.25+0200 | 2027-10-30T10:05:07.250Z",
                "2027-10-30 12:05 | 2027-10-30T10:05:00Z",
                "2027/10/30  12:05 utc | 2027-10-30T12:05:00Z",
                "30.10.2027, 12:05 | 2027-10-30T10:05:00Z",
                "14:05 | 2027-10-31T13:05:00Z",
                "23:50 | 2027-10-30T21:50:00Z",
                "2:05\u202fPM | 2027-10-31T13:05:00Z",
                "yesterday at 9pm america/new_york | 2027-10-31T01:00:00Z",
                "9:00 America/New_York | 2027-10-31T13:00:00Z",
                "today 02:30 +01:00 | 2027-10-31T01:30:00Z",
                "14:05 (UTC +2) | 2027-10-31T12:05:00Z",
                "9:00 (America/New_York) | 2027-10-31T13:00:00Z",
                "12:05 GMT+0100 (Central European Time) | 2027-10-31T11:05:00Z",
                "10 minutes ago | 2027-10-31T13:20:00Z",
                "1h 30m ago | 2027-10-31T12:00:00Z",
                "-90s | 2027-10-31T13:28:30Z",
                "1824989400123 | 2027-10-31T13:30:00.123Z",
                "@1824989400 | 2027-10-31T13:30:00Z"
            })
    void readsTime(String typed, Instant expected) throws CommandFailed {
        ZonedDateTime time = Moments.parse(typed, CLOCK, null);

        assertEquals(expected, time.toInstant());
        assertEquals(
                expected,
                Moments.parse(Moments.describe(expected.toEpochMilli(), time.getZone()), CLOCK, null)
                        .toInstant());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "today 02:30 | showed it twice",
                "2027-03-28 02:30 | skipped it",
                "10/11/2027 12:00 | order of its day and month",
                "14:05 CST | its zone must be",
                "14:05 (Berlin time) | its zone must be",
                "14:05 () | its zone must be",
                "12:05 UTC (Europe/Berlin) | two zones",
                "2027-02-30 10:00 | FEBRUARY 30",
                "25:00 | HourOfDay",
                "13pm | from 1 to 12",
                "2027-10-30 | no time of day",
                "3 weeks ago | its units",
                "'' | no time of day"
            })
    void namesWhatIsWrong(String typed, String cause) {
        String message = String.valueOf(assertThrows(CommandFailed.class, () -> Moments.parse(typed, CLOCK, null))
                .getMessage());

        assertTrue(message.contains(cause), message);
    }

    /// Java reads each of these variables as one fixed offset.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CET-1CEST,M3.5.0,M10.5.0/3 | Europe/Berlin",
                "EST5EDT,M3.2.0,M11.1.0 | America/New_York",
                "ACST-9:30ACDT,M10.1.0,M4.1.0/3 | Australia/Adelaide",
                "<+1030>-10:30<+11>-11,M10.1.0,M4.1.0 | Australia/Lord_Howe"
            })
    void readsSummerTimeFromTheVariable(String variable, ZoneId zone) throws CommandFailed {
        Clock fixed = CLOCK.withZone(ZoneOffset.ofHours(1));
        for (LocalDate day :
                LocalDate.of(2027, 1, 1).datesUntil(LocalDate.of(2028, 1, 1)).toList()) {
            assertEquals(
                    day.atTime(12, 0).atZone(zone).toInstant(),
                    Moments.parse(day + " 12:00", fixed, variable).toInstant());
        }
    }

    @Test
    void needsAZoneIfTheVariableHasUnknownRules() throws CommandFailed {
        String variable = "CET-1CEST,J90,J300";
        assertThrows(CommandFailed.class, () -> Moments.parse("12:00", CLOCK, variable));
        assertEquals(12, Moments.parse("12:00 UTC", CLOCK, variable).getHour());
    }
}
