package io.murmur.actor.background;

import io.murmur.cluster.ring.Moves;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.FillMachine;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.handoff.HandoffMachine;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The job that copies the data of partitions that move to this node. It also reports the progress of this node's
/// moves.
public final class Filling {

    /// The progress of this node's moves in leaderless namespaces.
    ///
    /// @param emptyEpoch the last epoch in which this node stored no data for other nodes
    /// @param awaited see [FillMachine#describeWait]
    public record Progress(
            Moves.Done done, long emptyEpoch, @Nullable String awaited) {

        public static final Progress NONE =
                new Progress(new Moves.Done(Collections.emptyMap(), Collections.emptyMap()), 0, null);
    }

    /// The callbacks that connect the job to the rest of the node.
    ///
    /// @param mustCatchUpAll returns whether this node has to catch up in all its partitions
    /// @param listener called on the actor's thread with every notice; must not throw
    /// @param progress called after each tick
    public record Callbacks(
            BooleanSupplier mustCatchUpAll, Consumer<ExchangeNotice> listener, Consumer<Progress> progress) {}

    private final FillMachine machine;
    private final HandoffMachine handoff;
    private final Callbacks callbacks;
    private final JobContext context;
    private final Protocol<FillMachine.Input, ExchangeNotice> protocol;

    /// Creates the job.
    ///
    /// @param handoff drops the partitions that leave this node
    public Filling(FillMachine machine, HandoffMachine handoff, Callbacks callbacks, JobContext context) {
        this.machine = machine;
        this.handoff = handoff;
        this.callbacks = callbacks;
        this.context = context;
        this.protocol = new Protocol<>(machine, context, ExchangeNotice.class, callbacks.listener());
    }

    void onSyncReply(NodeId from, SyncReply reply) {
        protocol.on(new FillMachine.Input.Answered(from, reply));
    }

    void onReplicaReply(ReplicaReply reply) {
        protocol.on(new FillMachine.Input.Stored(reply));
    }

    void tick() {
        NodeId peer = machine.peer();
        // The copying slows down for the clients of the busier node.
        int clientOperations = Math.max(
                context.operationsInFlight().applyAsInt(context.self()),
                peer == null ? 0 : context.operationsInFlight().applyAsInt(peer));
        protocol.on(new FillMachine.Input.Ticked(
                clientOperations, callbacks.mustCatchUpAll().getAsBoolean()));
        var done = new Moves.Done(new TreeMap<>(machine.caughtUp()), new TreeMap<>(handoff.emptied()));
        callbacks.progress().accept(new Progress(done, handoff.emptyEpoch(), machine.describeWait()));
    }

    /// Returns whether the job is waiting for a peer or for its rate limit.
    boolean isBusy() {
        return machine.isBusy();
    }
}
