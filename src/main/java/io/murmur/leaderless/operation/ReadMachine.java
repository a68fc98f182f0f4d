package io.murmur.leaderless.operation;

import io.murmur.cluster.namespace.ReadRepair;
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
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes one read: asks R replicas, and merges their answers. If they differ, enough replicas must hold the merged
/// object before the read is answered (blocking read repair, [Level#holders]). With 2R > N, a later read then never
/// returns an older state.
///
/// 1. Ask R replicas. If they agree, answer.
/// 2. If they differ, ask the other replicas. Answer if enough of them already hold the merged object; the rest is sent
///    it, but not waited for.
/// 3. Otherwise send the merged object to the replicas, and answer when enough of them hold it.
/// 4. Start again if a replica that knew nothing of a value does not accept it. If read repair does not block, or
///    fallback nodes replace replicas, only such replicas are waited for.
///
/// If the deadline passes, the read fails with [Failure#TRY_AGAIN]. A read for a page of a scan does not wait in step 3
/// when a disk is full. Otherwise one such key would stop `SCAN` and `FLUSHALL`, which are needed to make room.
///
/// Why start again: a replica that knows nothing of a value may have purged the delete that superseded it, just after
/// another replica sent the value (found by simulation). If the other one still sends the value when asked again, it
/// had not voted for the purge, so no replica has purged the delete. This is not needed if as many replicas hold the
/// value as a read asks: one of them would know of a delete that was acknowledged before.
///
/// In a session, at least one replica must have applied everything that the session has seen. If none has, all replicas
/// must answer: what they lack is then held by no replica any more.
final class ReadMachine implements RequestMachine {

    /// Rounds of questions have even numbers, each followed by the odd number of its repair; see [Target#PHASE_BITS].
    private static final int PHASES_MAX = 16;

    private final Target target;
    private final Ticket ticket;
    private final ReadRequest request;
    private final Level level;
    /// Number of replicas that must hold the merged object if the answers differ.
    private final int needed;
    private final ReplicationLimits limits;
    private final Safeguards safeguards;
    private final ObjectMerge merge;
    private ReadRound answers;
    /// The objects received in the previous round of questions.
    private List<StoredObject> before = List.of();
    /// Null while replicas are being asked.
    private @Nullable RepairRound repairing;
    /// Whether asking more than R replicas may make a repair unnecessary.
    private boolean mayLookFurther;
    private boolean looksFurther;
    /// False once a replica refused the merged object because it had purged it. Fallback nodes do not know of purges.
    private boolean trustsFallbacks = true;
    private long heldBytes;
    private long retryNanos;

    ReadMachine(Target target, Ticket ticket, ReadRequest request, CoordinatorSettings settings) {
        this.target = target;
        this.ticket = ticket;
        this.request = request;
        this.level = request.level();
        boolean waits =
                request.repair() == ReadRepair.BLOCKING && target.fallbacks().isEmpty();
        this.needed = waits ? level.holders(target.voters().size()) : 0;
        this.limits = settings.limits();
        this.safeguards = settings.safeguards();
        this.merge = new ObjectMerge(safeguards);
        this.answers = new ReadRound(0, target, request, limits.unaskedBytesMax(), merge);
        this.mayLookFurther = request.allReachable() && target.fallbacks().isEmpty();
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        retryNanos = now.nanosAfterMillis(limits.hedgeMillis());
        answers.askQuorum(ticket.waitsMillis(now), out);
    }

    private void askUpTo(int count, Now now, Outputs<Outcome> out) {
        retryNanos = now.nanosAfterMillis(limits.hedgeMillis());
        answers.askUpTo(count, ticket.waitsMillis(now), out);
    }

    private int phase() {
        return answers.number() + (repairing == null ? 0 : 1);
    }

    @Override
    public void on(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (!target.isOf(reply.correlation(), phase()) || !target.replicas().contains(from)) {
            return;
        }
        boolean isFallback = target.mayHoldPurged(from);
        heldBytes += reply.objectBytes();
        switch (reply) {
            case ReplicaReply.Held _, ReplicaReply.HeldBehind _, ReplicaReply.HeldDigest _
            when isFallback && !trustsFallbacks -> hear(from, StoredObject.ABSENT, false, now, out);
            case ReplicaReply.Held(_, var object) -> hear(from, object, false, now, out);
            case ReplicaReply.HeldBehind(_, var object) -> hear(from, object, true, now, out);
            case ReplicaReply.HeldDigest(_, var digest) -> {
                if (answers.tell(from, digest)) {
                    compare(now, out);
                }
            }
            case ReplicaReply.Stored(_, var beyond) -> countHolder(from, beyond, now, out);
            case ReplicaReply.Refused(_, var reason)
            when reason == Refusal.SEEN_BEFORE && repairing != null && repairing.isGone(from) -> {
                // If it was not deleted, anti-entropy finds that. The replica then accepts the object when it is sent
                // again.
                if (mayBeginAnew()) {
                    beginAnew(now, out);
                }
            }
            case ReplicaReply.Refused(_, var reason)
            when reason == Refusal.DISK_FULL && ticket.part() != null && repairing != null && !repairing.lacksSome() ->
                finish(out);
            case ReplicaReply.Refused(_, var reason) -> {
                trustsFallbacks &= isFallback || reason != Refusal.SEEN_BEFORE;
                turnToOthers(from, now, out);
            }
            // One of the two nodes is about to learn the next epoch.
            case ReplicaReply.StaleEpoch _ -> retryNanos = now.nanos();
            case ReplicaReply.PurgeVoted _, ReplicaReply.OfWrite _, ReplicaReply.OfScan _ -> {}
        }
    }

