package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Tally;
import java.util.List;

/// The phase of a write in which the local replica catches up with the write's session. A write without a causal
/// context supersedes the values that the local replica holds. These must include all values of the key that the
/// session has seen. This provides the session guarantees *monotonic writes* and *writes follow reads*.
///
/// 1. Ask the local replica. If it has applied all events that the session has seen, the write may start.
/// 2. Otherwise ask all replicas, until one of them has applied all those events or all have replied. An event that
///    all of them lack is not held by any replica, unless a former replica has not handed it over yet.
/// 3. Merge their objects into the local replica. The write may start when the merge is durable.
///
/// The local replica may refuse the merge because it has purged part of the object. Step 2 is then repeated until
/// anti-entropy has resolved the difference (found by simulation). This class is mutable.
public final class CatchUp implements WritePhase {

    /// The phase numbers in correlation ids. The other phases of a write use lower numbers.
    private static final int READ_PHASE = 6;
    private static final int MERGE_PHASE = 7;

    /// The state of the catch-up after a reply.
    public enum Progress {
        /// More replies are needed.
        WAITING,
        /// New requests are ready, so [#send] must be called.
        NEXT_ROUND,
        /// The local replica is up to date, and the write may start.
        CAUGHT_UP,
        /// The local replica has refused a request.
        REFUSED
    }

    private final Target target;
    private final Key key;
    private final VersionVector sessionEvents;
    private final ObjectMerge objectMerge;
    private final Tally behindReplicas;
    private StoredObject merged = StoredObject.ABSENT;
    private int number = READ_PHASE;
    private boolean asksAllReplicas;

    /// Creates the phase.
    ///
    /// @param sessionEvents the events of the partition that the session has seen
    public CatchUp(Target target, Key key, VersionVector sessionEvents, ObjectMerge objectMerge) {
        this.target = target;
        this.key = key;
        this.sessionEvents = sessionEvents;
        this.objectMerge = objectMerge;
        this.behindReplicas = new Tally(target.replicas());
    }

    @Override
    public int number() {
        return number;
    }

    /// Sends the requests of the current step. Unlike other phases, it also asks replicas that have already replied
    /// that they are behind.
    @Override
    public void send(int timeoutMillis, Now now, Outputs<?> out) {
        if (number == MERGE_PHASE) {
            out.send(target.self(), new ReplicaRequest.Merge(target.routing(MERGE_PHASE), key, merged, List.of()));
            return;
        }
        ask(target.self(), 0, timeoutMillis, out);
        for (NodeId replica : target.replicas()) {
            if (asksAllReplicas && !replica.equals(target.self())) {
                ask(replica, Integer.MAX_VALUE, timeoutMillis, out);
            }
        }
    }

    /// Asks a replica whether it has applied the session's events. The local replica gets a size limit of 0, because
    /// its object is not needed if it is up to date.
    private void ask(NodeId replica, int fullBytesMax, int timeoutMillis, Outputs<?> out) {
        out.send(
                replica,
                new ReplicaRequest.ReadAfter(target.routing(READ_PHASE), key, fullBytesMax, sessionEvents),
                timeoutMillis);
    }

    /// Handles the reply of a replica.
    public Progress onReply(NodeId from, ReplicaReply reply, int timeoutMillis, Outputs<?> out) {
        boolean isLocal = from.equals(target.self());
        return switch (reply) {
            case ReplicaReply.Held _, ReplicaReply.HeldDigest _, ReplicaReply.Stored _
            when isLocal -> Progress.CAUGHT_UP;
            // Another replica has all events of the session, so its object is enough.
            case ReplicaReply.Held(_, var object) -> {
                merged = objectMerge.merge(merged, object);
                number = MERGE_PHASE;
                yield Progress.NEXT_ROUND;
            }
            case ReplicaReply.HeldBehind(_, var object) -> onBehindReply(from, object);
            case ReplicaReply.Refused(_, var reason)
            when isLocal && reason == Refusal.SEEN_BEFORE -> {
                restart(timeoutMillis, out);
                yield Progress.WAITING;
            }
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _ when isLocal -> Progress.REFUSED;
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _, ReplicaReply.HeldDigest _ -> Progress.WAITING;
            case ReplicaReply.Stored _,
                    ReplicaReply.ElementHeld _,
                    ReplicaReply.OfPurge _,
                    ReplicaReply.OfWrite _,
                    ReplicaReply.OfScan _,
                    ReplicaReply.OfRun _ -> Progress.WAITING;
        };
    }

    private Progress onBehindReply(NodeId from, StoredObject object) {
        merged = objectMerge.merge(merged, object);
        behindReplicas.add(from);
        // If all replicas are behind, the missing events no longer exist, unless a former replica still has them.
        number = behindReplicas.count() == target.replicas().size() && !target.awaitsHandoff()
                ? MERGE_PHASE
                : READ_PHASE;
        boolean hasNewRequests = number == MERGE_PHASE || !asksAllReplicas;
        asksAllReplicas = true;
        return hasNewRequests ? Progress.NEXT_ROUND : Progress.WAITING;
    }

    /// Starts over after the local replica has refused the merge because of a purge. The local replica is asked at
    /// once, because it may have applied all events before the purge. The other replicas are asked at the next
    /// resend.
    private void restart(int timeoutMillis, Outputs<?> out) {
        number = READ_PHASE;
        merged = StoredObject.ABSENT;
        behindReplicas.clear();
        ask(target.self(), 0, timeoutMillis, out);
    }
}
