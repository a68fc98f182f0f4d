package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cli.verify.VerifyCommand;
import io.murmur.client.MurmurClient;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Key;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import io.murmur.tool.Address;
import io.murmur.tool.NodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Moves a namespace with keys between protocols, on three nodes in this process.
@Execution(ExecutionMode.CONCURRENT)
final class KeyMovePathTest {

    private static final long EXPIRY = 4_000_000_000_000L;
    private static final int HOT_KEYS = 15_000;
    private static final String DONE = "The last plan is done";

    @AutoClose
    private OperatedNodes nodes;

    @AutoClose
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final AtomicBoolean isStopped = new AtomicBoolean();

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(
                        folder,
                        "murmur { redis.command-timeout = 3 s, node.memory = 576 MiB, namespaces.m.protocol = active }")
                .keepingPorts()
                .form(3, "");
        nodes.awaitFeature("key-moves");
    }

    @AfterEach
    void stopClients() {
        isStopped.set(true);
    }

    private OperatedNodes.Ended move(String settings, String options) {
        nodes.plan(1, "namespace m " + settings).assertIs(0, "--move-keys");
        return nodes.plan(1, "commit --move-keys " + options);
    }

    private void write(String... command) {
        await(List.of(command).toString(), () -> !nodes.ask(1, command).startsWith("-"));
    }

    private void writeEveryType() throws IOException {
        write("SET", "m:text", "value", "PXAT", "" + EXPIRY);
        write("SET", "m:deleted", "value");
        write("DEL", "m:deleted");
        write("INCRBY", "m:counter", "7");
        write("HSET", "m:hash", "field", "value", "expiring", "soon");
        write("HPEXPIREAT", "m:hash", "" + EXPIRY, "FIELDS", "1", "expiring");
        write("SADD", "m:set", "member");
        write("ZADD", "m:scores", "1.5", "member");
        write("RPUSH", "m:list", "a", "b");
        write("PFADD", "m:visitors", "a", "b", "c");
        write(Stream.concat(
                        Stream.of("SADD", "m:large"), IntStream.range(0, 3_000).mapToObj(Integer::toString))
                .toArray(String[]::new));
        write("SET", "other", "stays");
        try (RawClient client = nodes.connect(1)) {
            assertEquals("OK", client.ask("SELECT", "5"));
            assertEquals("OK", client.ask("SET", "m:text", "fifth"));
        }
    }

    private void assertEveryType(int node) throws IOException {
        try (RawClient client = nodes.connect(node)) {
            assertEquals("\"value\"", client.ask("GET", "m:text"));
            assertEquals("" + EXPIRY, client.ask("PEXPIRETIME", "m:text"));
            assertEquals("0", client.ask("EXISTS", "m:deleted"));
            assertEquals("7", client.ask("INCRBY", "m:counter", "0"));
            assertEquals(
                    "[-1, " + EXPIRY + "]", client.ask("HPEXPIRETIME", "m:hash", "FIELDS", "2", "field", "expiring"));
            assertEquals("1", client.ask("SISMEMBER", "m:set", "member"));
            assertEquals("\"1.5\"", client.ask("ZSCORE", "m:scores", "member"));
            assertEquals("[\"a\", \"b\"]", client.ask("LRANGE", "m:list", "0", "-1"));
            assertEquals("3", client.ask("PFCOUNT", "m:visitors"));
            assertEquals("3000", client.ask("SCARD", "m:large"));
            assertEquals("\"stays\"", client.ask("GET", "other"));
            assertEquals("OK", client.ask("SELECT", "5"));
            assertEquals("[\"m:text\"]", client.ask("KEYS", "*"));
            assertEquals("1", client.ask("DBSIZE"));
        }
    }

    /// Counts, sets and deletes without any retry, and checks every reply.
    private Future<Long> startClient(int node) {
        return threads.submit(() -> {
            long count = 0;
            try (RawClient client = nodes.connect(node)) {
                while (!isStopped.get()) {
                    count++;
                    assertEquals("" + count, client.ask("INCR", "m:count" + node));
                    assertEquals("OK", client.ask("SET", "m:" + node + ":" + count, "value"));
                    assertEquals(count > 5 ? "1" : "0", client.ask("DEL", "m:" + node + ":" + (count - 5)));
                    assertEquals("0", client.ask("EXISTS", "m:" + node + ":" + (count - 6)));
                }
            }
            return count;
        });
    }

    private Future<Long> startJavaClient() {
        return threads.submit(() -> {
            long count = 0;
            try (MurmurClient client = MurmurClient.connect(nodes.url(1))) {
                while (!isStopped.get()) {
                    client.set("m:java", "" + ++count);
                    assertEquals("" + count, client.get("m:java"));
                }
            }
            return count;
        });
    }

    @Test
    void keepsEveryWriteOnTheWayThroughAllProtocols() throws Exception {
        writeEveryType();
        nodes.plan(1, "namespace m protocol=raft").assertIs(0, "! The namespace m has only the smallest cache");
        nodes.plan(1, "commit").assertIs(1, "murmur plan commit --move-keys");
        nodes.plan(1, "abort").assertIs(0, "Nothing is planned");
        String digest = nodes.ask(1, "SCRIPT", "LOAD", "return 42").replace("\"", "");
        String[] retry = {
            "KV.SET",
            "m:retried",
            "first",
            "ID",
            new OperationId(7, OperationId.firstSequenceAt(System.currentTimeMillis())).toString()
        };
        write(retry);
        write("SET", "m:retried", "second");
        List<Future<Long>> clients = List.of(startClient(2), startClient(3), startJavaClient());

        for (String settings :
                List.of("protocol=raft", "together=off commit=three-phase", "protocol=paxos", "protocol=active")) {
            OperatedNodes.Ended ended = move(settings, "");
            ended.assertIs(0, DONE);
            assertEveryType(2);
            assertTrue(nodes.ask(2, retry).startsWith("-SUPERSEDED"), settings);
            assertEquals("\"second\"", nodes.ask(2, "GET", "m:retried"));
            if (!settings.equals("protocol=active")) {
                assertEquals("42", nodes.ask(3, "EVALSHA", digest, "1", "m:any"));
            }
        }

        isStopped.set(true);
        assertEquals("\"" + clients.getLast().get() + "\"", nodes.ask(1, "GET", "m:java"));
        for (int node = 2; node <= 3; node++) {
            long count = clients.get(node - 2).get();
            assertEquals("\"" + count + "\"", nodes.ask(1, "GET", "m:count" + node));
            assertEquals(5, nodes.ask(1, "KEYS", "m:" + node + ":*").split(",", -1).length);
        }
    }

    /// Each tag has more keys than a page, so the mover reads further pages of several partitions at once.
    @Test
    void copiesEveryPageOfLargePartitions() throws Exception {
        List<List<String>> tags = Stream.of("a", "b", "c", "d")
                .map(tag -> IntStream.range(0, 600)
                        .mapToObj(number -> "m:{" + tag + "}" + number)
                        .toList())
                .toList();
        for (List<String> keys : tags) {
            write(Stream.concat(Stream.of("MSET"), keys.stream().flatMap(key -> Stream.of(key, key)))
                    .toArray(String[]::new));
        }

        move("protocol=raft", "").assertIs(0, "Copied 2400 keys");

        for (List<String> keys : tags) {
            String[] read = Stream.concat(Stream.of("MGET"), keys.stream()).toArray(String[]::new);
            assertEquals(keys.stream().map(key -> '"' + key + '"').toList().toString(), nodes.ask(2, read));
        }
    }

    /// The third node misses an overwrite, a delete and the removal of a field, and its anti-entropy is delayed.
    @Test
    @Full
    void readsTheNewestValuesThroughAReplicaThatLags() throws Exception {
        write("SET", "m:{t}text", "old");
        write("SET", "m:{t}deleted", "old");
        write(Stream.concat(
                        Stream.of("HSET", "m:{t}hash"),
                        IntStream.range(0, 100).boxed().flatMap(field -> Stream.of("f" + field, "any")))
                .toArray(String[]::new));
        write("HSET", "m:{t}hash", "f7", "old");
        await(
                "the replicas are equal",
                () -> nodes.run(new VerifyCommand(Map.of()), 1, "").exitCode() == 0);
        nodes.stop(3);
        write("SET", "m:{t}text", "new-text");
        write("DEL", "m:{t}deleted");
        write("HDEL", "m:{t}hash", "f7");
        nodes.configure(3, 3, "murmur.exchange { interval = 1 h, settle = 1 minute }");
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);

        String partition = Integer.toString(new Partitions(4).of(Key.of("m:{t}text")));
        String page = nodes.ask(3, "KV.BACKUP", "KEYS", "m", partition, "0", "0", "64");
        assertTrue(page.contains("new-text") && page.contains("f99") && !page.contains("old"), page);

        move("protocol=raft", "").assertIs(0, "Copied 2 keys");
        assertEquals("[\"new-text\", nil]", nodes.ask(3, "MGET", "m:{t}text", "m:{t}deleted"));
        assertEquals("[nil, \"any\"]", nodes.ask(3, "HMGET", "m:{t}hash", "f7", "f8"));
    }

    /// Pipelines to a Raft group are many times faster than the writes to a `paxos` copy, so the rounds do not shrink.
    @Test
    @Full
    void slowsAWriterThatOutrunsTheCopy() throws Exception {
        move("protocol=raft", "").assertIs(0, DONE);
        Future<Integer> passes = threads.submit(() -> {
            int pass = 0;
            try (RawClient client = nodes.connect(2)) {
                while (!isStopped.get()) {
                    pass++;
                    for (int key = 0; key < HOT_KEYS; key++) {
                        client.send(RawClient.command(List.of("SET", "m:" + key, "" + pass)));
                    }
                    for (int key = 0; key < HOT_KEYS; key++) {
                        assertEquals("OK", client.read());
                    }
                }
            }
            return pass;
        });

        OperatedNodes.Ended ended = move("protocol=paxos", "");
        isStopped.set(true);

        ended.assertIs(0, "Clients write faster than the copy");
        String last = "\"" + passes.get() + "\"";
        try (RawClient client = nodes.connect(3)) {
            for (int key = 0; key < HOT_KEYS; key++) {
                assertEquals(last, client.ask("GET", "m:" + key));
            }
        }
    }

    @Test
    void carriesBlockedClientsWatchesAndTokensAcrossTheSwitch() throws Exception {
        nodes.plan(1, "namespace misspelled access=read-only").assertIs(1, "no namespace misspelled, only default, m");
        nodes.plan(1, "namespace m protocol=raft size-max=1MiB").assertIs(0, "Draft");
        nodes.plan(1, "commit --move-keys").assertIs(0, DONE);
        write("XADD", "m:stream", "1-1", "field", "value");
        long token = Long.parseLong(nodes.ask(1, "KV.LOCK", "m:lock", "holder", "1"));
        write("KV.FENCE", "" + token, "SET", "m:fenced", "value");
        String digest = nodes.ask(1, "SCRIPT", "LOAD", "return 42").replace("\"", "");

        move("protocol=active", "").assertIs(1, "a stream, which the active namespace");
        nodes.plan(1, "check --drop fences").assertIs(1, "will be refused: KV.FENCE, KV.LOCK, XADD");
        nodes.plan(1, "namespace m together=off").assertIs(0, "--move-keys");
        Future<String> popped = threads.submit(() -> nodes.ask(2, "BLPOP", "m:queue", "0"));
        await("the client is blocked", () -> nodes.ask(2, "CLIENT", "LIST").contains("flags=b"));
        Future<String> read = threads.submit(() -> nodes.ask(3, "XREAD", "BLOCK", "0", "STREAMS", "m:stream", "$"));
        await("the reader is blocked", () -> nodes.ask(3, "CLIENT", "LIST").contains("flags=b"));
        IntStream.range(0, 20).forEach(number -> write("SET", "m:listed" + number, "value"));
        Set<String> listed = new TreeSet<>();
        String cursor = scan("0", listed);
        try (RawClient watcher = nodes.connect(3)) {
            assertEquals("OK", watcher.ask("WATCH", "m:fenced"));
            OperatedNodes.Ended ended = nodes.plan(1, "commit --move-keys");
            ended.assertIs(0, DONE);

            assertEquals("OK", nodes.ask(1, "SET", "m:fenced", "changed"));
            assertEquals("OK", watcher.ask("MULTI"));
            assertEquals("QUEUED", watcher.ask("SET", "m:fenced", "lost update"));
            watcher.ask("EXEC");
            assertEquals("\"changed\"", watcher.ask("GET", "m:fenced"));
        }
        while (!cursor.equals("0")) {
            cursor = scan(cursor, listed);
        }
        assertEquals(20, listed.size());
        assertFalse(popped.isDone());
        assertEquals("1", nodes.ask(1, "RPUSH", "m:queue", "job"));
        assertEquals("[\"m:queue\", \"job\"]", popped.get());
        assertEquals("1", nodes.ask(3, "XLEN", "m:stream"));
        write("XADD", "m:stream", "2-1", "field", "next");
        assertEquals("[[\"m:stream\", [[\"2-1\", [\"field\", \"next\"]]]]]", read.get());
        assertTrue(nodes.ask(2, "KV.FENCE", "" + (token - 1), "SET", "m:fenced", "late")
                .startsWith("-FENCED"));
        assertEquals("42", nodes.ask(3, "EVALSHA", digest, "1", "m:any"));
        assertTrue(Long.parseLong(nodes.ask(1, "KV.LOCK", "m:lock", "next", "1")) > token);
        assertIsCounted();
    }

    /// The hidden copy counts for no size limit, but its keys must count after the switch.
    private void assertIsCounted() {
        await("the keys are counted", () -> {
            long keys = nodes.ask(1, "KEYS", "m:*").split(",", -1).length;
            return Pattern.compile("namespace_m:bytes=[1-9]\\d*,keys=" + keys + ",")
                    .matcher(nodes.ask(1, "INFO", "sizes"))
                    .find();
        });
    }

    /// Uses a new id and a new fence for each write, so that some of them begin at every stage of a move.
    private Future<Integer> startFencedWrites(String prefix) {
        return threads.submit(() -> {
            int count = 0;
            try (RawClient client = nodes.connect(2)) {
                while (!isStopped.get()) {
                    String key = prefix + count++;
                    assertEquals("1", client.ask("KV.ONCE", key, "SEQ", "1", "KV.FENCE", "9", "INCR", key));
                }
            }
            return count;
        });
    }

    @Test
    void keepsFencesAndNeverRepeatsAnOperationBetweenGroups() throws Exception {
        move("protocol=raft", "").assertIs(0, DONE);
        try (RawClient client = nodes.connect(1)) {
            assertEquals("1", client.ask("KV.ONCE", "single", "INCR", "m:count"));
            assertEquals("[2]", askInTransaction(client));
            write("KV.SET", "m:set", "value", "ID", "overtaken");
            for (String protocol : List.of("paxos", "raft")) {
                isStopped.set(false);
                Future<Integer> writes = startFencedWrites("m:" + protocol);
                OperatedNodes.Ended ended = move("protocol=" + protocol, "");
                isStopped.set(true);
                ended.assertIs(0, DONE);
                for (int number = writes.get() - 1; number >= 0; number--) {
                    String key = "m:" + protocol + number;
                    // A write from after the switch has its reply.
                    String reply = client.ask("KV.ONCE", key, "SEQ", "1", "KV.FENCE", "9", "INCR", key);
                    assertTrue(reply.equals("1") || reply.startsWith("-SUPERSEDED"), key + " " + reply);
                    assertTrue(client.ask("KV.FENCE", "8", "INCR", key).startsWith("-FENCED"), key);
                }
                assertTrue(client.ask("KV.ONCE", "single", "INCR", "m:count").startsWith("-SUPERSEDED"));
            }
            assertTrue(askInTransaction(client).contains("SUPERSEDED"));
            assertTrue(client.ask("KV.SET", "m:set", "late", "ID", "overtaken", "FIRST")
                    .startsWith("-SUPERSEDED"));
            assertTrue(client.ask("KV.ONCE", "incomplete", "SEQ").startsWith("-ERR wrong number"));
            assertEquals("3", client.ask("KV.ONCE", "transaction", "SEQ", "6", "INCR", "m:count"));
            assertEquals("3", client.ask("KV.ONCE", "transaction", "SEQ", "6", "INCR", "m:count"));
        }
        move("protocol=active", "").assertIs(1, "add --drop fences");
    }

    private static String askInTransaction(RawClient client) throws IOException {
        assertEquals("OK", client.ask("MULTI"));
        assertEquals("QUEUED", client.ask("INCR", "m:count"));
        return client.ask("KV.ONCE", "transaction", "SEQ", "5", "EXEC");
    }

    /// Lists one page on a new connection, and returns the next cursor.
    private String scan(String cursor, Set<String> listed) throws IOException {
        String reply = nodes.ask(2, "SCAN", cursor, "COUNT", "12");
        Pattern.compile("m:listed\\d+").matcher(reply).results().forEach(name -> listed.add(name.group()));
        return reply.split("\"", -1)[1];
    }

    /// Sends an order as a mover would that dies afterwards.
    private PlanDocument.Move order(String... words) throws Exception {
        try (NodeClient client =
                new NodeAddressOptions(Map.of()).connect(Address.parse(nodes.httpAddress(1)), Duration.ofMinutes(1))) {
            String query =
                    "?cluster=" + client.get("/plan", StatusJson::readPlan).cluster() + "&action="
                            + PlanDocument.Move.ACTION + "&word=" + String.join("&word=", words);
            return Objects.requireNonNull(
                    client.post("/plan" + query, StatusJson::readPlan).move());
        }
    }

    private long beginAndAbandon() throws Exception {
        long run = order("begin").run();
        await("the copy may begin", () -> nodes.plan(2, "--json").output().contains("\"copying\""));
        try (RawClient mover = nodes.connect(2)) {
            assertEquals("OK", mover.ask("KV.MOVE", "TARGET", "" + run));
            assertEquals("OK", mover.ask("SET", "m:leftover", "value"));
            assertEquals("0", nodes.ask(2, "KV.MOVE", "LATENCY", "" + run), "the mover is no client");
            assertEquals("OK", nodes.ask(2, "SET", "other", "stays"));
            assertTrue(Long.parseLong(nodes.ask(2, "KV.MOVE", "LATENCY", "" + run)) > 0);
        }
        return run;
    }

    @Test
    @Full
    void survivesADeadMoverAnAbortAndARestart() throws Exception {
        nodes.plan(1, "namespace m protocol=raft").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, DONE);
        writeEveryType();
        nodes.plan(1, "namespace m protocol=passive").assertIs(0, "Draft");
        long run = beginAndAbandon();
        assertEquals("[]", nodes.ask(3, "KEYS", "m:left*"));
        assertEquals("9", nodes.ask(3, "DBSIZE"));

        order("pause", "" + run);
        assertEveryType(1);
        nodes.stop(3);
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        try (RawClient late = nodes.connect(2)) {
            assertEquals("OK", late.ask("KV.MOVE", "TARGET", "" + run));
            nodes.plan(2, "abort").assertIs(0, "the deletion of the unused copy");
            assertTrue(late.ask("SET", "m:text", "late").startsWith("-MOVEENDED"));
        }
        nodes.plan(1, "watch").assertIs(1, "The last plan was aborted");
        assertEveryType(3);

        // A long list is loaded in pieces, with commands that a read-only namespace refuses to its clients.
        String element = "x".repeat(1_000);
        IntStream.range(0, 6)
                .forEach(_ -> write(Stream.concat(
                                Stream.of("RPUSH", "m:long"),
                                Stream.generate(() -> element).limit(200))
                        .toArray(String[]::new)));
        nodes.plan(1, "namespace m access=read-only").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, DONE);
        nodes.plan(1, "namespace m protocol=passive").assertIs(0, "Draft");
        beginAndAbandon();
        nodes.plan(2, "commit --move-keys").assertIs(0, DONE);
        assertTrue(nodes.ask(1, "SET", "m:text", "refused").startsWith("-READONLY"));
        nodes.plan(1, "namespace m access=read-write").assertIs(0, "Draft");
        assertEquals(0, nodes.plan(1, "commit").exitCode());
        await("writes are allowed", () -> nodes.ask(3, "DEL", "m:none").equals("0"));
        assertEquals("1200", nodes.ask(3, "LLEN", "m:long"));
        assertEquals("0", nodes.ask(3, "EXISTS", "m:leftover"));
        assertEveryType(3);
    }
}
