package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests [KeyOrder] with random schedules. The writes of a key must run one at a time and in order. A read may
/// overlap only with other reads of its key, and a script with nothing in its slot. The number of operations in flight
/// must never exceed the limit, and all operations must finish.
class KeyOrderTest {

    @Test
    void keepsEveryKeyInOrder() {
        for (int seed = 0; seed < 500; seed++) {
            new Schedule(seed).run();
        }
    }

    @Test
    void onlyScriptsMakeOtherKeysOfTheirSlotWait() {
        List<Integer> started = new ArrayList<>();
        var order = new KeyOrder<Step>(9, _ -> true, step -> started.add(step.number()));

        order.admit(new Step(0, Key.of("{a}1"), true, false));
        order.admit(new Step(1, Key.of("{a}2"), true, false));
        order.admit(new Step(2, Key.of("{a}3"), true, true));
        order.admit(new Step(3, Key.of("{b}1"), true, true));

        assertEquals(List.of(0, 1, 3), started);
    }

    private record Step(int number, Key key, boolean isWrite, boolean usesSlot) implements KeyOrder.Operation {}

    private static final class Schedule {

        private final Random random;
        private final List<Step> admitted = new ArrayList<>();
        private final List<Step> underWay = new ArrayList<>();
        private final List<Step> started = new ArrayList<>();
        private final int inFlightMax;
        private final KeyOrder<Step> order;

        Schedule(long seed) {
            random = new Random(seed);
            inFlightMax = 1 + random.nextInt(6);
            order = new KeyOrder<>(inFlightMax, _ -> true, operation -> {
                underWay.add(operation);
                started.add(operation);
                check(operation);
            });
        }

        void run() {
            int count = 60;
            while (started.size() < count || !underWay.isEmpty()) {
                if (admitted.size() < count && random.nextBoolean()) {
                    Step operation = operation();
                    admitted.add(operation);
                    order.admit(operation);
                } else if (!underWay.isEmpty()) {
                    order.onFinished(underWay.remove(random.nextInt(underWay.size())));
                    order.startReady();
                }
            }
            assertEquals(0, order.inFlight());
        }

        private Step operation() {
            Key key = Key.of("{" + random.nextInt(2) + "}" + random.nextInt(2));
            boolean isScript = random.nextInt(8) == 0;
            return new Step(admitted.size(), key, isScript || random.nextBoolean(), isScript);
        }

        /// Checks that every earlier operation on the same key has finished. A read may overlap with earlier
        /// reads.
        private void check(Step begun) {
            assertTrue(underWay.size() <= inFlightMax);
            for (Step earlier : admitted.subList(0, admitted.indexOf(begun))) {
                boolean sharesSlot =
                        earlier.key().slot() == begun.key().slot() && (earlier.usesSlot() || begun.usesSlot());
                if (sharesSlot
                        || (Objects.equals(earlier.key(), begun.key()) && (earlier.isWrite() || begun.isWrite()))) {
                    assertTrue(started.contains(earlier) && !underWay.contains(earlier), "overtook");
                }
            }
        }
    }
}
