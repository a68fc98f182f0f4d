package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.ContentWrite;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.execution.QueryResult;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.LocalRow;
import io.murmur.leaderless.rows.PendingCollections;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One replica with large collections, on a table in memory. A test moves rows between such replicas by hand.
public final class RowLane implements RowStore {
    static final Routing ROUTING = new Routing(1, 0, 1);
    static final Namespaces NAMESPACES = new Namespaces(
            TestNamespace.active("default", 2, 2),
            List.of(
                    TestNamespace.active("sloppy", 2, 2, true),
                    TestNamespace.passive("passive", 1),
                    new Namespace(
                            "os",
                            1,
                            1,
                            ConflictRule.SIBLINGS,
                            false,
                            ReplicationProtocol.PASSIVE,
                            ReadRepair.BLOCKING,
                            false)));

    /// The node that is no replica, but a fallback node for the keys `sloppy:*`.
    static final long FALLBACK = 4;

    final Map<Key, StoredObject> objects = new TreeMap<>();
    final NavigableMap<Value, Value> local = new TreeMap<>();
    int reads;

    /// Whether the last batch had to be synced.
    boolean hasSynced;

    /// The keys that the last batch has reported as changed, for example to client-side caches.
    final Set<Key> changedKeys = new TreeSet<>();

    CommonFeatures features = CommonFeatures.ALL;
    CommandRunner runner;
    private final Map<Key, Loaded.Damage> damaged = new TreeMap<>();
    private final LaneDecider decider;
    private final LaneState state;

    private ClusterState cluster;
    private long wallMillis = TestLane.WALL;
    private long sequence;
    private long writtenBytes;
    private @Nullable RowDelta lastDelta;

    public RowLane(long node, RowLimits rows, Safeguards safeguards) {
        this(node, 1, rows, safeguards);
    }

    RowLane(long node, long incarnation, RowLimits rows, Safeguards safeguards) {
        var limits = new ReplicaLimits(1_000, 8, 100, 500, 10_000, rows);
        List<NodeId> replicas = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        var map = node == FALLBACK
                ? TestCluster.map(1, replicas, List.of(new NodeId(1), new NodeId(2), new NodeId(FALLBACK)))
                : TestCluster.map(1, replicas);
        TreeMap<NodeId, ClusterState.Member> members = new TreeMap<>();
        map.nodes().forEach(member -> members.put(member, new ClusterState.Member(1, 1, true)));
        this.cluster = ClusterState.of(new NodeId(node), map).withMembers(members);
        this.decider = new LaneDecider(NAMESPACES, limits, safeguards);
        this.state = new LaneState(new ActorId(new NodeId(node), incarnation), List.of(0), limits);
        this.runner = TestRunners.create(safeguards);
    }

    /// Executes a command or a transaction at the given time.
    public Reply run(long millis, List<Request> commands) {
        wallMillis = millis;
        var executed = execute(
                TestRunners.keysOf(commands), TestRunners.programOf(commands).encode(), nextId());
        ExecutedKey.Rows rows = executed.keys().getFirst().rows();
        lastDelta = rows == null ? null : rows.written();
        return ProgramResult.decode(executed.result()).reply();
    }

    Reply run(String command) {
        return run(wallMillis, List.of(Request.of(command.split(" ", -1))));
    }

    ContentPage readContent(Key key) {
        return ContentPage.of((Reply.Bulk) readPage(key, 0, null));
    }

    Reply readPage(Key key, long cursor, @Nullable CausalPast moved) {
        Value program = ContentPage.programFor(cursor, 0, moved);
        return QueryResult.decode(
                        execute(List.of(key), program, OperationId.NONE).result())
                .reply();
    }

    Reply write(Key key, ContentWrite write) {
        return ProgramResult.decode(
                        execute(List.of(key), write.toProgram(), nextId()).result())
                .reply();
    }

    /// Deletes what an earlier read has seen, as `RENAME` does.
    void delete(Key key, CausalPast past) {
        handle(new ReplicaRequest.CreateEvent(routing(), key, new Mutation.Delete(), past, nextId(), Attempt.FIRST));
    }

    /// Purges an object if this replica votes for that.
    void purge(Key key) {
        long digest = ObjectDigest.contentOf(object(0, key));
        if (handle(new ReplicaRequest.PurgeVote(routing(), key, digest)) instanceof ReplicaReply.PurgeVoted vote
                && vote.agrees()) {
            handle(new ReplicaRequest.Purge(routing(), key, digest));
        }
        maintain();
    }

