package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.ExchangeInput;
import io.murmur.leaderless.antientropy.ExchangeMachine;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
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
    public record Callbacks(IntSupplier sourcesNeeded, LongSupplier changes, Consumer<ExchangeNotice> listener) {}

    private final ExchangeMachine machine;
    private final ExchangeStatistics statistics;
    private final Callbacks callbacks;
    private final Purging purging;
    private final JobContext node;
    private final Protocol<ExchangeInput, ExchangeNotice> protocol;

    /// Creates the job.
    ///
    /// @param purging is notified when this node holds the same data as a peer
    public Exchanges(
            ExchangeMachine machine,
            ExchangeStatistics statistics,
            Callbacks callbacks,
            Purging purging,
            JobContext node) {
        this.machine = machine;
        this.statistics = statistics;
        this.callbacks = callbacks;
        this.purging = purging;
        this.node = node;
        this.protocol = new Protocol<>(machine, node, ExchangeNotice.class, this::note);
    }

    /// Handles a peer's announcement. A complete node ignores a peer that does not count as reachable, such as a
    /// peer that lacks data, because that peer may still hold purged keys. A node that lacks data itself accepts
    /// every announcement.
    void announced(NodeId from, SyncMessage.Announced announcement) {
        if (!node.isSource().getAsBoolean() || node.cluster().get().isReachable(from)) {
            protocol.on(new ExchangeInput.Announced(from, announcement));
        }
    }

    void answered(NodeId from, SyncReply reply) {
        protocol.on(new ExchangeInput.Answered(from, reply));
    }

    void stored(ReplicaReply reply) {
        protocol.on(new ExchangeInput.Stored(reply));
    }

    void tick() {
        int clients = node.clients().applyAsInt(node.self());
        NodeId peer = machine.peer();
        int ofPeer = peer == null ? 0 : node.clients().applyAsInt(peer);
        // The exchange slows down for the clients of the busier node.
        protocol.on(new ExchangeInput.Ticked(
                callbacks.sourcesNeeded().getAsInt(),
                Math.max(clients, ofPeer),
                callbacks.changes().getAsLong()));
    }

    private void note(ExchangeNotice notice) {
        statistics.note(notice);
        if (notice instanceof ExchangeNotice.GivenUp(var peer, var why)) {
            LOG.debug("An exchange with {} has failed: {}", peer, why);
        }
        if (notice instanceof ExchangeNotice.Agreed(var peer, var partitions)) {
            purging.agreed(peer, partitions);
        }
        callbacks.listener().accept(notice);
    }
}
