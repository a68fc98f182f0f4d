package io.murmur.sim;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.replica.LaneCommand;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.Deadline;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunReplies;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One lane of a simulated node. Like the real actor, it collects requests while a batch is being written to disk.
final class SimLane {

    /// The services that the lane needs from its node.
    interface Shell {
        /// Makes the batch durable later, then runs `onDisk`, then `then`, unless the node crashes before.
        void persist(int lane, List<Recorded> batch, Runnable onDisk, Runnable then);

        /// Reads the object of a key; null if it cannot be read.
        @Nullable
        StoredObject load(Key key);

        SimDisk disk();

        RowLimits rowLimits();

        /// Returns the live parts of the events that are about to become void, or null if there are none.
        Loaded.@Nullable Damage remainsOf(ReplicaRequest.VoidVote vote);

        /// Returns the runner of programs, or null if clients send none.
        @Nullable
        CommandRunner runner();

        /// Returns whether rows can be read.
        boolean reads();

        /// Reports a created dot to the history, if the output carries one.
        void note(Output<ReplicaReply> output);

        /// Reports a purge to the history, if the durable record is a purge.
        void note(Recorded recorded);

        void run(Output<ReplicaReply> output);

        /// Returns whether a survey must wait until all decisions are durable.
        boolean surveysWait();

        /// Returns whether all nodes can show their operation ids.
        boolean copiesOperations();

        /// Returns the cluster state that the node currently knows.
        ClusterState known();

        /// Returns all reasons why the node currently refuses changes.
        Set<Refusal> closed();

        Now now();
    }

    private record Waiting(NodeId from, ReplicaRequest.Change request, Deadline deadline) {}

    private final int number;
    private final LaneDecider decider;
    private final Shell shell;
    private final LaneState state;
    private final List<Waiting> waiting = new ArrayList<>();
    private final List<Consumer<RunReplies>> waitingRuns = new ArrayList<>();
    private final List<Consumer<LaneState>> surveys = new ArrayList<>();
    /// The dots of each partition that were durably applied without a gap.
    private final TreeMap<Integer, VersionVector> applied = new TreeMap<>();
    private boolean persisting;
    private @Nullable SimEviction eviction;

    SimLane(int number, LaneDecider decider, LaneState state, Shell shell) {
        this.number = number;
        this.decider = decider;
        this.state = state;
        this.shell = shell;
    }

    LaneState state() {
        return state;
    }

    /// Recovers the state of a lane from the disk.
    static LaneState recovered(SimCluster cluster, Peer node, int lane, LaneDecider decider, SimDisk disk) {
        List<Integer> partitions = cluster.partitionsOf(node.node()).stream()
                .filter(partition -> partition % cluster.options().lanes() == lane)
                .toList();
        ReplicaLimits limits = cluster.options().limits();
        LaneState state = new LaneState(new ActorId(node.node(), node.incarnation()), partitions, limits);
        byte[] snapshot = disk.snapshotOf(lane);
        if (snapshot != null) {
            state.restore(snapshot, limits);
        }
        disk.replay(lane).forEach(recorded -> decider.evolve(state, recorded));
        return state;
    }

    void start(boolean clean, boolean lost, List<Integer> foreign) {
        carryOut(decider.decide(state, new LaneCommand.Start(clean, lost, foreign), shell.now()));
    }

    /// Serves a read that must include earlier events. In a real node, the reader actor does this outside the lane.
    ReplicaReply readAfter(ReplicaRequest.ReadAfter after, SimDisk disk) {
        boolean isBehind = shell.known().isJoining(after.routing().partition())
                || !appliedIn(after.routing().partition()).dominates(after.seen());
        int fullBytesMax = isBehind ? Integer.MAX_VALUE : after.fullBytesMax();
        ReplicaReply reply = disk.read(new ReplicaRequest.Read(after.routing(), after.key(), fullBytesMax));
        return isBehind && reply instanceof ReplicaReply.Held(var correlation, var object)
                ? new ReplicaReply.HeldBehind(correlation, object)
                : reply;
    }

    VersionVector appliedIn(int partition) {
        return applied.getOrDefault(partition, VersionVector.EMPTY);
    }

    private void showApplied() {
        state.replicas()
                .forEach(replica ->
                        applied.put(replica.partition(), replica.clock().withoutGaps()));
    }

    /// Passes the state to `asker` as soon as it is durable.
    void survey(Consumer<LaneState> asker) {
        surveys.add(asker);
        if (!persisting || !shell.surveysWait()) {
            answerSurveys();
        }
    }

    private void answerSurveys() {
        List<Consumer<LaneState>> asking = List.copyOf(surveys);
        surveys.clear();
        asking.forEach(asker -> asker.accept(state));
    }

    void enqueue(NodeId from, ReplicaRequest.Change request, Deadline deadline) {
        waiting.add(new Waiting(from, request, deadline));
        pump();
    }

