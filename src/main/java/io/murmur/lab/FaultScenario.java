package io.murmur.lab;

import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.CrashDuringWrites;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs one fault scenario of the lab. It cuts off or kills one node, the *victim*, while clients at all locations
/// use all protocols. The victim is the leader of the `raft` namespace, and also coordinates the transactions of its
/// own clients.
///
/// When the fault ends, the clients switch to other keys. The keys that were used during the fault must then converge
/// without further reads or writes.
final class FaultScenario {

    /// The number of progress steps that [#run] reports.
    static final int STEPS = 2;

    private static final int KEYS = 12;
    private static final long BEFORE_FAULT_MILLIS = 1_500;
    private static final long AFTER_FAULT_MILLIS = 2_000;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_MILLIS = 50;

    /// The time that the victim gets to send its writes before it is killed. It is short, because it adds to the
    /// time for which the other nodes wait.
    private static final long SEND_MILLIS = 30;

    private final Testbed testbed;
    private final List<Protocol> protocols;
    private final String kind;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<Protocol, SteadyLoad> loads = new EnumMap<>(Protocol.class);
    private final Map<Protocol, Integer> differingKeyCounts = new EnumMap<>(Protocol.class);
    private final Map<Protocol, Future<List<Recorded>>> retries = new EnumMap<>(Protocol.class);
    private final List<Recorded> interruptedWrites = new ArrayList<>();

    /// The namespaces in which nodes reported transactions that were waiting for the killed node.
    private final Set<String> blockedNamespaces = new TreeSet<>();

    private volatile @Nullable Long readyNanos;

    /// @param kind [LabResult.Fault#PARTITION] or [LabResult.Fault#KILL]
    FaultScenario(Testbed testbed, List<Protocol> protocols, String kind) {
        this.testbed = testbed;
        this.protocols = List.copyOf(protocols);
        this.kind = kind;
    }

    private List<Item> items(Protocol protocol, String series) {
        return IntStream.range(0, KEYS)
                .mapToObj(number -> testbed.item(protocol, kind + series, number))
                .toList();
    }

    private List<Item> sharedItems(Protocol protocol) {
        return items(protocol, "");
    }

    private List<Item> inFlightItems(Protocol protocol) {
        return items(protocol, "-in-flight");
    }

    LabResult.Fault run(long faultMillis, Progress progress) throws IOException, InterruptedException {
        try {
            boolean isKill = kind.equals(LabResult.Fault.KILL);
            progress.beginStep(isKill ? "killing a node" : "cutting off a node");
            long startNanos = System.nanoTime();
            protocols.forEach(protocol ->
                    loads.put(protocol, new SteadyLoad(testbed, sharedItems(protocol), startNanos, executor)));
            Pause.millis(BEFORE_FAULT_MILLIS);
            int victim = testbed.raftLeader();
            long faultStartNanos = isKill ? kill(victim) : isolate(victim);
            Pause.until(faultStartNanos + TimeUnit.MILLISECONDS.toNanos(faultMillis));
            loads.forEach((protocol, load) -> load.switchTo(items(protocol, "-after")));
            progress.beginStep(isKill ? "restarting the node" : "healing the network");
            long faultEndNanos = isKill ? restart(victim) : heal(victim);
            if (isKill) {
                testbed.awaitReady();
            }
            long ready = isKill ? System.nanoTime() : faultEndNanos;
            readyNanos = ready;
            return finish(new FaultTimes(victim, startNanos, faultStartNanos, faultEndNanos, ready));
        } finally {
            executor.shutdownNow();
        }
    }

    private long isolate(int victim) {
        testbed.cluster().proxy().isolate(victim, true);
        return System.nanoTime();
    }

    private long heal(int victim) throws IOException, InterruptedException {
        // Before comparing the replicas, let the last acknowledged writes reach the other replicas on their side of
        // the partition.
        Pause.millis(POLL_MILLIS + Math.round(2 * testbed.network().longestRoundTrip()));
        List<Integer> counts = Parallel.map(protocols, this::countDifferingKeys);
        IntStream.range(0, protocols.size()).forEach(i -> differingKeyCounts.put(protocols.get(i), counts.get(i)));
        testbed.cluster().proxy().isolate(victim, false);
        return System.nanoTime();
    }

    private int countDifferingKeys(Protocol protocol) throws InterruptedException {
        int count = 0;
        for (Item item : sharedItems(protocol)) {
            count += testbed.isEqualEverywhere(item) ? 0 : 1;
        }
        return count;
    }

    /// Kills the victim while it has writes in flight, and returns the time of the kill.
    ///
    /// The nearest other node then tries to use the keys of those writes. It writes half of the keys and reads the
    /// others, because a read would reveal a partly applied transaction.
    private long kill(int victim) throws IOException, InterruptedException {
        List<Item> written = protocols.stream()
                .flatMap(protocol -> inFlightItems(protocol).stream())
                .toList();
        interruptedWrites.addAll(
                CrashDuringWrites.run(testbed.cluster(), victim, written, testbed::nextValue, SEND_MILLIS));
        long killNanos = System.nanoTime();
        int nearest = IntStream.range(0, testbed.network().size())
                .filter(node -> node != victim)
                .boxed()
                .min(Comparator.comparingDouble(node -> testbed.network().roundTrip(victim, node)))
                .orElseThrow();
        for (Protocol protocol : protocols) {
            List<Item> items = inFlightItems(protocol);
            retries.put(
                    protocol,
                    executor.submit(() ->
                            Parallel.times(KEYS, i -> retryUntilAcknowledged(nearest, items.get(i), i % 2 == 0))
                                    .stream()
                                    .flatMap(List::stream)
                                    .toList()));
        }
        return killNanos;
    }