    /// Asks the [#FALLBACK] node to drop an object, as after a handoff.
    void release(Key key) {
        var release = new ReplicaRequest.Release(routing(), key, ObjectDigest.contentOf(object(0, key)));
        assertInstanceOf(ReplicaReply.Stored.class, handle(release));
    }

    /// Makes the [#FALLBACK] node a replica in place of node 3.
    void becomeReplica() {
        NodeId self = cluster.self();
        cluster = TestCluster.of(self, TestCluster.map(1, List.of(new NodeId(1), new NodeId(2), self)), _ -> true);
    }

    private Routing routing() {
        return new Routing(ROUTING.correlation(), ROUTING.partition(), cluster.epochOf(ROUTING.partition()));
    }

    void setCluster(ClusterState next) {
        cluster = next;
    }

    /// Tells this replica that all nodes have a new incarnation.
    void learnOfNewDisks(Predicate<NodeId> isReachable) {
        cluster = TestCluster.of(cluster.self(), cluster.partitionMap(), isReachable);
    }

    /// Makes the row of an element unreadable until it is [restored][#restoreFrom].
    void damage(Key row) {
        StoredObject lost = Objects.requireNonNull(objects.remove(row));
        List<Dot> dots = lost.siblings().stream().map(Sibling::dot).toList();
        damaged.put(row, new Loaded.Damage(ObjectDigest.contentOf(lost), lost.isAlive(), dots));
    }

    /// Replaces a damaged row with that of another replica.
    void restoreFrom(RowLane other, Key row) {
        assertInstanceOf(
                ReplicaReply.Stored.class,
                handle(new ReplicaRequest.Restore(routing(), row, other.object(0, row), false)));
    }

    private OperationId nextId() {
        return new OperationId(cluster.self().bits() << Byte.SIZE, ++sequence);
    }

    private ReplicaReply.Executed execute(List<Key> keys, Value program, OperationId operation) {
        var request = new ReplicaRequest.Execute(routing(), keys, program, operation, false, null, false, true);
        ReplicaReply reply = handle(request);
        for (int step = 0; step < 10_000 && reply instanceof ReplicaReply.Postponed; step++) {
            reply = handle(request);
        }
        return assertInstanceOf(ReplicaReply.Executed.class, reply);
    }

    void advance(long millis) {
        wallMillis += millis;
    }

    /// Executes a write, and returns what it sends to the other replicas.
    RowDelta write(String command) {
        run(command);
        return Objects.requireNonNull(lastDelta);
    }

    @Nullable
    ReplicaReply merge(Key key, RowDelta delta) {
        return handle(new ReplicaRequest.MergeRows(routing(), key, 0, delta, ReplicaRequest.Merge.UNASKED));
    }

    /// Merges one object of another replica alone, as read repair or a handoff does.
    @Nullable
    ReplicaReply mergeFrom(RowLane other, Key key) {
        return handle(new ReplicaRequest.Merge(routing(), key, other.object(0, key), List.of()));
    }

    /// Merges an object that this node has asked for. It may contain events that the node has dropped.
    void fetchFrom(RowLane other, Key key) {
        long purgeEpoch = Objects.requireNonNull(state.replica(0)).purgeEpoch();
        handle(new ReplicaRequest.Merge(routing(), key, other.object(0, key), List.of(), purgeEpoch));
    }

    RowVersion version(Key key) {
        return read(key, null).version();
    }

    private ReplicaReply.RowsHeld read(Key key, @Nullable RowVersion known) {
        return assertInstanceOf(
                ReplicaReply.RowsHeld.class,
                handle(new ReplicaRequest.ReadRows(routing(), key, 0, VersionVector.EMPTY, known)));
    }

    /// Fetches what this replica lacks, and returns the pages.
    List<RowDelta> pull(RowLane other, Key key) {
        List<RowDelta> pages = new ArrayList<>();
        RowVersion start = version(key);
        do {
            VersionVector position =
                    pages.isEmpty() ? start.complete() : pages.getLast().reached();
            pages.add(
                    Objects.requireNonNull(other.read(key, new RowVersion(start.head(), position, VersionVector.EMPTY))
                            .page()));
            assertInstanceOf(
                    ReplicaReply.RowsHeld.class, merge(key, pages.getLast().withBase(start.complete())));
        } while (pages.getLast().hasMore());
        return pages;
    }

