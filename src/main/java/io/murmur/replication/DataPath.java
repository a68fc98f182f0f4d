package io.murmur.replication;

import io.murmur.actor.Inbox;
import io.murmur.actor.access.UserActor;
import io.murmur.actor.background.BackgroundActor;
import io.murmur.actor.background.LaneSurveys;
import io.murmur.actor.capacity.CapacityActor;
import io.murmur.actor.coordinator.CoordinatorActor;
import io.murmur.actor.coordinator.Coordinators;
import io.murmur.actor.gossip.GossipActor;
import io.murmur.actor.gossip.GossipView;
import io.murmur.actor.replica.LaneActor;
import io.murmur.actor.replica.ReaderActor;
import io.murmur.actor.replica.ReplicaDependencies;
import io.murmur.actor.transport.TransferActor;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.gossip.GossipMachine;
import io.murmur.cluster.gossip.GossipSettings;
import io.murmur.cluster.gossip.GossipTable;
import io.murmur.cluster.gossip.Members;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.load.LoadMessage;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.config.settings.ReplicaActorSettings;
import io.murmur.leaderless.operation.CoordinatorMachine;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.transport.wire.message.Relayed;
import io.murmur.watch.NodeGuardian;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;

/// Creates and starts the actors that execute operations in leaderless namespaces: coordinators, lanes and readers.
/// It also starts the gossip actor. `NodeReplicas` creates this class once the node is a member of its cluster.
public final class DataPath {

    /// The dependencies that this node needs to gossip its condition to other nodes.
    ///
    /// @param interval the length of a gossip round
    /// @param operationsPerSecond the rate of client operations
    public record GossipDependencies(
            FormedCluster formed,
            Duration interval,
            GossipView view,
            DoubleSupplier operationsPerSecond,
            LongSupplier freeDiskBytes) {

        /// @param boot the random number that identifies this start of the process
        GossipMachine newMachine(NodeId self, long boot) {
            Members members = new Members(formed.nodes());
            return new GossipMachine(
                    new GossipMachine.Identity(self, boot),
                    members,
                    GossipTable.empty(members.count()),
                    GossipSettings.DEFAULT,
                    new SplittableRandom(boot));
        }
    }

    /// The threads of the actors.
    ///
    /// @param waker wakes the actors that may wait for the disk
    /// @param clientThread selects the thread that serves all connections, or is null if several threads do
    public record Threads(Executor waker, @Nullable Props clientThread) {}

    /// The maximum number of queued gossip messages. Further messages are dropped, and later rounds send their
    /// content again.
    private static final int GOSSIP_QUEUE_CAPACITY = 1_024;
    /// The maximum number of queued messages for background work. Further messages are dropped and requested again
    /// later.
    private static final int BACKGROUND_QUEUE_CAPACITY = 65_536;

    private static final Props LANE_DISPATCHER = DispatcherSelector.fromConfig(PekkoSettings.LANE_DISPATCHER);
    private static final Props READER_DISPATCHER = DispatcherSelector.fromConfig(PekkoSettings.READER_DISPATCHER);

    private final ReplicaActorSettings actorSettings;
    private final CoordinatorSettings settings;
    private final ReplicaDependencies replicas;
    private final NamespaceSource namespaces;
    private final GossipDependencies condition;
    private final Coordinators coordinators;
    private final List<Inbox<LaneActor.Command>> lanes = new ArrayList<>();
    private final List<Inbox<ReaderActor.Command>> readers = new ArrayList<>();
    private final Inbox<GossipActor.Command> gossip = new Inbox<>(GOSSIP_QUEUE_CAPACITY);
    private final Inbox<BackgroundActor.Command> background = new Inbox<>(BACKGROUND_QUEUE_CAPACITY);
    private final Inbox<ReaderActor.Command> cacheReader;
    private final @Nullable Props clientThread;
    private final LaneSurveys surveys;
    private final List<AtomicInteger> inFlight = new ArrayList<>();
    private final AtomicInteger recoveringLanes;
    private volatile long replicasChecksum;
    private final CompletableFuture<Void> recovered = new CompletableFuture<>();

