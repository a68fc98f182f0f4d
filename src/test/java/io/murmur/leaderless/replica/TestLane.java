package io.murmur.leaderless.replica;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.replica.event.JournalRecord;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One node's lane with its disk, for step-by-step tests. It has the partitions 0 and 1, and these namespaces:
///
/// - Keys without a prefix are in the default namespace, whose writes are synced.
/// - Writes of `os:*` are not synced.
/// - In `last:*` the last writer wins.
/// - Writes of `passive:*` are not sent to other replicas.
/// - In `sloppy:*` substitutes (fallback nodes) may accept writes for unreachable replicas.
/// - `led:*` has a leader.
/// - `reserved:*` is being added.
final class TestLane {

    static final long EPOCH = 7;
    static final NodeId PEER = new NodeId(0xBEE);
    static final int REPAIR_BYTES_MAX = 1 << 20;
    static final ReplicaLimits LIMITS =
            new ReplicaLimits(10, 8, 100, 500, 6).with(new RepairLimit(REPAIR_BYTES_MAX, 4 * REPAIR_BYTES_MAX));
    static final long WALL = 1_700_000_000_000L;

    private static final Namespaces NAMESPACES = new Namespaces(
                    TestNamespace.active("default", 2, 2),
                    List.of(
                            new Namespace(
                                    "os",
                                    2,
                                    2,
                                    ConflictRule.SIBLINGS,
                                    false,
                                    ReplicationProtocol.ACTIVE,
                                    ReadRepair.BLOCKING,
                                    false),
                            new Namespace(
                                    "last",
                                    2,
                                    2,
                                    ConflictRule.LAST_WRITER,
                                    true,
                                    ReplicationProtocol.ACTIVE,
                                    ReadRepair.BLOCKING,
                                    false),
                            TestNamespace.passive("passive", 1),
                            TestNamespace.active("sloppy", 2, 2, true),
                            Namespace.raft("led", 2, true)))
            .whileChanging("reserved");

    /// The content of the data directory.
    ///
    /// @param snapshot the newest snapshot, or empty
    record Disk(List<byte[]> snapshot, List<byte[]> journal, TreeMap<Key, StoredObject> rows) {}

    private Namespaces namespaces = NAMESPACES;
    private ClusterState cluster;
    private final LaneDecider decider;
    private Disk disk = blank();
    private LaneState state;
    private long wallMillis = WALL;
    private long ownLeadMillis;
    private NodeId sender = PEER;
    private long correlations;
    private long sequence;
    private @Nullable CommandRunner runner;
    private CommonFeatures features = feature -> feature != Feature.LEADERLESS_COMMANDS;

    TestLane(long node) {
        this(node, Safeguards.ALL);
    }

    TestLane(long node, Safeguards safeguards) {
        this(node, node, safeguards);
    }

    /// Creates the lane of a node that is not a replica of its partitions, but a substitute for unreachable
    /// replicas.
    static TestLane ofSubstitute(long node, Safeguards safeguards) {
        return new TestLane(node, node + 1, safeguards);
    }

    private TestLane(long node, long replica, Safeguards safeguards) {
        List<NodeId> replicas = List.of(new NodeId(replica));
        List<NodeId> own = List.of(new NodeId(node));
        // A node can be a substitute only if it is a replica of some partition.
        PartitionMap map = node == replica
                ? TestCluster.map(EPOCH, replicas, replicas)
                : TestCluster.map(EPOCH, replicas, replicas, own, own);
        this.cluster = TestCluster.of(new NodeId(node), map, _ -> true);
        this.decider = new LaneDecider(() -> namespaces, LIMITS, safeguards);
        this.state = new LaneState(new ActorId(new NodeId(node), 1), List.of(0, 1), LIMITS);
        become(decider.decide(state, new LaneCommand.Start(true, false), now()));
    }

    private Now now() {
        return new Now(0, wallMillis, wallMillis + ownLeadMillis);
    }

