package io.murmur.transport.wire;

import io.murmur.access.exchange.UserSamples;
import io.murmur.bytes.ByteSlice;
import io.murmur.cluster.gossip.message.GossipSamples;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.EncodedMerge;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.StopReason;
import io.murmur.machine.transfer.message.TransferId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Random messages of every kind.
final class RandomMessages {

    private final Random random;
    private final List<Supplier<Message>> kinds;

    RandomMessages(long seed) {
        this.random = new Random(seed);
        RandomGreetings greetings = new RandomGreetings(random);
        SyncSamples exchanges = new SyncSamples(random);
        this.kinds = List.of(
                () -> new ReplicaRequest.Recall(routing(), key(), operationId()),
                () -> new ReplicaRequest.Merge(routing(), key(), object(), dots()),
                this::change,
                this::fillVoid,
                () -> new ReplicaRequest.Inherit(
                        routing(), new OperationBounds(random.nextLong(), List.of(operationId())), amount(), false),
                () -> new ReplicaRequest.Read(routing(), key(), amount()),
                () -> new ReplicaRequest.ReadAfter(routing(), key(), amount(), context()),
                () -> new ReplicaReply.HeldBehind(number(), object()),
                () -> new ReplicaRequest.ListRows(routing(), number(), amount(), number(), database()),
                () -> new ReplicaReply.RowsListed(number(), rows(), number(), random.nextBoolean()),
                () -> new ReplicaRequest.Count(routing()),
                () -> new ReplicaRequest.ReadClock(routing()),
                () -> new ReplicaReply.NeedsTime(number()),
                () -> new RunRequest.Merges(List.of(EncodedMerge.of(routing(), key(), object(), dots()))),
                () -> new RunRequest.Comparisons(List.of(
                        new ReplicaRequest.Compare(routing(), key(), amount(), number()),
                        new ReplicaRequest.ReadElement(
                                routing(), key(), new Element(collection(), value()), number()))),
                () -> new ReplicaReply.OfRun(
                        List.of(new ReplicaReply.Stored(number()), new ReplicaReply.Stored(number()))),
                () -> new ReplicaReply.ClockHeld(number(), new PartitionClock()),
                () -> new ReplicaReply.Recalled(number(), one(ReplicaReply.Memory.values()), object()),
                () -> new ReplicaReply.Stored(
                        number(), random.nextBoolean() ? object() : StoredObject.of(context(), List.of())),
                () -> new ReplicaReply.Held(number(), object()),
                () -> new ReplicaReply.HeldDigest(number(), new ObjectDigest(number(), number())),
                () -> new ReplicaReply.Counted(number(), counts()),
                () -> new ReplicaReply.PurgeVoted(number(), random.nextBoolean(), random.nextLong()),
                () -> new ReplicaRequest.PurgeBatchVote(
                        routing(), List.of(new DeletedKey(key(), random.nextLong()), new DeletedKey(key(), 0))),
                () -> new ReplicaRequest.FallbackVote(
                        routing(), List.of(new DeletedKey(key(), 0)), new PartitionClock()),
                () -> new ReplicaRequest.PurgeBatch(routing(), List.of(new DeletedKey(key(), random.nextLong()))),
                () -> new ReplicaReply.PurgeBatchVoted(
                        number(), List.of(ReplicaReply.KeyVote.values()), random.nextLong()),
                () -> new ReplicaRequest.PurgeVote(routing(), key(), random.nextLong()),
                this::voteVoid,
                () -> List.copyOf(RowSamples.of(routing(), key()).values()).get(random.nextInt(6)),
                () -> new ReplicaRequest.Purge(routing(), key(), random.nextLong()),
                () -> new ReplicaReply.StaleEpoch(number(), partition(), number()),
                () -> new ReplicaReply.Refused(number(), one(Refusal.values())),
                () -> new PeerMessage.Forward(
                        number(),
                        new PeerMessage.Serial(number(), amount()),
                        operation(),
                        amount(),
                        random.nextBoolean()),
                () -> new PeerMessage.Forwarded(number(), outcome()),
                () -> new PeerMessage.Forwarded(number(), outcome(), path(), true, 0),
                this::offered,
                () -> new ChunkMessage.Granted(transfer(), amount(), number(), amount()),
                () -> new ChunkMessage.Sent(transfer(), amount(), ByteSlice.ofOwned(value().bytes())),
                () -> new ChunkMessage.Stopped(transfer(), one(StopReason.values())),
                () -> exchanges.next(this::object),
                () -> GossipSamples.next(random),
                () -> UserSamples.next(random),
                () -> greetings.next());
    }

