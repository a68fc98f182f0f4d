package io.murmur.leaderless.antientropy;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.answer.LaneSurveyor;
import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.pieces.PieceLimits;
import io.murmur.leaderless.antientropy.pieces.PieceMachine;
import io.murmur.leaderless.antientropy.pieces.PieceNotice;
import io.murmur.leaderless.antientropy.pieces.PieceSource;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.LaneCommand;
import io.murmur.leaderless.replica.LaneDecider;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Outputs;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node with in-memory replicas. It runs the real lane, surveyor, responder and exchange machine on rows in a map.
public final class ModelNode implements Holdings {

    private static final Namespaces NAMESPACES = new Namespaces(TestNamespace.active("default", 2, 2), List.of());

    private record Place(int partition, long hash) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byPartition = Integer.compare(partition, other.partition);
            return byPartition != 0 ? byPartition : Long.compareUnsigned(hash, other.hash);
        }
    }

    private final NodeId id;
    private final Partitions partitions;
    private final LaneState lane;
    private final LaneDecider decider;
    private final LaneSurveyor surveyor = new LaneSurveyor(
            this::living, (partition, segment) -> segment(partition, segment).sum(), Safeguards.ALL);
    private final Responder responder;
    private ClusterState cluster;
    private final ExchangeMachine machine;
    private final NavigableMap<Place, Map.Entry<Key, StoredObject>> rows = new TreeMap<>();
    private final Map<Integer, NavigableMap<Dot, Key>> dots = new TreeMap<>();
    private final Set<Key> unreadable = new TreeSet<>();
    private final List<ExchangeNotice> notices = new ArrayList<>();
    private final Set<Key> oversizedKeys = new TreeSet<>();
    private @Nullable PieceSource source;
    private @Nullable PieceMachine pieces;
    private int sourcesNeeded;
    private Set<Integer> freeing = Set.of();
    private long operations;
    private long changes;

    /// Creates an empty node.
    public ModelNode(NodeId id, NodeId peer, Partitions partitions, ExchangeSettings settings) {
        this(new ActorId(id, 1), peer, partitions, settings);
    }

    private ModelNode(ActorId self, NodeId peer, Partitions partitions, ExchangeSettings settings) {
        this.id = self.node();
        this.partitions = partitions;
        List<Integer> all = IntStream.range(0, partitions.count()).boxed().toList();
        this.decider = new LaneDecider(NAMESPACES, ReplicaLimits.DEFAULT, settings.safeguards());
        this.lane = new LaneState(self, all, ReplicaLimits.DEFAULT);
        this.responder = new Responder(settings.safeguards());
        List<NodeId> nodes = Stream.of(id, peer).distinct().toList();
        this.cluster = TestCluster.of(id, Planner.firstMap(nodes, partitions, nodes.size()), _ -> true);
        this.machine = new ExchangeMachine(cluster, settings, new DialogueTable(id.bits()));
    }

    /// Adds an unreachable replica to each partition.
    void misses(NodeId third) {
        List<NodeId> nodes = Stream.concat(cluster.partitionMap().nodes().stream(), Stream.of(third))
                .toList();
        cluster = TestCluster.of(id, Planner.firstMap(nodes, partitions, nodes.size()), node -> !node.equals(third));
    }

    /// Returns a node with the same data directory and the next incarnation.
    ModelNode reborn(NodeId peer, ExchangeSettings settings) {
        ActorId now = new ActorId(id, lane.self().incarnation() + 1);
        ModelNode reborn = new ModelNode(now, peer, partitions, settings);
        reborn.lane.restore(lane.toBytes(), ReplicaLimits.DEFAULT);
        reborn.rows.putAll(rows);
        reborn.dots.putAll(dots);
        reborn.decider
                .decide(reborn.lane, new LaneCommand.Start(false, true), new Now(0, 0))
                .events()
                .forEach(recorded -> reborn.decider.evolve(reborn.lane, recorded));
        return reborn;
    }

    /// Marks this node as having lost data. It needs `sources` other replicas to rebuild.
    void needs(int sources) {
        sourcesNeeded = sources;
    }

    void repairInPieces(PieceLimits limits, CommonFeatures features) {
        source = new PieceSource(limits, features, this);
        pieces = new PieceMachine(limits, this, new DialogueTable(~id.bits()).openPermanent());
    }

    /// Returns the keys that were too large to merge.
    Set<Key> oversizedKeys() {
        return oversizedKeys;
    }

    /// Marks a range of this node's own counters as void.
    void voidOwn(int partition, long from, long to) {
        var gap = new ReplicaEvent.GapVoided(partition, lane.self(), from, to);
        evolve(new Recorded(gap, null, true));
    }

    NodeId id() {
        return id;
    }

    LaneState lane() {
        return lane;
    }

    List<ExchangeNotice> notices() {
        return notices;
    }

    /// Handles a message and returns this node's outputs.
    public List<Output<ExchangeNotice>> on(NodeId from, Message message, Now now) {
        return switch (message) {
            case SyncMessage.Announced announced -> step(new ExchangeInput.Announced(from, announced), now);
            case SyncReply reply ->
                step(
                        (machine, out) -> machine.onReply(from, reply, now, out),
                        new ExchangeInput.Answered(from, reply),
                        now);
            case SyncRequest.SendPiece piece
            when source != null -> List.of(new Output.Send<>(from, source.piece(from, piece, now)));
            case SyncRequest request ->
                List.of(new Output.Send<>(
                        from,
                        source == null || from.equals(id)
                                ? answer(request)
                                : source.shorten(request, answer(request), now)));
            case ReplicaRequest.Change change -> store(change, now);
            default -> throw new IllegalStateException("nobody handles " + message);
        };
    }

    List<Output<ExchangeNotice>> tick(Now now) {
        if (source != null) {
            source.tick(now);
        }
        return step(
                (machine, out) -> machine.tick(now, out),
                new ExchangeInput.Ticked(sourcesNeeded, 0, changes, freeing),
                now);
    }

    void setFreeing(Set<Integer> partitions) {
        freeing = partitions;
    }

    /// Handles `input`, and then runs a step of the [PieceMachine] if this node has one.
    private List<Output<ExchangeNotice>> step(
            BiConsumer<PieceMachine, Outputs<PieceNotice>> ofPieces, ExchangeInput input, Now now) {
        List<Output<ExchangeNotice>> sends = new ArrayList<>(step(input, now));
        RecordedOutputs<PieceNotice> out = new RecordedOutputs<>();
        if (pieces != null) {
            ofPieces.accept(pieces, out);
        }
        for (Output<PieceNotice> output : out.drain()) {
            if (output instanceof Output.Send<PieceNotice>(var to, var message, _)) {
                sends.add(new Output.Send<>(to, message));
            } else if (output instanceof Output.Publish<PieceNotice>(PieceNotice.Replied(var peer, var reply))) {
                sends.addAll(step(new ExchangeInput.Answered(peer, reply), now));
            } else if (output instanceof Output.Publish<PieceNotice>(PieceNotice.TooLarge(_, var object))) {
                oversizedKeys.add(object.key());
            }
        }
        return sends;
    }

    private List<Output<ExchangeNotice>> step(ExchangeInput input, Now now) {
        RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster, now, out);
        List<Output<ExchangeNotice>> sends = new ArrayList<>();
        for (Output<ExchangeNotice> output : out.drain()) {
            if (output instanceof Output.Publish<ExchangeNotice>(ExchangeNotice notice)) {
                notices.add(notice);
            } else {
                sends.add(output);
            }
        }
        return sends;
    }

    private SyncReply answer(SyncRequest request) {
        Survey survey = responder.surveyFor(request, cluster);
        SurveyAnswer finding = survey == null ? null : surveyor.answer(lane, survey, cluster);
        return responder.answer(request, finding, this);
    }

    private List<Output<ExchangeNotice>> store(ReplicaRequest.Change change, Now now) {
        return repliesTo(change, now).stream()
                .flatMap(reply -> step(new ExchangeInput.Stored(reply), now).stream())
                .toList();
    }

    /// Applies a change, and returns the replies instead of passing them to this node's exchanges.
    List<ReplicaReply> repliesTo(ReplicaRequest.Change change, Now now) {
        if (change instanceof ReplicaRequest.KeyChange ofKey && unreadable.contains(ofKey.key())) {
            return List.of(new ReplicaReply.Refused(change.routing().correlation(), Refusal.ROTTEN));
        }
        StoredObject object =
                change instanceof ReplicaRequest.KeyChange ofKey ? rowOf(ofKey.key()) : StoredObject.ABSENT;
        var batch = new LaneCommand.Handle(cluster, List.of(new Loaded(id, change, object)), Set.of());
        Decision<Recorded, ReplicaReply> decision = decider.decide(lane, batch, now);
        for (Recorded recorded : decision.events()) {
            evolve(recorded);
            if (recorded.row() != null) {
                put(recorded.row().key(), recorded.row().after());
            }
        }
        List<ReplicaReply> replies = new ArrayList<>();
        for (Output<ReplicaReply> output : decision.afterDurable()) {
            if (output instanceof Output.Send<ReplicaReply>(_, ReplicaReply reply, _)) {
                replies.add(reply);
            }
        }
        return List.copyOf(replies);
    }

    /// Applies a write of `writer` that has reached this node.
    public void write(ActorId writer, long counter, Key key, Value value) {
        Dot dot = new Dot(writer, counter);
        StoredObject before = rowOf(key);
        List<Dot> applied = new ArrayList<>(List.of(dot));
        before.siblings().forEach(sibling -> applied.add(sibling.dot()));
        VersionVector context = before.context().with(dot);
        Sibling written =
                new Sibling(dot, counter, new OperationId(writer.node().bits(), ++operations), value);
        StoredObject after = StoredObject.of(context, List.of(written));
        record(key, applied, before, after);
        put(key, after);
    }

    /// Applies the head of a large collection.
    void writeHead(Dot dot, Key key, RowSpan rows) {
        StoredObject after = StoredObject.of(
                VersionVector.of(dot), List.of(new Sibling(dot, 1, new OperationId(1, 1), null, null, rows)));
        record(key, List.of(dot), rowOf(key), after);
        put(key, after);
    }

    /// Applies a set whose members have the even counters of `writer`. The odd ones were superseded.
    void writeSet(ActorId writer, Key key, int members) {
        List<Dot> applied = IntStream.rangeClosed(1, 2 * members)
                .mapToObj(counter -> new Dot(writer, counter))
                .toList();
        List<Sibling> siblings = applied.stream()
                .filter(dot -> dot.counter() % 2 == 0)
                .map(dot -> new Sibling(
                        dot,
                        1,
                        new OperationId(1, 1),
                        null,
                        null,
                        new Element(KeyType.SET, Value.of("m" + dot.counter()))))
                .toList();
        StoredObject after = StoredObject.of(VersionVector.of(applied.getLast()), siblings);
        record(key, applied, rowOf(key), after);
        put(key, after);
    }

    /// Removes the row of a key, while its events still count as applied. Comparing clocks cannot detect this loss.
    public void lose(Key key) {
        StoredObject before = rowOf(key);
        record(key, List.of(), before, StoredObject.ABSENT);
        rows.remove(placeOf(key));
        before.siblings().forEach(sibling -> dotsOf(partitions.of(key)).remove(sibling.dot()));
    }

    /// Removes the row of a key without updating the Merkle tree.
    public void hide(Key key) {
        rows.remove(placeOf(key));
    }

    /// Makes the row of a key unreadable.
    public void spoil(Key key) {
        unreadable.add(key);
    }

    void heal(Key key) {
        unreadable.remove(key);
    }

    private void record(Key key, List<Dot> applied, StoredObject before, StoredObject after) {
        int living = (after.isAlive() ? 1 : 0) - (before.isAlive() ? 1 : 0);
        var event = new ReplicaEvent.ObjectChanged(
                partitions.of(key),
                key.hash(),
                applied,
                0,
                List.of(),
                new CountChange(0, living),
                DigestChange.between(before, after));
        evolve(new Recorded(event, null, true));
    }

    private void evolve(Recorded recorded) {
        changes++;
        decider.evolve(lane, recorded);
    }

    private void put(Key key, StoredObject object) {
        NavigableMap<Dot, Key> living = dotsOf(partitions.of(key));
        rowOf(key).siblings().forEach(sibling -> living.remove(sibling.dot()));
        object.siblings().forEach(sibling -> living.put(sibling.dot(), key));
        if (object.isKnown()) {
            rows.put(placeOf(key), Map.entry(key, object));
        } else {
            rows.remove(placeOf(key));
        }
    }

    private NavigableMap<Dot, Key> dotsOf(int partition) {
        return dots.computeIfAbsent(partition, _ -> new TreeMap<>());
    }

    private Place placeOf(Key key) {
        return new Place(partitions.of(key), key.hash());
    }

    public StoredObject rowOf(Key key) {
        var row = rows.get(placeOf(key));
        return row == null ? StoredObject.ABSENT : row.getValue();
    }

    boolean hasApplied(Dot dot, Key key) {
        return Objects.requireNonNull(lane.replica(partitions.of(key))).clock().covers(dot);
    }

    int size() {
        return rows.size();
    }

    /// Returns whether both nodes have the same rows, clocks and trees.
    boolean holdsTheSameAs(ModelNode other) {
        boolean same = rows.equals(other.rows);
        for (int partition = 0; partition < partitions.count(); partition++) {
            var one = Objects.requireNonNull(lane.replica(partition));
            var two = Objects.requireNonNull(other.lane.replica(partition));
            same &= one.clock().equals(two.clock()) && one.tree().equals(two.tree());
        }
        return same;
    }

    private List<SurveyAnswer.LiveDot> living(int partition, ActorId actor, long from, long to, int max) {
        return dotsOf(partition).subMap(new Dot(actor, from), true, new Dot(actor, to), true).entrySet().stream()
                .limit(max)
                .map(entry -> new SurveyAnswer.LiveDot(entry.getKey(), entry.getValue()))
                .toList();
    }

    @Override
    public @Nullable StoredObject object(int partition, Key key) {
        return unreadable.contains(key) ? null : rowOf(key);
    }

    @Override
    public StoredSegment segment(int partition, int segment) {
        long first = MerkleTree.firstHashOf(segment);
        NavigableMap<Place, Map.Entry<Key, StoredObject>> from = rows.tailMap(new Place(partition, first), true);
        List<IndexedKey> held = new ArrayList<>();
        for (var row : from.entrySet()) {
            if (row.getKey().partition() != partition
                    || MerkleTree.segmentOf(row.getKey().hash()) != segment) {
                break;
            }
            StoredObject object = row.getValue().getValue();
            held.add(new IndexedKey(
                    row.getValue().getKey(),
                    ObjectDigest.contentOf(object),
                    IndexRow.of(object).expiresAt()));
        }
        return new StoredSegment(held, segment + 1, true);
    }

    @Override
    public long digest(int partition, Key key) {
        StoredObject object = rowOf(key);
        return object.isKnown() ? ObjectDigest.contentOf(object) : 0;
    }
}
