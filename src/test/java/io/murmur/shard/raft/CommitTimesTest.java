package io.murmur.shard.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class CommitTimesTest {

    private final CommitTimes times = new CommitTimes();

    @Test
    void measuresFollowerThatStaysBehind() {
        for (long now = 1; now <= 1_000; now++) {
            times.addSample(10 * now, Math.max(0, 10 * (now - 41)), now);
        }
        assertEquals(40, times.ageNanosAfter(10 * (1_000 - 41), 1_000));
        assertEquals(0, times.ageNanosAfter(10_000, 1_000));
    }

    @Test
    void keepsAgeOfStoppedFollowerWhenSamplesAreDropped() {
        for (long now = 1; now <= 100_000; now++) {
            times.addSample(now, 0, now);
        }
        assertEquals(99_999, times.ageNanosAfter(0, 100_000));
        assertEquals(0, times.ageNanosAfter(100_000, 100_000));
    }

    @Test
    void doesNotCountIdleTimeAsLag() {
        times.addSample(5, 5, 0);
        times.addSample(6, 5, 1_000);
        assertEquals(1, times.ageNanosAfter(5, 1_001));
    }
}
