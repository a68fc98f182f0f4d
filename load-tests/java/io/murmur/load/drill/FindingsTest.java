package io.murmur.load.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.history.Event;
import io.murmur.load.history.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Checks that [Findings] detects each kind of violation.
final class FindingsTest {

    private static final long MILLI = 1_000_000;

    private final Findings findings = new Findings();

    @Test
    void acceptsErrorsThatClientsHaveToExpect() {
        findings.errors("step", Map.of("TRYAGAIN", 3, "no answer", 1));
        assertTrue(findings.allKept());
    }

    @Test
    void detectsOtherErrors() {
        findings.errors("step", Map.of("ERR", 1));
        assertFalse(findings.allKept());
    }

    @Test
    void detectsClientsThatWaitTooLong() {
        Service service = new Service("step", List.of(), 0, 100 * MILLI);
        List<Event> history = List.of(event(Event.Kind.SET, 1, 30), event(Event.Kind.SET, 2, 70));
        findings.gaps(service, 1, history, 50);
        assertTrue(findings.allKept());
        findings.gaps(service, 1, history, 35);
        assertFalse(findings.allKept());
    }

    @Test
    void detectsLostWrites() {
        findings.history("keys", List.of(event(Event.Kind.SET, 1, 10), event(Event.Kind.READ, 1, 20)));
        assertTrue(findings.allKept());
        findings.history("keys", List.of(event(Event.Kind.SET, 1, 10), event(Event.Kind.READ, Event.NOTHING, 20)));
        assertFalse(findings.allKept());
        assertTrue(findings.report().getLast().contains("1 faults"));
    }

    @Test
    void detectsThatNothingWasWritten() {
        findings.history("keys", List.of());
        assertEquals(
                "BROKEN: no write was acknowledged: nothing was tested",
                findings.report().get(1));
    }

    @Test
    void exitsWithZeroOnlyIfEverythingWasShownAndHeld() {
        assertEquals(0, findings.exitCode());
        findings.notShown("flapping");
        assertEquals(3, findings.exitCode());
        assertEquals(List.of("NOT SHOWN: flapping", "0 faults: INCOMPLETE"), findings.report());
        findings.fault("a write is lost");
        assertEquals(1, findings.exitCode());
    }

    private static Event event(Event.Kind kind, long value, long endMillis) {
        return new Event(kind, 1, value, (endMillis - 5) * MILLI, endMillis * MILLI, Event.Outcome.ACKNOWLEDGED, 0);
    }
}
