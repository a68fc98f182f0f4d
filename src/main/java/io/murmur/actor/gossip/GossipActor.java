package io.murmur.actor.gossip;

import io.murmur.actor.Inbox;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.cluster.gossip.GossipInput;
import io.murmur.cluster.gossip.GossipMachine;
import io.murmur.cluster.gossip.Members;
import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The actor that exchanges status reports with other nodes, and publishes the reports in a [GossipView].
///
/// It owns the [GossipMachine]. Its state is not persistent: after a restart, the first exchange restores it.
public final class GossipActor extends AbstractMatchingBehavior<GossipActor.Command> {

    private static final int BATCH_MAX = 64;

    public sealed interface Command {
        /// A message from another node.
        record GossipReceived(NodeId from, GossipMessage message) implements Command {}

        /// The members of the cluster have changed.
        record MembersChanged(Members members) implements Command {}

        /// Messages are waiting in the inbox.
        record Drain() implements Command {}
    }

    private record RoundDue() implements InternalCommand {}

    private sealed interface InternalCommand extends Command {}

    /// The dependencies of the actor.
    ///
    /// @param interval the interval between two rounds
    /// @param condition returns the current state of this node; called in each round on the actor's thread
    /// @param view the view in which the reports are published
    public record Dependencies(
            GossipMachine machine,
            Duration interval,
            Supplier<NodeCondition> condition,
            GossipView view,
            Outbox outbox,
            NodeClock clock) {}

    private static final class ActorOutputs implements Outputs<Void> {

        private final Outbox outbox;

        private ActorOutputs(Outbox outbox) {
            this.outbox = outbox;
        }

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            outbox.send(to, message, timeoutMillis);
        }

        /// Does nothing: the reports are published through the view.
        @Override
        public void publish(Message event) {}
    }

    private final Dependencies dependencies;
    private final Inbox<Command> inbox;
    private final Outputs<Void> outputs;

    public static Behavior<Command> create(Dependencies dependencies, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new RoundDue(), dependencies.interval());
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new GossipActor(context, dependencies, inbox);
        }));
    }

    private GossipActor(ActorContext<Command> context, Dependencies dependencies, Inbox<Command> inbox) {
        super(context);
        this.dependencies = dependencies;
        this.inbox = inbox;
        this.outputs = new ActorOutputs(dependencies.outbox());
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        switch (command) {
            case Command.Drain _ -> inbox.drain(BATCH_MAX, this::handle);
            case Command.GossipReceived _, Command.MembersChanged _, InternalCommand _ -> handle(command);
        }
        dependencies.view().publish(dependencies.machine().table());
        dependencies.outbox().flush();
        return this;
    }

    private void handle(Command command) {
        switch (command) {
            case Command.GossipReceived(var from, var message) -> runMachine(new GossipInput.Received(from, message));
            case Command.MembersChanged(var members) -> runMachine(new GossipInput.MembersChanged(members));
            case RoundDue _ ->
                runMachine(new GossipInput.Ticked(dependencies.condition().get()));
            case Command.Drain _ -> {}
        }
    }

    private void runMachine(GossipInput input) {
        dependencies.machine().on(input, dependencies.clock().now(), outputs);
    }
}
