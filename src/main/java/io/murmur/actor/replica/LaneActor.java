package io.murmur.actor.replica;

import io.murmur.actor.Inbox;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.replica.LaneCommand;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.OperationWindow;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.Deadline;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Decision;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/// A lane: a persistent actor for the replicas of some of this node's partitions. It decides writes in batches,
/// and journals each batch as one record.
///
/// States:
/// - Recovering -> Deciding: the journal has been replayed.
/// - Deciding -> Persisting: all queued requests are decided together, as one batch.
/// - Persisting -> Deciding: the batch is durable. Only now are replies sent that depend on it. The requests
///   that arrived meanwhile form the next batch.
///
/// If the disk had no room for a batch, nothing of it was written and no reply was sent. The lane then restarts
/// from its journal.
///
/// The actor's state is a [LaneState]. Objects are not part of it: they are read from the table, which may
/// block the thread.
public final class LaneActor extends EventSourcedBehavior<LaneActor.Command, LaneBatch, LaneState> {

    private static final int BATCH_MAX = 512;
    private static final int SNAPSHOTS_KEPT = 2;
    /// Maximum time to load objects for a batch. Lanes share threads, and a slow disk would otherwise delay
    /// them all.
    private static final long GATHERING_MILLIS_MAX = 20;

    public sealed interface Command {
        /// A node, this one included, requests a change.
        ///
        /// @param arrivedNanos monotonic time
        record Change(NodeId from, ReplicaRequest.Change request, Deadline deadline, long arrivedNanos)
                implements Command {}

        /// Asks what the replicas hold durably.
        ///
        /// @param answer called on the lane's thread, unless something cannot be read; must neither block nor
        ///     throw
        record Survey(io.murmur.leaderless.antientropy.answer.Survey survey, Consumer<SurveyAnswer> answer)
                implements Command {}

        /// A segment of a Merkle tree may not match the table. Recompute it.
        record CorrectTree(int partition, int segment) implements Command {}

        /// Requests are waiting in the inbox.
        record Drain() implements Command {}

        /// Size of the object to merge; 0 if there is none.
        default long objectBytes() {
            return this instanceof Change change && change.request() instanceof ReplicaRequest.Merge merge
                    ? merge.object().weight()
                    : 0;
        }
    }

    private record JournalReplayed() implements Private {}

    private sealed interface Private extends Command {}

    /// Identity and start conditions of a lane.
    ///
    /// @param partitions the partitions of its replicas
    /// @param clean whether the node was stopped cleanly the last time
    /// @param lost whether the data directory has lost data
    /// @param snapshotEvery events between two snapshots; recovery replays about twice as many
    /// @param ready called when the lane has recovered and is ready for requests
    public record Lane(
            int number,
            List<Integer> partitions,
            boolean clean,
            boolean lost,
            int snapshotEvery,
            Consumer<Integer> ready) {

        public Lane {
            partitions = List.copyOf(partitions);
        }
    }

    private final ActorContext<Command> context;
    private final ReplicaSupplies supplies;
    private final Lane lane;
    private final Inbox<Command> inbox;
    private final BatchGatherer gatherer;
    private final LaneOutputs outputs;
    private final LaneTables tables;
    private final List<ReplicaEvent.TreeCorrected> corrections = new ArrayList<>();
    /// Survives a restart of the lane, since it describes this process.
    private final OperationWindow lookedUp;

    private boolean started;

    public static Behavior<Command> create(ReplicaSupplies supplies, Lane lane, Inbox<Command> inbox) {
        return Behaviors.setup(context -> {
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new LaneActor(context, supplies, lane, inbox);
        });
    }