    private void hear(NodeId from, StoredObject object, boolean isBehind, Now now, Outputs<Outcome> out) {
        answers.show(from, object, isBehind);
        compare(now, out);
    }

    /// Asks another replica in place of one that refuses: a disk may be full on one node only.
    private void turnToOthers(NodeId from, Now now, Outputs<Outcome> out) {
        if (repairing == null) {
            if (!stopsLooking(now, out)) {
                askUpTo(answers.asked() + 1, now, out);
            }
        } else if (repairing.isLacking(from)) {
            beginAnew(now, out);
        } else if (!repairing.isSentToAll()) {
            repairing.sendToAll(out);
        }
    }

    private boolean mayBeginAnew() {
        return answers.number() + 2 < PHASES_MAX;
    }

    private void beginAnew(Now now, Outputs<Outcome> out) {
        if (!mayBeginAnew()) {
            ticket.fail(Failure.TRY_AGAIN, out);
            return;
        }
        repairing = null;
        before = answers.objects();
        answers = new ReadRound(answers.number() + 2, target, request, limits.unaskedBytesMax(), merge);
        looksFurther = false;
        begin(now, out);
    }

    private void compare(Now now, Outputs<Outcome> out) {
        if (repairing != null || answers.quorum() < level.readQuorum()) {
            return;
        }
        if (answers.areAllBehind() && answers.count() < target.replicas().size()) {
            askUpTo(answers.asked() + 1, now, out);
            return;
        }
        if (answers.areAllBehind() && target.awaitsRows() && safeguards.has(Safeguard.WAIT_FOR_LEAVING_REPLICA)) {
            return;
        }
        List<NodeId> unlike = answers.merge();
        unlike.forEach(replica -> answers.ask(replica, true, ticket.waitsMillis(now), out));
        if (!unlike.isEmpty()) {
            return;
        }
        if (before.stream().anyMatch(answers::supersedes)) {
            beginAnew(now, out);
        } else if (answers.holders() == answers.count() || !safeguards.has(Safeguard.READ_REPAIR)) {
            finish(out);
        } else if (mayLookFurther && answers.count() < request.preferred().size() && !isSettled()) {
            looksFurther = true;
            askUpTo(request.preferred().size(), now, out);
        } else {
            repair(now, out);
        }
    }

    /// Whether the merged object can be returned without a repair.
    private boolean isSettled() {
        return isHeldByMany()
                || (answers.quorumOfHolders() >= needed
                        && target.replicas().stream().noneMatch(this::isLacking));
    }

    private boolean isHeldByMany() {
        return target.fallbacks().isEmpty() && answers.quorumOfHolders() >= Math.max(needed, level.readQuorum());
    }

    private boolean isLacking(NodeId replica) {
        return before.isEmpty() && safeguards.has(Safeguard.READ_AGAIN) && answers.mayHavePurged(replica);
    }

    /// Stops asking more than R replicas, because that did not help, or not in time.
    ///
    /// @return false if no more than R were asked
    private boolean stopsLooking(Now now, Outputs<Outcome> out) {
        mayLookFurther = false;
        if (!looksFurther) {
            return false;
        }
        looksFurther = false;
        compare(now, out);
        return true;
    }

    private void repair(Now now, Outputs<Outcome> out) {
        var routing = target.routing(answers.number() + 1);
        var repair = new ReplicaRequest.Merge(routing, request.key(), answers.merged(), List.of());
        RepairRound round =
                new RepairRound(target, repair, answers, needed, replica -> !isHeldByMany() && isLacking(replica));
        repairing = round;
        if (request.repair() != ReadRepair.OFF) {
            round.send(out);
        } else if (round.lacksSome()) {
            beginAnew(now, out);
            return;
        }
        finishIfHeld(round, out);
    }

    private void countHolder(NodeId from, StoredObject beyond, Now now, Outputs<Outcome> out) {
        RepairRound round = repairing;
        if (round != null && round.store(from, beyond)) {
            finishIfHeld(round, out);
        } else if (round != null) {
            beginAnew(now, out);
        }
    }

    private void finishIfHeld(RepairRound round, Outputs<Outcome> out) {
        if (round.isHeld()) {
            finish(out);
        }
    }

    private void finish(Outputs<Outcome> out) {
        ticket.answer(new Outcome.Read(answers.merged()), out);
    }

    @Override
    public boolean isInVain(Predicate<NodeId> isReachable) {
        return repairing != null ? !repairing.canBeHeld(isReachable) : !answers.canReachQuorum(isReachable);
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (now.hasReached(retryNanos)) {
            retry(now, out);
        }
    }

    /// Replies are late: asks all replicas that have not answered, or sends the merged object again.
    private void retry(Now now, Outputs<Outcome> out) {
        retryNanos = now.nanosAfterMillis(limits.resendMillis());
        if (repairing != null && repairing.lacksSome()) {
            beginAnew(now, out);
            return;
        }
        if (repairing != null) {
            repairing.sendToAll(out);
            return;
        }
        if (!stopsLooking(now, out)) {
            answers.askSilent(ticket.waitsMillis(now), out);
        }
    }

    /// The answers received so far.
    ReadRound answers() {
        return answers;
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
