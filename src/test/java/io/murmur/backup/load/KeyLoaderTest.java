package io.murmur.backup.load;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.KeySink;
import io.murmur.backup.export.ReadThrottle;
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
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.leaderless.data.ContextToken;
import io.murmur.testing.Full;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Loads keys into a real node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("KeyLoaderTest")
final class KeyLoaderTest {

    private static final long FAR = 4_000_000_000_000L;
    /// A number of 500-byte elements that exceeds the size limit of a value.
    private static final int MANY = 2_500;

    private OperatedNodes node;
    private TargetCluster cluster;
    private TargetSession session;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        node = Targets.start(folder, """
            murmur.namespaces.last { protocol = active, conflict = last-writer }
            murmur.namespaces.passive.protocol = passive
            murmur.databases.14 { size-max = 1 GiB, when-full = evict }
            murmur.databases.15 { size-max = 1 GiB, when-full = evict-expiring }
            """);
        cluster = Targets.cluster(node.plainPort(1));
        session = cluster.session();
    }

    @AfterAll
    void stop() throws IOException {
        session.close();
        node.close();
    }

    private static DumpedKey key(int database, String name, long expiresAt, Content content) {
        return new DumpedKey(
                Key.inDatabase(database, name.getBytes(StandardCharsets.UTF_8)),
                expiresAt,
                Value.ofOwned(DumpWriter.write(content)));
    }

    private static Content text(String text) {
        return new Content.Text(Value.of(text));
    }

    private static Value element(int number) {
        return Value.of(number + "x".repeat(500));
    }

    private static Content.Elements many(KeyType type) {
        SequencedMap<Value, Value> held = new LinkedHashMap<>();
        for (int i = 0; i < MANY; i++) {
            Value value = type == KeyType.HASH ? Value.of("v" + i) : DumpReader.score(i / 3.0);
            held.put(element(i), type == KeyType.SET ? Value.EMPTY : value);
        }
        return new Content.Elements(type, held);
    }

    private static Content longList() {
        return new Content.Items(
                IntStream.range(0, MANY).mapToObj(KeyLoaderTest::element).toList());
    }

    private static LoadResult load(TargetCluster into, boolean replaces, List<DumpedKey> keys) throws Exception {
        try (KeyLoader loader = new KeyLoader(into, replaces)) {
            for (DumpedKey key : keys) {
                loader.add(key);
            }
            return loader.finish();
        }
    }

    private void assertHolds(DumpedKey key) throws Exception {
        Reply found = session.send(TargetCommand.forKey(key.key(), "DUMP"));
        assertTrue(
                found instanceof Reply.Bulk bulk
                        && Payloads.haveSameContent(bulk.bytes(), key.payload().bytes(), cluster.nowMillis()),
                key.key().toString());
        assertEquals(
                Reply.number(key.expiresAt() == DumpedKey.NEVER ? -1 : key.expiresAt()),
                session.send(TargetCommand.forKey(key.key(), "PEXPIRETIME")));
    }

    @Test
    void loadsIntoAllNamespacesAndDatabasesAndOverwritesOnlyOnRequest() throws Exception {
        List<String> prefixes = List.of("", "spread:", "paxos:", "active:");
        List<DumpedKey> keys = IntStream.range(0, 600)
                .mapToObj(i -> key(i % 3, prefixes.get(i % 4) + i, i % 5 == 0 ? FAR : DumpedKey.NEVER, text("v" + i)))
                .toList();
        session.sendOrThrow(1, "SET", "spread:1", "old");
        assertEquals(
                List.of(keys.get(1).key()),
                session.findExisting(keys.stream().map(DumpedKey::key).toList()));

        LoadResult first = load(cluster, false, keys);
        assertEquals(List.of(599L, 1L), List.of(first.loaded(), first.existed()));
        assertEquals("old", Resp.text(session.send(1, "GET", "spread:1")));

        assertEquals(20, load(cluster, true, keys.subList(0, 20)).loaded());
        for (DumpedKey key : keys) {
            assertHolds(key);
        }
    }

    @Test
    void existingStringDoesNotBlockRestOfItsGroup() throws Exception {
        List<DumpedKey> keys = IntStream.range(0, 10)
                .mapToObj(i -> key(0, "group-" + i, DumpedKey.NEVER, text("v" + i)))
                .toList();
        session.sendOrThrow(0, "SET", "group-0", "old", "PXAT", FAR);

        LoadResult result = load(cluster, false, keys);
        assertEquals(List.of(9L, 1L), List.of(result.loaded(), result.existed()));
        assertEquals("old", Resp.text(session.send(0, "GET", "group-0")));
        assertHolds(keys.getLast());

        assertEquals(10, load(cluster, true, keys).loaded());
        assertHolds(keys.getFirst());
    }

    @Test
    void groupCountsAsLoadedIfItsReplyIsLost() throws Exception {
        List<DumpedKey> keys = IntStream.range(0, 10)
                .mapToObj(i -> key(0, "lost-group-" + i, DumpedKey.NEVER, text("v" + i)))
                .toList();
        try (CuttingRelay relay = new CuttingRelay(node.plainPort(1))) {
            TargetCluster behindRelay = Targets.cluster(relay.port());
            relay.cutEvery(1000);
            LoadResult result = load(behindRelay, false, keys);
            assertEquals(List.of(10L, 0L), List.of(result.loaded(), result.existed()));
            assertEquals(1, relay.cuts());
        }
    }

    @Test
    void countsExpiredAndRefusedKeys() throws Exception {
        LoadResult result = load(
                cluster,
                false,
                List.of(
                        key(0, "gone", 1, text("v")),
                        key(
                                0,
                                "active:stream\u001b",
                                DumpedKey.NEVER,
                                new StreamContent(List.of(), new StreamId(1, 0), new StreamId(0, 0), 1, List.of())),
                        key(0, "paxos:large", DumpedKey.NEVER, text("x".repeat(3 << 20)))));
        assertEquals(List.of(0L, 1L, 2L), List.of(result.loaded(), result.expired(), result.refused()));
        assertTrue(
                result.refusals().stream()
                        .anyMatch(one -> one.key().equals("active:stream\u001b")
                                && one.printable().startsWith("active:stream?: NOTSUPPORTED")),
                result.toString());
        assertEquals(Reply.number(0), session.send(0, "EXISTS", "paxos:large"));
    }

    @Test
    @Full
    void loadsLargeValuesInPieces() throws Exception {
        List<StreamContent.Entry> entries = IntStream.range(0, MANY)
                .mapToObj(i -> new StreamContent.Entry(new StreamId(10 + i, 1), List.of(Value.of("f"), element(i))))
                .toList();
        var consumer = new StreamContent.Consumer(
                Value.of("c"), 5, 5, List.of(new StreamContent.Pending(new StreamId(3, 0), 77, 2)));
        var group = new StreamContent.Group(Value.of("g"), new StreamId(20, 1), 12, List.of(consumer));
        var stream = new StreamContent(entries, new StreamId(90_000, 0), new StreamId(3, 0), MANY + 2, List.of(group));
        List<DumpedKey> keys = List.of(
                key(2, "large-list", FAR, longList()),
                key(0, "large-hash", DumpedKey.NEVER, many(KeyType.HASH)),
                key(0, "active:large-set", FAR, many(KeyType.SET)),
                key(0, "spread:large-ranking", FAR, many(KeyType.SORTED_SET)),
                key(0, "large-stream", DumpedKey.NEVER, stream),
                key(
                        0,
                        "large-fields",
                        DumpedKey.NEVER,
                        new Content.ExpiringHash(many(KeyType.HASH).entries(), Map.of(element(7), FAR))),
                key(0, "active:largest-text", FAR, text("x".repeat(1 << 20))),
                key(0, "large-text", FAR, text("0123456789".repeat(250_000))));
        assertEquals(List.of(), load(cluster, false, keys).refusals());
        for (DumpedKey key : keys) {
            assertHolds(key);
        }
        LoadResult again = load(cluster, false, keys);
        assertEquals(keys.size(), again.existed());

        assertEquals(Set.of(ExistingKeys.State.EQUAL), Set.copyOf(new ExistingKeys(cluster, session).compare(keys)));

        // The loader reports changes by clients, and does not mistake them for an interrupted load.
        session.sendOrThrow(2, "RPOP", "large-list");
        session.sendOrThrow(0, "HSET", "large-hash", element(MANY - 1), "other");
        session.sendOrThrow(0, "PERSIST", "active:large-set");
        session.sendOrThrow(0, "ZINCRBY", "spread:large-ranking", 1, element(900));
        session.sendOrThrow(0, "XSETID", "large-stream", "90000-0", "ENTRIESADDED", MANY);
        session.sendOrThrow(0, "HPERSIST", "large-fields", "FIELDS", 1, element(7));
        session.sendOrThrow(0, "SET", "active:largest-text", "y".repeat(1 << 20), "KEEPTTL");
        session.sendOrThrow(0, "SETRANGE", "large-text", 2_400_000, "x");
        Map<Key, ExistingKeys.State> skipped = new TreeMap<>();
        try (KeyLoader loader = new KeyLoader(cluster, false, skipped::put)) {
            for (DumpedKey key : keys) {
                loader.add(key);
            }
            assertEquals(keys.size(), loader.finish().existed());
        }
        assertEquals(ExistingKeys.State.OTHER_EXPIRY, skipped.remove(Key.of("active:large-set")));
        assertEquals(Set.of(ExistingKeys.State.OTHER_VALUE), Set.copyOf(skipped.values()), skipped::toString);
        assertEquals(Reply.number(MANY - 1), session.send(2, "LLEN", "large-list"));
    }

    @Test
    void loadsCollectionsWhoseFirstElementHasTheLargestSize() throws Exception {
        Value largest = Value.of("x".repeat(cluster.valueBytesMax()));
        SequencedMap<Value, Value> members = new LinkedHashMap<>(Map.of(largest, Value.EMPTY));
        members.put(Value.of("short"), Value.EMPTY);
        SequencedMap<Value, Value> fields = new LinkedHashMap<>(Map.of(Value.of("f"), largest));
        List<DumpedKey> keys = new ArrayList<>();
        Content list = new Content.Items(List.of(largest, Value.of("second")));
        keys.add(key(0, "edge-list", FAR, list));
        keys.add(key(0, "paxos:edge-list", FAR, list));
        for (String prefix : List.of("edge-", "active:edge-")) {
            keys.add(key(0, prefix + "hash", FAR, new Content.Elements(KeyType.HASH, fields)));
            keys.add(key(0, prefix + "set", FAR, new Content.Elements(KeyType.SET, members)));
            keys.add(key(0, prefix + "fields", FAR, new Content.ExpiringHash(fields, Map.of(Value.of("f"), FAR + 1))));
        }
        Content onlyLargest = new Content.Elements(KeyType.SET, new LinkedHashMap<>(Map.of(largest, Value.EMPTY)));
        keys.add(key(0, "edge", FAR, onlyLargest));
        keys.add(key(0, "active:edge", FAR, list));
        // The gaps of a bitmap take no space, so it is within the limit of 2 MiB.
        keys.add(key(0, "paxos:edge-bitmap", FAR, text("\0".repeat(3_000_000) + "x")));
        Fit fit = new Fit(cluster, session, true);
        assertEquals(List.of(), load(cluster, false, keys).refusals());
        for (DumpedKey key : keys) {
            assertNull(fit.misfitReason(key, "raft"));
            assertHolds(key);
        }
    }

    /// One list exceeds the size of a payload, and the other the number of elements in one.
    @Test
    @Full
    void loadsLeaderlessListsInPiecesThatCanBeRetried() throws Exception {
        Content repeated = new Content.Items(
                IntStream.range(0, 51_000).mapToObj(i -> Value.of("v" + i % 7)).toList());
        List<DumpedKey> keys = List.of(
                key(0, "active:large-list", FAR, longList()), key(3, "active:long-list", DumpedKey.NEVER, repeated));
        for (boolean replaces : List.of(false, true)) {
            assertEquals(2, load(cluster, replaces, keys).loaded());
        }
        Key retried = keys.getFirst().key();
        List<TargetCommand> commands = PiecesTest.commandsOf(
                new Pieces(retried, longList(), cluster.namespaceOf(retried), cluster.valueBytesMax()));
        assertEquals(Replies.OK, session.send(commands.get(1)));
        for (DumpedKey key : keys) {
            assertHolds(key);
        }
    }

    /// The first field has expired, and one field is too long for a payload.
    @Test
    void loadsLeaderlessFieldsWithTheirExpiryTimes() throws Exception {
        SequencedMap<Value, Value> fields = new LinkedHashMap<>();
        for (String name : List.of("expired", "a", "b", "c", "lasting")) {
            fields.put(Value.of(name), Value.of("x".repeat(300_000)));
        }
        fields.put(Value.of("long"), Value.of("x".repeat(cluster.valueBytesMax())));
        Map<Value, Long> expiresAt = Map.of(
                Value.of("expired"),
                1L,
                Value.of("a"),
                FAR + 1,
                Value.of("b"),
                FAR + 2,
                Value.of("c"),
                FAR + 3,
                Value.of("long"),
                FAR + 4);
        List<DumpedKey> keys = List.of(
                key(0, "active:large-fields", FAR + 9, new Content.ExpiringHash(fields, expiresAt)),
                key(
                        0,
                        "active:fields",
                        DumpedKey.NEVER,
                        Content.ExpiringHash.of(new TreeMap<>(Map.of(Value.of("a"), Value.of("v"))), expiresAt)));
        for (boolean replaces : List.of(false, true)) {
            assertEquals(2, load(cluster, replaces, keys).loaded());
            for (DumpedKey key : keys) {
                assertHolds(key);
            }
        }
        assertEquals(Set.of(ExistingKeys.State.EQUAL), Set.copyOf(new ExistingKeys(cluster, session).compare(keys)));
    }

    /// Interrupts the load of a key at `command`. The load runs as a user that may neither send this command nor
    /// clean up.
    private void interruptAt(String command, DumpedKey key) throws Exception {
        session.sendOrThrow(
                0, "ACL", "SETUSER", "until-" + command, "on", ">secret", "allkeys", "+@all", "-del", "-" + command);
        TargetCluster limited = TargetCluster.discoverAt(
                new Address("127.0.0.1", node.plainPort(1)),
                new RedisLogin(null, "until-" + command, "secret"),
                Duration.ofSeconds(60),
                Key.DATABASES);
        assertThrows(CommandFailed.class, () -> load(limited, true, List.of(key)));
        assertEquals(
                List.of(ExistingKeys.State.UNFINISHED),
                new ExistingKeys(cluster, session).compare(List.of(key)),
                key.key() + " at " + command);
    }

    private void assertCompleted(DumpedKey key, String... interruptions) throws Exception {
        for (String command : interruptions) {
            if (cluster.namespaceOf(key.key()).isLeaderless()) {
                // An interrupted load would leave the complete value of the previous round in place.
                session.send(TargetCommand.forKey(key.key(), "DEL"));
            }
            interruptAt(command, key);
            assertEquals(1, load(cluster, false, List.of(key)).loaded());
            assertHolds(key);
        }
    }

    @Test
    @Full
    void secondRunCompletesInterruptedLoad() throws Exception {
        List<StreamContent.Entry> entries = IntStream.range(1, 4)
                .mapToObj(i -> new StreamContent.Entry(
                        new StreamId(i, 1), List.of(Value.of("f"), Value.of("x".repeat(600_000)))))
                .toList();
        var stream = new StreamContent(entries, new StreamId(9, 0), new StreamId(0, 0), 7, List.of());
        var fields = new Content.ExpiringHash(many(KeyType.HASH).entries(), Map.of(element(7), FAR));
        assertCompleted(key(2, "half-list", FAR, longList()), "rpush", "pexpireat");
        assertCompleted(key(0, "half-stream", DumpedKey.NEVER, stream), "xadd", "xsetid");
        assertCompleted(key(0, "half-fields", DumpedKey.NEVER, fields), "hpexpireat");
        assertCompleted(key(0, "spread:half-ranking", DumpedKey.NEVER, many(KeyType.SORTED_SET)), "persist");
        assertCompleted(key(0, "paxos:half-text", FAR, text("x".repeat(1_500_000))), "setrange", "pexpireat");
        assertCompleted(key(0, "active:half-set", FAR, many(KeyType.SET)), "sadd", "pexpireat");
        assertCompleted(key(0, "active:half-list", FAR, longList()), "pexpireat");
        assertCompleted(key(0, "active:half-hash", DumpedKey.NEVER, many(KeyType.HASH)), "persist");
        assertCompleted(key(0, "active:half-text", FAR, text("x".repeat(1 << 20))), "set", "pexpireat");

        Value shown = key(0, "", FAR, text("shown")).payload();
        List<Value> siblings = List.of(Value.of("a"), Value.of("b"));
        assertCompleted(new DumpedKey(Key.of("active:half"), FAR, shown, siblings), "kv.set");
        assertCompleted(new DumpedKey(Key.of("active:half"), DumpedKey.NEVER, shown, siblings), "kv.set", "persist");
        assertEquals(
                3,
                Resp.elements(Resp.field(session.send(0, "KV.GET", "active:half"), "values"))
                        .size());
    }

    /// The first element is too long for a payload, so the key is created with a placeholder.
    @ParameterizedTest
    @CsvSource({"'', rpush", "paxos:, lrem", "active:, lrem", "'', hset", "'', hdel", "active:, hset", "active:, hsetex"
    })
    @Full
    void secondRunReplacesThePlaceholder(String prefix, String fillCommand) throws Exception {
        Value largest = Value.of("x".repeat(cluster.valueBytesMax()));
        SequencedMap<Value, Value> fields = new LinkedHashMap<>(Map.of(Value.of("f"), largest));
        Content content = switch (fillCommand) {
            case "rpush", "lrem" -> new Content.Items(List.of(largest, Value.of("second")));
            case "hset", "hdel" -> new Content.Elements(KeyType.HASH, fields);
            default -> new Content.ExpiringHash(fields, Map.of(Value.of("f"), FAR + 1));
        };
        assertCompleted(key(0, prefix + "empty-until-" + fillCommand, FAR, content), fillCommand);
    }

    @Test
    void secondRunKeepsAClientsValueInPlaceOfThePlaceholder() throws Exception {
        Value largest = Value.of("x".repeat(cluster.valueBytesMax()));
        DumpedKey key = key(0, "empty-and-changed", FAR, new Content.Items(List.of(largest)));
        interruptAt("rpush", key);
        session.sendOrThrow(0, "LSET", "empty-and-changed", 0, "new");
        assertEquals(1, load(cluster, false, List.of(key)).refused());
        assertEquals("new", Resp.text(session.send(0, "LINDEX", "empty-and-changed", 0)));
    }

    @Test
    void secondRunKeepsClientWritesToUnfinishedKey() throws Exception {
        DumpedKey key = key(0, "half-queue", FAR, longList());
        interruptAt("rpush", key);
        session.sendOrThrow(0, "RPUSH", "half-queue", "new job");
        assertEquals(
                "half-queue",
                load(cluster, false, List.of(key)).refusals().getFirst().key());
        assertEquals("new job", Resp.text(session.send(0, "LINDEX", "half-queue", -1)));
    }

    @Test
    void secondRunRemovesExpiredUnfinishedKey() throws Exception {
        interruptAt("rpush", key(0, "half-expired", FAR, longList()));
        session.sendOrThrow(0, "SET", "not-expired", "v");
        List<DumpedKey> keys = List.of(key(0, "half-expired", 1, longList()), key(0, "not-expired", 1, text("v")));
        assertEquals(2, load(cluster, false, keys).expired());
        assertEquals(
                List.of(Key.of("not-expired")),
                session.findExisting(keys.stream().map(DumpedKey::key).toList()));
    }

    @Test
    void keepsSiblingsInLeaderlessNamespaces() throws Exception {
        Value shown = key(0, "", FAR, text("shown")).payload();
        List<Value> siblings = List.of(Value.of("a"), Value.of("b"));
        LoadResult result = load(
                cluster,
                false,
                List.of(
                        new DumpedKey(Key.of("active:siblings"), FAR, shown, siblings),
                        new DumpedKey(Key.of("siblings"), FAR, shown, siblings)));
        assertEquals(List.of(2L, 1L), List.of(result.loaded(), result.withoutSiblings()));
        assertEquals(
                List.of("a", "b", "shown"),
                Resp.elements(Resp.field(session.send(0, "KV.GET", "active:siblings"), "values")).stream()
                        .map(Resp::text)
                        .sorted()
                        .toList());
        assertEquals("shown", Resp.text(session.send(0, "GET", "active:siblings")));
    }

    /// Returns a key with the values `v0`, `v1` and so on, which expire at the given times.
    private static DumpedKey withExpiries(String name, Long... times) {
        return new DumpedKey(
                Key.of(name),
                times[0],
                key(0, "", FAR, text("v0")).payload(),
                IntStream.range(1, times.length)
                        .mapToObj(i -> Value.of("v" + i))
                        .toList(),
                List.of(times).subList(1, times.length));
    }

    /// Reads the `passive` namespace as a backup does.
    private Map<Key, DumpedKey> backUpPassiveKeys() throws Exception {
        Map<Key, DumpedKey> keys = new TreeMap<>();
        var progress = new ProgressLine(new PrintWriter(new StringWriter()), false);
        try (ClusterReader reader = new ClusterReader(cluster, new ReadThrottle(0, progress))) {
            reader.skip(List.of("default", "spread", "paxos", "active", "last"));
            reader.read(new KeySink() {
                @Override
                public void mark() {}

                @Override
                public void rewind() {}

                @Override
                public void beginPart(String namespace, int part) {}

                @Override
                public void add(DumpedKey key) {
                    keys.put(key.key(), key);
                }

                @Override
                public void endPart() {}
            });
        }
        return keys;
    }

    @Test
    void keepsTheExpiryTimeAndTheOrderOfEachSibling() throws Exception {
        DumpedKey mixed = withExpiries("passive:mixed", FAR + 1, DumpedKey.NEVER, FAR);
        DumpedKey lasting = withExpiries("passive:lasting", DumpedKey.NEVER, FAR);
        DumpedKey together = withExpiries("passive:together", FAR, FAR, FAR);
        DumpedKey crowded = withExpiries(
                "passive:crowded", LongStream.range(FAR, FAR + 103).boxed().toArray(Long[]::new));
        DumpedKey largest = new DumpedKey(
                Key.of("passive:largest"),
                FAR,
                key(0, "", FAR, text("s".repeat(cluster.valueBytesMax()))).payload(),
                List.of(Value.of("o".repeat(cluster.valueBytesMax()))),
                List.of(FAR + 1));
        List<DumpedKey> keys = List.of(mixed, lasting, together, crowded, largest);
        session.sendOrThrow(0, "HSET", "passive:mixed", "old", "value");
        assertEquals(keys.size(), load(cluster, true, keys).loaded());

        Map<Key, DumpedKey> backup = backUpPassiveKeys();
        keys.forEach(key -> assertTrue(key.equals(backup.get(key.key())), key.key()::toString));
        assertEquals(Set.of(ExistingKeys.State.EQUAL), Set.copyOf(new ExistingKeys(cluster, session).compare(keys)));
        assertEquals(keys.size(), load(cluster, false, keys).existed());
    }

    /// The newest value has expired since the backup.
    @ParameterizedTest
    @CsvSource({"active:, v1 v3, 2", "last:, v1, 1", "'', v1, 1", "paxos:, v1, 1"})
    void leavesOutOnlyTheSiblingsThatHaveExpired(String prefix, String values, long expiryAfterFar) throws Exception {
        String name = prefix + "partly-expired";
        List<DumpedKey> keys = List.of(withExpiries(name, 1L, FAR + 1, 2L, FAR + 2));
        assertEquals(1, load(cluster, false, keys).loaded());

        assertEquals("v1", Resp.text(session.send(0, "GET", name)));
        assertEquals(Reply.number(FAR + expiryAfterFar), session.send(0, "PEXPIRETIME", name));
        assertEquals(List.of(ExistingKeys.State.EQUAL), new ExistingKeys(cluster, session).compare(keys));
        if (cluster.namespaceOf(Key.of(name)).isLeaderless()) {
            assertEquals(values, valuesOf(name));
        }
    }

    private String valuesOf(String name) throws Exception {
        return Resp.elements(Resp.field(session.send(0, "KV.GET", name), "values")).stream()
                .map(Resp::text)
                .collect(Collectors.joining(" "));
    }

    @Test
    void secondRunCompletesSiblingsWithTheirOwnExpiryTimes() throws Exception {
        String name = "active:half-expiring";
        List<DumpedKey> keys = List.of(withExpiries(name, FAR, FAR + 1, DumpedKey.NEVER));
        byte[] noContext = ContextToken.empty(Key.of(name));
        interruptAt("kv.set", keys.getFirst());
        // The run has also written a sibling, which hides the expiry time of the placeholder.
        session.sendOrThrow(0, "KV.SET", name, "v2", "CONTEXT", noContext);
        assertEquals(1, load(cluster, false, keys).loaded());
        assertEquals("v0 v1 v2", valuesOf(name));

        interruptAt("kv.set", keys.getFirst());
        session.sendOrThrow(0, "KV.SET", name, "of a client", "CONTEXT", noContext);
        assertEquals(1, load(cluster, false, keys).refused());
        assertEquals("of a client", Resp.text(session.send(0, "GET", name)));
    }

    @Test
    void loadsEachKeyOnceAlthoughRepliesAreLost() throws Exception {
        List<DumpedKey> keys = IntStream.range(0, 40)
                .mapToObj(i -> key(0, "lost-" + i, FAR, i == 0 ? longList() : text("v" + i)))
                .toList();
        try (CuttingRelay relay = new CuttingRelay(node.plainPort(1))) {
            TargetCluster behindRelay = Targets.cluster(relay.port());
            relay.cutEvery(3);
            LoadResult result = load(behindRelay, false, keys);
            assertEquals(List.of(40L, 0L), List.of(result.loaded(), result.existed()));
            assertTrue(relay.cuts() > 0);
        }
        for (DumpedKey key : keys) {
            assertHolds(key);
        }
    }

    @Test
    @Full
    void respectsConnectionLimitOfUser() throws Exception {
        TargetCluster limited = TargetCluster.discoverAt(
                new Address("127.0.0.1", node.plainPort(1)),
                new RedisLogin(null, "limited", "secret"),
                Duration.ofSeconds(60),
                1);
        List<DumpedKey> keys = IntStream.range(0, 400)
                .mapToObj(i -> key(0, "active:limited-" + i, FAR, text("v" + i)))
                .toList();
        assertEquals(400, load(limited, false, keys).loaded());
        assertHolds(keys.getLast());
    }

    @Test
    void reportsWrongPassword() {
        CommandFailed failed = assertThrows(
                CommandFailed.class,
                () -> TargetCluster.discoverAt(
                        new Address("127.0.0.1", node.plainPort(1)),
                        new RedisLogin(null, "nobody", "wrong"),
                        Duration.ofSeconds(60),
                        1));
        assertTrue(String.valueOf(failed.getMessage()).contains("WRONGPASS"), failed.getMessage());
        assertTrue(failed.isLoginRefused());
    }

    @Test
    void leavesNoPartOfAKeyThatIsEvictedBetweenItsPieces() throws Exception {
        assertEquals(1, loadWithEviction(14).loaded());
        // This database must not evict the key, which has no expiry time.
        assertEquals(1, loadWithEviction(15).refused());
    }

    /// Loads a large list, and deletes it after its first piece, as an eviction would.
    private LoadResult loadWithEviction(int database) throws Exception {
        AtomicBoolean isEvicted = new AtomicBoolean();
        try (CuttingRelay relay = new CuttingRelay(node.plainPort(1))) {
            relay.beforeRequests(request -> {
                if (request.contains("RPUSH") && !isEvicted.getAndSet(true)) {
                    assertEquals(Reply.number(1), assertDoesNotThrow(() -> session.send(database, "DEL", "evicted")));
                }
            });
            DumpedKey list = key(database, "evicted", DumpedKey.NEVER, longList());
            LoadResult result = load(Targets.cluster(relay.port()), false, List.of(list));
            assertEquals(Reply.number(0), session.send(database, "EXISTS", "evicted"));
            return result;
        }
    }

    @Test
    void keepsAKeyInPiecesThatIsNotEvicted() throws Exception {
        DumpedKey list = key(14, "complete", DumpedKey.NEVER, longList());
        assertEquals(1, load(cluster, false, List.of(list)).loaded());
        assertEquals(Reply.number(MANY), session.send(14, "LLEN", "complete"));
    }

    @Full
    @Test
    void replacesAKeyWithAMergedCollectionThatNeedsPieces() throws Exception {
        SequencedMap<Value, Value> fields = new LinkedHashMap<>();
        IntStream.range(0, 10_500).forEach(i -> fields.put(Value.of("f" + i), Value.of("v".repeat(100))));
        fields.put(Value.of("long"), Value.of("x".repeat(cluster.valueBytesMax())));
        DumpedKey merged = key(0, "active:merged", FAR, new Content.Elements(KeyType.HASH, fields));
        session.sendOrThrow(0, "HSET", "active:merged", "old", "value");

        assertEquals(1, load(cluster, true, List.of(merged)).loaded());
        assertHolds(merged);
        assertEquals(Reply.number(0), session.send(0, "EXISTS", "active:merged.murmur-loading"));
    }

    @Test
    void keepsTheOldValueIfAPieceIsRefused() throws Exception {
        session.sendOrThrow(0, "SET", "active:kept", "old");
        DumpedKey tooLong = key(0, "active:kept", FAR, text("x".repeat(cluster.valueBytesMax() + 1)));

        assertEquals(0, load(cluster, true, List.of(tooLong)).loaded());
        assertEquals("old", Resp.text(session.send(0, "GET", "active:kept")));
    }

    @ParameterizedTest
    @CsvSource({"1048576, 1", "1, 1048576", "1048576, 1048576"})
    void keepsSiblingsOfTheLargestSize(int shownBytes, int siblingBytes) throws Exception {
        String name = "active:largest-" + shownBytes + "-" + siblingBytes;
        Value shown = key(0, "", FAR, text("s".repeat(shownBytes))).payload();
        List<Value> siblings = List.of(Value.of("o".repeat(siblingBytes)));

        for (boolean replaces : List.of(false, true)) {
            var key = new DumpedKey(Key.of(name), replaces ? DumpedKey.NEVER : FAR, shown, siblings);
            LoadResult result = load(cluster, replaces, List.of(key));

            assertEquals(List.of(1L, 0L), List.of(result.loaded(), result.withoutSiblings()));
            assertHolds(key);
            assertEquals(
                    List.of(shownBytes, siblingBytes),
                    Resp.elements(Resp.field(session.send(0, "KV.GET", name), "values")).stream()
                            .map(value -> Resp.text(value).length())
                            .toList());
        }
    }

    @Test
    void loadsMoreSiblingsThanAWriteMayAdd() throws Exception {
        List<Value> siblings =
                IntStream.range(0, 102).mapToObj(i -> Value.of("v" + i)).toList();
        var merged = new DumpedKey(
                Key.of("active:crowded"), FAR, key(0, "", FAR, text("shown")).payload(), siblings);

        assertEquals(1, load(cluster, false, List.of(merged)).loaded());
        assertHolds(merged);
        assertEquals(
                103,
                Resp.elements(Resp.field(session.send(0, "KV.GET", "active:crowded"), "values"))
                        .size());
    }
}
