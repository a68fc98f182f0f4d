package io.murmur.actor.replica;

import io.murmur.actor.Inbox;
import io.murmur.cluster.namespace.NamespaceSource;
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
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/// A lane: the persistent actor that applies all changes to some of this node's leaderless partitions. It receives
/// change requests from coordinators and background jobs, decides them in batches, and writes each batch to its
/// journal as one record.
///
/// State transitions:
/// - Recovering -> Deciding: the journal has been replayed.
/// - Deciding -> Persisting: all queued requests have been decided together, as one batch.
/// - Persisting -> Deciding: the batch is durable, and the replies that depend on it are sent. The requests that
///   arrived in the meantime form the next batch.
///
/// If the disk is too full for a batch, no part of the batch is written and no reply is sent. The lane then restarts
/// from its journal.
///
/// Between two batches the lane counts its keys and chooses keys to evict ([LaneCapacity]). A timer wakes it for this
/// work while it has no requests.
///
/// The actor's state is a [LaneState]. It does not contain the objects. They are read from the table, which may block
/// the thread.
public final class LaneActor extends EventSourcedBehavior<LaneActor.Command, LaneBatch, LaneState> {

    /// The objects of a larger batch would not stay in the CPU's cache from one pass to the next.
    private static final int BATCH_MAX = 256;

    private static final int SNAPSHOTS_KEPT = 2;
    /// Maximum time to load objects for a batch. Lanes share threads, and a slow disk would otherwise delay
    /// them all.
    private static final long GATHERING_MILLIS_MAX = 20;
    /// The time between two ticks while the lane counts or is near a size limit, and at other times.
    private static final Duration TICK = Duration.ofMillis(20);

    private static final Duration QUIET_TICK = Duration.ofSeconds(1);

    public sealed interface Command {
        /// A change request from a node, which may be this node.
        ///
        /// @param arrivedNanos the arrival time on the monotonic clock
        record Change(NodeId from, ReplicaRequest.Change request, Deadline deadline, long arrivedNanos)
                implements Command {}

        /// The changes of a run.
        record Run(NodeId from, RunRequest.Changes changes, Deadline deadline, long arrivedNanos)
                implements Command, Inbox.Counted {

            @Override
            public int count() {
                return changes.size();
            }
        }

        /// A query about the durable state of the replicas.
        ///
        /// @param answer called on the lane's thread, unless some data cannot be read; must neither block nor
        ///     throw
        record Survey(io.murmur.leaderless.antientropy.answer.Survey survey, Consumer<SurveyAnswer> answer)
                implements Command {}

        /// The reply of another replica about a key that the lane wants to evict.
        record VictimChecked(NodeId from, ReplicaReply reply) implements Command {}

        /// Recomputes a segment of a Merkle tree that may not match the table.
        record CorrectTree(int partition, int segment) implements Command {}

        /// Requests are waiting in the inbox.
        record Drain() implements Command {}

        /// Returns the size of the objects to merge.
        default long objectBytes() {
            if (this instanceof Run run && run.changes() instanceof RunRequest.Merges merges) {
                return merges.bytes();
            }

            ReplicaRequest request = this instanceof Change change ? change.request() : null;
            return request instanceof ReplicaRequest.Merge merge
                    ? merge.object().memoryBytes()
                    : request instanceof ReplicaRequest.MergeRows rows
                            ? rows.delta().memoryBytes()
                            : request instanceof ReplicaRequest.SpoolRows spooled
                                    ? spooled.page().memoryBytes()
                                    : 0;
        }
    }

    private record JournalReplayed() implements InternalCommand {}

    private record TickDue() implements InternalCommand {}

    /// Waits in the inbox to make the lane start another batch.
    private record WorkLeft() implements InternalCommand {}

    private sealed interface InternalCommand extends Command {}

    /// The identity and start conditions of a lane.
    ///
    /// @param partitions the partitions that the lane owns
    /// @param wasShutDownCleanly whether the node's last shutdown was clean
    /// @param hasLostData whether the data directory has lost data
    /// @param snapshotEvery the number of events between two snapshots. Recovery replays about twice this number
    /// @param ready called when the lane has recovered and is ready for requests
    public record Lane(
            int number,
            List<Integer> partitions,
            boolean wasShutDownCleanly,
            boolean hasLostData,
            int snapshotEvery,
            NamespaceSource namespaces,
            Consumer<Integer> ready) {

        public Lane {
            partitions = List.copyOf(partitions);
        }
    }

