package io.murmur.cluster.bootstrap.heartbeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests how the list of a data directory's starts shows whether the directory contains the writes that other nodes
/// remember.
class DataDirectoryStartsTest {

    private static DataDirectoryStarts starts(DataDirectoryStarts before, long boot, long chain) {
        return before.append(new DataDirectoryStarts.Start(boot, chain));
    }

    @Test
    void lacksWritesBeyondProgressRecordedAtNextStart() {
        DataDirectoryStarts starts = starts(starts(DataDirectoryStarts.NONE, 1, 0), 2, 13);
        assertFalse(starts.lacksWrites(1, 13));
        assertTrue(starts.lacksWrites(1, 14));
        assertFalse(starts.lacksWrites(2, 1_000), "the process that runs knows best");
    }

    @Test
    void lacksWritesOfAnUnknownProcess() {
        DataDirectoryStarts starts = starts(DataDirectoryStarts.NONE, 1, 0);
        assertTrue(starts.lacksWrites(2, 1));
        assertFalse(starts.lacksWrites(2, 0), "it made nothing");
        assertFalse(DataDirectoryStarts.NONE.lacksWrites(2, 1), "nothing is known");
    }

    /// The data directory was restored to 13 writes, grew to 20, and was started again before another node could
    /// report the missing writes.
    @Test
    void stillLacksLostWritesAfterLaterProgress() {
        DataDirectoryStarts original = starts(starts(DataDirectoryStarts.NONE, 1, 0), 2, 13);
        DataDirectoryStarts oldCopy = starts(starts(original, 3, 13), 4, 20);
        assertTrue(oldCopy.lacksWrites(2, 19));
        assertFalse(oldCopy.lacksWrites(1, 13));
    }

    /// A data directory must never be reported as lacking its own writes. Missing writes are noticed as long as
    /// the starts since the copy was made are kept.
    @Test
    void neverReportsItsOwnWritesAsMissing() {
        for (long seed : Seeds.of(40, 200).stream().toArray()) {
            Random random = new Random(seed);
            DataDirectoryStarts starts = DataDirectoryStarts.NONE;
            List<DataDirectoryStarts.Start> heard = new ArrayList<>();
            long chain = 0;
            for (long boot = 1; boot < 60; boot++) {
                starts = starts(starts, boot, chain);
                for (DataDirectoryStarts.Start remembered : heard) {
                    assertFalse(
                            starts.lacksWrites(remembered.boot(), remembered.progress()),
                            "seed " + seed + " boot " + boot);
                }
                chain += random.nextInt(3);
                heard.add(new DataDirectoryStarts.Start(boot, chain));
            }
            DataDirectoryStarts diverged = starts(starts, 100, chain);
            DataDirectoryStarts original = starts(starts, 101, chain);
            assertTrue(diverged.lacksWrites(101, chain + 1), "seed " + seed);
            assertTrue(original.lacksWrites(100, chain + 1), "seed " + seed);
            assertEquals(16, original.all().size());
        }
    }
}
