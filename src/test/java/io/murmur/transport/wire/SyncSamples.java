package io.murmur.transport.wire;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.message.TargetState;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.merkle.Sketch;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.transport.wire.message.Relayed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Messages of anti-entropy for tests: fixed samples for golden files, and random messages.
final class SyncSamples {

    private static final long CORRELATION = 0x0123_4567_89AB_CDE0L;
    private static final List<ActorId> ACTORS = List.of(
            new ActorId(new NodeId(0x11), 0x12),
            new ActorId(new NodeId(0x21), 0x22),
            new ActorId(new NodeId(0x31), 0x32));

    private final Random random;

    SyncSamples(Random random) {
        this.random = random;
    }

    static Map<String, Message> golden() {
        Dot dot = new Dot(ACTORS.getFirst(), 7);
        PartitionClock clock = new PartitionClock();
        clock.add(dot);
        clock.addRange(ACTORS.getLast(), 1, 300);
        PartitionClock other = new PartitionClock();
        other.addRange(ACTORS.getLast(), 1, 5);
        var written = new Sibling(dot, 0x018F_0000_0000_0001L, new OperationId(3, 4), Value.of("hello"));
        StoredObject object = StoredObject.of(VersionVector.of(dot), List.of(written));
        List<KeyedObject> objects = List.of(new KeyedObject(255, Key.of("user:{42}"), object));
        List<Scope.Segment> segments = List.of(new Scope.Segment(255, 1023), new Scope.Segment(3, 0));
        List<ReplicaClock> known =
                List.of(new ReplicaClock(3, 300, 0, 0, clock), new ReplicaClock(255, 300, 0, 0, other));
        List<SyncReply.Looked> looked = List.of(
                new SyncReply.Looked(3, -4, clock, true, false), new SyncReply.Looked(255, 5, other, false, true));
        ItemList items = listOf(1, -2);
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("sync-announced", new SyncMessage.Announced(CORRELATION, -3, 300));
        named.put("sync-unpushed", new SyncMessage.Unpushed(CORRELATION, List.of(3, 255)));
        named.put("sync-pulled", new SyncMessage.Pulled(CORRELATION));
        named.put("sync-describe-shared", describe(new Scope.Shared(new NodeId(0xB1)), 8));
        named.put("sync-describe-segments", describe(new Scope.Segments(List.of(0, 16_383)), 64));
        named.put("sync-describe-keys", describe(new Scope.Keys(segments), 0));
        named.put("sync-show-clocks", new SyncRequest.ShowClocks(CORRELATION, List.of(3, 255)));
        named.put("sync-send-missing", new SyncRequest.SendMissing(CORRELATION, known, 131_072));
        named.put("sync-send-objects", new SyncRequest.SendObjects(CORRELATION, segments, items, 1_024));
        named.put("sync-holdings-sketched", new SyncReply.HoldingsSketched(CORRELATION, Sketch.of(items.toArray(), 4)));
        named.put("sync-holdings-listed", new SyncReply.HoldingsListed(CORRELATION, items, 300));
        named.put(
                "sync-clocks-shown",
                new SyncReply.ClocksShown(
                        CORRELATION,
                        List.of(new ReplicaClock(3, 300, -4, 12, clock), new ReplicaClock(255, 300, 5, 0, other))));
        named.put("sync-missing-sent", new SyncReply.MissingSent(CORRELATION, objects, looked));
        named.put("sync-objects-sent", new SyncReply.ObjectsSent(CORRELATION, objects, false));
        named.put("sync-list-keys", new SyncRequest.ListKeys(CORRELATION, segments));
        named.put(
                "sync-keys-listed",
                new SyncReply.KeysListed(CORRELATION, List.of(new ListedKey(255, Key.of("user:{42}"), -5))));
        named.put("sync-inspect", new SyncRequest.Inspect(CORRELATION, 255, 1023, 1 << 20));
        named.put(
                "sync-inspected",
                new SyncReply.Inspected(
                        CORRELATION,
                        255,
                        1024,
                        300,
                        70_000,
                        List.of(
                                new Flaw(Flaw.Kind.INDEX_UNLIKE_TREE, 1023, null),
                                new Flaw(Flaw.Kind.OBJECT_UNREADABLE, 1023, Key.of("user:{42}")))));
        addShownKeys(named, object, other);
        var omissions = List.of(new SyncReply.Omission(0, other, -6));
        named.put(
                "link-send-deltas",
                new SyncRequest.SendDeltas(new SyncRequest.SendMissing(CORRELATION, known, 131_072)));
        named.put(
                "link-deltas-sent",
                new SyncReply.DeltasSent(
                        new SyncReply.MissingSent(
                                CORRELATION, objects, List.of(new SyncReply.Looked(255, 0, other, true, false))),
                        omissions));
        named.put(
                "link-page-offered",
                new SyncMessage.Offered(
                        List.of(3, 255), List.of(new ReplicaClock(255, 7, 0, 0, other)), (SyncReply.DeltasSent)
                                Objects.requireNonNull(named.get("link-deltas-sent"))));
        named.put("link-pull-ended", new SyncMessage.PullEnded(CORRELATION, List.of(3, 255)));
        var mark = new MoveMark(255, 0xD1, new Dot(new ActorId(new NodeId(0xA1), 0xA2), 300));
        named.put("link-ask-targets", new SyncMessage.AskTargets(CORRELATION, List.of(mark)));
        var held = new TargetState(TargetState.Arrival.MISSING, 1_500, true, List.of(mark));
        named.put("link-targets-shown", new SyncMessage.TargetsShown(CORRELATION, List.of(TargetState.PENDING, held)));
        named.put(
                "link-relayed",
                new Relayed(new NodeId(0xC1), new Envelope.Peer(new NodeId(0xB1), 0xB2, 0xB3), Value.of("body")));
        named.put("sync-declined", new SyncReply.Declined(CORRELATION, Refusal.BOOTSTRAPPING));
        return named;
    }

