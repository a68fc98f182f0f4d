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
        record HearQuestion(BootstrapMessage.Request question) implements Command {}

        record HearAnswer(BootstrapMessage.Answer answer) implements Command {}

        /// A member has sent an epoch, which may admit this node.
        record HearEpoch(FormedCluster formed) implements Command {}

        /// The node has stored a later epoch. From its first epoch on, the node writes the record itself, not
        /// through this actor.
        record FollowEpoch(FormedCluster formed) implements Command {}

        /// A node at `address` has sent a message from a cluster to which this node is not known to belong.
        record HearCall(ClusterId cluster, String address) implements Command {}

        /// A node with a valid certificate was refused because of its host.
        record NoteRefusedCall() implements Command {}
    }

    /// Parameters of the bootstrap.
    ///
    /// @param asker the identity of this process
    /// @param terms this node's configuration
    /// @param random generates cluster ids and round numbers. It is unpredictable in production, and only this
    ///     actor uses it
    public record Plan(RequestSender asker, ClusterTerms terms, BootstrapLimits limits, RandomGenerator random) {

        BootstrapDecider decider() {
            return new BootstrapDecider(asker, terms, limits, random, Safeguards.ALL);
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
            AddressSender greeter,
            Consumer<BootstrapStatus> listener,
            Supplier<Now> clock) {}

    private record TickDue() implements Command {}

    private static final int TICKS_PER_ROUND = 4;

    /// Starts the bootstrap at once.
    ///
    /// @throws IllegalArgumentException when a configured node has no address
    public static Behavior<Command> create(Plan plan, Dependencies dependencies) {
        dependencies.addresses().requireAll(plan.terms().nodes());
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Duration tick = Duration.ofMillis(Math.max(1, plan.limits().roundMillisMin() / TICKS_PER_ROUND));
            Introduction self = plan.asker().self();
            BootstrapActor actor = new BootstrapActor(
                    context,
                    plan,
                    dependencies,
                    dependencies.file().read(self.name(), self.node()),
                    new Ticks<>(timers, new TickDue(), tick));
            return actor.decide(new BootstrapCommand.Start(), ActorOutputs.NO_REPLY_ADDRESS);
        }));
    }

    private final BootstrapDecider decider;
    private final Plan plan;
    private final Dependencies dependencies;
    private final Ticks<Command> ticks;
    private BootstrapState state;

    private BootstrapActor(
            ActorContext<Command> context,
            Plan plan,
            Dependencies dependencies,
            BootstrapRecord record,
            Ticks<Command> ticks) {
        super(context);
        this.plan = plan;
        this.dependencies = dependencies;
        this.decider = plan.decider();
        this.state = BootstrapState.of(record);
        this.ticks = ticks;
    }

    @Override
    public Behavior<Command> onMessage(Command command) throws IOException {
        return switch (command) {
            case Command.HearQuestion(var question) ->
                decide(new BootstrapCommand.Asked(question.round(), question), question.replyTo());
            case Command.HearAnswer(var answer) ->
                decide(new BootstrapCommand.Answered(answer), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.HearEpoch(var formed) ->
                decide(new BootstrapCommand.Admitted(formed), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.HearCall(var cluster, var address) ->
                decide(new BootstrapCommand.Called(cluster, address), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.NoteRefusedCall() -> decide(new BootstrapCommand.CallRefused(), ActorOutputs.NO_REPLY_ADDRESS);
            case Command.FollowEpoch(var formed) -> {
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
        var outputs = new ActorOutputs(plan.terms(), dependencies, replyTo);
        outputs.runAll(decision.sendNow());
        persist(decision);
        outputs.runAll(decision.afterDurable());
        ticks.keep(decider.isForming(state));
        return this;
    }

    /// Adopts the new state only after its record is durable.
    private void persist(Decision<BootstrapEvent, BootstrapMessage.Answer> decision) throws IOException {
        BootstrapState next = state;
        for (BootstrapEvent event : decision.events()) {
            next = decider.evolve(next, event);
        }
        if (!next.record().equals(state.record())) {
            dependencies.file().write(next.record());
        }
        state = next;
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
        public void send(NodeId place, Message message, int waitsMillis) {
            dependencies.greeter().greet(dependencies.addresses().of(terms.nameAt(place)), message);
        }

        @Override
        public void answer(long correlation, BootstrapMessage.Answer answer) {
            Invariant.check(!replyTo.equals(NO_REPLY_ADDRESS), "only requests can have a reply");
            dependencies.greeter().greet(replyTo, answer);
        }

        @Override
        public void publish(Message event) {
            if (event instanceof CallBack(var address, var question)) {
                dependencies.greeter().greet(address, question);
                return;
            }
            Invariant.check(event instanceof BootstrapStatus, () -> "formation does not publish " + event);
            dependencies.listener().accept((BootstrapStatus) event);
        }
    }
}
