package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One replica removes all fields of a large hash, while another increments two of them in one transaction.
class DeletedSumsTest {
    private static final Key KEY = Key.of("passive:k");
    private static final RowLimits LIMITS = new RowLimits(1, 4, 0);
    private static final List<Request> INCREMENTS =
            List.of(Request.of("HINCRBY", "passive:k", "m", "1"), Request.of("HINCRBY", "passive:k", "n", "1"));
    private static final String READ = "HMGET passive:k m n";

    @Test
    void leavesOutOnlyTheCountsWhoseDeletedSumsHaveNotArrived() {
        var counting = new RowLane(1, LIMITS, Safeguards.ALL);
        var removing = new RowLane(2, LIMITS, Safeguards.ALL);
        counting.run("HSET passive:k a 1 b 1");
        counting.run(TestLane.WALL, INCREMENTS);
        removing.pull(counting, KEY);
        removing.run("HDEL passive:k a b m n");
        counting.run(TestLane.WALL, INCREMENTS);

        counting.mergeFrom(removing, KEY);
        assertEquals("0 0", PlainCommands.textOf(counting.run(READ)));
        counting.mergeFrom(removing, ElementRows.keyOf(KEY, Value.of("m")));
        assertEquals("1 0", PlainCommands.textOf(counting.run(READ)));
        counting.mergeFrom(removing, ElementRows.keyOf(KEY, Value.of("n")));
        assertEquals("1 1", PlainCommands.textOf(counting.run(READ)));
    }
}
