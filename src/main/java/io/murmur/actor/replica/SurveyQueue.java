package io.murmur.actor.replica;

import io.murmur.machine.Now;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The surveys that a lane has received and not answered yet. Not thread-safe.
///
/// Surveys overtake the requests in the lane's inbox, because a replica outside the quorums can be seconds behind. A
/// survey may read many rows, and each answer can cause the next survey. So they take turns with batches of requests,
/// which would otherwise wait for as long as other replicas keep fetching.
final class SurveyQueue {
    static final long TURN_MILLIS = 20;
    private static final int SURVEYS_MAX = 4_096;

    private final ArrayDeque<LaneActor.Command.Survey> surveys = new ArrayDeque<>();

    /// Drops the survey if too many are waiting. Its sender asks again.
    void add(LaneActor.Command.Survey survey) {
        if (surveys.size() < SURVEYS_MAX) {
            surveys.add(survey);
        }
    }

    /// Answers the oldest survey, and further ones until the turn is over.
    void takeTurn(Supplier<Now> clock, Consumer<LaneActor.Command.Survey> answer) {
        if (surveys.isEmpty()) {
            return;
        }
        long endNanos = clock.get().nanosAfterMillis(TURN_MILLIS);
        do {
            answer.accept(surveys.remove());
        } while (!surveys.isEmpty() && !clock.get().hasReached(endNanos));
    }

    boolean isEmpty() {
        return surveys.isEmpty();
    }
}
