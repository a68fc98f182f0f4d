package io.murmur.load.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SamplesTest {

    private static final long MILLI = 1_000_000;

    private final Samples samples = new Samples();

    @Test
    void countsALateReplyInThePeriodOfItsRequest() {
        for (int number = 0; number < 200; number++) {
            samples.add(number, number + (number + 1) * MILLI, "");
        }
        Samples.Seen seen = samples.in(List.of(new Window(0, 50), new Window(50, 100)));
        assertEquals(new Samples.Seen(100, 50, 99, 100, ""), seen);
        assertTrue(seen.isWithin(99));
        assertEquals(9, samples.countFasterThan(60, List.of(new Window(50, 100))));
        assertEquals("MISSED", seen.verdict(98));
    }

    @Test
    void hasNoResultWithAnErrorOrWithoutRequests() {
        samples.add(0, 1, "");
        samples.add(1, 2, "OVERLOADED");
        assertTrue(samples.in(List.of(new Window(0, 1))).isWithin(1));
        assertFalse(samples.in(List.of(new Window(0, 2))).isWithin(1));
        assertFalse(samples.in(List.of(new Window(2, 3))).isWithin(1));
    }
}
