package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.rows.RowLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A large set expires and is created again ten times on a replica that is cut off.
class SpansOfLivesTest {
    @ParameterizedTest
    @CsvSource({"19, 2", "20, 8"})
    void writerKeepsOnlyAsManySpansAsAllMembersCanRead(int level, int spans) {
        var lane = new RowLane(1, new RowLimits(1, 64, 1_000), Safeguards.ALL);
        lane.features = feature -> feature.isAvailableAt(level);
        for (int life = 0; life < 10; life++) {
            lane.run("PEXPIRE passive:k 10");
            lane.advance(20);
            lane.run("SADD passive:k a" + life + " b" + life);
        }
        assertEquals(spans, lane.object(0, Key.of("passive:k")).rowSpans().size());
        assertEquals("2", PlainCommands.textOf(lane.run("SCARD passive:k")));
    }
}
