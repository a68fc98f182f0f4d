package io.murmur.replication;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Replicas;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.membership.view.KnownCluster;
import io.murmur.metrics.NodeMetrics;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.Shard;
import io.murmur.shard.health.CatchUp;
import io.murmur.shard.hosting.CommitCounts;
import io.murmur.shard.hosting.ShardStatistics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.rows.RowScrub;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [ReplicationModel] for `raft` and `paxos` namespaces. It adapts [ConsensusGroups], which runs their groups, to
/// the rest of the node. Thread-safe.
public final class ConsensusModel implements ReplicationModel {

    private final ConsensusGroups groups;
    private final NodeSettings settings;
    private final DataDirectory data;
    private final ConsensusGroups.Dependencies dependencies;
    private final KnownCluster cluster;

    public ConsensusModel(
            ConsensusGroups groups,
            NodeSettings settings,
            DataDirectory data,
            ConsensusGroups.Dependencies dependencies,
            KnownCluster cluster) {
        this.groups = groups;
        this.settings = settings;
        this.data = data;
        this.dependencies = dependencies;
        this.cluster = cluster;
    }

    public static GroupPlan planOf(FormedCluster formed, AgreedSettings agreedSettings) {
        return new GroupPlan(
                agreedSettings.namespaces(),
                formed.partitionMap(),
                formed.nodes(),
                namespace -> formed.leaderOrder(namespace.leaders()),
                formed.planning().tokenFloor());
    }

    @Override
    public boolean stores(Namespace namespace) {
        return switch (namespace.kind()) {
            case NamespaceKind.Raft _, NamespaceKind.Paxos _ -> true;
            case NamespaceKind.Leaderless _ -> false;
        };
    }

    @Override
    public long durableProgress() {
        return isProgressReported()
                ? groups.queryShard(shard -> shard.progress().synced(), 0L)
                : 0;
    }

    @Override
    public long openedProgress() {
        return isProgressReported()
                ? groups.queryShard(shard -> shard.progress().countAtOpen(), 0L)
                : 0;
    }

    private static boolean isProgressReported() {
        return Safeguards.ALL.has(Safeguard.REPORT_RAFT_PROGRESS);
    }

    @Override
    public boolean isRebuilt() {
        return groups.queryShard(shard -> shard.startupCatchUp().isRebuilt(), true);
    }

    @Override
    public boolean isIntact() {
        return isRebuilt()
                && groups.queryShard(
                        shard -> !shard.isDamaged() && shard.statistics().fetching() == 0, true);
    }

    @Override
    public @Nullable String describeCatchUp() {
        String obstacle = groups.startObstacle();
        if (obstacle != null) {
            return obstacle;
        }
        List<CatchUp.LaggingReplica> laggingReplicas =
                groups.queryShard(shard -> shard.startupCatchUp().behind(), List.of());
        Map<String, Integer> counts = new TreeMap<>();
        // A replica that cannot reach a majority cannot catch up, so it is not counted. The result reads, for
        // example, "catches up in 1 Paxos group and 3 Raft groups".
        laggingReplicas.stream()
                .filter(this::hasMajority)
                .map(item -> groups.plan().namespaceOf(item.group()).isPaxos() ? " Paxos group" : " Raft group")
                .forEach(kind -> counts.merge(kind, 1, Integer::sum));
        List<String> parts = new ArrayList<>();
        counts.forEach((kind, count) -> parts.add(count + kind + (count == 1 ? "" : "s")));
        return parts.isEmpty() ? null : "catches up in " + String.join(" and ", parts);
    }

    /// Returns whether enough replicas are available for the given replica to catch up.
    private boolean hasMajority(CatchUp.LaggingReplica replica) {
        Replicas replicas = groups.plan().replicas().get(replica.group());
        ClusterState clusterState = cluster.get();
        return replicas != null
                && replicas.isMajority(node -> replica.available().contains(node)
                        && (node.equals(clusterState.self()) || clusterState.isReachable(node)));
    }

    /// Returns the size of a majority. A replica that has lost data needs a majority of other replicas to get its
    /// rows back.
    @Override
    public int rebuildSourcesNeeded() {
        return groups.plan().isEmpty()
                ? 0
                : Quorums.majorityOf(cluster.get().partitionMap().replicationFactor());
    }

    @Override
    public void recover(Set<NodeId> survivors) {
        groups.recover(survivors);
    }

    @Override
    public void recovered(Set<NodeId> survivors) {
        groups.recovered(survivors);
    }

    @Override
    public void acceptLossOfSoleReplicas() {
        groups.recoverSoleReplicas();
    }

    @Override
    public long newestWriteTime() {
        return groups.queryShard(shard -> HybridTime.atMillis(shard.statistics().newestMillis()), 0L);
    }

    @Override
    public @Nullable String stuckReason() {
        return groups.stuck();
    }

