package io.murmur.node;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.metrics.NodeMetrics;
import io.murmur.node.recovery.RecoveryState;
import io.murmur.node.settings.AgreedSettings;
import io.murmur.server.http.NodeView;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All replication models of a node. Each method calls the method of the same name on every [ReplicationModel] and
/// combines the results. Thread-safe.
final class ReplicationModels implements AutoCloseable, RecoveryState.Replicas {

    private final List<ReplicationModel> all;

    ReplicationModels(List<ReplicationModel> all) {
        this.all = List.copyOf(all);
    }

    ClientOperations operations() {
        ClientOperations operations = null;
        // Each model wraps the operations of the models before it.
        for (ReplicationModel model : all) {
            operations = model.operations(operations);
        }
        return Objects.requireNonNull(operations);
    }

    /// Returns the sum over all models. If the disk is rolled back, the sum decreases, no matter which model made the
    /// lost writes.
    long durableProgress() {
        return all.stream().mapToLong(ReplicationModel::durableProgress).sum();
    }

    long openedProgress() {
        return all.stream().mapToLong(ReplicationModel::openedProgress).sum();
    }

    @Override
    public boolean isRebuilt() {
        return all.stream().allMatch(ReplicationModel::isRebuilt);
    }

    @Nullable
    String catchingUp() {
        return joined(ReplicationModel::catchingUp);
    }

    void acceptLossOfSoleReplicas() {
        all.forEach(ReplicationModel::acceptLossOfSoleReplicas);
    }

    int sourcesOfRebuild() {
        return all.stream().mapToInt(ReplicationModel::sourcesOfRebuild).max().orElse(0);
    }

    @Override
    public void recover(Set<NodeId> survivors) {
        all.forEach(model -> model.recover(survivors));
    }

    @Override
    public void recovered(Set<NodeId> survivors) {
        all.forEach(model -> model.recovered(survivors));
    }

    long newestWrite() {
        return all.stream().mapToLong(ReplicationModel::newestWrite).max().orElse(0);
    }

    @Nullable
    String stuck() {
        return joined(ReplicationModel::stuck);
    }

    private @Nullable String joined(Function<ReplicationModel, @Nullable String> query) {
        String answers = all.stream().map(query).filter(Objects::nonNull).collect(Collectors.joining(", and "));
        return answers.isEmpty() ? null : answers;
    }

    void prepare(FormedCluster later, AgreedSettings agreed) throws IOException {
        for (ReplicationModel model : all) {
            model.prepare(later, agreed);
        }
    }

    void follow(FormedCluster later) {
        all.forEach(model -> model.follow(later));
    }

    Set<Integer> caughtUp(Map<Integer, Long> moving) {
        Set<Integer> done = new TreeSet<>(moving.keySet());
        // A partition has caught up only if it has caught up in every model.
        all.forEach(model -> done.retainAll(model.caughtUp(moving)));
        return done;
    }

    /// Verifies the partitions in all models concurrently.
    CompletionStage<NodeView.AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> unreachable) {
        return all.stream()
                .map(model -> model.verify(partitions, checksRows, ticket, unreachable))
                .reduce((one, other) -> one.thenCombine(other, NodeView.AuditResult::plus))
                .orElseThrow();
    }

    CompletionStage<NodeView.KeyState> explain(Namespace namespace, Key key, Set<NodeId> unreachable, boolean isLocal) {
        return all.stream()
                .filter(model -> model.stores(namespace))
                .findFirst()
                .orElseThrow()
                .explain(key, unreachable, isLocal);
    }

    ReplicationModel.Status status() {
        return all.stream()
                .map(ReplicationModel::status)
                .reduce(ReplicationModel.Status::plus)
                .orElseThrow();
    }

    long partitionsWithoutWriteQuorum() {
        return all.stream()
                .flatMap(model -> model.partitionsWithoutWriteQuorum().stream())
                .distinct()
                .count();
    }

    void bindMetrics(NodeMetrics metrics) {
        all.forEach(model -> model.bindMetrics(metrics));
    }

    @Override
    public void close() throws IOException {
        for (ReplicationModel model : all) {
            model.close();
        }
    }
}
