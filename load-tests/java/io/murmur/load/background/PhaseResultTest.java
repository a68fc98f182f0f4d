package io.murmur.load.background;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class PhaseResultTest {

    private static PhaseResult phase(Kind kind, double p99) {
        return new PhaseResult(kind, p99 / 4, p99, 0, 1, 0, 0);
    }

    private static final List<PhaseResult> PHASES = List.of(
            phase(Kind.WITHOUT, 10),
            phase(Kind.WITH, 12),
            phase(Kind.WITH, 99),
            phase(Kind.WITHOUT, 8),
            phase(Kind.WITHOUT, 50),
            phase(Kind.WITH, 11));

    @Test
    void comparesMediansOfAllTurns() {
        assertEquals(1.2, PhaseResult.ratio(PHASES, Kind.WITH, PhaseResult::p99), 1e-9);
        assertEquals(
                "with     medians: p50 3.00 ms (1.20 times), p99 12.00 ms (1.20 times)",
                PhaseResult.summary(PHASES, Kind.WITH));
    }

    @Test
    void medianOfTwoTurnsIsTheirMean() {
        List<PhaseResult> two = List.of(phase(Kind.WITHOUT, 10), phase(Kind.WITH, 12), phase(Kind.WITH, 18));
        assertEquals(1.5, PhaseResult.ratio(two, Kind.WITH, PhaseResult::p99), 1e-9);
    }
}
