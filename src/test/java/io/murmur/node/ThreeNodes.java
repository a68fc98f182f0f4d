package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.murmur.actor.FrameStatistics;
import io.murmur.actor.Inbox;
import io.murmur.actor.LocalActors;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.PeerDirectory;
import io.murmur.actor.background.ExchangeStatistics;
import io.murmur.actor.background.Exchanges;
import io.murmur.actor.background.LinkPulls;
import io.murmur.actor.background.PullStatistics;
import io.murmur.actor.background.PurgeStatistics;
import io.murmur.actor.background.ScrubStatistics;
import io.murmur.actor.gossip.GossipView;
import io.murmur.actor.replica.LaneBatch;
import io.murmur.actor.replica.ReplicaDependencies;
import io.murmur.actor.replica.ReplicaGate;
import io.murmur.actor.replica.ReplicaStatistics;
import io.murmur.actor.transport.FrameActor;
import io.murmur.actor.transport.FrameIntake;
import io.murmur.actor.transport.MembershipMessages;
import io.murmur.actor.transport.TransferActor;
import io.murmur.capacity.Capacities;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.Partitions;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.config.settings.ReplicaActorSettings;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.SweepSettings;
import io.murmur.leaderless.antientropy.pieces.PieceLimits;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.purge.PurgeSettings;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.membership.peers.LocalExchange;
import io.murmur.membership.view.KnownCluster;
import io.murmur.membership.view.SlotOrder;
import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.messaging.pubsub.MemoryHost;
import io.murmur.node.fixture.Slowness;
import io.murmur.replication.BackgroundWork;
import io.murmur.replication.DataPath;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.storage.DamagedTables;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.Opening;
import io.murmur.storage.journal.StorageExtension;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameHeader;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.LargeMessages;
import io.murmur.transport.wire.Timing;
import io.murmur.watch.NodeGuardian;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;

/// Runs three nodes in one process, with all components between a client's operation and the disk. There are no
/// servers and no network.
final class ThreeNodes {

    static final int PARTITIONS = 4;
    static final long OPERATIONS_PER_SECOND = 77;
    private static final Duration GOSSIP_EVERY = Duration.ofMillis(50);
    private static final int NODES = 3;
    private static final long SECONDS_MAX = 60;
    private static final StorageSettings STORAGE = new StorageSettings(16L << 20, 8L << 20, 32L << 20, 1L << 20, 4_096);
    private static final int MAJORITY = 2;

    private record Node(
            DataDirectory dataDirectory,
            Peer peer,
            ActorSystem<NodeGuardian.Command> system,
            PeerDirectory peers,
            KnownCluster cluster,
            DataPath path,
            LocalActors local,
            ReplicaStatistics statistics,
            ActorRef<Frame> mailbox) {}

    /// Settings of the default namespace.
    ///
    /// @param replicas N of the cluster
    record Rules(int replicas, int writeQuorum, int readQuorum, boolean sloppy) {
        static final Rules USUAL = new Rules(NODES, MAJORITY, MAJORITY, false);
    }

    private final Path folder;
    private final int replicas;
    private final Namespaces namespaces;
    private final ReplicationLimits limits;
    private final ScrubSettings scrub;
    private final PurgeSettings purge;
    private final List<String> fatal = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final KeyStatistics keys = new KeyStatistics();
    private final List<BackgroundWork> background = new ArrayList<>();
    private final Map<NodeId, GossipView> reports = new TreeMap<>();
    private final Map<NodeId, FrameStatistics> frames = new TreeMap<>();
    private final Set<NodeId> full = ConcurrentHashMap.newKeySet();
    private long boots;
    private static final ExchangeSettings EXCHANGE = new ExchangeSettings(
            100,
            100,
            500,
            4,
            64 * 1024,
            4 << 20,
            new ByteRate.Fixed(16L << 20),
            60_000,
            64,
            256,
            SweepSettings.DEFAULT,
            Safeguards.ALL);

    ThreeNodes(Path folder) throws Exception {
        this(folder, ReplicationLimits.DEFAULT);
    }

    ThreeNodes(Path folder, ReplicationLimits limits) throws Exception {
        this(folder, limits, ScrubSettings.DEFAULT, PurgeSettings.DEFAULT);
    }

    ThreeNodes(Path folder, ReplicationLimits limits, ScrubSettings scrub, PurgeSettings purge) throws Exception {
        this(folder, limits, scrub, purge, Rules.USUAL);
    }

