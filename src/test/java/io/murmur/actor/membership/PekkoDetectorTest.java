package io.murmur.actor.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.membership.AccrualDetector;
import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.membership.MembershipLimits;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PekkoDetectorTest {

    private static long timeoutMillis(long interval, long unreachable, int threshold, long... intervals) {
        AccrualDetector detector = PekkoDetector.factory(new MembershipLimits(
                        interval, unreachable, 500, 2, 0, new DetectorSettings(threshold, 100, 200, 4)))
                .get();
        for (int i = 0; i < 200; i++) {
            detector.addInterval(intervals[i % intervals.length]);
        }
        return LongStream.range(0, 2_000_000)
                .filter(millis -> detector.phi(millis) >= threshold)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"250,1500,8", "250,1500,1", "250,1500,30", "250,750,8", "10,100,8", "1000,6000,8", "60000,180000,12"})
    void reachesTheThresholdOnASteadyLinkAtTheConfiguredSilence(long interval, long unreachable, int threshold) {
        assertEquals(
                (double) unreachable,
                (double) timeoutMillis(interval, unreachable, threshold, interval),
                unreachable / 100.0);
    }

    /// Returns the intervals of a link that stalls once after this many regular heartbeats.
    private static long[] stalling(long stallMillis, int regular) {
        return LongStream.rangeClosed(0, regular)
                .map(i -> i == 0 ? stallMillis : 250)
                .toArray();
    }

    @ParameterizedTest
    @ValueSource(longs = {1_600, 2_000, 5_900})
    void learnsFromRepeatedFalseAlarms(long stallMillis) {
        assertTrue(timeoutMillis(250, 1_500, 8, stalling(stallMillis, 32)) > stallMillis);
    }

    @Test
    void outageDoesNotExtendTheTimeout() {
        assertEquals(timeoutMillis(250, 1_500, 8, 250), timeoutMillis(250, 1_500, 8, stalling(6_100, 32)));
    }

    /// The mean rises by 300 ms, and the deviation exceeds its minimum by 200 ms.
    @Test
    void thresholdSetsHowMuchJitterExtendsTheTimeout() {
        assertEquals(1_500 + 300 + 5.23 * 200, (double) timeoutMillis(250, 1_500, 8, 250, 850), 5);
        assertEquals(1_500 + 300 + 1.29 * 200, (double) timeoutMillis(250, 1_500, 1, 250, 850), 5);
    }
}