    /// @param laneCount the number of lanes
    /// @param coordinatorCount the number of coordinators
    /// @param condition the dependencies for gossiping this node's condition
    public DataPath(
            int laneCount,
            ReplicaActorSettings actorSettings,
            int coordinatorCount,
            CoordinatorSettings settings,
            ReplicaDependencies replicas,
            NamespaceSource namespaces,
            GossipDependencies condition,
            Threads threads) {
        this.clientThread = coordinatorCount == 1 ? threads.clientThread() : null;
        this.cacheReader = new Inbox<>(actorSettings.waitingMax());
        this.actorSettings = actorSettings;
        this.settings = settings;
        this.replicas = replicas;
        this.namespaces = namespaces;
        this.condition = condition;
        this.coordinators = new Coordinators(coordinatorCount, settings.limits().inFlightMax(), replicas.clock());
        this.recoveringLanes = new AtomicInteger(laneCount);
        for (int lane = 0; lane < laneCount; lane++) {
            lanes.add(new Inbox<>(actorSettings.waitingMax(), LaneActor.Command::objectBytes, threads.waker()));
        }
        this.surveys = new LaneSurveys(lanes);
        for (int reader = 0; reader < actorSettings.readers(); reader++) {
            readers.add(new Inbox<>(actorSettings.waitingMax(), _ -> 0, threads.waker()));
        }
    }

    /// Creates the dispatcher that delivers incoming messages to the actors of this node.
    ///
    /// @param transfers receives the pieces of messages that are too large for one frame
    /// @param users receives messages about users
    /// @param capacity receives messages about sizes and uses of keys
    /// @param shardReceiver receives the frames for the shard, which runs the `raft` and `paxos` namespaces
    /// @param loadReceiver receives messages about the load of nodes
    /// @param links decodes the messages of linked clusters
    public MessageDispatcher newDispatcher(
            Inbox<TransferActor.Command> transfers,
            Inbox<UserActor.Command> users,
            Inbox<CapacityActor.Command> capacity,
            BiConsumer<NodeId, ShardFrame> shardReceiver,
            BiConsumer<NodeId, LoadMessage> loadReceiver,
            Function<Relayed, @Nullable Message> links,
            Broker broker,
            KeyStatistics keys) {
        return new MessageDispatcher(
                replicas.self().node(),
                coordinators,
                lanes,
                clientThread == null ? readers : List.of(cacheReader),
                transfers,
                background,
                gossip,
                users,
                capacity,
                shardReceiver,
                loadReceiver,
                links,
                broker,
                keys,
                replicas.clock());
    }

    public Coordinators coordinators() {
        return coordinators;
    }

    /// Returns the dependencies that the actors share.
    public ReplicaDependencies replicas() {
        return replicas;
    }

    public NamespaceSource namespaces() {
        return namespaces;
    }

    /// Returns the inbox of the [BackgroundWork], which receives messages from other nodes and from this node's
    /// lanes.
    public Inbox<BackgroundActor.Command> background() {
        return background;
    }

    /// Returns the object through which other actors query the lanes about their replicas.
    LaneSurveys surveys() {
        return surveys;
    }

