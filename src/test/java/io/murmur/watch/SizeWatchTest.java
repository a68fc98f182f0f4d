package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.status.Sizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SizeWatchTest {

    private final List<String> logged = new ArrayList<>();
    private final SizeWatch watch = new SizeWatch("a", logged::add);

    private void check(int minute, String state, long tombstones) {
        var jobs = new Sizes.Size("jobs", 1, 90L + minute, new Sizes.Limit(100, "refuse", state), 0, 0, 0, 0);
        watch.check(
                new Sizes(List.of(jobs), List.of(), tombstones),
                Duration.ofMinutes(minute).toNanos());
    }

    @Test
    void logsEachProblemOnceAnHour() {
        check(0, Sizes.Limit.OK, 999_999);
        assertEquals(List.of(), logged);
        check(1, Sizes.Limit.NEARLY_FULL, 0);
        check(2, Sizes.Limit.REFUSING, 0);
        check(3, Sizes.Limit.NEARLY_FULL, 0);
        check(61, Sizes.Limit.REFUSING, 0);
        assertEquals(2, logged.size(), logged::toString);
        check(62, Sizes.Limit.REFUSING, 1_000_000);
        assertEquals(4, logged.size(), logged::toString);
        assertTrue(logged.getLast().startsWith("a stores 1000000 tombstones"), logged::toString);
    }
}
