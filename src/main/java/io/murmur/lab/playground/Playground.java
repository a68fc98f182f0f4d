package io.murmur.lab.playground;

import io.murmur.lab.Network;
import io.murmur.lab.local.LocalCluster;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.CrashDuringWrites;
import io.murmur.lab.probe.DiskLoss;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.proxy.FaultProxy;
import io.murmur.lab.proxy.LinkQuality;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Executes the actions of the playground on a local cluster, and collects the state that its page shows.
/// [PlaygroundServer] calls it for each request. Methods identify a node by its index. Thread-safe.
final class Playground {

    private static final long POLL_MILLIS = 50;
    private static final long BYTES_PER_KILOBIT = 125;

    /// The time that a coordinator gets to send its messages before it is killed. It is long enough for a node's
    /// first transaction on a busy machine.
    private static final long SEND_MILLIS = 500;

    /// How long a recording continues after the replicas agree, so that it also includes a round of gossip.
    private static final long AFTERMATH_MILLIS = 1_500;

    private static final long RECORDING_MILLIS_MAX = 30_000;

    private static final String HEAL_ADVICE = "First click Heal everything, or run bin/murmur dev --heal.";

    private final LocalCluster cluster;
    private final @Nullable Network network;
    private final FaultProxy proxy;
    private final Inspector inspector;
    private final PlaygroundKeys keys;
    private final CommandLog commandLog;
    private final int nodeCount;
    private volatile RecoveryLog recoveryLog = new RecoveryLog(0, List.of(), (_, _) -> false);

    /// @param network the simulated network; null if links have no delay
    Playground(LocalCluster cluster, @Nullable Network network, Inspector inspector) {
        this.cluster = cluster;
        this.network = network;
        this.proxy = cluster.proxy();
        this.inspector = inspector;
        this.keys = new PlaygroundKeys(inspector);
        this.commandLog = new CommandLog(cluster.nodes());
        this.nodeCount = cluster.nodes().size();
        // The initial recording is only a placeholder.
        recoveryLog.finish();
    }

    PlaygroundState state() throws IOException, InterruptedException {
        List<PlaygroundState.Node> nodes = Parallel.times(nodeCount, this::node);
        int readyNode = nodes.stream().map(PlaygroundState.Node::state).toList().indexOf("ready");
        if (readyNode >= 0) {
            keys.refresh(readyNode);
        }
        List<PlaygroundState.Link> links = new ArrayList<>();
        for (int first = 0; first < nodeCount; first++) {
            for (int second = first + 1; second < nodeCount; second++) {
                LinkQuality quality = proxy.quality(first, second);
                double baseMillis = baseMillis(first, second);
                long rate = proxy.rate(first, second);
                links.add(new PlaygroundState.Link(
                        first,
                        second,
                        quality.isCut(),
                        baseMillis,
                        quality.roundTripMillis() - baseMillis,
                        rate == FaultProxy.UNLIMITED ? null : rate / BYTES_PER_KILOBIT));
            }
        }
        long nanos = System.nanoTime();
        List<Item> items = keys.items();
        List<PlaygroundState.Row> rows = rows(items);
        return new PlaygroundState(
                keys.name(),
                nodes,
                links,
                rows,
                commandLog.latest(),
                commandLog.counters(items, rows, nanos),
                recoveryLog.snapshot());
    }

    private double baseMillis(int first, int second) {
        return network == null ? 0 : network.roundTrip(first, second);
    }

    /// Returns the quality of a connected link to whose round trip the user has added `delayMillis`.
    LinkQuality connectedLink(int first, int second, int delayMillis) {
        return new LinkQuality(baseMillis(first, second) + delayMillis, 0, 0, false);
    }

    private PlaygroundState.Node node(int node) throws InterruptedException {
        String site = network == null ? null : network.locations().get(node);
        String name = cluster.nodes().get(node).name();
        try {
            NodeStatus status = inspector.status(node, false);
            String state = !cluster.isAlive(node) ? "elsewhere" : status.node().isReady() ? "ready" : "starting";
            return new PlaygroundState.Node(name, site, state, (int) status.members().stream()
                    .filter(NodeStatus.Member::reachable)
                    .count());
        } catch (IOException unreachable) {
            return new PlaygroundState.Node(name, site, cluster.isAlive(node) ? "starting" : "killed", 0);
        }
    }

