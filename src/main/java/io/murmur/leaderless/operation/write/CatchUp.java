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

/// Lets the local replica catch up with what the session of a write has seen of the key. A write without context
/// supersedes what the local replica holds, so that must include what the session has seen (monotonic writes, writes
/// follow reads).
///
/// 1. Ask the local replica. If it has applied everything, the write may start.
/// 2. Otherwise ask all replicas, until one has applied everything or all have answered. What all of them lack is held
///    by no replica any more, unless a former one has yet to hand it over.
/// 3. Merge their objects into the local replica. The write may start when that is durable.
///
/// If the local replica refuses the merge because it has purged part of it, step 2 is repeated until anti-entropy has
/// settled the difference (found by simulation). Mutable.
public final class CatchUp implements WritePhase {

    private static final int ASKING = 6;
    private static final int MERGING = 7;

    /// What follows from a reply.
    public enum Progress {
        WAITING,
        /// There are new requests to [#send].
        NEXT_ROUND,
        CAUGHT_UP,
        /// The local replica refuses.
        REFUSED
    }

    private final Target target;
    private final Key key;
    private final VersionVector seen;
    private final ObjectMerge merge;
    private final Tally behind;
    private StoredObject merged = StoredObject.ABSENT;
    private int number = ASKING;
    private boolean asksAll;

    /// @param seen what the session has seen of the partition
    public CatchUp(Target target, Key key, VersionVector seen, ObjectMerge merge) {
        this.target = target;
        this.key = key;
        this.seen = seen;
        this.merge = merge;
        this.behind = new Tally(target.replicas());
    }

    @Override
    public int number() {
        return number;
    }

    /// Also asks replicas that answered that they are behind.
    @Override
    public void send(int waitsMillis, Now now, Outputs<?> out) {
        if (number == MERGING) {
            out.send(target.self(), new ReplicaRequest.Merge(target.routing(MERGING), key, merged, List.of()));
            return;
        }
        ask(target.self(), 0, waitsMillis, out);
        for (NodeId replica : target.replicas()) {
            if (asksAll && !replica.equals(target.self())) {
                ask(replica, Integer.MAX_VALUE, waitsMillis, out);
            }
        }
    }

    /// The limit is 0 for the local replica: if it has applied everything, its object is not needed.
    private void ask(NodeId replica, int fullBytesMax, int waitsMillis, Outputs<?> out) {
        out.send(replica, new ReplicaRequest.ReadAfter(target.routing(ASKING), key, fullBytesMax, seen), waitsMillis);
    }

    /// Adds the answer of a replica.
    public Progress hear(NodeId from, ReplicaReply reply, int waitsMillis, Outputs<?> out) {
        boolean isHere = from.equals(target.self());
        return switch (reply) {
            case ReplicaReply.Held _, ReplicaReply.HeldDigest _, ReplicaReply.Stored _
            when isHere -> Progress.CAUGHT_UP;
            case ReplicaReply.Held(_, var object) -> {
                merged = merge.merge(merged, object);
                number = MERGING;
                yield Progress.NEXT_ROUND;
            }
            case ReplicaReply.HeldBehind(_, var object) -> hearBehind(from, object);
            case ReplicaReply.Refused(_, var reason)
            when isHere && reason == Refusal.SEEN_BEFORE -> {
                askAgain(waitsMillis, out);
                yield Progress.WAITING;
            }
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _ when isHere -> Progress.REFUSED;
            case ReplicaReply.Refused _, ReplicaReply.StaleEpoch _, ReplicaReply.HeldDigest _ -> Progress.WAITING;
            case ReplicaReply.Stored _, ReplicaReply.PurgeVoted _, ReplicaReply.OfWrite _, ReplicaReply.OfScan _ ->
                Progress.WAITING;
        };
    }

    private Progress hearBehind(NodeId from, StoredObject object) {
        merged = merge.merge(merged, object);
        behind.add(from);
        number = behind.count() == target.replicas().size() && !target.awaitsRows() ? MERGING : ASKING;
        boolean isNext = number == MERGING || !asksAll;
        asksAll = true;
        return isNext ? Progress.NEXT_ROUND : Progress.WAITING;
    }

    /// The local replica has purged part of what it should merge. Asks it at once: it may have applied everything
    /// before. The others follow at the next repetition.
    private void askAgain(int waitsMillis, Outputs<?> out) {
        number = ASKING;
        merged = StoredObject.ABSENT;
        behind.clear();
        ask(target.self(), 0, waitsMillis, out);
    }
}
