package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.DropExpired;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The first step of a cleanup in a linked cluster. Another region may have renewed the expired values, and no quorum
/// of this region need know that yet. So this request asks all linked replicas which version of the key they have.
/// It then returns the key to the [Cleanups], with a write that applies only to an object that includes them all.
///
/// Nothing is resent. If a reply is missing, the expired values stay until the key is used again.
final class LinkedRenewals implements RequestMachine {

    /// A larger object does not cross the link. Its cleanup needs equal digests, and so a pause in its writes.
    private static final int OBJECT_BYTES_MAX = 64 << 10;

    private static final int TIMEOUT_MILLIS = 5_000;

    private final Target target;
    private final Cleanups.Due due;
    private final Cleanups cleanups;

    /// The replicas that have not replied, each with the epoch of the partition in its cluster.
    private final SortedMap<NodeId, Long> awaited;

    private Predicate<StoredObject> hasRenewals = _ -> true;
    private long deadlineNanos;
    private boolean isOverdue;

    /// @param replicas the linked replicas with their epochs. This object takes the map over
    LinkedRenewals(Target target, Cleanups.Due due, SortedMap<NodeId, Long> replicas, Cleanups cleanups) {
        this.target = target;
        this.due = due;
        this.awaited = replicas;
        this.cleanups = cleanups;
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        deadlineNanos = now.nanosAfterMillis(TIMEOUT_MILLIS);
        awaited.forEach((replica, epoch) -> out.send(
                replica,
                new ReplicaRequest.ReadAfter(
                        new Routing(target.correlation(), target.partition(), epoch),
                        due.key(),
                        OBJECT_BYTES_MAX,
                        VersionVector.EMPTY),
                TIMEOUT_MILLIS));
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        Predicate<StoredObject> includesReply = includes(reply);
        if (includesReply == null || awaited.remove(from) == null) {
            return;
        }
        hasRenewals = hasRenewals.and(includesReply);
        if (awaited.isEmpty()) {
            cleanups.resume(due.key(), new DropExpired(due.write().upToMillis(), hasRenewals), now);
        }
    }

    /// Selects the objects that have all events of a reply. Returns null if the reply is a refusal.
    private static @Nullable Predicate<StoredObject> includes(ReplicaReply reply) {
        if (reply instanceof ReplicaReply.Held(_, var object)) {
            VersionVector context = object.context();
            return local -> local.context().dominates(context);
        }
        return reply instanceof ReplicaReply.HeldDigest(_, var digest)
                ? local -> ObjectDigest.of(local).version() == digest.version()
                : null;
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
