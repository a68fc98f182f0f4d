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

/// Anti-entropy: compares what this node holds with one other node after another, and fetches what is missing.
public final class Exchanges {

    private static final Logger LOG = LoggerFactory.getLogger(Exchanges.class);

    /// What an exchange is told and tells.
    ///
    /// @param sourcesNeeded with how many peers this node must catch up because it lost data; 0 if it lost none
    /// @param changes changes whenever this node's replicas or the set of reachable nodes do
    /// @param listener called on the actor's thread with all notices; must not throw
    public record Ties(IntSupplier sourcesNeeded, LongSupplier changes, Consumer<ExchangeNotice> listener) {}

    private final ExchangeMachine machine;
    private final ExchangeStatistics statistics;
    private final Ties ties;
    private final Purging purging;
    private final Surroundings node;
    private final Protocol<ExchangeInput, ExchangeNotice> protocol;

    /// @param purging is told with whom this node agrees
    public Exchanges(
            ExchangeMachine machine, ExchangeStatistics statistics, Ties ties, Purging purging, Surroundings node) {
        this.machine = machine;
        this.statistics = statistics;
        this.ties = ties;
        this.purging = purging;
        this.node = node;
        this.protocol = new Protocol<>(machine, node, ExchangeNotice.class, this::note);
    }

    /// A node that lacks data answers only others that lack data, too: it may hold purged keys.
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
        protocol.on(new ExchangeInput.Ticked(
                ties.sourcesNeeded().getAsInt(),
                Math.max(clients, ofPeer),
                ties.changes().getAsLong()));
    }

    private void note(ExchangeNotice notice) {
        statistics.note(notice);
        if (notice instanceof ExchangeNotice.GivenUp(var peer, var why)) {
            LOG.debug("An exchange with {} has failed: {}", peer, why);
        }
        if (notice instanceof ExchangeNotice.Agreed(var peer, var partitions)) {
            purging.agreed(peer, partitions);
        }
        ties.listener().accept(notice);
    }
}
