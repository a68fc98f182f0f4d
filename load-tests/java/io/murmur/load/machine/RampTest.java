package io.murmur.load.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RampTest {

    @Test
    void ignoresASingleFastSlice() {
        Ramp ramp = ramp(10, 95, 20, 60, 70, 90, 100, 100, 90, 110);
        assertEquals(100, ramp.finalPerSecond());
        assertEquals(15, ramp.secondsTo(0.9));
        assertEquals(1, ramp.lastGrowth());
    }

    @Test
    void showsThatTheRateStillRises() {
        assertEquals(1.25, ramp(10, 20, 30, 40, 50).lastGrowth());
    }

    /// The first slice ends ten seconds after the start.
    private static Ramp ramp(int... rates) {
        return new Ramp(IntStream.range(0, rates.length)
                .mapToObj(index -> new Ramp.Slice(10 + index, rates[index]))
                .toList());
    }
}
