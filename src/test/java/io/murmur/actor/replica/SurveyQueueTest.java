package io.murmur.actor.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SurveyQueueTest {
    private final SurveyQueue queue = new SurveyQueue();
    private final List<Integer> answered = new ArrayList<>();
    private long millis;

    private void add(int partition) {
        queue.add(new LaneActor.Command.Survey(new Survey.OfClocks(List.of(partition)), _ -> {}));
    }

    /// Each answer takes the given time, and causes another survey.
    private void takeTurn(long answerMillis) {
        queue.takeTurn(() -> new Now(millis * 1_000_000, millis), asked -> {
            int partition = asked.survey().partitions().getFirst();
            answered.add(partition);
            millis += answerMillis;
            add(partition + 10);
        });
    }

    @Test
    void turnEndsAlthoughSurveysKeepArriving() {
        add(1);
        add(2);

        takeTurn(SurveyQueue.TURN_MILLIS / 4);

        assertEquals(List.of(1, 2, 11, 12), answered);
        assertFalse(queue.isEmpty());
    }

    @Test
    void eachTurnAnswersASurveyHoweverLongItTakes() {
        add(1);
        add(2);

        takeTurn(10 * SurveyQueue.TURN_MILLIS);
        takeTurn(10 * SurveyQueue.TURN_MILLIS);

        assertEquals(List.of(1, 2), answered);
    }
}
