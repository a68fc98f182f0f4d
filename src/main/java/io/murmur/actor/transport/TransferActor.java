package io.murmur.actor.transport;

import io.murmur.actor.Inbox;
import io.murmur.actor.LargeMessageSender;
import io.murmur.actor.LocalActors;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.PeerDirectory;
import io.murmur.actor.Ticks;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.LargeMessages;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The actor that sends and receives messages that are too large for a frame, by splitting them into chunks. It owns
/// the node's [LargeMessages].
///
/// Chunks in flight are lost at a restart. The protocols resend important messages.
public final class TransferActor extends AbstractMatchingBehavior<TransferActor.Command> {

    private static final int BATCH_MAX = 128;
    private static final Duration TICK = Duration.ofMillis(50);

    public sealed interface Command {
        /// A message that an outbox could not fit into a frame.
        record Offer(NodeId to, FramedMessage message) implements Command {}

        /// A message from another node that belongs to the transfer of a large message.
        record ChunkReceived(NodeId from, ChunkMessage message) implements Command {}

        /// Commands are waiting in the inbox.
        record Drain() implements Command {}
    }

    private record TickDue() implements InternalCommand {}

    private sealed interface InternalCommand extends Command {}

    /// The dependencies of the actor.
    ///
    /// @param local receives each complete message. It also receives the failure reply to a request that never
    ///     reached its destination
    public record Dependencies(
            LargeMessages messages, PeerDirectory peers, Outbox outbox, LocalActors local, NodeClock clock) {}

    private final Dependencies dependencies;
    private final Inbox<Command> inbox;
    private final Ticks<Command> ticks;
    private final TransferOutputs outputs;
    private Now now;

    /// Returns the sender to which outboxes pass their large messages. If the inbox is full, the message is
    /// dropped, as if the network had lost it.
    public static LargeMessageSender senderFor(Inbox<Command> inbox) {
        return (to, message) -> {
            var _ = inbox.offer(new Command.Offer(to, message));
        };
    }

    public static Behavior<Command> create(Dependencies dependencies, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new TransferActor(context, dependencies, inbox, new Ticks<>(timers, new TickDue(), TICK));
        }));
    }

    private TransferActor(
            ActorContext<Command> context, Dependencies dependencies, Inbox<Command> inbox, Ticks<Command> ticks) {
        super(context);
        this.dependencies = dependencies;
        this.inbox = inbox;
        this.ticks = ticks;
        this.outputs = new TransferOutputs(dependencies.outbox(), dependencies.local());
        this.now = dependencies.clock().now();
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        now = dependencies.clock().now();
        switch (command) {
            case Command.Drain _ -> inbox.drain(BATCH_MAX, this::handle);
            case TickDue _ -> {
                ticks.onTick();
                dependencies.messages().tick(now, outputs);
                dependencies.messages().forEachArrivingReply(dependencies.local()::deliver);
            }
            case Command.Offer _, Command.ChunkReceived _ -> handle(command);
        }
        dependencies.outbox().flush();
        ticks.scheduleIfNeeded(dependencies.messages().hasWork());
        return this;
    }

    private void handle(Command command) {
        switch (command) {
            case Command.Offer(var to, var message) -> offer(to, message);
            case Command.ChunkReceived(var from, var message) ->
                dependencies.messages().receive(from, message, now, outputs);
            case Command.Drain _, TickDue _ -> {}
        }
    }

    private void offer(NodeId to, FramedMessage message) {
        PeerDirectory.Entry entry = dependencies.peers().find(to);
        // Like any other message, it is dropped if the receiver has not introduced itself yet.
        if (entry != null) {
            dependencies.messages().send(entry.peer(), message, now, outputs);
        }
    }
}
