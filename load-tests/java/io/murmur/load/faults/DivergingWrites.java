package io.murmur.load.faults;

import io.murmur.load.sides.BothSides;
import io.murmur.load.sides.Divergence;
import io.murmur.load.sides.Members;
import io.murmur.load.sides.Siblings;
import io.murmur.load.sides.Written;
import io.murmur.load.target.Fleet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// Clients that write strings and set members on every side of a network partition, during one fault.
final class DivergingWrites implements Workload {

    private final Runner runner;
    private final BothSides strings;
    private final Members members;
    private final double firstSeconds;
    private Arrivals.Moments arrived = new Arrivals.Moments(OptionalLong.empty(), OptionalLong.empty());

    /// @param firstSeconds the time limit for the first write to cross a healed network partition, or 0 for none
    DivergingWrites(Runner runner, String prefix, double firstSeconds) {
        this.runner = runner;
        this.strings = new BothSides(runner.fleet(), prefix, Runner.REPLY_MILLIS);
        this.members = new Members(runner.fleet(), prefix, Runner.REPLY_MILLIS);
        this.firstSeconds = firstSeconds;
    }

    @Override
    public void start(Fleet nodes) {
        strings.start();
        members.start();
    }

    @Override
    public void healed(Outage outage) {
        List<List<Written>> before = runner.all().stream()
                .map(node -> strings.of(node).stream()
                        .filter(write -> !write.mayEndAfter(outage.healNanos()))
                        .toList())
                .toList();
        arrived = new Arrivals(runner.fleet(), before, runner.limitMillis()).await(outage);
    }

    @Override
    public void stop() {
        strings.close();
        members.close();
    }

    /// Checks that every side accepted writes, and that every node returns the writes of all sides.
    void check(Outage outage) {
        List<Written> written = strings.stop();
        for (int node : runner.all()) {
            if (outage.fault().divides() && strings.of(node).stream().noneMatch(write -> isWithin(write, outage))) {
                runner.findings().fault(outage.name() + ": node " + node + " acknowledged no write with W = 1");
            }
        }
        List<String> keys = written.stream().map(Written::key).distinct().toList();
        List<Map<String, Set<String>>> shown = runner.all().parallelStream()
                .map(node -> Siblings.read(runner.fleet().address(node), keys, runner.limitMillis()))
                .toList();
        // A write cannot have seen another one if both were made while their nodes were separated.
        Divergence divergence = Divergence.of(
                written,
                shown,
                (one, other) -> !(isWithin(one, outage)
                        && isWithin(other, outage)
                        && outage.separates(one.node(), other.node())));
        runner.say(
                "%d acknowledged writes with W = 1, %d conflicts", divergence.acknowledged(), divergence.conflicts());
        runner.findings().faults(divergence.faults());
        runner.findings().faults(members.faults(runner.limitMillis()));
        checkArrivals(outage);
    }

    private void checkArrivals(Outage outage) {
        String name = outage.name();
        arrived.first().ifPresent(nanos -> {
            double seconds = (nanos - outage.healNanos()) / 1e9;
            runner.say("%s: the first write crossed the healed network after %.1f s", name, seconds);
            if (firstSeconds > 0 && seconds > firstSeconds) {
                runner.findings().fault(name + ": no write crossed the healed network for " + firstSeconds + " s");
            }
        });
        if (arrived.all().isPresent()) {
            double seconds = (arrived.all().getAsLong() - outage.healNanos()) / 1e9;
            runner.say("%s: every node returned all writes %.1f s after its end", name, seconds);
        } else {
            runner.findings().fault(name + ": not all nodes returned the writes from before its end");
        }
    }

    /// Returns whether a write was sent and acknowledged during the fault.
    private static boolean isWithin(Written write, Outage outage) {
        return write.beginNanos() >= outage.effectNanos() && !write.mayEndAfter(outage.healNanos());
    }
}