    /// Sets the node's own wall clock ahead of the time of day.
    void ownClockLeads(long millis) {
        ownLeadMillis = millis;
    }

    LaneState state() {
        return state;
    }

    ReplicaState replica() {
        return Objects.requireNonNull(state.replica(0));
    }

    ActorId self() {
        return state.self();
    }

    Disk disk() {
        return disk;
    }

    StoredObject row(String key) {
        return disk.rows().getOrDefault(Key.of(key), StoredObject.ABSENT);
    }

    /// Begins a plan that changes N, and keeps the quorums.
    void changesReplicas(int before, int after) {
        namespaces = namespaces.whileChanging(null, namespaces, before, namespaces, after);
    }

    /// Adds other nodes as replicas of both partitions, and ends the change of the namespaces.
    void sharesWith(NodeId second, NodeId third) {
        namespaces = new Namespaces(NAMESPACES.defaultNamespace(), NAMESPACES.named());
        List<NodeId> replicas = List.of(cluster.self(), second, third);
        cluster = TestCluster.of(cluster.self(), TestCluster.map(EPOCH, replicas, replicas), _ -> true);
    }

    void setLinked(LinkedClusters linked) {
        cluster = cluster.withLinked(linked);
    }

    /// Sets the node from which later requests come.
    void requestsFrom(NodeId node) {
        sender = node;
    }

    void executeWith(CommandRunner programs) {
        runner = programs;
    }

    /// Makes the cluster lack a feature, as during an upgrade.
    void lacks(Feature missing) {
        CommonFeatures others = features;
        features = feature -> feature != missing && others.has(feature);
    }

    void wallClock(long millis) {
        wallMillis = millis;
    }

    Routing routing() {
        return new Routing(++correlations, 0, EPOCH);
    }

    OperationId operation() {
        return new OperationId(self().node().bits(), ++sequence);
    }

    ReplicaRequest.CreateEvent set(String key, String value, @Nullable VersionVector context) {
        return new ReplicaRequest.CreateEvent(
                routing(),
                Key.of(key),
                Mutation.set(Value.of(value)),
                context == null ? null : CausalPast.of(context),
                operation(),
                Attempt.FIRST);
    }

    ReplicaRequest.CreateEvent delete(String key, @Nullable VersionVector context) {
        return new ReplicaRequest.CreateEvent(
                routing(),
                Key.of(key),
                new Mutation.Delete(),
                context == null ? null : CausalPast.of(context),
                operation(),
                Attempt.FIRST);
    }

    ReplicaRequest.Merge merge(String key, StoredObject object, Dot... applied) {
        return new ReplicaRequest.Merge(routing(), Key.of(key), object, List.of(applied));
    }

    /// Returns the lane's decision without applying it.
    Decision<Recorded, ReplicaReply> decide(@Nullable Refusal closed, ReplicaRequest.Change... requests) {
        return decideWhile(closed == null ? Set.of() : Set.of(closed), requests);
    }

    /// Returns the lane's decision without applying it.
    Decision<Recorded, ReplicaReply> decideWhile(Set<Refusal> closed, ReplicaRequest.Change... requests) {
        return decideWhile(closed, false, requests);
    }

    /// Returns the lane's decision without applying it.
    Decision<Recorded, ReplicaReply> decideWhile(
            Set<Refusal> closed, boolean takesRemovals, ReplicaRequest.Change... requests) {
        List<Loaded> batch = new ArrayList<>();
        for (ReplicaRequest.Change request : requests) {
            if (request instanceof ReplicaRequest.BatchChange keys) {
                batch.add(Loaded.ofBatch(sender, keys, key -> disk.rows().getOrDefault(key, StoredObject.ABSENT)));
                continue;
            }
            if (request instanceof ReplicaRequest.Execute program) {
                batch.add(Loaded.ofProgram(sender, program, key -> disk.rows().getOrDefault(key, StoredObject.ABSENT)));
                continue;
            }
            StoredObject object = request instanceof ReplicaRequest.KeyChange ofKey
                    ? disk.rows().getOrDefault(ofKey.key(), StoredObject.ABSENT)
                    : StoredObject.ABSENT;
            batch.add(new Loaded(sender, request, object));
        }
        return decider.decide(
                state,
                new LaneCommand.Handle(
                        cluster, batch, closed, List.of(), takesRemovals, runner, RowStore.EMPTY, features),
                now());
    }

