package io.murmur.transport.wire;

import io.murmur.access.exchange.UserSamples;
import io.murmur.bytes.ByteSlice;
import io.murmur.cluster.gossip.message.GossipSamples;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.EncodedMerge;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.ElementTotals;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ListNames;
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
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The messages of the golden frames, by the names of their files. Never change a sample: add a new one for a
/// new message.
final class GoldenSamples {

    static final Path FOLDER = Path.of("src/test/resources/golden/wire");

    private static final int LINE_DIGITS = 64;
    private static final List<String> BATCH =
            List.of("merge", "read", "stored", "refused-overloaded", "forward-put", "forwarded-written");
    private static final long CORRELATION = 0x0123_4567_89AB_CDE0L;
    private static final Routing ROUTING = new Routing(CORRELATION, 255, 300);
    private static final Key KEY = Key.of("user:{42}");
    private static final OperationId OPERATION = new OperationId(0x0A0B0C0DL, 0x1E1F2021L);
    private static final Dot FIRST = new Dot(new ActorId(new NodeId(0x11), 0x12), 7);
    private static final Dot SECOND = new Dot(new ActorId(new NodeId(0x21), 0x22), 1_000);
    private static final VersionVector CONTEXT = VersionVector.of(FIRST).with(SECOND);
    private static final StoredObject WRITTEN = StoredObject.of(
            CONTEXT,
            List.of(
                    new Sibling(FIRST, 0x018F_0000_0000_0001L, OPERATION, Value.of("hello")),
                    new Sibling(SECOND, 0x018F_0000_0000_0002L, new OperationId(1, 2), null)));

    private static final StoredObject ENDING = StoredObject.of(
            CONTEXT,
            List.of(
                    new Sibling(
                            FIRST, 0x018F_0000_0000_0001L, OPERATION, Value.of("hello"), Expiry.at(1_700_000_000_000L)),
                    new Sibling(
                            SECOND,
                            0x018F_0000_0000_0002L,
                            new OperationId(1, 2),
                            null,
                            new Expiry(Expiry.NEVER, 1_600_000_000_000L, VersionVector.of(FIRST)))));

    /// An object with increments, and the superseded total of another actor.
    private static final Totals SUPERSEDED = Totals.EMPTY.with(new Totals.Entry(SECOND, -3));

    private static final StoredObject COUNTED = StoredObject.of(
            CONTEXT,
            List.of(
                    new Sibling(
                            FIRST,
                            0x018F_0000_0000_0001L,
                            OPERATION,
                            null,
                            null,
                            new Amount(-40, 5, 1_600_000_000_000L)),
                    new Sibling(
                            SECOND,
                            0x018F_0000_0000_0002L,
                            new OperationId(1, 2),
                            null,
                            Expiry.at(1_700_000_000_000L),
                            new Amount(300, 900, 1_500_000_000_000L))),
            SUPERSEDED);

    private GoldenSamples() {}

    static Map<String, List<FramedMessage>> all() {
        Map<String, List<FramedMessage>> samples = new LinkedHashMap<>();
        requests().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        replies().forEach((name, message) -> samples.put(name, List.of(answered(message))));
        dialogues().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        counters().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        collections().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        executions().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        hyperLogLogs().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        chunks().forEach((name, message) -> samples.put(name, List.of(answered(message))));
        SyncSamples.golden().forEach((name, message) -> samples.put(name, List.of(answered(message))));
        GossipSamples.golden().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        UserSamples.golden().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        CapacitySamples.golden().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        LoadSamples.golden().forEach((name, message) -> samples.put(name, List.of(asked(message))));
        GoldenGreetings.all().forEach((name, message) -> samples.put(name, List.of(answered(message))));
        List<FramedMessage> batch = new ArrayList<>();
        for (String name : BATCH) {
            batch.addAll(samples.getOrDefault(name, List.of()));
        }
        samples.put("batch", batch);
        return samples;
    }

    private static FramedMessage asked(Message message) {
        return new FramedMessage(message, new Timing(150, 12, 2_000));
    }

    private static FramedMessage answered(Message message) {
        return new FramedMessage(message, new Timing(90_000, 0, Timing.UNLIMITED));
    }

