package io.murmur.load.report;

import java.util.List;
import java.util.Set;

/// The parameters of the full report.
///
/// @param curves the optional curves. The curves over connections (which finds the peak) and over keys are always
///     measured
/// @param keys the numbers of keys, in ascending order. All other curves use the last number
/// @param warmUpSeconds the warm-up time of each store
/// @param rounds the number of rounds at each step. The page shows their median
/// @param seconds the recorded time of a round
/// @param shares the offered rates, as fractions of the peak
/// @param floods the offered rates for overload, as multiples of the peak
/// @param idleSeconds how long the idle stores are measured, after a pause of half that time
record Plan(
        Set<Curve> curves,
        List<Long> keys,
        double warmUpSeconds,
        int rounds,
        double seconds,
        List<Integer> connections,
        List<Integer> depths,
        List<Double> shares,
        List<Integer> floods,
        List<Integer> valueBytes,
        double idleSeconds) {

    private static final List<Integer> CONNECTIONS = List.of(1, 10, 50, 200, 1_000);
    private static final List<Integer> DEPTHS = List.of(1, 4, 16, 64);

    static Plan full(Set<Curve> curves, List<Long> keys) {
        return new Plan(
                curves,
                keys,
                60,
                3,
                5,
                CONNECTIONS,
                DEPTHS,
                List.of(0.1, 0.25, 0.5, 0.7, 0.8, 0.9, 1.0),
                List.of(1, 2, 4),
                List.of(16, 100, 1_024, 8_192, 65_536),
                60);
    }

    /// Returns a plan that takes about five minutes.
    static Plan quick(Set<Curve> curves, List<Long> keys) {
        return new Plan(
                curves,
                keys,
                4,
                1,
                1,
                CONNECTIONS,
                DEPTHS,
                List.of(0.25, 0.5, 0.75, 1.0),
                List.of(1, 4),
                List.of(16, 1_024, 65_536),
                5);
    }

    /// Returns the size of values for all curves except the curve over sizes.
    int usualValueBytes() {
        return 100;
    }
}
