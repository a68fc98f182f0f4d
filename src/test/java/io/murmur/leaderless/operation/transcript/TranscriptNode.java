package io.murmur.leaderless.operation.transcript;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.CoordinatorMachine;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.LaneCommand;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.replica.event.JournalRecord;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One node of a [TranscriptCluster], with a coordinator, a lane and a disk. A batch stays pending until the
/// transcript syncs it.
final class TranscriptNode {

    private static final int PARTITION = 0;
    private static final ReplicaLimits LIMITS = new ReplicaLimits(10, 4, 100, 500, 100);

    private final TranscriptCluster stage;
    private final NodeId id;
    private final TreeMap<Key, StoredObject> rows = new TreeMap<>();
    private final List<byte[]> journal = new ArrayList<>();
    private final List<Loaded> waiting = new ArrayList<>();
    private LaneDecider decider;
    private LaneState state;
    private CoordinatorMachine coordinator;
    private @Nullable Decision<Recorded, ReplicaReply> syncing;
    private boolean alive;
    private long epoch = 1;
    private long boot;

    TranscriptNode(TranscriptCluster stage, NodeId id) {
        this.stage = stage;
        this.id = id;
        this.decider = newDecider();
        this.state = newState();
        this.coordinator = newCoordinator();
    }

    private LaneDecider newDecider() {
        return new LaneDecider(stage.namespaces(), LIMITS, Safeguards.ALL);
    }

    private LaneState newState() {
        List<Integer> partitions = stage.replicas().contains(id) ? List.of(PARTITION) : List.of();
        LaneState fresh = new LaneState(new ActorId(id, 1), partitions, LIMITS);
        // A transcript begins after every replica has persisted its identity.
        decider.decide(fresh, new LaneCommand.Start(true, false), now())
                .events()
                .forEach(recorded -> decider.evolve(fresh, recorded));
        return fresh;
    }

    private CoordinatorMachine newCoordinator() {
        var settings = new CoordinatorSettings(ReplicationLimits.DEFAULT, Safeguards.ALL);
        return new CoordinatorMachine(cluster(), stage.namespaces(), settings, id.bits() << Byte.SIZE | ++boot);
    }

    void start(boolean clean) {
        alive = true;
        decider = newDecider();
        state = newState();
        coordinator = newCoordinator();
        for (byte[] record : journal) {
            JournalRecord.decode(record).forEach(recorded -> decider.evolve(state, recorded));
        }
        carryOut(decider.decide(state, new LaneCommand.Start(clean, false), now()));
    }

    /// Simulates a power failure. The pending batch reaches the disk only if `keeping` is true.
    void crash(boolean keeping) {
        alive = false;
        waiting.clear();
        if (syncing != null && keeping) {
            write(syncing);
        }
        syncing = null;
    }

    void submit(long ticket, ClientOperation operation) {
        step(new CoordinatorInput.Submitted(ticket, operation, 1000, new OperationTrace(id, 0, false)));
    }

    void tick() {
        if (alive) {
            step(new CoordinatorInput.Ticked());
        }
    }

    void receive(NodeId from, Message message) {
        switch (message) {
            case ReplicaRequest.Change change -> {
                waiting.add(new Loaded(from, change, StoredObject.ABSENT));
                pump();
            }
            case ReplicaRequest.Read read ->
                stage.send(id, from, new ReplicaReply.Held(read.routing().correlation(), row(read.key())));
            case ReplicaReply reply -> step(new CoordinatorInput.Replied(from, reply, ServiceTime.unknown(0)));
            case PeerMessage spoken ->
                step(new CoordinatorInput.PeerMessageReceived(from, spoken, ServiceTime.unknown(0)));
            default -> throw new AssertionError("nobody on this stage handles " + message);
        }
    }

    private void step(CoordinatorInput input) {
        RecordedOutputs<Outcome> out = new RecordedOutputs<>();
        coordinator.on(input, cluster(), now(), out);
        for (Output<Outcome> output : out.drain()) {
            switch (output) {
                case Output.Send<Outcome>(var to, var message, _) -> stage.send(id, to, message);
                case Output.Answer<Outcome>(var ticket, var outcome) ->
                    stage.say(TranscriptText.node(id) + " answers " + ticket + ": " + TranscriptText.outcome(outcome));
                case Output.Publish<Outcome> _ -> throw new AssertionError("coordinators do not ask for " + output);
            }
        }
    }

    private void pump() {
        if (syncing != null || waiting.isEmpty()) {
            return;
        }
        List<Loaded> batch = new ArrayList<>();
        for (Loaded next : waiting) {
            StoredObject object =
                    next.request() instanceof ReplicaRequest.KeyChange ofKey ? row(ofKey.key()) : StoredObject.ABSENT;
            batch.add(new Loaded(next.from(), next.request(), object));
        }
        waiting.clear();
        carryOut(decider.decide(state, new LaneCommand.Handle(cluster(), batch, Set.of()), now()));
    }

    private void carryOut(Decision<Recorded, ReplicaReply> decision) {
        decision.sendNow().forEach(this::run);
        if (decision.events().isEmpty()) {
            decision.afterDurable().forEach(this::run);
            pump();
            return;
        }
        decision.events().forEach(recorded -> decider.evolve(state, recorded));
        syncing = decision;
        stage.say(TranscriptText.node(id) + " writes "
                + decision.events().stream().map(TranscriptText::recorded).collect(Collectors.joining(", ")));
    }

    /// Completes the pending disk write.
    ///
    /// @return whether a write was pending
    boolean sync() {
        Decision<Recorded, ReplicaReply> written = syncing;
        if (written == null) {
            return false;
        }
        write(written);
        syncing = null;
        written.afterDurable().forEach(this::run);
        pump();
        return true;
    }

    private void write(Decision<Recorded, ReplicaReply> decision) {
        journal.add(JournalRecord.encode(decision.events()));
        for (Recorded recorded : decision.events()) {
            RowChange row = recorded.row();
            if (row != null) {
                rows.put(row.key(), row.after());
            }
        }
    }

    private void run(Output<ReplicaReply> output) {
        switch (output) {
            case Output.Send<ReplicaReply>(var to, var message, _) -> stage.send(id, to, message);
            case Output.Publish<ReplicaReply>(ReplicaNotice.VoidFound(var gap)) ->
                step(new CoordinatorInput.VoidFound(gap));
            case Output.Publish<ReplicaReply>(var notice) -> stage.say(TranscriptText.node(id) + " notices " + notice);
            case Output.Answer<ReplicaReply> _ -> throw new AssertionError("lanes do not ask for " + output);
        }
    }

    private Now now() {
        return new Now(stage.millis() * 1_000_000, TranscriptCluster.WALL + stage.millis());
    }

    StoredObject row(Key key) {
        return rows.getOrDefault(key, StoredObject.ABSENT);
    }

    boolean isAlive() {
        return alive;
    }

    void setEpoch(long newer) {
        epoch = newer;
    }

    private ClusterState cluster() {
        List<NodeId> replicas = stage.replicas();
        List<NodeId> contacts = stage.isInTurn() || !replicas.contains(id) ? replicas : List.of(id);
        return TestCluster.of(id, TestCluster.map(epoch, replicas), stage::isAlive)
                .withContactOrder(List.of(contacts));
    }
}
