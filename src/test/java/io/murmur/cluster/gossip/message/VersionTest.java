package io.murmur.cluster.gossip.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.gossip.Reports;
import io.murmur.testing.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that the versions of one node's reports have a total order, and that a process can always create a version
/// newer than all versions that it has received.
class VersionTest {

    @Test
    void theOrderIsTotal() {
        for (long seed : Seeds.of(400, 2_000).stream().toArray()) {
            Random random = new Random(seed);
            Version a = Reports.version(random);
            Version b = Reports.version(random);
            Version c = Reports.version(random);
            assertEquals(a.equals(b), a.compareTo(b) == 0, "seed " + seed);
            assertEquals(Integer.signum(a.compareTo(b)), -Integer.signum(b.compareTo(a)), "seed " + seed);
            assertTrue(a.compareTo(b) > 0 || b.compareTo(c) > 0 || a.compareTo(c) <= 0, "seed " + seed);
        }
    }

    @Test
    void supersedesEarlierReportsAndNeverGoesBack() {
        for (long seed : Seeds.of(400, 2_000).stream().toArray()) {
            Random random = new Random(seed);
            Version mine = Reports.version(random);
            Version past = Reports.version(random);
            Version advanced = mine.superseding(past);
            assertTrue(advanced.next().compareTo(past) > 0, "seed " + seed);
            assertTrue(advanced.compareTo(mine) >= 0, "seed " + seed);
            assertEquals(mine.boot(), advanced.boot());
        }
    }

    @Test
    void staysUnchangedIfEarlierProcessHadNoNewerVersion() {
        Version mine = Version.ofBoot(9).next();
        assertSame(mine, mine.superseding(mine));
        assertSame(mine, mine.superseding(Version.ofBoot(9)));
        assertSame(mine, mine.superseding(new Version(1, 8, 1_000_000)));
        assertEquals(new Version(2, 9, 0), mine.superseding(new Version(1, -1, 0)));
    }
}
