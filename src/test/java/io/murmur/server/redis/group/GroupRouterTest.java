package io.murmur.server.redis.group;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.script.ScriptSource;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
final class GroupRouterTest {

    @TempDir
    private Path folder = Path.of("");

    private RaftServer server;
    private RawClient client;
    private RawClient other;

    @BeforeEach
    void open() throws IOException {
        server = new RaftServer(folder.resolve("node"));
        client = server.connect();
        other = server.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        other.close();
        server.close();
    }

    @Test
    void onlyOneConditionalSetSucceeds() throws IOException {
        assertEquals("OK", client.ask("SET", "raft:door", "mine", "NX"));
        assertEquals("nil", other.ask("SET", "raft:door", "yours", "NX"));
        assertEquals("\"mine\"", other.ask("GET", "raft:door"));
        assertEquals("\"mine\"", other.ask("GETDEL", "raft:door"));
        assertEquals("1", other.ask("SETNX", "raft:door", "yours"));
        assertEquals("0", client.ask("SETNX", "raft:door", "mine"));
    }

    @Test
    void executesEachOperationIdOnce() throws IOException {
        assertEquals("5", client.ask("KV.ONCE", "id 1", "INCRBY", "raft:paid", "5"));
        assertEquals("5", other.ask("KV.ONCE", "id 1", "incrby", "raft:paid", "5"));
        assertEquals("10", other.ask("KV.ONCE", "id 2", "INCRBY", "raft:paid", "5"));
        assertEquals("OK", client.ask("KV.ONCE", "id 3", "SET", "raft:door", "mine", "NX"));
        assertEquals("OK", client.ask("KV.ONCE", "id 3", "SET", "raft:door", "mine", "NX"));
        assertEquals("2", client.ask("DBSIZE"), "ids are no keys");
        assertTrue(client.ask("KV.ONCE", "id", "INCR", "raft:door").contains("not an integer"));
        assertTrue(other.ask("KV.ONCE", "id 1", "GET", "raft:paid").contains("belongs to another command"));
        assertTrue(other.ask("KV.ONCE", "", "INCR", "raft:paid").contains("is empty"));
        assertTrue(client.ask("KV.ONCE", "id", "SET", "other", "v").contains("NOTSUPPORTED"));
        assertTrue(client.ask("KV.ONCE", "id", "KV.ONCE", "id", "INCR", "raft:paid")
                .contains("NOTSUPPORTED"));
        assertTrue(transact("KV.ONCE id INCR raft:paid").contains("EXECABORT"));
    }

    @Test
    void executesTransactionUnlessWatchedKeyChanged() throws IOException {
        client.ask("SET", "raft:a", "10");
        client.ask("WATCH", "raft:a", "raft:b");
        assertEquals("[OK, QUEUED, QUEUED, QUEUED, [9, PONG, 1]]", transact("DECR raft:a", "PING", "INCR raft:b"));
        client.ask("WATCH", "raft:a");
        other.ask("APPEND", "raft:a", "0");
        assertEquals("[OK, QUEUED, nil]", transact("DEL raft:a"));
        assertEquals("[OK, QUEUED, [\"90\"]]", transact("GET raft:a"), "what was watched is forgotten");
        client.ask("WATCH", "raft:a");
        other.ask("INCR", "raft:a");
        client.ask("UNWATCH");
        assertEquals("[OK, QUEUED, [1]]", transact("DEL raft:a"));
        assertEquals("[OK, []]", transact());
    }

    @Test
    void keepsWatchingAfterExecOrDiscardWithoutMulti() throws IOException {
        for (String stray : List.of("EXEC", "DISCARD")) {
            client.ask("WATCH", "raft:a");
            other.ask("SET", "raft:a", "theirs");
            assertEquals("-ERR " + stray + " without MULTI", client.ask(stray));
            assertEquals("[OK, QUEUED, nil]", transact("SET raft:a mine"), stray);
        }

        assertTrue(transact("GETDEL plain").contains("EXECABORT"));
        client.ask("WATCH", "raft:a");
        other.ask("SET", "raft:a", "theirs");
        assertEquals("OK", client.ask("DISCARD"), "accepted once after a refused EXEC");
        assertEquals("[OK, QUEUED, nil]", transact("SET raft:a mine"));
    }

