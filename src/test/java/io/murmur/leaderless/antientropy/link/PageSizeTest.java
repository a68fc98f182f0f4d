package io.murmur.leaderless.antientropy.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Now;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the pages of a link follow its queue.
final class PageSizeTest {

    private final PageSize size = new PageSize(192 * 1024);
    private Now now = new Now(0, 0);
    private long correlation;

    /// Fetches some pages, and returns the kilobytes of the last request.
    private int fetch(int pages, long millisEach, boolean isFull) {
        int bytes = 0;
        for (int page = 0; page < pages; page++) {
            bytes = size.onRequest(++correlation, now);
            now = new Now(now.nanosAfterMillis(millisEach), 0);
            var looked = new SyncReply.Looked(0, 0, new PartitionClock(), !isFull, false);
            size.onReply(new SyncReply.MissingSent(correlation, List.of(), List.of(looked)), now);
        }
        return bytes / 1024;
    }

    @Test
    void growsWithQuickFullPagesAndShrinksWithAQueue() {
        assertEquals(32, fetch(10, 600, false));
        assertEquals(192, fetch(10, 600, true));
        assertEquals(192, fetch(10, 1_200, true));
        assertEquals(8, fetch(10, 2_000, true));
        assertEquals(192, fetch(10, 600, true));
    }

    @Test
    void lostRequestDoesNotEndTheMeasurements() {
        assertEquals(32 * 1024, size.onRequest(-1, now));
        assertEquals(192, fetch(50, 100, true));
    }
}
