package io.murmur.cluster.membership;

import java.util.Arrays;

/// Estimates the round trip time of one link from samples. Queues, pauses and a cold JVM only ever add to a sample,
/// so the estimate is a minimum:
///
/// - A sample below the estimate replaces it at once.
/// - If all of the last [#WINDOW] samples are above the estimate, and close to each other, the link has become slower.
///   Their minimum replaces the estimate. Samples that are slow because of load vary too much for this rule.
/// - Every [#PERIOD] samples, the minimum of these samples replaces the estimate. This follows the changes that load
///   or jitter hide from the second rule.
final class LinkEstimate {

    /// The number of samples from which the estimate is known. The first ones include opening a connection.
    static final int SAMPLES_MIN = 5;

    static final int WINDOW = 24;
    static final int PERIOD = 240;

    private final int[] recentMicros = new int[WINDOW];
    private long sampleCount;
    private int micros = Integer.MAX_VALUE;
    private int periodMinimum = Integer.MAX_VALUE;

    void add(int sampleMicros) {
        recentMicros[(int) (sampleCount++ % WINDOW)] = sampleMicros;
        micros = Math.min(micros, sampleMicros);
        periodMinimum = Math.min(periodMinimum, sampleMicros);
        if (sampleCount >= WINDOW) {
            followSlowerLink();
        }
        if (sampleCount % PERIOD == 0) {
            micros = periodMinimum;
            periodMinimum = Integer.MAX_VALUE;
        }
    }

    private void followSlowerLink() {
        int[] sorted = recentMicros.clone();
        Arrays.sort(sorted);
        int minimum = sorted[0];
        int spread = sorted[WINDOW * 3 / 4] - minimum;
        if (spread < minimum - micros && spread < minimum / 2) {
            micros = minimum;
            // The earlier samples of this period belong to the faster link.
            periodMinimum = minimum;
        }
    }

    boolean isKnown() {
        return sampleCount >= SAMPLES_MIN;
    }

    /// Returns the estimate. Valid only if [#isKnown] is true.
    int micros() {
        return micros;
    }
}
