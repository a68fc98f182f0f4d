package io.murmur.node;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.metrics.NodeMetrics;
import io.murmur.node.settings.AgreedSettings;
import io.murmur.node.settings.NodeSettings;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.redis.group.GroupListing;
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
final class ConsensusModel implements ReplicationModel {

    private final ConsensusGroups groups;
    private final NodeSettings settings;
    private final DataDirectory data;
    private final ConsensusGroups.Dependencies dependencies;
    private final CurrentCluster cluster;

    ConsensusModel(
            ConsensusGroups groups,
            NodeSettings settings,
            DataDirectory data,
            ConsensusGroups.Dependencies dependencies,
            CurrentCluster cluster) {
        this.groups = groups;
        this.settings = settings;
        this.data = data;
        this.dependencies = dependencies;
        this.cluster = cluster;
    }

    static GroupPlan planOf(FormedCluster formed, AgreedSettings agreed) {
        return new GroupPlan(agreed.namespaces(), formed.partitionMap(), formed.nodes());
    }

    @Override
    public boolean stores(Namespace namespace) {
        return switch (namespace.kind()) {
            case NamespaceKind.Raft _, NamespaceKind.Paxos _ -> true;
            case NamespaceKind.Leaderless _ -> false;
        };
    }

    @Override
    public ClientOperations operations(@Nullable ClientOperations others) {
        return new GroupListing(Objects.requireNonNull(others), groups::plan, groups.commands());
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
                ? groups.queryShard(shard -> shard.progress().opened(), 0L)
                : 0;
    }

    private static boolean isProgressReported() {
        return Safeguards.ALL.has(Safeguard.REPORT_RAFT_PROGRESS);
    }

    @Override
    public boolean isRebuilt() {
        return groups.queryShard(shard -> shard.afterStart().isRebuilt(), true);
    }

    @Override
    public @Nullable String catchingUp() {
        String obstacle = groups.startObstacle();
        if (obstacle != null) {
            return obstacle;
        }
        List<CatchUp.Behind> all = groups.queryShard(shard -> shard.afterStart().behind(), List.of());
        Map<String, Integer> counts = new TreeMap<>();
        // A replica that cannot reach a majority cannot catch up, so it is not counted. The result reads, for
        // example, "catches up in 1 Paxos group and 3 Raft groups".
        all.stream()
                .filter(this::hasMajority)
                .map(one -> groups.plan().namespaceOf(one.group()).isPaxos() ? " Paxos group" : " Raft group")
                .forEach(kind -> counts.merge(kind, 1, Integer::sum));
        List<String> parts = new ArrayList<>();
        counts.forEach((kind, count) -> parts.add(count + kind + (count == 1 ? "" : "s")));
        return parts.isEmpty() ? null : "catches up in " + String.join(" and ", parts);
    }

    /// Returns whether enough replicas are available for the given replica to catch up.
    private boolean hasMajority(CatchUp.Behind replica) {
        Replicas replicas = groups.plan().replicas().get(replica.group());
        ClusterState known = cluster.get();
        return replicas != null
                && replicas.isMajority(node ->
                        replica.available().contains(node) && (node.equals(known.self()) || known.isReachable(node)));
    }

    /// Returns the size of a majority. A replica that has lost data needs a majority of other replicas to get its
    /// rows back.
    @Override
    public int sourcesOfRebuild() {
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
    public long newestWrite() {
        return groups.queryShard(shard -> HybridTime.atMillis(shard.statistics().newestMillis()), 0L);
    }

    @Override
    public @Nullable String stuck() {
        return groups.stuck();
    }

    @Override
    public void prepare(FormedCluster later, AgreedSettings agreed) throws IOException {
        later.members().forEach(member -> groups.name(member.node(), member.name()));
        later.lost().forEach(lost -> groups.name(lost.was().node(), lost.was().name()));
        groups.follow(planOf(later, agreed), settings, data, dependencies);
    }

    @Override
    public void follow(FormedCluster later) {
        // Nothing to do: prepare() has switched the groups to this epoch, before any client could use it.
    }

    @Override
    public Set<Integer> caughtUp(Map<Integer, Long> moving) {
        return groups.caughtUp(moving);
    }

    @Override
    public CompletionStage<NodeView.AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> unreachable) {
        GroupPlan plan = groups.plan();
        if (plan.isEmpty()) {
            return CompletableFuture.completedFuture(new NodeView.AuditResult(AuditReport.EMPTY, List.of(), 0, 0));
        }
        long begunNanos = System.nanoTime();
        List<GroupId> groupIds = partitions.stream()
                .flatMap(partition -> plan.at(partition).stream())
                .toList();
        return groups.compare(groupIds, checksRows, ticket).thenApply(found -> {
            List<NodeView.ConsensusPartition> led = found.stream()
                    .map(one -> new NodeView.ConsensusPartition(
                            plan.namespaceOf(one.group()), plan.homeOf(one.group()), one))
                    .toList();
            return new NodeView.AuditResult(AuditReport.EMPTY, led, (System.nanoTime() - begunNanos) / 1e9, 0);
        });
    }

    @Override
    public CompletionStage<NodeView.KeyState> explain(Key key, Set<NodeId> unreachable, boolean isLocal) {
        GroupPlan plan = groups.plan();
        GroupId group = Objects.requireNonNull(plan.groupOf(key));
        return groups.explain(group, key, isLocal)
                .thenApply(shown -> new NodeView.ConsensusKey(plan.homeOf(group), shown));
    }

    @Override
    public Status status() {
        RowScrub scrub = groups.scrub();
        var integrity = scrub == null
                ? new NodeStatus.Integrity(0, 0, 0, 0)
                : new NodeStatus.Integrity(0, 0, scrub.ageSeconds(), scrub.flaws());
        ShardStatistics statistics = groups.statistics();
        return statistics == null
                ? new Status(new NodeStatus.Keys(0, 0, 0), 0, integrity, null)
                : new Status(keysOf(statistics), statistics.bytes(), integrity, groupStatusOf(statistics));
    }

    private NodeStatus.Keys keysOf(ShardStatistics statistics) {
        long owned = 0;
        long first = 0;
        for (Map.Entry<GroupId, Long> keys : statistics.keys().entrySet()) {
            owned += keys.getValue();
            first += groups.plan().isPreferredLeader(data.identity().node(), keys.getKey()) ? keys.getValue() : 0;
        }
        return new NodeStatus.Keys(owned, first, 0);
    }

    private NodeStatus.@Nullable ConsensusPartitions groupStatusOf(ShardStatistics statistics) {
        GroupPlan plan = groups.plan();
        if (plan.isEmpty()) {
            return null;
        }
        Map<String, Integer> leads = new TreeMap<>();
        statistics
                .groupsLedHere()
                .forEach(group -> leads.merge(plan.namespaceOf(group).name(), 1, Integer::sum));
        Map<String, Map<String, Integer>> leaders = new TreeMap<>();
        statistics
                .leaders()
                .forEach((group, leader) -> leaders.computeIfAbsent(
                                plan.namespaceOf(group).name(), _ -> new TreeMap<>())
                        .merge(leader.toString(), 1, Integer::sum));
        return new NodeStatus.ConsensusPartitions(statistics.keys().size(), statistics.fetching(), leads, leaders);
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
        CommitCounts none = new CommitCounts();
        metrics.bindTransactions(() -> groups.queryShard(Shard::commitCounts, none));
        metrics.bindRowScrub(groups::scrub);
    }

    @Override
    public void close() throws IOException {
        groups.close();
    }
}
