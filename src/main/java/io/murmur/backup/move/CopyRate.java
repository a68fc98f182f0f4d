package io.murmur.backup.move;

/// Chooses how many keys a move copies in a second, so that clients stay fast. A pure state machine.
///
/// The rate grows while a probe of the namespace is about as fast as before the copy, and falls when it is not. It
/// starts low, because the nodes have yet to compile the code for the copy. It may fall as low again during a
/// compaction. Its average does not stay below a share of the best rate, so the copy also ends on a cluster that is
/// always busy.
final class CopyRate {

    private static final double RATE_MIN = 250;
    private static final double SHARE_OF_BEST_MIN = 0.25;
    private static final double GROWTH = 1.04;
    private static final double FALL = 0.85;

    /// The weight of the newest interval in the measured rate.
    private static final double SMOOTHING = 0.1;

    /// The same for the average, which covers about half a minute.
    private static final double AVERAGE_SMOOTHING = 0.002;

    /// A probe is slow if it takes this many times as long as before the copy, plus [#MARGIN_MILLIS].
    private static final int SLOWDOWN_MAX = 2;

    private static final double MARGIN_MILLIS = 20;

    private final double slowMillis;
    private double limit = RATE_MIN;
    private double measured;
    private double average;
    private double best;

    /// @param usualMillis the time of a probe before the copy
    CopyRate(double usualMillis) {
        this.slowMillis = SLOWDOWN_MAX * usualMillis + MARGIN_MILLIS;
    }

    double keysPerSecond() {
        return limit;
    }

    /// @param copiedPerSecond the rate of the copy since the last probe
    void onProbe(double millis, double copiedPerSecond) {
        measured += SMOOTHING * (copiedPerSecond - measured);
        average += AVERAGE_SMOOTHING * (copiedPerSecond - average);
        best = Math.max(best, measured);
        // A limit far above the real rate would take too long to have an effect.
        double effective = Math.min(limit, 2 * measured + RATE_MIN);
        double next = millis > slowMillis
                ? effective * Math.max(0.5, Math.pow(FALL, millis / slowMillis))
                : effective * GROWTH;
        double averageMin = best * SHARE_OF_BEST_MIN;
        limit = Math.max(next, Math.max(RATE_MIN, average <= averageMin ? averageMin : 0));
    }
}