    private static void addShownKeys(Map<String, Message> named, StoredObject object, PartitionClock other) {
        named.put("sync-show-key", new SyncRequest.ShowKey(CORRELATION, 255, Key.of("user:{42}")));
        named.put(
                "sync-key-shown",
                new SyncReply.KeyShown(CORRELATION, object, new ReplicaClock(255, 300, 5, 200, other)));
        named.put("sync-show-keys", new SyncRequest.ShowKeys(CORRELATION, 255, List.of(Key.of("a"), Key.of("b")), 300));
        named.put(
                "sync-keys-shown",
                new SyncReply.KeysShown(
                        CORRELATION,
                        List.of(object, StoredObject.ABSENT),
                        List.of(new KeyedObject(255, Key.of("a"), object)),
                        true,
                        new ReplicaClock(255, 300, 5, 200, other)));
        named.put("sync-show-operations", new SyncRequest.ShowOperations(CORRELATION, List.of(3, 255)));
        var bounds = new OperationBounds(77, List.of(new OperationId(-5, 1L << 60)));
        named.put(
                "sync-operations-shown",
                new SyncReply.OperationsShown(CORRELATION, List.of(bounds, OperationBounds.NONE)));
        var large = new LargeObject(255, Key.of("a"), -7, 1 << 30, object.context());
        var rest = new SyncReply.ObjectsSent(
                CORRELATION, List.of(new KeyedObject(255, Key.of("a"), StoredObject.ABSENT)), false);
        named.put("sync-send-piece", new SyncRequest.SendPiece(CORRELATION, large, 300, 1 << 20));
        named.put("sync-in-pieces-first", new SyncReply.InPieces(CORRELATION, large, Value.EMPTY, rest));
        named.put("sync-in-pieces", new SyncReply.InPieces(CORRELATION, large, Value.of("piece"), null));
        named.put("sync-explain-key", new SyncRequest.ExplainKey(CORRELATION, 255, Key.of("user:{42}")));
        named.put(
                "sync-key-explained",
                new SyncReply.KeyExplained(
                        new SyncReply.KeyShown(CORRELATION, object, new ReplicaClock(255, 300, 5, 200, other)),
                        new Provenance(Provenance.Source.FETCHED, 1_700_000_000_000L)));
    }

    private static SyncRequest describe(Scope scope, int symbols) {
        return new SyncRequest.DescribeHoldings(CORRELATION, scope, symbols);
    }

    private static ItemList listOf(long... items) {
        ItemList list = new ItemList();
        for (long item : items) {
            list.add(item);
        }
        return list;
    }