    @Override
    public void prepareEpoch(FormedCluster nextEpoch, AgreedSettings agreedSettings) throws IOException {
        nextEpoch.members().forEach(member -> groups.name(member.node(), member.name()));
        nextEpoch
                .lost()
                .forEach(lost -> groups.name(lost.member().node(), lost.member().name()));
        groups.applyPlan(planOf(nextEpoch, agreedSettings), settings, data, dependencies);
    }

    @Override
    public void applyEpoch(FormedCluster nextEpoch) {
        // Nothing to do: prepare() has switched the groups to this epoch, before any client could use it.
    }

    @Override
    public Set<Integer> caughtUpPartitions(Map<Integer, Long> moving) {
        return groups.caughtUp(moving);
    }

    @Override
    public CompletionStage<NodeView.AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> unreachable) {
        GroupPlan plan = groups.plan();
        if (plan.isEmpty()) {
            return CompletableFuture.completedFuture(new NodeView.AuditResult(AuditReport.EMPTY, List.of(), 0, 0));
        }
        long startNanos = System.nanoTime();
        List<GroupId> groupIds = partitions.stream()
                .flatMap(partition -> plan.groupsWithHome(partition).stream())
                .toList();
        return groups.compare(groupIds, checksRows, ticket).thenApply(comparisons -> {
            List<NodeView.ConsensusPartition> auditedGroups = comparisons.stream()
                    .map(item -> new NodeView.ConsensusPartition(
                            plan.namespaceOf(item.group()), plan.homeOf(item.group()), item))
                    .toList();
            return new NodeView.AuditResult(
                    AuditReport.EMPTY, auditedGroups, (System.nanoTime() - startNanos) / 1e9, 0);
        });
    }

    @Override
    public CompletionStage<NodeView.KeyState> explain(Key key, Set<NodeId> unreachable, boolean isLocal) {
        GroupPlan plan = groups.plan();
        GroupId group = Objects.requireNonNull(plan.groupOf(key));
        List<NodeId> voters = Objects.requireNonNull(plan.replicas().get(group)).voters();
        return groups.explain(group, key, isLocal)
                .thenApply(keyReport -> new NodeView.ConsensusKey(plan.homeOf(group), voters, keyReport));
    }

    @Override
    public Status status() {
        RowScrub scrub = groups.scrub();
        var integrity = scrub == null
                ? new NodeStatus.Integrity(0, 0, 0, 0)
                : new NodeStatus.Integrity(0, 0, scrub.ageSeconds(), scrub.damageCount());
        ShardStatistics statistics = groups.statistics();
        return statistics == null
                ? new Status(new NodeStatus.Keys(0, 0, 0), 0, integrity, null)
                : new Status(keysOf(statistics), statistics.bytes(), integrity, groupStatusOf(statistics));
    }

    private NodeStatus.Keys keysOf(ShardStatistics statistics) {
        long ownedKeys = 0;
        long preferredLeaderKeys = 0;
        for (Map.Entry<GroupId, Long> keys : statistics.keys().entrySet()) {
            ownedKeys += keys.getValue();
            preferredLeaderKeys +=
                    groups.plan().isPreferredLeader(data.identity().node(), keys.getKey()) ? keys.getValue() : 0;
        }
        return new NodeStatus.Keys(ownedKeys, preferredLeaderKeys, 0);
    }

    private NodeStatus.@Nullable ConsensusPartitions groupStatusOf(ShardStatistics statistics) {
        GroupPlan plan = groups.plan();
        if (plan.isEmpty()) {
            return null;
        }
        Map<String, Integer> ledGroupsByNamespace = new TreeMap<>();
        statistics
                .groupsLedHere()
                .forEach(group ->
                        ledGroupsByNamespace.merge(plan.namespaceOf(group).name(), 1, Integer::sum));
        Map<String, Map<String, Integer>> leaderCountsByNamespace = new TreeMap<>();
        statistics
                .leaders()
                .forEach((group, leader) -> leaderCountsByNamespace
                        .computeIfAbsent(plan.namespaceOf(group).name(), _ -> new TreeMap<>())
                        .merge(leader.toString(), 1, Integer::sum));
        return new NodeStatus.ConsensusPartitions(
                statistics.keys().size(), statistics.fetching(), ledGroupsByNamespace, leaderCountsByNamespace);
    }

    @Override
    public Set<Integer> partitionsWithoutWriteQuorum() {
        return Stream.of(
                        groups.raftStatistics().view().withoutMajority(),
                        groups.paxosStatistics().view().withoutMajority())
                .flatMap(Set::stream)
                .map(groups.plan()::homeOf)
                .collect(Collectors.toSet());
    }

    @Override
    public void bindMetrics(NodeMetrics metrics) {
        metrics.bindRaft(groups.raftStatistics());
        metrics.bindPaxos(groups.paxosStatistics());
        metrics.bindLocalReads(outcome -> groups.queryShard(shard -> shard.countOf(outcome), 0L));
        CommitCounts emptyCounts = new CommitCounts();
        metrics.bindTransactions(() -> groups.queryShard(Shard::commitCounts, emptyCounts));
        metrics.bindRowScrub(groups::scrub);
    }

    @Override
    public void close() throws IOException {
        groups.close();
    }
}
