package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.write.Replication;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.function.Predicate;

/// Sends the object of one key to replicas for an [ExecuteMachine], until enough of them have made it durable.
/// Unlike a [WriteMachine], it has no second round. If a replica holds further events of the key, they count as
/// concurrent and are kept.
final class PushMachine implements RequestMachine {

    /// The object to send, and the replicas that must store it.
    ///
    /// @param isStoredLocally whether the local replica has made the object durable in the target's epoch
    /// @param isFromRead whether the object comes from a read. A replica that has purged it then fails the request,
    ///     because the read is out of date
    record Push(ExecutedKey key, int requiredAcks, boolean isStoredLocally, boolean isFromRead) {}

    private final Ticket ticket;
    private final Push push;
    private final Replication replication;
    private final long resendMillis;
    private long resendNanos;
    private long heldBytes;

    /// @param resendMillis how long to wait for a replica before the object is sent again
    PushMachine(Target target, Ticket ticket, Push push, ReplicationLimits limits, long resendMillis) {
        this.ticket = ticket;
        this.push = push;
        this.resendMillis = Math.max(resendMillis, limits.resendMillis() + target.allowanceMillis());
        ExecutedKey key = push.key();
        Replication first = new Replication(Replication.FIRST, target, push.requiredAcks());
        first.recordCreated(
                new ReplicaRequest.Merge(target.routing(Replication.FIRST), key.key(), key.object(), key.applied()));
        if (push.isStoredLocally()) {
            first.preparePush(key.before(), limits.deltaSavingBytesMin());
            first.recordStored(target.self());
        }
        this.replication = push.isStoredLocally() ? first : first.inNewEpoch(target, push.requiredAcks());
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        send(now, out);
        finishIfStored(out);
    }

    private void send(Now now, Outputs<Outcome> out) {
        resendNanos = now.nanosAfterMillis(resendMillis);
        replication.send(ticket.remainingMillis(now), now, out);
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        heldBytes = Math.max(heldBytes, bytesNeededFor(reply));
        if (reply instanceof ReplicaReply.Stored) {
            replication.recordStored(from);
            finishIfStored(out);
        } else if (reply instanceof ReplicaReply.StaleEpoch) {
            // This node or the replica is about to learn the next epoch, so resend at the next tick.
            resendNanos = now.nanos();
        } else if (reply instanceof ReplicaReply.Refused(_, var reason)) {
            boolean isTemporary = reason == Refusal.OVERLOADED
                    || (!push.isFromRead() && replication.resolveRefusal(reason, from, out));
            if (!isTemporary && replication.recordRefused(from)) {
                ticket.fail(Failure.fromCreateRefusal(reason), out);
            }
        }
    }

    @Override
    public long bytesNeededFor(ReplicaReply reply) {
        return reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.BEHIND
                ? 2 * replication.object().encodedBytesMin()
                : 0;
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    private void finishIfStored(Outputs<Outcome> out) {
        if (replication.isStored()) {
            ticket.answer(new Outcome.Written(CausalPast.EMPTY, false), out);
        }
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (now.hasReached(resendNanos)) {
            send(now, out);
        }
    }

    @Override
    public boolean isQuorumUnreachable(Predicate<NodeId> isReachable) {
        return !replication.canBeStored(isReachable);
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }
}
