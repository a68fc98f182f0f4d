package io.murmur.leaderless.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.leaderless.replica.RowLane;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Sends the same random commands to the engine on its own rows, and to a replica that stores only their effects. A
/// command whose effects are incomplete shows in a later reply.
@Execution(ExecutionMode.CONCURRENT)
class EngineEquivalenceTest {

    /// Capital letters after `$` stand for a key, a name, an integer, a fraction and a lifetime in milliseconds.
    private static final List<String> COMMANDS = List.of("""
        SET $K $I, SET $K $F, SET $K $N PX $T, SET $K $I KEEPTTL, SET $K 0 NX PX $T, SET $K $I PXAT 1, GETSET $K $I, \
        GETDEL $K, GETEX $K PX $T, APPEND $K 1, SETBIT $K 7 1, BITOP OR $K $K $K, MSETNX $K 1 $K 2, DEL $K, \
        INCRBY $K $I, INCRBY $K $I, INCRBYFLOAT $K $F, INCRBYFLOAT $K $I, PEXPIRE $K $T, PEXPIRE $K $T GT, \
        PEXPIRE $K -1, PERSIST $K, RENAME $K $K, RENAMENX $K $K, COPY $K $K REPLACE, \
        SADD $K $N $N, SREM $K $N $N, SMOVE $K $K $N, SUNIONSTORE $K $K $K, SINTERSTORE $K $K $K, \
        HSET $K $N $I $N $F, HSETNX $K $N $I, HDEL $K $N, HGETDEL $K FIELDS 1 $N, HINCRBY $K $N $I, \
        HINCRBY $K $N $I, HINCRBYFLOAT $K $N $F, HPEXPIRE $K $T FIELDS 2 $N $N, HPEXPIRE $K $T LT FIELDS 1 $N, \
        HPERSIST $K FIELDS 1 $N, HSETEX $K PX $T FIELDS 2 $N $I $N $I, HSETEX $K KEEPTTL FIELDS 1 $N $I, \
        HSETEX $K PXAT 1 FIELDS 1 $N $I, HGETEX $K PX $T FIELDS 1 $N, \
        ZADD $K $F $N $I $N, ZADD $K GT CH $F $N, ZINCRBY $K $F $N, ZINCRBY $K $I $N, ZINCRBY $K inf $N, ZREM $K $N, \
        ZPOPMIN $K, ZREMRANGEBYSCORE $K 0 $F, ZUNIONSTORE $K 2 $K $K, ZRANGESTORE $K $K 0 1, GEOADD $K 1 $I $N\
        """.split(", ", -1));

    private static final List<String> LIST_COMMANDS = List.of("""
        LPUSH $K $N $I, RPUSH $K $N $N $I, LPUSH $K $N, RPUSH $K $I, LPUSHX $K $N, RPUSHX $K $I, LPOP $K, RPOP $K, \
        LPOP $K $I, LMPOP 2 $K $K RIGHT COUNT 2, LTRIM $K $I $I, LTRIM $K 1 -2, LTRIM $K 0 $I, LREM $K $I $N, \
        RPOPLPUSH $K $K, LMOVE $K $K LEFT RIGHT, LMOVE $K $K LEFT LEFT, LMOVE $K $K RIGHT RIGHT, \
        SORT $K ALPHA STORE $K, RENAME $K $K, COPY $K $K REPLACE, PEXPIRE $K $T, PERSIST $K, DEL $K, SADD $K $N\
        """.split(", ", -1));

    private static final List<String> READS = List.of(
            "TYPE %s",
            "PTTL %s",
            "GET %s",
            "SMISMEMBER %s a b c",
            "SCARD %s",
            "LRANGE %s 0 -1",
            "HMGET %s a b c",
            "HLEN %s",
            "HPTTL %s FIELDS 3 a b c",
            "ZRANGE %s 0 -1 WITHSCORES");

    private final Engine engine = new Engine(TestRunners.VALUE_BYTES_MAX);

    @Test
    void aReplicaGivesTheRepliesOfTheEngine() {
        for (long seed = 0; seed < (Boolean.getBoolean("murmur.full") ? 300 : 25); seed++) {
            compare(seed, COMMANDS, new MemoryReplica(1, Safeguards.ALL)::run);
            compare(seed, LIST_COMMANDS, new MemoryReplica(1, Safeguards.ALL)::run);
        }
    }

    @Test
    void aReplicaWithRowsGivesTheRepliesOfTheEngine() {
        List<String> ofHashes = COMMANDS.stream()
                .filter(command -> command.matches("(H|PE|DEL|COPY).*"))
                .toList();
        for (int seed = 0; seed < (Boolean.getBoolean("murmur.full") ? 300 : 25); seed++) {
            for (List<String> commands : List.of(COMMANDS, ofHashes)) {
                compare(seed, commands, new RowLane(1, new RowLimits(1 + seed % 2, 2, 0), Safeguards.ALL)::run);
            }
        }
    }

    private void compare(long seed, List<String> templates, BiFunction<Long, List<Request>, Reply> replica) {
        SplittableRandom random = new SplittableRandom(seed);

        Map<Key, @Nullable Item> rows = new TreeMap<>();
        List<String> history = new ArrayList<>();
        long now = 1_700_000_000_000L;
        for (int step = 0; step < 120; step++) {
            now += random.nextInt(4);
            List<String> commands = new ArrayList<>();
            for (int count = random.nextInt(3) == 0 ? random.nextInt(2, 6) : 1; count > 0; count--) {
                commands.add(fill(templates.get(random.nextInt(templates.size())), random));
            }
            history.add(now % 10_000 + " " + commands);
            assertSameReply(commands, replica, rows, now, () -> "seed " + seed + ": " + history);
            List<String> reads = Stream.of("x", "y")
                    .flatMap(key -> READS.stream().map(read -> read.formatted(key)))
                    .toList();
            assertSameReply(reads, replica, rows, now, () -> "seed " + seed + ", after " + history);
        }
    }

    private void assertSameReply(
            List<String> commands,
            BiFunction<Long, List<Request>, Reply> replica,
            Map<Key, @Nullable Item> rows,
            long now,
            Supplier<String> history) {
        List<Request> requests = commands.stream()
                .map(command -> Request.of(command.split(" ", -1)))
                .toList();
        Workspace workspace = new Workspace(rows::get, now);
        Reply expected = VisibleKeys.execute(engine, requests, requests.size() > 1, workspace, Client.forDatabase(0));
        rows.putAll(workspace.changes());
        assertEquals(expected, replica.apply(now, requests), history);
    }

    private static String fill(String template, SplittableRandom random) {
        return Arrays.stream(template.split(" ", -1))
                .map(word -> switch (word) {
                    case "$K" -> random.nextBoolean() ? "x" : "y";
                    case "$N" -> Character.toString('a' + random.nextInt(3));
                    case "$I" -> Integer.toString(random.nextInt(-5, 20));
                    case "$F" -> Double.toString(random.nextInt(-50, 20_000) / 10.0);
                    case "$T" -> Integer.toString(random.nextInt(1, 30));
                    default -> word;
                })
                .collect(Collectors.joining(" "));
    }
}
