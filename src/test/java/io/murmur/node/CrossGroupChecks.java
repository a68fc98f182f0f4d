package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// Checks transactions across groups on three running nodes.
final class CrossGroupChecks {

    /// The settings for a namespace with each commit protocol.
    static final String NAMESPACES = """
        murmur.namespaces {
          two { protocol = raft, together = off, commit = two-phase }
          three { protocol = raft, together = off, commit = three-phase }
        }
        """;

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

    private CrossGroupChecks() {}

    /// Checks that keys with `prefix` give the same replies as keys in a namespace with one Raft group.
    static void compareReplies(OperatedNodes nodes, String prefix) throws IOException {
        try (RawClient together = nodes.connect(2);
                RawClient spread = nodes.connect(2)) {
            for (String command : COMMANDS.lines().toList()) {
                assertEquals(ask(together, command, "together:" + prefix), ask(spread, command, prefix), command);
            }
        }
    }

    private static String ask(RawClient client, String command, String prefix) throws IOException {
        return client.ask(Stream.of(command.split(" ", -1))
                .map(word -> word.replace('_', ' ').replace("@", prefix))
                .toArray(String[]::new));
    }

    static void wakesBlockedClient(OperatedNodes nodes, String prefix) throws Exception {
        try (RawClient waiting = nodes.connect(2)) {
            waiting.send(RawClient.command(
                    List.of("BLPOP", prefix + "a1", prefix + "b1", prefix + "c1", prefix + "d1", "0")));
            await("the client waits", () -> nodes.ask(2, "INFO", "clients").contains("blocked_clients:1"));
            assertEquals("1", nodes.ask(1, "RPUSH", prefix + "c1", "job"));
            assertTrue(waiting.read().contains("job"));
            assertEquals("0", nodes.ask(3, "LLEN", prefix + "c1"));
        }
    }
}
