package io.murmur.replication;

import io.murmur.actor.background.Exchanges;
import io.murmur.actor.background.Filling;
import io.murmur.actor.background.LinkPulls;
import io.murmur.actor.background.ScrubStatistics;
import io.murmur.actor.replica.ReplicaStatistics;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.Rebuild;
import io.murmur.leaderless.antientropy.pieces.PieceLimits;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.purge.PurgeSettings;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.membership.view.KnownCluster;
import io.murmur.metrics.NodeMetrics;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.storage.DataDirectory;
import io.murmur.watch.NodeGuardian;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/// The [ReplicationModel] for `active` and `passive` namespaces. It consists of the actors that execute client
/// operations ([DataPath]) and their [BackgroundWork]. Thread-safe.
public final class LeaderlessModel implements ReplicationModel {

    private final DataDirectory data;
    private final KnownCluster cluster;
    private final DataPath dataPath;
    private final ReplicaStatistics replicas;
    private volatile Rebuild rebuild;
    private volatile @Nullable BackgroundWork background;

    public LeaderlessModel(DataDirectory data, KnownCluster cluster, DataPath dataPath, ReplicaStatistics replicas) {
        this.data = data;
        this.cluster = cluster;
        this.dataPath = dataPath;
        this.replicas = replicas;
        this.rebuild = Rebuild.of(() -> cluster.current().refillQuorum(), Safeguards.ALL);
    }

    /// Starts the actors. The result completes when every lane has replayed its journal.
    ///
    /// @param wasCleanShutdown whether the node's previous run ended with a clean shutdown
    /// @param onExchange receives the result of each anti-entropy exchange with another replica
    /// @param catchesUpAll whether a plan is changing quorums, in which case this node must catch up in all its
    ///     partitions
    public CompletableFuture<Void> start(
            ActorSystem<NodeGuardian.Command> guardian,
            long boot,
            NodeSettings settings,
            ByteRate repairRate,
            boolean wasCleanShutdown,
            Consumer<ExchangeNotice> onExchange,
            BooleanSupplier catchesUpAll,
            LinkPulls.LagListener onLinkLag,
            Runnable onCopied) {

        var recovered = dataPath.start(guardian, wasCleanShutdown, sourcesNeeded() > 0, boot);
        Consumer<ExchangeNotice> rebuildRecorder = this::recordExchange;
        Supplier<Set<Integer>> freeing = () -> dataPath.replicas()
                .statistics()
                .freeing(dataPath.replicas().clock().now());
        long heapBytes = Runtime.getRuntime().maxMemory();
        background = new BackgroundWork(
                guardian,
                boot,
                dataPath,
                settings.exchange().withRate(repairRate).withFeatures(cluster.features()),
                PieceLimits.of(settings.transfer().forHeap(heapBytes).oversizedBytesMax()),
                settings.scrub(),
                PurgeSettings.DEFAULT,
                () -> cluster.features().has(Feature.SIZE_LIMITS),
                new Exchanges.Callbacks(
                        this::sourcesNeeded,
                        // Both numbers only grow, so their sum changes whenever the data on disk or the cluster
                        // changes.
                        () -> data.syncedChain() + cluster.changeCount(),
                        freeing,
                        rebuildRecorder.andThen(onExchange)),
                catchesUpAll,
                new LinkPulls.Callbacks(freeing, onLinkLag, onCopied));
        return recovered;
    }

    private BackgroundWork background() {
        return Objects.requireNonNull(background, "the model is started before the node serves");
    }

    private synchronized void recordExchange(ExchangeNotice notice) {
        if (data.isRebuilding()) {
            rebuild.recordProgress(notice);
        }
    }

    /// Returns how many other nodes this node must still catch up with, or 0 if it has lost no data.
    private int sourcesNeeded() {
        return data.isRebuilding() ? rebuild.sourcesNeeded(cluster.get()) : 0;
    }

    @Override
    public int rebuildSourcesNeeded() {
        return Rebuild.sourcesNeeded(
                cluster.get().partitionMap(), cluster.current().refillQuorum());
    }

    /// Finds out what the replicas of this cluster have. A replica that does not reply may have keys.
    public CompletionStage<Content> content() {
        NodeStatus.Keys own = keys();
        if (own.owned() > 0) {
            return CompletableFuture.completedFuture(Content.KEYS);
        }
        ClusterState state = cluster.get();
        Set<NodeId> unreachable = new TreeSet<>(state.partitionMap().nodes());
        unreachable.removeIf(state::isReachable);
        return background()
                .verify(
                        IntStream.range(0, state.partitionMap().partitions().count())
                                .boxed()
                                .toList(),
                        false,
                        unreachable,
                        LinkedClusters.NONE)
                .thenApply(LeaderlessModel::contentOf)
                .exceptionally(_ -> Content.KEYS);
    }

    private static Content contentOf(AuditReport report) {
        List<AuditReport.Statement> replicas = report.partitions().stream()
                .flatMap(partition -> partition.statements().stream())
                .toList();
        if (!report.silent().isEmpty()
                || !report.declined().isEmpty()
                || replicas.stream().anyMatch(replica -> replica.root() != 0)) {
            return Content.KEYS;
        }
        return replicas.stream().anyMatch(replica -> replica.events() > 0) ? Content.EMPTY : Content.UNUSED;
    }

    /// Returns the progress of the partition moves that involve this node. Only in this model does a leaving replica
    /// hand over its rows.
    public Filling.Progress moves() {
        return background().moveProgress();
    }