    @Test
    void mergesLocalRepliesWithLeaderRepliesInTransaction() throws IOException {
        String replies = transact("INCR raft:a", "INFO keyspace", "CLIENT LIST TYPE x", "INCR raft:a", "XINFO HELP");

        assertTrue(
                replies.startsWith("[OK, QUEUED, QUEUED, QUEUED, QUEUED, QUEUED, [1, \"# Keyspace\r\ndb0:keys=1,"),
                replies);
        assertTrue(replies.contains("\", -ERR Unknown client type 'x', 2, [\"XINFO STREAM\""), replies);
        assertEquals("[OK, QUEUED, [\"default\"]]", transact("ACL WHOAMI"));
    }

    @Test
    void setsClientNameOnlyIfTransactionIsExecuted() throws IOException {
        client.ask("WATCH", "raft:a");
        other.ask("SET", "raft:a", "1");
        assertEquals("[OK, QUEUED, nil]", transact("CLIENT SETNAME early"));
        assertEquals("nil", client.ask("CLIENT", "GETNAME"));

        client.send("MULTI\r\nCLIENT SETNAME late\r\nINCR raft:a\r\nEXEC\r\nCLIENT GETNAME\r\n");
        for (String expected : List.of("OK", "QUEUED", "QUEUED", "[OK, 2]", "\"late\"")) {
            assertEquals(expected, client.read());
        }
    }

    @Test
    void limitsSizeOfLocalRepliesInTransaction() throws IOException {
        String replies = transact(Collections.nCopies(400, "COMMAND").toArray(String[]::new));

        assertTrue(replies.endsWith("this command was not executed]]"));
        assertEquals("PONG", client.ask("PING"));
    }

    @Test
    void sendsTheReplyBeforeTheMessagesThatItsCommandCaused() throws IOException {
        client.ask("CONFIG", "SET", "notify-keyspace-events", "E$");
        client.ask("HELLO", "3");
        client.ask("PSUBSCRIBE", "*");
        for (int round = 0; round < 20; round++) {
            assertEquals("[OK, QUEUED, [1]]", transact("PUBLISH news a"));
            assertTrue(client.read().endsWith("\"a\"]"));
            assertEquals("1", client.ask("EVAL", "return redis.call('publish', 'news', 'b')", "0"));
            assertTrue(client.read().endsWith("\"b\"]"));
            assertEquals("1", client.ask("PUBLISH", "news", "c"));
            assertTrue(client.read().endsWith("\"c\"]"));
            assertEquals("OK", client.ask("SET", "raft:d", "1"));
            assertTrue(client.read().endsWith("\"raft:d\"]"));
        }

        client.send("BLPOP raft:list 0\r\n");
        other.ask("PUBLISH", "news", "e");
        assertTrue(client.read().endsWith("\"e\"]"), "a waiting command holds nothing back");
    }

    @Test
    void flushesWithoutKeyspaceEvents() throws IOException {
        client.ask("SET", "raft:a", "1");
        client.ask("CONFIG", "SET", "notify-keyspace-events", "Eg");
        other.ask("PSUBSCRIBE", "*");

        assertEquals("OK", client.ask("FLUSHDB"));

        assertEquals("[OK, QUEUED, QUEUED, [0, 1]]", transact("EXISTS raft:a", "PUBLISH news done"));
        assertEquals("[\"pmessage\", \"*\", \"news\", \"done\"]", other.read());
        assertTrue(client.ask("KV.FLUSH", "raft:a").startsWith("-ERR unknown command"));
    }

    @Test
    void helpOmitsAdviceForOtherNamespaces() throws IOException {
        String help = client.ask("XGROUP", "HELP");

        assertTrue(help.contains("Adds a group. Needs protocol = raft or paxos.\""), help);
        assertEquals("-ERR wrong number of arguments for 'xgroup|help' command", client.ask("XGROUP", "HELP", "x"));
    }