    private List<PlaygroundState.Row> rows(List<Item> items) throws IOException, InterruptedException {
        List<List<Inspector.@Nullable Replica>> byNode = Parallel.times(nodeCount, node -> replicasAt(node, items));
        List<PlaygroundState.Row> rows = new ArrayList<>();
        for (Item item : items) {
            List<Inspector.@Nullable Replica> cells = new ArrayList<>();
            // The number of rows so far is the index of the current item.
            byNode.forEach(replicas -> cells.add(replicas.get(rows.size())));
            rows.add(new PlaygroundState.Row(item.protocol(), item.key(), cells));
        }
        return rows;
    }

    private List<Inspector.@Nullable Replica> replicasAt(int node, List<Item> items) throws InterruptedException {
        List<Inspector.@Nullable Replica> replicas = new ArrayList<>();
        for (Item item : items) {
            try {
                replicas.add(inspector.replica(node, item.key()));
            } catch (IOException downOrStarting) {
                replicas.add(null);
            }
        }
        return replicas;
    }

    void setUp() throws Refusal, IOException, InterruptedException {
        requireHealthy("add namespaces");
        keys.addNamespaces(0);
    }

    private void requireHealthy(String purpose) throws Refusal, InterruptedException {
        for (int node = 0; node < nodeCount; node++) {
            int from = node;
            if (!inspector.isReady(node)
                    || IntStream.range(0, nodeCount)
                            .anyMatch(to -> proxy.quality(from, to).isCut())) {
                throw new Refusal("All nodes must be ready and connected to " + purpose + ". " + HEAL_ADVICE);
            }
        }
    }

    void renameKey(String name) throws Refusal {
        keys.rename(name);
        recoveryLog.finish();
    }

    PlaygroundState.Command send(int node, Protocol protocol, boolean isWrite) throws Refusal {
        Item item = keys.item(protocol);
        try (Client client = new Client(node, cluster.nodes().get(node), 0)) {
            return commandLog.add(isWrite ? client.write(item, commandLog.nextValue()) : client.read(item));
        }
    }

    /// Refuses the action if another process started the node. Connections to such a node do not pass through the
    /// proxy.
    private void requireStartedHere(int node) throws Refusal, InterruptedException {
        if (node(node).state().equals("elsewhere")) {
            throw new Refusal(cluster.nodes().get(node).name()
                    + " was started in another terminal. Stop it there. Then run bin/murmur dev --heal, or click"
                    + " Heal everything in the playground.");
        }
    }

    synchronized void setLink(int first, int second, LinkQuality quality)
            throws Refusal, IOException, InterruptedException {
        requireStartedHere(first);
        requireStartedHere(second);
        if (proxy.quality(first, second).isCut() && !quality.isCut()) {
            startRecording((from, to) -> (from == first && to == second) || (from == second && to == first));
        }
        proxy.setQuality(first, second, quality);
        proxy.setRate(first, second, FaultProxy.UNLIMITED);
    }

    /// Connects a link, and limits its bandwidth.
    synchronized void limitLink(int first, int second, int kilobits) throws Refusal, IOException, InterruptedException {
        setLink(first, second, connectedLink(first, second, 0));
        proxy.setRate(first, second, kilobits * BYTES_PER_KILOBIT);
    }

    synchronized void isolate(int node) throws Refusal, InterruptedException {
        for (int index = 0; index < nodeCount; index++) {
            requireStartedHere(index);
        }
        proxy.isolate(node, true);
    }

    synchronized void kill(int node) throws Refusal, InterruptedException {
        requireStartedHere(node);
        if (IntStream.range(0, nodeCount).noneMatch(second -> second != node && cluster.isAlive(second))) {
            throw new Refusal("This is the last running node. Without it, murmur dev would end.");
        }
        cluster.kill(node);
    }

    synchronized void start(int node) throws Refusal, IOException, InterruptedException {
        requireStartedHere(node);
        if (!cluster.isAlive(node)) {
            startRecording((from, to) -> from == node || to == node);
            cluster.start(node);
        }
    }

