package io.murmur.load.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.bench.BusiestThread;
import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Results;
import io.murmur.load.meter.ClusterEffort;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LargeReportTest {

    @Test
    void memoryMayGrowByAFifthAndMustStayBelow512Mib() {
        assertTrue(passes(400, 480, true));
        assertFalse(passes(400, 481, true));
        assertTrue(passes(500, 511, true));
        assertFalse(passes(500, 512, true));
    }

    @Test
    void memoryOfPeerIsNotJudged() {
        assertTrue(passes(200, 2_000, false));
    }

    @Test
    void failedRequestVoidsItsLoad() {
        Results<Access> results = new Results<>();
        results.add(Access.SKEWED_READS, "raft", round(2_000, 3));
        results.add(Access.SKEWED_READS, "kvrocks", round(4_000, 0));
        LargeReport report = new LargeReport();
        report.throughput(results, List.of("raft", "kvrocks"));
        assertTrue(report.lines().contains("| skewed reads | raft | 2,000 | 0.50 | 2.00 | 500.0 | 3 |"));
        assertEquals(
                "FAILED: skewed reads of raft have no result: 3 requests failed",
                report.lines().getLast());
        assertFalse(report.passes());
    }

    @Test
    void saysWhetherFilesFitIntoPageCache() {
        LargeReport report = new LargeReport();
        report.pageCache(900, 1_000, 0);
        report.pageCache(1_100, 1_000, 70);
        assertTrue(report.lines().get(0).contains("(900 MiB) fit into"));
        assertTrue(report.lines().get(1).contains("(1,100 MiB) do not fit into"));
    }

    private static boolean passes(long firstMib, long lastMib, boolean isJudged) {
        LargeReport report = new LargeReport();
        report.memory("store", List.of(100L, firstMib), List.of(100L, lastMib), isJudged);
        return report.passes();
    }

    private static Measurement round(long rate, long failures) {
        return new Measurement(
                rate,
                1,
                2,
                3,
                4,
                rate,
                failures,
                1_000_000_000,
                1_000_000,
                0,
                0,
                rate,
                failures,
                0,
                ClusterEffort.UNKNOWN,
                BusiestThread.UNKNOWN);
    }
}
