package io.murmur.leaderless.antientropy;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.List;

/// The phase that tells this node's replicas which operation ids the peer has seen. The objects do not show that,
/// because a superseded write leaves no id in them. Without this phase, a replica that replaces another one would deny
/// such a write, and its retry would be executed again.
///
/// While a member is too old to show its ids, the replicas are told that no source is available.
final class OperationCopy implements ExchangePhase {

    /// The number of partitions in one request. Each takes up to 4 KiB of the reply.
    private static final int PAGE_PARTITIONS = 32;

    private final Context context;
    private final ClusterState cluster;
    private final List<Integer> partitions;
    private final int sources;
    private final boolean isRefill;
    private int copied;
    private boolean isDone;

    /// @param sources the number of replicas whose ids this node will have when it has finished catching up
    /// @param isRefill whether the copy is part of a [Rebuild]
    OperationCopy(Context context, ClusterState cluster, List<Integer> partitions, int sources, boolean isRefill) {
        this.context = context;
        this.cluster = cluster;
        this.partitions = List.copyOf(partitions);
        this.sources = sources;
        this.isRefill = isRefill;
    }

    @Override
    public void begin(Now now, Outputs<ExchangeNotice> out) {
        if (context.settings().sweep().features().has(Feature.OPERATION_COPIES)) {
            requestPage(now, out);
            return;
        }
        for (int partition : partitions) {
            inherit(partition, OperationBounds.NONE, 0, now, out);
        }
        copied = partitions.size();
    }

    private List<Integer> page() {
        return partitions.subList(copied, Math.min(copied + PAGE_PARTITIONS, partitions.size()));
    }

    private void requestPage(Now now, Outputs<ExchangeNotice> out) {
        var request = new SyncRequest.ShowOperations(context.requests().nextCorrelation(), page());
        context.requests().send(context.peer(), request, now, out);
    }

    @Override
    public void onReply(SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        List<Integer> page = page();
        if (!(reply instanceof SyncReply.OperationsShown(_, var bounds)) || bounds.size() != page.size()) {
            context.requests().failOnUnexpectedReply(reply);
            return;
        }
        for (int index = 0; index < page.size(); index++) {
            int partition = page.get(index);
            inherit(partition, bounds.get(index), sources, now, out);
        }
        copied += page.size();
        if (copied < partitions.size()) {
            requestPage(now, out);
        }
    }

    private void inherit(int partition, OperationBounds bounds, int sourceCount, Now now, Outputs<?> out) {
        context.stores().inherit(partition, cluster.epochOf(partition), bounds, sourceCount, isRefill, now, out);
    }

    @Override
    public void advance(Now now, Outputs<ExchangeNotice> out) {
        if (!isDone && copied == partitions.size() && context.stores().isDone()) {
            isDone = true;
            List<NodeId> lost = cluster.partitionMap().nodes().stream()
                    .filter(cluster::isLost)
                    .toList();
            out.publish(new ExchangeNotice.OperationsCopied(context.peer(), partitions, lost));
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }
}