    @Test
    void servesBitmapsUpToTheLimitOfRedis() throws IOException {
        assertEquals(
                "-ERR string exceeds maximum allowed size (proto-max-bulk-len)",
                client.ask("BITFIELD", "raft:a", "SET", "u8", "4294967295", "1"));
        assertEquals("0", client.ask("GETBIT", "raft:a", "4294967295"));
        assertEquals("[0]", client.ask("BITFIELD", "raft:a", "GET", "u8", "#100000000"));
        assertEquals("0", client.ask("EXISTS", "raft:a"));

        assertEquals("0", client.ask("SETBIT", "raft:a", "4294967295", "1"));
        assertEquals("4294967295", other.ask("BITPOS", "raft:a", "1"));
        assertEquals("536870912", other.ask("STRLEN", "raft:a"));
        assertTrue(other.ask("GET", "raft:a").startsWith("-TOOLARGE the command needs 536870912 bytes"));
        assertEquals("1", other.ask("DBSIZE"));
    }

    /// Redis 7.2 and later also execute the blocked command again. Redis 7.0 used the key that was filled first.
    @Test
    void servesBlockedClientFromTheFirstKeyThatItNamed() throws IOException {
        client.send("BLPOP raft:a raft:b 0\r\n");
        transactAt(other, "RPUSH raft:b 1", "RPUSH raft:a 2");

        assertEquals("[\"raft:a\", \"2\"]", client.read());
    }

    @Test
    void blockedReadOfTheLastEntryGetsTheNewestOne() throws IOException {
        client.send("XREAD BLOCK 0 STREAMS raft:s +\r\n");
        transactAt(other, "XADD raft:s 1-1 f old", "XADD raft:s 2-1 f new");

        assertEquals("[[\"raft:s\", [[\"2-1\", [\"f\", \"new\"]]]]]", client.read());
    }

    @Test
    void scriptsReadInfoOfTheNode() throws IOException {
        String field = "return redis.call('info', ARGV[1]):match(ARGV[2] .. ':([^\\r]+)')";

        assertEquals("\"7.4.0\"", client.ask("EVAL", field, "0", "server", "redis_version"));
        assertEquals("\"noeviction\"", client.ask("EVAL_RO", field, "0", "default", "maxmemory_policy"));
        assertEquals("nil", client.ask("EVAL", field, "0", "server", "maxmemory_policy"));
        other.ask("PING");
        assertEquals("\"2\"", client.ask("EVAL", field, "0", "clients", "connected_clients"));
    }

    @Test
    void waitDoesNotBlockInTransaction() throws IOException {
        assertEquals(
                "[OK, QUEUED, QUEUED, QUEUED, [1, 0, [0, 0]]]", transact("INCR raft:a", "WAIT 5 0", "WAITAOF 1 5 0"));
    }

    @Test
    void scriptsAndMoveCannotUseDisabledDatabases() throws IOException {
        String script = "redis.call('select', ARGV[1]); return redis.call('set', KEYS[1], ARGV[1])";
        server.databases(false);
        String refusal = client.ask("SELECT", "1");
        assertTrue(refusal.contains("until its operator enables the others"), refusal);
        String inScript = client.ask("EVAL", script, "1", "raft:a", "1");
        assertTrue(inScript.startsWith(refusal), inScript);
        assertEquals("OK", client.ask("EVAL", script, "1", "raft:a", "0"));
        assertEquals(
                "\"0\"",
                client.ask("EVAL", "redis.pcall('select', 1); return redis.call('get', KEYS[1])", "1", "raft:a"));
        assertTrue(client.ask("MOVE", "raft:a", "1").contains("out of range"));
        assertTrue(client.ask("COPY", "raft:a", "raft:b", "DB", "1").contains("out of range"));
        assertTrue(client.ask("EVAL", "return redis.call('move', KEYS[1], 1)", "1", "raft:a")
                .contains("out of range"));

        server.databases(true);
        assertEquals("OK", other.ask("SELECT", "1"));
        assertEquals("0", other.ask("EXISTS", "raft:a", "raft:b"));
        assertEquals("OK", client.ask("EVAL", script, "1", "raft:a", "1"));
        assertEquals("\"1\"", other.ask("GET", "raft:a"));
    }

