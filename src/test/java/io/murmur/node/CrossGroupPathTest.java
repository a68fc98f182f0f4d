package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a spread namespace with cross-group transactions gives the same replies as a namespace with one Raft
/// group. The cluster also serves [LocalReadChecks].
final class CrossGroupPathTest {

    /// The commands to compare. `@` stands for the prefix of the keys, and `_` stands for a space within an
    /// argument.
    private static final String COMMANDS = """
        MSET @a 1 @b 2 @c 3 @d 4 @e 5 @a 6
        MGET @e @none @a @b @a @c
        EXISTS @a @b @none @a
        MSETNX @f 1 @g 1 @a 1
        MSETNX @f 1 @g 1 @h 1
        PEXPIREAT @f 99999999999999
        RENAME @f @i
        PEXPIRETIME @i
        RENAME @none @b
        WATCH @a @b @c @d
        MULTI
        DECRBY @a 2
        LPUSH @b wrong
        INCRBY @c 2
        PING
        MGET @a @c @d
        EXEC
        WATCH @a @b @c @d
        SET @d 5
        MULTI
        INCR @e
        INCR @g
        EXEC
        MULTI
        SET @j x
        RENAME @j @k
        APPEND @k y
        GET @k
        EXEC
        EVAL return_redis.call('incr',KEYS[1])+redis.call('incr',KEYS[2])+redis.call('incr',KEYS[3]) 3 @a @b @c
        KV.ONCE @id EVAL return_redis.call('incr',KEYS[1])+redis.call('incr',KEYS[2]) 2 @d @e
        KV.ONCE @id EVAL return_redis.call('incr',KEYS[1])+redis.call('incr',KEYS[2]) 2 @d @e
        EVAL for_i=1,3000_do_redis.call('rpush',KEYS[1],i)_redis.call('sadd',KEYS[2],i)_end 2 @list @set
        EVAL for_i=1,3000_do_redis.call('rpush',KEYS[1],-i)_redis.call('zadd',KEYS[2],i,2*i)_end 2 @other @zset
        LMOVE @list @other LEFT RIGHT
        BLMOVE @other @list LEFT LEFT 0
        RENAME @list @moved
        COPY @moved @copied
        LRANGE @copied 0 -1
        LRANGE @other 2990 -1
        SMOVE @set @small 17
        SUNIONSTORE @union @set @small
        SCARD @union
        ZINTERSTORE @common 2 @zset @union
        ZRANGE @common 1000 1010 WITHSCORES
        BLPOP @q1 @q2 @q3 @q4 0.05
        MOVE @copied 3
        DEL @a @b @none @moved @union
        MGET @a @c @d @e @g
        """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void behavesLikeOneRedis() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.grow();
            nodes.writeAll(1, "before");
            String[] apart = {"MSET", "spread:a", "1", "spread:b", "2"};
            assertTrue(nodes.ask(1, apart).startsWith("-CROSSSLOT"));

            for (String protocol : List.of("two-phase", "three-phase")) {
                nodes.plan(1, "namespace spread commit=" + protocol).assertIs(0, "Draft");
                nodes.plan(1, "commit").assertIs(0, "The last plan is done");
                await(
                        "the setting is in force", () -> nodes.ask(2, apart).equals("OK"));
                compareReplies(nodes, protocol);
                wakesBlockedClient(nodes);
                LocalReadChecks.sessionSeesItsWrites(nodes);
            }

