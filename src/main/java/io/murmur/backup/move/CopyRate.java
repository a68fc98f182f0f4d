package io.murmur.backup.move;

import java.util.Arrays;

/// Chooses how many keys a move copies in a second, so that clients stay fast. A pure state machine.
///
/// The rate settles where a probe of the namespace takes a little longer than usual. It changes in proportion to the
/// distance from that target. Fixed steps would overshoot once a second, and each time clients would wait for a queue.
/// Each very slow probe also brakes the copy further, and a fast one releases the brake, because a garbage collection
/// or a slow sync soon ends. A braked copy does not raise its rate: its probes may be fast only because of the brake.
///
/// The usual time is the lowest median of a series of probes. The first series comes before the copy, but the nodes
/// are then often still busy with the preparation. The usual time rises slowly while the copy almost stands still,
/// because one quiet moment would otherwise slow the rest of the move.
///
/// The rate starts low, because the nodes have yet to compile the code for the copy. It may fall as low again during a
/// compaction. Its average does not stay below a share of the best rate, so the copy also ends on a cluster that is
/// always busy.
final class CopyRate {

    static final int SERIES_PROBES = 15;

    private static final double RATE_MIN = 250;
    private static final double SHARE_OF_BEST_MIN = 0.25;

    /// Up to this rate, the probes show how fast the cluster is without the copy.
    private static final double HARMLESS_RATE_MAX = 1_000;

    /// A probe changes the rate by this power of the ratio of the target to its time.
    private static final double GAIN = 0.03;

    private static final double RATIO_MIN = 1.0 / 16;
    private static final double RATIO_MAX = 3;

    /// A probe brakes the copy if it takes more than this many times the target.
    private static final double BRAKING_SLOWDOWN = 2;

    /// The weight of the newest interval in the measured rate.
    private static final double SMOOTHING = 0.1;

    /// The same for the sustained rate, of which the best counts. Buffers allow much higher rates for a moment.
    private static final double SUSTAINED_SMOOTHING = 0.005;

    /// The same for the average, which covers about half a minute.
    private static final double AVERAGE_SMOOTHING = 0.002;

    /// The target is this many times the usual time, plus [#MARGIN_MILLIS].
    private static final double SLOWDOWN = 1.25;

    /// A smaller margin delays clients less, but prolongs the move.
    private static final double MARGIN_MILLIS = 20;

    /// The weight of a series that raises the usual time. It takes minutes to follow, which outlasts a compaction.
    private static final double RISE_SMOOTHING = 0.01;

    private final double[] series = new double[SERIES_PROBES];
    private int probes;
    private double usualMillis;
    private double settled = RATE_MIN;
    private double limit = RATE_MIN;
    private double measured;
    private double sustained;
    private double average;
    private double best;

    /// @param usualMillis the time of a probe before the copy
    CopyRate(double usualMillis) {
        this.usualMillis = usualMillis;
    }

    /// Sorts the times, and returns their median.
    static double medianOf(double[] millis) {
        Arrays.sort(millis);
        return millis[millis.length / 2];
    }

    double keysPerSecond() {
        return limit;
    }

    /// @param copiedPerSecond the rate of the copy since the last probe
    void onProbe(double millis, double copiedPerSecond) {
        updateUsualTime(millis);
        measured += SMOOTHING * (copiedPerSecond - measured);
        sustained += SUSTAINED_SMOOTHING * (copiedPerSecond - sustained);
        average += AVERAGE_SMOOTHING * (copiedPerSecond - average);
        best = Math.max(best, sustained);
        double ratio = Math.clamp((SLOWDOWN * usualMillis + MARGIN_MILLIS) / millis, RATIO_MIN, RATIO_MAX);
        double step = Math.pow(limit < settled ? Math.min(1, ratio) : ratio, GAIN);
        // A limit far above the real rate would take too long to have an effect.
        settled = Math.clamp(settled * step, RATE_MIN, 2 * measured + RATE_MIN);
        double averageMin = best * SHARE_OF_BEST_MIN;
        double braked = Math.min(settled, Math.min(settled, limit) * BRAKING_SLOWDOWN * ratio);
        limit = Math.max(braked, Math.max(RATE_MIN, average <= averageMin ? averageMin : 0));
    }

    private void updateUsualTime(double millis) {
        series[probes++] = millis;
        if (probes == SERIES_PROBES) {
            probes = 0;
            double median = medianOf(series);
            double rise = limit > HARMLESS_RATE_MAX ? 0 : RISE_SMOOTHING * (median - usualMillis);
            usualMillis = Math.min(usualMillis + rise, median);
        }
    }
}
