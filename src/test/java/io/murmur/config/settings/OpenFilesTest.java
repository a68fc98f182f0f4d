package io.murmur.config.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the limit on open files is divided between clients, tables and connections to other nodes.
class OpenFilesTest {

    private static final int REDIS = 10_000;
    private static final int HTTP = 256;
    /// The number of files that one of three nodes has open besides clients, tables, connections and jars. The
    /// first value was measured and includes a margin. The second is for the segments of the leaderless log.
    private static final int IDLE = 40 + 40;

    @Test
    void readsSoftLimit() {
        assertEquals(
                300,
                OpenFiles.parseLimit(List.of(
                        "Limit                     Soft Limit           Hard Limit           Units     ",
                        "Max processes             96000                96000                processes ",
                        "Max open files            300                  4096                 files     ")));
        assertEquals(
                Long.MAX_VALUE,
                OpenFiles.parseLimit(
                        List.of("Max open files            unlimited            unlimited            files     ")));
    }

    @Test
    void reservesFilesForNodeItself() {
        for (long limit = OpenFiles.FREE_MIN; limit < 20_000; limit += 7) {
            OpenFiles shares = OpenFiles.of(limit, 3, 2, REDIS, HTTP);
            long all = (long) shares.redisConnections() + 2L * shares.tables() + shares.channels();
            assertTrue(all + IDLE <= limit, shares + " of " + limit);
        }
    }

    @Test
    void reservesSelectorsOfAddedThreads() {
        OpenFiles shares = OpenFiles.of(1_024, 3, 2 + 7, REDIS, HTTP);
        int all = shares.redisConnections() + 2 * shares.tables() + shares.channels();
        assertTrue(all + IDLE + 2 * 7 <= 1_024, shares::toString);
    }

    @Test
    void neededFilesSufficeForAllClients() {
        long needed = OpenFiles.descriptorsNeeded(5, 9, REDIS, HTTP);
        assertEquals(REDIS, OpenFiles.of(needed, 5, 9, REDIS, HTTP).redisConnections());
        assertEquals(HTTP, OpenFiles.of(needed, 5, 9, REDIS, HTTP).httpConnections());
        assertTrue(OpenFiles.of(needed - 1, 5, 9, REDIS, HTTP).redisConnections() < REDIS);
    }
}