            String delays =
                    nodes.ask(2, "KV.DELAYS", "MSET", "spread:a", "", "spread:b", "", "spread:c", "", "spread:d", "");
            assertTrue(delays.matches("(?s).*path.*prepare.*decide.*commit.*"), delays);
            refusesTooLargeReply(nodes);
            evictsAboveALimit(nodes);
            LocalReadChecks.staleReadsSurviveLossOfMajority(nodes);
            assertEquals(List.of(), nodes.stops);
        }
    }

    private static void compareReplies(OperatedNodes nodes, String protocol) throws IOException {
        try (RawClient together = nodes.connect(2);
                RawClient spread = nodes.connect(2)) {
            for (String command : COMMANDS.lines().toList()) {
                assertEquals(
                        ask(together, command, protocol + ":"), ask(spread, command, "spread:" + protocol), command);
            }
        }
    }

    private static String ask(RawClient client, String command, String prefix) throws IOException {
        return client.ask(Stream.of(command.split(" ", -1))
                .map(word -> word.replace('_', ' ').replace("@", prefix))
                .toArray(String[]::new));
    }

    /// Checks that a reply is rejected if it is too large in total, although no single group exceeds its limit.
    private static void refusesTooLargeReply(OperatedNodes nodes) throws IOException {
        List<String> read = new ArrayList<>(List.of("MGET"));
        for (int key = 0; key < 32; key++) {
            read.add("spread:large" + key);
            assertEquals("1000000", nodes.ask(1, "SETRANGE", read.getLast(), "999999", "x"));
        }
        assertTrue(nodes.ask(1, read.toArray(String[]::new)).startsWith("-TOOLARGE the values"));
    }

    private static void wakesBlockedClient(OperatedNodes nodes) throws Exception {
        try (RawClient waiting = nodes.connect(2)) {
            waiting.send(RawClient.command(List.of("BLPOP", "spread:a1", "spread:b1", "spread:c1", "spread:d1", "0")));
            await(
                    "the client waits", () -> nodes.ask(2, "INFO", "clients").contains("blocked_clients:1"));
            assertEquals("1", nodes.ask(1, "RPUSH", "spread:c1", "job"));
            assertTrue(waiting.read().contains("job"));
            assertEquals("0", nodes.ask(3, "LLEN", "spread:c1"));
        }
    }

    /// Limits the spread namespace to a small part of what it holds, and then writes four times that limit.
    private static void evictsAboveALimit(OperatedNodes nodes) throws Exception {
        assertTrue(nodes.ask(1, "KV.LOCK", "spread:door", "ann", "600000").matches("[0-9]+"));
        assertEquals("OK", nodes.ask(1, "SET", "outside", "kept"));
        for (int key = 0; key < 60; key++) {
            assertEquals("OK", nodes.ask(1, "SET", "spread:old" + key, "x".repeat(10_000)));
        }
        limitSpread(nodes, "size-max=200KiB when-full=evict");
        await("the idle namespace shrinks", () -> countKeys(nodes, "spread:old*") <= 20);

        String value = "x".repeat(1_000);
        try (RawClient client = nodes.connect(3)) {
            for (int key = 0; key < 800; key += 2) {
                assertEquals("OK", client.ask("MSET", "spread:new" + key, value, "spread:new" + (key + 1), value));
            }
        }
        await("the namespace is within its limit", () -> countKeys(nodes, "spread:new*") <= 203);
        long keys = countKeys(nodes, "spread:new*");
        assertTrue(keys >= 150, keys + " keys");
        assertTrue(nodes.ask(2, "GET", "spread:door").contains(":ann"));
        assertTrue(nodes.ask(2, "GET", "outside").contains("kept"));

        limitSpread(nodes, "size-max=64KiB when-full=evict-expiring");
        await(
                "nothing can be evicted",
                () -> nodes.ask(2, "APPEND", "spread:more", "x").startsWith("-OOM"));
        limitSpread(nodes, "size-max=1GiB");
        for (int node = 1; node <= 3; node++) {
            int asked = node;
            await(
                    "there is room",
                    () -> nodes.ask(asked, "SET", "spread:most" + asked, value).equals("OK"));
        }
    }

    private static void limitSpread(OperatedNodes nodes, String settings) throws Exception {
        nodes.plan(1, "namespace spread " + settings).assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
    }

    private static long countKeys(OperatedNodes nodes, String pattern) throws IOException {
        return nodes.ask(2, "KEYS", pattern).split("spread:", -1).length - 1L;
    }
}
