package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MoveWatchTest {
    private final MoveWatch watch = new MoveWatch();

    private @Nullable String at(long seconds, Set<Integer> done, @Nullable String leaderless) {
        return watch.check(Map.of(3, 7L, 5, 7L), done, leaderless, TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void saysEveryThirtySecondsWhatAMoveWaitsFor() {
        assertNull(at(100, Set.of(), "partition 3 lacks 9 events"));
        assertNull(at(129, Set.of(), "partition 3 lacks 9 events"));
        assertEquals(
                "No move to this node has finished a stage for 30 s: partition 3 lacks 9 events",
                at(130, Set.of(), "partition 3 lacks 9 events"));
        assertNull(at(131, Set.of(), null));
        assertEquals(
                "No move to this node has finished a stage for 60 s: partition 3 waits for rows from the leaders of"
                        + " its groups",
                at(160, Set.of(), null));
    }

    @Test
    void doesNotCountTheTimeBetweenPlans() {
        assertNull(watch.check(Map.of(), Set.of(), null, 0));
        assertNull(watch.check(Map.of(), Set.of(), "partition 0 lacks 9 events", TimeUnit.SECONDS.toNanos(100)));
    }

    @Test
    void isSilentWhileStagesEnd() {
        assertNull(at(0, Set.of(), null));
        assertNull(at(20, Set.of(3), null));
        assertNull(at(40, Set.of(3, 5), null));
        assertNull(at(400, Set.of(3, 5), null));
    }
}
