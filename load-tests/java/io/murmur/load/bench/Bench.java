package io.murmur.load.bench;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.Generator;
import io.murmur.load.profile.Profiler;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs the comparison. Fills the stores and warms them up, then measures the closed loops and finally the open
/// loops. The stores take turns.
final class Bench {

    private static final double OPEN_RATE_STEP = 100;

    private final Settings settings;
    private final List<Target> targets;
    private final Consumer<String> progress;
    private final Turns turns;
    private final Results<Scenario> results = new Results<>();

    Bench(Settings settings, List<Target> targets, Consumer<String> progress) {
        this.settings = settings;
        this.targets = targets;
        this.progress = progress;
        KeySpace space = new KeySpace(settings.keys(), settings.valueBytes());
        turns = new Turns(space, settings.seconds(), settings.threads(), progress);
    }

    Results<Scenario> run() throws IOException, InterruptedException {
        for (Target target : targets) {
            turns.fill(target, atFullLoad(0));
            turns.warmUp(
                    target,
                    settings.warmUpSeconds(),
                    Stream.concat(settings.readPercents().stream().map(this::atFullLoad), commandScenarios().stream())
                            .toList());
        }
        measure(closedScenarios());
        measure(commandScenarios());
        measure(openScenarios());
        return results;
    }

    private Scenario atFullLoad(int readPercent) {
        return new Scenario(readPercent, false, Collections.max(settings.connections()), 0);
    }

    /// Runs each kind of load once more on every store that consists of JVMs, and reports which code used their
    /// CPU time.
    String profile(Path folder) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        for (Target target : targets) {
            for (int readPercent : settings.readPercents()) {
                Scenario scenario = atFullLoad(readPercent);
                Profiler profiler = new Profiler(target.pids(), folder.resolve(target.name() + "-" + readPercent));
                if (profiler.hasProcesses()) {
                    text.append(profile(target, scenario, profiler));
                }
            }
        }
        return text.toString();
    }

    private String profile(Target target, Scenario scenario, Profiler profiler)
            throws IOException, InterruptedException {
        profiler.begin();
        Generator.Outcome outcome = turns.run(target, scenario, profiler);
        String table = profiler.end(outcome.tally().done());
        progress.accept("profiled " + target.name() + ": " + scenario.name());
        return "\n## CPU of " + target.name() + ": " + scenario.name() + "\n\n" + table;
    }

    private List<Scenario> closedScenarios() {
        List<Scenario> scenarios = new ArrayList<>();
        for (int readPercent : settings.readPercents()) {
            for (int connections : settings.connections()) {
                scenarios.add(new Scenario(readPercent, false, connections, 0));
            }
        }
        if (settings.looseReads()) {
            settings.connections().forEach(connections -> scenarios.add(new Scenario(100, true, connections, 0)));
        }
        return scenarios;
    }

    private List<Scenario> commandScenarios() {
        return settings.commands().stream()
                .flatMap(command ->
                        settings.connections().stream().map(connections -> Scenario.ofCommand(command, connections)))
                .toList();
    }

    /// Returns the open-loop scenarios. All stores get the same rate, because latencies at different rates cannot
    /// be compared.
    private List<Scenario> openScenarios() {
        List<Scenario> scenarios = new ArrayList<>();
        for (Scenario closed : closedScenarios()) {
            double slowest = targets.stream()
                    .mapToDouble(target -> results.median(closed, target.name(), Measurement::perSecond))
                    .min()
                    .orElse(0);
            List<Double> rates = new ArrayList<>(settings.openRates());
            settings.openShares()
                    .forEach(share -> rates.add(
                            Math.max(OPEN_RATE_STEP, Math.floor(slowest * share / OPEN_RATE_STEP) * OPEN_RATE_STEP)));
            rates.forEach(rate ->
                    scenarios.add(new Scenario(closed.readPercent(), closed.loose(), closed.connections(), rate)));
        }
        return scenarios;
    }

    private void measure(List<Scenario> scenarios) throws IOException, InterruptedException {
        Turns.each(
                settings.rounds(),
                scenarios,
                targets,
                (scenario, target, number) ->
                        results.add(scenario, target.name(), turns.measure(target, scenario, number)));
    }
}
