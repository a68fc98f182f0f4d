package io.murmur.load.absence;

import io.murmur.load.absence.Findings.Durations;
import io.murmur.load.absence.Findings.NodeUse;
import io.murmur.load.absence.Findings.Traffic;
import io.murmur.load.fault.Agreement;
import io.murmur.load.meter.Gauges;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs the steps of the catch-up drill:
///
/// 1. Writes the old keys to three nodes, and kills one node.
/// 2. Writes many keys to the other two.
/// 3. Restarts the killed node, which catches up under a light load, and waits until deleted keys are purged.
/// 4. Kills the other two, and reads every key from the node that was down.
final class CatchUpDrill {

    private static final double NANOS = 1e9;
    private static final int POLL_MILLIS = 250;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PATIENCE_MILLIS = 60_000;
    private static final String PROBE = "probe";

    private final MurmurFleet fleet;
    private final CatchUpPlan plan;
    private final Agreement agreement;
    private final Consumer<String> progress;
    private final int victim;
    private final List<InetSocketAddress> all;
    private final List<InetSocketAddress> otherAddresses;
    private final List<NodeUse> uses = new ArrayList<>();
    private final CpuByPhase work;

    CatchUpDrill(MurmurFleet fleet, CatchUpPlan plan, Agreement agreement, Consumer<String> progress) {
        this.fleet = fleet;
        this.plan = plan;
        this.agreement = agreement;
        this.progress = progress;
        this.victim = fleet.size() - 1;
        this.all = IntStream.range(0, fleet.size()).mapToObj(fleet::address).toList();
        this.otherAddresses = all.subList(0, victim);
        this.work = new CpuByPhase(fleet);
    }

    /// A condition that is polled until it holds.
    private interface Condition {
        boolean holds() throws IOException;
    }

    /// Runs the whole test. At the end only the node that was down still runs.
    Findings run() throws IOException, InterruptedException {
        for (int node = 0; node < fleet.size(); node++) {
            fleet.start(node);
        }
        for (int node = 0; node < fleet.size(); node++) {
            awaitServed(node);
        }
        ScriptClients before = new ScriptClients(plan.story(), style(all));
        before.write(writer -> plan.story().before(writer, plan.connections()));
        progress.accept(before.acknowledged() + " old keys written");
        try (LightLoad light =
                new LightLoad(otherAddresses, plan.lightKeys(), plan.story().valueBytes(), plan.perSecond())) {
            light.start();
            if (await(plan.limitMillis(), agreement::isReached).isEmpty()) {
                throw new IOException("the replicas do not agree before the kill");
            }
            Pause.millis(plan.steadyMillis());
            enter(Phase.BEFORE, light);
            Pause.millis(plan.steadyMillis());
            note("before");
            return absence(before, light);
        }
    }

    private ScriptClients.Style style(List<InetSocketAddress> addresses) {
        return new ScriptClients.Style(addresses, plan.connections(), plan.window(), PATIENCE_MILLIS);
    }

    private Findings absence(ScriptClients before, LightLoad light) throws IOException {
        enter(Phase.KILL, light);
        fleet.kill(victim);
        Pause.millis(plan.graceMillis());
        enter(Phase.WRITING, light);
        long beganNanos = System.nanoTime();
        ScriptClients during = new ScriptClients(plan.story(), style(otherAddresses));
        during.write(writer -> plan.story().during(writer, plan.connections()));
        double writing = secondsSince(beganNanos);
        progress.accept(during.acknowledged() + " writes acknowledged during the absence");
        note("written");
        enter(Phase.AWAY, light);
        Pause.millis(plan.steadyMillis());
        enter(Phase.START, light);
        long startNanos = System.nanoTime();
        fleet.start(victim);
        OptionalDouble served = seconds(startNanos, await(plan.limitMillis(), () -> isServed(victim)));
        long servedNanos = System.nanoTime();
        enter(Phase.CATCH_UP, light);
        progress.accept("it serves " + served + " s after its start");
        OptionalLong keys = await(plan.limitMillis(), new Growth(servedNanos)::isComplete);
        OptionalDouble agreed = seconds(servedNanos, await(plan.limitMillis(), agreement::isReached));
        Traffic traffic = Traffic.of(gauges(victim));
        note("agreed");
        long agreedNanos = System.nanoTime();
        enter(Phase.AFTER, light);
        Pause.millis(plan.steadyMillis());
        OptionalDouble purged = seconds(agreedNanos, await(plan.limitMillis(), this::isPurged));
        note("end");
        work.end();
        var tallies = light.stop();
        KeyCheck keyCheck = checkKeys(before, during);
        return new Findings(
                plan,
                new Durations(writing, served, seconds(servedNanos, keys), agreed, purged),
                uses,
                traffic,
                tallies,
                work.words(),
                before,
                during,
                keyCheck);
    }