    /// Starts all actors. The result completes when every lane has replayed its journal.
    ///
    /// @param wasCleanShutdown whether the node's previous run ended with a clean shutdown
    /// @param hasLostData whether the node has lost data and must catch up with other nodes
    /// @param boot the random number that identifies this start of the process
    public CompletableFuture<Void> start(
            ActorRef<NodeGuardian.Command> guardian, boolean wasCleanShutdown, boolean hasLostData, long boot) {
        for (int lane = 0; lane < lanes.size(); lane++) {
            var laneSettings = new LaneActor.Lane(
                    lane,
                    partitionsOf(lane),
                    wasCleanShutdown,
                    hasLostData,
                    actorSettings.snapshotEvery(),
                    namespaces,
                    _ -> onLaneReady());
            NodeGuardian.start(
                    guardian,
                    LaneActor.create(replicas, laneSettings, lanes.get(lane)),
                    "lane-" + lane,
                    LANE_DISPATCHER);
        }
        for (int reader = 0; reader < readers.size(); reader++) {
            NodeGuardian.start(
                    guardian, ReaderActor.create(replicas, readers.get(reader)), "reader-" + reader, READER_DISPATCHER);
        }
        if (clientThread != null) {
            NodeGuardian.start(
                    guardian, ReaderActor.createForCache(replicas, cacheReader, readers), "cache-reader", clientThread);
        }
        for (int index = 0; index < coordinators.count(); index++) {
            NodeGuardian.start(
                    guardian,
                    newCoordinator(index, boot),
                    "coordinator-" + index,
                    Objects.requireNonNullElse(clientThread, Props.empty()));
        }
        NodeGuardian.start(
                guardian, GossipActor.create(gossipActorDependencies(boot), gossip), "gossip", Props.empty());
        return recovered;
    }

    private GossipActor.Dependencies gossipActorDependencies(long boot) {
        return new GossipActor.Dependencies(
                condition.newMachine(replicas.self().node(), boot),
                condition.interval(),
                this::condition,
                condition.view(),
                replicas.newOutbox(),
                replicas.clock());
    }

    /// Returns the condition to gossip. The lanes reply asynchronously, so the checksum of the replicas is one gossip
    /// round old.
    private NodeCondition condition() {
        surveys.sum(cluster().partitions(), sum -> replicasChecksum = sum);
        long epoch = cluster().partitionMap().epoch();
        // The epoch is passed twice: it is the version of both the partition map and the settings.
        return new NodeCondition(
                epoch,
                epoch,
                replicasChecksum,
                Math.round(condition.operationsPerSecond().getAsDouble()),
                inFlight(),
                Math.max(0, condition.freeDiskBytes().getAsLong()));
    }

    private ClusterState cluster() {
        return replicas.cluster().get();
    }

    /// Returns the partitions that belong to a lane. The list includes the partitions of other nodes, because such a
    /// partition may move to this node, or this node may store its writes for hinted handoff.
    private List<Integer> partitionsOf(int lane) {
        return IntStream.range(0, cluster().partitionMap().partitions().count())
                .filter(partition -> partition % lanes.size() == lane)
                .boxed()
                .toList();
    }

    /// Notifies the gossip and background actors of a later epoch.
    public void applyEpoch(FormedCluster formed) {
        gossip.offer(new GossipActor.Command.MembersChanged(new Members(formed.nodes())));
        background.offer(new BackgroundActor.Command.EpochChanged());
    }

    private void onLaneReady() {
        if (recoveringLanes.decrementAndGet() == 0) {
            recovered.complete(null);
        }
    }

    private Behavior<CoordinatorActor.Command> newCoordinator(int index, long boot) {
        AtomicInteger inFlightCount = new AtomicInteger();
        inFlight.add(inFlightCount);
        var dependencies = new CoordinatorActor.Dependencies(
                number -> new CoordinatorMachine(cluster(), namespaces, settings, number),
                replicas.cluster(),
                replicas.self().node(),
                replicas.newOutbox(),
                replicas.clock(),
                inFlightCount,
                replicas.features());
        Duration tick = Duration.ofMillis(settings.limits().tickMillis());
        return CoordinatorActor.create(dependencies, coordinators, index, boot, tick);
    }

    /// Returns the number of client operations in progress at a node. For another node, this is the last gossiped
    /// number.
    int operationsInFlightAt(NodeId node) {
        return node.equals(replicas.self().node())
                ? inFlight()
                : condition.view().operationsInFlightAt(node);
    }

    /// Returns the number of client operations in progress at this node.
    public int inFlight() {
        return inFlight.stream().mapToInt(AtomicInteger::get).sum();
    }
}
