package io.murmur.load.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.meter.ClusterEffort;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WorkloadTableTest {

    private final Results<Workload> results = new Results<>();

    @Test
    void showsRatioOfMediansAndCpuOfBothSides() {
        add(Workload.SET, "raft", 45_000, 60_000, 50_000);
        add(Workload.SET, "redis", 50_000, 50_000, 40_000);
        WorkloadTable table = new WorkloadTable(results, false);
        assertEquals(
                "| pipelined SET | 50,000 | 20.0 | 2.0 | 40% shard | 50,000 | 20.0 | 2.0 | 1.00 | 0.90 to 1.25 |"
                        + " 0.90 | 1.30 | 0 | required reached |",
                table.text().lines().toList().getLast());
        assertTrue(table.passes());
    }

    @Test
    void failsIfOneRowMissesItsRequiredRatio() {
        add(Workload.GET, "raft", 800);
        add(Workload.GET, "redis", 1_000);
        add(Workload.ACTIVE_WRITES, "active", 1_690);
        add(Workload.ACTIVE_WRITES, "etcd", 1_000);
        WorkloadTable table = new WorkloadTable(results, false);
        assertTrue(table.text().contains("| 0.50 | 0.80 | 0 | aim reached |"), table.text());
        assertTrue(table.text().contains("| 1.70 | 2.50 | 0 | MISSED |"), table.text());
        assertFalse(table.passes());
    }

    @Test
    void givesNoResultIfARequestOfEitherSideFailed() {
        for (String failing : List.of("raft", "redis")) {
            Results<Workload> rounds = new Results<>();
            rounds.add(Workload.SET, "raft", round(9_000, failing.equals("raft") ? 1 : 0));
            rounds.add(Workload.SET, "redis", round(1_000, failing.equals("redis") ? 1 : 0));
            WorkloadTable table = new WorkloadTable(rounds, false);
            assertTrue(table.text().contains("| none |") && table.text().contains("| 1 | NO RESULT |"), table.text());
            assertFalse(table.passes());
        }
    }

    @Test
    void showsOtherBuildWithoutJudgingIt() {
        add(Workload.SET, "raft", 1_000);
        add(Workload.SET, "raft-before", 100);
        add(Workload.SET, "redis", 1_000);
        WorkloadTable table = new WorkloadTable(results, true);
        assertTrue(table.text().contains("| 100 | 10000.0 | 2.0 | 40% shard | 0.10 | 1.00 |"), table.text());
        assertEquals(
                1,
                table.text()
                        .lines()
                        .map(line -> line.split("\\|", -1).length)
                        .distinct()
                        .count());
        assertTrue(table.passes());
    }

    @Test
    void selectsRowsByNameAndGroup() {
        assertEquals(22, Workload.named("all").size());
        assertEquals(21, Workload.named("small").size());
        assertEquals(Workload.named("all"), Workload.named("small,large"));
        assertEquals(6, Workload.named("pipelines,set").size());
        assertEquals(List.of(Workload.ZADD, Workload.RAFT_WRITES, Workload.RAFT_READS), Workload.named("raft,zadd"));
        assertThrows(IllegalArgumentException.class, () -> Workload.named("set,sadd"));
    }

    private void add(Workload row, String store, long... rates) {
        Arrays.stream(rates).forEach(rate -> results.add(row, store, round(rate, 0)));
    }

    /// One second in which the servers use one core.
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
                new BusiestThread("shard", 0.4));
    }
}
