package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that a seed determines the steps.
final class ScheduleTest {

    private static final List<Action> ALL = List.of(Action.values());

    @Test
    void drawsEveryActionBeforeAnyComesAgain() {
        Schedule schedule = new Schedule(1, ALL);
        for (int round = 0; round < 3; round++) {
            assertEquals(
                    ALL,
                    Stream.generate(schedule::next)
                            .limit(ALL.size())
                            .map(Schedule.Step::action)
                            .sorted()
                            .toList());
        }
    }

    @Test
    void sameSeedGivesSameStepsHoweverManyChoicesEachStepMakes() {
        assertEquals(steps(7, 0), steps(7, 5));
        assertNotEquals(steps(7, 0), steps(8, 0));
    }

    /// Returns each step with its first random choice. Each step also makes `more` further choices.
    private static List<String> steps(long seed, int more) {
        Schedule schedule = new Schedule(seed, ALL);
        List<String> steps = new ArrayList<>();
        for (int number = 0; number < 2 * ALL.size(); number++) {
            Schedule.Step step = schedule.next();
            steps.add(step.action() + " " + step.random().nextLong());
            step.random().nextBytes(new byte[8 * more]);
        }
        return steps;
    }
}
