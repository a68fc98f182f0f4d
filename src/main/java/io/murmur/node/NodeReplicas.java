package io.murmur.node;

import io.murmur.actor.background.OutageWatch;
import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.actor.replica.ReplicaDependencies;
import io.murmur.actor.replica.ReplicaGate;
import io.murmur.actor.replica.ReplicaStatistics;
import io.murmur.capacity.Capacities;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.config.settings.NodeSettings;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.leaderless.outage.OutageLog;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.RepairLimit;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.membership.epochs.WeakWrites;
import io.murmur.membership.view.KnownCluster;
import io.murmur.messaging.tracking.LeaderlessChanges;
import io.murmur.metrics.MeasuredOperations;
import io.murmur.metrics.NodeMetrics;
import io.murmur.replication.CapacityHost;
import io.murmur.replication.ConsensusGroups;
import io.murmur.replication.ConsensusModel;
import io.murmur.replication.DataPath;
import io.murmur.replication.LaneRunners;
import io.murmur.replication.LeaderlessModel;
import io.murmur.replication.ReplicationModels;
import io.murmur.replication.linked.LinkHost;
import io.murmur.server.redis.OperationRouter;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.server.redis.move.ChangedKeys;
import io.murmur.server.redis.move.CommandGate;
import io.murmur.server.redis.move.MoveServices;
import io.murmur.server.redis.statistics.RefusedCommands;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.StateFile;
import io.murmur.transport.link.LoopDispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

/// Creates and holds the replicas of all protocols on this node, and the ways in which requests reach them:
/// [#operations] for `active` and `passive` keys, and [#consensus] for `raft` and `paxos` keys.
final class NodeReplicas {

    private final NodeContext context;
    private final NodeSettings settings;
    private final NodeActors actors;
    private final KnownCluster known;
    private final NodeMessaging messaging;
    private final LiveSettings live;

    private final CapacityHost capacityHost;
    private final Capacities capacities;
    private final ReplicaStatistics statistics;
    private final RefusedCommands refusedCommands;
    private final OutageWatch outages;
    private final DataPath dataPath;
    private final ConsensusGroups consensus;
    private final LeaderlessModel leaderless;
    private final ReplicationModels models;
    private final ClientOperations unmeasuredOperations;
    private final WeakWrites weakWrites;
    private final MeasuredOperations operations;
    private final ChangedKeys changedKeys;
    private final MoveServices moves;

    /// The namespaces as the leaderless replicas see them, which includes a hidden copy.
    private final NamespaceSource leaderlessNamespaces;

    NodeReplicas(NodeContext context, KnownCluster known, NodeMessaging messaging, LiveSettings live) {
        this.context = context;
        this.settings = context.settings();
        this.actors = context.actors();
        this.known = known;
        this.messaging = messaging;
        this.live = live;
        this.leaderlessNamespaces = () -> known.current().forLeaderless();
        this.changedKeys = MoveServices.newChangedKeys(known);
        this.refusedCommands = new RefusedCommands(known, System::nanoTime);
        FormedCluster formed = known.formed();
        NodeMetrics metrics = context.metrics();
        DataDirectory data = context.dataDirectory();
        this.capacityHost = new CapacityHost(
                actors.self().boot(),
                formed.partitionMap().partitions(),
                settings.resources().useBytesMax(),
                known.agreedSettings().namespaces());
        this.capacities = capacityHost.capacities();
        this.consensus = new ConsensusGroups(
                ConsensusModel.planOf(formed, known.agreedSettings()), actors.linkThread(), known::isConfirmed);
        var linkActors = new LoopDispatcher(actors.guardian(), actors.linkThread());
        var consensusDependencies = consensusDependencies(linkActors);
        this.statistics =
                new ReplicaStatistics(formed.partitionMap().partitions().count());
        this.outages = newOutageWatch();
        this.dataPath = new DataPath(
                context.opened().lanes(),
                settings.replicaActors(),
                settings.coordinators(),
                settings.coordinator(),
                replicaDependencies(),
                leaderlessNamespaces,
                new DataPath.GossipDependencies(
                        formed,
                        Duration.ofMillis(settings.membership().gossipMillis()),
                        known.gossip(),
                        () -> metrics.readsPerSecond() + metrics.writesPerSecond(),
                        () -> context.report().disk().freeBytes()),
                new DataPath.Threads(linkActors::wake, settings.redis().threads() == 1 ? linkActors.register() : null));
        formed.members().forEach(member -> metrics.latencies().name(member.node(), member.name()));
        this.leaderless = new LeaderlessModel(data, known, dataPath, statistics);
        this.models = new ReplicationModels(
                List.of(leaderless, new ConsensusModel(consensus, settings, data, consensusDependencies, known)));
        this.unmeasuredOperations = new OperationRouter(dataPath.coordinators(), consensus::plan, consensus.commands());
        this.moves = new MoveServices(
                new CommandGate(known, context.users().users().commands(), System::nanoTime, Safeguards.ALL),
                changedKeys,
                dataPath.coordinators(),
                consensus::hasApplied,
                () -> context.report().disk().hasRoom());
        this.weakWrites = new WeakWrites(unmeasuredOperations, known);
        this.operations =
                new MeasuredOperations(weakWrites, metrics.operations(), metrics.latencies(), System::nanoTime);
    }