    /// Kills a node, deletes its data directory, and starts a replacement whose links are connected.
    synchronized void loseDisk(int node) throws Refusal, IOException, InterruptedException {
        // The replacement needs a majority, and the user's data must stay on the other two nodes.
        int one = (node + 1) % nodeCount;
        int other = (node + 2) % nodeCount;
        if (!inspector.isReady(one)
                || !inspector.isReady(other)
                || proxy.quality(one, other).isCut()) {
            throw new Refusal("The other two nodes must be ready and connected to replace a disk. " + HEAL_ADVICE);
        }
        for (int index = 0; index < nodeCount; index++) {
            requireStartedHere(index);
        }
        inspector.requireNoPlan(one);
        cluster.kill(node);
        proxy.isolate(node, false);
        DiskLoss.replace(cluster, inspector, node);
        commandLog.noteDiskLoss(System.nanoTime());
        start(node);
    }

    /// Restores all links, and starts all killed nodes.
    synchronized void heal() throws IOException, InterruptedException {
        List<Integer> killed = new ArrayList<>();
        Set<List<Integer>> cutLinks = new HashSet<>();
        for (int node = 0; node < nodeCount; node++) {
            int from = node;
            IntStream.range(0, nodeCount)
                    .filter(to -> proxy.quality(from, to).isCut())
                    .forEach(to -> cutLinks.add(List.of(from, to)));
            if (node(node).state().equals("killed")) {
                killed.add(node);
            }
        }
        if (!killed.isEmpty() || !cutLinks.isEmpty()) {
            startRecording(
                    (from, to) -> killed.contains(from) || killed.contains(to) || cutLinks.contains(List.of(from, to)));
        }
        for (int first = 0; first < nodeCount; first++) {
            for (int second = 0; second < first; second++) {
                proxy.setQuality(first, second, connectedLink(first, second, 0));
            }
        }
        proxy.setRate(FaultProxy.UNLIMITED);
        for (int node : killed) {
            cluster.start(node);
        }
    }

    /// Begins a transaction in each commit protocol, and kills their coordinator before it decides. Returns the
    /// index of the killed node.
    synchronized int killCoordinator() throws Refusal, IOException, InterruptedException {
        requireHealthy("begin the transactions");
        List<Item> items = List.of(keys.item(Protocol.TWO_PHASE), keys.item(Protocol.THREE_PHASE));
        // Prefer a node that leads none of the keys, so that the kill removes only the coordinator.
        List<Integer> candidates =
                new ArrayList<>(IntStream.range(0, nodeCount).boxed().toList());
        for (String key : items.stream().flatMap(item -> item.keys().stream()).toList()) {
            int leader = inspector.indexOf(inspector.replica(0, key).leader());
            if (candidates.size() > 1) {
                candidates.removeIf(node -> node == leader);
            }
        }
        int coordinator = candidates.getLast();
        requireStartedHere(coordinator);
        CrashDuringWrites.run(cluster, coordinator, items, commandLog::nextValue, SEND_MILLIS)
                .forEach(commandLog::add);
        return coordinator;
    }

    /// Starts recording the recovery from a fault, and ends the previous recording.
    private void startRecording(BiPredicate<Integer, Integer> isAffected) throws IOException, InterruptedException {
        recoveryLog.finish();
        List<Item> items = keys.items();
        RecoveryLog log = new RecoveryLog(recoveryLog.snapshot().number() + 1, rows(items), isAffected);
        recoveryLog = log;
        proxy.setObserver(log::record);
        Thread.startVirtualThread(() -> pollUntilConverged(log, items));
    }

    /// Polls the replicas until they have agreed for [#AFTERMATH_MILLIS], or the maximum time has passed.
    private void pollUntilConverged(RecoveryLog log, List<Item> items) {
        try {
            long endMillis = RECORDING_MILLIS_MAX;
            while (!log.isFinished() && log.elapsedMillis() < endMillis) {
                List<PlaygroundState.Row> rows = rows(items);
                log.record(rows);
                boolean isAgreed = rows.stream().allMatch(row -> row.agreed() != null);
                endMillis =
                        isAgreed ? Math.min(endMillis, log.elapsedMillis() + AFTERMATH_MILLIS) : RECORDING_MILLIS_MAX;
                Pause.millis(POLL_MILLIS);
            }
        } catch (IOException | InterruptedException _) {
            // The process is shutting down.
        } finally {
            log.finish();
        }
    }
}
