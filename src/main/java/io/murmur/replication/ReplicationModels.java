package io.murmur.replication;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.metrics.NodeMetrics;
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
public final class ReplicationModels implements AutoCloseable, RecoveryState.Replicas {

    private final List<ReplicationModel> models;

    public ReplicationModels(List<ReplicationModel> models) {
        this.models = List.copyOf(models);
    }

    /// Returns the sum over all models. If the disk is rolled back, the sum decreases, no matter which model made the
    /// lost writes.
    public long durableProgress() {
        return models.stream().mapToLong(ReplicationModel::durableProgress).sum();
    }

    public long openedProgress() {
        return models.stream().mapToLong(ReplicationModel::openedProgress).sum();
    }

    @Override
    public boolean isRebuilt() {
        return models.stream().allMatch(ReplicationModel::isRebuilt);
    }

    public boolean isIntact() {
        return models.stream().allMatch(ReplicationModel::isIntact);
    }

    @Nullable
    public String describeCatchUp() {
        return joinDescriptions(ReplicationModel::describeCatchUp);
    }

    void acceptLossOfSoleReplicas() {
        models.forEach(ReplicationModel::acceptLossOfSoleReplicas);
    }

    public int rebuildSourcesNeeded() {
        return models.stream()
                .mapToInt(ReplicationModel::rebuildSourcesNeeded)
                .max()
                .orElse(0);
    }

    @Override
    public void recover(Set<NodeId> survivors) {
        models.forEach(model -> model.recover(survivors));
    }

    @Override
    public void recovered(Set<NodeId> survivors) {
        models.forEach(model -> model.recovered(survivors));
    }

    public long newestWriteTime() {
        return models.stream()
                .mapToLong(ReplicationModel::newestWriteTime)
                .max()
                .orElse(0);
    }

    @Nullable
    public String stuckReason() {
        return joinDescriptions(ReplicationModel::stuckReason);
    }

    private @Nullable String joinDescriptions(Function<ReplicationModel, @Nullable String> query) {
        String descriptions =
                models.stream().map(query).filter(Objects::nonNull).collect(Collectors.joining(", and "));
        return descriptions.isEmpty() ? null : descriptions;
    }

    public void prepareEpoch(FormedCluster nextEpoch, AgreedSettings agreedSettings) throws IOException {
        for (ReplicationModel model : models) {
            model.prepareEpoch(nextEpoch, agreedSettings);
        }
    }

    public void applyEpoch(FormedCluster nextEpoch) {
        models.forEach(model -> model.applyEpoch(nextEpoch));
    }

    public Set<Integer> caughtUpPartitions(Map<Integer, Long> epochsByPartition) {
        Set<Integer> done = new TreeSet<>(epochsByPartition.keySet());
        // A partition has caught up only if it has caught up in every model.
        models.forEach(model -> done.retainAll(model.caughtUpPartitions(epochsByPartition)));
        return done;
    }

    /// Verifies the partitions in all models concurrently.
    public CompletionStage<NodeView.AuditResult> verify(
            List<Integer> partitions, boolean checksRows, long ticket, Set<NodeId> unreachable) {
        return models.stream()
                .map(model -> model.verify(partitions, checksRows, ticket, unreachable))
                .reduce((first, second) -> first.thenCombine(second, NodeView.AuditResult::plus))
                .orElseThrow();
    }

    public CompletionStage<NodeView.KeyState> explain(
            Namespace namespace, Key key, Set<NodeId> unreachable, boolean isLocal) {
        return models.stream()
                .filter(model -> model.stores(namespace))
                .findFirst()
                .orElseThrow()
                .explain(key, unreachable, isLocal);
    }

    public ReplicationModel.Status status() {
        return models.stream()
                .map(ReplicationModel::status)
                .reduce(ReplicationModel.Status::plus)
                .orElseThrow();
    }

    public long partitionsWithoutWriteQuorum() {
        return models.stream()
                .flatMap(model -> model.partitionsWithoutWriteQuorum().stream())
                .distinct()
                .count();
    }

    public void bindMetrics(NodeMetrics metrics) {
        models.forEach(model -> model.bindMetrics(metrics));
    }

    @Override
    public void close() throws IOException {
        for (ReplicationModel model : models) {
            model.close();
        }
    }
}
