package io.murmur.actor.capacity;

import io.murmur.actor.Inbox;
import io.murmur.actor.Outbox;
import io.murmur.capacity.CapacityFrame;
import io.murmur.capacity.CapacityMessage;
import io.murmur.capacity.Gateways;
import io.murmur.capacity.IdleInquiries;
import io.murmur.capacity.IdleTime;
import io.murmur.capacity.LinkedReads;
import io.murmur.capacity.NodeCapacities;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/// The actor that gives [NodeCapacities] its ticks and messages, and asks replicas for the idle times of keys. Its
/// state is not persistent: after a restart, the replicas and the other nodes report their sizes again.
public final class CapacityActor extends AbstractMatchingBehavior<CapacityActor.Command> {

    private static final int BATCH_MAX = 64;

    public sealed interface Command {
        /// A message from another node.
        record MessageReceived(NodeId from, CapacityMessage message) implements Command {}

        /// Reads that go to a linked region, or come from one.
        record ReadsReceived(LinkedReads reads) implements Command {}

        /// Asks when a key was last used. `receiver` is called once, on the actor's thread.
        record FindIdleTime(Key key, Consumer<IdleTime> receiver) implements Command {}

        /// Messages are waiting in the inbox.
        record Drain() implements Command {}

        /// Returns the size of the reads in this command, which are the only large messages that come often.
        default long readBytes() {
            if (this instanceof ReadsReceived(var linked)) {
                return (long) linked.reads().size() * Long.BYTES;
            }
            return this instanceof MessageReceived(_, CapacityMessage.Reads reads)
                    ? reads.uses().length()
                    : 0;
        }
    }

    private record TickDue() implements Command {}

    /// The dependencies of the actor.
    ///
    /// @param reachable returns the other nodes that are reachable and understand the messages
    /// @param comparesAges whether all nodes exchange the ages of their keys
    public record Dependencies(
            NodeCapacities capacities,
            IdleInquiries inquiries,
            Supplier<List<NodeId>> reachable,
            BooleanSupplier comparesAges,
            Supplier<Gateways> gateways,
            Outbox outbox) {}

    private final Dependencies dependencies;
    private final Inbox<Command> inbox;
    private final TimerScheduler<Command> timers;

    public static Behavior<Command> create(Dependencies dependencies, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.getSelf().tell(new TickDue());
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new CapacityActor(context, dependencies, inbox, timers);
        }));
    }

    private CapacityActor(
            ActorContext<Command> context,
            Dependencies dependencies,
            Inbox<Command> inbox,
            TimerScheduler<Command> timers) {
        super(context);
        this.dependencies = dependencies;
        this.inbox = inbox;
        this.timers = timers;
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        handle(command);
        dependencies.outbox().flush();
        return this;
    }

    private void handle(Command command) {
        switch (command) {
            case Command.Drain _ -> inbox.drain(BATCH_MAX, this::handle);
            case Command.MessageReceived(var from, var message) -> receive(from, message);
            case Command.ReadsReceived(var reads) -> dependencies.capacities().receive(reads, this::send);
            case Command.FindIdleTime(var key, var receiver) -> findIdleTime(key, receiver);
            case TickDue _ -> tick();
        }
    }

    private void receive(NodeId from, CapacityMessage message) {
        switch (message) {
            case CapacityMessage.Sizes sizes -> dependencies.capacities().receive(from, sizes);
            case CapacityMessage.Reads reads -> dependencies.capacities().receive(reads);
            case CapacityMessage.Ages ages -> dependencies.capacities().receive(from, ages);
            case CapacityMessage.IdleRequest request ->
                send(from, dependencies.inquiries().answer(request));
            case CapacityMessage.IdleReply reply -> dependencies.inquiries().receive(from, reply);
        }
    }

    private void findIdleTime(Key key, Consumer<IdleTime> receiver) {
        // The tick sends the queued reads ahead of the request, so that a client sees its own last read.
        tick();
        dependencies.inquiries().start(key, receiver, this::send);
    }

    private void tick() {
        dependencies.capacities().setComparesAges(dependencies.comparesAges().getAsBoolean());
        NodeCapacities capacities = dependencies.capacities();
        Gateways gateways = capacities.tracksUses() ? dependencies.gateways().get() : Gateways.NONE;
        long delayMillis =
                capacities.tick(dependencies.reachable().get(), gateways, this::send, dependencies.outbox()::send);
        dependencies.inquiries().tick();
        timers.startSingleTimer(new TickDue(), Duration.ofMillis(delayMillis));
    }

    private void send(NodeId to, CapacityMessage message) {
        dependencies.outbox().send(to, new CapacityFrame(message));
    }
}
