package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.ExchangeInput;
import io.murmur.leaderless.antientropy.ExchangeMachine;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The anti-entropy job. It runs the [ExchangeMachine], which compares this node's data with one peer at a time and
/// fetches what is missing.
public final class Exchanges {

    private static final Logger LOG = LoggerFactory.getLogger(Exchanges.class);

    /// The callbacks that connect the job to the rest of the node.
    ///
    /// @param sourcesNeeded returns the number of peers with which this node must catch up because it lost data, or
    ///     0 if it lost none
    /// @param changes returns a number that changes whenever this node's replicas or the set of reachable nodes
    ///     change
    /// @param listener called on the actor's thread with every notice; must not throw
    public record Callbacks(
            IntSupplier sourcesNeeded,
            LongSupplier changes,
            Supplier<Set<Integer>> freeing,
            Consumer<ExchangeNotice> listener) {}

    private final ExchangeMachine machine;
    private final ExchangeStatistics statistics;
    private final Callbacks callbacks;
    private final Purging purging;
    private final JobContext context;
    private final Protocol<ExchangeInput, ExchangeNotice> protocol;

    /// Creates the job.
    ///
    /// @param purging is notified when this node holds the same data as a peer
    public Exchanges(
            ExchangeMachine machine,
            ExchangeStatistics statistics,
            Callbacks callbacks,
            Purging purging,
            JobContext context) {
        this.machine = machine;
        this.statistics = statistics;
        this.callbacks = callbacks;
        this.purging = purging;
        this.context = context;
        this.protocol = new Protocol<>(machine, context, ExchangeNotice.class, this::onNotice);
    }

    /// Handles a peer's announcement. A complete node ignores a peer that does not count as reachable, such as a
    /// peer that lacks data, because that peer may still hold purged keys. A node that lacks data itself accepts
    /// every announcement.
    void onAnnouncement(NodeId from, SyncMessage.Announced announcement) {
        if (!context.hasCompleteData().getAsBoolean() || context.cluster().get().isReachable(from)) {
            protocol.on(new ExchangeInput.Announced(from, announcement));
        }
    }

    void onSyncReply(NodeId from, SyncReply reply) {
        protocol.on(new ExchangeInput.Answered(from, reply));
    }

    void onReplicaReply(ReplicaReply reply) {
        protocol.on(new ExchangeInput.Stored(reply));
    }

    void tick() {
        int localOperations = context.operationsInFlight().applyAsInt(context.self());
        NodeId peer = machine.peer();
        int peerOperations = peer == null ? 0 : context.operationsInFlight().applyAsInt(peer);
        // The exchange slows down for the clients of the busier node.
        protocol.on(new ExchangeInput.Ticked(
                callbacks.sourcesNeeded().getAsInt(),
                Math.max(localOperations, peerOperations),
                callbacks.changes().getAsLong(),
                callbacks.freeing().get()));
    }

    private void onNotice(ExchangeNotice notice) {
        statistics.record(notice);
        if (notice instanceof ExchangeNotice.GivenUp(var peer, var reason)) {
            LOG.debug("An exchange with {} has failed: {}", peer, reason);
        }
        if (notice instanceof ExchangeNotice.Agreed(var peer, var partitions)) {
            purging.onAgreed(peer, partitions);
        }
        callbacks.listener().accept(notice);
    }
}
