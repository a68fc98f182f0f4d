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
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One event of a write: the local replica creates it, then it is sent to the other replicas. First they get only the
/// change, if that is sufficiently smaller. A replica that does not know the previous state, or does not answer, gets
/// the whole object. Nodes of versions that do not support changes do not answer. Mutable.
public final class Replication implements WritePhase {

    /// The first event of a write.
    public static final int FIRST = 0;

    /// The second event, which supersedes what replicas held beside the first.
    public static final int SECOND = 1;

    /// An event of an earlier attempt, which replicas remember.
    public static final int REMEMBERED = 2;

    private final int number;
    private final Target target;
    private final Poll acks;
    private ReplicaRequest.@Nullable Merge whole;
    /// What the other replicas are sent next; null if they fetch the event.
    private ReplicaRequest.@Nullable KeyChange message;
    private boolean repeated;

    /// Whether the local replica has to acknowledge the event like any other.
    private boolean isResumed;

    /// An event that the local replica has not created yet.
    ///
    /// @param needed number of replicas that must make it durable
    public Replication(int number, Target target, int needed) {
        this.number = number;
        this.target = target;
        this.acks = new Poll(target.voters(), needed, Patience.ENDLESS);
    }

    /// The local replica has created the event. The other replicas fetch it, unless [#push] follows.
    ///
    /// @param merge the object at the local replica since then, and the events applied to it
    public void created(ReplicaRequest.Merge merge) {
        whole = merge;
    }

    /// Sends the event to the other replicas, too.
    ///
    /// @param before the context of the object before; empty if not known
    /// @param savedBytesMin how much smaller the change must be to be sent alone
    public void push(VersionVector before, int savedBytesMin) {
        ReplicaRequest.Merge merge = Objects.requireNonNull(whole);
        message = merge;
        int bytes = merge.object().encoded().length;
        if (!before.isEmpty() && bytes >= savedBytesMin) {
            ReplicaRequest.MergeChange change = Changes.of(merge, before);
            message = bytes - change.change().encoded().length < savedBytesMin ? merge : change;
        }
    }

    /// The same event under another epoch. Nothing that was acknowledged counts any more: a replica may have given up
    /// its rows meanwhile.
    public Replication under(Target next, int needed) {
        Replication resumed = new Replication(number, next, needed);
        resumed.repeated = repeated;
        if (whole != null) {
            resumed.whole =
                    new ReplicaRequest.Merge(next.routing(number), whole.key(), whole.object(), whole.applied());
            resumed.message = resumed.whole;
            resumed.isResumed = true;
        }
        return resumed;
    }

    /// The event was created by an earlier attempt of the same operation.
    public void markRepeated() {
        repeated = true;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public void send(int waitsMillis, Now now, Outputs<?> out) {
        if (message != null) {
            for (NodeId replica : target.replicas()) {
                if ((isResumed || !replica.equals(target.self())) && !acks.hasAgreed(replica)) {
                    out.send(replica, message);
                }
            }
            message = whole;
        }
    }

    /// Counts a replica that has made the event durable.
    ///
    /// @return whether it had not done so before
    public boolean store(NodeId replica) {
        return acks.agree(replica);
    }

    /// Whether enough replicas have made the event durable.
    public boolean isStored() {
        return acks.isEnough();
    }

    /// Whether enough replicas have made the event durable or are reachable.
    public boolean canBeStored(Predicate<NodeId> isReachable) {
        return acks.canBeEnough(isReachable);
    }

    /// Counts a replica that refuses the event.
    ///
    /// @return whether too few replicas are left that may accept it
    public boolean refuse(NodeId replica) {
        acks.decline(replica);
        return acks.status() == Poll.Status.IMPOSSIBLE;
    }

    public boolean isCreated() {
        return whole != null;
    }

    public boolean isRepeated() {
        return repeated;
    }

    public StoredObject object() {
        return whole == null ? StoredObject.ABSENT : whole.object();
    }

    public List<Dot> applied() {
        return whole == null ? List.of() : whole.applied();
    }

    /// Handles a refusal that does not count against the write: sends the whole object if the replica needs it.
    ///
    /// @return whether it was one
    public boolean resolveRefusal(@Nullable Refusal refusal, NodeId from, Outputs<?> out) {
        if (refusal == Refusal.BEHIND && whole != null && message != null) {
            out.send(from, whole);
            return true;
        }
        // The replica has purged something that this node still holds. It accepts the object once anti-entropy
        // has found that.
        return refusal == Refusal.SEEN_BEFORE && isCreated();
    }
}