    private void enter(Phase phase, LightLoad light) throws IOException {
        light.enter(phase);
        work.enter(phase);
    }

    /// Reads every key from the node that was down, after killing as many of the other nodes as the protocol
    /// allows.
    private KeyCheck checkKeys(ScriptClients before, ScriptClients during) throws IOException {
        for (int node = 0; node < (plan.servesAlone() ? victim : 1); node++) {
            fleet.kill(node);
        }
        long beganNanos = System.nanoTime();
        Set<Long> doubtful = new TreeSet<>(before.doubtful());
        doubtful.addAll(during.doubtful());
        KeyCheck keyCheck = new KeyCheck(plan.story(), doubtful, !plan.servesAlone());
        keyCheck.checkAll(fleet.address(victim), plan.connections(), plan.window(), PATIENCE_MILLIS);
        progress.accept(plan.story().keys() + " keys read in " + secondsSince(beganNanos) + " s");
        return keyCheck;
    }

    private void note(String moment) throws IOException {
        NodeUse use = NodeUse.of(fleet);
        uses.add(use);
        progress.accept(moment + ": " + use);
    }

    private Gauges gauges(int node) throws IOException {
        return Gauges.of(fleet.httpServer(node));
    }

    /// Checks whether the restarted node has as many live keys as another node, and reports its progress.
    private final class Growth {

        private final long beganNanos;
        private long reportedNanos;

        Growth(long beganNanos) {
            this.beganNanos = beganNanos;
        }

        boolean isComplete() throws IOException {
            Gauges returned = gauges(victim);
            long keys = returned.sum("murmur_keys");
            long others = gauges(0).sum("murmur_keys");
            if (System.nanoTime() - reportedNanos > PROGRESS_NANOS) {
                reportedNanos = System.nanoTime();
                progress.accept(String.format(
                        Locale.ROOT,
                        "%.0f s: %d of %d keys, %d objects fetched",
                        secondsSince(beganNanos),
                        keys,
                        others,
                        returned.sum("murmur_exchange_fetched_total")));
            }
            return keys == others;
        }
    }

    private boolean isPurged() throws IOException {
        for (int node = 0; node < fleet.size(); node++) {
            if (gauges(node).sum("murmur_purge_waiting") > 0) {
                return false;
            }
        }
        return true;
    }

    private void awaitServed(int node) throws IOException {
        if (await(plan.limitMillis(), () -> isServed(node)).isEmpty()) {
            throw new IOException("node " + node + " does not serve: " + fleet.logTail(node));
        }
    }

    private boolean isServed(int node) {
        try (Caller caller = new Caller(fleet.address(node), TIMEOUT_MILLIS)) {
            return caller.connect() && caller.call("SET", PROBE, "x") != null;
        } catch (IOException e) {
            return false;
        }
    }

    private static OptionalLong await(long limitMillis, Condition question) throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
        while (System.nanoTime() < limitNanos) {
            if (question.holds()) {
                return OptionalLong.of(System.nanoTime());
            }
            Pause.millis(POLL_MILLIS);
        }
        return OptionalLong.empty();
    }

    private static OptionalDouble seconds(long fromNanos, OptionalLong untilNanos) {
        return untilNanos.isPresent()
                ? OptionalDouble.of((untilNanos.getAsLong() - fromNanos) / NANOS)
                : OptionalDouble.empty();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / NANOS;
    }
}
