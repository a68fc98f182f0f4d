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
import io.murmur.machine.Key;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
final class Testbed implements AutoCloseable {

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
    private volatile List<List<Integer>> replicas = List.of();
    private volatile List<Integer> preferredLeaders = List.of();

    /// Writes the configuration files. The nodes are not started until [#start] is called.
    ///
    /// @param program the command that runs `murmur`, to which arguments are appended
    Testbed(Path directory, Network network, Mix mix, List<String> program, Map<String, String> environment)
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

    /// Starts the nodes, and waits until they are ready. Their links have no delay yet.
    void start() throws IOException, InterruptedException {
        cluster.startAll();
        awaitReady();
        replicas = inspector.replicas(0);
        preferredLeaders = inspector.preferredLeaders(0);
    }

    void awaitReady() throws IOException, InterruptedException {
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
    void requireRunning() throws IOException {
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

    LocalCluster cluster() {
        return cluster;
    }

    Inspector inspector() {
        return inspector;
    }

    Network network() {
        return network;
    }

    Mix mix() {
        return mix;
    }

    Client client(int location) {
        return new Client(location, cluster.nodes().get(location), mix.valueBytes());
    }

    /// Returns a value that no other write uses.
    String nextValue() {
        return "v" + lastValue.incrementAndGet();
    }

    /// Returns the item with this number in a named series. Consecutive numbers have different preferred leaders,
    /// in round-robin order. The two keys of an item for a commit protocol have different leaders.
    Item item(Protocol protocol, String series, int number) {
        int size = network.size();
        String name = mix.key() + "-" + series + number;
        String key = keyWithLeader(number % size, number / size, protocol, name);
        return protocol.isCommitProtocol()
                ? new Item(protocol, List.of(key, keyWithLeader((number + 1) % size, number / size, protocol, name)))
                : new Item(protocol, List.of(key));
    }

    /// Returns a key whose preferred leader is `node`. `turn` cycles through the partitions of that node.
    private String keyWithLeader(int node, int turn, Protocol protocol, String name) {
        List<Integer> partitions = IntStream.range(0, PARTITIONS.count())
                .filter(partition -> preferredLeaders.get(partition) == node)
                .boxed()
                .toList();
        return Item.keyInPartition(partitions.get(turn % partitions.size()), PARTITIONS, protocol.displayName(), name);
    }

    /// Returns the replicas of a key, in the order in which nodes query them.
    List<Integer> replicasOf(String key) {
        return replicas.get(PARTITIONS.of(Key.of(key)));
    }

    /// Returns the node that orders the commands on a key: its Raft leader or its Paxos proposer. The key must have
    /// been used before.
    int leaderOf(Protocol protocol, String key) throws IOException, InterruptedException {
        int leader = protocol.isLeaderless() || protocol == Protocol.PAXOS
                ? -1
                : inspector.indexOf(inspector.replica(0, key).leader());
        return leader >= 0 ? leader : preferredLeaders.get(PARTITIONS.of(Key.of(key)));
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
