package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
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
import org.junit.jupiter.params.provider.ValueSource;

/// One replica deletes the fields of a large hash, while another increments them.
class DeletedSumsTest {
    private static final Key KEY = Key.of("passive:k");
    private static final Key ROW = ElementRows.keyOf(KEY, Value.of("n"));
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

    /// The counting replica gets the sum 1 from `earlier`, although the last delete has removed 11.
    @ParameterizedTest
    @CsvSource({"DEL passive:k, true", "HDEL passive:k n, true", "HSET passive:k n 0, true", "DEL passive:k, false"})
    void sumOfAnEarlierWriteIsNotTaken(String earlier, boolean isOn) {
        Safeguards safeguards = isOn ? Safeguards.ALL : Safeguards.without(Safeguard.CONFIRM_DELETED_SUMS);
        var counting = countingLane(safeguards);
        var removing = new RowLane(2, LIMITS, safeguards);
        var third = new RowLane(3, LIMITS, safeguards);
        removing.pull(counting, KEY);
        removing.run(earlier);
        third.catchUp(TestLane.WALL, removing, KEY);
        counting.run("HINCRBY passive:k n 10");
        removing.pull(counting, KEY);
        removing.run("DEL passive:k");
        counting.run("HINCRBY passive:k n 100");
        counting.mergeFrom(removing, KEY);
        counting.mergeFrom(third, ROW);

        assertEquals(isOn ? List.of(ROW) : List.of(), rowsNeededToTake(counting));

        removing.pull(counting, KEY);
        counting.mergeFrom(removing, ROW);
        assertTakesLastIncrement(counting);
    }

    @Test
    void replicaThatHasMissedAnIncrementDoesNotConfirmItsSum() {
        var counting = countingLane(Safeguards.ALL);
        var removing = new RowLane(2, LIMITS, Safeguards.ALL);
        var lagging = new RowLane(3, LIMITS, Safeguards.ALL);
        lagging.pull(counting, KEY);
        counting.run("HINCRBY passive:k n 10");
        removing.pull(counting, KEY);
        removing.run("DEL passive:k");
        counting.run("HINCRBY passive:k n 100");
        lagging.mergeFrom(removing, KEY);
        lagging.pull(counting, KEY);

        assertEquals(List.of(ROW), rowsNeededToTake(lagging));

        removing.mergeFrom(counting, KEY);
        removing.mergeFrom(counting, ROW);
        lagging.mergeFrom(removing, ROW);
        assertTakesLastIncrement(lagging);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readerOfARenameConfirmsTheSumThatItHasHeld(boolean isWriter) {
        var counting = countingLane(Safeguards.ALL);
        var other = new RowLane(2, LIMITS, Safeguards.ALL);
        other.pull(counting, KEY);
        RowLane reading = isWriter ? counting : other;
        CausalPast past = ContentPage.of((Reply.Bulk) reading.readPage(KEY, 0, CausalPast.EMPTY))
                .past();
        counting.run("HINCRBY passive:k n 100");
        other.pull(counting, KEY);
        reading.delete(KEY, past);
        reading.maintain();

        assertTakesLastIncrement(reading);
    }

    private static RowLane countingLane(Safeguards safeguards) {
        var lane = new RowLane(1, LIMITS, safeguards);
        lane.run("HSET passive:k a 1 b 1");
        lane.run("HINCRBY passive:k n 1");
        return lane;
    }

    private static void assertTakesLastIncrement(RowLane lane) {
        assertEquals(List.of(), rowsNeededToTake(lane));
        assertEquals(Reply.bulk("100"), lane.run("HGET passive:k n"));
    }

    /// Returns the rows for which `RENAME` would have to ask all replicas.
    private static List<Key> rowsNeededToTake(RowLane lane) {
        lane.maintain();
        ReplicaReply reply = lane.handle(new ReplicaRequest.Execute(
                RowLane.ROUTING,
                List.of(KEY),
                ContentPage.programFor(0, 0, CausalPast.EMPTY),
                OperationId.NONE,
                false));
        if (reply instanceof ReplicaReply.NeedsRows needed) {
            return needed.lackingSums();
        }
        assertInstanceOf(ReplicaReply.Executed.class, reply);
        return List.of();
    }
}
