package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.machine.Key;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which commands and transactions a leaderless namespace serves, and how it splits them. Keys that begin with
/// `best:` have `conditions = best-effort`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeaderlessTransactionsTest {

    private final MemoryOperations store = ServerFixture.memory();
    private ServerFixture fixture;
    private RawClient client;

    @BeforeAll
    void start() throws IOException {
        fixture = new ServerFixture(RedisServerSettings.loopback(), store);
    }

    @BeforeEach
    void connect() throws IOException {
        store.fail(Failure.UNKNOWN, _ -> false);
        fixture.leaderlessCommands(true);
        client = fixture.connect();
        assertEquals("OK", send("FLUSHALL"));
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    /// Sends the commands, which `;` separates, as one pipeline. Returns the last reply.
    private static String send(RawClient connection, String commands) throws IOException {
        String[] each = commands.split(";", -1);
        connection.send(Arrays.stream(each)
                .map(command -> RawClient.command(List.of(command.split(" ", -1))))
                .collect(Collectors.joining()));
        String last = "";
        for (int i = 0; i < each.length; i++) {
            last = connection.read();
        }
        return last;
    }

    private String send(String commands) throws IOException {
        return send(client, commands);
    }

    private static void assertRefused(String code, String reply, String... parts) {
        assertTrue(reply.startsWith("-" + code + " ") && Arrays.stream(parts).allMatch(reply::contains), reply);
    }

    @Test
    void decisionsNeedTheSettingAndTheRefusalNamesBothWaysOut() throws IOException {
        for (String command : List.of(
                "SET k 1 NX",
                "SET k 1 GET",
                "SET k 1 IFEQ 2",
                "MSETEX 1 k 1 XX",
                "SETNX k 1",
                "GETDEL k",
                "DELEX k IFEQ 1",
                "APPEND k a",
                "SETBIT k 1 1",
                "BITFIELD k INCRBY u8 0 1",
                "EXPIRE k 9 NX",
                "SPOP k",
                "LPOP k",
                "RPUSHX k a",
                "RPOPLPUSH k k",
                "ZPOPMIN k",
                "ZADD k CH GT XX 1 m",
                "ZADD k LT INCR 1 m",
                "GEOADD k NX 1 1 m",
                "HSETNX k f 1",
                "HSETEX k FIELDS 1 f 1 FNX",
                "HEXPIRE k 9 LT FIELDS 1 f",
                "EVAL return(1) 1 k")) {
            assertRefused("NOTSUPPORTED", send(command), "conditions = best-effort", "protocol = raft", "default");
            assertEquals("0", send("EXISTS k"));
            String served = send("DEL best:k;" + command.replace(" k", " best:k"));
            assertTrue(!served.startsWith("-"), command + " " + served);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k 1 NX XX", "SET k 1 EX 1 KEEPTTL", "SET k 1 NX IFEQ 1", "MSETEX 1 k 1 GET"})
    void invalidOptionsOfSetAreASyntaxErrorWithoutTheSettingToo(String command) throws IOException {
        assertEquals("-ERR syntax error", send(command));
        assertEquals("[-ERR syntax error]", send("MULTI;" + command + ";EXEC"));
    }

    @Test
    void commandsThatMergeNeedNoSetting() throws IOException {
        assertEquals("\"0.5\"", send("INCRBYFLOAT n 0.5"));
        assertEquals("1", send("ZADD z CH 1 NX"));
        assertEquals("1", send("ZREMRANGEBYSCORE z 0 1"));
        assertEquals("0", send("ZADD z GT 5 m;ZADD z CH LT 6 m"));
        assertEquals("[1]", send("HSET h NX 1;HEXPIRE h 100 FIELDS 1 NX"));
        assertEquals("[48]", send("BITFIELD n GET u8 0"));
        assertEquals("1", send("EVAL_RO return(1) 1 k"));
        assertEquals("[\"0.5\"]", send("SADD s x;SET w_x 0.5;SORT s BY nosort GET w_*"));
    }

    @Test
    void aComparisonOfScoresNeedsTheSettingUntilAllMembersCanMergeIt() throws IOException {
        fixture.leaderlessCommands(false);

        assertRefused("NOTSUPPORTED", send("ZADD z GT 1 m"), "conditions = best-effort");
    }

    @Test
    void aResultIsStoredAcrossSlotsBeforeTheNextCommand() throws IOException {
        assertEquals("[\"a\", \"b\"]", send("SADD one b;SADD two a;SUNIONSTORE both one two;SMEMBERS both"));
        assertEquals("0", send("SINTERSTORE both one two;EXISTS both"));
        assertEquals("2", send("SUNIONSTORE one one two;SCARD one"));
        assertRefused("CROSSSLOT", send("SMOVE best:one best:two a"));
        assertEquals("1", send("SADD best:{t}1 a;SMOVE best:{t}1 best:{t}2 a;SCARD best:{t}2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        INCR k;EXPIRE k 9;TTL k                      | [1, 1, 9]
        ZREMRANGEBYSCORE k 0 1;ZADD k 2 m;ZCARD k    | [0, 1, 1]
        SET a 1;SET b 2 EX 9;UNLINK a;PEXPIRE b 9000 | [OK, OK, 1, 1]
        MSET a 1 b 2;EXPIRE a 9;DEL a b c            | [OK, 1, 2]
        ECHO x;SET k 1;PING;GET k                    | ["x", OK, PONG, "1"]
        SET k x;INCR k;GET k                         | [OK, -ERR value is not an integer or out of range, "x"]
        EXISTS a;GET b;SCARD c                       | [0, nil, 0]
        LPUSH k a b;LTRIM k 0 0;LRANGE k 0 -1        | [2, OK, ["b"]]
        PING                                         | [PONG]
        """)
    void transactionsThatKeepTheirMeaningNeedNoSetting(String commands, String reply) throws IOException {
        assertEquals(reply, send("MULTI;" + commands + ";EXEC"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET %s 1;GET %1$s;DEL %1$s",
                "INCR %s;INCR %<s2",
                "SET %s 1 NX",
                "LRANGE %s 0 9;LTRIM %<s 10 -1",
                "SET %s 1;GET %<s2"
            })
    void otherTransactionsNeedTheSetting(String commands) throws IOException {
        assertRefused(
                "EXECABORT",
                send("MULTI;" + commands.formatted("k") + ";EXEC"),
                "conditions = best-effort",
                "protocol = raft");
        assertEquals("0", send("DBSIZE"));
        assertTrue(send("MULTI;" + commands.formatted("best:k") + ";EXEC").startsWith("["));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LSET best:l 0 1",
                "KV.SET best:k 1",
                "FLUSHALL",
                "SELECT 1",
                "MSETNX best:a 1 best:b 1",
                "RENAME best:x best:y",
                "MOVE best:x 1",
                "COPY best:{t}1 best:{t}2 DB 1",
                "EVAL return(1) 0"
            })
    void aTransactionWithAnUnsupportedCommandChangesNothing(String command) throws IOException {
        assertRefused("EXECABORT", send("MULTI;SET best:x 1;" + command + ";EXEC"));
        assertEquals("0", send("DBSIZE"));
    }

    @Test
    void theFailureOfOneSlotIsTheReplyOfItsCommandsOnly() throws IOException {
        store.fail(
                Failure.TOO_FEW_OWNERS,
                operation -> operation instanceof ClientOperation.OfKey ofKey
                        && ofKey.key().equals(Key.of("b")));

        String reply = send("MULTI;SET a 1;SET b 1;EXPIRE b 9;EXEC");

        assertTrue(reply.matches("\\[OK, -CLUSTERDOWN .*, -CLUSTERDOWN .*]"), reply);
        assertRefused("CLUSTERDOWN", send("MULTI;SET b 1;EXPIRE b 9;PING;EXEC"));
    }

    @Test
    void aChangeOfAWatchedKeyAbortsTheTransaction() throws IOException {
        try (RawClient other = fixture.connect()) {
            assertEquals("[OK]", send("WATCH best:k;MULTI;SET best:k 1;EXEC"));
            send("WATCH best:k");
            send(other, "SET best:k 1");
            assertEquals("nil", send("MULTI;SET best:k 2;EXEC"));
            assertEquals("[\"1\"]", send("MULTI;GET best:k;EXEC"));
            assertEquals("nil", send("WATCH best:k;DEL best:k;MULTI;EXEC"));
        }
    }

    @Test
    void watchNeedsTheSettingAndOneSlot() throws IOException {
        assertRefused("EXECABORT", send("WATCH k;MULTI;SET k 1;EXEC"), "conditions = best-effort", "protocol = raft");
        assertRefused("EXECABORT", send("WATCH k;WATCH best:k;MULTI;SET best:k 1;EXEC"), "default");
        assertRefused("EXECABORT", send("WATCH best:a;MULTI;SET best:b 1;EXEC"), "CROSSSLOT");
        assertEquals("0", send("DBSIZE"));
    }

    @Test
    void duringAnUpgradeNoProgramIsSent() throws IOException {
        fixture.leaderlessCommands(false);
        store.fail(Failure.UNKNOWN, ClientOperation.Execute.class::isInstance);

        assertEquals("[OK, 1, OK, 1]", send("MULTI;SET a 1;EXPIRE a 9;SET b 1;UNLINK b;EXEC"));
        assertEquals("[\"1\", 9]", send("MULTI;GET a;TTL a;EXEC"));
        assertEquals("[\"m\"]", send("ZADD z 1 m;ZUNION 2 z y"));
        assertEquals("[-1, -2]", send("HSET h f 1;HPERSIST h FIELDS 2 f g"));
        assertRefused("NOTSUPPORTED", send("INCRBYFLOAT a 1"), "Upgrade");
        assertRefused("NOTSUPPORTED", send("ZUNIONSTORE y 1 z"), "Upgrade");
        assertRefused("EXECABORT", send("MULTI;INCR a;EXPIRE a 9;EXEC"), "Upgrade");
    }

    @Test
    void theCursorOfAnEarlierReleaseStartsTheScanAgain() throws IOException {
        assertEquals("[\"0\", [\"a\"]]", send("SADD s a;SSCAN s 9006099743113216"));
        assertEquals("[-ERR invalid cursor, 1]", send("MULTI;SSCAN s x;SCARD s;EXEC"));
    }

    @Test
    void limitsTheNamesOfWatchedAndSortedKeys() throws IOException {
        String name = "best:" + "x".repeat(1_000);
        String names =
                IntStream.range(0, 1_500).mapToObj(number -> name + number).collect(Collectors.joining(" "));

        assertEquals("OK", send("WATCH " + names));
        assertRefused("TOOLARGE", send("WATCH " + names), "2 MiB");
        assertRefused("TOOLARGE", send("UNWATCH;SADD s " + names + ";SORT s BY nosort GET 1* GET 2* GET 3*"), "4 MiB");
    }

    @Test
    void aTransactionMayHaveManyReads() throws IOException {
        assertEquals(Collections.nCopies(7_000, 0).toString(), send("MULTI;" + "STRLEN k;".repeat(7_000) + "EXEC"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSET h g 1", "HINCRBY h g 1", "HINCRBYFLOAT h g 1"})
    void theExpiryOfAHashEndsWhenItsLastFieldExpires(String write) throws IOException {
        send("HSET h f 1;EXPIRE h 900;HPEXPIRE h 1 FIELDS 1 f;HSET kept f 1 g 1;EXPIRE kept 900;HPEXPIRE kept 1"
                + " FIELDS 1 f");
        while (!send("HEXISTS kept f").equals("0")) {
            Thread.onSpinWait();
        }

        assertEquals("-1", send(write + ";TTL h"));
        assertNotEquals("-1", send(write.replace(" h ", " kept ") + ";TTL kept"));
    }
}