    @Test
    void selectInTransactionAppliesOnlyIfExecuted() throws IOException {
        client.send("MULTI\r\nSET raft:a 0\r\nSELECT 1\r\nSET raft:a 1\r\nEXEC\r\nGET raft:a\r\n");
        for (String expected : List.of("OK", "QUEUED", "QUEUED", "QUEUED", "[OK, OK, OK]", "\"1\"")) {
            assertEquals(expected, client.read());
        }
        assertEquals("\"0\"", other.ask("GET", "raft:a"));
        client.ask("WATCH", "raft:a");
        client.ask("SET", "raft:a", "2");
        assertEquals("[OK, QUEUED, nil]", transact("SELECT 0"));
        assertEquals("\"2\"", client.ask("GET", "raft:a"));
        assertTrue(transact("SELECT 16").contains("out of range"));
        assertTrue(transact("SELECT 0", "SUBSCRIBE news").contains("SUBSCRIBE cannot be in a transaction"));
    }

    @Test
    void allowsKeysInScriptOrTransactionOnlyIfPatternStaysInGroup() throws IOException {
        client.ask("SET", "raft:a", "1");
        client.ask("SET", "spread:{x}:a", "1");
        assertEquals("[OK, QUEUED, [[\"raft:a\"]]]", transact("KEYS raft:*"));
        String list = "return redis.call('keys', ARGV[1])";
        assertEquals("[\"spread:{x}:a\"]", client.ask("EVAL", list, "1", "spread:{x}", "spread:{x}:*"));
        assertTrue(client.ask("EVAL", list, "1", "spread:{x}", "spread:*").contains("CROSSSLOT"));
        assertTrue(transact("DEL raft:a", "FLUSHDB").contains("CROSSSLOT"));
        assertEquals("1", client.ask("EXISTS", "raft:a"));
    }

    /// Sends a whole transaction in one write, as clients do, and returns the replies.
    private String transact(String... commands) throws IOException {
        return transactAt(client, commands);
    }

    private static String transactAt(RawClient client, String... commands) throws IOException {
        StringBuilder all = new StringBuilder("MULTI\r\n");
        for (String command : commands) {
            all.append(command).append("\r\n");
        }
        client.send(all.append("EXEC\r\n").toString());
        String[] replies = new String[commands.length + 2];
        for (int i = 0; i < replies.length; i++) {
            replies[i] = client.read();
        }
        return Arrays.toString(replies);
    }

    @Test
    void refusesTransactionOverSeveralNamespaces() throws IOException {
        String refused = transact("SET raft:a 1", "SET plain 1");
        assertTrue(refused.contains("-EXECABORT") && refused.contains("protocol = raft"), refused);
        String spread = transact("SET spread:a 1", "SET spread:b 1");
        assertTrue(spread.contains("-EXECABORT") && spread.contains("CROSSSLOT"), spread);
        String unknown = transact("SET raft:a 1", "OBJECT FREQ raft:h");
        assertTrue(unknown.contains("-EXECABORT") && unknown.contains("OBJECT FREQ is not supported"), unknown);
        assertEquals("0", client.ask("EXISTS", "raft:a"));
        assertEquals("0", client.ask("EXISTS", "plain"));
        assertEquals("[OK, QUEUED, QUEUED, [OK, 2]]", transact("SET spread:{x}:a 1", "INCR spread:{x}:a"));
    }

    @Test
    void namesTheNamespaceThatCausesAnError() throws IOException {
        String leaderless = "the namespace default (protocol = active)";
        assertTrue(client.ask("LSET", "plain", "0", "1").contains(leaderless));
        assertTrue(client.ask("SET", "plain", "1", "NX").contains(leaderless));
        assertTrue(client.ask("EXPIRE", "plain", "1", "NX").contains(leaderless));
        assertTrue(client.ask("ZADD", "plain", "NX", "1", "m").contains(leaderless));
        assertTrue(transact("GETDEL plain").contains(leaderless));
        assertEquals("OK", client.ask("WATCH", "plain"));
        assertTrue(transact("SET raft:a 1").contains(leaderless));
        assertTrue(client.ask("MGET", "raft:a", "plain")
                .contains("raft (protocol = raft) and default (protocol = active)"));
        assertTrue(transact("SET raft:a 1", "SET spread:a 1")
                .contains("raft (protocol = raft) and spread (protocol = raft)"));
        assertTrue(client.ask("MOVE", "spread:a", "1").contains("the namespace spread"));
        assertTrue(client.ask("EVAL", "return redis.call('get', 'spread:a')", "1", "raft:a")
                .contains("its namespace is spread"));
        assertEquals(
                "-CROSSSLOT Keys in request don't hash to the same slot", client.ask("MGET", "spread:a", "spread:b"));
    }