    private static Map<String, Message> requests() {
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("partitions", new ShardFrame(Value.of("for the shard")));
        named.put(
                "broker", new BrokerFrame(7, 2, 300, Value.of("a segment"), true, new BrokerFrame.Receipt(9, 1, 4, 5)));
        named.put("recall", new ReplicaRequest.Recall(ROUTING, KEY, OPERATION));
        named.put("merge", new ReplicaRequest.Merge(ROUTING, KEY, WRITTEN, List.of(FIRST, SECOND)));
        named.put("merge-absent", new ReplicaRequest.Merge(ROUTING, KEY, StoredObject.ABSENT, List.of()));
        named.put("merge-ending", new ReplicaRequest.Merge(ROUTING, KEY, ENDING, List.of(FIRST, SECOND)));
        named.put("vouch", new ReplicaRequest.PurgeVote(ROUTING, KEY, -77));
        named.put("purge", new ReplicaRequest.Purge(ROUTING, KEY, -77));
        named.put("vouched", new ReplicaReply.PurgeVoted(CORRELATION, true, 0x1234));
        List<DeletedKey> deleted = List.of(new DeletedKey(KEY, -77), new DeletedKey(Key.of("other"), 5));
        named.put("purge-batch-vote", new ReplicaRequest.PurgeBatchVote(ROUTING, deleted));
        named.put("purge-batch", new ReplicaRequest.PurgeBatch(ROUTING, deleted));
        named.put(
                "purge-batch-voted",
                new ReplicaReply.PurgeBatchVoted(CORRELATION, List.of(ReplicaReply.KeyVote.values()), 0x1234));
        named.put("fill-void", new ReplicaRequest.FillVoid(ROUTING, FIRST.actor(), 8, 10_000));
        named.put("vouch-void", new ReplicaRequest.VoidVote(ROUTING, FIRST.actor(), 8, PartitionClock.LAST_COUNTER));
        named.put("read", new ReplicaRequest.Read(ROUTING, KEY, 1_024));
        named.put("read-after", new ReplicaRequest.ReadAfter(ROUTING, KEY, 1_024, CONTEXT));
        named.put("list-rows", new ReplicaRequest.ListRows(ROUTING, -5, 100, 1_700_000_000_000L, 0));
        named.put("count", new ReplicaRequest.Count(ROUTING));
        named.put(
                "run-merges",
                new RunRequest.Merges(List.of(EncodedMerge.of(ROUTING, KEY, WRITTEN, List.of(FIRST, SECOND)))));
        var field = new Element(KeyType.HASH, Value.of("field"));
        named.put(
                "run-comparisons",
                new RunRequest.Comparisons(List.of(
                        new ReplicaRequest.Compare(ROUTING, KEY, 1_024, -77),
                        new ReplicaRequest.ReadElement(ROUTING, KEY, field, 5))));
        named.put(
                "run-acknowledged",
                new ReplicaReply.OfRun(List.of(new ReplicaReply.Stored(CORRELATION), new ReplicaReply.Stored(16))));
        named.put("read-clock", new ReplicaRequest.ReadClock(ROUTING));
        var held = new PartitionClock();
        held.addRange(CONTEXT.actorAt(0), 3, 9);
        named.put("clock-held", new ReplicaReply.ClockHeld(CORRELATION, held));
        named.put(
                "inherit", new ReplicaRequest.Inherit(ROUTING, new OperationBounds(77, List.of(OPERATION)), 4, false));
        named.put("fallback-vote", new ReplicaRequest.FallbackVote(ROUTING, deleted, held));
        named.put("needs-time", new ReplicaReply.NeedsTime(CORRELATION));
        return named;
    }

    private static Map<String, Message> replies() {
        Map<String, Message> named = new LinkedHashMap<>();
        for (ReplicaReply.Memory memory : ReplicaReply.Memory.values()) {
            named.put("recalled-" + nameOf(memory), new ReplicaReply.Recalled(CORRELATION, memory, WRITTEN));
        }
        named.put("stored", new ReplicaReply.Stored(CORRELATION));
        named.put("stored-beyond", new ReplicaReply.Stored(CORRELATION, StoredObject.of(CONTEXT, List.of())));
        named.put("held", new ReplicaReply.Held(CORRELATION, WRITTEN));
        named.put("held-behind", new ReplicaReply.HeldBehind(CORRELATION, WRITTEN));
        named.put("held-digest", new ReplicaReply.HeldDigest(CORRELATION, new ObjectDigest(-2, 3)));
        named.put(
                "rows-listed",
                new ReplicaReply.RowsListed(
                        CORRELATION,
                        List.of(
                                new ListedRow(KEY, -2, Visibility.LIVING),
                                new ListedRow(Key.of(""), 3, Visibility.ENDED),
                                new ListedRow(Key.of("gone"), 4, Visibility.NOTHING)),
                        77,
                        false));
        named.put("counted", new ReplicaReply.Counted(CORRELATION, KeyCounts.of(1_000_000)));
        named.put("stale-epoch", new ReplicaReply.StaleEpoch(CORRELATION, 16_383, 301));
        for (Refusal refusal : Refusal.values()) {
            named.put("refused-" + nameOf(refusal), new ReplicaReply.Refused(CORRELATION, refusal));
        }
        return named;
    }

