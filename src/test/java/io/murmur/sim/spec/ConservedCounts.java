package io.murmur.sim.spec;

import org.jspecify.annotations.Nullable;

/// G13: what the drains of a key took, plus what is left, is what was counted. An increment that got `UNKNOWN` counts
/// at most once. Each drain must have seen the previous one, and nothing expires.
///
/// Each increment is another power of four, so the digits of a total show how often each was counted.
final class ConservedCounts {
    /// The number of increments whose sum a score holds exactly.
    static final int INCREMENTS_MAX = 24;

    private static final int DIGIT_BITS = 2;
    private static final int DIGIT_MASK = 3;

    private long acknowledged;
    private long unknown;
    private long total;
    private boolean isTotalComplete = true;

    static long amountOf(int increment) {
        return 1L << (DIGIT_BITS * increment);
    }

    void acknowledge(long amount) {
        acknowledged |= amount;
    }

    void noteUnknown(long amount) {
        unknown |= amount;
    }

    /// Adds what a drain took, or what is left at the end.
    void add(View view) {
        total += view.entries().values().stream().mapToLong(Long::parseLong).sum();
    }

    /// Records a drain that may have taken something, but whose reply was lost.
    void noteUnknownDrain() {
        isTotalComplete = false;
    }

    @Nullable
    Mismatch check() {
        for (int increment = 0; increment <= INCREMENTS_MAX; increment++) {
            long amount = amountOf(increment);
            long times = (total / amount) & DIGIT_MASK;
            if (times > (((acknowledged | unknown) & amount) == 0 ? 0 : 1)) {
                return new Mismatch("increment counts too often", amount + " not " + times + " times in " + total);
            } else if (times == 0 && (acknowledged & amount) != 0 && isTotalComplete) {
                return new Mismatch("increment is lost", amount + " in " + total);
            }
        }
        return null;
    }
}