    /// Creates nodes whose default namespace has the given settings.
    ThreeNodes(Path folder, Rules rules) throws Exception {
        this(folder, ReplicationLimits.DEFAULT, ScrubSettings.DEFAULT, PurgeSettings.DEFAULT, rules);
    }

    private ThreeNodes(Path folder, ReplicationLimits limits, ScrubSettings scrub, PurgeSettings purge, Rules rules)
            throws Exception {
        this.replicas = rules.replicas();
        this.namespaces = new Namespaces(
                TestNamespace.active("default", rules.writeQuorum(), rules.readQuorum(), rules.sloppy()),
                List.of(new Namespace(
                        "passive",
                        1,
                        1,
                        ConflictRule.LAST_WRITER,
                        true,
                        ReplicationProtocol.PASSIVE,
                        ReadRepair.BLOCKING,
                        false)));
        this.purge = purge;
        this.folder = folder;
        this.limits = limits;
        this.scrub = scrub;
        startAll(() -> {}, false);
    }

    /// Starts all nodes.
    ///
    /// @param early runs after the nodes have been created and before any of their actors starts
    private void startAll(Runnable early, boolean crashed) throws Exception {
        List<Opening.Opened> dataDirectories = new ArrayList<>();
        List<Peer> identities = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            Opening opening = DataDirectory.open(
                    folder.resolve("n" + i),
                    STORAGE,
                    false,
                    new SplittableRandom(i),
                    failure -> fatal.add("" + failure));
            var opened = (Opening.Opened) opening;
            dataDirectories.add(opened);
            var identity = opened.dataDirectory().identity();
            identities.add(new Peer(identity.node(), identity.incarnation(), ++boots));
        }
        List<FormedCluster.Member> members = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            members.add(new FormedCluster.Member("n" + i, identities.get(i).node()));
        }
        FormedCluster base = FormedCluster.firstEpoch(
                new ClusterId(1, 2),
                new ClusterTerms(List.of("n0", "n1", "n2"), List.of(), replicas, PARTITIONS, ""),
                members);
        for (int i = 0; i < NODES; i++) {
            nodes.add(node(dataDirectories.get(i), identities.get(i), base));
        }
        connectAll();
        early.run();
        for (int i = 0; i < NODES; i++) {
            Node node = nodes.get(i);
            long boot = node.peer().boot();
            boolean clean = dataDirectories.get(i).clean() && !crashed;
            var recovered = node.path().start(node.system(), clean, false, boot);
            background.add(new BackgroundWork(
                    node.system(),
                    boot,
                    node.path(),
                    EXCHANGE,
                    PieceLimits.of(TransferLimits.DEFAULT.messageBytesMax()),
                    scrub,
                    purge,
                    () -> true,
                    new Exchanges.Callbacks(
                            () -> 0,
                            () -> node.dataDirectory().syncedChain()
                                    + node.cluster().changeCount(),
                            Set::of,
                            _ -> {}),
                    () -> false,
                    new LinkPulls.Callbacks(Set::of, (_, _, _) -> {}, () -> {})));
            recovered.get(SECONDS_MAX, TimeUnit.SECONDS);
        }
    }

    private static Config config() {
        return ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(PekkoSettings.requiredConfig())
                .withFallback(ConfigFactory.load());
    }

    private Node node(Opening.Opened opened, Peer self, FormedCluster base) {
        DataDirectory data = opened.dataDirectory();
        ActorSystem<NodeGuardian.Command> system =
                ActorSystem.create(NodeGuardian.create(fatal::add), "trio", config());
        StorageExtension.of(system.classicSystem())
                .setDataDirectory(data)
                .registerDecoder(LaneBatch.TAG, LaneBatch::decode);
        LocalIdentity localIdentity = new LocalIdentity(self, NodeClock.SYSTEM);
        localIdentity.setCluster(base);
        PeerDirectory peers = new PeerDirectory();
        LocalExchange exchange = new LocalExchange();
        FrameStatistics statistics = new FrameStatistics();
        frames.put(self.node(), statistics);
        ReplicaStatistics replicas = new ReplicaStatistics(PARTITIONS);
        Inbox<TransferActor.Command> transfers = new Inbox<>(1_000);
        Outbox.Routes ways =
                new Outbox.Routes(localIdentity, exchange, peers, TransferActor.senderFor(transfers), statistics);
        KnownCluster cluster = new KnownCluster(
                data.identity().actor(),
                base,
                new AgreedSettings(namespaces, List.of()),
                new SlotOrder(base.partitionMap(), CommonFeatures.ALL, false, System::nanoTime),
                _ -> {});
        var supplies = supplies(data, self.node(), cluster, ways, replicas);
        DataPath path = new DataPath(
                2,
                new ReplicaActorSettings(1, 1_000, 10),
                1,
                new CoordinatorSettings(limits, Safeguards.ALL),
                supplies,
                namespaces,
                gossip(self, base),
                new DataPath.Threads(Runnable::run, Props.empty()));
        exchange.open(path.newDispatcher(
                transfers,
                new Inbox<>(1),
                new Inbox<>(1),
                (_, _) -> {},
                (_, _) -> {},
                _ -> null,
                MemoryHost.alone(BrokerSettings.DEFAULT),
                keys));
        Outbox outbox = new Outbox(ways, FrameLimits.DEFAULT);
        var large = new TransferActor.Dependencies(
                new LargeMessages(FrameLimits.DEFAULT, TransferLimits.DEFAULT, self.boot()),
                peers,
                new Outbox(ways, FrameLimits.DEFAULT),
                exchange,
                NodeClock.SYSTEM);
        NodeGuardian.start(system, TransferActor.create(large, transfers), "transfer", Props.empty());
        var intake = new FrameIntake(
                new FrameIntake.Routes(localIdentity, exchange, new Deaf(), statistics), outbox, FrameLimits.DEFAULT);
        ActorRef<Frame> mailbox = NodeGuardian.start(system, FrameActor.create(intake), FrameActor.NAME, Props.empty());
        return new Node(data, self, system, peers, cluster, path, exchange, replicas, mailbox);
    }

    private ReplicaDependencies supplies(
            DataDirectory data, NodeId self, KnownCluster cluster, Outbox.Routes ways, ReplicaStatistics statistics) {
        return new ReplicaDependencies(
                data.identity().actor(),
                data,
                new LaneDecider(namespaces, ReplicaLimits.DEFAULT, Safeguards.ALL),
                () -> TestRunners.create(Safeguards.ALL),
                CommonFeatures.ALL,
                cluster,
                ReplicaLimits.DEFAULT,
                new ReplicaGate(() -> !full.contains(self), () -> true, () -> false),
                statistics,
                Capacities.UNLIMITED,
                _ -> {},
                NodeClock.SYSTEM,
                ways,
                FrameLimits.DEFAULT,
                new ReplicaDependencies.Stops(fatal::add, fatal::add));
    }

    /// Returns the gossip report that a node has about another node or about itself, or null if it has none.
    @Nullable
    DatedReport heard(int index, int of) {
        GossipView reported =
                Objects.requireNonNull(reports.get(nodes.get(index).peer().node()));
        return reported.reportOf(nodes.get(of).peer().node());
    }

    /// Breaks the connection between two nodes. Both still reach the third.
    void disconnect(int one, int other) {
        connectAll();
        for (int each : List.of(one, other)) {
            Map<NodeId, PeerDirectory.Entry> entries = new TreeMap<>();
            Node third = nodes.get(NODES - one - other);
            entries.put(third.peer().node(), new PeerDirectory.Entry(third.peer(), third.mailbox()::tell));
            nodes.get(each).peers().replace(entries);
        }
    }

    private DataPath.GossipDependencies gossip(Peer self, FormedCluster base) {
        GossipView reported = new GossipView(NODES, System::nanoTime);
        reports.put(self.node(), reported);
        return new DataPath.GossipDependencies(
                base, GOSSIP_EVERY, reported, () -> OPERATIONS_PER_SECOND, () -> 1L << 40);
    }

    /// Lets all nodes reach each other.
    private void connectAll() {
        isolate(-1);
    }

    /// Puts a node on one side of a network partition and the two others on the other. All of them notice it.
    void isolate(int index) {
        for (int i = 0; i < NODES; i++) {
            Map<NodeId, PeerDirectory.Entry> entries = new TreeMap<>();
            Map<NodeId, ClusterState.Member> known = new TreeMap<>();
            for (int j = 0; j < NODES; j++) {
                Node other = nodes.get(j);
                boolean isReachable = j == i || (i != index && j != index);
                Peer peer = other.peer();
                known.put(peer.node(), new ClusterState.Member(peer.incarnation(), isReachable ? 1 : 0, isReachable));
                if (j != i && isReachable) {
                    entries.put(peer.node(), new PeerDirectory.Entry(peer, other.mailbox()::tell));
                }
            }
            nodes.get(i).peers().replace(entries);
            nodes.get(i).cluster().update(known);
        }
    }

    Outcome ask(int index, ClientOperation operation) {
        return submit(index, operation).orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    /// Executes an operation with a short timeout. Meant for operations that are expected to fail.
    Outcome askBriefly(int index, ClientOperation operation) {
        return submit(index, operation, 300)
                .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    /// Drops all frames that a node sends. The node still considers the others reachable.
    void mute(int index) {
        nodes.get(index).peers().replace(Map.of());
    }

    void reconnect() {
        connectAll();
    }

    /// Delays all frames to the node from now on.
    void slowDown(int index, Duration delay) {
        Node slow = nodes.get(index);
        ActorRef<Frame> behind =
                NodeGuardian.start(slow.system(), Slowness.before(slow.mailbox(), delay), "slow-frames", Props.empty());
        nodes.set(
                index,
                new Node(
                        slow.dataDirectory(),
                        slow.peer(),
                        slow.system(),
                        slow.peers(),
                        slow.cluster(),
                        slow.path(),
                        slow.local(),
                        slow.statistics(),
                        behind));
        connectAll();
    }

    /// Blocks the node's disk for `millis`. Returns as soon as the disk is blocked.
    void occupyDisk(int index, long millis) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        JournalStore.Append append = new JournalStore(nodes.get(index).dataDirectory()).append("busy");
        append.add(1, new Slowness.Event(begun, Duration.ofMillis(millis)));
        var _ = append.submit();
        assertTrue(begun.await(SECONDS_MAX, TimeUnit.SECONDS));
    }

    /// Executes an operation and returns its trace.
    OperationTrace follow(int index, ClientOperation operation) {
        CompletableFuture<OperationTrace> answer = new CompletableFuture<>();
        nodes.get(index)
                .path()
                .coordinators()
                .submit(operation, SECONDS_MAX * 1_000, (_, trace) -> answer.complete(trace));
        return answer.orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    /// Blocks the node's coordinator for `millis`. Returns as soon as the coordinator is blocked.
    void occupyCoordinator(int index, ClientOperation operation, long millis) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        nodes.get(index).path().coordinators().submit(operation, SECONDS_MAX * 1_000, (_, _) -> {
            begun.countDown();
            LockSupport.parkNanos(millis * 1_000_000);
        });
        assertTrue(begun.await(SECONDS_MAX, TimeUnit.SECONDS));
    }

    CompletableFuture<Outcome> submit(int index, ClientOperation operation) {
        return submit(index, operation, SECONDS_MAX * 1_000);
    }

    private CompletableFuture<Outcome> submit(int index, ClientOperation operation, long timeoutMillis) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        nodes.get(index)
                .path()
                .coordinators()
                .submit(operation, timeoutMillis, (outcome, _) -> answer.complete(outcome));
        return answer;
    }

    /// Delivers a message whose deadline has passed to a node, as if the node had sent the message to itself.
    void deliverTooLate(int index, Message message) {
        Node node = nodes.get(index);
        assertTrue(node.local().deliver(node.peer().node(), message, Timing.withTimeout(0)));
    }

    /// Returns the total number of expired keys that the nodes have counted.
    long expiredKeys() {
        return keys.expired().sum();
    }

    /// Returns how many expired messages a node has dropped.
    long expired(int index) {
        return nodes.get(index).statistics().expiredCount();
    }

    /// Returns the size of all frames that a node has received.
    long bytesIn(int index) {
        return Objects.requireNonNull(frames.get(nodes.get(index).peer().node()))
                .bytesIn();
    }

    /// Returns how often a node has read corrupt data.
    long damaged(int index) {
        return nodes.get(index).statistics().damagedCount();
    }

    /// Returns the row of a key directly from the disk of one node, without a request to a replica.
    byte @Nullable [] rowOf(int index, Key key) throws Exception {
        return nodes.get(index).dataDirectory().objects().object(new Partitions(PARTITIONS).of(key), key);
    }

    /// Returns the statistics of a node's exchanges.
    ExchangeStatistics exchanges(int index) {
        return background.get(index).exchanges();
    }

    /// Returns how far the other replicas are behind a node's passive writes.
    PullStatistics pulls(int index) {
        return background.get(index).pulls();
    }

    /// Returns what scrubbing has found on a node.
    ScrubStatistics scrub(int index) {
        return background.get(index).scrub();
    }

    PurgeStatistics purges(int index) {
        return background.get(index).purges();
    }

    ActorId actorOf(int index) {
        return nodes.get(index).dataDirectory().identity().actor();
    }

    /// Makes a node refuse writes from now on, as if its disk were full.
    void fillDisk(int index) {
        full.add(nodes.get(index).peer().node());
    }

    void makeRoom(int index) {
        full.remove(nodes.get(index).peer().node());
    }

    /// Flips a bit in a node's row of `key`, in a way that the storage's checksums do not detect. Restarts all
    /// nodes.
    void corrupt(int index, Key key) throws Exception {
        byte[] row = Objects.requireNonNull(rowOf(index, key));
        row[row.length / 2] ^= 1;
        tamper(index, operations -> operations.put(Family.OBJECTS, placeOf(key), row));
    }

    /// Deletes a node's object and index row of `key`, as if it had never been written. Restarts all nodes.
    void loseRows(int index, Key key) throws Exception {
        tamper(index, operations -> {
            operations.delete(Family.OBJECTS, placeOf(key));
            operations.delete(Family.INDEX, placeOf(key));
        });
    }

    /// Deletes a node's object of `key` and keeps its index row. Restarts all nodes.
    void loseObject(int index, Key key) throws Exception {
        tamper(index, operations -> operations.delete(Family.OBJECTS, placeOf(key)));
    }

    /// Deletes a node's index row of `key` and keeps the object. Restarts all nodes.
    void loseIndexRow(int index, Key key) throws Exception {
        tamper(index, operations -> operations.delete(Family.INDEX, placeOf(key)));
    }

    /// Replaces a node's object of `key` and keeps its index row. Restarts all nodes.
    void restoreOldObject(int index, Key key, StoredObject older) throws Exception {
        tamper(index, operations -> operations.put(Family.OBJECTS, placeOf(key), older.encoded()));
    }

    /// Damages a block of a node's objects, and lets a compaction fail on it. Restarts all nodes.
    void failCompaction(int index) throws Exception {
        close();
        DamagedTables.failCompaction(folder.resolve("n" + index), Family.OBJECTS, 0);
        startAll(() -> {}, false);
    }

    boolean isIndexed(int index, Key key) throws Exception {
        return nodes.get(index).dataDirectory().objects().indexRow(new Partitions(PARTITIONS).of(key), key) != null;
    }

    private static byte[] placeOf(Key key) {
        return Keys.object(new Partitions(PARTITIONS).of(key), key);
    }

    private void tamper(int index, Consumer<WriteOperations> change) throws Exception {
        close();
        try (Database database = Database.open(folder.resolve("n" + index).resolve("db"), STORAGE)) {
            WriteOperations operations = new WriteOperations(1_024);
            change.accept(operations);
            database.write(operations.toBatch(), true);
        }
        startAll(() -> {}, false);
    }

    /// Compares the replicas of all partitions, through one node.
    AuditReport verify(int index, boolean reads) {
        List<Integer> all = IntStream.range(0, PARTITIONS).boxed().toList();
        return background
                .get(index)
                .verify(all, reads, Set.of(), LinkedClusters.NONE)
                .toCompletableFuture()
                .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    /// Collects the state of a key on all replicas, through one node.
    KeyReport explain(int index, Key key) {
        return background
                .get(index)
                .explain(key, Set.of())
                .toCompletableFuture()
                .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    NodeId nodeOf(int index) {
        return nodes.get(index).peer().node();
    }

    void restart() throws Exception {
        close();
        startAll(() -> {}, false);
    }

    /// Restarts all nodes as after a crash. A node gets the operation before its lanes have recovered.
    Outcome restartAfterACrash(int index, ClientOperation operation) throws Exception {
        close();
        List<CompletableFuture<Outcome>> answer = new ArrayList<>();
        startAll(() -> answer.add(submit(index, operation)), true);
        return answer.getFirst().orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    void close() throws Exception {
        List<String> early = List.copyOf(fatal);
        for (Node node : nodes) {
            node.system().terminate();
            node.system().getWhenTerminated().toCompletableFuture().get(SECONDS_MAX, TimeUnit.SECONDS);
            node.dataDirectory().close();
        }
        nodes.clear();
        background.clear();
        fatal.clear();
        Invariant.check(early.isEmpty(), early::toString);
    }

    /// Ignores membership messages. The nodes of this fixture send no heartbeats.
    private static final class Deaf implements MembershipMessages {
        @Override
        public void onGreeting(FrameHeader header, Message message) {
            throw new AssertionError("nobody greets here, but " + header.sender() + " did");
        }

        @Override
        public boolean admits(Peer sender) {
            return true;
        }

        @Override
        public void onFrameAccepted(NodeId sender) {
            // The tests decide which nodes are reachable.
        }

        @Override
        public void onFrameDropped(@Nullable FrameHeader header, String detail) {
            throw new AssertionError(detail);
        }
    }
}
