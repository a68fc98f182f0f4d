package io.murmur.leaderless.antientropy;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Catches up with one peer in one partition, within one epoch. [FillMachine] starts it.
///
/// Phases:
/// 1. [ClockCatchUp] fetches the missing events.
/// 2. [KeySweep] runs if clients write too fast for that phase to finish. It also runs, with the
///    [PurgedKeyCleanup], if this node is about to count as a replica.
/// 3. [OperationCopy] runs unless this is only the first stage of a move.
/// 4. After the cleanup, if the peer is the last one needed, the local replica is notified that it has joined.
/// 5. [OperationHandover] runs after the last peer, if a replica leaves and none joins.
final class Fill {

    /// The work of one fill.
    ///
    /// @param copied the events that this move has copied so far, or null if the replica's own clock is used
    ///     instead
    /// @param needsCleanup whether this node may hold keys that the replicas have purged
    /// @param isLast whether this peer is the last one with which this node has to catch up
    record Task(int partition, long epoch, @Nullable PartitionClock copied, boolean needsCleanup, boolean isLast) {}

    private final ExchangePhase.Context context;
    private final Task task;
    private final ClusterState cluster;
    private ExchangePhase phase;
    /// Whether all phases are done, so that only replies of the local replica or the handover are outstanding.
    private boolean isFinishing;
    private @Nullable OperationHandover handover;
    private @Nullable String failure;

    Fill(ExchangePhase.Context context, Task task, ClusterState cluster) {
        this.context = context;
        this.task = task;
        this.cluster = cluster;
        this.phase = new ClockCatchUp(context, List.of(task.partition()), task.copied(), true);
    }

    void begin(Now now, Outputs<ExchangeNotice> out) {
        phase.begin(now, out);
        advance(now, out);
    }

    void onReply(NodeId from, SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (context.requests().acceptReply(from, reply)) {
            if (handover == null) {
                phase.onReply(reply, now, out);
            } else {
                handover.onReply(reply, now, out);
            }
            advance(now, out);
        }
    }

    void onStored(ReplicaReply reply, Now now, Outputs<ExchangeNotice> out) {
        if (handover != null) {
            handover.onStored(reply);
        } else if (context.onStored(reply, now, out)) {
            advance(now, out);
        }
    }

    void tick(Now now, Outputs<ExchangeNotice> out) {
        context.tick(now, out);
        if (handover != null) {
            handover.tick(now, out);
        }
        advance(now, out);
    }

    /// Checks for failures first: an object that could not be stored must not count as stored.
    private void advance(Now now, Outputs<ExchangeNotice> out) {
        failure = failure == null ? context.failure(now) : failure;
        if (failure != null || isFinishing) {
            return;
        }
        phase.advance(now, out);
        if (!phase.isDone()) {
            return;
        }
        if (phase instanceof OperationCopy) {
            finish(now, out);
            beginHandover(now, out);
            return;
        }
        if (phase instanceof ClockCatchUp clocks && needsSweep(clocks)) {
            var cleanup = task.needsCleanup() ? new PurgedKeyCleanup(context, cluster) : null;
            phase = new KeySweep(context, clocks, cleanup, cluster);
            phase.begin(now, out);
            return;
        }
        List<Integer> completedPartitions =
                phase instanceof KeySweep sweep ? sweep.partitions() : ((ClockCatchUp) phase).caughtUp();
        // A fill has a single partition, so an empty list means that the phase could not complete it.
        if (completedPartitions.isEmpty()) {
            failure = "the epoch has changed, or a row could not be read or stored";
            return;
        }
        if (phase instanceof KeySweep sweep && task.copied() != null) {
            task.copied().addAll(sweep.adopted(task.partition()));
        }
        if (cluster.replicasOf(task.partition()).isInStage(Move.Stage.COPYING)
                || !context.settings().safeguards().has(Safeguard.COPY_OPERATIONS)) {
            finish(now, out);
        } else {
            phase = new OperationCopy(context, cluster, List.of(task.partition()), sources(), /* isRefill= */ false);
            phase.begin(now, out);
        }
    }

    /// Returns the number of replicas whose ids this node will have. A node that is a replica already is one of them
    /// itself. If it has lost data, its rebuild replaces the lost ids.
    private int sources() {
        return context.sourcesNeeded() + (cluster.isReplica(task.partition()) ? 1 : 0);
    }

    /// Starts an [OperationHandover] if the move needs one, and if another replica stays.
    private void beginHandover(Now now, Outputs<ExchangeNotice> out) {
        PartitionMap.ReplicaSet replicas = cluster.replicasOf(task.partition());
        boolean dropsReplica = replicas.isInStage(Move.Stage.JOINT) && replicas.joining() == null;
        if (!task.isLast()
                || !dropsReplica
                || !context.settings().sweep().features().has(Feature.OPERATION_COPIES)) {
            return;
        }
        NodeId receiver = replicas.nodesAfterMove().stream()
                .filter(node -> !node.equals(cluster.self()) && !cluster.isLost(node))
                // `false` sorts first, so a reachable node is chosen if there is one.
                .min(Comparator.comparing(node -> !cluster.isReachable(node)))
                .orElse(null);
        if (receiver != null) {
            handover = new OperationHandover(context, task, receiver, sources());
            handover.begin(now, out);
        }
    }

    private void finish(Now now, Outputs<ExchangeNotice> out) {
        isFinishing = true;
        if (task.needsCleanup() && task.isLast()) {
            context.stores().notifyJoined(task.partition(), task.epoch(), now, out);
        }
    }

    private boolean needsSweep(ClockCatchUp clocks) {
        return !clocks.outrun().isEmpty()
                || (task.needsCleanup() && !clocks.caughtUp().isEmpty());
    }

    Task task() {
        return task;
    }

    NodeId peer() {
        return context.peer();
    }

    /// Returns why the fill has failed, or null if it has not.
    @Nullable
    String failure() {
        return failure;
    }

    /// Returns a description of what the fill is doing, for the log.
    String describe() {
        String waiting = ", and waits for clients or the rate limit (murmur tune)";
        if (phase instanceof KeySweep sweep) {
            return "has fetched " + sweep.visitedKeys() + " differing keys" + (sweep.waitsForBudget() ? waiting : "");
        }
        if (!(phase instanceof ClockCatchUp clocks)) {
            return "copies the ids of earlier operations";
        }
        return (clocks.lag() < 0 ? "fetches its first pages" : "lacks " + clocks.lag() + " events")
                + (clocks.waitsForBudget() ? waiting : "");
    }

    boolean isDone() {
        return failure != null || (isFinishing && context.stores().isDone() && (handover == null || handover.isDone()));
    }
}
