package io.murmur.server.redis.group;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a server whose only namespace uses `paxos`. [KeyRoutingTest] covers the commands on several keys.
final class PaxosCommandsTest {

    private static final int KEYS = 120;
    private static final int CHANGE_BYTES_MAX = 4 << 20;

    @AutoClose
    private final RawClient client;

    private final RaftServer server;

    PaxosCommandsTest(@TempDir Path folder) throws IOException {
        this.server =
                new RaftServer(folder, new Namespaces(Namespace.paxos("default", 1), List.of()), CHANGE_BYTES_MAX);
        this.client = server.connect();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String ask(String line) throws IOException {
        return client.ask(line.split(" ", -1));
    }

    private void assertSays(String part, String line) throws IOException {
        String reply = ask(line);
        assertTrue(reply.contains(part), line + ": " + reply);
    }

    private List<String> pipeline(Stream<String> lines) throws IOException {
        List<String> commands = lines.map(line -> RawClient.command(List.of(line.split(" ", -1))))
                .toList();
        client.send(String.join("", commands));
        List<String> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(client.read());
        }
        return replies;
    }

    @Test
    void expiresUnreadKeysAndPublishesEvent() throws IOException {
        try (RawClient subscriber = server.connect()) {
            subscriber.ask("CONFIG", "SET", "notify-keyspace-events", "Ex");
            subscriber.ask("SUBSCRIBE", "__keyevent@0__:expired");
            assertEquals("OK", ask("SET kept 1 EX 1000"));
            assertEquals("2", ask("RPUSH list a b"));
            assertEquals("1", ask("PEXPIRE list 1"));
            assertEquals("[\"message\", \"__keyevent@0__:expired\", \"list\"]", subscriber.read());
        }
        assertEquals("[\"kept\"]", ask("KEYS *"));
        assertEquals("1", ask("RPUSH list c"));
        assertEquals("-1", ask("TTL list"));
    }

    @Test
    void runsScriptsOnTheirOneKeyOnly() throws IOException {
        String script = "redis.call('incr',KEYS[1]);return(redis.call('get',KEYS[1]))";
        assertEquals("\"1\"", ask("EVAL " + script + " 1 a"));
        String sha = ask("SCRIPT LOAD " + script).replace("\"", "");
        assertEquals("\"1\"", ask("EVALSHA " + sha + " 1 b"));
        assertEquals("[1]", ask("SCRIPT EXISTS " + sha));
        for (String other : List.of("b", "{a}b")) {
            assertSays("-CROSSSLOT with protocol = paxos", "EVAL redis.call('set',ARGV[1],7) 1 a " + other);
            assertEquals("1", ask("EVAL redis.pcall('set',ARGV[1],7);return(1) 1 a " + other));
        }
        assertSays("nothing was done", "EVAL redis.call('del',KEYS[1]);redis.call('dbsize') 1 a");
        assertSays("nothing was done", "EVAL redis.call('flushdb') 1 a");
        assertEquals("[\"1\", \"1\"]", ask("MGET a b"));
        assertEquals("OK", ask("SCRIPT FLUSH"));
        assertSays("-NOSCRIPT", "EVALSHA " + sha + " 1 a");
        assertEquals("2", ask("DBSIZE"));
    }

    @Test
    void servesABlockedClientWhenItsListIsFilled() throws IOException {
        try (RawClient waiting = server.connect()) {
            waiting.send(RawClient.command(List.of("BLPOP", "jobs", "0")));
            await("it is blocked", () -> ask("INFO clients").contains("blocked_clients:1"));
            assertEquals("2", ask("RPUSH jobs a b"));
            assertEquals("[\"jobs\", \"a\"]", waiting.read());
        }
        assertEquals("[\"jobs\", \"b\"]", ask("BLPOP jobs 0"));
        assertEquals("nil", ask("BLPOP jobs 0.01"));
        assertSays("on several keys cannot be atomic", "BLPOP jobs others 0");
    }

    @Test
    void remembersTheIdsOfEachKeyEvenAfterItIsDeleted() throws IOException {
        assertEquals("5", ask("KV.ONCE id INCRBY a 5"));
        assertEquals("1", ask("DEL a"));
        assertEquals("5", ask("KV.ONCE id INCRBY a 5"));
        assertEquals("0", ask("DBSIZE"));
        assertSays("belongs to another command", "KV.ONCE id INCRBY a 6");
        assertEquals("6", ask("KV.ONCE id INCRBY b 6"));
    }

