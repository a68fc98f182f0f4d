package io.murmur.actor.membership;

import io.murmur.actor.Ticks;
import io.murmur.cluster.bootstrap.BootstrapCommand;
import io.murmur.cluster.bootstrap.BootstrapDecider;
import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.bootstrap.BootstrapState;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.CallBack;
import io.murmur.cluster.bootstrap.RequestSender;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Decision;
import io.murmur.machine.Invariant;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The actor that forms or joins a cluster when a node starts. After the cluster has formed, it replies to nodes that
/// are still looking for one.
///
/// The actor owns the bootstrap record in the data directory, and reads and writes it synchronously, so its
/// dispatcher must allow blocking. The record is written only a few times. If a read or write fails, the actor stops.
/// It must not be restarted, and the node must stop, because the content of the disk is then unknown.
public final class BootstrapActor extends AbstractMatchingBehavior<BootstrapActor.Command> {

    /// Messages from nodes without a cluster.
    public sealed interface Command {
        record RequestReceived(BootstrapMessage.Request request) implements Command {}

        record ReplyReceived(BootstrapMessage.Answer answer) implements Command {}

        /// A member has sent an epoch, which may admit this node.
        record EpochReceived(FormedCluster formed) implements Command {}

        /// The node has stored a later epoch. From its first epoch on, the node writes the record itself, not
        /// through this actor.
        record EpochStored(FormedCluster formed) implements Command {}

        /// A node at `address` has sent a message from a cluster to which this node is not known to belong.
        record ForeignMessageReceived(ClusterId cluster, String address) implements Command {}

        /// A node with a valid certificate was refused because of its host.
        record ConnectionRefused() implements Command {}
    }

    /// Parameters of the bootstrap.
    ///
    /// @param sender the identity of this process
    /// @param terms this node's configuration
    /// @param random generates cluster ids and round numbers. It is unpredictable in production, and only this
    ///     actor uses it
    /// @param isFormerMember see [BootstrapCommand.Start]
    public record Parameters(
            RequestSender sender,
            ClusterTerms terms,
            BootstrapLimits limits,
            RandomGenerator random,
            boolean isFormerMember) {

        BootstrapDecider decider() {
            return new BootstrapDecider(sender, terms, limits, random, Safeguards.ALL);
        }
    }

    /// The dependencies of the actor.
    ///
    /// @param addresses the addresses of all configured nodes
    /// @param listener called on the actor's thread with each status, including the first; must neither block nor
    ///     throw
    public record Dependencies(
            BootstrapFile file,
            Addresses addresses,
            AddressSender addressSender,
            Consumer<BootstrapStatus> listener,
            Supplier<Now> clock) {}

    private record TickDue() implements Command {}

    private static final int TICKS_PER_ROUND = 4;

    /// Starts the bootstrap at once.
    ///
    /// @throws IllegalArgumentException when a configured node has no address
    public static Behavior<Command> create(Parameters parameters, Dependencies dependencies) {
        dependencies.addresses().requireAll(parameters.terms().nodes());
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Duration tick = Duration.ofMillis(Math.max(1, parameters.limits().roundMillisMin() / TICKS_PER_ROUND));
            Introduction self = parameters.sender().self();
            BootstrapActor actor = new BootstrapActor(
                    context,
                    parameters,
                    dependencies,
                    dependencies.file().read(self.name(), self.node()),
                    new Ticks<>(timers, new TickDue(), tick));
            return actor.decide(new BootstrapCommand.Start(parameters.isFormerMember()), ActorOutputs.NO_REPLY_ADDRESS);
        }));
    }

    private final BootstrapDecider decider;
    private final Parameters parameters;
    private final Dependencies dependencies;
    private final Ticks<Command> ticks;
    private BootstrapState state;

    private BootstrapActor(
            ActorContext<Command> context,
            Parameters parameters,
            Dependencies dependencies,
            BootstrapRecord record,
            Ticks<Command> ticks) {
        super(context);
        this.parameters = parameters;
        this.dependencies = dependencies;
        this.decider = parameters.decider();
        this.state = BootstrapState.of(record);
        this.ticks = ticks;
    }

    @Override
    public Behavior<Command> onMessage(Command command) throws IOException {
        return switch (command) {
            case Command.RequestReceived(var request) ->
                decide(new BootstrapCommand.RequestReceived(request.round(), request), request.replyTo());
            case Command.ReplyReceived(var answer) ->
                decide(new BootstrapCommand.ReplyReceived(answer), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.EpochReceived(var formed) ->
                decide(new BootstrapCommand.Admitted(formed), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.ForeignMessageReceived(var cluster, var address) ->
                decide(new BootstrapCommand.Called(cluster, address), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.ConnectionRefused() ->
                decide(new BootstrapCommand.CallRefused(), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.EpochStored(var formed) -> {
                state = state.with(new BootstrapPhase.Member(formed));
                yield this;
            }
            case TickDue() -> {
                ticks.onTick();
                yield decide(new BootstrapCommand.Tick(), ActorOutputs.NO_REPLY_ADDRESS);
            }
        };
    }

    private Behavior<Command> decide(BootstrapCommand command, String replyTo) throws IOException {
        Decision<BootstrapEvent, BootstrapMessage.Answer> decision =
                decider.decide(state, command, dependencies.clock().get());
        var outputs = new ActorOutputs(parameters.terms(), dependencies, replyTo);
        outputs.runAll(decision.sendNow());
        persist(decision);
        outputs.runAll(decision.afterDurable());
        ticks.scheduleIfNeeded(decider.isForming(state));
        return this;
    }

    /// Adopts the new state only after its record is durable.
    private void persist(Decision<BootstrapEvent, BootstrapMessage.Answer> decision) throws IOException {
        BootstrapState newState = state;
        for (BootstrapEvent event : decision.events()) {
            newState = decider.evolve(newState, event);
        }
        if (!newState.record().equals(state.record())) {
            dependencies.file().write(newState.record());
        }
        state = newState;
    }

    /// Executes the outputs of the bootstrap. Node ids are not known yet, so the receiver id of a `Send` is a
    /// position in the list of configured names.
    ///
    /// @param replyTo the address for the reply. A decision replies only to the request that caused it
    private record ActorOutputs(ClusterTerms terms, Dependencies dependencies, String replyTo)
            implements Outputs<BootstrapMessage.Answer> {

        /// The reply address of a decision that was not caused by a request.
        static final String NO_REPLY_ADDRESS = "";

        @Override
        public void send(NodeId placeholderId, Message message, int timeoutMillis) {
            dependencies
                    .addressSender()
                    .sendTo(dependencies.addresses().addressOf(terms.nameOfPlaceholder(placeholderId)), message);
        }

        @Override
        public void answer(long correlation, BootstrapMessage.Answer answer) {
            Invariant.check(!replyTo.equals(NO_REPLY_ADDRESS), "only requests can have a reply");
            dependencies.addressSender().sendTo(replyTo, answer);
        }

        @Override
        public void publish(Message event) {
            if (event instanceof CallBack(var address, var request)) {
                dependencies.addressSender().sendTo(address, request);
                return;
            }
            Invariant.check(event instanceof BootstrapStatus, () -> "formation does not publish " + event);
            dependencies.listener().accept((BootstrapStatus) event);
        }
    }
}
