package io.murmur.lab.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Reply;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Runs the checker on random histories. For small histories, compares its verdict with the result of trying all
/// orders. `-Dmurmur.seeds=100000` tries more histories.
final class RandomHistoryTest {

    private static final Seeds SEEDS = Seeds.of(200, 1_000);

    private final LinearizabilityChecker checker = new LinearizabilityChecker(LinearizabilityChecker.RUNS_MAX);

    @Test
    void agreesWithExhaustiveSearchOnSmallHistories() {
        int wrong = 0;
        for (long seed : SEEDS.stream().toArray()) {
            Random random = new Random(seed);
            RandomHistory kind = new RandomHistory(2 + random.nextInt(3), 1 + random.nextInt(3), 20, 20);
            List<Operation> history = kind.of(2 + random.nextInt(5), random);
            assertEquals(new Verdict.Linearizable(), checker.check(history), "seed " + seed);
            // The reply of another operation may also be valid for the changed operation.
            change(history, answerOf(history.get(random.nextInt(history.size()))), random);
            boolean isRight = AllOrders.anyFits(history);
            wrong += isRight ? 0 : 1;
            Class<?> expected = isRight ? Verdict.Linearizable.class : Verdict.NotLinearizable.class;
            assertInstanceOf(expected, checker.check(history), "seed " + seed + ": " + history);
        }
        assertTrue(wrong >= SEEDS.minimum(101), wrong + " wrong histories");
        assertTrue(SEEDS.count() - wrong >= SEEDS.minimum(1), wrong + " wrong histories");
    }

    @Test
    void checksLongHistories() {
        for (long seed : Seeds.of(4, 20).stream().toArray()) {
            Random random = new Random(seed);
            RandomHistory kind = new RandomHistory(1 + random.nextInt(10), 20, random.nextInt(2) * 10, 2);
            List<Operation> history = kind.of(1_000, random);
            assertEquals(new Verdict.Linearizable(), checker.check(history), "seed " + seed);
            change(history, Reply.bulk("never written"), random);
            assertInstanceOf(Verdict.NotLinearizable.class, checker.check(history), "seed " + seed);
        }
    }

    private static Reply answerOf(Operation operation) {
        return operation.outcome() instanceof Operation.Outcome.Answered(_, var answer) ? answer : Reply.number(1);
    }

    /// Replaces the reply of one operation.
    private static void change(List<Operation> history, Reply answer, Random random) {
        List<Integer> answered = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i).isAnswered()) {
                answered.add(i);
            }
        }
        if (!answered.isEmpty()) {
            int at = answered.get(random.nextInt(answered.size()));
            Operation operation = history.get(at);
            history.set(at, operation.withOutcome(new Operation.Outcome.Answered(operation.endNanos(), answer)));
        }
    }
}
