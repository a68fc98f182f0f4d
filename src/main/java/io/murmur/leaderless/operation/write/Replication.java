package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The main phase of a write, which replicates one event. The local replica creates the event. This class then sends
/// it to the other replicas and counts their acknowledgements.
///
/// The replicas first get only a delta, if the delta is sufficiently smaller than the whole object. A replica gets
/// the whole object if it lacks the state on which the delta is based, or if the object is small and the
/// replica does not reply. This class is mutable.
public final class Replication implements WritePhase {

    /// The phase number of a new event.
    public static final int FIRST = 0;

    /// The phase number of an event that an earlier attempt created and that replicas remember.
    public static final int REMEMBERED = 2;

    /// A delta that saves this much is also used for resends. Otherwise each write to a busy collection would encode
    /// and send a whole copy as soon as a replica is slow.
    private static final int LARGE_BYTES = 16 << 10;

    private final int number;
    private final Target target;
    private final Poll acks;
    /// The request with the whole object, or null until the local replica has created the event.
    private ReplicaRequest.@Nullable Merge wholeObjectRequest;
    /// The request that the other replicas get next: a delta or the whole object. Null if they fetch the event
    /// themselves.
    private ReplicaRequest.@Nullable KeyChange nextRequest;
    private boolean repeated;
    private boolean resendsDelta;

    /// Whether the replication continues in a new epoch. The local replica must then acknowledge the event again,
    /// like any other replica.
    private boolean isResumed;

    /// Creates the phase for an event that the local replica has not created yet.
    ///
    /// @param requiredAcks the number of replicas that must make the event durable
    public Replication(int number, Target target, int requiredAcks) {
        this.number = number;
        this.target = target;
        this.acks = new Poll(target.voters(), requiredAcks, RetryPolicy.ENDLESS);
    }

    /// Records that the local replica has created the event. Unless [#preparePush] is called next, the other replicas
    /// must fetch the event themselves.
    ///
    /// @param merge the object of the local replica after the event, with the events that were applied to it
    public void recordCreated(ReplicaRequest.Merge merge) {
        wholeObjectRequest = merge;
    }

    /// Prepares the message that [#send] sends to the other replicas: a delta or the whole object.
    ///
    /// @param previousContext the context of the object before the event, or empty if it is not known
    /// @param deltaSavingBytesMin the number of bytes that the delta must save to be used
    public void preparePush(VersionVector previousContext, int deltaSavingBytesMin) {
        ReplicaRequest.Merge merge = Objects.requireNonNull(wholeObjectRequest);
        nextRequest = merge;
        long largeBytes = Math.max(LARGE_BYTES, deltaSavingBytesMin);
        long bytesMin = merge.object().encodedBytesMin();
        if (!previousContext.isEmpty() && bytesMin >= largeBytes) {
            ReplicaRequest.MergeChange delta = Changes.toDelta(merge, previousContext);
            resendsDelta = bytesMin - delta.change().encodedBytesMin() >= largeBytes;
            if (resendsDelta) {
                nextRequest = delta;
                return;
            }
        }
        int bytes = merge.object().encodedBytes();
        // A delta cannot save more bytes than the object has, so small objects skip computing it.
        if (!previousContext.isEmpty() && bytes >= deltaSavingBytesMin) {
            ReplicaRequest.MergeChange delta = Changes.toDelta(merge, previousContext);
            nextRequest = bytes - delta.change().encodedBytes() < deltaSavingBytesMin ? merge : delta;
        }
    }

    /// Returns a replication of the same event in another epoch. Earlier acknowledgements do not carry over, because
    /// a replica may have dropped its rows in the meantime.
    public Replication inNewEpoch(Target newTarget, int requiredAcks) {
        Replication resumed = new Replication(number, newTarget, requiredAcks);
        resumed.repeated = repeated;
        if (wholeObjectRequest != null) {
            resumed.wholeObjectRequest = new ReplicaRequest.Merge(
                    newTarget.routing(number),
                    wholeObjectRequest.key(),
                    wholeObjectRequest.object(),
                    wholeObjectRequest.applied());
            resumed.nextRequest = resumed.wholeObjectRequest;
            resumed.isResumed = true;
        }
        return resumed;
    }

    /// Records that an earlier attempt of the same operation created the event.
    public void markRepeated() {
        repeated = true;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public void send(int timeoutMillis, Now now, Outputs<?> out) {
        if (nextRequest != null) {
            for (NodeId replica : target.replicas()) {
                if ((isResumed || !replica.equals(target.self())) && !acks.hasAgreed(replica)) {
                    out.send(replica, nextRequest);
                }
            }
            nextRequest = resendsDelta ? nextRequest : wholeObjectRequest;
        }
    }

    /// Records that a replica has made the event durable.
    ///
    /// @return whether this is the first acknowledgement of that replica
    public boolean recordStored(NodeId replica) {
        return acks.agree(replica);
    }

    /// Returns whether enough replicas have made the event durable.
    public boolean isStored() {
        return acks.hasQuorum();
    }

    /// Returns whether enough replicas have made the event durable or are reachable.
    public boolean canBeStored(Predicate<NodeId> isReachable) {
        return acks.canReachQuorum(isReachable);
    }

    /// Records that a replica has refused the event.
    ///
    /// @return whether too few replicas remain to reach the quorum
    public boolean recordRefused(NodeId replica) {
        acks.decline(replica);
        return acks.status() == Poll.Status.IMPOSSIBLE;
    }

    /// Returns whether the object is so large that each resend costs a replica much work.
    public boolean isLarge() {
        return resendsDelta;
    }

    public boolean isCreated() {
        return wholeObjectRequest != null;
    }

    public boolean isRepeated() {
        return repeated;
    }

    public StoredObject object() {
        return wholeObjectRequest == null ? StoredObject.ABSENT : wholeObjectRequest.object();
    }

    public List<Dot> applied() {
        return wholeObjectRequest == null ? List.of() : wholeObjectRequest.applied();
    }

    /// Handles a refusal that is only temporary. Sends the whole object if the replica could not apply the delta.
    ///
    /// @return true if the refusal is temporary, and so does not count against the write
    public boolean resolveRefusal(@Nullable Refusal refusal, NodeId from, Outputs<?> out) {
        if (refusal == Refusal.BEHIND && wholeObjectRequest != null && nextRequest != null) {
            out.send(from, wholeObjectRequest);
            return true;
        }
        // The replica has purged an event that this node still holds. It accepts the object once it has fetched
        // it, which this node's replica asks for when it gets the purge.
        return refusal == Refusal.SEEN_BEFORE && isCreated();
    }
}
