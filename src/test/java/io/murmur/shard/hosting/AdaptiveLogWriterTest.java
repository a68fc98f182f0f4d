package io.murmur.shard.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

final class AdaptiveLogWriterTest {

    private static final long FAST_MICROS = 130;
    private static final long SLOW_MICROS = 2_000;

    private long nanos;
    private int endings;
    private final AdaptiveLogWriter writer = new AdaptiveLogWriter(Runnable::run, () -> nanos);

    @Test
    void followsTheSpeedOfTheDisk() {
        assertEquals(5, handedOver(100, FAST_MICROS));
        assertEquals(96, handedOver(100, SLOW_MICROS));
        assertEquals(5, handedOver(100, FAST_MICROS));
    }

    @Test
    void ignoresOccasionalSlowWritesButNotAStall() {
        handedOver(100, FAST_MICROS);
        for (int i = 0; i < 100; i++) {
            assertEquals(0, handedOver(1, 5 * SLOW_MICROS) + handedOver(2, FAST_MICROS));
        }

        handedOver(1, 50_000);

        assertEquals(1, handedOver(1, FAST_MICROS));
    }

    @Test
    void reportsTheEndOfAWriteThatThrows() {
        assertThrows(
                IllegalStateException.class,
                () -> writer.start(
                        () -> {
                            throw new IllegalStateException();
                        },
                        () -> endings++));

        assertEquals(1, endings);
    }

    /// Runs writes of the given duration, and returns how many of them went to the other thread.
    private int handedOver(int writes, long micros) {
        endings = 0;
        int count = 0;
        for (int i = 0; i < writes; i++) {
            count += writer.start(() -> nanos += 1_000 * micros, () -> endings++) ? 0 : 1;
        }
        assertEquals(count, endings);
        return count;
    }
}
