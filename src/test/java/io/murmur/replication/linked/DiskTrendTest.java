package io.murmur.replication.linked;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/// Tests the estimate of the time until a disk is full.
final class DiskTrendTest {

    private final DiskTrend trend = new DiskTrend();
    private long seconds;

    private void pass(int duration, LongUnaryOperator spareBytesAt) {
        for (int passed = 0; passed < duration; passed++) {
            seconds++;
            trend.record(TimeUnit.SECONDS.toNanos(seconds), spareBytesAt.applyAsLong(seconds));
        }
    }

    @Test
    void extendsTheRecentTrend() {
        pass(10, second -> 1_000_000 - 1_000 * second);
        assertNull(trend.secondsUntilFull(), "it is too early to tell");
        pass(91, second -> 1_000_000 - 1_000 * second);
        assertEquals(899, Objects.requireNonNull(trend.secondsUntilFull()), 0.01);
        pass(700, _ -> 899_000);
        assertNull(trend.secondsUntilFull(), "the disk has stopped filling");
    }
}
