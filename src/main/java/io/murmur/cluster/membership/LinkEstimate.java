package io.murmur.cluster.membership;

import java.util.Arrays;

/// Estimates the round trip time of one link from samples. Queues, pauses and a cold JVM only ever add to a sample,
/// so the estimate is a minimum:
///
/// - A sample below the estimate replaces it at once. On a busy machine, both directions of a sample are rarely fast.
///   So the fastest outbound and the fastest inbound trip of the last [#WINDOW] samples also count as a sample.
/// - If all of the last [#WINDOW] samples are above the estimate, and close to each other, the link has become slower.
///   Their minimum replaces the estimate. Samples that are slow because of load vary too much for this rule.
/// - Every [#PERIOD] samples, the minimum of these samples replaces the estimate. This follows the changes that load
///   or jitter hide from the second rule.
final class LinkEstimate {

    /// The number of samples from which the estimate is known. The first ones include opening a connection.
    static final int SAMPLES_MIN = 5;

    static final int WINDOW = 24;
    static final int PERIOD = 240;

    private static final long NANOS_PER_MICRO = 1_000;
    private static final int NOISE_MICROS = 3_000;
    private static final int NOISE_DIVISOR = 8;

    private final int[] recentMicros = new int[WINDOW];
    private final long[] recentInboundNanos = new long[WINDOW];
    private long sampleCount;
    /// The number of consecutive samples well above the estimate. More than a window of them are jitter.
    private long slowSamples;

    private int micros = Integer.MAX_VALUE;
    private int periodMinimum = Integer.MAX_VALUE;

    /// Adds a sample.
    ///
    /// @param inboundNanos the time that the echo took to arrive, plus the unknown offset between the two clocks
    void add(int sampleMicros, long inboundNanos) {
        int index = (int) (sampleCount++ % WINDOW);
        recentMicros[index] = sampleMicros;
        recentInboundNanos[index] = inboundNanos;
        if (sampleCount >= WINDOW) {
            followSlowerLink();
        }
        long fastestTrips = fastestTripsMicros(inboundNanos);
        // A negative sum shows that the offset between the clocks has changed.
        int bestMicros = fastestTrips < 0 ? sampleMicros : (int) fastestTrips;
        micros = Math.min(micros, bestMicros);
        slowSamples = sampleMicros - micros > Math.max(NOISE_MICROS, micros / NOISE_DIVISOR) ? slowSamples + 1 : 0;
        periodMinimum = Math.min(periodMinimum, bestMicros);
        if (sampleCount % PERIOD == 0) {
            micros = periodMinimum;
            periodMinimum = Integer.MAX_VALUE;
        }
    }

    /// Returns the sum of the fastest recent trip in each direction. The offset between the clocks cancels out.
    private long fastestTripsMicros(long latestInboundNanos) {
        long fastestInbound = Long.MAX_VALUE;
        long fastestOutbound = Long.MAX_VALUE;
        for (int i = 0; i < Math.min(sampleCount, WINDOW); i++) {
            long inbound = (recentInboundNanos[i] - latestInboundNanos) / NANOS_PER_MICRO;
            fastestInbound = Math.min(fastestInbound, inbound);
            fastestOutbound = Math.min(fastestOutbound, recentMicros[i] - inbound);
        }
        return fastestInbound + fastestOutbound;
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

    /// Returns whether the estimate is new, or the last sample suggests that the link has become slower.
    boolean needsSamples() {
        return sampleCount < WINDOW || (slowSamples > 0 && slowSamples <= WINDOW);
    }

    boolean isKnown() {
        return sampleCount >= SAMPLES_MIN;
    }

    /// Returns the estimate. Valid only if [#isKnown] is true.
    int micros() {
        return micros;
    }
}