    @Test
    void keepsTokensAndFencesAcrossAFlush() throws IOException {
        long first = Long.parseLong(ask("KV.LOCK door ann 60000"));
        assertEquals("nil", ask("KV.LOCK door bob 60000"));
        assertEquals("1", ask("KV.RENEW door " + first + " 60000"));
        assertEquals("1", ask("KV.UNLOCK door " + first));
        long second = Long.parseLong(ask("KV.LOCK door bob 60000"));
        assertTrue(second > first, second + " after " + first);
        assertEquals("nil", ask("KV.FENCE " + second + " GET room"));
        assertEquals("OK", ask("FLUSHALL"));
        assertSays("-FENCED", "KV.FENCE " + first + " SET room messy");
        assertEquals(Long.toString(second), ask("KV.UNFENCE room"));
        assertEquals("OK", ask("KV.FENCE " + first + " SET room messy"));
        assertTrue(Long.parseLong(ask("KV.LOCK door ann 60000")) > second);
    }

    @Test
    void refusesToEnlargeAKeyBeyondItsLimit() throws IOException {
        String part = "x".repeat(900_000);
        assertEquals("1", ask("RPUSH list " + part));
        assertEquals("2", ask("RPUSH list " + part));
        String refusal = "-TOOLARGE with protocol = paxos a key holds at most 2097152 bytes";
        assertSays(refusal, "RPUSH list " + part);
        assertSays(refusal, "KV.ONCE id LINDEX list 0");
        assertSays(
                "-TOOLARGE in a namespace with protocol = paxos",
                "EVAL for\ti=1,9\tdo\tredis.call('rpush',KEYS[1],ARGV[1]..i)end 1 list " + part);
        assertEquals("2", ask("LLEN list"));
        assertEquals("OK", ask("LTRIM list 0 0"));
        assertEquals("2", ask("RPUSH list " + part));
    }

    @Test
    void executesAPipelineInOrder() throws IOException {
        List<String> replies = pipeline(IntStream.range(0, KEYS)
                .boxed()
                .flatMap(i -> Stream.of("SET k" + i % 3 + " " + i, "INCR k" + i % 3, "GET k" + i % 3)));
        for (int i = 0; i < KEYS; i++) {
            assertEquals(List.of("OK", "" + (i + 1), "\"" + (i + 1) + "\""), replies.subList(3 * i, 3 * i + 3));
        }
    }

    @Test
    void listsCountsAndFlushesEachDatabase() throws IOException {
        pipeline(IntStream.range(0, KEYS).mapToObj(i -> i % 2 == 0 ? "SET k" + i + " 1" : "SADD k" + i + " a"));
        assertEquals("1", ask("DEL k0"));
        assertEquals("OK", ask("SELECT 3"));
        assertEquals("OK", ask("SET k1 other"));
        assertEquals("[\"k1\"]", ask("KEYS *"));
        assertSays("-CROSSSLOT", "COPY k1 k1 DB 0");
        assertEquals("OK", ask("SELECT 0"));
        assertEquals("" + (KEYS - 1), ask("DBSIZE"));
        assertEquals(KEYS - 1, scan("COUNT 20").size());
        assertEquals(KEYS / 2, scan("TYPE set COUNT 50").size());
        assertEquals("OK", ask("FLUSHDB"));
        assertEquals("0", ask("DBSIZE"));
        assertSays("db3:keys=", "INFO keyspace");
        assertEquals("OK", ask("SELECT 3"));
        assertEquals("\"other\"", ask("GET k1"));
        assertEquals("OK", ask("FLUSHALL"));
        assertEquals("nil", ask("GET k1"));
    }

    private Set<String> scan(String options) throws IOException {
        Set<String> keys = new TreeSet<>();
        String cursor = "0";
        do {
            List<String> words =
                    List.of(ask("SCAN " + cursor + " " + options).substring(2).split("\\W+"));
            cursor = words.getFirst();
            keys.addAll(words.subList(1, words.size()));
        } while (!cursor.equals("0"));
        return keys;
    }

    @Test
    void checksTheKeysAndCommandsOfAUser() throws IOException {
        assertEquals("OK", ask("MSET shared 1 shared 2"));
        assertEquals("OK", ask("ACL SETUSER ann on >secret +@all -del %R~shared ~own*"));
        assertEquals("OK", ask("AUTH ann secret"));
        assertEquals("OK", ask("SET own 1"));
        assertEquals("[\"1\", \"2\"]", ask("MGET own shared"));
        assertSays("-NOPERM", "UNLINK own shared");
        assertSays("-NOPERM", "KV.ONCE id SET shared 3");
        assertSays("-NOPERM", "KV.FENCE 9 GET shared");
        assertSays("no permissions to run the 'del' command", "EVAL redis.call('del',KEYS[1]) 1 own");
        assertEquals("[\"1\", \"2\"]", ask("MGET own shared"));
    }
}
