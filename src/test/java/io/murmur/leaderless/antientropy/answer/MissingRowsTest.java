package io.murmur.leaderless.antientropy.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.replica.RowLane;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingRowsTest {
    private static final Key KEY = Key.of("k");
    private static final RowLimits LIMITS = new RowLimits(1, 16, 100);

    /// Otherwise the requester would show a collection that lacks most of its elements.
    @Test
    void addsRowsToPageThatEndsAfterEventOfTheirHead() {
        var lane = new RowLane(1, LIMITS, Safeguards.ALL);
        lane.run(1_000, List.of(Request.of("SADD", "k", "a")));
        Dot first = lane.object(0, KEY).siblings().getFirst().dot();
        lane.run(1_000, List.of(Request.of("SADD", "k", "b", "c", "d")));
        var looked = new PartitionClock();
        looked.addAll(List.of(first));
        var page = new SurveyAnswer.Missing(0, 0, List.of(new SurveyAnswer.LiveDot(first, KEY)), looked, true, false);

        SurveyAnswer.Missing answer = new MissingRows(lane, _ -> LIMITS, 1 << 10).addTo(page, new PartitionClock());

        assertEquals(3, answer.collections().get(KEY).rows().size());
    }
}
