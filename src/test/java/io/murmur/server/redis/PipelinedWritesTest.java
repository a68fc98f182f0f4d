package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that pipelined writes of one leaderless key share operations, and get the replies of single writes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PipelinedWritesTest {

    private static final List<String> WRITES = List.of("""
        INCR k, DECRBY k #, INCRBY k 9223372036854775807, INCRBYFLOAT k #, SET k #, SET k # EX 1000, SET k # KEEPTTL, \
        PEXPIREAT k 400000000000#, EXPIRE k 0, DEL k, SADD k #, SREM k # 1, HSET k f# v, HMSET k f# 1, HDEL k f# f1, \
        HINCRBY k f# 2, ZADD k # m#, ZINCRBY k # m1, ZREM k m#, ZREMRANGEBYRANK k 0 #, LPUSH k #, RPUSH k a #, \
        LTRIM k # 3, LREM k 0 #, INCRBY k x, ZADD k NX 1 m, TYPE k, GET k, LRANGE k 0 -1\
        """.split(", ", -1));

    private final MemoryOperations store = ServerFixture.memory();
    private final AtomicInteger operations = new AtomicInteger();
    private ServerFixture fixture;
    private RawClient client;

    @BeforeAll
    void start() throws IOException {
        fixture = new ServerFixture(RedisServerSettings.loopback(), (operation, timeoutMillis, receiver) -> {
            operations.incrementAndGet();
            store.submit(operation, timeoutMillis, receiver);
        });
        client = fixture.connect();
    }

    @BeforeEach
    void reset() throws IOException {
        store.fail(Failure.UNKNOWN, _ -> false);
        fixture.leaderlessCommands(true);
        client.ask("DEL", "k");
        operations.set(0);
    }

    @AfterAll
    void stop() throws IOException {
        client.close();
        fixture.close();
    }

    /// Sends the commands, which `;` separates, in one packet. Returns their replies, with only the codes of errors.
    private String pipeline(String commands) throws IOException {
        List<String> each = List.of(commands.split(";", -1));
        client.send(String.join("\r\n", each) + "\r\n");
        List<String> replies = new ArrayList<>();
        while (replies.size() < each.size()) {
            replies.add(client.read().replaceAll("^(-[A-Z]+) .*", "$1"));
        }
        return String.join(" ", replies);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        INCR k;INCR k;EXPIRE k 9;SADD k m;INCR k;GET k             | 1 2 1 -WRONGTYPE 3 "3" | 3
        SADD k a;SADD k b;SADD k a                                 | 1 1 0                  | 2
        SET k a;SET k b;SETEX k 9 c;SET k d;GET k;TTL k            | OK OK OK OK "d" -1     | 4
        SET k a;SET k b PXAT 4000000000000;SET k c KEEPTTL;PEXPIRETIME k | OK OK OK 4000000000000 | 4
        SET k a;SET k b;GET k;SET k c;GET k                        | OK OK "b" OK "c"       | 5
        LPUSH k a;LTRIM k 0 1;LPUSH k b c;LTRIM k 0 1;LRANGE k 0 9 | 1 OK 3 OK ["c", "b"]   | 3
        SADD k a b c;SREM k a;SREM k b;SREM k x;SMEMBERS k         | 3 1 1 0 ["c"]          | 3
        HSET k a 1 b 2;HDEL k a;HSET k c 3;HDEL k b x;HKEYS k      | 2 1 1 1 ["c"]          | 3
        ZADD k 1 a 2 b 3 c;ZREM k a;ZREM k b;ZRANGE k 0 9          | 3 1 1 ["c"]            | 3
        SADD k a b c;SREM k a;SREM k b;SREM k c                    | 3 1 1 1                | 5
        SET k a;EXPIRE k 97;EXPIRE k 98;EXPIRE k 99                | OK 1 1 1               | 4
        """)
    void writesThatWaitForTheSameKeyShareAnOperation(String commands, String replies, int expected) throws IOException {
        assertEquals(replies, pipeline(commands));
        assertEquals(expected, operations.get());
    }

    @Test
    void refusedWritesAreSentAgainOneByOneAndInOrder() throws IOException {
        store.fail(Failure.TOO_FEW_OWNERS, ClientOperation.Execute.class::isInstance);

        assertEquals("1 3 7 15 \"15\"", pipeline("INCR k;INCRBY k 2;INCRBY k 4;INCRBY k 8;GET k"));
        assertEquals(6, operations.get());
    }

    @Test
    void writesWithAnUnknownOutcomeAreNotSentAgain() throws IOException {
        store.fail(Failure.UNKNOWN, ClientOperation.Execute.class::isInstance);

        assertEquals("1 -UNKNOWN -UNKNOWN -UNKNOWN \"1\"", pipeline("INCR k;INCR k;INCR k;INCR k;GET k"));
    }

    @Test
    void onlyTheWritesBeyondALimitFail() throws IOException {
        assertEquals("9997", pipeline("RPUSH k" + " a".repeat(9_997)));

        assertEquals("9998 9999 10000 -TOOMANYELEMENTS", pipeline("RPUSH k b;RPUSH k c;RPUSH k d;RPUSH k e"));
    }

    @Test
    void earlierReleasesGetNoProgram() throws IOException {
        fixture.leaderlessCommands(false);

        assertEquals("1 2 3 4", pipeline("INCR k;INCR k;INCR k;INCR k"));
        assertEquals(4, operations.get());
    }

    @Test
    void randomPipelinesGetTheRepliesOfSingleCommands() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < Tier.choose(150, 1_500); round++) {
            List<String> commands = new ArrayList<>(List.of("DEL k"));
            while (commands.size() < 20) {
                commands.add(
                        WRITES.get(random.nextInt(WRITES.size())).replace("#", Integer.toString(random.nextInt(3))));
            }
            commands.addAll(List.of("DUMP k", "PERSIST k", "DEL k"));
            List<String> alone = new ArrayList<>();
            for (String command : commands) {
                alone.add(pipeline(command));
            }
            assertEquals(String.join(" ", alone), pipeline(String.join(";", commands)), commands::toString);
        }
    }
}
