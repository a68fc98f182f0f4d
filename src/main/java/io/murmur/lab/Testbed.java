package io.murmur.lab;

import io.murmur.cluster.ring.Partitions;
import io.murmur.lab.local.ChildNode;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.FreePorts;
import io.murmur.lab.local.LocalCluster;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The running cluster of the lab. It has one node at each location, and every node has a replica of every key.
/// Thread-safe.
public final class Testbed implements AutoCloseable {

    /// The partitions of the cluster. There are only a few, so that all leaders are elected during the warm-up.
    static final Partitions PARTITIONS = new Partitions(16);

    private static final long READY_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long POLL_MILLIS = 100;

    private final LocalCluster cluster;
    private final Inspector inspector;
    private final Network network;
    private final Mix mix;
    private final FreePorts ports = new FreePorts();
    private final AtomicLong lastValue = new AtomicLong();
    private volatile List<Integer> preferredLeaders = List.of();

    /// Writes the configuration files. The nodes are not started until [#start] is called.
    ///
    /// @param program the command that runs `murmur`, to which arguments are appended
    public Testbed(Path directory, Network network, Mix mix, List<String> program, Map<String, String> environment)
            throws IOException {
        this.network = network;
        this.mix = mix;
        List<DevNode> nodes = new ArrayList<>();
        for (int number = 1; number <= network.size(); number++) {
            nodes.add(DevNode.inDirectory(
                    directory,
                    number,
                    new DevNode.Ports(
                            ports.reserveNext(nodes),
                            ports.reserveNext(nodes),
                            0,
                            ports.reserveNext(nodes),
                            ports.reserveNext(nodes))));
        }
        String sharedSettings = Stream.of(Protocol.values())
                        .map(protocol -> protocol.hocon(protocol.displayName()) + "\n")
                        .collect(Collectors.joining())
                + "murmur.cluster.partitions = " + PARTITIONS.count() + "\n";
        for (DevNode node : nodes) {
            Files.writeString(node.config(), sharedSettings + node.settings(nodes, nodes.size()));
        }
        // The user's MURMUR_ variables would override the settings of the lab.
        Map<String, String> nodeEnvironment = new TreeMap<>(environment);
        nodeEnvironment.keySet().removeIf(name -> name.startsWith("MURMUR_"));
        this.cluster = new LocalCluster(nodes, program, nodeEnvironment, true);
        this.inspector = new Inspector(nodes);
    }

    /// Appends settings to the configuration of all nodes. It must be called before [#start].
    void addSettings(String hocon) throws IOException {
        for (DevNode node : cluster.nodes()) {
            Files.writeString(node.config(), hocon, StandardOpenOption.APPEND);
        }
    }

    /// Starts the nodes, and waits until they are ready.
    public void start() throws IOException, InterruptedException {
        // Delay the links from the start, so that the nodes never measure other round trips.
        network.applyTo(cluster.proxy());
        cluster.startAll();
        awaitReady();
        preferredLeaders = inspector.preferredLeaders(0);
    }

    /// Kills a node, starts it with these additional environment variables, and waits until all nodes are ready.
    public void restart(int node, Map<String, String> variables) throws IOException, InterruptedException {
        cluster.kill(node);
        cluster.start(node, variables);
        awaitReady();
    }

    public void awaitReady() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + READY_TIMEOUT_NANOS;
        for (int node = 0; node < network.size(); node++) {
            while (!inspector.isReady(node) || !reachesAll(node)) {
                requireRunning();
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException(failureMessage(node, "has not become ready within two minutes"));
                }
                Pause.millis(POLL_MILLIS);
            }
        }
    }

    private boolean reachesAll(int node) throws IOException, InterruptedException {
        return inspector.status(node, false).members().stream()
                .allMatch(member -> member.reachable() && member.answers());
    }

    /// Fails if a node has exited, because all further measurements would be wrong.
    public void requireRunning() throws IOException {
        for (int node = 0; node < network.size(); node++) {
            if (!cluster.isAlive(node)) {
                throw new IOException(failureMessage(node, "has ended"));
            }
        }
    }

    private String failureMessage(int node, String problem) {
        return "the node in " + network.locations().get(node) + " " + problem + ". Its log ends with:\n  "
                + String.join(
                        "\n  ", Objects.requireNonNull(cluster.child(node)).lastLogLines());
    }

    /// Returns the node that leads the `raft` namespace.
    public int raftLeader() throws IOException {
        return inspector.leaders(0, Protocol.RAFT.displayName()).getFirst();
    }

    /// Returns whether all nodes have stored the same values for the keys of an item. It repairs no replica.
    public boolean isEqualEverywhere(Item item) throws InterruptedException {
        try {
            for (String key : item.keys()) {
                List<List<String>> values = Parallel.times(
                        network.size(), node -> inspector.replica(node, key).values());
                if (values.stream().distinct().count() > 1) {
                    return false;
                }
            }
            return true;
        } catch (IOException catchingUp) {
            return false;
        }
    }

    public LocalCluster cluster() {
        return cluster;
    }

    public Inspector inspector() {
        return inspector;
    }

    public Network network() {
        return network;
    }

    public Mix mix() {
        return mix;
    }

    public Client client(int location) {
        return new Client(location, cluster.nodes().get(location), mix.valueBytes());
    }

    /// Returns a value that no other write uses.
    public String nextValue() {
        return "v" + lastValue.incrementAndGet();
    }

    /// Returns the item with this number in a named series. Consecutive numbers have their first key in consecutive
    /// partitions. The two keys of an item for a commit protocol are in different Raft groups.
    public Item item(Protocol protocol, String series, int number) {
        String name = mix.key() + "-" + series + number;
        int first = number % PARTITIONS.count();
        List<Integer> partitions =
                protocol.isCommitProtocol() ? List.of(first, partnerOf(first, preferredLeaders)) : List.of(first);
        return new Item(
                protocol,
                partitions.stream()
                        .map(partition -> Item.keyInPartition(partition, PARTITIONS, protocol.displayName(), name))
                        .toList());
    }

    /// Returns the partition for the second key of a transaction. It has another leader than `first`, unless one node
    /// leads all partitions.
    static int partnerOf(int first, List<Integer> leaders) {
        return IntStream.range(1, leaders.size())
                .map(distance -> (first + distance) % leaders.size())
                .filter(partition -> !leaders.get(partition).equals(leaders.get(first)))
                .findFirst()
                .orElse((first + 1) % leaders.size());
    }

    /// Returns the total CPU time that the nodes and this process have used.
    long cpuNanos() {
        Duration ownCpuTime = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return cluster.children().stream()
                .map(ChildNode::cpuTime)
                .reduce(ownCpuTime, Duration::plus)
                .toNanos();
    }

    @Override
    public void close() {
        cluster.close();
        inspector.close();
        ports.close();
    }
}
