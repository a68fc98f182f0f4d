package io.murmur.backup.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.fit.Fit;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpReader;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Loads values of all types, with sizes around each limit, into a node whose limits are small but have the proportions
/// of the defaults. What a client can write must fit, and what fits must be loaded.
@Full
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
final class LoadLimitsTest {

    private static final int VALUE_BYTES = 128 << 10;
    private static final int ARGUMENTS_MAX = 400;
    private static final long FAR = 4_000_000_000_000L;

    /// A load needs some bytes more than a client does, for example for `KV.ONCE`.
    private static final int MARGIN_BYTES = 512;

    /// One command may change 4 MiB less than a message holds, which makes 232 KiB.
    private static final String SETTINGS = """
        murmur {
          redis { value-bytes-max = 128 KiB, request-bytes-max = 160 KiB, arguments-max = 400 }
          transfer.message-bytes-max = 4328 KiB
          cluster.partitions = 4
          namespaces {
            default.protocol = active
            raft.protocol = raft
            feed { protocol = raft, changes = 1h }
            spread { protocol = raft, together = off }
            spreadfeed { protocol = raft, together = off, changes = 1h }
            paxos.protocol = paxos
            active.protocol = active
            passive.protocol = passive
          }
        }
        """;

    private enum Shape {
        STRING,
        LIST,
        SET,
        SORTED_SET,
        HASH_VALUES,
        HASH_NAMES,
        HASH_BOTH,
        EXPIRING_HASH,
        STREAM
    }

    /// A value, and the smallest commands that write it.
    private record Sample(Content content, List<TargetCommand> commands) {}

