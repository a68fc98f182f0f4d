package io.murmur.leaderless.operation;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.change.DropExpired;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The first step of a cleanup in a linked cluster. Another region may have renewed the expired values, and no quorum
/// of this region need know that yet. So this request asks all linked replicas for their context of the key. It then
/// returns the key to the [Cleanups], with a write that applies only to an object that includes these contexts.
///
/// A quorum would not do, because each region chooses its own. Nothing is resent. If a reply is missing, the expired
/// values stay until the key is used again.
final class LinkedRenewals implements RequestMachine {

    private static final int TIMEOUT_MILLIS = 5_000;

    private final Target target;
    private final Cleanups.Due due;
    private final Cleanups cleanups;

    /// The replicas that have not replied, each with the epoch of the partition in its cluster.
    private final SortedMap<NodeId, Long> awaited;

    private VersionVector contexts = VersionVector.EMPTY;
    private long deadlineNanos;
    private boolean isOverdue;

    LinkedRenewals(Target target, Cleanups.Due due, LinkedClusters linked, Cleanups cleanups) {
        this.target = target;
        this.due = due;
        this.awaited = linked.replicasOf(target.partition());
        this.cleanups = cleanups;
    }

    /// Returns whether a cleanup needs this step. It is left out while a region runs 0.7, which would not reply.
    static boolean isNeeded(LinkedClusters linked) {
        return !linked.isEmpty()
                && linked.all().stream()
                        .allMatch(region ->
                                region.state() == null || Feature.LINKED_RENEWALS.isAvailableAt(region.level()));
    }

    /// Returns whether the replicas of all regions can be asked now.
    static boolean isPossible(LinkedClusters linked, int partition) {
        return linked.areSettled(partition) && linked.all().stream().noneMatch(LinkedCluster::hasFurtherLinks);
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        deadlineNanos = now.nanosAfterMillis(TIMEOUT_MILLIS);
        awaited.forEach((replica, epoch) -> {
            var routing = new Routing(target.correlation(), target.partition(), epoch);
            out.send(replica, new ReplicaRequest.ReadRows(routing, due.key(), 0, VersionVector.EMPTY, null));
        });
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (reply instanceof ReplicaReply.RowsHeld held && awaited.remove(from) != null) {
            contexts = contexts.merge(held.version().head());
            if (awaited.isEmpty()) {
                cleanups.resume(due.key(), new DropExpired(due.write().upToMillis(), contexts), now);
            }
        }
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        isOverdue = now.hasReached(deadlineNanos);
    }

    @Override
    public boolean isDone() {
        return awaited.isEmpty() || isOverdue;
    }

    @Override
    public @Nullable Ticket ticket() {
        return null;
    }
}
