package io.murmur.load.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class PaceTest {

    private static final long BEGIN = 1_000;
    private static final long END = BEGIN + 1_000_000_000;

    private final Pace.Open open = new Pace.Open(BEGIN, 10);

    /// Requests with a late reply must count, so that their latency is reported.
    @Test
    void openLoopCountsAllRequestsDueBeforeEnd() {
        assertTrue(open.hasOverdue(END));
        assertEquals(BEGIN, open.countedNanos(open.take(END), END + 5));
    }

    /// Otherwise replies that arrive after the end would count towards the throughput of the recorded time.
    @Test
    void floodCountsRequestsByTimeOfAnswer() {
        Pace flood = new Pace.Flood(open);
        assertFalse(flood.hasOverdue(END));
        assertEquals(BEGIN, flood.take(END));
        assertEquals(BEGIN + 100_000_000, flood.dueNanos(END));
        assertEquals(END + 5, flood.countedNanos(BEGIN, END + 5));
    }
}
