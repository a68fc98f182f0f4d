package io.murmur.actor.background;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.util.function.Consumer;

/// Runs one protocol of a [BackgroundActor]: tells its machine the time and the state of the cluster with each input,
/// and carries out its outputs.
///
/// @param <I> its inputs
/// @param <N> its notices
/// @param notices the type of its notices
/// @param listener receives the notices
record Protocol<I, N>(ClusterMachine<I, N> machine, Surroundings node, Class<N> notices, Consumer<N> listener)
        implements Outputs<N> {

    void on(I input) {
        machine.on(input, node.cluster().get(), node.clock().now(), this);
    }

    /// A node that lacks data sends no announcements: others would conclude that they hold the same data as a complete
    /// node. The exception is a cluster in which all remaining nodes lack data.
    @Override
    public void send(NodeId to, Message message, int waitsMillis) {
        if (!(message instanceof SyncMessage.Announced) || node.mayTell().getAsBoolean()) {
            node.outbox().send(to, message, waitsMillis);
        }
    }

    @Override
    public void publish(Message event) {
        listener.accept(notices.cast(event));
    }
}