    private OperatedNodes node;
    private TargetCluster cluster;
    private TargetSession session;
    private Fit fit;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        node = new OperatedNodes(folder, SETTINGS).form(1, "");
        cluster = Targets.cluster(node.plainPort(1));
        session = cluster.session();
        fit = new Fit(cluster, session, true);
    }

    @AfterAll
    void stop() throws IOException {
        session.close();
        node.close();
    }

    private static Value word(int number, int bytes) {
        return Value.of((number + ".").repeat(bytes / 2 + 1).substring(0, bytes));
    }

    private static Sample sample(Key key, Shape shape, int count, int bytes) {
        List<TargetCommand> commands = new ArrayList<>();
        List<Value> words =
                IntStream.range(0, count).mapToObj(i -> word(i, bytes)).toList();
        SequencedMap<Value, Value> entries = new LinkedHashMap<>();
        Map<Value, Long> expiresAt = new TreeMap<>();
        List<StreamContent.Entry> messages = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Value word = words.get(i);
            Value name = shape == Shape.HASH_VALUES || shape == Shape.EXPIRING_HASH ? Value.of("f" + i) : word;
            Value value = switch (shape) {
                case SET, HASH_NAMES -> Value.EMPTY;
                case SORTED_SET -> DumpReader.score(i);
                case STRING, LIST, HASH_VALUES, HASH_BOTH, EXPIRING_HASH, STREAM -> word;
            };
            entries.put(name, value);
            expiresAt.put(name, FAR + i);
            messages.add(new StreamContent.Entry(new StreamId(1 + i, 0), List.of(Value.of("f"), word)));
            commands.add(
                    switch (shape) {
                        case STRING -> TargetCommand.forKey(key, i == 0 ? "SET" : "APPEND", word);
                        case LIST -> TargetCommand.forKey(key, "RPUSH", word);
                        case SET -> TargetCommand.forKey(key, "SADD", word);
                        case SORTED_SET -> TargetCommand.forKey(key, "ZADD", i, word);
                        case HASH_VALUES, HASH_NAMES, HASH_BOTH -> TargetCommand.forKey(key, "HSET", name, value);
                        case EXPIRING_HASH ->
                            TargetCommand.forKey(key, "HSETEX", "PXAT", FAR + i, "FIELDS", 1, name, value);
                        case STREAM -> TargetCommand.forKey(key, "XADD", 1 + i, "f", word);
                    });
        }
        Content content = switch (shape) {
            case STRING ->
                new Content.Text(Value.of(String.join(
                        "",
                        words.stream()
                                .map(word -> Resp.text(Reply.bulk(word.bytes())))
                                .toList())));
            case LIST -> new Content.Items(words);
            case SET -> new Content.Elements(KeyType.SET, entries);
            case SORTED_SET -> new Content.Elements(KeyType.SORTED_SET, entries);
            case HASH_VALUES, HASH_NAMES, HASH_BOTH -> new Content.Elements(KeyType.HASH, entries);
            case EXPIRING_HASH -> new Content.ExpiringHash(entries, expiresAt);
            case STREAM -> new StreamContent(messages, new StreamId(count, 0), new StreamId(0, 0), count, List.of());
        };
        return new Sample(content, commands);
    }

    private static DumpedKey dump(String name, long expiresAt, Content content) {
        return new DumpedKey(Key.of(name), expiresAt, Value.ofOwned(DumpWriter.writeExactly(content)));
    }

    private static DumpedKey dump(String namespace, Shape shape, int count, int bytes) {
        String name = namespace + ":" + shape + "-" + count + "x" + bytes;
        return dump(
                name,
                bytes % 2 == 0 ? FAR : DumpedKey.NEVER,
                sample(Key.of(name), shape, count, bytes).content());
    }

    /// Returns the size of the largest elements with which a client can write the value, or 0 if it has no such type.
    private int largestWritable(String namespace, Shape shape, int count) throws Exception {
        Key key = Key.of(namespace + ":written");
        int accepted = 0;
        for (int refused = VALUE_BYTES + 1; refused - accepted > 1; ) {
            int bytes = (accepted + refused) / 2;
            boolean isWritten = true;
            for (TargetCommand command : sample(key, shape, count, bytes).commands()) {
                isWritten = isWritten && !(session.send(command) instanceof Reply.Failure);
            }
            accepted = isWritten ? bytes : accepted;
            refused = isWritten ? refused : bytes;
            session.send(TargetCommand.forKey(key, "DEL"));
        }
        return accepted;
    }

    private @Nullable String misfitReason(DumpedKey key) throws Exception {
        return fit.misfitReason(key, cluster.namespaceOf(key.key()).protocol());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "feed", "spread", "spreadfeed", "paxos", "active", "passive"})
    void loadsFewLargeElements(String namespace) throws Exception {
        List<DumpedKey> keys = new ArrayList<>();
        List<String> misfits = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            for (int count : List.of(1, 2, 5)) {
                addSizesAroundTheLimits(namespace, shape, count, keys, misfits);
            }
        }
        assertLoaded(keys);
        assertEquals(List.of(), misfits);
    }

    /// @param keys receives the keys that fit
    /// @param misfits receives the keys that do not fit, although a client can write them
    private void addSizesAroundTheLimits(
            String namespace, Shape shape, int count, List<DumpedKey> keys, List<String> misfits) throws Exception {
        int largest = largestWritable(namespace, shape, count);
        int held = largest == VALUE_BYTES ? largest : largest - MARGIN_BYTES;
        Set<Integer> sizes = new TreeSet<>(List.of(held, largest, largest + 1, held * 9 / 10, held / 2));
        sizes.addAll(List.of(VALUE_BYTES / 5, VALUE_BYTES - 30, VALUE_BYTES, VALUE_BYTES + 1));
        for (int bytes : sizes.stream().filter(size -> size > 1).toList()) {
            DumpedKey key = dump(namespace, shape, count, bytes);
            String reason = misfitReason(key);
            if (reason == null) {
                keys.add(key);
            } else if (bytes <= held) {
                misfits.add(key.key() + " of " + largest + ": " + reason);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "feed", "spread", "spreadfeed", "paxos", "active", "passive"})
    void loadsManySmallElementsAndManyMediumKeys(String namespace) throws Exception {
        boolean isLeaderless = cluster.namespaceOf(Key.of(namespace + ":")).isLeaderless();
        List<DumpedKey> keys = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            if (shape != Shape.STREAM || !isLeaderless) {
                // Each command of a paxos key stores the whole key, and a stream has one command for each entry.
                int count = namespace.equals("paxos") ? 1_500 : 11_000;
                keys.add(dump(namespace, shape, count, 7));
                keys.add(dump(namespace, shape, 850, 150));
                IntStream.range(0, 12).forEach(i -> keys.add(dump(namespace, shape, 3, VALUE_BYTES / 10 + i)));
            }
        }
        Key counter = Key.of(namespace + ":visitors");
        for (int from = 0; from < 6_000; from += 300) {
            Object[] visitors = IntStream.range(from, from + 300).boxed().toArray();
            assertEquals(Reply.number(1), session.send(TargetCommand.forKey(counter, "PFADD", visitors)));
        }
        var registers = (Reply.Bulk) session.send(TargetCommand.forKey(counter, "DUMP"));
        keys.add(new DumpedKey(Key.of(counter + "-copy"), FAR, Value.ofOwned(registers.bytes())));
        keys.add(dump(
                namespace + ":" + "k".repeat(4_080),
                FAR,
                sample(counter, Shape.LIST, 9, 30_000).content()));
        for (DumpedKey key : keys) {
            assertNull(misfitReason(key), key.key().toString());
        }
        assertLoaded(keys);
        assertEquals(
                session.send(TargetCommand.forKey(counter, "PFCOUNT")), session.send(0, "PFCOUNT", counter + "-copy"));
    }

    /// The messages 1 to 9 were trimmed and message 20 was deleted, although all are pending.
    private static StreamContent streamWithPending(int pendingCount) {
        List<StreamContent.Entry> entries = IntStream.rangeClosed(10, 30)
                .filter(i -> i != 20)
                .mapToObj(i -> new StreamContent.Entry(new StreamId(i, 0), List.of(word(i, 3), word(i, 5))))
                .toList();
        List<StreamContent.Consumer> consumers = IntStream.range(0, 2)
                .mapToObj(number -> new StreamContent.Consumer(
                        word(number, 4),
                        5,
                        5,
                        IntStream.range(0, pendingCount / 2)
                                .mapToObj(i -> new StreamContent.Pending(
                                        new StreamId(1 + i % 20, i / 20 * 2 + number), 1_000 + i, i % 4))
                                .sorted((one, other) -> Long.compare(
                                        one.id().millis(), other.id().millis()))
                                .toList()))
                .toList();
        var idle = new StreamContent.Consumer(Value.of("idle"), 5, -1, List.of());
        List<StreamContent.Group> groups = List.of(
                new StreamContent.Group(Value.of("a"), new StreamId(25, 0), 9_000, consumers),
                new StreamContent.Group(Value.of("b"), new StreamId(0, 0), -1, List.of(idle)));
        return new StreamContent(entries, new StreamId(40, 0), new StreamId(20, 0), 9_500, groups);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "feed", "spreadfeed"})
    void loadsStreamsWithManyPendingEntries(String namespace) throws Exception {
        List<DumpedKey> keys = new ArrayList<>();
        for (int count : List.of(100, 2_000, 3_000, 6_000)) {
            keys.add(dump(namespace + ":pending-" + count, FAR, streamWithPending(count)));
            assertNull(misfitReason(keys.getLast()));
        }
        assertLoaded(keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"xclaim", "xtrim"})
    void secondRunCompletesTheGroupsOfAStream(String command) throws Exception {
        DumpedKey key = dump("raft:until-" + command, FAR, streamWithPending(6_000));
        session.sendOrThrow(0, "ACL", "SETUSER", command, "on", ">secret", "allkeys", "+@all", "-" + command);
        TargetCluster limited = TargetCluster.discoverAt(
                new Address("127.0.0.1", node.plainPort(1)),
                new RedisLogin(null, command, "secret"),
                Duration.ofSeconds(60),
                1);
        assertThrows(CommandFailed.class, () -> load(limited, false, List.of(key)));
        assertEquals(1, session.findExisting(List.of(key.key())).size());
        assertLoaded(List.of(key));
    }

    @Test
    void namesTheLimitThatAKeyExceeds() throws Exception {
        var wideEntry = new StreamContent.Entry(
                new StreamId(1, 0),
                IntStream.range(0, ARGUMENTS_MAX).mapToObj(i -> word(i, 350)).toList());
        var wide = new StreamContent(List.of(wideEntry), new StreamId(1, 0), new StreamId(0, 0), 1, List.of());
        Map<String, DumpedKey> keysByLimit = Map.of(
                "change feed", dump("feed", Shape.LIST, 3, VALUE_BYTES - 2),
                "request-bytes-max", dump("active", Shape.HASH_BOTH, 3, VALUE_BYTES - 2),
                "arguments-max", dump("raft:wide", FAR, wide),
                "2 MiB", dump("paxos", Shape.SORTED_SET, 40, 30_000));
        for (var limit : keysByLimit.entrySet()) {
            String reason = misfitReason(limit.getValue());
            assertTrue(String.valueOf(reason).contains(limit.getKey()), limit.getKey() + ": " + reason);
            assertEquals(1, load(cluster, false, List.of(limit.getValue())).refused(), reason);
            assertEquals(
                    List.of(), session.findExisting(List.of(limit.getValue().key())));
        }
    }

    /// Loads the keys into free names, and then loads them over other values.
    private void assertLoaded(List<DumpedKey> keys) throws Exception {
        LoadResult first = load(cluster, false, keys);
        assertEquals(List.of(), first.refusals());
        assertEquals(keys.size(), first.loaded());
        assertHolds(keys);
        for (int i = 0; i < keys.size(); i += 2) {
            session.sendOrThrow(0, "SET", keys.get(i).key().name(), "old");
        }
        LoadResult second = load(cluster, true, keys);
        assertEquals(List.of(), second.refusals());
        assertEquals(keys.size(), second.loaded());
        assertHolds(keys);
    }

    private static LoadResult load(TargetCluster into, boolean replaces, List<DumpedKey> keys) throws Exception {
        try (KeyLoader loader = new KeyLoader(into, replaces)) {
            for (DumpedKey key : keys) {
                loader.add(key);
            }
            return loader.finish();
        }
    }

    /// Many values are too large for `DUMP`, so their elements and expiry times are compared page by page.
    private void assertHolds(List<DumpedKey> keys) throws Exception {
        List<ExistingKeys.State> states = new ExistingKeys(cluster, session).compare(keys);
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i).key();
            assertEquals(ExistingKeys.State.EQUAL, states.get(i), key.toString());
            if (Payloads.content(keys.get(i).payload().bytes()) instanceof StreamContent stream) {
                assertHoldsGroups(key, stream);
            }
        }
    }

    private void assertHoldsGroups(Key key, StreamContent stream) throws Exception {
        List<Reply> groups = Resp.elements(session.sendOrThrow(0, "XINFO", "GROUPS", key.name()));
        assertEquals(stream.groups().size(), groups.size());
        for (int i = 0; i < groups.size(); i++) {
            StreamContent.Group group = stream.groups().get(i);
            assertEquals(
                    StreamPieces.format(group.lastId()), Resp.text(Resp.field(groups.get(i), "last-delivered-id")));
            assertEquals(group.entriesRead(), Resp.number(Resp.field(groups.get(i), "entries-read"), -1));
            assertEquals(group.consumers().size(), Resp.number(Resp.field(groups.get(i), "consumers"), -1));
            for (StreamContent.Consumer consumer : group.consumers()) {
                assertEquals(
                        consumer.pending().stream()
                                .map(pending -> StreamPieces.format(pending.id()) + " " + pending.count())
                                .toList(),
                        pendingOf(key, group.name(), consumer.name()));
            }
        }
    }

    /// Returns the id and the delivery count of each pending entry. The entries were all delivered in 1970.
    private List<String> pendingOf(Key key, Value group, Value consumer) throws Exception {
        List<String> pending = new ArrayList<>();
        String from = "-";
        List<Reply> page;
        do {
            page = Resp.elements(
                    session.sendOrThrow(0, "XPENDING", key.name(), group, "IDLE", FAR / 4, from, "+", 300, consumer));
            for (Reply entry : page) {
                String id = Resp.text(Resp.elements(entry).getFirst());
                pending.add(id + " " + Resp.number(Resp.elements(entry).getLast(), -1));
                from = "(" + id;
            }
        } while (!page.isEmpty());
        return pending;
    }
}
