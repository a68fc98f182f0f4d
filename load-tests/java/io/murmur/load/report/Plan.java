package io.murmur.load.report;

import java.util.List;
import java.util.Set;

/// How much is measured.
///
/// @param curves in addition to those over connections, which show the peak that others refer to, and over keys
/// @param keys numbers of keys, rising; all curves except the one over keys use the last number
/// @param warmUpSeconds of each store
/// @param rounds measured at each step, of which the median is shown
/// @param seconds recorded time of a round
/// @param shares offered rates, as shares of the peak
/// @param floods offered rates, as multiples of the peak
/// @param idleSeconds measured without load, after half as long a pause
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

    /// A plan that takes about five minutes.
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

    /// The size of values for all curves except the one over sizes.
    int usualValueBytes() {
        return 100;
    }
}