    @Test
    void errorsExplainWhichNamespaceIsNeeded() throws IOException {
        String refused = client.ask("SETNX", "plain", "1");
        assertTrue(refused.startsWith("-NOTSUPPORTED SETNX needs keys of a namespace with protocol = raft"), refused);
        assertTrue(client.ask("MGET", "raft:a", "plain").startsWith("-CROSSSLOT some of the keys"));
        assertTrue(client.ask("MGET", "spread:a", "spread:b").startsWith("-CROSSSLOT Keys in request"));
        assertTrue(client.ask("MOVE", "spread:a", "1").startsWith("-CROSSSLOT"));

        assertEquals("OK", client.ask("SET", "raft:a", "1"));
        assertTrue(client.ask("OBJECT", "IDLETIME", "raft:a").startsWith("-NOTSUPPORTED"));
        assertEquals("1", client.ask("MOVE", "raft:a", "1"));
        assertEquals("-ERR syntax error", client.ask("SET", "raft:a", "1", "BAD"));
    }

    /// The commands of one connection take effect in order, even if they go to different groups.
    @Test
    void keepsOrderAcrossPartitions() throws IOException {
        StringBuilder pipeline = new StringBuilder();
        for (int i = 0; i < 200; i++) {
            pipeline.append("INCR spread:")
                    .append(i % 7)
                    .append("\r\nGET spread:")
                    .append(i % 5)
                    .append("\r\n");
        }
        client.send(pipeline.toString());
        int[] counts = new int[7];
        for (int i = 0; i < 200; i++) {
            assertEquals(Integer.toString(++counts[i % 7]), client.read());
            int count = counts[i % 5];
            assertEquals(count == 0 ? "nil" : "\"" + count + "\"", client.read());
        }
    }

    @Test
    void findsKeysOfAllNamespaces() throws IOException {
        TreeSet<String> keys = new TreeSet<>();
        for (int i = 0; i < 50; i++) {
            for (String name : List.of("raft:", "spread:", "plain:")) {
                assertEquals("OK", client.ask("SET", name + i, "v"));
                keys.add(name + i);
            }
        }
        client.ask("SET", "raft:ended", "v", "PX", "1");
        // Wait without reading the key, because a read could remove it.
        long expiry = System.currentTimeMillis() + 1;
        await("the key expires", () -> System.currentTimeMillis() > expiry);
        assertEquals("150", client.ask("DBSIZE"));
        assertEquals(keys, new TreeSet<>(elements(client.ask("KEYS", "*"))));
        assertEquals(keys, scan(""));
        assertEquals(keys, scan(" TYPE string"));
        assertTrue(keys.containsAll(elements("[" + client.ask("RANDOMKEY") + "]")));
        assertTrue(client.ask("INFO", "keyspace").contains("db0:keys=150,expires=0"));
        client.ask("SELECT", "1");
        assertEquals("OK", client.ask("SET", "raft:1", "v"));
        assertEquals("1", client.ask("DBSIZE"));
        assertEquals("OK", client.ask("FLUSHDB"));
        assertEquals("0", client.ask("DBSIZE"));
        assertEquals("150", other.ask("DBSIZE"));
        assertEquals("OK", client.ask("FLUSHALL"));
        assertEquals("0", other.ask("DBSIZE"));
        assertEquals("0", other.ask("EXISTS", "raft:7"));
    }

    private static List<String> elements(String listing) {
        String words = listing.replace("\"", "");
        return Arrays.asList(words.substring(1, words.length() - 1).split(", ", -1));
    }

    private Set<String> scan(String options) throws IOException {
        TreeSet<String> found = new TreeSet<>();
        String cursor = "0";
        do {
            client.send("SCAN " + cursor + " COUNT 20" + options + "\r\n");
            String page = client.read();
            cursor = page.substring(2, page.indexOf(',') - 1);
            String keys = page.substring(page.indexOf(' ') + 1, page.length() - 1);
            if (!keys.equals("[]")) {
                found.addAll(elements(keys));
            }
        } while (!cursor.equals("0"));
        return found;
    }