    /// Fetches what this replica lacks at the given time, and does the background work that follows.
    public void catchUp(long millis, RowLane other, Key key) {
        wallMillis = millis;
        other.wallMillis = millis;
        if (other.object(0, key).isKnown()) {
            pull(other, key);
            other.objects.keySet().stream()
                    .filter(row -> !object(0, row).equals(other.object(0, row)))
                    .forEach(row -> fetchFrom(other, row));
            maintain();
        }
    }

    /// Does all background work that the table names, as after a restart.
    void maintain() {
        for (int step = 0; step < 10_000; step++) {
            var pending = new PendingCollections();
            pending.load(this, 0);
            if (step == 0) {
                pending.wakeWaiting();
            }
            if (pending.isEmpty()) {
                return;
            }
            handle(new ReplicaRequest.MaintainRows(routing(), pending.next(1).getFirst()));
        }
        throw new AssertionError("the background work does not end");
    }

    /// Returns the size of the objects and local rows that the last batch has written.
    long writtenBytes() {
        return writtenBytes;
    }

    @Nullable
    ReplicaReply handle(ReplicaRequest.Change request) {
        return repliesTo(request, Set.of()).stream().findFirst().orElse(null);
    }

    /// Handles a request while the lane is closed for these reasons, and returns all replies.
    List<ReplicaReply> repliesTo(ReplicaRequest.Change request, Set<Refusal> closed) {
        return repliesTo(load(request), closed);
    }

    void handleFrom(NodeId from, ReplicaRequest.KeyChange request) {
        repliesTo(new Loaded(from, request, object(0, request.key())), Set.of());
    }

    private List<ReplicaReply> repliesTo(Loaded loaded, Set<Refusal> closed) {
        var decision = decider.decide(
                state,
                new LaneCommand.Handle(cluster, List.of(loaded), closed, List.of(), false, runner, this, features),
                new Now(0, wallMillis));
        writtenBytes = 0;
        changedKeys.clear();
        decision.events().forEach(this::store);
        hasSynced = decision.events().stream().anyMatch(Recorded::synced);
        return Stream.concat(decision.sendNow().stream(), decision.afterDurable().stream())
                .flatMap(output -> output instanceof Output.Send<ReplicaReply>(_, ReplicaReply reply, _)
                        ? Stream.of(reply)
                        : Stream.empty())
                .toList();
    }

    private Loaded load(ReplicaRequest.Change request) {
        NodeId self = cluster.self();
        if (request instanceof ReplicaRequest.Execute program) {
            return Objects.requireNonNull(Loaded.ofProgram(self, program, key -> object(0, key)));
        }
        if (request instanceof ReplicaRequest.KeyChange change) {
            Loaded.Damage damage = damaged.get(change.key());
            return new Loaded(self, request, damage == null ? object(0, change.key()) : StoredObject.ABSENT, damage);
        }
        return new Loaded(self, request, StoredObject.ABSENT);
    }

    private void store(Recorded recorded) {
        decider.evolve(state, recorded);
        RowChange row = recorded.row();
        if (row != null) {
            changedKeys.add(row.key());
            damaged.remove(row.key());
            objects.compute(
                    row.key(),
                    (_, _) -> row.after().isKnown()
                            ? DataTypes.readObject(row.after().encoded())
                            : null);
            writtenBytes += row.after().encoded().length;
        }
        for (LocalRow changed : recorded.localRows()) {
            Value value = local.compute(changed.key(), (_, _) -> changed.value());
            writtenBytes += changed.key().length() + (value == null ? 0 : value.length());
        }
    }

    @Override
    public StoredObject object(int partition, Key key) {
        reads++;
        if (damaged.containsKey(key)) {
            throw new RowStore.Damaged();
        }
        return objects.getOrDefault(key, StoredObject.ABSENT);
    }

    @Override
    public byte @Nullable [] local(int partition, byte[] key) {
        Value row = local.get(Value.ofOwned(key));
        return row == null ? null : row.bytes();
    }

    @Override
    public void scanLocal(int partition, byte[] from, byte[] end, BiPredicate<byte[], byte[]> visitor) {
        boolean _ = local.subMap(Value.ofOwned(from), Value.ofOwned(end)).entrySet().stream()
                .allMatch(
                        row -> visitor.test(row.getKey().bytes(), row.getValue().bytes()));
    }
}
