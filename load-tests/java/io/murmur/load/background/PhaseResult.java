package io.murmur.load.background;

import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Tally;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// The result of one measurement.
///
/// @param failed the number of requests that were rejected or got no reply
/// @param cores the number of cores that all processes of the machine kept busy
/// @param fetched the objects that the previously paused node, if any, fetched during the measurement
/// @param scrubbed the rows that scrub read on all nodes during the measurement
record PhaseResult(Kind kind, double p50, double p99, long failed, double cores, long fetched, long scrubbed) {

    static PhaseResult of(Kind kind, Generator.Outcome outcome, double cores, long fetched, long scrubbed) {
        Tally tally = outcome.tally();
        return new PhaseResult(
                kind,
                tally.latencyMillis(50),
                tally.latencyMillis(99),
                tally.refused() + tally.unanswered(),
                cores,
                fetched,
                scrubbed);
    }

    String line() {
        return String.format(
                Locale.ROOT,
                "%-8s p50 %6.2f ms, p99 %7.2f ms, %d failed, %.2f cores busy; %d objects fetched, %d rows scrubbed",
                kind.words(),
                p50,
                p99,
                failed,
                cores,
                fetched,
                scrubbed);
    }

    /// Formats the medians of all turns, and their ratios to the medians without background work.
    static String summary(List<PhaseResult> phases, Kind kind) {
        return String.format(
                Locale.ROOT,
                "%-8s medians: p50 %.2f ms (%.2f times), p99 %.2f ms (%.2f times)",
                kind.words(),
                median(phases, kind, PhaseResult::p50),
                ratio(phases, kind, PhaseResult::p50),
                median(phases, kind, PhaseResult::p99),
                ratio(phases, kind, PhaseResult::p99));
    }

    /// Returns the median for one kind, divided by the median without background work.
    static double ratio(List<PhaseResult> phases, Kind kind, ToDoubleFunction<PhaseResult> figure) {
        return median(phases, kind, figure) / median(phases, Kind.WITHOUT, figure);
    }

    private static double median(List<PhaseResult> phases, Kind kind, ToDoubleFunction<PhaseResult> figure) {
        double[] figures = phases.stream()
                .filter(phase -> phase.kind() == kind)
                .mapToDouble(figure)
                .sorted()
                .toArray();
        int middle = figures.length / 2;
        return figures.length % 2 == 1 ? figures[middle] : (figures[middle - 1] + figures[middle]) / 2;
    }
}
