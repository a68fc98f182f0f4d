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
import io.murmur.wire.FramedMessage;
import io.murmur.wire.LargeMessages;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// Carries messages that fit into no frame, in pieces. Owns the [LargeMessages] of the node; after a restart the
/// pieces on their way are lost, and protocols repeat what matters.
public final class TransferActor extends AbstractMatchingBehavior<TransferActor.Command> {

    private static final int BATCH_MAX = 128;
    private static final Duration TICK = Duration.ofMillis(50);

    public sealed interface Command {
        /// An outbox has something that is too large for it.
        record Offer(NodeId to, FramedMessage message) implements Command {}

        /// Another node spoke of a large message.
        record TakeChunk(NodeId from, ChunkMessage message) implements Command {}

        /// Something waits in the inbox.
        record Drain() implements Command {}
    }

    private record TickDue() implements Private {}

    private sealed interface Private extends Command {}

    /// What the actor works with.
    ///
    /// @param local gets what arrives whole, and what must be said in place of who never got it
    public record Supplies(
            LargeMessages messages, PeerDirectory peers, Outbox outbox, LocalActors local, NodeClock clock) {}

    private final Supplies supplies;
    private final Inbox<Command> inbox;
    private final Ticks<Command> ticks;
    private final TransferOutputs outputs;
    private Now now;

    /// What outboxes put large messages into. What does not fit is lost, as it would be on the way.
    public static LargeMessageSender mailOf(Inbox<Command> inbox) {
        return (to, message) -> {
            var _ = inbox.offer(new Command.Offer(to, message));
        };
    }

    public static Behavior<Command> create(Supplies supplies, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new TransferActor(context, supplies, inbox, new Ticks<>(timers, new TickDue(), TICK));
        }));
    }

    private TransferActor(
            ActorContext<Command> context, Supplies supplies, Inbox<Command> inbox, Ticks<Command> ticks) {
        super(context);
        this.supplies = supplies;
        this.inbox = inbox;
        this.ticks = ticks;
        this.outputs = new TransferOutputs(supplies.outbox(), supplies.local());
        this.now = supplies.clock().now();
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        now = supplies.clock().now();
        switch (command) {
            case Command.Drain _ -> inbox.drain(BATCH_MAX, this::step);
            case TickDue _ -> {
                ticks.came();
                supplies.messages().tick(now, outputs);
            }
            case Command.Offer _, Command.TakeChunk _ -> step(command);
        }
        supplies.outbox().flush();
        ticks.keep(supplies.messages().hasWork());
        return this;
    }

    private void step(Command command) {
        switch (command) {
            case Command.Offer(var to, var message) -> offer(to, message);
            case Command.TakeChunk(var from, var message) -> supplies.messages().on(from, message, now, outputs);
            case Command.Drain _, TickDue _ -> {}
        }
    }

    private void offer(NodeId to, FramedMessage message) {
        PeerDirectory.Entry entry = supplies.peers().find(to);
        if (entry != null) {
            supplies.messages().offer(entry.peer(), message, now, outputs);
        }
    }
}
