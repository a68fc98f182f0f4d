package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.TrackingClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the conditional commands and stream deletions of Redis 8 and Valkey in each kind of namespace.
/// `RedisRepliesTest` compares their replies with Redis.
final class ConditionalWritesTest {

    private static final Namespaces NAMESPACES = new Namespaces(
            TestNamespace.active("default", 1, 1),
            List.of(
                    Namespace.raft("raft", 1, true),
                    Namespace.raft("spread", 1, false),
                    Namespace.paxos("paxos", 1),
                    Namespace.spread("bank", 1, CommitProtocol.THREE_PHASE)));

    private static final List<String> ORDERED_KEYS = List.of("raft:k", "spread:k", "bank:k", "paxos:k");

    /// The digest of `c`, as Redis 8.8 reports it.
    private static final String DIGEST = "8c40219a46b9f81b";

    @AutoClose
    private final RaftServer server;

    @AutoClose
    private final RawClient client;

    ConditionalWritesTest(@TempDir Path folder) throws IOException {
        server = new RaftServer(folder, NAMESPACES);
        client = server.connect();
    }

    private String ask(String line) throws IOException {
        return client.ask(line.split(" ", -1));
    }

    /// Sends each command with `key` in place of `$`, and checks the reply that follows its arrow. An error need only
    /// contain the expected text.
    private void play(String key, String dialogue) throws IOException {
        for (String line :
                dialogue.replace("$", key).replace("#", DIGEST).lines().toList()) {
            String[] parts = line.split(" -> ", -1);
            String reply = ask(parts[0]);
            assertTrue(reply.startsWith("-") ? reply.contains(parts[1]) : reply.equals(parts[1]), line + ": " + reply);
            assertEquals(parts[1].matches("-.*|[a-z]+ .*"), reply.startsWith("-"), line + ": " + reply);
        }
    }

    /// The replies to `DELIFEQ` are those of Valkey 9.1.
    @Test
    void comparesStringsInEveryOrderedNamespace() throws IOException {
        for (String key : ORDERED_KEYS) {
            play(key, """
                SET $ a IFEQ a -> nil
                SET $ a IFNE a -> OK
                SET $ b IFEQ x GET -> "a"
                KV.ONCE once$ SET $ b IFEQ a -> OK
                KV.ONCE once$ SET $ b IFEQ a -> OK
                KV.FENCE 5 SET $ c IFEQ b PXAT 4102444800000 -> OK
                KV.FENCE 4 DELEX $ IFEQ c -> -FENCED
                DIGEST $ -> "#"
                MSETEX 1 $ d NX -> 0
                MSETEX 1 $ c XX KEEPTTL -> 1
                PEXPIRETIME $ -> 4102444800000
                DELEX $ IFDNE # -> 0
                EVAL return(redis.call('DELEX',KEYS[1],'IFDEQ','#')) 1 $ -> 1
                DELIFEQ $ c -> 0
                SET $ 12 -> OK
                DELIFEQ $ 1 -> 0
                KV.ONCE id SEQ 1 DELIFEQ $ 12 x -> -ERR wrong number of arguments for 'delifeq' command
                KV.ONCE seq$ SEQ 1 DELIFEQ $ 12 -> 1
                KV.ONCE seq$ SEQ 1 DELIFEQ $ 12 -> 1
                RPUSH $ a -> 1
                DELIFEQ $ a -> -WRONGTYPE
                DELEX $ -> 1
                """);
        }
    }

    /// The digest is that of Redis 8.8.
    @Test
    void comparesAStringThatIsTooLongToRead() throws IOException {
        play("raft:k", """
            SETRANGE $ 40000000 x -> 40000001
            GET $ -> -TOOLARGE
            DIGEST $ -> "c9992451b0eea4c3"
            DELEX $ IFEQ x -> 0
            SET $ short IFDEQ c9992451b0eea4c3 -> OK
            """);
    }

    @Test
    void deletesEntriesInEveryOrderedNamespace() throws IOException {
        for (String key : ORDERED_KEYS) {
            play(key, """
                XGROUP CREATE $ g 0 MKSTREAM -> OK
                XADD $ 1 f v -> "1-0"
                XADD $ MAXLEN 1 ACKED 2 f v -> "2-0"
                XREADGROUP GROUP g c COUNT 1 STREAMS $ > -> [["$", [["1-0", ["f", "v"]]]]]
                XDELEX $ ACKED IDS 2 1 2 -> [2, 2]
                KV.ONCE once$ XACKDEL $ g ACKED IDS 2 1 2 -> [1, -1]
                KV.ONCE once$ XACKDEL $ g ACKED IDS 2 1 2 -> [1, -1]
                XTRIM $ MAXLEN 0 DELREF -> 1
                """);
        }
    }

