package io.murmur.leaderless.repair.restore;

import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;

/// Restores the rows of one key from the other replicas.
///
/// An attempt asks all other replicas for their object at once (`ASKING`). It continues when all have replied, or
/// when enough have replied and the rest have timed out. It then sends the merged object to the local lane
/// (`STORING`). If too few replicas reply, or the lane does not accept the object, the key waits for the next attempt
/// (`WAITING`).
final class KeyRestore {

    private enum Phase {
        WAITING,
        ASKING,
        STORING,
        RESTORED
    }

    private final NodeId self;
    private final int partition;
    private final Key key;
    private final RestoreSettings settings;
    private final Correlations correlations;
    /// The time after which no write that was in flight when the damage was found can still be acknowledged.
    private final long settledNanos;
    private final ObjectMerge objectMerge;
    private Phase phase = Phase.WAITING;
    private Poll poll = new Poll(List.of(), 0, RetryPolicy.fixedInterval(0, 0));
    private StoredObject merged = StoredObject.ABSENT;
    private int requiredReplies;
    private long epoch;
    private long correlation;
    private long dueNanos;

    KeyRestore(NodeId self, RestoreInput.Damaged row, RestoreSettings settings, Correlations correlations, Now now) {
        this.self = self;
        this.partition = row.partition();
        this.key = row.key();
        this.settings = settings;
        this.correlations = correlations;
        this.objectMerge = new ObjectMerge(settings.safeguards());
        this.settledNanos = now.nanosAfterMillis(settings.settleMillis());
        this.dueNanos = now.nanos();
    }

    int partition() {
        return partition;
    }

    boolean isDue(Now now) {
        return phase == Phase.WAITING && now.hasReached(dueNanos);
    }

    boolean isInFlight() {
        return phase == Phase.ASKING || phase == Phase.STORING;
    }

    boolean isRestored() {
        return phase == Phase.RESTORED;
    }

    /// Returns whether a reply with this correlation id belongs to the pending request.
    boolean isWaitingFor(long replyCorrelation) {
        return isInFlight() && replyCorrelation == correlation;
    }

    /// Starts an attempt.
    ///
    /// @param replicas the replicas of the key's partition, including this node
    void begin(PartitionMap.ReplicaSet replicas, Now now, Outputs<?> out) {
        List<NodeId> otherReplicas =
                replicas.nodes().stream().filter(node -> !node.equals(self)).toList();
        int intersectingQuorum = settings.safeguards().has(Safeguard.RESTORE_FROM_ENOUGH)
                ? Quorums.intersecting(
                        replicas.nodes().size(), settings.namespaces().current().holdersOf(key))
                : 1;
        requiredReplies = Math.min(otherReplicas.size(), Math.max(1, intersectingQuorum));
        poll = new Poll(otherReplicas, requiredReplies, RetryPolicy.fixedInterval(settings.requestTimeoutMillis(), 1));
        epoch = replicas.epoch();
        phase = Phase.ASKING;
        merged = StoredObject.ABSENT;
        poll.send(new ReplicaRequest.Read(newRouting(), key, Integer.MAX_VALUE), now, out);
    }

    private Routing newRouting() {
        correlation = correlations.next();
        return new Routing(correlation, partition, epoch);
    }

    void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<RestoreNotice> out) {
        if (phase == Phase.ASKING && poll.includes(from)) {
            onReplicaReply(from, reply, now, out);
        } else if (phase == Phase.STORING && from.equals(self)) {
            onStoreReply(reply, now, out);
        }
    }

    void onReplyArriving(long replyCorrelation, Now now) {
        if (isWaitingFor(replyCorrelation)) {
            poll.postponeRetry(now);
        }
    }

    private void onReplicaReply(NodeId from, ReplicaReply reply, Now now, Outputs<RestoreNotice> out) {
        if (reply instanceof ReplicaReply.Held(_, var object)) {
            poll.agree(from);
            merged = objectMerge.merge(merged, object);
        } else {
            poll.decline(from);
        }
        storeWhenAnswered(now, out);
    }

    /// Stores the merged object once every replica has replied or timed out. It waits for more than the required
    /// number, because only the replies of all replicas show everything that is left of the row.
    private void storeWhenAnswered(Now now, Outputs<RestoreNotice> out) {
        if (poll.isOver() && poll.hasQuorum()) {
            // The lane may treat an event that no replica has sent as lost only if `isFinal` is true.
            boolean isFinal = poll.isUnanimous() && now.hasReached(settledNanos);
            phase = Phase.STORING;
            dueNanos = now.nanosAfterMillis(settings.requestTimeoutMillis());
            out.send(self, new ReplicaRequest.Restore(newRouting(), key, merged, isFinal));
        } else if (poll.isOver()) {
            retryLater(now, out);
        }
    }

    /// Handles the lane's reply. `BOOTSTRAPPING` counts as success: a node that lacks other data stores the object,
    /// but does not acknowledge it.
    private void onStoreReply(ReplicaReply reply, Now now, Outputs<RestoreNotice> out) {
        boolean isRefused = reply instanceof ReplicaReply.Refused(_, var reason) && reason != Refusal.BOOTSTRAPPING;
        if (isRefused || reply instanceof ReplicaReply.StaleEpoch) {
            retryLater(now, out);
        } else {
            phase = Phase.RESTORED;
            out.publish(new RestoreNotice.Restored(partition, key));
        }
    }

    private void retryLater(Now now, Outputs<RestoreNotice> out) {
        phase = Phase.WAITING;
        dueNanos = now.nanosAfterMillis(settings.retryDelayMillis());
        out.publish(new RestoreNotice.Deferred(partition, key, poll.agreed(), requiredReplies));
    }

    void tick(Now now, Outputs<RestoreNotice> out) {
        if (phase == Phase.ASKING) {
            poll.tick(now);
            storeWhenAnswered(now, out);
        } else if (phase == Phase.STORING && now.hasReached(dueNanos)) {
            retryLater(now, out);
        }
    }
}
