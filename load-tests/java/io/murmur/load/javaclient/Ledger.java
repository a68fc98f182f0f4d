package io.murmur.load.javaclient;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Records the outcome that a client reported for each increment, and compares the outcomes with the counters.
/// Thread-safe.
///
/// Each increment adds 1 to its own octal digit, in a counter that it shares with 19 other increments. The final
/// value therefore shows how often each increment was applied, and a lost increment cannot hide a duplicate.
final class Ledger {

    private static final int DIGIT_BITS = 3;
    private static final int DIGITS = 20;

    /// The number of counters in use at a time. It is small, so that concurrent increments often hit the same
    /// counter.
    private static final int COUNTERS_AT_ONCE = 8;

    /// The outcome that the client reported for an increment.
    enum Outcome {
        ACKNOWLEDGED,
        NOT_EXECUTED,
        UNKNOWN
    }

    /// The number of increments in each category.
    ///
    /// @param twice the increments that were applied more than once, whatever the client reported
    /// @param lost the increments that were acknowledged, but not applied
    /// @param phantom the increments that were applied, but were reported as not executed or were never sent
    record Verdict(int acknowledged, int notExecuted, int unknown, int twice, int lost, int phantom) {

        boolean isExact() {
            return twice == 0 && lost == 0 && phantom == 0;
        }

        int errors() {
            return notExecuted + unknown;
        }
    }

    private final List<Outcome> told = new ArrayList<>();

    /// Returns the number of a new increment.
    synchronized int begin() {
        told.add(Outcome.UNKNOWN);
        return told.size() - 1;
    }

    synchronized void end(int increment, Outcome outcome) {
        told.set(increment, outcome);
    }

    synchronized int size() {
        return told.size();
    }

    static int counterOf(int increment) {
        return increment / (COUNTERS_AT_ONCE * DIGITS) * COUNTERS_AT_ONCE + increment % COUNTERS_AT_ONCE;
    }

    static long amountOf(int increment) {
        return 1L << (DIGIT_BITS * (increment / COUNTERS_AT_ONCE % DIGITS));
    }

    /// Returns the number of counters that [#judge] needs.
    int counters() {
        return Math.ceilDiv(size(), COUNTERS_AT_ONCE * DIGITS) * COUNTERS_AT_ONCE;
    }

    /// @param values the final value of each counter
    synchronized Verdict judge(long[] values) {
        int twice = 0;
        int lost = 0;
        int phantom = 0;
        for (int increment = 0; increment < counters() * DIGITS; increment++) {
            long applied = values[counterOf(increment)] / amountOf(increment) % (1 << DIGIT_BITS);
            Outcome outcome = increment < told.size() ? told.get(increment) : Outcome.NOT_EXECUTED;
            twice += applied > 1 ? 1 : 0;
            lost += applied < 1 && outcome == Outcome.ACKNOWLEDGED ? 1 : 0;
            phantom += applied > 0 && outcome == Outcome.NOT_EXECUTED ? 1 : 0;
        }
        return new Verdict(
                Collections.frequency(told, Outcome.ACKNOWLEDGED),
                Collections.frequency(told, Outcome.NOT_EXECUTED),
                Collections.frequency(told, Outcome.UNKNOWN),
                twice,
                lost,
                phantom);
    }
}
