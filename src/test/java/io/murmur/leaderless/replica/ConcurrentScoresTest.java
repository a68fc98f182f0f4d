package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.Element;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which score readers see after concurrent commands with `GT` and `LT`.
class ConcurrentScoresTest {
    private static final Key KEY = Key.of("k");
    private static final String GROW = "ZADD k 1 a 2 b 3 c";
    private static final String START = "ZADD k 10 m";

    /// The member has the score 10 on both replicas. The left commands are older than the right ones. The member is
    /// in a small set, in the head of a large one, or in a row.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ZADD k GT 900 m               | ZADD k GT 20 m               | 900
        ZADD k GT 20 m                | ZADD k GT 900 m              | 900
        ZADD k LT -5 m                | ZADD k LT 3 m                | -5
        ZADD k GT XX CH 900 m         | ZADD k GT XX CH 20 m         | 900
        ZADD k GT 900 m               | ZADD k GT 20 m 30 m 25 m     | 900
        ZADD k 900 m                  | ZADD k GT 20 m               | 900
        ZADD k GT 900 m               | ZADD k 20 m                  | 20
        ZADD k GT 900 m               | ZADD k LT 5 m                | 5
        ZADD k GT 900 m;ZADD k 15 m   | ZADD k GT 20 m               | 20
        ZADD k GT 900 m               | ZREM k m;ZADD k GT 5 m       | 900
        ZADD k GT 900 m               | ZADD k GT 20 m;ZINCRBY k 5 m | 905
        ZINCRBY k 5 m;ZADD k GT 900 m | ZADD k GT 20 m               | 900
        ZADD k GT INCR 900 m          | ZADD k GT INCR 20 m          | 930
        """)
    void replicasAgreeOn(String left, String right, double expected) {
        for (String shared : List.of(START, START + ";" + GROW, GROW + ";" + START)) {
            List<RowLane> replicas = merged(Safeguards.ALL, shared, left, right);
            for (RowLane replica : replicas) {
                assertEquals(shared.contains(GROW), replica.object(0, KEY).hasRows());
                assertEquals(new Reply.Real(expected), replica.run("ZSCORE k m"), shared);
            }
        }
    }

    @Test
    void scriptsAndTransactionsKeepTheCondition() {
        List<RowLane> replicas =
                merged(Safeguards.ALL, START, "ZADD k GT 900 m", "EVAL redis.call('zadd','k','gt',20,'m') 1 k");
        assertEquals(new Reply.Real(900), replicas.getFirst().run("ZSCORE k m"));

        replicas.getFirst().run("ZADD k GT 2000 m");
        replicas.getLast()
                .run(
                        TestLane.WALL + 99,
                        List.of(Request.of("ZADD", "k", "GT", "1000", "m"), Request.of("ZADD", "k", "1", "n")));
        heal(replicas.getFirst(), replicas.getLast());
        assertEquals(new Reply.Real(2000), replicas.getLast().run("ZSCORE k m"));
    }

    @Test
    void laterCommandsBuildOnTheWinner() {
        RowLane replica = merged(Safeguards.ALL, START, "ZADD k GT 900 m", "ZADD k GT 20 m")
                .getLast();

        assertEquals(Reply.number(0), replica.run("ZADD k GT CH 500 m"));
        assertEquals(Reply.number(1), replica.run("COPY k copy"));
        assertEquals(new Reply.Real(900), replica.run("ZSCORE copy m"));
        assertEquals(Reply.number(1), replica.run("ZADD k LT CH 500 m"));
        assertEquals(new Reply.Real(501), replica.run("ZINCRBY k 1 m"));
    }

    @Test
    void theNewerScoreWinsWithoutItsCondition() {
        var without = Safeguards.without(Safeguard.KEEP_SCORE_CONDITIONS);

        assertEquals(
                new Reply.Real(20),
                merged(without, START, "ZADD k GT 900 m", "ZADD k GT 20 m")
                        .getFirst()
                        .run("ZSCORE k m"));
    }

    @Test
    void aScoreIsPlainUntilAllMembersCanReadItsCondition() {
        RowLane replica = new RowLane(1, new RowLimits(64, 16, 0), Safeguards.ALL);
        replica.features = feature -> feature != Feature.CONDITIONAL_SCORES;

        replica.run("ZADD k GT 1 m");

        assertEquals(
                new Element(KeyType.SORTED_SET, Value.of("m")),
                replica.object(0, KEY).siblings().getFirst().part());
    }

    private static List<RowLane> merged(Safeguards safeguards, String shared, String left, String right) {
        var limits = new RowLimits(shared.contains(GROW) ? 2 : 64, 16, 0);
        RowLane first = new RowLane(1, limits, safeguards);
        RowLane second = new RowLane(2, limits, safeguards);
        run(first, shared);
        heal(first, second);
        run(first, left);
        second.advance(50);
        run(second, right);
        heal(first, second);
        return List.of(first, second);
    }

    private static void run(RowLane replica, String commands) {
        for (String command : commands.split(";", -1)) {
            Reply reply = replica.run(command);
            assertTrue(!(reply instanceof Reply.Failure), reply::toString);
        }
    }

    private static void heal(RowLane first, RowLane second) {
        second.mergeFrom(first, KEY);
        first.mergeFrom(second, KEY);
        if (first.object(0, KEY).hasRows()) {
            first.pull(second, KEY);
            second.pull(first, KEY);
        }
    }
}