    Message next() {
        return kinds.get(random.nextInt(kinds.size())).get();
    }

    List<FramedMessage> batch(int sizeMax) {
        List<FramedMessage> batch = new ArrayList<>();
        int size = 1 + random.nextInt(sizeMax);
        for (int i = 0; i < size; i++) {
            batch.add(new FramedMessage(next(), timing()));
        }
        return batch;
    }

    Timing timing() {
        return new Timing(amount(), amount(), random.nextBoolean() ? Timing.UNLIMITED : amount());
    }

    Value value(int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return Value.ofOwned(value);
    }

    private long lifetime() {
        return switch (random.nextInt(6)) {
            case 0 -> Lifetime.KEPT;
            case 1 -> Lifetime.ENDLESS;
            case 2 -> 1 + random.nextInt(1 << 20);
            default -> Lifetime.PLAIN;
        };
    }

    private Sibling sibling(Dot dot) {
        Value value = maybe(this::value);
        Expiry expiry = random.nextInt(3) > 0
                ? null
                : value == null
                        ? new Expiry(
                                number(),
                                number(),
                                context(),
                                maybe(() -> new Expiry.View(
                                        number(), number(), random.nextBoolean() ? List.of() : List.of(dot()))))
                        : Expiry.at(number());
        if (random.nextInt(4) == 0) {
            Expiry partExpiry = random.nextBoolean() ? null : Expiry.at(number());
            return new Sibling(
                    dot,
                    number(),
                    operationId(),
                    null,
                    partExpiry,
                    new Amount(random.nextLong(), dot.counter(), number(), maybe(this::fraction)));
        }
        if (random.nextInt(4) == 0) {
            return element(dot);
        }
        if (random.nextInt(8) == 0) {
            return new Sibling(
                    dot,
                    number(),
                    operationId(),
                    null,
                    null,
                    new FieldLifetime(value(), number(), number(), context()));
        }
        if (random.nextInt(8) == 0) {
            Expiry partExpiry = random.nextBoolean() ? null : Expiry.at(number());
            return new Sibling(dot, number(), operationId(), null, partExpiry, new HyperLogLogAddition(registers()));
        }
        return new Sibling(dot, number(), operationId(), value, expiry);
    }

    private Sibling element(Dot dot) {
        KeyType type = collection();
        Value name = maybe(this::value);
        Value value = name == null || type == KeyType.SET ? null : value();
        Expiry partExpiry = name == null || random.nextBoolean() ? null : Expiry.at(number());
        if (value != null && random.nextInt(3) == 0) {
            var added = new CountedElement(
                    new Element(type, name),
                    new Amount(random.nextLong(), dot.counter(), number(), maybe(this::fraction)),
                    random.nextBoolean() ? Expiry.NEVER : number());
            return new Sibling(dot, number(), operationId(), null, partExpiry, added);
        }
        return new Sibling(dot, number(), operationId(), value, partExpiry, new Element(type, name));
    }

    private BigDecimal fraction() {
        return BigDecimal.valueOf(number(), random.nextInt(-20, 40));
    }

    private KeyType collection() {
        return List.of(KeyType.SET, KeyType.HASH, KeyType.SORTED_SET).get(random.nextInt(3));
    }