    private long restart(int victim) throws IOException, InterruptedException {
        // Before the restart, ask a surviving node which transactions are waiting for the victim.
        List<NodeStatus.BlockedTransactions> waiting = testbed.inspector()
                .status((victim + 1) % testbed.network().size(), false)
                .blockedTransactions();
        Stream.ofNullable(waiting)
                .flatMap(List::stream)
                .forEach(transactions -> blockedNamespaces.add(transactions.namespace()));
        testbed.cluster().start(victim);
        return System.nanoTime();
    }

    /// Returns whether the timeout has passed since all nodes became ready, so that further waiting is pointless.
    private boolean isOverdue() {
        Long ready = readyNanos;
        return ready != null && System.nanoTime() - ready > TIMEOUT_NANOS;
    }

    /// Retries a command until it is acknowledged or the timeout has passed. Returns all attempts.
    private List<Recorded> retryUntilAcknowledged(int location, Item item, boolean isWrite)
            throws InterruptedException {
        List<Recorded> attempts = new ArrayList<>();
        try (Client client = testbed.client(location)) {
            do {
                Pause.millis(attempts.isEmpty() ? 0 : POLL_MILLIS);
                attempts.add(isWrite ? client.write(item, testbed.nextValue()) : client.read(item));
            } while (!attempts.getLast().isAcknowledged() && !isOverdue());
        }
        return attempts;
    }

    private LabResult.Fault finish(FaultTimes times) throws IOException, InterruptedException {
        List<OptionalLong> converged =
                Parallel.map(protocols, protocol -> awaitConvergence(protocol, times.readyNanos()));
        Pause.until(times.readyNanos() + TimeUnit.MILLISECONDS.toNanos(AFTER_FAULT_MILLIS));
        loads.values().forEach(SteadyLoad::stop);
        List<FaultHistory> histories = Parallel.map(protocols, protocol -> historyOf(protocol, times));
        testbed.requireRunning();
        testbed.awaitReady();
        return new LabResult.Fault(
                kind,
                testbed.network().locations().get(times.victim()),
                FaultTimes.toSeconds(SteadyLoad.TICK_NANOS),
                FaultTimes.toSeconds(times.faultStartNanos() - times.startNanos()),
                FaultTimes.toSeconds(times.faultEndNanos() - times.startNanos()),
                FaultTimes.toSeconds(times.readyNanos() - times.startNanos()),
                IntStream.range(0, protocols.size())
                        .mapToObj(i -> histories
                                .get(i)
                                .evaluate(
                                        KEYS,
                                        blockedNamespaces.contains(
                                                protocols.get(i).displayName()),
                                        differingKeyCounts.get(protocols.get(i)),
                                        converged.get(i).isEmpty()
                                                ? null
                                                : FaultTimes.toSeconds(
                                                        converged.get(i).getAsLong())))
                        .toList());
    }

    /// Waits until all replicas of the shared keys are equal. Returns the time from `fromNanos` until the last
    /// differing key was seen to be equal, or empty if a key still differs at the timeout.
    private OptionalLong awaitConvergence(Protocol protocol, long fromNanos) throws InterruptedException {
        long convergenceNanos = 0;
        for (Item item : sharedItems(protocol)) {
            boolean hasDiffered = false;
            while (!testbed.isEqualEverywhere(item)) {
                if (isOverdue()) {
                    return OptionalLong.empty();
                }
                hasDiffered = true;
                Pause.millis(POLL_MILLIS);
            }
            // A key that was equal at the first look does not extend the time, except that the first key sets it.
            convergenceNanos = hasDiffered || convergenceNanos == 0 ? System.nanoTime() - fromNanos : convergenceNanos;
        }
        return OptionalLong.of(convergenceNanos);
    }

    /// Collects the history of a protocol, and adds a final read of each key through the node that was cut off or
    /// killed.
    private FaultHistory historyOf(Protocol protocol, FaultTimes times) throws IOException, InterruptedException {
        List<List<Recorded>> steady =
                Objects.requireNonNull(loads.get(protocol)).recorded();
        Future<List<Recorded>> retrying = retries.get(protocol);
        List<Recorded> retried = retrying == null ? List.of() : Parallel.resultOf(retrying);
        List<Recorded> unanswered = interruptedWrites.stream()
                .filter(write -> write.item().protocol() == protocol)
                .toList();
        List<Item> items = Stream.concat(
                        sharedItems(protocol).stream(), unanswered.stream().map(Recorded::item))
                .toList();
        List<Recorded> lastReads = Parallel.map(
                items,
                item -> retryUntilAcknowledged(times.victim(), item, false).getLast());
        return new FaultHistory(protocol, testbed.network(), times, steady, unanswered, retried, lastReads);
    }
}
