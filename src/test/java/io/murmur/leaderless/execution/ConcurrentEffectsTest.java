package io.murmur.leaderless.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what readers see after two replicas have executed commands concurrently, and have merged.
class ConcurrentEffectsTest {

    private static final long START = 1_700_000_000_000L;

    /// Each column has commands that are separated by `;`. One millisecond passes for each, and `wait` lets 100 pass.
    /// Both replicas know the commands of the first column. The read runs on both after the merge.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SET k 1             | INCRBYFLOAT k 0.1          | INCRBYFLOAT k 0.2       | GET k      | 1.3
        SET k 1             | INCRBYFLOAT k 0.5          | INCR k                  | GET k      | 2.5
        INCRBYFLOAT k 0.5   | INCRBYFLOAT k 0.25         | SET k 10                | GET k      | 10.25
        INCRBYFLOAT k 0.5   | INCRBYFLOAT k 0.25         | DEL k                   | GET k      | 0.25
        DEL k               | SET k 1.5                  | INCRBY k 5              | INCRBYFLOAT k 1;GET k | 2.5
        DEL k               | SET k 1.5                  | INCRBY k 5              | GET k      | 1.5
        HSET k f 1          | HSET k f 1.5               | HINCRBY k f 5           | HGET k f   | 1.5
        HSET k f 1          | HINCRBY k f 5              | HSET k f 1.5            | HINCRBYFLOAT k f 1;HGET k f | 2.5
        HSET k f 1          | HSET k f 1.5               | HINCRBY k f 5           | HINCRBYFLOAT k f .5;HINCRBY k f 1 | 3
        DEL k               | SET k 0 NX;INCR k          | SET k 0 NX;INCR k       | GET k      | 2
        HINCRBYFLOAT k f .5 | HINCRBYFLOAT k f 0.25      | HSET k f 10             | HGET k f   | 10.25
        HSET k f 1          | HINCRBYFLOAT k f 0.1       | HINCRBYFLOAT k f 0.1    | HGET k f   | 1.2
        ZADD k 0.1 m        | ZINCRBY k 0.5 m            | ZADD k INCR 0.25 m      | ZSCORE k m | 0.85
        SADD k m n          | SADD k m                   | SREM k m                | SCARD k    | 2
        HSET k f 1          | HSET k f 1                 | HDEL k f                | HGET k f   | 1
        ZADD k 1 m 2 n      | ZREMRANGEBYSCORE k 0 9     | ZADD k 3 o              | ZCARD k    | 1
        ZADD k 1 m 2 n      | ZPOPMIN k                  | ZPOPMIN k               | ZCARD k    | 1
        PFADD k a           | PFADD k b                  | PFADD k c               | PFCOUNT k  | 3
        SET k a             | APPEND k b                 | APPEND k c              | GET k      | ac
        SADD s a            | SUNIONSTORE k s            | SADD k b                | SCARD k    | 2
        HSET k f 1          | HSET k f 2                 | HPEXPIRE k 9 FIELDS 1 f;wait | HGET k f | 2
        HSET k f 1 g 1      | HDEL k f                   | HPEXPIRE k 999 FIELDS 1 f | HLEN k   | 1
        HSET k f 1          | HPEXPIRE k 999 FIELDS 1 f  | HPEXPIRE k 9 FIELDS 1 f;wait | HLEN k | 1
        HSET k f 1          | HINCRBY k f 1              | HPEXPIRE k 9 FIELDS 1 f;wait | EXISTS k | 0
        HSET k f 1          | HPEXPIRE k 50 FIELDS 1 f   | HSET k f 5;HINCRBY k f 1;wait | HGET k f | 6
        HSETEX k PX 50 FIELDS 1 f 1 | HPERSIST k FIELDS 1 f | HINCRBY k f 1;wait   | HGET k f   | 2
        HSETEX k PX 50 FIELDS 1 f 1 | HINCRBY k f 1      | wait;HSET k g 1         | HLEN k     | 1
        HSETEX k PX 999 FIELDS 1 f 1 | HSET k g 1        | HSET k h 1              | PTTL k     | -1
        """)
    void replicasAgreeOn(String shared, String left, String right, String read, String expected) {
        assertEquals(expected, readAfterMerge(Safeguards.ALL, shared, left, right, read));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RPUSH k a      | RPUSH k b c          | RPUSH k d e    | a b c d e
        RPUSH k a      | LPUSH k b;LPUSH k c  | LPUSH k d e    | e d c b a
        DEL k          | RPUSH k a            | RPUSH k a      | a a
        RPUSH k a b c  | LTRIM k 0 1          | LPUSH k d      | d a b
        RPUSH k a b    | LTRIM k 0 9          | LREM k 0 a     | b
        RPUSH k a b a  | LREM k 0 a           | RPUSH k a      | b a
        RPUSH k a b    | LPOP k               | LPOP k         | b
        RPUSH k a      | RPUSH k b            | LPOP k         | b
        RPUSH k a      | RPUSH k b            | DEL k          | b
        RPUSH k a      | RPUSH k b            | PEXPIRE k 9;wait;RPUSH k c | c
        RPUSH s a b a  | COPY s k             | COPY s k       | a b a
        RPUSH s a b    | LPUSH k c;RPUSH k d  | COPY s k       | c a b d
        """)
    void listsMergeTo(String shared, String left, String right, String expected) {
        assertEquals(expected, readAfterMerge(Safeguards.ALL, shared, left, right, "LRANGE k 0 -1"));
    }

    @Test
    void pushesWithTheSameTimestampAreKeptAndStayTogether() {
        MemoryReplica left = new MemoryReplica(1, Safeguards.ALL);
        MemoryReplica right = new MemoryReplica(2, Safeguards.ALL);
        left.run(START, "RPUSH k a b");
        right.run(START, "RPUSH k a c");
        left.mergeFrom(right);

        assertEquals("a b a c", textOf(left.run(START, "LRANGE k 0 -1")));
    }

    @Test
    void pushesKeepTheirOrderOnAReplicaWhoseClockIsBehind() {
        assertEquals("d b a c", pushWithClockBehind(Safeguards.ALL));
        assertEquals("b d c a", pushWithClockBehind(Safeguards.without(Safeguard.PUSH_BEYOND_KNOWN_ENDS)));
    }

    private static String pushWithClockBehind(Safeguards safeguards) {
        MemoryReplica ahead = new MemoryReplica(1, safeguards);
        MemoryReplica behind = new MemoryReplica(2, safeguards);
        ahead.run(START + 60_000, "RPUSH k a", "LPUSH k b");
        behind.mergeFrom(ahead);
        behind.run(START, "RPUSH k c", "LPUSH k d");
        return textOf(behind.run(START, "LRANGE k 0 -1"));
    }

    @ParameterizedTest
    @CsvSource({
        "SET k 1.5, INCRBY k 5, INCRBYFLOAT k 1, GET k",
        "HSET k f 1.5, HINCRBY k f 5, HINCRBYFLOAT k f 1, HGET k f"
    })
    void concurrentFractionalIncrementsCountBesideHiddenWholeOnes(
            String set, String whole, String fraction, String read) {
        MemoryReplica left = new MemoryReplica(1, Safeguards.ALL);
        MemoryReplica right = new MemoryReplica(2, Safeguards.ALL);
        left.run(START, set);
        right.run(START, whole);
        left.mergeFrom(right);
        right.mergeFrom(left);
        left.run(START + 1, fraction);
        right.run(START + 1, fraction);
        left.mergeFrom(right);

        assertEquals("3.5", textOf(left.run(START + 2, read)));
    }

    @Test
    void wholeIncrementsDoNotOverflowBesideFractionalOnes() {
        String large = "9000000000000000000";
        String history = "INCRBY k %s;INCRBYFLOAT k -%<s;INCRBY k %<s".formatted(large);

        assertEquals(large, readAfterMerge(Safeguards.ALL, history, "GET k", "GET k", "GET k"));
    }

    @Test
    void aDurationOfZeroDeletesAlthoughAnotherClockIsAhead() {
        List<Request> commands =
                List.of(Request.of("SADD", "k", "a"), Request.of("EXPIRE", "k", "0"), Request.of("SADD", "k", "b"));
        var program = new Program(commands, true, Client.forDatabase(0), List.of(), new Program.Origin("", 50, 0));
        MemoryReplica replica = new MemoryReplica(1, Safeguards.ALL);

        replica.execute(
                new ClientOperation.Execute(List.of(Key.of("k")), program.encode(), new OperationId(1, 1)), START);

        assertEquals(Set.of(Value.of("b")), CollectionView.namesOf(replica.objectOf(Key.of("k")), START + 100));
    }

    @Test
    void pipelinedRemovalsHideNoConcurrentSet() {
        assertTrue(showsConcurrentSet(Safeguards.ALL));
        assertFalse(showsConcurrentSet(Safeguards.without(Safeguard.PIPELINE_KEEPS_KEYS)));
    }

    /// Removes all members of a set in a pipeline, after another replica has replaced the set by a string.
    private static boolean showsConcurrentSet(Safeguards safeguards) {
        MemoryReplica replica = new MemoryReplica(1, safeguards);
        MemoryReplica other = new MemoryReplica(2, safeguards);
        replica.run(START, "SADD k a b");
        other.mergeFrom(replica);
        other.run(START + 1, "SET k text");
        Key key = Key.of("k");
        var program = new Program(
                List.of(Request.of("SREM", "k", "a"), Request.of("SREM", "k", "b")),
                Program.Form.TRANSACTION_THAT_KEEPS_KEYS,
                Client.forDatabase(0),
                List.of(),
                Program.Origin.PLAIN);

        replica.execute(new ClientOperation.Execute(List.of(key), program.encode(), new OperationId(1, 9)), START + 2);

        replica.mergeFrom(other);
        return !replica.objectOf(key)
                .visible(ConflictRule.LAST_WRITER, START + 3)
                .isEmpty();
    }

    @Test
    void incrementsAreLostIfOnlyTheNewValueIsRecorded() {
        assertEquals(
                "11",
                readAfterMerge(Safeguards.without(Safeguard.RECORD_EFFECTS), "SET k 10", "INCR k", "INCR k", "GET k"));
        assertEquals("12", readAfterMerge(Safeguards.ALL, "SET k 10", "INCR k", "INCR k", "GET k"));
    }

    @Test
    void anExpiredFieldComesBackIfItsCountDoesNotInheritTheTime() {
        String[] history = {"HSETEX k PX 50 FIELDS 1 f 1", "HINCRBY k f 1", "wait;HSET k f 5", "HGET k f"};
        assertEquals("5", readAfterMerge(Safeguards.ALL, history));
        assertEquals("6", readAfterMerge(Safeguards.without(Safeguard.COUNT_INHERITS_FIELD_EXPIRY), history));
    }

    @Test
    void aNewKeyDoesNotInheritTheExpiryOfAnEmptiedOne() {
        String[] history = {"SADD k a b;PEXPIRE k 999", "SREM k a", "SREM k b", "SADD k c;PTTL k"};

        assertEquals("-1", readAfterMerge(Safeguards.ALL, history));
        assertNotEquals("-1", readAfterMerge(Safeguards.without(Safeguard.NEW_KEY_DROPS_DEADLINE), history));
    }

    @Test
    void aScriptThatExceedsALimitOrUsesAnotherSlotChangesNothing() {
        MemoryReplica replica = new MemoryReplica(1, Safeguards.ALL);
        Map<String, String> codes = new TreeMap<>();
        codes.put("while true do end", "TOOLARGE");
        codes.put("redis.pcall('GET', 'other')", "CROSSSLOT");
        codes.put("for i = 1, 2 do redis.call('RPUSH', KEYS[2], ('x'):rep(5001):byte(1, -1)) end", "TOOMANYELEMENTS");

        codes.forEach((rest, code) -> {
            Reply reply = replica.run(
                    START, List.of(Request.of("EVAL", "redis.call('INCR', KEYS[1]) " + rest, "2", "k", "s")));

            assertTrue(reply instanceof Reply.Failure failure && failure.code().equals(code), reply.toString());
            assertTrue(replica.objects().isEmpty());
        });
    }

    @Test
    void aScriptCannotCallWhatNeedsALeader() {
        MemoryReplica replica = new MemoryReplica(1, Safeguards.ALL);
        for (String call : List.of(
                "'LSET', KEYS[1], 0, 1",
                "'XADD', KEYS[1], '*', 1, 1",
                "'KV.SET', KEYS[1], 1",
                "'FLUSHALL'",
                "'DBSIZE'")) {
            Reply reply = replica.run(START, List.of(Request.of("EVAL", "return redis.call(" + call + ")", "1", "k")));

            assertTrue(
                    reply instanceof Reply.Failure failure && failure.code().equals("NOTSUPPORTED"), reply.toString());
        }
        assertTrue(replica.objects().isEmpty());
    }

    private static String readAfterMerge(Safeguards safeguards, String... columns) {
        MemoryReplica left = new MemoryReplica(1, safeguards);
        MemoryReplica right = new MemoryReplica(2, safeguards);
        long[] now = {START};
        run(left, columns[0], now);
        right.mergeFrom(left);
        run(left, columns[1], now);
        run(right, columns[2], now);
        left.mergeFrom(right);
        right.mergeFrom(left);
        assertEquals(left.objects(), right.objects());
        return textOf(run(left, columns[3], now));
    }

    private static String textOf(Reply reply) {
        return switch (reply) {
            case Reply.Int(var number) -> Long.toString(number);
            case Reply.Real real -> real.text();
            case Reply.Array(var items) -> items.stream().map(Reply::toString).collect(Collectors.joining(" "));
            case Reply other -> other.toString();
        };
    }

    private static Reply run(MemoryReplica replica, String commands, long[] now) {
        Reply last = Replies.NULL;
        for (String command : commands.split(";", -1)) {
            now[0] += command.equals("wait") ? 100 : 1;
            last = command.equals("wait") ? last : replica.run(now[0], command);
        }
        return last;
    }
}
