package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.operation.quorum.ReadRound;
import io.murmur.leaderless.operation.quorum.RepairRound;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes one read: asks R of the N replicas and merges their objects. [CoordinatorMachine] creates one instance
/// per read.
///
/// If the objects differ, enough replicas ([Level#requiredHolders]) must hold the merged object before the client gets
/// it. This is *blocking read repair*. With 2R > N, it ensures that a later read never returns an older state.
///
/// 1. Ask the R nearest replicas. If they agree, reply to the client.
/// 2. If they differ, ask the other replicas, unless one of those is farther away. If enough replicas already hold the
///    merged object, reply. The outdated replicas are sent the merged object, but the read does not wait for them.
/// 3. Otherwise send the merged object to the replicas, and reply when enough of them hold it.
/// 4. Start again if a replica that did not know one of the values does not accept it. The read waits only for such
///    replicas if read repair is not blocking, or if fallback nodes replace some replicas.
///
/// If the deadline passes, the read fails with [Failure#TRY_AGAIN]. A read that belongs to a scan does not wait in
/// step 3 if a disk is full. Otherwise one such key would block `SCAN` and `FLUSHALL`, which are needed to free disk
/// space.
///
/// Step 4 keeps a deleted value from coming back (found by simulation). Suppose that replica A sends a value that
/// replica B does not know. The value may have been deleted just after A sent it, and B may have purged the delete
/// already. So the read asks again. If A still sends the value, A has not voted for the purge, so no replica has
/// purged the delete. The check is unnecessary if R replicas hold the value, because one of them would know of any
/// delete that was acknowledged before.
///
/// For a read in a session, at least one replica must have applied all events that the session has seen. If no
/// replica has, the read waits for the replies of all replicas. They prove that no replica holds the missing events
/// any more.
final class ReadMachine implements RequestMachine {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The maximum number of phases ([Target#PHASE_BITS]). Each round of read requests has an even number, and its
    /// repair has the next odd number.
    private static final int PHASES_MAX = 16;

    private final Target target;
    private final Ticket ticket;
    private final ReadRequest request;
    private final Level level;
    /// The number of replicas that must hold the merged object if the replies differ. It is 0 if the read does not
    /// wait for repairs.
    private final int requiredHolders;
    private final ReplicationLimits limits;
    private final Safeguards safeguards;
    private final ObjectMerge objectMerge;
    private ReadRound replies;
    /// The objects that were received in the previous round of read requests.
    private List<StoredObject> previousObjects = List.of();
    /// The repair in progress, or null while the read is still collecting replies.
    private @Nullable RepairRound repairRound;
    /// Whether the read may ask more than R replicas, in the hope that this makes a repair unnecessary.
    private boolean mayAskExtraReplicas;
    /// Whether the read is waiting for these additional replicas.
    private boolean awaitsExtraReplicas;
    /// Whether the objects of fallback nodes count. It becomes false when a replica refuses the merged object because
    /// it has purged that object. Fallback nodes do not learn of purges.
    private boolean trustsFallbacks = true;
    /// The query that this read serves unless its key turns out to be large, or null for a plain read.
    private ClientOperation.@Nullable Query query;

    /// The object whose digest a run has sent to the replicas of the first round, or null.
    private @Nullable StoredObject compared;

    private @Nullable Successor successor;

    private long heldBytes;
    private long retryNanos;

    /// Whether this node's replica can answer alone, and has not done so yet. Such a read is not hedged: another
    /// replica may lack the last `passive` write of the same client.
    private boolean awaitsOwnReplica;

    ReadMachine(Target target, Ticket ticket, ReadRequest request, CoordinatorSettings settings) {
        this.target = target;
        this.ticket = ticket;
        this.request = request;
        this.level = request.level();
        boolean waitsForRepair =
                request.repair() == ReadRepair.BLOCKING && target.fallbacks().isEmpty();
        this.requiredHolders =
                waitsForRepair ? level.requiredHolders(target.voters().size()) : 0;
        this.limits = settings.limits();
        this.safeguards = settings.safeguards();
        this.objectMerge = new ObjectMerge(safeguards);
        this.replies = new ReadRound(0, target, request, limits.inlineObjectBytesMax(), objectMerge);
        this.mayAskExtraReplicas = request.allReachable() && target.fallbacks().isEmpty();
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        replies.askQuorum(ticket.remainingMillis(now), out);
        awaitsOwnReplica =
                replies.askedCount() == 1 && request.preferred().getFirst().equals(target.self());
        retryNanos = now.nanosAfterMillis(limits.hedgeMillis() + allowanceMillis(replies.askedCount()));
    }

    private void askUpTo(int count, Now now, Outputs<Outcome> out) {
        replies.askUpTo(count, ticket.remainingMillis(now), out);
        retryNanos = now.nanosAfterMillis(limits.hedgeMillis() + allowanceMillis(replies.askedCount()));
    }

    /// Returns the time that the links to the first `count` replicas add to a timeout.
    private long allowanceMillis(int count) {
        return target.distances().allowanceMillis(request.preferred(), count);
    }

    /// Postpones the next retry, because the read needs another round trip to the first `count` replicas.
    private void allowRoundTrip(int count) {
        retryNanos += allowanceMillis(count) * NANOS_PER_MILLI;
    }

    private int phase() {
        return replies.number() + (repairRound == null ? 0 : 1);
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (!target.belongsToPhase(reply.correlation(), phase())
                || !target.replicas().contains(from)) {
            return;
        }
        awaitsOwnReplica = false;
        boolean isFallback = target.mayHoldPurged(from);
        heldBytes += reply.objectBytes();
        switch (reply) {
            case ReplicaReply.Held _, ReplicaReply.HeldBehind _, ReplicaReply.HeldDigest _
            // A fallback node may hold a purged object, so its reply counts as "no object".
            when isFallback && !trustsFallbacks -> onObject(from, StoredObject.ABSENT, false, now, out);
            case ReplicaReply.Held(_, var object) -> onObject(from, object, false, now, out);
            case ReplicaReply.HeldBehind(_, var object) -> onObject(from, object, true, now, out);
            case ReplicaReply.HeldDigest(_, var digest) -> {
                if (replies.addDigest(from, digest)) {
                    evaluateReplies(now, out);
                }
            }
            case ReplicaReply.Stored _
            when compared != null && phase() == 0 -> onObject(from, compared, false, now, out);
            case ReplicaReply.Stored(_, var extraState) -> onRepairStored(from, extraState, now, out);
            case ReplicaReply.Refused(_, var reason)
            when reason == Refusal.SEEN_BEFORE && repairRound != null && repairRound.recordPurged(from) -> {
                // If the object was lost rather than deleted, anti-entropy detects that. The replica then accepts the
                // object when it is sent again.
                if (mayRestart()) {
                    restart(now, out);
                }
            }
            case ReplicaReply.Refused(_, var reason)
            when reason == Refusal.DISK_FULL
                    && ticket.parent() != null
                    && repairRound != null
                    && !repairRound.awaitsRequiredReplica() -> finish(out);
            case ReplicaReply.Refused(_, var reason) -> {
                trustsFallbacks &= isFallback || reason != Refusal.SEEN_BEFORE;
                onRefusal(from, now, out);
            }
            // This node or the replica is about to learn the next epoch, so retry at the next tick.
            case ReplicaReply.StaleEpoch _ -> retryNanos = now.nanos();
            case ReplicaReply.OfRun _, ReplicaReply.ElementHeld _ -> {}
            case ReplicaReply.OfPurge _, ReplicaReply.OfWrite _, ReplicaReply.OfScan _ -> {}
        }
    }

    private void onObject(NodeId from, StoredObject object, boolean isBehind, Now now, Outputs<Outcome> out) {
        replies.addObject(from, object, isBehind);
        evaluateReplies(now, out);
    }

    /// Turns to the other replicas after one has refused. The cause, such as a full disk, may affect only one node.
    private void onRefusal(NodeId from, Now now, Outputs<Outcome> out) {
        if (repairRound == null) {
            if (!stopAskingExtraReplicas(now, out)) {
                askUpTo(replies.askedCount() + 1, now, out);
            }
        } else if (repairRound.isRequired(from)) {
            restart(now, out);
        } else if (!repairRound.isSentToAll()) {
            repairRound.sendToAll(out);
            allowRoundTrip(request.preferred().size());
        }
    }

    private boolean mayRestart() {
        return replies.number() + 2 < PHASES_MAX;
    }

    private void restart(Now now, Outputs<Outcome> out) {
        if (!mayRestart()) {
            ticket.fail(Failure.TRY_AGAIN, out);
            return;
        }
        repairRound = null;
        previousObjects = replies.objects();
        replies = new ReadRound(replies.number() + 2, target, request, limits.inlineObjectBytesMax(), objectMerge);
        awaitsExtraReplicas = false;
        begin(now, out);
    }

    /// Compares the replies received so far, and chooses the next step: wait, ask more replicas, repair, or reply.
    private void evaluateReplies(Now now, Outputs<Outcome> out) {
        if (repairRound != null || replies.quorum() < level.readQuorum()) {
            return;
        }
        // No replica so far has all events that the session has seen, so ask one more.
        if (replies.areAllBehind() && replies.count() < target.replicas().size()) {
            askUpTo(replies.askedCount() + 1, now, out);
            return;
        }
        if (replies.areAllBehind() && target.awaitsHandoff() && safeguards.has(Safeguard.WAIT_FOR_LEAVING_REPLICA)) {
            // The missing events may still be on a replica that is leaving, so keep waiting.
            return;
        }
        List<NodeId> differing = replies.merge();
        if (query != null && replies.merged().hasRows()) {
            successor = new Successor.GeneralRoute(new LaneWork(query, null), true);
            return;
        }
        // These replicas sent only a digest, which does not match. Request their whole objects.
        differing.forEach(replica -> replies.ask(replica, true, ticket.remainingMillis(now), out));
        if (!differing.isEmpty()) {
            allowRoundTrip(replies.askedCount());
            return;
        }
        // A value of this round was superseded in the previous round. It may be a deleted value that has come back.
        if (previousObjects.stream().anyMatch(replies::hasValueSupersededIn)) {
            restart(now, out);
        } else if (replies.holderCount() == replies.count() || !safeguards.has(Safeguard.READ_REPAIR)) {
            finish(out);
        } else if (mayAskExtraReplicas && hasNearExtraReplicas() && !mayReplyWithoutRepair()) {
            awaitsExtraReplicas = true;
            askUpTo(request.preferred().size(), now, out);
        } else {
            repair(now, out);
        }
    }

    /// Returns whether some replicas have not replied, and are near enough that asking them takes no longer than a
    /// repair.
    private boolean hasNearExtraReplicas() {
        List<NodeId> all = request.preferred();
        int neededCount = Math.max(level.readQuorum(), requiredHolders);
        return replies.count() < all.size() && !target.distances().isFarther(all, all.size(), all, neededCount);
    }

    /// Returns whether the client may get the merged object without waiting for a repair.
    private boolean mayReplyWithoutRepair() {
        return isHeldByQuorum()
                || (replies.quorumOfHolders() >= requiredHolders
                        && target.replicas().stream().noneMatch(this::mayHavePurged));
    }

    private boolean isHeldByQuorum() {
        return target.fallbacks().isEmpty()
                && replies.quorumOfHolders() >= Math.max(requiredHolders, level.readQuorum());
    }

    /// Returns whether the replica may have purged a delete of a merged value. Only the first round checks this (step
    /// 4).
    private boolean mayHavePurged(NodeId replica) {
        return previousObjects.isEmpty() && safeguards.has(Safeguard.READ_AGAIN) && replies.mayHavePurged(replica);
    }

    /// Stops waiting for more than R replicas, because an additional replica has refused or is late.
    ///
    /// @return false if the read was not waiting for additional replicas
    private boolean stopAskingExtraReplicas(Now now, Outputs<Outcome> out) {
        mayAskExtraReplicas = false;
        if (!awaitsExtraReplicas) {
            return false;
        }
        awaitsExtraReplicas = false;
        evaluateReplies(now, out);
        return true;
    }

    private void repair(Now now, Outputs<Outcome> out) {
        var routing = target.routing(replies.number() + 1);
        var repair = new ReplicaRequest.Merge(routing, request.key(), replies.merged(), List.of());
        RepairRound round = new RepairRound(
                target, repair, replies, requiredHolders, replica -> !isHeldByQuorum() && mayHavePurged(replica));
        repairRound = round;
        if (request.repair() != ReadRepair.OFF) {
            round.send(out);
            allowRoundTrip(Math.max(replies.askedCount(), requiredHolders));
        } else if (round.awaitsRequiredReplica()) {
            restart(now, out);
            return;
        }
        finishIfHeld(round, out);
    }

    private void onRepairStored(NodeId from, StoredObject extraState, Now now, Outputs<Outcome> out) {
        RepairRound round = repairRound;
        if (round != null && round.recordStored(from, extraState)) {
            finishIfHeld(round, out);
        } else if (round != null) {
            restart(now, out);
        }
    }

    private void finishIfHeld(RepairRound round, Outputs<Outcome> out) {
        if (round.isHeld()) {
            finish(out);
        }
    }

    private void finish(Outputs<Outcome> out) {
        ticket.answer(new Outcome.Read(replies.merged()), out);
    }

    @Override
    public boolean isQuorumUnreachable(Predicate<NodeId> isReachable) {
        return repairRound != null ? !repairRound.canBeHeld(isReachable) : !replies.canReachQuorum(isReachable);
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (now.hasReached(retryNanos) && !awaitsOwnReplica) {
            retry(now, out);
        }
    }

    /// Handles late replies: asks all replicas that have not replied, or resends the merged object.
    private void retry(Now now, Outputs<Outcome> out) {
        retryNanos = now.nanosAfterMillis(limits.resendMillis() + target.allowanceMillis());
        if (repairRound != null && repairRound.awaitsRequiredReplica()) {
            restart(now, out);
            return;
        }
        if (repairRound != null) {
            repairRound.sendToAll(out);
            return;
        }
        if (!stopAskingExtraReplicas(now, out)) {
            replies.askUnanswered(ticket.remainingMillis(now), out);
        }
    }

    /// Continues a read that has left its run. The run has sent the digest of `local` to the replicas. A replica
    /// that holds the same object only confirms that, and does not send it.
    void adoptComparison(StoredObject local) {
        compared = local;
    }

    void serve(ClientOperation.Query served) {
        query = served;
    }

    @Override
    public @Nullable Successor successor() {
        return successor;
    }

    @Override
    public boolean isBeforeChanges() {
        return true;
    }

    @Override
    public boolean isDone() {
        return successor != null || ticket.isOver();
    }

    Key key() {
        return request.key();
    }

    /// Returns the current round, with the replies received so far.
    ReadRound replies() {
        return replies;
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }
}