    private static Map<String, Message> dialogues() {
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("forward-get", forward(new ClientOperation.Get(KEY, 2)));
        named.put(
                "forward-put",
                forward(new ClientOperation.Put(
                        KEY,
                        Mutation.set(Value.of("hello")),
                        CausalPast.of(CONTEXT),
                        OPERATION,
                        AttemptCount.AGAIN,
                        3)));
        named.put(
                "forward-delete",
                forward(new ClientOperation.Put(KEY, new Mutation.Delete(), null, OPERATION, AttemptCount.FIRST, 0)));
        named.put(
                "forward-ending",
                forward(new ClientOperation.Put(
                        KEY,
                        new Mutation.Set(Value.of("hello"), Lifetime.KEPT),
                        null,
                        OPERATION,
                        AttemptCount.ONLY,
                        0)));
        named.put(
                "forward-once",
                forward(new ClientOperation.Put(KEY, new Mutation.Delete(), null, OPERATION, AttemptCount.ONLY, 0)));
        named.put(
                "forward-detailed",
                new PeerMessage.Forward(
                        CORRELATION, new PeerMessage.Serial(0x57, 300), new ClientOperation.Get(KEY, 0), 2_000, true));
        named.put(
                "forward-in-session", forward(new ClientOperation.InSession(new ClientOperation.Get(KEY, 2), CONTEXT)));
        named.put("forward-list", forward(new ClientOperation.List(17, -1, 10, 0)));
        named.put("forward-count", forward(new ClientOperation.Count(17)));
        named.put("forward-confirm", forward(new ClientOperation.Confirm(17, CONTEXT, 3, 500)));
        named.put("forwarded-read", forwarded(new Outcome.Read(WRITTEN)));
        named.put("forwarded-written", forwarded(new Outcome.Written(CausalPast.of(CONTEXT), true)));
        named.put(
                "forwarded-detailed",
                new PeerMessage.Forwarded(
                        CORRELATION,
                        new Outcome.Counted(12),
                        Stream.of(Stage.values())
                                // Commands of Raft and Paxos groups are not forwarded in this way.
                                .filter(stage -> stage != Stage.MAJORITY && stage.compareTo(Stage.READ) < 0)
                                .map(stage -> new Span(stage, new NodeId(0xA1), 300L))
                                .toList(),
                        true,
                        0));
        named.put("forwarded-listed", forwarded(new Outcome.Listed(List.of(KEY), 5, false)));
        named.put("forwarded-counted", forwarded(new Outcome.Counted(12)));
        for (Failure failure : Failure.values()) {
            named.put("forwarded-failed-" + nameOf(failure), forwarded(new Outcome.Failed(failure)));
        }
        return named;
    }

    private static Map<String, Message> counters() {
        CausalPast past = new CausalPast(CONTEXT, SUPERSEDED);
        Mutation value = Mutation.set(Value.of("12"));
        Mutation plain = new CounterAdd(1);
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("merge-counter", new ReplicaRequest.Merge(ROUTING, KEY, COUNTED, List.of(FIRST)));
        named.put("stored-beyond-counter", new ReplicaReply.Stored(CORRELATION, COUNTED));
        named.put("forward-add", forward(new ClientOperation.Put(KEY, plain, null, OPERATION, AttemptCount.ONLY, 0)));
        named.put(
                "forward-over-counter",
                forward(new ClientOperation.Put(KEY, value, past, OPERATION, AttemptCount.FIRST, 0)));
        named.put("forwarded-added", forwarded(new Outcome.Written(past, true, -12)));
        return named;
    }