    @Override
    public boolean stores(Namespace namespace) {
        return namespace.isLeaderless();
    }

    @Override
    public long durableProgress() {
        return data.syncedChain();
    }

    @Override
    public long openedProgress() {
        return data.openedChain();
    }

    @Override
    public synchronized boolean isRebuilt() {
        return !data.isRebuilding() || rebuild.isDone(cluster.get());
    }

    @Override
    public boolean isIntact() {
        return isRebuilt() && background().scrub().restoringCount() == 0;
    }

    /// Reports only a rebuild after data loss. A replica that has merely missed writes counts towards quorums
    /// immediately.
    @Override
    public synchronized @Nullable String describeCatchUp() {
        ClusterState clusterState = cluster.get();
        return !isRebuilt() && rebuild.isPossible(clusterState) ? "fetches the data that it has lost" : null;
    }

    @Override
    public void recover(Set<NodeId> survivors) {
        rebuild = Rebuild.fromSurvivors(survivors, node -> cluster.get().isReachable(node), Safeguards.ALL);
    }

    @Override
    public void recovered(Set<NodeId> survivors) {
        // Nothing to reset: another rebuild can begin only in a new process.
    }

    @Override
    public void acceptLossOfSoleReplicas() {
        // Nothing to do: the rebuild does not wait for a partition that has no other replicas.
    }

    @Override
    public long newestWriteTime() {
        return replicas.newest();
    }

    /// Always returns null. A failing actor stops the node, and no actor runs code that clients supply.
    @Override
    public @Nullable String stuckReason() {
        return null;
    }

    @Override
    public void prepareEpoch(FormedCluster nextEpoch, AgreedSettings agreed) {
        // Nothing to prepare: the lanes always cover all partitions.
    }

    @Override
    public void applyEpoch(FormedCluster nextEpoch) {
        dataPath.applyEpoch(nextEpoch);
        background().updateStatistics();
    }

    @Override
    public Set<Integer> caughtUpPartitions(Map<Integer, Long> moving) {
        Set<Integer> done = new TreeSet<>(moving.keySet());
        done.retainAll(moves().done().caughtUp().keySet());
        return done;
    }

    @Override
    public CompletionStage<NodeView.AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> unreachable) {
        long startNanos = System.nanoTime();
        return background()
                .verify(partitions, checksRows, unreachable, cluster.get().linked())
                .thenApply(report -> new NodeView.AuditResult(
                        report,
                        List.of(),
                        (System.nanoTime() - startNanos) / 1e9,
                        background().exchanges().agreementAgeSeconds()));
    }

    @Override
    public CompletionStage<NodeView.KeyState> explain(Key key, Set<NodeId> unreachable, boolean isLocal) {
        return background().explain(key, unreachable).thenApply(NodeView.LeaderlessKey::new);
    }

    @Override
    public Status status() {
        ScrubStatistics scrub = background().scrub();
        var integrity = new NodeStatus.Integrity(
                background().exchanges().agreementAgeSeconds(),
                background().pulls().behindSeconds(),
                scrub.ageSeconds(),
                scrub.flawCount());
        return new Status(keys(), data.objects().estimatedBytes(), integrity, null);
    }

    private NodeStatus.Keys keys() {
        NodeId self = data.identity().node();
        PartitionMap partitionMap = cluster.get().partitionMap();
        long ownedKeys = 0;
        long firstReplicaKeys = 0;
        long handoffKeys = 0;
        for (int partition = 0; partition < partitionMap.partitions().count(); partition++) {
            long keys = replicas.livingKeys(partition).total();
            ownedKeys += partitionMap.isReplica(self, partition) ? keys : 0;
            // Keys of partitions that this node does not replicate wait here to be handed to their replicas.
            handoffKeys += partitionMap.isReplica(self, partition) ? 0 : keys;
            firstReplicaKeys += partitionMap.replicasOf(partition).getFirst().equals(self) ? keys : 0;
        }
        return new NodeStatus.Keys(ownedKeys, firstReplicaKeys, handoffKeys);
    }

    @Override
    public Set<Integer> partitionsWithoutWriteQuorum() {
        return partitionsBelowWriteQuorum(cluster.get(), cluster.current());
    }

    static Set<Integer> partitionsBelowWriteQuorum(ClusterState state, Namespaces namespaces) {
        // All leaderless namespaces share the partitions, so the largest write quorum decides.
        int writeQuorum = namespaces.all().stream()
                .filter(namespace -> namespace.isLeaderless())
                .mapToInt(Namespace::writeQuorum)
                .max()
                .orElse(0);
        Set<Integer> partitions = new TreeSet<>();
        for (int partition = 0; partition < state.partitionMap().partitions().count(); partition++) {
            List<NodeId> replicas = state.replicasOf(partition).nodes();
            if (state.countReachable(replicas) < Math.min(writeQuorum, replicas.size())) {
                partitions.add(partition);
            }
        }
        return partitions;
    }

    @Override
    public void bindMetrics(NodeMetrics metrics) {
        BackgroundWork work = background();
        metrics.bindExchanges(work.exchanges());
        metrics.bindOversizedKeys(work.oversizedKeys());
        metrics.bindPulls(work.pulls());
        metrics.bindPurge(work.purges());
        metrics.bindHandoff(() -> keys().kept(), work.handoffs());
        metrics.bindScrub(work.scrub());
    }

    @Override
    public void close() {
        // Nothing to close: the actors stop with the actor system, and the node closes the data directory.
    }
}
