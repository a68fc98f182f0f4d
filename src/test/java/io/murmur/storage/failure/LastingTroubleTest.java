package io.murmur.storage.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.storage.failure.LastingTrouble.News;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LastingTroubleTest {

    private final LastingTrouble trouble = new LastingTrouble();
    /// A monotonic clock may be negative.
    private long nanos = -TimeUnit.MINUTES.toNanos(30);

    /// Notes the same state twice a second, and returns the resulting reports.
    private List<News> told(boolean isThere, long seconds) {
        List<News> told = new ArrayList<>();
        for (long look = 0; look < 2 * seconds; look++) {
            News news = trouble.note(isThere, nanos);
            nanos += TimeUnit.MILLISECONDS.toNanos(500);
            if (news != News.NONE) {
                told.add(news);
            }
        }
        return told;
    }

    @Test
    void tellsOfTheBeginningOnceAnHourAndOfTheEnd() {
        assertEquals(List.of(), told(false, 10));
        assertEquals(List.of(News.BEGAN, News.LASTS, News.LASTS), told(true, 2 * 3600 + 10));
        assertEquals(List.of(News.ENDED), told(false, 7200));
        assertEquals(List.of(News.BEGAN), told(true, 10));
    }

    @Test
    void tellsOnceAMinuteOfWhatComesAndGoes() {
        List<News> told = new ArrayList<>();
        for (int second = 0; second < 600; second++) {
            told.addAll(told(second % 2 == 0, 1));
        }
        assertEquals(10, told.size(), told.toString());
        told.addAll(told(false, 120));
        assertEquals(News.ENDED, told.getLast());
    }
}