    /// The keys of a `together` namespace can have any slot, but they are all in one group.
    @Test
    void listsKeysOfSlot() throws IOException {
        try (RawClient ofCluster = server.connectToCluster()) {
            for (String tag : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
                String slot = ofCluster.ask("CLUSTER", "KEYSLOT", "{" + tag + "}");
                client.ask("SET", "raft:{" + tag + "}", "v");
                client.ask("SET", "spread:{" + tag + "}", "v");
                assertEquals("2", ofCluster.ask("CLUSTER", "COUNTKEYSINSLOT", slot));
                assertEquals(
                        Set.of("raft:{" + tag + "}", "spread:{" + tag + "}"),
                        Set.copyOf(elements(ofCluster.ask("CLUSTER", "GETKEYSINSLOT", slot, "10"))));
            }
        }
    }

    @Test
    void reportsTheSyncOfASingleReplicaAsProcessing() throws IOException {
        String delays = client.ask("KV.DELAYS", "SET", "raft:a", "1");
        assertTrue(delays.contains("\"reply\", OK") && delays.contains("\"replica\""), delays);
        assertTrue(delays.contains("\"network\", 0,"), delays);
    }

    /// Redis does the same. The client may have read the value in between and may rely on it.
    @Test
    void abortsIfWatchedKeyWasCreatedAndDeleted() throws IOException {
        client.ask("WATCH", "raft:a");
        other.ask("SET", "raft:a", "1");
        assertEquals("\"1\"", client.ask("GET", "raft:a"));
        other.ask("DEL", "raft:a");
        assertEquals("[OK, QUEUED, nil]", transact("GET raft:a"));
        client.ask("WATCH", "raft:a");
        assertEquals("[OK, QUEUED, [nil]]", transact("GET raft:a"));
    }

    /// No command may crash a node, because each new leader would then crash too.
    @Test
    void rejectsHugeBitOffsetAndKeepsServing() throws IOException {
        String far = Long.toString(Long.MAX_VALUE);
        String refused = client.ask("BITFIELD_RO", "raft:a", "GET", "u8", far);
        assertTrue(refused.startsWith("-ERR bit offset is not an integer"), refused);
        assertEquals("PONG", client.ask("PING"));
        assertEquals("0", client.ask("EXISTS", "raft:a"));
    }

    @Test
    void rejectsReplyLargerThanMessageLimit() throws IOException {
        String value = "v".repeat(400_000);
        for (int i = 0; i < 4; i++) {
            assertEquals("OK", client.ask("SET", "raft:" + i, value));
        }
        String refused = client.ask("MGET", "raft:0", "raft:1", "raft:2", "raft:3");
        assertTrue(refused.startsWith("-TOOLARGE"), refused);
    }

    /// The replies to the reads need not be written to the log with the write that follows them.
    @Test
    void executesWriteAfterManyLargeReads() throws IOException {
        assertEquals("OK", client.ask("SET", "raft:a", "v".repeat(400_000)));
        client.send("GET raft:a\r\n".repeat(20) + "INCR raft:n\r\n");
        for (int i = 0; i < 20; i++) {
            assertEquals(400_002, client.read().length());
        }
        assertEquals("1", client.read());
    }

    @Test
    void rejectsTransactionThatWatchesOtherNamespace() throws IOException {
        assertEquals("OK", client.ask("WATCH", "plain"));
        String refused = transact("SET raft:a 1");
        assertTrue(refused.contains("-EXECABORT") && refused.contains("a watched key"), refused);
        assertEquals("[OK, QUEUED, [OK]]", transact("SET raft:a 1"));
        client.ask("WATCH", "plain");
        assertTrue(transact().contains("a watched key"));
    }

    @Test
    void watchesKeyThatHasExpired() throws IOException {
        client.ask("SET", "raft:a", "1", "PX", "1");
        awaitValue("the key expires", () -> client.ask("PTTL", "raft:a"), "-2"::equals);
        client.ask("SET", "raft:a", "1", "PXAT", "1");
        client.ask("WATCH", "raft:a");
        assertEquals("[OK, QUEUED, [nil]]", transact("GET raft:a"));
    }

