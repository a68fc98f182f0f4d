package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.reply.Reply;
import io.murmur.node.OperatedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests pipelines and the errors of scripts against a real node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
final class PipelineRepliesTest {

    private OperatedNodes nodes;
    private MurmurClient db;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder).form(1, """
            murmur.cluster.partitions = 2
            murmur.namespaces.bank { protocol = raft, together = off, commit = three-phase }
            """);
        nodes.awaitFeature("sequenced-once");
        db = MurmurClient.connect(nodes.url(1));
    }

    @AfterAll
    void stop() throws IOException {
        db.close();
        nodes.close();
    }

    private static String resultOf(CompletableFuture<Reply> call) {
        try {
            return call.join().toString();
        } catch (CompletionException failed) {
            MurmurException cause = assertInstanceOf(MurmurException.class, failed.getCause());
            return cause.getClass().getSimpleName() + " " + cause.errorCode();
        }
    }

    private long transactions() {
        return db.call("INFO", "commandstats")
                .toString()
                .lines()
                .filter(line -> line.startsWith("cmdstat_multi:"))
                .mapToLong(line -> Long.parseLong(line.split("[=,]", -1)[1]))
                .sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "spread:list", "bank:list"})
    void sendsTheCommandsOfOneKeyInOrderAndInBatches(String key) {
        long before = transactions();
        AsyncCommands pipeline = db.pipeline();
        List<CompletableFuture<Reply>> pushes = IntStream.range(0, 1_000)
                .mapToObj(value -> pipeline.call("RPUSH", key, value))
                .toList();

        for (int i = 0; i < pushes.size(); i++) {
            assertEquals(i + 1, pushes.get(i).join().asLong());
        }
        assertTrue(transactions() > before);
    }

    private static List<List<Object>> mixedCommands(String key) {
        String other = key + "-other";
        return List.of(
                // In a leaderless namespace, KV.DEL returns a new context each time.
                List.of(key.startsWith("active:") ? "DEL" : "KV.DEL", key),
                List.of("SET", key, Long.MAX_VALUE - 1),
                List.of("INCR", key),
                List.of("INCR", key),
                List.of("RPUSH", key, "wrong type"),
                List.of("GET", key),
                List.of("RENAME", key, other),
                List.of("GETDEL", other),
                List.of("EXISTS", key, key),
                List.of("ZADD", key, 1.5, "member"),
                List.of("ZRANGE", key, 0, -1, "WITHSCORES"),
                List.of("EVAL", "return (", 1, key),
                List.of("EVALSHA", "0".repeat(40), 1, key),
                List.of("EVAL", "redis.call('DEL', KEYS[1]) return redis.error_reply('SOLDOUT')", 1, key),
                List.of("HSET", key, "field", "value"),
                List.of("HGET", key, "too", "many"),
                List.of("HGETALL", key),
                List.of("OBJECT", "REFCOUNT", key),
                List.of("DEL", key));
    }

    @ParameterizedTest
    @CsvSource({"{a}, 0", "{a}, 2", "spread:{a}, 0", "bank:a, 0", "paxos:a, 0", "active:a, 0"})
    void eachCommandGetsTheReplyThatItGetsAlone(String key, int database) {
        List<List<Object>> commands = Stream.of(mixedCommands(key), mixedCommands(key), mixedCommands(key))
                .flatMap(List::stream)
                .toList();
        try (MurmurClient client = MurmurClient.connect(nodes.url(1) + "&database=" + database)) {
            List<String> alone = commands.stream()
                    .map(words -> resultOf(client.async().call(words.toArray())))
                    .toList();
            AsyncCommands pipeline = client.pipeline();
            List<CompletableFuture<Reply>> calls = commands.stream()
                    .map(words -> pipeline.call(words.toArray()))
                    .toList();

            assertEquals(
                    alone, calls.stream().map(PipelineRepliesTest::resultOf).toList());
        }
    }

    @Test
    void userWithoutPermissionForOneReadGetsTheOthers() {
        db.call("ACL", "SETUSER", "reader", "on", ">secret", "~*", "+get", "+ping", "+select", "+kv.topology");
        try (MurmurClient reader = MurmurClient.connect(nodes.url(1) + "&user=reader&password=secret&database=1")) {
            AsyncCommands pipeline = reader.pipeline();
            List<CompletableFuture<Reply>> calls = IntStream.range(0, 100)
                    .mapToObj(i -> pipeline.call(i == 50 ? "STRLEN" : "GET", "missing"))
                    .toList();

            List<String> expected = new ArrayList<>(Collections.nCopies(100, "(nil)"));
            expected.set(50, "NotExecutedException NOPERM");
            assertEquals(
                    expected, calls.stream().map(PipelineRepliesTest::resultOf).toList());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        return (                                       | NotExecutedException ERR
        "#!python\\nreturn 1"                          | NotExecutedException ERR
        local t = {} t[1] = t return t                 | NotExecutedException TOOLARGE
        return redis.error_reply('SOLDOUT none left')  | ScriptFailedException SOLDOUT
        return redis.error_reply('TOOLARGE order')     | ScriptFailedException TOOLARGE
        return redis.error_reply('OOM out of melons')  | ScriptFailedException OOM
        error('no')                                    | ScriptFailedException ERR
        error({err = 'TRYAGAIN later'})                | ScriptFailedException TRYAGAIN
        return redis.call('INCRBY', KEYS[1], 'x')      | ScriptFailedException ERR
        return redis.pcall('GET', 'active:foreign')    | ScriptFailedException CROSSSLOT
        """)
    void statedErrorOfAScriptIsNoUnknownOutcome(String script, String expected) {
        for (String key : List.of("key", "paxos:key")) {
            String result = resultOf(db.async().call("EVAL", script.translateEscapes(), 1, key));
            assertEquals(expected, result, key);
        }
    }

    @Test
    void scriptThatCannotStartIsNotExecuted() {
        assertThrows(NotExecutedException.class, () -> db.call("EVAL", "return 1"));
        assertThrows(NotExecutedException.class, () -> db.call("EVAL", "return 1", 2, "key"));
        assertThrows(NotExecutedException.class, () -> db.call("EVAL", "return 1", 2, "key", "paxos:key"));
        assertThrows(NotExecutedException.class, () -> db.call("EVAL", "return 1", 2, "spread:a", "spread:b"));
        assertThrows(NotExecutedException.class, () -> db.call("EVAL", "return 1", 1, "active:key"));
    }

    @Test
    void failedScriptKeepsItsChanges() {
        String script = "redis.call('INCR', KEYS[1]) return redis.error_reply('SOLDOUT none left')";

        assertEquals(
                "SOLDOUT none left",
                assertThrows(ScriptFailedException.class, () -> db.call("EVAL", script, 1, "tries"))
                        .error());
        assertEquals("1", db.get("tries"));
    }
}
