package io.murmur.backup.move;

/// Chooses how many keys a move copies in a second, so that clients stay fast. A pure state machine.
///
/// The rate settles where a probe of the namespace takes a little longer than before the copy. It changes in
/// proportion to the distance from that target. Fixed steps would overshoot once a second, and each time clients would
/// wait for a queue. A slow probe also brakes the copy until the next one, because a garbage collection or a slow
/// sync soon ends.
///
/// The rate starts low, because the nodes have yet to compile the code for the copy. It may fall as low again during a
/// compaction. Its average does not stay below a share of the best rate, so the copy also ends on a cluster that is
/// always busy.
final class CopyRate {

    private static final double RATE_MIN = 250;
    private static final double SHARE_OF_BEST_MIN = 0.25;

    /// A probe changes the rate by this power of the ratio of the target to its time.
    private static final double GAIN = 0.03;

    private static final double RATIO_MIN = 1.0 / 16;
    private static final double RATIO_MAX = 3;

    /// The weight of the newest interval in the measured rate.
    private static final double SMOOTHING = 0.1;

    /// The same for the average, which covers about half a minute.
    private static final double AVERAGE_SMOOTHING = 0.002;

    /// The target is this many times the time of a probe before the copy, plus [#MARGIN_MILLIS].
    private static final double SLOWDOWN = 1.25;

    private static final double MARGIN_MILLIS = 10;

    private final double targetMillis;
    private double settled = RATE_MIN;
    private double limit = RATE_MIN;
    private double measured;
    private double average;
    private double best;

    /// @param usualMillis the time of a probe before the copy
    CopyRate(double usualMillis) {
        this.targetMillis = SLOWDOWN * usualMillis + MARGIN_MILLIS;
    }

    double keysPerSecond() {
        return limit;
    }

    /// @param copiedPerSecond the rate of the copy since the last probe
    void onProbe(double millis, double copiedPerSecond) {
        measured += SMOOTHING * (copiedPerSecond - measured);
        average += AVERAGE_SMOOTHING * (copiedPerSecond - average);
        best = Math.max(best, measured);
        double ratio = Math.clamp(targetMillis / millis, RATIO_MIN, RATIO_MAX);
        // A limit far above the real rate would take too long to have an effect.
        settled = Math.clamp(settled * Math.pow(ratio, GAIN), RATE_MIN, 2 * measured + RATE_MIN);
        double averageMin = best * SHARE_OF_BEST_MIN;
        limit = Math.max(settled * Math.min(1, ratio), Math.max(RATE_MIN, average <= averageMin ? averageMin : 0));
    }
}
