package io.murmur.actor.background;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.util.function.Consumer;

/// Runs one state machine of the [BackgroundActor]. It passes the time and the cluster state to the machine with each
/// input, and executes the machine's outputs.
///
/// @param <I> the type of the machine's inputs
/// @param <N> the type of the machine's notices
/// @param noticeType the class of the notices
/// @param listener receives the notices
record Protocol<I, N>(ClusterMachine<I, N> machine, JobContext context, Class<N> noticeType, Consumer<N> listener)
        implements Outputs<N> {

    void on(I input) {
        machine.on(input, context.cluster().get(), context.clock().now(), this);
    }

    /// Sends a message, but drops announcements while this node lacks data. Otherwise a peer could conclude that it
    /// holds the same data as a complete node. The exception is a recovery, in which all remaining nodes lack data.
    @Override
    public void send(NodeId to, Message message, int timeoutMillis) {
        if (!(message instanceof SyncMessage.Announced)
                || context.mayServeCopies().getAsBoolean()) {
            context.outbox().send(to, message, timeoutMillis);
        }
    }

    @Override
    public void publish(Message event) {
        listener.accept(noticeType.cast(event));
    }
}
