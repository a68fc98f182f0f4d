package io.murmur.consensus.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ComparisonScheduleTest {

    private static final long HOUR = 3_600;
    private static final long DAY = 24 * HOUR;
    private static final ComparedReplicas EQUAL = resultWith(List.of());
    private static final ComparedReplicas DIFFERENT =
            resultWith(List.of(new DifferingKey(Key.of("k"), new TreeMap<>())));

    private final ComparisonSchedule schedule = new ComparisonSchedule(DAY * 1_000, 1, at(0));

    private static ComparedReplicas resultWith(List<DifferingKey> differing) {
        return new ComparedReplicas(new GroupId(0), new TreeMap<>(), 1, differing, true);
    }

    private static Now at(long seconds) {
        return new Now(TimeUnit.SECONDS.toNanos(seconds), 0);
    }

    private void assertDueAt(long seconds) {
        assertFalse(schedule.isDue(at(seconds - 1)));
        assertTrue(schedule.isDue(at(seconds)));
    }

    @Test
    void comparesOncePerCycle() {
        assertDueAt(DAY);
        schedule.onCompared(EQUAL, at(DAY));
        assertDueAt(2 * DAY);
    }

    @Test
    void comparesSoonAfterAChangeOfLeaderButOnlyOncePerHour() {
        schedule.request(at(0));
        schedule.request(at(5));
        assertDueAt(10);

        schedule.onCompared(EQUAL, at(10));
        schedule.request(at(20));
        assertDueAt(10 + HOUR);
    }

    @Test
    void reportsADifferenceOnlyIfItStays() {
        schedule.onCompared(DIFFERENT, at(0));
        assertFalse(schedule.hasLastingDifference());
        assertDueAt(10);

        schedule.onCompared(DIFFERENT, at(10));
        assertTrue(schedule.hasLastingDifference());
        assertDueAt(10 + HOUR);

        schedule.onCompared(EQUAL, at(10 + HOUR));
        assertFalse(schedule.hasLastingDifference());
    }

    @Test
    void takesUrgentGroupsFirstAndThenTheOneThatHasWaitedLongest() {
        var regular = new ComparisonSchedule(DAY * 1_000, 0, at(0));
        var repeated = new ComparisonSchedule(DAY * 1_000, 1, at(0));
        var waiting = new ComparisonSchedule(DAY * 1_000, 1, at(0));
        waiting.request(at(2 * HOUR));
        repeated.onCompared(DIFFERENT, at(3 * HOUR));

        assertEquals(
                List.of(waiting, repeated, regular, schedule),
                Stream.of(schedule, repeated, regular, waiting)
                        .sorted(ComparisonSchedule.ORDER)
                        .toList());
    }
}
