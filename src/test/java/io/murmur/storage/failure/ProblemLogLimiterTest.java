package io.murmur.storage.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.storage.failure.ProblemLogLimiter.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProblemLogLimiterTest {

    private final ProblemLogLimiter trouble = new ProblemLogLimiter();
    /// A monotonic clock may be negative.
    private long nanos = -TimeUnit.MINUTES.toNanos(30);

    /// Notes the same state twice a second, and returns the resulting reports.
    private List<Report> told(boolean isThere, long seconds) {
        List<Report> told = new ArrayList<>();
        for (long look = 0; look < 2 * seconds; look++) {
            Report news = trouble.update(isThere, nanos);
            nanos += TimeUnit.MILLISECONDS.toNanos(500);
            if (news != Report.NONE) {
                told.add(news);
            }
        }
        return told;
    }

    @Test
    void reportsStartHourlyRemindersAndEnd() {
        assertEquals(List.of(), told(false, 10));
        assertEquals(List.of(Report.BEGAN, Report.LASTS, Report.LASTS), told(true, 2 * 3600 + 10));
        assertEquals(List.of(Report.ENDED), told(false, 7200));
        assertEquals(List.of(Report.BEGAN), told(true, 10));
    }

    @Test
    void reportsFlappingProblemOnceAMinute() {
        List<Report> told = new ArrayList<>();
        for (int second = 0; second < 600; second++) {
            told.addAll(told(second % 2 == 0, 1));
        }
        assertEquals(10, told.size(), told.toString());
        told.addAll(told(false, 120));
        assertEquals(Report.ENDED, told.getLast());
    }
}
