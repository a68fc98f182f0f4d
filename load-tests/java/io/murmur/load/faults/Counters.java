package io.murmur.load.faults;

import io.murmur.load.sides.Increments;
import io.murmur.load.target.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Clients that increment counters. Each start uses new counters, so that an increment without a reply cannot hide
/// a later loss.
final class Counters implements Workload {

    private final Runner runner;
    private final List<String> prefixes;
    private final long pauseMillis;
    private final List<Increments> runs = new ArrayList<>();

    /// @param prefixes the beginning of the key of each counter
    Counters(Runner runner, List<String> prefixes, long pauseMillis) {
        this.runner = runner;
        this.prefixes = prefixes;
        this.pauseMillis = pauseMillis;
    }

    @Override
    public void start(Fleet nodes) {
        List<String> keys =
                prefixes.stream().map(prefix -> prefix + "count-" + runs.size()).toList();
        runs.add(new Increments(nodes, keys, pauseMillis, Runner.REPLY_MILLIS));
        runs.getLast().start();
    }

    @Override
    public void stop() {
        runs.getLast().close();
    }

    /// Returns how often each error code occurred since the last start.
    Map<String, Integer> errors() {
        return runs.getLast().errors();
    }

    /// Checks every counter through each of the nodes.
    void check(Fleet nodes) {
        runs.forEach(run -> runner.findings().faults(run.faults(nodes, runner.limitMillis())));
        runner.say(
                "%d acknowledged increments",
                runs.stream().mapToLong(Increments::acknowledged).sum());
    }
}