    /// A random message of a random type.
    ///
    /// @param object creates random objects
    Message next(Supplier<StoredObject> object) {
        long correlation = random.nextLong();
        return switch (random.nextInt(35)) {
            case 0 -> new SyncMessage.Announced(correlation, random.nextLong(), random.nextLong());
            case 1 -> new SyncRequest.DescribeHoldings(correlation, scope(), random.nextInt(100));
            case 2 -> new SyncRequest.ShowClocks(correlation, partitions());
            case 3 -> new SyncRequest.SendMissing(correlation, known(), amount());
            case 4 -> new SyncRequest.SendObjects(correlation, segments(), items(), amount());
            case 5 -> new SyncReply.HoldingsSketched(correlation, Sketch.of(items().toArray(), 1 + random.nextInt(20)));
            case 6 -> new SyncReply.HoldingsListed(correlation, items(), random.nextLong());
            case 7 -> new SyncReply.ClocksShown(correlation, clocks());
            case 8 -> new SyncReply.MissingSent(correlation, objects(object), looked());
            case 9 -> new SyncReply.ObjectsSent(correlation, objects(object), random.nextBoolean());
            case 10 -> new SyncRequest.ListKeys(correlation, segments());
            case 11 -> new SyncReply.KeysListed(correlation, listedKeys());
            case 12 -> new SyncRequest.Inspect(correlation, partition(), random.nextInt(MerkleTree.SEGMENTS), amount());
            case 13 ->
                new SyncReply.Inspected(
                        correlation,
                        partition(),
                        random.nextInt(MerkleTree.SEGMENTS + 1),
                        amount(),
                        random.nextLong() >>> 1,
                        flaws());
            case 14 -> new SyncRequest.ShowKey(correlation, partition(), Key.of("key" + random.nextInt(100)));
            case 15 -> keyShown(correlation, object);
            case 16 -> new SyncMessage.Unpushed(correlation, partitions());
            case 17 -> new SyncMessage.Pulled(correlation);
            case 18 -> new SyncRequest.ExplainKey(correlation, partition(), Key.of("key" + random.nextInt(100)));
            case 19 -> new SyncReply.KeyExplained(keyShown(correlation, object), arrival());
            case 23 -> new SyncRequest.SendDeltas(new SyncRequest.SendMissing(correlation, known(), amount()));
            case 24 -> deltas(correlation, objects(object));
            case 25 -> new SyncMessage.PullEnded(correlation, partitions());
            case 27 -> new SyncMessage.Offered(partitions(), known(), deltas(correlation, objects(object)));
            case 28 -> new SyncMessage.AskTargets(correlation, marks());
            case 29 ->
                new SyncMessage.TargetsShown(
                        correlation,
                        List.of(
                                TargetState.PENDING,
                                new TargetState(TargetState.Arrival.ON_ALL, amount(), random.nextBoolean(), marks())));
            case 26 ->
                new Relayed(
                        new NodeId(random.nextLong()),
                        new Envelope.Peer(new NodeId(random.nextLong()), random.nextLong(), random.nextLong()),
                        Value.of("body" + amount()));
            case 20 ->
                new SyncRequest.ShowKeys(
                        correlation,
                        partition(),
                        listedKeys().stream().map(ListedKey::key).toList(),
                        amount());
            case 21 ->
                new SyncReply.KeysShown(
                        correlation,
                        List.of(object.get(), object.get()),
                        objects(object),
                        random.nextBoolean(),
                        keyShown(correlation, object).clock());
            case 30 -> new SyncRequest.ShowOperations(correlation, partitions());
            case 31 ->
                new SyncReply.OperationsShown(
                        correlation,
                        List.of(new OperationBounds(
                                random.nextLong(), List.of(new OperationId(random.nextLong(), random.nextLong())))));
            case 32 -> new SyncRequest.SendPiece(correlation, large(object.get()), random.nextInt(100), amount());
            case 33 -> new SyncReply.InPieces(correlation, large(object.get()), Value.of("piece" + amount()), null);
            default -> new SyncReply.Declined(correlation, refusal());
        };
    }

    private SyncReply.KeyShown keyShown(long correlation, Supplier<StoredObject> object) {
        return new SyncReply.KeyShown(
                correlation,
                random.nextBoolean() ? object.get() : null,
                new ReplicaClock(partition(), random.nextInt(400), random.nextLong(), random.nextInt(1000), clock()));
    }