    private final ActorContext<Command> context;
    private final ReplicaDependencies dependencies;
    private final Lane lane;
    private final Inbox<Command> inbox;
    private final BatchGatherer gatherer;
    private final LaneOutputs outputs;
    private final LaneTables tables;
    private final SurveyQueue surveys = new SurveyQueue();
    private final LaneCollections collections;
    private final LaneCapacity capacity;
    private final TimerScheduler<Command> timers;
    private final List<ReplicaEvent.TreeCorrected> corrections = new ArrayList<>();
    /// The operations that coordinators have looked up. It covers the whole process, so it survives a lane restart.
    private final OperationWindow lookedUpOperations;

    private final JournalTrim trim;
    /// The batch after which [JournalTrim] wants a snapshot.
    private @Nullable LaneBatch snapshotBatch;

    /// Created for the first program, because it has its own Lua interpreter.
    private @Nullable CommandRunner runner;

    /// The run whose requests did not all fit into the previous batch, and the first one that is left.
    private Command.@Nullable Run unfinishedRun;

    private int nextOfRun;

    private boolean isStarted;
    private boolean ticksSlowly;

    public static Behavior<Command> create(ReplicaDependencies dependencies, Lane lane, Inbox<Command> inbox) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            inbox.attach(() -> context.getSelf().tell(new Command.Drain()));
            return new LaneActor(context, timers, dependencies, lane, inbox);
        }));
    }

    private LaneActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ReplicaDependencies dependencies,
            Lane lane,
            Inbox<Command> inbox) {
        super(
                PersistenceId.ofUniqueId(dependencies.self().node() + "-lane-" + lane.number()),
                // Restart after a failed write, with a delay that grows from 200 ms to 5 s and varies by up to 10%.
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
        this.context = context;
        this.dependencies = dependencies;
        this.lane = lane;
        this.inbox = inbox;
        this.lookedUpOperations = new OperationWindow(dependencies.limits().windowSize());
        this.timers = timers;
        this.trim = new JournalTrim(
                dependencies.dataDirectory(),
                persistenceId().id(),
                dependencies.clock().now());
        this.outputs = new LaneOutputs(dependencies, this::onEvicted);
        this.capacity = new LaneCapacity(dependencies, lane, outputs);
        var objects =
                new ObjectLoader(dependencies.dataDirectory().objects(), dependencies.statistics(), outputs::publish);
        this.collections = new LaneCollections(dependencies, objects);
        this.tables = new LaneTables(dependencies, collections.store(), lane.namespaces());
        this.gatherer = new BatchGatherer(objects, outputs);
    }

    private void onEvicted(Key key) {
        capacity.onEvicted(key);
    }

    /// Pekko would publish each batch on its event stream, which wakes another thread. The Java API has no switch.
    @Override
    @SuppressWarnings("unchecked") // Every EventSourcedBehavior of Pekko is a Behavior of its commands.
    public Behavior<Command> apply(TypedActorContext<Command> actorContext) {
        return (Behavior<Command>) createEventSourcedBehavior().withEventPublishing(false);
    }

    @Override
    public LaneState emptyState() {
        return new LaneState(dependencies.self(), lane.partitions(), dependencies.limits(), lookedUpOperations);
    }

    @Override
    public CommandHandler<Command, LaneBatch, LaneState> commandHandler() {
        return (state, command) -> switch (command) {
            // These commands arrive through the inbox only. Sent directly, they could be handled before the
            // lane has started.
            case Command.Change _,
                    Command.Run _,
                    Command.Survey _,
                    Command.VictimChecked _,
                    Command.CorrectTree _,
                    WorkLeft _ -> Effect().unhandled();
            case Command.Drain _ ->
                isStarted ? processNextBatch(state) : Effect().none();
            case JournalReplayed _ -> start(state);
            case TickDue _ -> {
                tick();
                yield snapshotIfDue();
            }
        };
    }

    private boolean isBusy(Now now) {
        return capacity.isBusy(now) || collections.hasWork();
    }

    private void tick() {
        ticksSlowly = !isBusy(dependencies.clock().now());
        timers.startSingleTimer(new TickDue(), ticksSlowly ? QUIET_TICK : TICK);
        // A full inbox wakes the lane anyway.
        boolean _ = inbox.offer(new WorkLeft());
    }

    /// Pekko takes a snapshot only after an event, so this persists one that changes no state.
    private Effect<LaneBatch, LaneState> snapshotIfDue() {
        if (!isStarted
                || lane.partitions().isEmpty()
                || !trim.tick(dependencies.clock().now())) {
            return Effect().none();
        }
        var unchanged = new ReplicaEvent.Voted(lane.partitions().getFirst());
        snapshotBatch = new LaneBatch(List.of(new Recorded(unchanged, null, true)), false);
        return Effect().persist(snapshotBatch);
    }

    @Override
    public boolean shouldSnapshot(LaneState state, LaneBatch batch, long sequence) {
        return batch.equals(snapshotBatch);
    }

    /// Ends a batch. The lane is woken again if it has requests or work of its own.
    private void release() {
        Now now = dependencies.clock().now();
        collections.onBatchEnded(now);
        if (capacity.hasMoreWork(now) || !surveys.isEmpty() || unfinishedRun != null) {
            boolean _ = inbox.offer(new WorkLeft());
        }
        if (ticksSlowly && isBusy(now)) {
            ticksSlowly = false;
            timers.startSingleTimer(new TickDue(), TICK);
        }
        inbox.release();
    }

    private Effect<LaneBatch, LaneState> processNextBatch(LaneState state) {
        // This comes first, so that its time counts as queueing time of the requests.
        capacity.beforeBatch(inbox.size());
        Now startTime = dependencies.clock().now();
        outputs.beginBatch(startTime.nanos());
        long deadlineNanos = startTime.nanosAfterMillis(GATHERING_MILLIS_MAX);
        gatherRun(startTime, deadlineNanos);
        // The inbox does not wake the lane again until the batch has ended and calls `release`.
        inbox.drainAndHold(unfinishedRun == null ? BATCH_MAX : 0, command -> {
            Now now = dependencies.clock().now();
            gather(command, state, now);
            gatherRun(now, deadlineNanos);
            boolean sharesObject = gatherer.hasSingleKey()
                    && command instanceof Command.Change change
                    && change.request() instanceof ReplicaRequest.KeyChange;
            return (sharesObject || !now.hasReached(deadlineNanos)) && !gatherer.isFull() && unfinishedRun == null;
        });
        surveys.takeTurn(dependencies.clock()::now, asked -> tables.answer(state, asked.survey(), asked.answer()));
        // Evictions are decided last, so that a write in the same batch saves its key.
        capacity.takeEvictions()
                .forEach(eviction -> gatherer.add(dependencies.self().node(), eviction));
        collections
                .takeStep(startTime)
                .forEach(step -> gatherer.add(dependencies.self().node(), step));
        return decide(state);
    }

    /// Handles one command from the inbox. No batch is being written at this point, so the whole state is durable
    /// and the table matches it.
    private void gather(Command command, LaneState state, Now now) {
        if (command instanceof Command.Run run) {
            unfinishedRun = run;
            nextOfRun = 0;
        } else if (command instanceof Command.Survey survey) {
            surveys.add(survey);
        } else if (command instanceof Command.VictimChecked(var from, var reply)) {
            ReplicaRequest.Merge missed = capacity.onReply(from, reply);
            if (missed != null) {
                gatherer.add(from, missed);
            }
        } else if (command instanceof Command.CorrectTree(var partition, var segment)) {
            tables.correctionOf(state, partition, segment).ifPresent(corrections::add);
        } else if (command instanceof Command.Change(var from, var request, var deadline, var arrivedNanos)) {
            if (deadline.hasPassed(now)) {
                dependencies.statistics().expired();
            } else if (!collections.defers(request, now)) {
                outputs.asked(from, request.routing().correlation(), arrivedNanos);
                gatherer.add(from, request);
            }
        }
    }

    /// Adds requests of the unfinished run until the batch is full or its time is over.
    private void gatherRun(Now now, long deadlineNanos) {
        Command.Run run = unfinishedRun;
        if (run == null) {
            return;
        }
        if (run.deadline().hasPassed(now)) {
            for (; nextOfRun < run.count(); nextOfRun++) {
                dependencies.statistics().expired();
            }
        } else {
            collections.onServing(now);
            outputs.asked(run);
            gatherer.prefetch(run.changes());
            do {
                gatherer.add(run.from(), run.changes(), nextOfRun++);
            } while (nextOfRun < run.count()
                    && !gatherer.isFull()
                    && dependencies.clock().nanos() - deadlineNanos < 0);
        }
        unfinishedRun = nextOfRun < run.count() ? run : null;
    }

    /// Starts the lane after recovery, before it creates any event. After a crash, other nodes may have received
    /// event counters that are missing from the journal. The lane must not use those counters again.
    private Effect<LaneBatch, LaneState> start(LaneState state) {
        isStarted = true;
        tables.buildMissingTrees(state);
        capacity.restart();
        collections.restart(lane.partitions());
        tick();
        ClusterState cluster = dependencies.cluster().get();
        var decision = dependencies
                .decider()
                .decide(
                        state,
                        new LaneCommand.Start(
                                lane.wasShutDownCleanly(),
                                lane.hasLostData(),
                                cluster.partitionMap().partitionsWithout(cluster.self())),
                        dependencies.clock().now());
        return execute(decision).thenRun((LaneState ready) -> {
            ready.replicas().forEach(replica -> {
                dependencies.statistics().livingKeys(replica.partition(), replica.liveKeyCounts());
                outputs.publishProgress(replica);
            });
            lane.ready().accept(lane.number());
        });
    }

    private Effect<LaneBatch, LaneState> decide(LaneState state) {
        List<Loaded> batch = gatherer.takeBatch();
        if (batch.isEmpty() && corrections.isEmpty()) {
            outputs.flush();
            release();
            return Effect().none();
        }
        dependencies.statistics().recordBatch(batch.size());
        var laneCommand = new LaneCommand.Handle(
                dependencies.cluster().get(),
                batch,
                dependencies.gate().changeRefusals(),
                corrections,
                dependencies.gate().acceptsOnlyRemovals(),
                runnerFor(batch),
                collections.store(),
                dependencies.features());
        corrections.clear();
        return execute(dependencies
                .decider()
                .decide(state, laneCommand, dependencies.clock().now()));
    }

    private @Nullable CommandRunner runnerFor(List<Loaded> batch) {
        for (int i = 0; runner == null && i < batch.size(); i++) {
            if (batch.get(i).request() instanceof ReplicaRequest.Execute) {
                runner = dependencies.runners().get();
            }
        }
        if (runner != null) {
            runner.beginBatch();
        }
        return runner;
    }

    private EffectBuilder<LaneBatch, LaneState> execute(Decision<Recorded, ReplicaReply> decision) {
        outputs.runAndFlush(decision.sendNow());
        if (decision.events().isEmpty()) {
            return Effect().none().thenRun(_ -> finish(decision));
        }
        LaneBatch batch = new LaneBatch(decision.events(), capacity.storesValueBytes());
        batch.encode();
        batch.shareObjects(dependencies.dataDirectory().objects());
        // The objects are still in the CPU's cache. If the write fails, the lane restarts and counts again.
        capacity.onBatchDecided(batch);
        int createdEvents = outputs.ownEventsOf(batch);
        long handedOverNanos = dependencies.clock().nanos();
        trim.addEvents(decision.events().size());
        return Effect().persist(batch).thenRun((LaneState state) -> {
            outputs.waitedForDisk(batch.writeBeganNanos() - handedOverNanos);
            outputs.onBatchDurable(batch, state);
            dependencies.statistics().eventsCreated(createdEvents);
            collections.onBatchDurable(batch);
            finish(decision);
        });
    }

    private void finish(Decision<Recorded, ReplicaReply> decision) {
        outputs.runAndFlush(decision.afterDurable());
        release();
    }

    @Override
    public EventHandler<LaneState, LaneBatch> eventHandler() {
        return (state, batch) -> {
            batch.recorded().forEach(recorded -> dependencies.decider().evolve(state, recorded));
            return state;
        };
    }

    @Override
    public SignalHandler<LaneState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), _ -> {
                    isStarted = false;
                    context.getSelf().tell(new JournalReplayed());
                })
                .onSignal(SnapshotCompleted.class, (_, completed) -> {
                    var _ = trim.onSnapshot(completed.metadata().sequenceNr());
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
        return new LaneSnapshots(this::emptyState, dependencies.limits());
    }
}
