package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `KV.ONCE` with sequence numbers and with transactions, in each kind of namespace. In the commands, `@`
/// stands for the prefix of the keys, and `_` stands for a space within an argument.
@Execution(ExecutionMode.CONCURRENT)
final class OnceCommandsTest {

    @TempDir
    private Path folder = Path.of("");

    private RaftServer server;
    private RawClient client;
    private RawClient other;
    private String prefix = "raft:";

    @BeforeEach
    void open() throws IOException {
        List<Namespace> named = List.of(
                Namespace.raft("raft", 1, true),
                Namespace.raft("spread", 1, false),
                Namespace.spread("two", 1, CommitProtocol.TWO_PHASE),
                Namespace.spread("three", 1, CommitProtocol.THREE_PHASE),
                Namespace.paxos("p", 1));
        server = new RaftServer(folder.resolve("node"), new Namespaces(TestNamespace.active("default", 1, 1), named));
        client = server.connect();
        other = server.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        other.close();
        server.close();
    }

    private String ask(RawClient at, String line) throws IOException {
        return at.ask(Stream.of(line.split(" ", -1))
                .map(word -> word.replace('_', ' ').replace("@", prefix))
                .toArray(String[]::new));
    }

    private void assertReply(String expected, String line) throws IOException {
        assertEquals(expected, ask(client, line), line);
    }

    private void assertStarts(String start, String line) throws IOException {
        String reply = ask(client, line);
        assertTrue(reply.startsWith(start), line + ": " + reply);
    }

    /// Sends a command, and retries it on another connection.
    private void assertOnce(String expected, String line) throws IOException {
        assertReply(expected, line);
        assertEquals(expected, ask(other, line), line);
    }

    private void pipeline(String... lines) throws IOException {
        client.send(String.join("\r\n", lines) + "\r\n");
    }

