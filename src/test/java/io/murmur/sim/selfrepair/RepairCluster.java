package io.murmur.sim.selfrepair;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.selfrepair.SelfRepairSettings;
import io.murmur.consensus.steward.EpochFormat;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// A simulated cluster with self-repair: its nodes n0, n1 and so on, their network, and a client that keeps writing.
final class RepairCluster {

    static final int PARTITIONS = 8;
    static final SelfRepairSettings SETTINGS = new SelfRepairSettings(true, 15_000, 6_000);

    private static final long WRITE_NANOS = 250 * World.MILLI;
    private static final long DELAY_NANOS_MAX = 20 * World.MILLI;
    private static final long LATE_NANOS_MAX = 8_000 * World.MILLI;
    private static final long OVERTAKEN_NANOS_MIN = 3_000 * World.MILLI;

    /// The shape of a cluster and the settings of its only namespace.
    record Options(int nodes, int replicas, int writeQuorum, boolean isExpendable, boolean isSynced) {

        Options(int nodes, int replicas, int writeQuorum, boolean isExpendable) {
            this(nodes, replicas, writeQuorum, isExpendable, true);
        }

        /// Returns the options for three replicas and majority quorums.
        static Options of(int nodes) {
            return new Options(nodes, 3, 2, false);
        }

        String settingsText() {
            return "default{write-owners=" + writeQuorum + (isSynced ? "" : ",durability=os")
                    + (isExpendable ? ",expendable=on" : "") + "}";
        }
    }

    /// The share of messages that is lost. The same share is duplicated, with a delay of up to 8 s.
    int lossPercent;
    /// Selects further messages between two nodes that are lost, by their sender.
    BiPredicate<RepairNode, EpochMessage> isDropped = (_, _) -> false;

    boolean isUpgraded = true;
    boolean isRecovering;
    Set<Integer> largePartitions = Set.of();
    int frameBytesMax = 240 << 10;

    private final World world;
    private final Options options;
    private final Safeguards safeguards;
    private final SplittableRandom random;
    private final List<RepairNode> nodes = new ArrayList<>();
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<NodeId, Volume> volumes = new TreeMap<>();
    private final boolean[][] isCut;
    private final RepairChecker checker;
    private int overtakenHeartbeats;

    RepairCluster(World world, Options options, Safeguards safeguards) {
        this.world = world;
        this.options = options;
        this.safeguards = safeguards;
        this.random = world.stream();
        this.isCut = new boolean[options.nodes()][options.nodes()];
        List<FormedCluster.Member> members = new ArrayList<>();
        for (int index = 0; index < options.nodes(); index++) {
            RepairNode node = new RepairNode(this, "n" + index, newVolume("n" + index));
            nodes.add(node);
            addresses.put(node.name(), node.name());
            members.add(new FormedCluster.Member(node.name(), node.volume().node));
        }
        var terms = new ClusterTerms(
                List.copyOf(addresses.keySet()), List.of(), options.replicas(), PARTITIONS, options.settingsText());
        FormedCluster first = FormedCluster.firstEpoch(new ClusterId(0, 0x77), terms, members);
        this.checker = new RepairChecker(this, first);
        for (RepairNode node : nodes) {
            node.volume().formed = first;
            node.start();
        }
        world.after(WRITE_NANOS, this::write);
    }

    World world() {
        return world;
    }

    Options options() {
        return options;
    }

    Safeguards safeguards() {
        return safeguards;
    }

    RepairChecker checker() {
        return checker;
    }

    /// Returns how many heartbeats arrived when the empty successor of their sender had asked to join for seconds.
    int overtakenHeartbeats() {
        return overtakenHeartbeats;
    }

    List<RepairNode> nodes() {
        return nodes;
    }

    RepairNode node(int index) {
        return nodes.get(index);
    }

    private RepairNode nodeNamed(String name) {
        return nodes.get(Integer.parseInt(name.substring(1)));
    }

    Map<String, String> addresses() {
        return addresses;
    }

    Volume newVolume(String name) {
        Volume volume = new Volume(name, new NodeId(volumes.size() + 1L));
        volumes.put(volume.node, volume);
        return volume;
    }

    Volume volumeOf(NodeId node) {
        return volumes.get(node);
    }

    void run(double seconds) {
        world.runUntil(world.nanos() + Math.round(seconds * 1_000) * World.MILLI);
    }

    private void write() {
        world.after(WRITE_NANOS, this::write);
        int partition = random.nextInt(PARTITIONS);
        RepairProcess coordinator = node(random.nextInt(nodes.size())).process();
        if (coordinator != null && coordinator.write(checker.writeCount(), partition)) {
            checker.acknowledged(partition);
        }
    }

    /// Loses all messages in one direction.
    void cut(int from, int to) {
        isCut[from][to] = from != to;
    }

    void isolate(int node) {
        for (int other = 0; other < nodes.size(); other++) {
            cut(node, other);
            cut(other, node);
        }
    }

    void heal() {
        Arrays.stream(isCut).forEach(row -> Arrays.fill(row, false));
    }

    private boolean isOpen(RepairNode from, RepairNode to) {
        return !isCut[nodes.indexOf(from)][nodes.indexOf(to)];
    }

    boolean areConnected(RepairNode one, RepairNode other) {
        return isOpen(one, other) && isOpen(other, one);
    }

    private void carry(RepairNode from, RepairNode to, Runnable arrival) {
        if (!isOpen(from, to)) {
            return;
        }
        if (random.nextInt(100) >= lossPercent) {
            world.after(random.nextLong(DELAY_NANOS_MAX), arrival);
        }
        if (random.nextInt(100) < lossPercent) {
            world.after(random.nextLong(LATE_NANOS_MAX), arrival);
        }
    }

    void sendHeartbeat(RepairNode from, String to, Heartbeat heartbeat) {
        RepairNode receiver = nodeNamed(to);
        long wallMillis = world.wallMillis();
        carry(from, receiver, () -> {
            RepairProcess process = receiver.process();
            if (process != null) {
                overtakenHeartbeats += from.joiningNanos() >= OVERTAKEN_NANOS_MIN ? 1 : 0;
                process.hear(heartbeat, wallMillis);
            }
        });
    }

    void send(RepairNode from, String to, EpochMessage message) {
        RepairNode receiver = nodeNamed(to);
        NodeId sender = from.volume().node;
        if (from.equals(receiver) || !isDropped.test(from, message)) {
            EpochMessage decoded = EpochFormat.decode(EpochFormat.encode(message));
            carry(from, receiver, () -> receiver.hear(sender, decoded));
        }
    }

    /// Sends a request to join under the name of `from` to at most two other nodes, as if only those were configured.
    void askToJoin(RepairNode from, NodeId applicant) {
        var join = new EpochMessage.Join(from.name(), from.name(), "", false);
        nodes.reversed().stream()
                .filter(node -> !node.equals(from))
                .limit(2)
                .forEach(node -> carry(from, node, () -> node.hear(applicant, join)));
    }

    /// Lets another process with the name of `node` and an empty volume ask to join for some time.
    void runSecondProcess(RepairNode node, int seconds) {
        NodeId applicant = newVolume(node.name()).node;
        for (int request = 0; request < 2 * seconds; request++) {
            world.after(request * 500L * World.MILLI, () -> askToJoin(node, applicant));
        }
    }
}
