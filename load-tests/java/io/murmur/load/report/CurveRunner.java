package io.murmur.load.report;

import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Scenario;
import io.murmur.load.bench.Turns;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.report.Curve.Step;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// Measures all curves, one after another. The stores take turns at each step.
///
/// The curve over the number of keys comes first, because a store with a million keys cannot go back to ten thousand.
/// The curves over connections and over pipeline depth find each store's peak throughput. Offered loads are fractions
/// and multiples of that peak.
final class CurveRunner {

    private static final int THREADS = 1;
    private static final int USUAL_CONNECTIONS = 50;
    private static final int MANY_CONNECTIONS = 200;
    private static final int FILL_DEPTH = 16;
    /// The number of connections for overload. At a depth of 64, they hold 32,000 requests, which is more than
    /// three nodes accept before they reject some.
    private static final int FLOOD_CONNECTIONS = 500;

    private static final int FLOOD_DEPTH = 64;
    /// The number of connections for overload if a store replies in any order. Each request in flight then needs
    /// its own connection.
    private static final int FLOOD_CONNECTIONS_ALONE = 1_000;
    /// The number of keys for the curve over value sizes. It is small, so that the largest values do not fill the
    /// disk.
    private static final int SIZED_KEYS = 1_000;

    private interface Round {
        Measurement run() throws IOException, InterruptedException;
    }

    private final Plan plan;
    private final List<Target> targets;
    private final Consumer<String> progress;
    private final Curves curves = new Curves();

    CurveRunner(Plan plan, List<Target> targets, Consumer<String> progress) {
        this.plan = plan;
        this.targets = targets;
        this.progress = progress;
    }

    Curves run() throws IOException, InterruptedException {
        overKeys();
        Turns turns = turns(plan.keys().getLast(), plan.usualValueBytes());
        measure(turns, Curve.CONNECTIONS, Step.ofBoth(plan.connections()), (step, _) -> closed(step, (int) step.x()));
        if (plan.curves().contains(Curve.DEPTHS)) {
            overDepths(turns);
        }
        if (plan.curves().contains(Curve.LOADS)) {
            overLoads(turns);
        }
        if (plan.curves().contains(Curve.FLOODS)) {
            measure(turns, Curve.FLOODS, Step.ofWrites(plan.floods()), this::flood);
        }
        if (plan.curves().contains(Curve.VALUES)) {
            overValues();
        }
        return curves;
    }

    private Turns turns(long keys, int valueBytes) {
        return new Turns(new KeySpace(keys, valueBytes), plan.seconds(), THREADS, progress);
    }

    private void measure(Turns turns, Curve curve, List<Step> steps, BiFunction<Step, Target, Scenario> load)
            throws IOException, InterruptedException {
        measure(turns, curve, steps, targets, load);
    }

    private void measure(
            Turns turns, Curve curve, List<Step> steps, List<Target> chosen, BiFunction<Step, Target, Scenario> load)
            throws IOException, InterruptedException {
        progress.accept("--- over " + curve.axis().label());
        Turns.each(
                plan.rounds(),
                steps,
                chosen,
                (step, target, number) ->
                        add(curve, step, target, () -> turns.measure(target, load.apply(step, target), number)));
    }

    /// Runs one round and adds its result. A failed round is reported on the page, and does not end the run.
    private void add(Curve curve, Step step, Target target, Round round) throws InterruptedException {
        try {
            curves.add(curve, step, target.name(), round.run());
        } catch (IOException | UncheckedIOException e) {
            String where = target.name() + " at " + (long) step.x() + " "
                    + curve.axis().label();
            progress.accept("--- broken: " + where + ": " + e);
            curves.addFailure(where + ": " + e.getMessage());
        }
    }

    private static Scenario closed(Step step, int connections) {
        return new Scenario(step.readPercent(), false, connections, 0);
    }

    private static Scenario filling(Target target) {
        return new Scenario(0, false, MANY_CONNECTIONS, target.answersInOrder() ? FILL_DEPTH : 1, 0, false);
    }

    private void overKeys() throws IOException, InterruptedException {
        for (long keys : plan.keys()) {
            Turns turns = turns(keys, plan.usualValueBytes());
            for (Target target : targets) {
                turns.fill(target, filling(target));
                if (keys == plan.keys().getFirst()) {
                    List<Scenario> loads = Step.ofBoth(List.of(keys)).stream()
                            .map(step -> closed(step, MANY_CONNECTIONS))
                            .toList();
                    turns.warmUp(target, plan.warmUpSeconds(), loads);
                }
            }
            measure(turns, Curve.KEYS, Step.ofBoth(List.of(keys)), (step, _) -> closed(step, USUAL_CONNECTIONS));
        }
    }

    private void overDepths(Turns turns) throws IOException, InterruptedException {
        List<Target> chosen = targets.stream().filter(Target::answersInOrder).toList();
        measure(
                turns,
                Curve.DEPTHS,
                Step.ofBoth(plan.depths()),
                chosen,
                (step, _) -> new Scenario(step.readPercent(), false, USUAL_CONNECTIONS, (int) step.x(), 0, false));
    }

    /// Measures the curve over offered loads. Each store has its own peak, and therefore its own steps.
    private void overLoads(Turns turns) throws IOException, InterruptedException {
        progress.accept("--- over " + Curve.LOADS.axis().label());
        Turns.each(plan.rounds(), plan.shares(), targets, (share, target, number) -> {
            double perSecond = Math.ceil(share * peak(target, Curve.CONNECTIONS));
            Scenario writes = new Scenario(0, false, MANY_CONNECTIONS, perSecond);
            add(Curve.LOADS, new Step(perSecond, Step.WRITES), target, () -> turns.measure(target, writes, number));
        });
    }

    /// Returns a store's peak throughput. It is at least 1, so that a store is still measured if all its rounds
    /// failed.
    private double peak(Target target, Curve... over) {
        return Math.max(1, curves.peak(target.name(), over));
    }

    private Scenario flood(Step step, Target target) {
        double perSecond = step.x() * peak(target, Curve.CONNECTIONS, Curve.DEPTHS);
        return target.answersInOrder()
                ? new Scenario(0, false, FLOOD_CONNECTIONS, FLOOD_DEPTH, perSecond, true)
                : new Scenario(0, false, FLOOD_CONNECTIONS_ALONE, 1, perSecond, true);
    }

    private void overValues() throws IOException, InterruptedException {
        for (int bytes : plan.valueBytes()) {
            Turns turns = turns(SIZED_KEYS, bytes);
            List<Target> chosen = targets.stream()
                    .filter(target -> bytes <= target.valueBytesMax())
                    .toList();
            for (Target target : chosen) {
                turns.fill(target, new Scenario(0, false, USUAL_CONNECTIONS, 0));
            }
            measure(
                    turns,
                    Curve.VALUES,
                    Step.ofBoth(List.of(bytes)),
                    chosen,
                    (step, _) -> closed(step, USUAL_CONNECTIONS));
        }
    }
}
