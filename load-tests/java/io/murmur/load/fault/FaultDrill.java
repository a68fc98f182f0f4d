package io.murmur.load.fault;

import io.murmur.load.history.Checker;
import io.murmur.load.history.Event;
import io.murmur.load.history.Load;
import io.murmur.load.history.Readback;
import io.murmur.load.history.Service;
import io.murmur.load.history.Workers;
import io.murmur.load.scene.Commands;
import io.murmur.load.scene.Fault;
import io.murmur.load.scene.Scene;
import io.murmur.load.sides.BothSides;
import io.murmur.load.sides.Divergence;
import io.murmur.load.sides.Increments;
import io.murmur.load.sides.Members;
import io.murmur.load.sides.Siblings;
import io.murmur.load.sides.Written;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Injects one fault after another. For each fault, the drill puts load on every node, injects and heals the fault,
/// continues the load, and then stops it. The replicas must then agree, and every written key is read through every
/// node.
final class FaultDrill {

    private static final double NANOS = 1e9;
    private static final long POLL_MILLIS = 50;
    private static final String PROBE = "probe";

    private final Scene scene;
    private final FaultPlan plan;
    private final Agreement agreement;
    private final List<Integer> all;
    private int stages;

    FaultDrill(Scene scene, FaultPlan plan, Agreement agreement) {
        this.scene = scene;
        this.plan = plan;
        this.agreement = agreement;
        this.all = IntStream.range(0, scene.network().nodes()).boxed().toList();
    }

    /// Starts all nodes and waits until each of them serves.
    void begin() throws IOException {
        for (int node : all) {
            scene.fleet().start(node);
        }
        if (awaitServed().isEmpty()) {
            throw new IOException("not all nodes serve: " + scene.fleet().logTail(scene.victim()));
        }
    }

    /// What clients observed during one fault.
    ///
    /// @param fromNanos when the fault began
    /// @param healNanos when it ended
    private record Seen(
            Fault fault,
            long fromNanos,
            long healNanos,
            OptionalLong servedNanos,
            Arrivals.Moments moments,
            List<Event> history,
            List<Written> written,
            Increments increments,
            Members members,
            Map<String, Integer> errors) {}

    /// Injects and heals one fault, and checks the result. All nodes are running afterwards.
    Outcome run(Fault fault) throws IOException {
        stages++;
        Load load = plan.load().withPrefix("f" + stages + ":");
        Seen seen = carryOut(fault, load);
        long stoppedNanos = System.nanoTime();
        List<String> faults = new ArrayList<>();
        OptionalLong agreedNanos = await(plan.agreeMillis(), agreement::isReached);
        if (agreedNanos.isEmpty()) {
            faults.add("replicas do not agree " + plan.agreeMillis() + " ms after the end of the load");
        }
        faults.addAll(agreement.verify());
        // Replicas can agree only after the load has stopped, because writes keep them different.
        Commands.Ended cuts = awaitNoCut();
        if (cuts.exit() != 0) {
            faults.add("murmur cuts: not all nodes have synchronised again");
        }
        List<Event> reads = readAll(load, faults);
        Checker.Verdict verdict = Checker.check(
                Stream.concat(seen.history().stream(), reads.stream()).toList());
        Divergence divergence = Divergence.of(seen.written(), readBothSides(seen.written()), mayKnow(seen));
        faults.addAll(unserved(seen));
        List<String> violations = new ArrayList<>(divergence.faults());
        violations.addAll(seen.increments().faults(plan.readyMillis()));
        violations.addAll(seen.members().faults(plan.readyMillis()));
        verdict.violations().forEach(violation -> violations.add(violation.toString()));
        return new Outcome(
                fault,
                count(seen, event -> event.isWrite() && event.isAcknowledged()),
                seen.written().stream()
                        .filter(Written::isAcknowledged)
                        .filter(write -> isWithin(write, seen))
                        .count(),
                seen.increments().acknowledged(),
                count(seen, event -> event.isWrite() && !event.isAcknowledged())
                        + seen.written().stream()
                                .filter(write -> !write.isAcknowledged())
                                .count(),
                gapSeconds(seen),
                seconds(seen.healNanos(), seen.servedNanos()),
                seconds(seen.healNanos(), seen.moments().first()),
                seconds(seen.healNanos(), seen.moments().all()),
                seconds(stoppedNanos, agreedNanos),
                divergence.conflicts(),
                verdict.reads(),
                seen.errors(),
                fault.divides(all.size()) || cuts.exit() != 0 ? newest(cuts.output()) : "",
                violations,
                faults);
    }

    /// Returns the first network partition in the output, in which the entries are separated by empty lines.
    private static String newest(String cuts) {
        return cuts.split("\n\n", 2)[0];
    }

    private Seen carryOut(Fault fault, Load load) throws IOException {
        try (Workers workers = new Workers(scene.fleet(), load);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                BothSides bothSides = new BothSides(scene.fleet(), load.prefix(), load.timeoutMillis());
                Increments increments = new Increments(scene.fleet(), load.prefix(), load.timeoutMillis());
                Members members = new Members(scene.fleet(), load.prefix(), load.timeoutMillis())) {
            workers.start();
            bothSides.start();
            increments.start();
            members.start();
            Pause.millis(plan.steadyMillis());
            fault.steps().begin(scene);
            long fromNanos = System.nanoTime();
            fault.steps().last(scene, plan.faultMillis());
            List<List<Written>> before = all.stream().map(bothSides::of).toList();
            long healNanos = System.nanoTime();
            fault.steps().end(scene);
            Future<OptionalLong> served = threads.submit(this::awaitServed);
            Arrivals.Moments moments = new Arrivals(scene.fleet(), before, plan.readyMillis()).await(fault);
            OptionalLong servedNanos = served.get();
            Pause.millis(plan.steadyMillis());
            return new Seen(
                    fault,
                    fromNanos,
                    healNanos,
                    servedNanos,
                    moments,
                    workers.stop(),
                    bothSides.stop(),
                    increments,
                    members,
                    workers.errors());
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException("the time at which service resumed is unknown", e);
        }
    }