    @Test
    void findsCollectionsByTypeAndFlushesThem() throws IOException {
        client.ask("RPUSH", "raft:list", "x".repeat(2_000), "y".repeat(2_000));
        client.ask("HSET", "spread:hash", "f", "v");
        client.ask("SET", "raft:text", "list");
        assertEquals(Set.of("raft:list"), scan(" TYPE list"));
        assertEquals(Set.of("spread:hash"), scan(" TYPE HASH"));
        assertEquals("3", client.ask("DBSIZE"), "pages are no keys");
        assertEquals("OK", client.ask("FLUSHALL"));
        assertEquals("0", client.ask("DBSIZE"));
    }

    @Test
    void servesBlockedClientBeforeItsNextCommand() throws IOException {
        client.send("BLPOP raft:a raft:b 0\r\nLLEN raft:b\r\n");
        assertEquals("nil", other.ask("BLPOP", "raft:b", "0.01"));
        other.ask("RPUSH", "raft:b", "first", "second");
        assertEquals("[\"raft:b\", \"first\"]", client.read());
        assertEquals("1", client.read());
        assertEquals("[OK, QUEUED, [nil]]", transact("BLPOP raft:a 0"));
    }

    @Test
    @Full
    void runsScriptsInEveryPartition() throws IOException {
        String sha = client.ask("SCRIPT", "LOAD", "return redis.call('INCR', KEYS[1] .. ARGV[1])")
                .replace("\"", "");
        assertEquals("[1, 0]", other.ask("SCRIPT", "EXISTS", sha, "0".repeat(40)));
        for (String key : List.of("raft:a", "spread:{a}", "spread:{b}", "spread:{c}")) {
            assertEquals("1", other.ask("EVALSHA", sha, "1", key, "-undeclared"));
        }
        assertTrue(
                client.ask("EVAL", "return redis.call('SET', 'plain', 1)", "0").startsWith("-CROSSSLOT"));
        assertTrue(client.ask("EVAL", "return 1", "1", "plain").startsWith("-NOTSUPPORTED"));
        assertEquals("-ERR Number of keys can't be negative", client.ask("EVAL", "return 1", "-1"));
        assertTrue(client.ask("EVAL", "redis.call('SET', 'raft:half', 1) while true do end", "0")
                .startsWith("-"));
        assertEquals("0", client.ask("EXISTS", "raft:half"));
        assertEquals("OK", client.ask("SCRIPT", "FLUSH"));
        assertTrue(other.ask("EVALSHA", sha, "1", "spread:{a}", "").startsWith("-NOSCRIPT"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1 spread:{a}"})
    void scriptOfEvalExistsAndThenRunsInEveryPartition(String keys) throws IOException {
        String source = "return(" + keys.length() + "+7000)";
        String sha = ScriptSource.of(source.getBytes(StandardCharsets.UTF_8)).digest();
        assertEquals("[0]", other.ask("SCRIPT", "EXISTS", sha));
        String result = client.ask(("EVAL " + source + " " + keys).split(" ", -1));

        assertEquals("[0, 1, 0, 1]", other.ask("SCRIPT", "EXISTS", "0".repeat(40), sha, "short", sha));

        for (String key : List.of("raft:a", "spread:{b}", "spread:{c}")) {
            assertEquals(result, other.ask("EVALSHA", sha, "1", key));
        }
    }

    @Test
    void restrictsScriptsToUserPermissions() throws IOException {
        assertEquals("OK", other.ask("ACL", "SETUSER", "ann", "on", "nopass", "+@all", "~raft:ann*"));
        client.ask("AUTH", "ann", "any");
        String script = "return redis.call('INCR', ARGV[1])";
        assertEquals("1", client.ask("EVAL", script, "0", "raft:ann"));
        assertTrue(client.ask("EVAL", script, "0", "raft:bob").startsWith("-"));
        assertTrue(client.ask("KV.ONCE", "id", "EVAL", script, "0", "raft:bob").startsWith("-"));
        assertTrue(transact("EVAL \"" + script + "\" 0 raft:bob").contains("[-"));
        assertTrue(client.ask("SORT", "raft:ann-list", "STORE", "raft:bob").startsWith("-NOPERM"));
        assertEquals("0", other.ask("EXISTS", "raft:bob"));
    }

    @Test
    void publishesMessagesOfCommittedCommands() throws IOException {
        client.ask("CONFIG", "SET", "notify-keyspace-events", "Ex");
        other.ask("PSUBSCRIBE", "*");
        assertEquals("[OK, QUEUED, QUEUED, [OK, 1]]", transact("SET raft:a 1 PX 1", "PUBLISH news done"));
        assertEquals("[\"pmessage\", \"*\", \"news\", \"done\"]", other.read());
        assertEquals("[\"pmessage\", \"*\", \"__keyevent@0__:expired\", \"raft:a\"]", other.read());
    }

    @Test
    void refusesWriteWhoseContextIsOutdated() throws IOException {
        String context = client.ask("KV.SET", "raft:a", "1").replace("\"", "");
        assertEquals(
                "[\"values\", [\"1\"], \"context\", \"" + context + "\"]", other.ask("KV.GET", "raft:a", "R", "2"));
        String next = other.ask("KV.SET", "raft:a", "2", "CONTEXT", context, "ID", "7", "FIRST");
        assertEquals(next, other.ask("KV.SET", "raft:a", "2", "CONTEXT", context, "ID", "7"));
        assertTrue(client.ask("KV.DEL", "raft:a", "CONTEXT", context).startsWith("-CONFLICT"));
        assertEquals("\"2\"", client.ask("GET", "raft:a"));
    }

    /// Clients send `INFO` when they connect, so it must not read all keys.
    @Test
    void infoEstimatesLargeKeyCount() throws IOException {
        client.ask("EVAL", "for i = 1, 10000 do redis.call('SET', 'raft:' .. i, '') end", "0");
        assertEquals("10000", client.ask("DBSIZE"));
        long shown = Long.parseLong(client.ask("INFO", "keyspace").replaceAll("(?s).*keys=([0-9]+).*", "$1"));
        assertTrue(shown != 10_000 && Math.abs(shown - 10_000) < 700, "estimated " + shown);
    }

    @Test
    void blockingStreamReadWaitsForNewEntries() throws IOException {
        other.ask("XGROUP", "CREATE", "raft:log", "workers", "$", "MKSTREAM");
        other.ask("XADD", "raft:log", "1-1", "f", "old");
        client.send("XREAD BLOCK 0 STREAMS raft:log $\r\n");
        await("XREAD blocks", () -> other.ask("CLIENT", "LIST").contains("cmd=xread"));
        other.ask("XADD", "raft:log", "1-2", "f", "new");
        assertEquals("[[\"raft:log\", [[\"1-2\", [\"f\", \"new\"]]]]]", client.read());
        assertEquals("\"stream\"", client.ask("OBJECT", "ENCODING", "raft:log"));
    }

    @Test
    void rejectsCommandsThatWouldExhaustLeaderMemory() throws IOException {
        client.ask("SADD", "raft:s", "m".repeat(400_000));
        assertTrue(client.ask("SINTERCARD", "4", "raft:s", "raft:s", "raft:s", "raft:none")
                .startsWith("-TOOLARGE"));
        assertTrue(client.ask("EVAL", "local t = {} for i = 1, 20 do t[i] = {ok = ('x'):rep(60000)} end return t", "0")
                .startsWith("-TOOLARGE"));
        assertTrue(client.ask("EVAL", "return redis.call('SET', ('raft:'):rep(20000), 1)", "0")
                .contains("too large"));
        String[] watch = ("WATCH" + (" raft:" + "k".repeat(4_000)).repeat(300)).split(" ", -1);
        assertEquals("OK", client.ask(watch));
        assertTrue(client.ask(watch).startsWith("-TOOLARGE"));
    }

    @Test
    void abortsEmptyTransactionIfWatchedKeyChanged() throws IOException {
        client.ask("WATCH", "raft:a");
        assertEquals("[OK, []]", transact());
        client.ask("WATCH", "raft:a");
        other.ask("SET", "raft:a", "1");
        assertEquals("[OK, nil]", transact());
    }
}
