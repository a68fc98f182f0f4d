package io.murmur.server.redis.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class CountersTest {

    @Test
    void overstatesPercentilesByASixteenthAtMost() {
        for (long nanos = 0; nanos < 1L << 40; nanos += 1 + nanos / 7) {
            DurationHistogram durations = new DurationHistogram();
            durations.record(nanos, 1);
            long shown = durations.percentileNanos(0.5);
            assertTrue(shown >= nanos && shown <= nanos + nanos / 16, nanos + " is shown as " + shown);
        }
    }

    @Test
    void findsRareSlowCall() {
        DurationHistogram durations = new DurationHistogram();
        for (int i = 0; i < 99; i++) {
            durations.record(10, 1);
        }
        durations.record(Long.MAX_VALUE / 2, 1);
        assertEquals(10, durations.percentileNanos(0.99));
        assertEquals((1L << 40) - 1, durations.percentileNanos(0.999));
        assertEquals(100, durations.count());
    }

    @Test
    void limitsNumberOfCustomErrorCodes() {
        ErrorStatistics errors = new ErrorStatistics();
        errors.count("ERR");
        errors.count("a:b\r\n# Server");
        for (int i = 0; i < 1_000; i++) {
            errors.count("CODE" + i);
        }
        errors.count("ERR");
        assertEquals(128, errors.lines().lines().count());
        assertTrue(errors.lines().endsWith("errorstat_ERR:count=2\r\nerrorstat_OTHER:count=875\r\n"), errors::lines);
    }
}