    /// Waits until each node, one after another, serves again.
    private OptionalLong awaitServed() throws IOException {
        OptionalLong last = OptionalLong.empty();
        for (int node : all) {
            last = await(plan.readyMillis(), () -> isServed(node));
            if (last.isEmpty()) {
                break;
            }
        }
        return last;
    }

    private boolean isServed(int node) {
        try (Caller caller = new Caller(scene.fleet().address(node), plan.load().timeoutMillis())) {
            return caller.connect() && caller.call("SET", PROBE + node, "x") != null;
        } catch (IOException e) {
            return false;
        }
    }

    /// A condition that is polled until it holds.
    private interface Condition {
        boolean holds() throws IOException;
    }

    private static OptionalLong await(long limitMillis, Condition condition) throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
        while (System.nanoTime() < limitNanos) {
            if (condition.holds()) {
                return OptionalLong.of(System.nanoTime());
            }
            Pause.millis(POLL_MILLIS);
        }
        return OptionalLong.empty();
    }

    /// Waits until all nodes have synchronised again, or until the timeout. Returns their report of the network
    /// partitions that they noticed.
    private Commands.Ended awaitNoCut() throws IOException {
        long limitNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(plan.agreeMillis());
        Commands.Ended cuts = agreement.cuts();
        while (cuts.exit() != 0 && System.nanoTime() < limitNanos) {
            Pause.millis(POLL_MILLIS);
            cuts = agreement.cuts();
        }
        return cuts;
    }

    private List<Event> readAll(Load load, List<String> faults) {
        Readback readback = new Readback(scene.fleet(), load, plan.readyMillis());
        List<Event> first = readback.through(all);
        List<Event> second = readback.through(all);
        long missing = readback.missing(all, first) + readback.missing(all, second);
        if (missing > 0) {
            faults.add(missing + " reads were not answered afterwards");
        }
        faults.addAll(Readback.disagreements(second));
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private List<Map<String, Set<String>>> readBothSides(List<Written> written) {
        List<String> keys = written.stream().map(Written::key).distinct().toList();
        return all.parallelStream()
                .map(node -> Siblings.read(scene.fleet().address(node), keys, plan.readyMillis()))
                .toList();
    }

    private static boolean isWithin(Written write, Seen seen) {
        return write.beginNanos() >= seen.fromNanos() && !write.mayEndAfter(seen.healNanos());
    }

    /// Returns a test of whether one write may have seen another. That is impossible if both were made while a
    /// network partition separated their nodes.
    private BiPredicate<Written, Written> mayKnow(Seen seen) {
        return (one, other) -> !(isWithin(one, seen)
                && isWithin(other, seen)
                && seen.fault().separates(one.node(), other.node(), all.size()));
    }

    /// Describes the nodes that should have served clients during the fault, but did not. During a network
    /// partition, all nodes must serve writes that need only one replica.
    private List<String> unserved(Seen seen) {
        List<String> faults = new ArrayList<>();
        Service service = service(seen);
        for (int node : all) {
            if (!service.killed().contains(node) && !service.wasServed(node, seen.history())) {
                faults.add("no write through node " + node + " was acknowledged");
            }
            boolean isAlone = seen.written().stream()
                    .noneMatch(write -> write.node() == node && write.isAcknowledged() && isWithin(write, seen));
            if (seen.fault().divides(all.size()) && isAlone) {
                faults.add("no write through node " + node + " was acknowledged with W = 1");
            }
        }
        if (seen.servedNanos().isEmpty()) {
            faults.add("not all nodes took writes " + plan.readyMillis() + " ms after the heal");
        }
        if (seen.moments().all().isEmpty()) {
            faults.add("not all nodes returned the writes from before the network healed");
        }
        OptionalDouble first = seconds(seen.healNanos(), seen.moments().first());
        if (plan.firstMillis() > 0 && first.isPresent() && first.getAsDouble() * 1000 > plan.firstMillis()) {
            faults.add("no write crossed the healed network partition for more than " + plan.firstMillis() + " ms");
        }
        return faults;
    }

    private Service service(Seen seen) {
        List<Integer> victims = seen.fault().sparesVictim() ? List.of() : List.of(scene.victim());
        return new Service(seen.fault().name(), victims, seen.fromNanos(), seen.healNanos());
    }

    private double gapSeconds(Seen seen) {
        Service service = service(seen);
        return all.stream()
                        .filter(node -> !service.killed().contains(node))
                        .mapToLong(node -> service.longestGapNanos(node, seen.history()))
                        .max()
                        .orElse(0)
                / NANOS;
    }

    private static long count(Seen seen, Predicate<Event> which) {
        return seen.history().stream()
                .filter(event -> event.beginNanos() >= seen.fromNanos() && event.endNanos() <= seen.healNanos())
                .filter(which)
                .count();
    }

    private static OptionalDouble seconds(long fromNanos, OptionalLong untilNanos) {
        return untilNanos.isPresent()
                ? OptionalDouble.of((untilNanos.getAsLong() - fromNanos) / NANOS)
                : OptionalDouble.empty();
    }
}
