package io.murmur.load.report;

import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Results;
import io.murmur.load.report.Curve.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/// The measurements of all rounds of all curves.
final class Curves {

    /// One round, which the page includes as raw data.
    record Round(Curve curve, Step step, String store, Measurement measurement) {}

    private final Map<Curve, Results<Step>> results = new EnumMap<>(Curve.class);
    private final List<Round> rounds = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    void add(Curve curve, Step step, String store, Measurement measurement) {
        results.computeIfAbsent(curve, _ -> new Results<>()).add(step, store, measurement);
        rounds.add(new Round(curve, step, store, measurement));
    }

    /// @param what a message about a round that failed
    void addFailure(String what) {
        failures.add(what);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    List<Round> rounds() {
        return List.copyOf(rounds);
    }

    private Results<Step> of(Curve curve) {
        return results.getOrDefault(curve, new Results<>());
    }

    /// Returns the highest write throughput that a store reached at any step of these curves.
    double peak(String store, Curve... over) {
        double peak = 0;
        for (Curve curve : over) {
            for (Step step : of(curve).steps()) {
                if (step.readPercent() == Step.WRITES && of(curve).of(step).containsKey(store)) {
                    peak = Math.max(peak, of(curve).median(step, store, Measurement::perSecond));
                }
            }
        }
        return peak;
    }

    /// Returns a store's throughput under the greatest overload, as a fraction of its highest throughput. The
    /// result is empty if overload was not measured.
    OptionalDouble goodputShare(String store) {
        Results<Step> floods = of(Curve.FLOODS);
        return floods.steps().stream()
                .filter(step -> floods.of(step).containsKey(store))
                .max(Comparator.comparingDouble(Step::x))
                .map(step -> OptionalDouble.of(floods.median(step, store, Measurement::perSecond)
                        / peak(store, Curve.CONNECTIONS, Curve.DEPTHS, Curve.FLOODS)))
                .orElse(OptionalDouble.empty());
    }

    /// Returns a chart of the medians of one figure, with a line for each store that reports the figure.
    Chart chart(Curve curve, int readPercent, Figure figure) {
        Map<String, List<Chart.Point>> points = new LinkedHashMap<>();
        for (Step step : of(curve).steps()) {
            of(curve).of(step).forEach((store, measured) -> {
                double value = Measurement.median(measured, round -> figure.of(step, round));
                if (step.readPercent() == readPercent && Double.isFinite(value)) {
                    points.computeIfAbsent(store, _ -> new ArrayList<>()).add(new Chart.Point(step.x(), value));
                }
            });
        }
        List<Chart.Line> lines = points.entrySet().stream()
                .map(entry -> new Chart.Line(entry.getKey(), entry.getKey(), entry.getValue()))
                .toList();
        String kind = readPercent == Step.WRITES ? "writes" : "reads";
        return new Chart(figure.title() + ", " + kind, curve.axis(), figure.axis(), lines);
    }
}