    private static Map<String, Message> collections() {
        Value name = Value.of("name");
        Value value = Value.of("value");
        var put = new PutElements(KeyType.HASH, List.of(new PutElements.Entry(name, value)));
        var members = new PutElements(
                KeyType.SET, List.of(new PutElements.Entry(name, null), new PutElements.Entry(value, null)));
        var removal = new RemoveElements(KeyType.SORTED_SET, List.of(name));
        StoredObject collection = StoredObject.of(
                VersionVector.of(FIRST).with(SECOND),
                List.of(
                        new Sibling(FIRST, 7, OPERATION, value, Expiry.at(9), new Element(KeyType.HASH, name)),
                        new Sibling(SECOND, 8, OPERATION, null, null, new Element(KeyType.SET, null))));
        Map<String, Message> named = new LinkedHashMap<>();
        named.put(
                "merge-change",
                new ReplicaRequest.MergeChange(
                        ROUTING, KEY, VersionVector.of(FIRST), collection, List.of(SECOND, FIRST)));
        named.put("merge-collection", new ReplicaRequest.Merge(ROUTING, KEY, collection, List.of(FIRST)));
        Element counted = new Element(KeyType.HASH, name);
        StoredObject field = StoredObject.of(
                VersionVector.of(FIRST).with(SECOND),
                List.of(new Sibling(
                        FIRST, 7, OPERATION, null, Expiry.at(9), new CountedElement(counted, new Amount(-3, 2, 5)))),
                new Totals(List.of(), new ElementTotals(List.of(new ElementTotals.Entry(counted, FIRST, 4, SECOND)))));
        named.put("merge-counted-field", new ReplicaRequest.Merge(ROUTING, KEY, field, List.of(FIRST)));
        var add = new AddToElement(KeyType.HASH, name, -3);
        named.put(
                "forward-members",
                forward(new ClientOperation.Put(KEY, members, null, OPERATION, AttemptCount.ONLY, 0)));
        named.put(
                "forward-add-to-field",
                forward(new ClientOperation.Put(KEY, add, null, OPERATION, AttemptCount.ONLY, 0)));
        named.put(
                "forward-put-fields",
                forward(new ClientOperation.Put(KEY, put, null, OPERATION, AttemptCount.ONLY, 0)));
        named.put(
                "forward-remove",
                forward(new ClientOperation.Put(KEY, removal, null, OPERATION, AttemptCount.ONLY, 2)));
        return named;
    }

    /// The messages and parts of objects that begin with feature level 16.
    private static Map<String, Message> executions() {
        Value name = Value.of("name");
        Element field = new Element(KeyType.HASH, name);
        Amount amount = new Amount(3, 2, 5, new BigDecimal("-1.25"));
        Totals totals = new Totals(
                List.of(new Totals.Entry(FIRST, 1, new BigDecimal("1E+3")), new Totals.Entry(SECOND, 2)),
                new ElementTotals(List.of(new ElementTotals.Entry(field, FIRST, 4, SECOND, new BigDecimal("0.5")))));
        StoredObject counter =
                StoredObject.of(CONTEXT, List.of(new Sibling(FIRST, 7, OPERATION, null, Expiry.at(9), amount)), totals);
        StoredObject hash = StoredObject.of(
                CONTEXT,
                List.of(
                        new Sibling(FIRST, 7, OPERATION, null, null, new CountedElement(field, amount, 11)),
                        new Sibling(
                                SECOND,
                                8,
                                OPERATION,
                                null,
                                null,
                                new FieldLifetime(name, 12, 10, VersionVector.of(FIRST)))));
        var fields = new TreeMap<>(Map.of(name, Value.of("value"), Value.of("other"), Value.EMPTY));
        var write = new WriteContent(new Content.ExpiringHash(fields, Map.of(name, 12L)), Lifetime.PLAIN);
        Map<String, Message> named = new LinkedHashMap<>();
        var item = new Sibling(
                FIRST, 7, OPERATION, name, null, new Element(KeyType.LIST, ListNames.ofPush(-7, FIRST, true)));
        named.put(
                "merge-list",
                new ReplicaRequest.Merge(ROUTING, KEY, StoredObject.of(CONTEXT, List.of(item)), List.of(FIRST)));
        var copy = new WriteContent(new Content.Items(List.of(name, name)), Lifetime.PLAIN);
        named.put(
                "forward-copied-list",
                forward(new ClientOperation.Put(KEY, copy, null, OPERATION, AttemptCount.ONLY, 0)));
        named.put("merge-fraction", new ReplicaRequest.Merge(ROUTING, KEY, counter, List.of(FIRST)));
        named.put("merge-field-lifetime", new ReplicaRequest.Merge(ROUTING, KEY, hash, List.of(SECOND)));
        named.put(
                "forward-expiring-hash",
                forward(new ClientOperation.Put(KEY, write, null, OPERATION, AttemptCount.ONLY, 0)));
        named.put(
                "forward-execute",
                forward(new ClientOperation.Execute(List.of(KEY, Key.of("{42}")), Value.of("program"), OPERATION)));
        var marked = new PutElements(
                KeyType.SET, List.of(new PutElements.Entry(Value.of("member"), null)), Lifetime.KEPT, true);
        named.put(
                "forward-combined",
                forward(new ClientOperation.Put(KEY, marked, null, new OperationId(1, 2), AttemptCount.ONLY, 0)));
        named.put("forward-query", forward(new ClientOperation.Query(List.of(KEY), Value.of("program"), 2)));
        named.putAll(RowSamples.of(ROUTING, KEY));
        named.put("forwarded-executed", forwarded(new Outcome.Executed(Value.of("result"), CONTEXT, true)));
        return named;
    }

