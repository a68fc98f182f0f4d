package io.murmur.load.machine;

import java.util.List;
import java.util.stream.IntStream;

/// The rates of a cluster from its start.
///
/// The final rate is the mean of the last fifth of the slices. The cluster has reached a share of it at the end of the
/// first slice from which three slices in a row have that share on average.
record Ramp(List<Slice> slices) {

    static final int SLICES_MIN = 5;

    private static final int SMOOTHING = 3;

    /// A short round of load.
    ///
    /// @param endSeconds the time from the start of the processes to the end of the round
    record Slice(double endSeconds, double perSecond) {}

    double finalPerSecond() {
        return mean(slices.size() - fifth(), slices.size());
    }

    /// Returns the final rate as a multiple of the rate in the fifth before. Well above 1, the run was too short.
    double lastGrowth() {
        return finalPerSecond() / mean(slices.size() - 2 * fifth(), slices.size() - fifth());
    }

    double secondsTo(double share) {
        int first = IntStream.range(0, slices.size())
                .filter(index -> mean(index, Math.min(slices.size(), index + SMOOTHING)) >= share * finalPerSecond())
                .findFirst()
                .orElse(slices.size() - 1);
        return slices.get(first).endSeconds();
    }

    private int fifth() {
        return slices.size() / SLICES_MIN;
    }

    private double mean(int from, int until) {
        return slices.subList(from, until).stream()
                .mapToDouble(Slice::perSecond)
                .average()
                .orElse(Double.NaN);
    }
}
