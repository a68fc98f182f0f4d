package io.murmur.load.latency;

import com.google.errorprone.annotations.FormatMethod;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.drill.NumberedCollection;
import io.murmur.load.meter.Gauges;
import io.murmur.load.scene.Network;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;

/// The nodes of one part of [LeaderlessCollections], with their meters and the report.
final class CollectionCluster {

    static final List<Integer> NODES = List.of(0, 1, 2);

    /// All keys share a slot, so that the other clients use the same lane as the collections.
    static final String TAG = "{c}";

    static final String SENT = "murmur_frames_sent_bytes_total";
    static final String COMMITTED = "murmur_storage_written_bytes_total";

    private static final int MEMORY_MIB = 512;
    private static final int PLAIN_PORT = 7378;
    private static final int TIMEOUT_MILLIS = 300_000;
    private static final int OUTAGE_MILLIS = 6_000;
    private static final int OTHER_WRITES_PER_SECOND = 50;

    private final String name;
    private final MurmurFleet fleet;
    private final AdminClient admin;
    private final Network network;
    private final Findings findings;
    private final int firstReplica;

    /// Starts the nodes.
    CollectionCluster(String name, MurmurFleet fleet, Path program, Network network, Findings findings)
            throws IOException {
        this.name = name;
        this.fleet = fleet;
        this.admin = new AdminClient(fleet, program, List.of(), List.of(), TIMEOUT_MILLIS);
        this.network = network;
        this.findings = findings;
        for (int node : NODES) {
            fleet.start(node);
        }
        for (int node : NODES) {
            admin.awaitReady(node);
        }
        firstReplica = Leader.ofSlots(fleet)[Integer.parseInt(admin.ask(0, "CLUSTER", "KEYSLOT", TAG))];
    }

    /// Returns the node that gets the writes. It forwards them to the first replica, which is the more expensive case.
    int writer() {
        return (firstReplica + 1) % NODES.size();
    }

    /// Returns the node that a partition separates from the other two.
    int isolated() {
        return (firstReplica + 2) % NODES.size();
    }

    static String settings(String protocol) {
        return "murmur { node.memory = " + MEMORY_MIB + " MiB, ports.single = " + PLAIN_PORT
                + ", namespaces.default.protocol = " + protocol + " }\n";
    }

    AdminClient admin() {
        return admin;
    }

    List<Long> pids() {
        return NODES.stream().map(fleet::pid).toList();
    }

    Caller connect(int node) throws IOException {
        Caller caller = fleet.caller(node, TIMEOUT_MILLIS);
        admin.await("node " + node + " accepts a connection", caller::connect);
        return caller;
    }

    void fill(NumberedCollection collection, int elements) throws IOException {
        change(writer(), 0, NumberedCollection.ADDED_SINGLY, 1, collection::add);
        change(writer(), NumberedCollection.ADDED_SINGLY, elements, NumberedCollection.BATCH, collection::add);
    }

    /// Adds or removes a range of elements, with `batch` elements in each command. Each element must count as changed.
    void change(int node, int from, int until, int batch, BiFunction<Integer, Integer, String[]> command)
            throws IOException {
        try (RespClient client = new RespClient(fleet.address(node), TIMEOUT_MILLIS)) {
            for (int first = from; first < until; first += batch) {
                int end = Math.min(until, first + batch);
                client.expect(end - first, command.apply(first, end));
            }
        }
    }

    /// Waits until all nodes report this size.
    void awaitSize(NumberedCollection collection, int size) throws IOException {
        admin.await(
                collection.key() + " has " + size + " elements on all nodes",
                () -> NODES.stream()
                        .allMatch(node -> admin.ask(node, collection.count()).equals(Integer.toString(size))));
    }

    /// Separates each of these nodes from all others, and runs `first`. Then waits until the nodes have closed their
    /// connections, so that the messages of `first` are lost, and no write is forwarded to an unreachable node.
    void isolate(List<Integer> nodes, SmallClients.Work first) throws IOException, InterruptedException {
        for (int node : nodes) {
            Set<Integer> others = new HashSet<>(NODES);
            others.remove(node);
            network.divide(List.of(Set.of(node), others));
        }
        first.run();
        Pause.millis(OUTAGE_MILLIS);
    }

    void heal() throws IOException {
        network.heal();
    }

    /// Runs `work` while a client at each node writes another key.
    void besideOtherKeys(Samples samples, SmallClients.Work work) throws IOException, InterruptedException {
        try (var _ = otherClient(0, samples);
                var _ = otherClient(1, samples);
                var _ = otherClient(2, samples)) {
            work.run();
        }
    }

    private SmallClient otherClient(int node, Samples samples) throws IOException {
        var address = new InetSocketAddress(network.host(node), PLAIN_PORT);
        return new SmallClient(TAG + node, address, SmallClient.Kind.SET, OTHER_WRITES_PER_SECOND, 1, samples);
    }

    /// The metrics of all nodes at one time.
    record Reading(long nanos, List<Gauges> nodes) {}

    /// The growth of the counters between two readings.
    record Growth(Reading before, Reading after) {

        Window window() {
            return new Window(before.nanos(), after.nanos());
        }

        long at(int node, String metric) {
            return after.nodes().get(node).sum(metric)
                    - before.nodes().get(node).sum(metric);
        }

        double perSecond(String metric) {
            return NODES.stream().mapToLong(node -> at(node, metric)).sum() / window().seconds();
        }

        /// Returns the bytes that all nodes sent beyond the rate of `idle`.
        double sentBeyond(Growth idle) {
            return (sentPerSecond() - idle.sentPerSecond()) * window().seconds();
        }

        /// Leaves out heartbeats and gossip, whose variation would outweigh a small repair.
        private double sentPerSecond() {
            return perSecond(SENT) - perSecond("murmur_membership_sent_bytes_total");
        }
    }

    Reading read() throws IOException {
        List<Gauges> nodes = new ArrayList<>();
        for (int node : NODES) {
            nodes.add(Gauges.of(fleet.httpServer(node)));
        }
        return new Reading(System.nanoTime(), nodes);
    }

    Growth since(Reading before) throws IOException {
        return new Growth(before, read());
    }

    Growth watch(int seconds) throws IOException {
        Reading before = read();
        Pause.millis(seconds * 1_000L);
        return since(before);
    }

    @FormatMethod
    void say(String format, Object... values) {
        String line = name + ": " + String.format(Locale.ROOT, format, values);
        System.err.println(line);
        findings.say(line);
    }

    void notShown(String what) {
        findings.notShown(name + ": " + what);
    }

    void require(boolean holds, String fault) {
        if (!holds) {
            findings.fault(name + ": " + fault);
        }
    }

    void judge(String what, double value, int limit) {
        say("%s: %,.1f (limit %,d)", what, value, limit);
        require(value < limit, what + " is not below " + limit);
    }

    void judgeWaits(String when, Samples.Seen seen, int limitMillis) {
        judge("longest wait of other keys " + when + ", ms", seen.maxMillis(), limitMillis);
        require(seen.isValid(), "a write of another key failed " + when + ": " + seen.error());
    }

    void judgeMemory() throws IOException {
        for (int node : NODES) {
            judge("peak resident MiB of node " + node, (double) Usage.memoryMib(fleet.pid(node), "VmHWM"), MEMORY_MIB);
        }
    }
}