    @Test
    void setsSeveralKeysWhereMsetDoes() throws IOException {
        for (String prefix : List.of("raft:", "bank:", "spread:{tag}")) {
            play(prefix, """
                MSETEX 3 $a 1 $b 2 $c 3 NX PXAT 4102444800000 -> 1
                MSETEX 2 $d 4 $a 5 NX -> 0
                MSETEX 2 $a 5 $d 4 XX -> 0
                MSETEX 2 $a 6 $b 7 EX 100 -> 1
                MULTI -> OK
                SET $a 8 IFEQ 6 -> QUEUED
                MSETEX 2 $c 9 $d 10 KEEPTTL -> QUEUED
                DELEX $b IFEQ 0 -> QUEUED
                EXEC -> [OK, 1, 0]
                MGET $a $b $c $d -> ["8", "7", "9", "10"]
                PEXPIRETIME $c -> 4102444800000
                MSETEX 3 $a 1 $b -> -ERR wrong number of key-value pairs
                MSETEX 2 $a 1 $b -> -ERR wrong number of key-value pairs
                """);
        }
        play("", """
            MSETEX 2 spread:a 1 spread:b 2 -> -CROSSSLOT
            MSETEX 2 raft:a 1 plain 2 -> -CROSSSLOT
            MSETEX 2 paxos:a 1 paxos:b 2 -> on several keys cannot be atomic
            COMMAND GETKEYS MSETEX 2 a b c d EX 1 -> ["a", "c"]
            COMMAND GETKEYS MSETEX 3 a b c d -> -ERR Invalid arguments
            """);
    }

    @Test
    void onlyAWriteBreaksWatchAndInvalidatesADigest() throws IOException {
        ask("SET raft:k a");
        try (TrackingClient other = TrackingClient.on(server.connect(), "NOLOOP")) {
            other.ask("DIGEST raft:k");
            for (String operand : List.of("x", "a")) {
                other.ask("WATCH raft:k");
                ask("SET raft:k b IFEQ " + operand);
                other.ask("MULTI");
                assertEquals(operand.equals("x"), other.ask("EXEC").equals("[]"));
            }
            other.await("raft:k");
        }
    }

    @Test
    void leaderlessKeysHaveOnlyTheFormsWithoutACondition() throws IOException {
        // These forms need no upgrade.
        server.hasConditionalCommands(false);
        play("", """
            MSETEX 2 a c b 2 PXAT 4102444800000 -> 1
            MSETEX 1 b 3 KEEPTTL -> 1
            PEXPIRETIME b -> 4102444800000
            DIGEST a -> "#"
            SET a 1 IFEQ c -> or with conditions = best-effort
            SET a 1 IFEQ -> -ERR syntax error
            MSETEX 1 a 1 XX -> or with conditions = best-effort
            MSETEX 1 a 1 GET -> -ERR syntax error
            DELEX a IFEQ c -> or with conditions = best-effort
            DELEX a IFEQ -> -ERR wrong number of arguments
            DELIFEQ a c -> or with conditions = best-effort
            XDELEX a IDS 1 1 -> needs keys of a namespace with protocol = raft
            MGET a b -> ["c", "3"]
            DELEX a -> 1
            DIGEST a -> nil
            """);
    }

    @Test
    void refusesAllOfThemWhileAnOlderNodeIsAMember() throws IOException {
        server.hasConditionalCommands(false);
        for (String key : ORDERED_KEYS) {
            for (String command : List.of(
                    "SET $ a EX 9 IFNE b",
                    "DELEX $",
                    "DELIFEQ $ a",
                    "DIGEST $",
                    "KV.ONCE id MSETEX 1 $ a",
                    "KV.FENCE 1 XDELEX $ IDS 1 1",
                    "XACKDEL $ g IDS 1 1",
                    "XADD $ NOMKSTREAM MAXLEN ~ 5 ACKED * f v",
                    "XTRIM $ MINID 1 KEEPREF",
                    "EVAL return(redis.call('SET',KEYS[1],'a','IFNE','b')) 1 $")) {
                play(key, command + " -> not all members of the cluster");
            }
            play(key, """
                XADD $ 1 ACKED DELREF -> "1-0"
                SET $ IFEQ -> OK
                """);
        }
        play("raft:k", """
            MULTI -> OK
            DEL $ -> QUEUED
            SET $ b IFNE a -> QUEUED
            EXEC -> not all members of the cluster
            GET $ -> "IFEQ"
            """);
    }
}
