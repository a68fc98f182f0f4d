package io.murmur.actor.access;

import io.murmur.access.exchange.UserExchange;
import io.murmur.access.exchange.UserInput;
import io.murmur.access.exchange.UserMessage;
import io.murmur.access.exchange.UserNotice;
import io.murmur.access.rules.UserTable;
import io.murmur.actor.Inbox;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The actor that keeps this node's users in sync with those of the other nodes. It owns the [UserExchange] state
/// machine.
public final class UserActor extends AbstractMatchingBehavior<UserActor.Command> {

    private static final int BATCH_MAX = 64;

    public sealed interface Command {
        /// A message from another node.
        record MessageReceived(NodeId from, UserMessage message) implements Command {}

        /// Notifies all members that a command has changed a user on this node.
        ///
        /// @param settled completed when the client need not wait any longer. True if a majority has the change
        record AnnounceChange(CompletableFuture<Boolean> settled) implements Command {}

        /// Compares the users with those of `members`, before this node accepts clients. This command may be
        /// sent only once.
        ///
        /// @param compared completed when all of these members have replied
        record CompareWith(List<NodeId> members, CompletableFuture<Void> compared) implements Command {
            public CompareWith {
                members = List.copyOf(members);
            }
        }

        /// Messages are waiting in the inbox.
        record Drain() implements Command {}
    }

    private record RoundDue() implements InternalCommand {}

    private sealed interface InternalCommand extends Command {}

    /// The dependencies of the actor.
    ///
    /// @param interval the interval between two rounds
    /// @param users returns the users that this node has on disk
    /// @param applyUsers applies newer user changes from another node. It may block until they are on disk
    public record Dependencies(
            UserExchange machine,
            Duration interval,
            Supplier<UserTable> users,
            Consumer<UserTable> applyUsers,
            Outbox outbox,
            NodeClock clock) {}

    private final Dependencies dependencies;
    private final Inbox<Command> inbox;
    private final Outputs<Void> outputs = new ActorOutputs();
    private final Map<Long, CompletableFuture<Boolean>> unsettled = new HashMap<>();
    private long lastChangeId;
    private CompletableFuture<Void> compared = new CompletableFuture<>();

    public static Behavior<Command> create(Dependencies dependencies, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new RoundDue(), dependencies.interval());
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new UserActor(context, dependencies, inbox);
        }));
    }

    private UserActor(ActorContext<Command> context, Dependencies dependencies, Inbox<Command> inbox) {
        super(context);
        this.dependencies = dependencies;
        this.inbox = inbox;
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        if (command instanceof Command.Drain) {
            inbox.drain(BATCH_MAX, this::handle);
        } else {
            handle(command);
        }
        dependencies.outbox().flush();
        return this;
    }

    private void handle(Command command) {
        switch (command) {
            case Command.MessageReceived(var from, var message) ->
                runMachine(new UserInput.Received(from, message, users()));
            case Command.AnnounceChange(var settled) -> {
                lastChangeId++;
                unsettled.put(lastChangeId, settled);
                runMachine(new UserInput.Changed(lastChangeId, users()));
            }
            case Command.CompareWith(var members, var done) -> {
                compared = done;
                runMachine(new UserInput.Opening(users(), members));
            }
            case RoundDue _ -> runMachine(new UserInput.Ticked(users()));
            case Command.Drain _ -> {}
        }
    }

    private UserTable users() {
        return dependencies.users().get();
    }

    private void runMachine(UserInput input) {
        dependencies.machine().on(input, dependencies.clock().now(), outputs);
    }

    private final class ActorOutputs implements Outputs<Void> {

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            dependencies.outbox().send(to, message, timeoutMillis);
        }

        @Override
        public void publish(Message event) {
            switch ((UserNotice) event) {
                case UserNotice.Learnt(var users) -> dependencies.applyUsers().accept(users);
                case UserNotice.Compared _ -> compared.complete(null);
                case UserNotice.Settled(var id, var isOnMajority) ->
                    Objects.requireNonNull(unsettled.remove(id)).complete(isOnMajority);
            }
        }
    }
}
