package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.history.Event;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Checks that [Latency] detects clients that are slowed down or not served at all.
final class LatencyTest {

    private static final long MILLI = 1_000_000;

    /// Operations that all begin at time 0, and take 1 to 200 ms.
    private final List<Event> events = LongStream.rangeClosed(1, 200)
            .mapToObj(millis -> new Event(Event.Kind.SET, 1, millis, 0, millis * MILLI, Event.Outcome.ACKNOWLEDGED, 0))
            .toList();

    @Test
    void countsOperationsThatWereInFlight() {
        assertEquals(new Latency(200, 100, 198, 200), Latency.of(events, 0, MILLI));
        assertEquals(new Latency(100, 150, 199, 200), Latency.of(events, 101 * MILLI, 102 * MILLI));
    }

    @Test
    void detectsSlowOperations() {
        Latency during = Latency.of(events, 0, MILLI);
        assertTrue(during.isWithin(2, new Latency(1, 99, 99, 99)));
        assertFalse(during.isWithin(2, new Latency(1, 98, 98, 98)));
    }

    @Test
    void detectsThatNoClientWasServed() {
        assertFalse(Latency.of(List.of(), 0, MILLI).isWithin(2, Latency.of(events, 0, MILLI)));
    }
}
