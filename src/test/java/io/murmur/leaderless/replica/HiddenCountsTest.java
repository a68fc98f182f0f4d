package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.rows.RowLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Three replicas write a field concurrently, each in the head or in a row. Two of them then add 1 as a fraction, also
/// concurrently. The sum must not depend on where the events are.
class HiddenCountsTest {
    private static final Key KEY = Key.of("passive:k");
    private static final RowLimits LIMITS = new RowLimits(4, 64, 1_000);

    @ParameterizedTest
    @CsvSource({
        "HSET 1.5, HINCRBY 5, HINCRBY 20, 1.5, 3.5",
        "HINCRBY 5, HINCRBY 20, HSET 1.5, 1.5, 3.5",
        "HSET 1.5, HINCRBY 5, HINCRBYFLOAT 0.25, 6.75, 8.75",
        "HSET 1.5, HINCRBY 5, HSET 10, 15, 17",
        "HSET 10, HINCRBY 5, HSET 1.5, 1.5, 3.5"
    })
    void fractionalIncrementsCountOnce(String first, String second, String third, String before, String after) {
        List<String> writes = List.of(first, second, third);
        for (int inRows = 0; inRows < 1 << writes.size(); inRows++) {
            List<RowLane> lanes = IntStream.rangeClosed(1, writes.size())
                    .mapToObj(node -> new RowLane(node, LIMITS, Safeguards.ALL))
                    .toList();
            for (int node = 0; node < lanes.size(); node++) {
                lanes.get(node).advance(node);
                if ((inRows >> node & 1) == 1) {
                    lanes.get(node).run("HSET passive:k a 1 b 1 c 1 d 1 e 1");
                }
                lanes.get(node).run(writes.get(node).replace(" ", " passive:k f "));
            }
            exchangeAndExpect(before, lanes, TestLane.WALL + 10, inRows);
            lanes.get(0).run("HINCRBYFLOAT passive:k f 1");
            lanes.get(1).run("HINCRBYFLOAT passive:k f 1");
            exchangeAndExpect(after, lanes, TestLane.WALL + 20, inRows);
        }
    }

    private static void exchangeAndExpect(String expected, List<RowLane> lanes, long millis, int inRows) {
        for (RowLane to : lanes) {
            lanes.stream().filter(from -> !from.equals(to)).forEach(from -> to.catchUp(millis, from, KEY));
        }
        for (RowLane lane : lanes) {
            assertEquals(
                    expected,
                    PlainCommands.textOf(lane.run("HGET passive:k f")),
                    "writers in rows: " + Integer.toBinaryString(inRows));
        }
    }
}