    private LaneActor(ActorContext<Command> context, ReplicaSupplies supplies, Lane lane, Inbox<Command> inbox) {
        super(
                PersistenceId.ofUniqueId(supplies.self().node() + "-lane-" + lane.number()),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
        this.context = context;
        this.supplies = supplies;
        this.lane = lane;
        this.inbox = inbox;
        this.lookedUp = new OperationWindow(supplies.limits().windowSize());
        this.outputs = new LaneOutputs(supplies);
        this.tables = new LaneTables(supplies);
        this.gatherer = new BatchGatherer(
                new ObjectLoader(supplies.dataDirectory().objects(), supplies.statistics(), outputs::publish), outputs);
    }

    @Override
    public LaneState emptyState() {
        return new LaneState(supplies.self(), lane.partitions(), supplies.limits(), lookedUp);
    }

    @Override
    public CommandHandler<Command, LaneBatch, LaneState> commandHandler() {
        return (state, command) -> switch (command) {
            // These commands arrive through the inbox only. Sent directly, they could be handled before the
            // lane has started.
            case Command.Change _, Command.Survey _, Command.CorrectTree _ ->
                Effect().unhandled();
            case Command.Drain _ -> started ? decideNext(state) : Effect().none();
            case JournalReplayed _ -> start(state);
        };
    }

    private Effect<LaneBatch, LaneState> decideNext(LaneState state) {
        Now began = supplies.clock().now();
        outputs.begin(began.nanos());
        long until = began.nanosAfterMillis(GATHERING_MILLIS_MAX);
        inbox.drainAndHold(BATCH_MAX, command -> {
            Now now = supplies.clock().now();
            gather(command, state, now);
            return !now.hasReached(until) && !gatherer.isFull();
        });
        return decide(state);
    }

    /// No batch is being written, so everything in the state is durable, and the table matches it.
    private void gather(Command command, LaneState state, Now now) {
        if (command instanceof Command.Survey(var survey, var answer)) {
            tables.answer(state, survey, answer);
        } else if (command instanceof Command.CorrectTree(var partition, var segment)) {
            tables.correctionOf(state, partition, segment).ifPresent(corrections::add);
        } else if (command instanceof Command.Change(var from, var request, var deadline, var arrivedNanos)) {
            if (deadline.hasPassed(now)) {
                supplies.statistics().expired();
            } else {
                outputs.asked(from, request.routing().correlation(), arrivedNanos);
                gatherer.add(from, request);
            }
        }
    }

    /// Runs before any event is created. After a crash, counters may have been sent to other nodes that are
    /// missing in the journal; they must not be used again.
    private Effect<LaneBatch, LaneState> start(LaneState state) {
        started = true;
        tables.makeTreesWhole(state);
        ClusterState cluster = supplies.cluster().get();
        var decision = supplies.decider()
                .decide(
                        state,
                        new LaneCommand.Start(
                                lane.clean(),
                                lane.lost(),
                                cluster.partitionMap().foreignTo(cluster.self())),
                        supplies.clock().now());
        return carryOut(decision).thenRun((LaneState ready) -> {
            ready.replicas().forEach(replica -> {
                supplies.statistics().livingKeys(replica.partition(), replica.livingKeys());
                outputs.show(replica);
            });
            lane.ready().accept(lane.number());
        });
    }

    private Effect<LaneBatch, LaneState> decide(LaneState state) {
        List<Loaded> batch = gatherer.take();
        if (batch.isEmpty() && corrections.isEmpty()) {
            outputs.flush();
            inbox.release();
            return Effect().none();
        }
        supplies.statistics().decided(batch.size());
        var handle = new LaneCommand.Handle(
                supplies.cluster().get(),
                batch,
                supplies.gate().closedForChanges(),
                corrections,
                supplies.gate().takesRemovals());
        corrections.clear();
        return carryOut(
                supplies.decider().decide(state, handle, supplies.clock().now()));
    }

    private EffectBuilder<LaneBatch, LaneState> carryOut(Decision<Recorded, ReplicaReply> decision) {
        outputs.run(decision.sendNow());
        if (decision.events().isEmpty()) {
            return Effect().none().thenRun(_ -> finish(decision));
        }
        LaneBatch batch = new LaneBatch(decision.events());
        long handedOverNanos = supplies.clock().nanos();
        return Effect().persist(batch).thenRun((LaneState state) -> {
            outputs.waitedForDisk(batch.writeBeganNanos() - handedOverNanos);
            outputs.durable(batch, state);
            finish(decision);
        });
    }

    private void finish(Decision<Recorded, ReplicaReply> decision) {
        outputs.run(decision.afterDurable());
        inbox.release();
    }

    @Override
    public EventHandler<LaneState, LaneBatch> eventHandler() {
        return (state, batch) -> {
            batch.recorded().forEach(recorded -> supplies.decider().evolve(state, recorded));
            return state;
        };
    }

    @Override
    public SignalHandler<LaneState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), _ -> {
                    started = false;
                    context.getSelf().tell(new JournalReplayed());
                })
                .build();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(lane.snapshotEvery(), SNAPSHOTS_KEPT)
                .withDeleteEventsOnSnapshot();
    }

    @Override
    public SnapshotAdapter<LaneState> snapshotAdapter() {
        return new LaneSnapshots(this::emptyState, supplies.limits());
    }
}