    private static Map<String, Message> hyperLogLogs() {
        HyperLogLog few = HyperLogLog.ofElements(List.of(new byte[] {1}, new byte[] {2}));
        HyperLogLog many = HyperLogLog.ofElements(IntStream.range(0, 9_000)
                .mapToObj(number -> Integer.toString(number).getBytes(StandardCharsets.UTF_8))
                .toList());
        var add = new HyperLogLogAdd(few);
        StoredObject hyperLogLog = StoredObject.of(
                VersionVector.of(FIRST).with(SECOND),
                List.of(
                        new Sibling(FIRST, 7, OPERATION, null, Expiry.at(9), new HyperLogLogAddition(few)),
                        new Sibling(SECOND, 8, OPERATION, null, null, new HyperLogLogAddition(many))));
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("merge-united", new ReplicaRequest.Merge(ROUTING, KEY, hyperLogLog, List.of(FIRST)));
        named.put("forward-unite", forward(new ClientOperation.Put(KEY, add, null, OPERATION, AttemptCount.ONLY, 0)));
        return named;
    }

    private static Map<String, Message> chunks() {
        TransferId transfer = new TransferId(CORRELATION, 0xA3);
        Map<String, Message> named = new LinkedHashMap<>();
        named.put("chunk-offered", new ChunkMessage.Offered(transfer, 0xB3, 1_048_700, 65_536, 0xCAFE_F00D, 2_000));
        named.put("chunk-offered-unlimited", new ChunkMessage.Offered(transfer, 0xB3, 1, 1_024, 7, -1));
        named.put("chunk-granted", new ChunkMessage.Granted(transfer, 3, 0x8000_0000_0000_0005L, 17));
        named.put("chunk-granted-nothing", new ChunkMessage.Granted(transfer, 0, 0, 0));
        named.put("chunk-sent", new ChunkMessage.Sent(transfer, 300, ByteSlice.ofOwned(new byte[] {1, 2, -1})));
        for (StopReason reason : StopReason.values()) {
            named.put("chunk-stopped-" + nameOf(reason), new ChunkMessage.Stopped(transfer, reason));
        }
        return named;
    }

    private static Message forward(ClientOperation operation) {
        return new PeerMessage.Forward(CORRELATION, new PeerMessage.Serial(0x57, 300), operation, 2_000);
    }

    private static Message forwarded(Outcome outcome) {
        return new PeerMessage.Forwarded(CORRELATION, outcome);
    }

    private static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Path fileOf(String name) {
        return FOLDER.resolve(name + ".hex");
    }

    static Frame read(String name) throws IOException {
        return read(fileOf(name));
    }

    static Frame read(Path file) throws IOException {
        String text = Files.readString(file);
        return Frame.ofOwned(HexFormat.of().parseHex(text.replaceAll("\\s", "")));
    }

    /// Writes the missing files for new samples. Existing files are never changed.
    public static void main(String[] arguments) throws IOException {
        Files.createDirectories(FOLDER);
        for (Map.Entry<String, List<FramedMessage>> sample : all().entrySet()) {
            Path file = fileOf(sample.getKey());
            if (!Files.exists(file)) {
                Frame frame = Frames.encode(sample.getValue()).getFirst();
                String hex = HexFormat.of().formatHex(frame.bytes());
                Files.writeString(
                        file, hex.replaceAll("(.{" + LINE_DIGITS + "})", "$1\n").strip() + "\n");
            }
        }
    }
}