    private String transfer(RawClient at, String end) throws IOException {
        assertEquals("OK", ask(at, "MULTI"));
        assertEquals("QUEUED", ask(at, "INCR @{a}"));
        assertEquals("QUEUED", ask(at, "DECR @{b}"));
        return ask(at, "KV.ONCE " + end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft:", "spread:", "three:", "p:"})
    void executesEachSequenceNumberOnce(String keys) throws IOException {
        prefix = keys;
        assertOnce("5", "KV.ONCE id SEQ 1 INCRBY @n 5");
        assertOnce("10", "KV.ONCE id SEQ 9 INCRBY @n 5");
        assertOnce("15", "KV.ONCE id INCRBY @n 5");
        assertStarts("-SUPERSEDED", "KV.ONCE id SEQ 1 INCRBY @n 5");
        assertStarts("-ERR the operation id belongs to another command", "KV.ONCE id SEQ 9 GET @n");
        assertStarts("-NOSCRIPT", "KV.ONCE id SEQ 10 EVALSHA " + "0".repeat(40) + " 1 @n");
        assertOnce("16", "KV.ONCE id SEQ 11 EVAL return_redis.call('incr',KEYS[1]) 1 @n");
        assertOnce("17", "KV.ONCE id SEQ 12 KV.FENCE 7 INCR @n");
        assertStarts("[\"reply\", 18, ", "KV.DELAYS KV.ONCE id SEQ 13 INCR @n");
        assertReply("18", "KV.ONCE id SEQ 13 INCR @n");

        String token = ask(client, "KV.ONCE id SEQ 14 KV.LOCK @door ann 600000");
        assertOnce("1", "KV.ONCE id SEQ 15 KV.RENEW @door " + token + " 600000");
        assertOnce("1", "KV.ONCE id SEQ 16 KV.UNLOCK @door " + token);
        assertStarts("-SUPERSEDED", "KV.ONCE id SEQ 14 KV.LOCK @door ann 600000");
        assertReply("1", "DBSIZE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"two:", "three:"})
    void executesCommandsAcrossGroupsOnce(String keys) throws IOException {
        prefix = keys;
        assertOnce("1", "KV.ONCE id SEQ 1 MSETNX @{b} 1 @{a} 2");
        assertOnce(
                "5", "KV.ONCE id SEQ 2 EVAL return_redis.call('incr',KEYS[1])+redis.call('incr',KEYS[2]) 2 @{b} @{a}");
        assertOnce("2", "KV.ONCE id SEQ 3 DEL @{b} @{a}");
        assertStarts("-SUPERSEDED", "KV.ONCE id SEQ 1 MSETNX @{b} 1 @{a} 2");
        assertOnce("-ERR no such key", "KV.ONCE id SEQ 4 RENAME @{a} @{b}");
        assertReply("OK", "SET @{a} 1");
        assertReply("-ERR no such key", "KV.ONCE id SEQ 4 RENAME @{a} @{b}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft:", "p:"})
    void remembersThatACommandWasAborted(String keys) throws IOException {
        prefix = keys;
        String large = "KV.ONCE id SEQ 1 EVAL local_s=redis.call('get',KEYS[1])and_string.rep('x',1000000)or''"
                + "_for_i=1,40_do_redis.call('publish','c',s)_end_return_redis.call('incr',KEYS[1]) 1 @n";
        assertReply("OK", "SET @n 1");
        assertStarts("-TOOLARGE", large);
        assertReply("1", "DEL @n");
        assertStarts("-TOOLARGE", large);
        assertReply("1", large.replace("SEQ 1", "SEQ 2"));
    }

    @Test
    void remembersThatARegisterWasFull() throws IOException {
        assertReply("1000000", "SETRANGE p:k 999999 x");
        for (int step = 1 << 19; step >= 1; step /= 2) {
            String more = "APPEND p:k " + "x".repeat(step);
            for (String reply = ""; !reply.startsWith("-"); ) {
                reply = ask(client, more);
            }
        }
        assertStarts("-TOOLARGE with protocol = paxos", "KV.ONCE id SEQ 1 APPEND p:k y");
        assertOnce("1", "KV.ONCE other SEQ 1 DEL p:k");
        assertStarts("-TOOLARGE with protocol = paxos", "KV.ONCE id SEQ 1 APPEND p:k y");
    }

    @Test
    void keepsTheOrderOfAPipeline() throws IOException {
        StringBuilder commands = new StringBuilder();
        for (int i = 1; i <= 200; i++) {
            commands.append("KV.ONCE id")
                    .append(i % 7)
                    .append(" SEQ ")
                    .append(i)
                    .append(" INCR raft:n\r\n");
        }
        client.send(commands.toString());
        for (int i = 1; i <= 200; i++) {
            assertEquals(Integer.toString(i), client.read());
        }
    }

    @Test
    void rejectsUnsupportedCommandsWithoutEffect() throws IOException {
        for (String command : List.of(
                "SET plain v",
                "BLPOP @list 0",
                "XREADGROUP GROUP g c BLOCK 0 STREAMS @s >",
                "FLUSHDB",
                "DEL p:a p:b",
                "WATCH @a",
                "EXEC",
                "KV.ONCE id INCR @n")) {
            assertStarts("-NOTSUPPORTED", "KV.ONCE id SEQ 5 " + command);
        }
        for (String words : List.of("id SEQ", "id SEQ 1", "id SEQ 0 INCR @n", "id SEQ x INCR @n", " SEQ 1 INCR @n")) {
            assertStarts("-ERR", "KV.ONCE " + words);
        }
        assertStarts("-ERR the operation id", "KV.ONCE " + "i".repeat(257) + " SEQ 1 INCR @n");
        assertStarts("-ERR unknown command", "KV.SEQ x INCR @n");
        assertStarts("-ERR unknown command", "KV.ONCE id KV.SETTLE @n x y");
        assertStarts("-NOGROUP", "KV.ONCE id SEQ 1 XREADGROUP GROUP block c STREAMS @s >");
    }

    @Test
    void rejectsSequenceNumbersUntilAllMembersAreUpgraded() throws IOException {
        server.hasSequencedOnce(false);
        assertStarts("-NOTSUPPORTED not all members", "KV.ONCE id SEQ 1 INCR @n");
        assertTrue(transfer(client, "id EXEC").startsWith("-NOTSUPPORTED not all members"));
        assertOnce("1", "KV.ONCE id INCR @n");
    }

    @Test
    void checksPermissionsAndKeepsTheIdsOfUsersApart() throws IOException {
        assertEquals("OK", other.ask("ACL", "SETUSER", "ann", "on", ">pw", "+@all", "~raft:{*"));
        assertEquals("OK", client.ask("AUTH", "ann", "pw"));
        assertEquals("1", ask(other, "KV.ONCE id SEQ 9 INCR @n"));
        assertStarts("-NOPERM", "KV.ONCE id SEQ 9 INCR @n");
        assertStarts("-ERR ACL failure", "KV.ONCE id SEQ 1 EVAL return_redis.call('incr','@n') 0");
        assertEquals("[1, -1]", transfer(client, "id SEQ 10 EXEC"));
        assertEquals("1", ask(other, "KV.ONCE id SEQ 9 INCR @n"));

        assertEquals("OK", other.ask("ACL", "SETUSER", "ann", "-kv.once"));
        assertTrue(transfer(client, "id SEQ 11 EXEC").startsWith("-NOPERM"));
        assertReply("\"1\"", "GET @{a}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft:", "spread:{tag}", "two:", "three:"})
    void executesATransactionOnce(String keys) throws IOException {
        prefix = keys;
        assertEquals("[1, -1]", transfer(client, "id SEQ 1 EXEC"));
        assertEquals("[1, -1]", transfer(other, "id SEQ 1 EXEC"));
        assertEquals("[1, -1]", transfer(other, "id SEQ 1 DISCARD"));
        assertEquals("[2, -2]", transfer(client, "uuid EXEC"));
        assertEquals("[2, -2]", transfer(other, "uuid EXEC"));

        assertEquals("nil", transfer(other, "id SEQ 2 DISCARD"));
        assertEquals("nil", transfer(client, "id SEQ 2 EXEC"));
        assertTrue(transfer(client, "id SEQ 1 EXEC").startsWith("-SUPERSEDED"));
        assertTrue(transfer(client, "id SEQ 0 EXEC").startsWith("-ERR the sequence number"));
        assertReply("[\"2\", \"-2\"]", "MGET @{a} @{b}");
    }

    /// The watched keys are in additional groups, which a retry does not know about.
    @ParameterizedTest
    @ValueSource(strings = {"raft:", "two:", "three:"})
    void resolvesTransactionWithWatchedKeys(String keys) throws IOException {
        prefix = keys;
        String watch = "WATCH @{a} @{c} @{d} @{e} @{f} @{g} @{h}";
        assertReply("OK", watch);
        assertEquals("[1, -1]", transfer(client, "id SEQ 1 EXEC"));
        assertEquals("[1, -1]", transfer(other, "id SEQ 1 DISCARD"));

        assertReply("OK", watch);
        assertEquals("[2, -2]", transfer(other, "id SEQ 2 EXEC"));
        assertEquals("[2, -2]", transfer(client, "id SEQ 2 EXEC"), "its own copy has changed the watched key");

        assertReply("OK", watch);
        assertEquals("OK", ask(other, "SET @{c} changed"));
        assertEquals("nil", transfer(client, "id SEQ 3 EXEC"));
        assertEquals("nil", transfer(other, "id SEQ 3 EXEC"));
        assertReply("[\"2\", \"-2\"]", "MGET @{a} @{b}");
    }

    /// The leader first rejects such commands, and the client's node then sends them again with a flush permit.
    @Test
    void flushesOnce() throws IOException {
        server.close();
        client.close();
        Namespaces namespaces =
                new Namespaces(Namespace.raft("default", 1, true), List.of(Namespace.raft("raft", 1, true)));
        server = new RaftServer(folder.resolve("flushed"), namespaces);
        client = server.connect();
        for (int attempt = 0; attempt < 2; attempt++) {
            pipeline("MULTI", "FLUSHDB", "INCR n", "KV.ONCE id SEQ 1 EXEC");
            for (String expected : List.of("OK", "QUEUED", "QUEUED", "[OK, 1]")) {
                assertEquals(expected, client.read());
            }
            assertReply(Integer.toString(2 + attempt), "INCR n");
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            assertReply("OK", "KV.ONCE id SEQ 2 EVAL return_redis.call('flushdb') 0");
            assertReply(Integer.toString(1 + attempt), "INCR n");
        }
    }

    @Test
    void endsEveryKindOfTransaction() throws IOException {
        assertReply("OK", "SELECT 1");
        prefix = "p:";
        assertTrue(transfer(client, "id SEQ 1 EXEC").startsWith("-EXECABORT"));
        prefix = "raft:";
        pipeline("MULTI", "KV.ONCE id EXEC", "MULTI", "KV.ONCE id DISCARD", "WATCH raft:a", "MULTI", "KV.ONCE id EXEC");
        for (String expected : List.of("OK", "[]", "OK", "nil", "OK", "OK", "[]")) {
            assertEquals(expected, client.read());
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            pipeline("SELECT 0", "MULTI", "ACL WHOAMI", "SELECT 2", "INCR raft:n", "KV.ONCE id EXEC", "GET raft:n");
            for (String expected : List.of("OK", "OK", "QUEUED", "QUEUED", "QUEUED", "[\"default\", OK, 1]", "\"1\"")) {
                assertEquals(expected, client.read());
            }
        }
        pipeline("WATCH two:a", "MULTI", "PUBLISH c m", "KV.ONCE id SEQ 1 EXEC");
        for (String start : List.of("OK", "OK", "QUEUED", "-NOTSUPPORTED")) {
            assertTrue(client.read().startsWith(start), start);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain:", "raft:", "p:"})
    void setsAValueThatExpires(String keys) throws IOException {
        prefix = keys;
        String context = ask(client, "KV.SET @k v EX 100000").replace("\"", "");
        assertEquals(100_000, Double.parseDouble(ask(client, "TTL @k")), 1_000);
        String id = String.format(Locale.ROOT, "5f1c9e0ab37d4268%011x00001", System.currentTimeMillis());
        for (int attempt = 0; attempt < 2; attempt++) {
            String reply = client.ask("KV.SET", prefix + "k", "w", "ID", id, "PX", "50000000", "CONTEXT", context);
            assertTrue(reply.startsWith("\""), reply);
        }
        assertEquals(50_000, Double.parseDouble(ask(client, "TTL @k")), 1_000);
        assertStarts("[\"values\", [\"w\"], ", "KV.GET @k");
        assertStarts("-ERR invalid expire time", "KV.SET @k v EX 0");
        for (String line : List.of("KV.SET @k v EX 1 PX 1", "KV.SET @k v EX", "KV.DEL @k EX 1")) {
            assertReply("-ERR syntax error", line);
        }
        assertStarts("\"", "KV.SET @k v");
        assertReply("-1", "TTL @k");
    }
}