    /// Takes the requests of a run that belong to this lane.
    void enqueue(NodeId from, RunRequest.Changes run, int lanes, Deadline deadline) {
        RunRequest.Changes part = run.only(partition -> partition % lanes == number);
        for (int index = 0; index < part.size(); index++) {
            waiting.add(new Waiting(from, part.changeAt(index), deadline));
        }
        if (part.size() > 0) {
            waitingRuns.add(replies -> replies.expect(from, part, 0));
            pump();
        }
    }

    /// Makes the lane count and evict its keys.
    void evictWith(SimEviction newEviction) {
        eviction = newEviction;
    }

    void onVictimChecked(NodeId from, ReplicaReply reply) {
        Objects.requireNonNull(eviction).onReply(from, reply);
        pump();
    }

    long tombstones() {
        return Objects.requireNonNull(eviction).tombstones();
    }

    /// Starts the next batch, unless one is in flight or there is nothing to do.
    void pump() {
        waiting.removeIf(next -> next.deadline().hasPassed(shell.now()));
        if (!persisting && eviction != null) {
            eviction.beforeBatch(waiting.size())
                    .forEach(evict -> waiting.add(new Waiting(state.self().node(), evict, Deadline.NEVER)));
        }
        if (persisting || waiting.isEmpty()) {
            return;
        }
        List<Loaded> batch = new ArrayList<>();
        for (Waiting next : waiting) {
            Loaded loaded = load(next);
            if (loaded == null) {
                var routing = next.request().routing();
                shell.run(new Output.Send<>(
                        next.from(), new ReplicaReply.Refused(routing.correlation(), Refusal.ROTTEN)));
            } else {
                batch.add(loaded);
            }
        }
        waiting.clear();
        CommandRunner runner = shell.runner();
        if (runner != null) {
            runner.beginBatch();
        }
        var handle = new LaneCommand.Handle(
                shell.known(),
                batch,
                shell.closed(),
                List.of(),
                false,
                runner,
                new SimRowStore(shell.disk(), shell::load),
                feature -> feature != Feature.OPERATION_COPIES || shell.copiesOperations());
        carryOut(decider.decide(state, handle, shell.now()));
    }

    private @Nullable Loaded load(Waiting next) {
        if (next.request() instanceof ReplicaRequest.Restore restore) {
            return shell.reads()
                    ? new Loaded(
                            next.from(),
                            restore,
                            StoredObject.ABSENT,
                            shell.disk().damageOf(restore.key()))
                    : null;
        }
        if (next.request() instanceof ReplicaRequest.BatchChange keys) {
            return Loaded.ofBatch(next.from(), keys, shell::load);
        }
        if (next.request() instanceof ReplicaRequest.Execute program) {
            return Loaded.ofProgram(next.from(), program, shell::load);
        }
        if (next.request() instanceof ReplicaRequest.VoidVote vote) {
            return shell.reads() ? new Loaded(next.from(), vote, StoredObject.ABSENT, shell.remainsOf(vote)) : null;
        }
        StoredObject object = next.request() instanceof ReplicaRequest.KeyChange ofKey
                ? shell.load(ofKey.key())
                : StoredObject.ABSENT;
        return object == null ? null : new Loaded(next.from(), next.request(), object);
    }

    private void carryOut(Decision<Recorded, ReplicaReply> decision) {
        RunReplies replies = new RunReplies(state.self().node());
        waitingRuns.forEach(run -> run.accept(replies));
        waitingRuns.clear();
        decision.sendNow().forEach(shell::note);
        runAll(decision.sendNow(), replies);
        if (decision.events().isEmpty()) {
            showApplied();
            runAll(decision.afterDurable(), replies);
            pump();
            return;
        }
        for (Recorded recorded : decision.events()) {
            decider.evolve(state, recorded);
        }
        persisting = true;
        if (eviction != null) {
            eviction.onDecided(decision.events());
        }
        // A crash may keep durable data but lose the message about it, so the disk reports to the history.
        Runnable onDisk = () -> {
            decision.afterDurable().forEach(shell::note);
            decision.events().forEach(shell::note);
        };
        shell.persist(number, decision.events(), onDisk, () -> {
            persisting = false;
            if (eviction != null) {
                eviction.onStored(decision.events());
            }
            showApplied();
            answerSurveys();
            runAll(decision.afterDurable(), replies);
            pump();
        });
    }

    private void runAll(List<Output<ReplicaReply>> outputs, RunReplies replies) {
        for (Output<ReplicaReply> output : outputs) {
            if (!(output instanceof Output.Send<ReplicaReply>(var to, ReplicaReply reply, _)
                    && replies.add(to, reply))) {
                shell.run(output);
            }
        }
        replies.flush((to, all, _) -> shell.run(new Output.Send<>(to, all)));
    }

    boolean isIdle() {
        return !persisting;
    }
}