    private @Nullable Provenance arrival() {
        List<Provenance.Source> ways = List.of(Provenance.Source.values());
        return random.nextBoolean()
                ? new Provenance(ways.get(random.nextInt(ways.size())), random.nextLong() >>> 1)
                : null;
    }

    private List<ListedKey> listedKeys() {
        return random.ints(random.nextInt(5))
                .mapToObj(number -> new ListedKey(partition(), Key.of("key" + number), random.nextLong()))
                .toList();
    }

    private List<Flaw> flaws() {
        List<Flaw.Kind> kinds =
                Stream.of(Flaw.Kind.values()).filter(Flaw.Kind::isDamage).toList();
        return random.ints(random.nextInt(5))
                .mapToObj(number -> new Flaw(
                        kinds.get(random.nextInt(kinds.size())),
                        random.nextInt(MerkleTree.SEGMENTS),
                        random.nextBoolean() ? Key.of("key" + number) : null))
                .toList();
    }

    private Refusal refusal() {
        List<Refusal> all = List.of(Refusal.values());
        return all.get(random.nextInt(all.size()));
    }

    private Scope scope() {
        return switch (random.nextInt(3)) {
            case 0 -> new Scope.Shared(new NodeId(random.nextLong()));
            case 1 -> new Scope.Segments(partitions());
            default -> new Scope.Keys(segments());
        };
    }

    private int amount() {
        return random.nextInt(1 << random.nextInt(31));
    }

    private int partition() {
        return random.nextInt(16_384);
    }

    private List<Integer> partitions() {
        return random.ints(random.nextInt(5), 0, 16_384).boxed().toList();
    }

    private List<Scope.Segment> segments() {
        List<Scope.Segment> segments = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            segments.add(new Scope.Segment(partition(), random.nextInt(MerkleTree.SEGMENTS)));
        }
        return segments;
    }

    private ItemList items() {
        return listOf(random.longs(random.nextInt(6)).toArray());
    }

    private PartitionClock clock() {
        PartitionClock clock = new PartitionClock();
        for (int i = random.nextInt(5); i > 0; i--) {
            long from = 1L + random.nextInt(500);
            clock.addRange(ACTORS.get(random.nextInt(ACTORS.size())), from, from + random.nextInt(300));
        }
        return clock;
    }

    private List<ReplicaClock> clocks() {
        List<ReplicaClock> clocks = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            clocks.add(new ReplicaClock(
                    partition(), random.nextInt(400), random.nextLong(), random.nextInt(1000), clock()));
        }
        return clocks;
    }

    private List<ReplicaClock> known() {
        return clocks().stream()
                .map(clock -> new ReplicaClock(clock.partition(), clock.epoch(), 0, 0, clock.clock()))
                .toList();
    }

    private SyncReply.DeltasSent deltas(long correlation, List<KeyedObject> objects) {
        List<SyncReply.Looked> lookups = looked().stream()
                .map(looked -> new SyncReply.Looked(looked.partition(), 0, looked.dots(), looked.complete(), false))
                .toList();
        return new SyncReply.DeltasSent(
                new SyncReply.MissingSent(correlation, objects, lookups),
                objects.isEmpty()
                        ? List.of()
                        : List.of(new SyncReply.Omission(objects.size() - 1, clock(), random.nextLong())));
    }

    private List<SyncReply.Looked> looked() {
        return clocks().stream()
                .map(clock -> new SyncReply.Looked(
                        clock.partition(), clock.root(), clock.clock(), random.nextBoolean(), random.nextBoolean()))
                .toList();
    }

    private List<KeyedObject> objects(Supplier<StoredObject> object) {
        List<KeyedObject> objects = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            objects.add(new KeyedObject(partition(), Key.of("key" + random.nextInt(100)), object.get()));
        }
        return objects;
    }

    private List<MoveMark> marks() {
        var writer = new ActorId(new NodeId(random.nextLong()), random.nextLong());
        return partitions().stream()
                .map(partition ->
                        new MoveMark(partition, random.nextLong(), new Dot(writer, 1 + random.nextInt(1_000))))
                .toList();
    }

    private LargeObject large(StoredObject object) {
        return new LargeObject(
                partition(), Key.of("large"), random.nextLong(), 100 + random.nextInt(1 << 30), object.context());
    }
}