    private ConsensusGroups.Dependencies consensusDependencies(LoopDispatcher linkActors) {
        return new ConsensusGroups.Dependencies(
                context.newOutbox(),
                new BusyLinks(
                        actors,
                        linkActors,
                        context.newOutbox(),
                        () -> known.otherMembers(node -> known.isConfirmed() && known.isReachable(node))),
                messaging.broker(),
                messaging.tracking(),
                changedKeys::onGroupRowChanged,
                messaging.monitors(),
                context.metrics().keys(),
                capacities,
                known.functions()::get,
                known::isReachable,
                known::mayReceiveLeaders,
                node -> known.linkTimes().roundTripNanos(context.self(), node),
                () -> known.features().has(Feature.DATABASES),
                () -> known.mayTurnTimeBack(settings.membership().clockGuardMillis()),
                known.features(),
                live,
                known::wallMillis,
                context.fatal(),
                actors::stopOldCopy);
    }

    static RepairLimit repairLimit(NodeSettings settings) {
        return RepairLimit.forMessages(
                settings.transfer().forHeap(Runtime.getRuntime().maxMemory()).oversizedBytesMax());
    }

    private ReplicaDependencies replicaDependencies() {
        DataDirectory dataDirectory = context.dataDirectory();
        var decider =
                new LaneDecider(leaderlessNamespaces, settings.replica().with(repairLimit(settings)), Safeguards.ALL);
        var gate = new ReplicaGate(
                dataDirectory::hasSpace,
                () -> dataDirectory.freeSpace() != FreeSpace.NONE,
                () -> context.mayServe(known),
                known::isClockSkewed,
                context.recoveries()::isFilling);
        return new ReplicaDependencies(
                dataDirectory.identity().actor(),
                dataDirectory,
                decider,
                new LaneRunners(
                        context.users().users().commands(),
                        leaderlessNamespaces,
                        messaging.broker(),
                        messaging.monitors(),
                        known.functions()::get,
                        () -> known.features().has(Feature.DATABASES),
                        consensus.scriptInfo(),
                        capacities,
                        refusedCommands,
                        context.opened().lanes(),
                        settings),
                known.features(),
                known,
                settings.replica(),
                gate,
                statistics,
                capacities,
                row -> {
                    outages.onRowStored(row);
                    changedKeys.onLeaderlessRowChanged(row.key());
                    LeaderlessChanges.onRowStored(row, messaging.tracking());
                },
                known.clock(),
                actors.routes(),
                settings.frames(),
                new ReplicaDependencies.Stops(context.fatal(), actors::stopOldCopy));
    }

    private OutageWatch newOutageWatch() {
        NodeId self = context.self();
        ClusterState state = known.get();
        Map<NodeId, Set<Integer>> sharedPartitions = new TreeMap<>();
        state.peers().forEach(peer -> sharedPartitions.put(peer, new TreeSet<>(state.sharedWith(peer))));
        StateFile<OutageHistory> file = new StateFile<>(
                context.dataDirectory().file("cuts"),
                new StateFile.Codec<>(
                        OutageHistory.EMPTY,
                        OutageHistory::encode,
                        OutageHistory::decode,
                        "this node does not know of earlier network partitions"));
        OutageLog log = new OutageLog(sharedPartitions, file.read(), System.currentTimeMillis());
        return new OutageWatch(self, log, statistics::createdEventCount, System::currentTimeMillis, file::storeAsync);
    }

    /// Starts the leaderless replicas, and waits until they have recovered.
    void startLeaderless(LinkHost links, Runnable onCopied) throws ExecutionException, InterruptedException {
        leaderless
                .start(
                        actors.guardian(),
                        actors.self().boot(),
                        settings,
                        live,
                        context.opened().wasCleanShutdown(),
                        outages::onNotice,
                        () -> Steps.mustCatchUpAll(known.formed(), context.self()),
                        links::recordLag,
                        onCopied)
                .get();
    }

    /// Starts to exchange the sizes of limited databases with the other members.
    void startSizeExchange() {
        capacityHost.start(
                actors.guardian(),
                () -> known.otherMembers(node ->
                        known.features().has(Feature.SIZE_LIMITS) && known.isConfirmed() && known.isReachable(node)),
                () -> known.features().has(Feature.KEY_AGES),
                () -> CapacityHost.gatewaysOf(known.get(), known.features().has(Feature.LINKED_READS)),
                context.newOutbox());
    }

    /// Returns the operations for clients, which count in the metrics.
    ClientOperations operations() {
        return operations;
    }

    /// Returns the operations for the node's own checks.
    ClientOperations unmeasuredOperations() {
        return unmeasuredOperations;
    }

    MoveServices moves() {
        return moves;
    }

    WeakWrites weakWrites() {
        return weakWrites;
    }

    ConsensusGroups consensus() {
        return consensus;
    }

    LeaderlessModel leaderless() {
        return leaderless;
    }

    ReplicationModels models() {
        return models;
    }

    DataPath dataPath() {
        return dataPath;
    }

    ReplicaStatistics statistics() {
        return statistics;
    }

    RefusedCommands refusedCommands() {
        return refusedCommands;
    }

    OutageWatch outages() {
        return outages;
    }

    CapacityHost capacityHost() {
        return capacityHost;
    }

    Capacities capacities() {
        return capacities;
    }
}
