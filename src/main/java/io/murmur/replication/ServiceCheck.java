package io.murmur.replication;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.NodeId;
import io.murmur.membership.epochs.EpochHost;
import io.murmur.membership.recovery.RecoveryHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Checks whether this node serves again after a recovery (`murmur recover`). It reads from every partition as a
/// client would, so the check covers every kind of namespace. Thread-safe.
public final class ServiceCheck implements RecoveryHandler.Service {

    private static final long READ_TIMEOUT_MILLIS = 3_000;
    private static final int READ_BATCH_SIZE = 64;

    private final EpochHost epochs;
    private final Supplier<ClusterState> cluster;
    private final NamespaceSource namespaces;
    private final ClientOperations operations;
    private final BooleanSupplier isReady;

    /// @param isReady whether this node reports that it is ready
    public ServiceCheck(
            EpochHost epochs,
            Supplier<ClusterState> cluster,
            NamespaceSource namespaces,
            ClientOperations operations,
            BooleanSupplier isReady) {
        this.epochs = epochs;
        this.cluster = cluster;
        this.namespaces = namespaces;
        this.operations = operations;
        this.isReady = isReady;
    }

    @Override
    public List<String> waitsFor() {
        FormedCluster formed = epochs.formed();
        Recovery recovery = epochs.recovery();
        ClusterState clusterState = cluster.get();
        // Each entry completes the phrase "waiting for ...", for example "n2 to be started again".
        List<String> awaited = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        for (FormedCluster.Member member : formed.members()) {
            if (clusterState.isReachable(member.node())) {
                continue;
            }
            if (epochs.isRunning(member)) {
                awaited.add(member.name() + " to be filled");
            } else if (recovery.survivors().containsKey(member.node())) {
                awaited.add(member.name() + " to be started again");
            } else {
                absent.add(member.name() + (recovery.isVacant(member.node()) ? " (with an empty data directory)" : ""));
            }
        }
        // Absent members are reported only if the other members cannot form the quorums without them.
        if (!absent.isEmpty() && !hasQuorums(formed, node -> !isAbsent(formed, clusterState, node))) {
            awaited.add("more nodes to be started, since too few replicas are left: " + String.join(", ", absent));
        }
        String ownName = String.valueOf(formed.nameOf(clusterState.self()));
        if (awaited.isEmpty()
                && !(isReady.getAsBoolean()
                        && hasQuorums(formed, clusterState::isReachable)
                        && canReadAllPartitions())) {
            awaited.add(ownName + " to serve all partitions");
        }
        // A cluster that has members of an earlier version cannot decide epochs, so it cannot choose new stewards.
        if (awaited.isEmpty()
                && epochs.obstacle() == null
                && (formed.stewards().recovery() < recovery.number()
                        || Orders.lacksStewards(formed, epochs.viewpoint()))) {
            awaited.add("new stewards to be chosen");
        }
        return awaited;
    }

    private boolean isAbsent(FormedCluster formed, ClusterState clusterState, NodeId node) {
        FormedCluster.Member member = formed.member(node);
        return !clusterState.isReachable(node) && (member == null || !epochs.isRunning(member));
    }

    /// Returns whether the nodes that match `isAvailable` form the read and write quorums of every namespace in every
    /// partition.
    private boolean hasQuorums(FormedCluster formed, Predicate<NodeId> isAvailable) {
        int largestQuorum = namespaces.current().all().stream()
                .mapToInt(namespace -> Math.max(namespace.writeQuorum(), namespace.readQuorum()))
                .max()
                .orElseThrow();
        return formed.partitionMap().replicaSets().stream()
                .allMatch(replicaSet ->
                        replicaSet.nodes().stream().filter(isAvailable).count()
                                >= Math.min(largestQuorum, replicaSet.nodes().size()));
    }

    @Override
    public boolean canReadAllPartitions() {
        int partitions = epochs.formed().terms().partitions();
        for (int batchStart = 0; batchStart < partitions; batchStart += READ_BATCH_SIZE) {
            List<CompletableFuture<Outcome>> replies = IntStream.range(
                            batchStart, Math.min(partitions, batchStart + READ_BATCH_SIZE))
                    .mapToObj(this::read)
                    .toList();
            if (!replies.stream().allMatch(reply -> reply.join() instanceof Outcome.Listed)) {
                return false;
            }
        }
        return true;
    }

    private CompletableFuture<Outcome> read(int partition) {
        CompletableFuture<Outcome> reply = new CompletableFuture<>();
        // Listing one key is enough to show that the partition serves reads.
        operations.submit(
                new ClientOperation.List(partition, 0, 1, 0),
                READ_TIMEOUT_MILLIS,
                (outcome, _) -> reply.complete(outcome));
        return reply;
    }
}