    private List<Value> names() {
        TreeSet<Value> names = new TreeSet<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            names.add(value());
        }
        return List.copyOf(names);
    }

    private Mutation elements() {
        KeyType type = collection();
        List<Value> names = names().isEmpty() ? List.of(value()) : List.of(Value.of("other"), value());
        if (type != KeyType.SET && random.nextInt(3) == 0) {
            return new AddToElement(type, value(), random.nextLong());
        }
        if (random.nextInt(4) == 0) {
            TreeMap<Value, Value> entries = new TreeMap<>();
            names.forEach(name -> entries.put(name, value()));
            Content collection = random.nextBoolean()
                    ? new Content.Elements(type, entries)
                    : new Content.ExpiringHash(entries, Map.of(names.getLast(), number()));
            return new WriteContent(
                    random.nextBoolean() ? new Content.Text(value()) : collection, random.nextLong(Lifetime.KEPT, 3));
        }
        return random.nextBoolean()
                ? new RemoveElements(type, names)
                : new PutElements(
                        type,
                        names.stream()
                                .map(name -> new PutElements.Entry(name, type == KeyType.SET ? null : value()))
                                .toList(),
                        random.nextBoolean() ? Lifetime.KEPT : random.nextLong(1, Long.MAX_VALUE));
    }

    StoredObject object() {
        int size = random.nextInt(5);
        TreeSet<Dot> dots = new TreeSet<>();
        while (dots.size() < size) {
            dots.add(dot());
        }
        VersionVector context = context();
        List<Sibling> siblings = new ArrayList<>();
        for (Dot dot : dots) {
            context = context.with(dot);
            siblings.add(sibling(dot));
        }
        Totals superseded = random.nextInt(4) == 0 ? totals(List.copyOf(dots)) : Totals.EMPTY;
        return StoredObject.of(context, siblings, superseded);
    }

    private ChunkMessage.Offered offered() {
        int remaining = random.nextBoolean() ? ChunkMessage.Offered.UNLIMITED : amount();
        int pieceBytes = Math.max(ChunkMessage.Offered.PIECE_BYTES_MIN, amount());
        return new ChunkMessage.Offered(
                transfer(), number(), Math.max(1, amount()), pieceBytes, random.nextInt(), remaining);
    }

    private TransferId transfer() {
        return new TransferId(number(), number());
    }

    private ReplicaRequest.VoidVote voteVoid() {
        ReplicaRequest.FillVoid range = fillVoid();
        return new ReplicaRequest.VoidVote(range.routing(), range.actor(), range.from(), range.to());
    }

    private ReplicaRequest.FillVoid fillVoid() {
        long from = counter();
        return new ReplicaRequest.FillVoid(routing(), actor(), from, Math.max(from, counter()));
    }

    private ClientOperation operation() {
        return switch (random.nextInt(6)) {
            case 0 -> {
                var get = new ClientOperation.Get(key(), amount());
                yield random.nextBoolean() ? get : new ClientOperation.InSession(get, context());
            }
            case 1 -> put();
            case 2 -> new ClientOperation.List(partition(), number(), amount(), database());
            case 3 -> new ClientOperation.Confirm(partition(), context(), amount(), amount());
            case 4 ->
                random.nextBoolean()
                        ? new ClientOperation.Query(List.of(key()), value(), amount())
                        : new ClientOperation.Execute(
                                List.of(Key.of("{tag}" + number()), Key.of("{tag}"))
                                        .subList(0, 1 + random.nextInt(2)),
                                value(),
                                operationId());
            default -> new ClientOperation.Count(partition());
        };
    }

    private ClientOperation put() {
        Mutation part = random.nextBoolean() ? addition() : random.nextInt(3) == 0 ? union() : elements();
        return random.nextInt(4) == 0
                ? new ClientOperation.Put(key(), part, maybe(this::past), operationId(), AttemptCount.ONLY, amount())
                : new ClientOperation.Put(
                        key(), mutation(), maybe(this::past), operationId(), one(AttemptCount.values()), amount());
    }

    private Mutation mutation() {
        Value value = maybe(this::value);
        long lifetime = lifetime();
        return Mutation.of(value, value == null && lifetime == Lifetime.KEPT ? Lifetime.ENDLESS : lifetime);
    }

    private Mutation addition() {
        return new CounterAdd(random.nextLong());
    }

    private Mutation union() {
        return new HyperLogLogAdd(registers());
    }

    private HyperLogLog registers() {
        int count = random.nextInt(8) == 0 ? 9_000 : random.nextInt(5);
        List<byte[]> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            elements.add(Long.toString(random.nextLong()).getBytes(StandardCharsets.UTF_8));
        }
        return HyperLogLog.ofElements(elements);
    }

    private CausalPast past() {
        List<Dot> dots = dots();
        VersionVector context = context();
        for (Dot dot : dots) {
            context = context.with(dot);
        }
        return new CausalPast(context, totals(dots));
    }

    private Totals totals(List<Dot> dots) {
        Totals totals = Totals.EMPTY;
        for (Dot dot : dots) {
            totals = totals.with(new Totals.Entry(dot, random.nextLong(), random.nextInt(4) == 0 ? fraction() : null));
        }
        if (!dots.isEmpty() && random.nextBoolean()) {
            Element element = new Element(collection(), value());
            var entry = new ElementTotals.Entry(
                    element, dots.getFirst(), random.nextLong(), dots.getLast(), maybe(this::fraction));
            return new Totals(random.nextBoolean() ? List.of() : totals.entries(), new ElementTotals(List.of(entry)));
        }
        return totals;
    }

    private Outcome outcome() {
        return switch (random.nextInt(6)) {
            case 0 -> new Outcome.Read(object());
            case 1 -> new Outcome.Written(past(), random.nextBoolean(), random.nextInt(3) - 1);
            case 2 -> new Outcome.Listed(keys(), number(), random.nextBoolean());
            case 3 -> new Outcome.Counted(counts());
            case 4 -> new Outcome.Executed(value(), context(), random.nextBoolean());
            default -> new Outcome.Failed(one(Failure.values()));
        };
    }

    private Routing routing() {
        return new Routing(number(), partition(), number());
    }

    private List<Span> path() {
        List<Span> path = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            path.add(new Span(one(Stage.values()), new NodeId(random.nextLong()), number()));
        }
        return path;
    }

    private int partition() {
        return random.nextInt(16_384);
    }

    private List<ListedRow> rows() {
        return keys().stream()
                .map(key -> new ListedRow(key, number(), one(ListedRow.Visibility.values())))
                .toList();
    }

    private List<Key> keys() {
        List<Key> keys = new ArrayList<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            keys.add(key());
        }
        return keys;
    }

    private Key key() {
        byte[] key = new byte[random.nextInt(40)];
        random.nextBytes(key);
        return Key.ofOwned(key);
    }

    private Value value() {
        return value(random.nextInt(4) == 0 ? 0 : random.nextInt(400));
    }

    private Message change() {
        StoredObject object = object();
        return new ReplicaRequest.MergeChange(routing(), key(), object.context(), object, dots());
    }

    private VersionVector context() {
        VersionVector context = VersionVector.EMPTY;
        for (int i = random.nextInt(5); i > 0; i--) {
            context = context.with(dot());
        }
        return context;
    }

    private List<Dot> dots() {
        List<Dot> dots = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            dots.add(dot());
        }
        return dots;
    }

    private Dot dot() {
        return new Dot(actor(), counter());
    }

    private ActorId actor() {
        return new ActorId(new NodeId(number()), number());
    }

    private OperationId operationId() {
        return new OperationId(number(), number());
    }

    private long counter() {
        return Math.max(1, number() >>> (1 + random.nextInt(62)));
    }

    private int amount() {
        return random.nextInt() >>> (1 + random.nextInt(30));
    }

    private long number() {
        return random.nextInt(8) == 0 ? random.nextInt(3) - 1 : random.nextLong();
    }

    private <T> T one(T[] constants) {
        return constants[random.nextInt(constants.length)];
    }

    private <T> @Nullable T maybe(Supplier<T> some) {
        return random.nextBoolean() ? some.get() : null;
    }

    private int database() {
        return random.nextInt(Key.DATABASES);
    }

    private KeyCounts counts() {
        long[] counts = new long[1 + database()];
        for (int database = 0; database < counts.length; database++) {
            counts[database] = number();
        }
        return KeyCounts.of(counts);
    }
}
