package io.murmur.load.report;

import java.util.List;

/// The parameter that changes along a curve while all others stay the same.
enum Curve {
    CONNECTIONS("connections", true),
    DEPTHS("requests in flight on a connection", true),
    LOADS("requests offered per second", false),
    FLOODS("offered load, times the peak", true),
    VALUES("bytes of a value", true),
    KEYS("keys", true);

    /// A point on a curve.
    ///
    /// @param x the value of the parameter: connections, keys, bytes, requests per second
    /// @param readPercent 0 for writes, 100 for reads
    record Step(double x, int readPercent) {

        static final int WRITES = 0;
        static final int READS = 100;

        /// Writes at each point, then reads.
        static List<Step> ofBoth(List<? extends Number> places) {
            return List.of(WRITES, READS).stream()
                    .flatMap(readPercent -> places.stream().map(x -> new Step(x.doubleValue(), readPercent)))
                    .toList();
        }

        static List<Step> ofWrites(List<? extends Number> places) {
            return places.stream().map(x -> new Step(x.doubleValue(), WRITES)).toList();
        }
    }

    private final String unit;
    private final boolean hasSteps;

    Curve(String unit, boolean hasSteps) {
        this.unit = unit;
        this.hasSteps = hasSteps;
    }

    Chart.Axis axis() {
        return new Chart.Axis(unit, hasSteps, hasSteps);
    }
}
