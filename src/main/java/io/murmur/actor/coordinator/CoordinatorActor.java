package io.murmur.actor.coordinator;

import io.murmur.actor.Inbox;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.Ticks;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.CoordinatorMachine;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.trace.OperationTrace;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The actor that runs one coordinator. A coordinator executes client operations by sending requests to the replicas
/// of their keys. [Coordinators] puts operations and replies into its inbox.
///
/// The actor handles the commands in its inbox as a batch, and then sends one frame to each node for which it has
/// messages. One timer serves all its requests.
///
/// It owns the [CoordinatorMachine] and the [PendingReplies]. Its state is lost when the node restarts.
public final class CoordinatorActor extends AbstractMatchingBehavior<CoordinatorActor.Command> {

    private static final int BATCH_MAX = 512;

    /// The actor may share its thread with the connections, and large objects take long to merge.
    private static final long BATCH_MILLIS_MAX = 10;

    public sealed interface Command {
        /// An operation from a client of this node.
        ///
        /// @param arrivedNanos the arrival time on the monotonic clock
        record Submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver, long arrivedNanos)
                implements Command {}

        /// A write whose combination with others was refused.
        record Retry(Submit submit) implements Command {}

        /// Any other input, such as the reply of a replica or a message of another coordinator.
        record Input(CoordinatorInput input) implements Command {}

        /// Commands wait in the inbox.
        record Drain() implements Command {}
    }

    private record TickDue() implements InternalCommand {}

    private sealed interface InternalCommand extends Command {}

    /// The dependencies of a coordinator.
    ///
    /// @param machine creates the state machine from the boot number of the coordinator
    /// @param cluster the current state of the cluster, as this node knows it
    /// @param inFlight where the coordinator publishes its number of requests in flight
    public record Dependencies(
            LongFunction<CoordinatorMachine> machine,
            Supplier<ClusterState> cluster,
            NodeId self,
            Outbox outbox,
            NodeClock clock,
            AtomicInteger inFlight,
            CommonFeatures features) {}

    private final Inbox<Command> inbox;
    private final CoordinatorMachine machine;
    private final Supplier<ClusterState> cluster;
    private final Ticks<Command> ticks;
    private final NodeId self;
    private final NodeClock clock;
    private final AtomicInteger inFlight;
    private final PendingReplies outputs;
    private final CommonFeatures features;
    private final CombinedWrites combined = new CombinedWrites(this::submit, this::retry);
    private Now now;

    /// Creates one of a node's coordinators.
    ///
    /// @param index the index of the coordinator in `coordinators`
    /// @param boot a random number that identifies this start of the process
    public static Behavior<Command> create(
            Dependencies dependencies, Coordinators coordinators, int index, long boot, Duration tick) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Inbox<Command> inbox = coordinators.inbox(index);
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            CoordinatorMachine machine = dependencies.machine().apply(DialogueTable.requesterOf(boot, index));
            return new CoordinatorActor(
                    context, dependencies, inbox, machine, new Ticks<>(timers, new TickDue(), tick));
        }));
    }

    private CoordinatorActor(
            ActorContext<Command> context,
            Dependencies dependencies,
            Inbox<Command> inbox,
            CoordinatorMachine machine,
            Ticks<Command> ticks) {
        super(context);
        this.inbox = inbox;
        this.machine = machine;
        this.ticks = ticks;
        this.self = dependencies.self();
        this.clock = dependencies.clock();
        this.inFlight = dependencies.inFlight();
        this.outputs = new PendingReplies(dependencies.outbox(), clock);
        this.now = clock.now();
        this.cluster = dependencies.cluster();
        this.features = dependencies.features();
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        now = clock.now();
        switch (command) {
            case Command.Drain _ -> drain();
            case TickDue _ -> {
                ticks.onTick();
                // Handle the inbox first, so that a request does not time out while its reply is already queued.
                drain();
                runMachine(new CoordinatorInput.Ticked());
            }
            case Command.Submit _, Command.Retry _, Command.Input _ -> handle(command);
        }
        outputs.flush();
        machine.messagesSent(clock.nanos());
        inFlight.set(machine.inFlight());
        ticks.scheduleIfNeeded(machine.hasWork());
        return this;
    }

    private void drain() {
        long deadlineNanos = now.nanosAfterMillis(BATCH_MILLIS_MAX);
        boolean hasRuns = features.has(Feature.RUNS);
        if (hasRuns) {
            machine.beginBatch();
        }
        inbox.drainWhile(BATCH_MAX, command -> {
            if (hasRuns && command instanceof Command.Submit submit) {
                combined.add(submit);
            } else {
                handle(command);
            }
            return clock.nanos() - deadlineNanos < 0;
        });
        combined.flush();
        runMachine(new CoordinatorInput.BatchEnded());
    }

    private void retry(Command.Submit submit) {
        if (!inbox.offer(new Command.Retry(submit))) {
            submit.receiver().onOutcome(new Outcome.Failed(Failure.OVERLOADED), null);
        }
    }

    private void handle(Command command) {
        switch (command) {
            case Command.Submit submit -> submit(submit);
            case Command.Retry(var submit) -> submitAgain(submit);
            case Command.Input(var input) -> runMachine(input);
            case Command.Drain _, TickDue _ -> {}
        }
    }

    private void submitAgain(Command.Submit first) {
        long remainingMillis =
                first.timeoutMillis() - TimeUnit.NANOSECONDS.toMillis(now.nanos() - first.arrivedNanos());
        if (remainingMillis > 0) {
            submit(new Command.Submit(first.operation(), remainingMillis, first.receiver(), first.arrivedNanos()));
        } else {
            first.receiver().onOutcome(new Outcome.Failed(Failure.TRY_AGAIN), null);
        }
    }

    private void submit(Command.Submit submit) {
        OperationTrace trace = new OperationTrace(
                self, submit.arrivedNanos(), submit.receiver().wantsDetail());
        long ticket = outputs.register(submit.receiver(), trace);
        runMachine(new CoordinatorInput.Submitted(ticket, submit.operation(), submit.timeoutMillis(), trace));
    }

    private void runMachine(CoordinatorInput input) {
        // Read the cluster state for each input, not once per batch. A client may send an operation immediately after
        // it has learned of a change in a node's state.
        machine.on(input, cluster.get(), now, outputs);
    }
}