    /// Decides, and stores the decision.
    Decision<Recorded, ReplicaReply> handle(ReplicaRequest.Change... requests) {
        Decision<Recorded, ReplicaReply> decision = decide(null, requests);
        become(decision);
        return decision;
    }

    /// Decides about requests whose key has damaged rows, and stores the decision.
    Decision<Recorded, ReplicaReply> handleDamaged(
            Loaded.@Nullable Damage damage, StoredObject readable, ReplicaRequest.Change... requests) {
        List<Loaded> batch = new ArrayList<>();
        for (ReplicaRequest.Change request : requests) {
            batch.add(new Loaded(sender, request, readable, damage));
        }
        var decision = decider.decide(state, new LaneCommand.Handle(cluster, batch, Set.of()), now());
        become(decision);
        return decision;
    }

    /// Applies the decision and stores it on the disk.
    void become(Decision<Recorded, ReplicaReply> decision) {
        decision.events().forEach(event -> decider.evolve(state, event));
        disk.journal().add(JournalRecord.encode(decision.events()));
        for (Recorded recorded : decision.events()) {
            RowChange row = recorded.row();
            if (row != null) {
                disk.rows().put(row.key(), row.after());
            }
        }
    }

    /// Writes a value, with `context` unless it is null, and returns the new object.
    StoredObject write(String key, String value, @Nullable VersionVector context) {
        handle(set(key, value, context));
        return row(key);
    }

    void snapshot() {
        disk = new Disk(List.of(state.toBytes()), new ArrayList<>(), disk.rows());
    }

    /// Stops the process and starts it on the same data directory.
    Decision<Recorded, ReplicaReply> restart(boolean clean) {
        return restartOn(disk, self().incarnation(), clean);
    }

    /// Starts the process on `dataDirectory` with `incarnation`.
    Decision<Recorded, ReplicaReply> restartOn(Disk dataDirectory, long incarnation, boolean clean) {
        boolean lost = incarnation != self().incarnation();
        disk = dataDirectory;
        state = new LaneState(new ActorId(self().node(), incarnation), List.of(0, 1), LIMITS);
        disk.snapshot().forEach(bytes -> state.restore(bytes, LIMITS));
        for (byte[] record : disk.journal()) {
            JournalRecord.decode(record).forEach(recorded -> decider.evolve(state, recorded));
        }
        Decision<Recorded, ReplicaReply> decision = decider.decide(state, new LaneCommand.Start(clean, lost), now());
        become(decision);
        return decision;
    }

    /// Returns an empty data directory.
    static Disk blank() {
        return new Disk(List.of(), new ArrayList<>(), new TreeMap<>());
    }

    static List<ReplicaReply> replies(List<Output<ReplicaReply>> outputs) {
        List<ReplicaReply> replies = new ArrayList<>();
        for (Output<ReplicaReply> output : outputs) {
            if (output instanceof Output.Send<ReplicaReply>(_, ReplicaReply reply, _)) {
                replies.add(reply);
            }
        }
        return replies;
    }

    static List<ReplicaNotice> notices(List<Output<ReplicaReply>> outputs) {
        List<ReplicaNotice> notices = new ArrayList<>();
        for (Output<ReplicaReply> output : outputs) {
            if (output instanceof Output.Publish<ReplicaReply>(ReplicaNotice notice)) {
                notices.add(notice);
            }
        }
        return notices;
    }

    static List<ReplicaEvent> events(Decision<Recorded, ReplicaReply> decision) {
        return decision.events().stream().map(Recorded::event).toList();
    }
}
