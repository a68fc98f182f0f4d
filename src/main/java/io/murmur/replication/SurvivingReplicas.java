package io.murmur.replication;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.consensus.audit.ComparedSurvivors;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.server.http.SurvivingRows;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the audits of `murmur recover` on this node's shard. Thread-safe.
///
/// @param isSupported whether all members know these audits
public record SurvivingReplicas(ConsensusGroups groups, Supplier<FormedCluster> cluster, BooleanSupplier isSupported)
        implements SurvivingRows {

    /// A shard that is not open never replies.
    private static final long TIMEOUT_SECONDS = 28;

    @Override
    public List<String> spreadNamespaces() {
        return groups.plan().namespaces().stream()
                .filter(namespace -> namespace.kind() instanceof NamespaceKind.Raft(var together)
                        && !together
                        && namespace.commit() != CommitProtocol.OFF)
                .map(Namespace::name)
                .toList();
    }

    @Override
    public @Nullable List<Group> compare(List<String> survivors, long ticket) {
        GroupPlan plan = groups.plan();
        List<GroupId> raftGroups = raftGroupsOf(plan);
        if (raftGroups.isEmpty() || survivors.size() < 2) {
            return List.of();
        }
        Set<NodeId> nodes = new TreeSet<>(survivors.stream()
                .map(cluster.get()::idOf)
                .filter(Objects::nonNull)
                .toList());
        List<ComparedSurvivors> results =
                isSupported.getAsBoolean() ? resultOf(groups.compareSurvivors(raftGroups, nodes, ticket)) : null;
        return results == null
                ? null
                : results.stream()
                        .map(result -> new Group(
                                plan.namespaceOf(result.rows().group()).name(),
                                plan.homeOf(result.rows().group()),
                                result))
                        .toList();
    }

    private static List<GroupId> raftGroupsOf(GroupPlan plan) {
        return plan.replicas().keySet().stream()
                .filter(group -> !plan.namespaceOf(group).isPaxos())
                .toList();
    }

    @Override
    public boolean discard(List<Replica> replicas) {
        SortedMap<GroupId, SortedMap<NodeId, Long>> generations = new TreeMap<>();
        for (Replica replica : replicas) {
            NodeId node = cluster.get().idOf(replica.node());
            if (node == null
                    || !isSupported.getAsBoolean()
                    || !raftGroupsOf(groups.plan()).contains(new GroupId(replica.group()))) {
                return false;
            }
            generations
                    .computeIfAbsent(new GroupId(replica.group()), _ -> new TreeMap<>())
                    .put(node, replica.generation());
        }
        List<Boolean> confirmations = resultOf(groups.discard(generations));
        return confirmations != null && !confirmations.contains(false);
    }

    @Override
    public String nameOf(NodeId node) {
        return String.valueOf(cluster.get().nameOf(node));
    }

    /// Returns the result of an audit, or null if it has failed.
    private static <T> @Nullable T resultOf(CompletionStage<T> audit) {
        try {
            return audit.toCompletableFuture()
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException _) {
            return null;
        }
    }
}
