package io.murmur.sim.selfrepair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.SeedPool;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs self-repair under seeded faults. No acknowledged write may be lost, and the cluster must become whole again.
@Execution(ExecutionMode.CONCURRENT)
final class SelfRepairSimulationTest {

    private static final int FROM = Integer.getInteger("murmur.from", 0);
    private static final int SEEDS = Integer.getInteger("murmur.seeds", 40);

    @Test
    void keepsWritesAndRepairsUnderFaults() {
        Long one = Long.getLong("murmur.seed");
        LongStream seeds = one == null ? LongStream.range(FROM, FROM + SEEDS) : LongStream.of(one);
        List<RepairSimulation.Result> results = SeedPool.get(() -> seeds.parallel()
                .mapToObj(seed -> RepairSimulation.run(seed, Safeguards.ALL))
                .toList());
        assertEquals(
                List.of(),
                results.stream()
                        .filter(result -> !result.violations().isEmpty())
                        .map(result -> "-Dmurmur.seed=" + result.seed() + ", " + result.options() + ": "
                                + result.violations().getFirst())
                        .toList());
        long byOperator =
                results.stream().filter(RepairSimulation.Result::neededOperator).count();
        StringBuilder summary = new StringBuilder(results.size() + " seeds, "
                + results.stream().mapToLong(RepairSimulation.Result::writes).sum() + " writes, " + byOperator
                + " seeds needed an operator");
        for (RepairRecord.Kind kind : RepairRecord.Kind.values()) {
            long count = results.stream()
                    .flatMap(result -> result.repairs().stream())
                    .filter(kind::equals)
                    .count();
            summary.append(", " + count + " " + kind);
            assertTrue(count >= results.size() / 10, summary.toString());
        }
        int setAside = results.stream()
                .mapToInt(RepairSimulation.Result::volumesSetAside)
                .sum();
        summary.append(", " + setAside + " volumes set aside");
        assertTrue(setAside >= results.size() / 10, summary.toString());
        assertTrue(byOperator <= 1 + results.size() / 10, summary.toString());
        System.out.println(summary);
    }

    /// The seeds must reach the cases in which a write would be lost. `SelfRepairScenariosTest` has all safeguards.
    @Test
    void seedsNoticeARepairThatGivesUpSoleCopies() {
        Safeguards without = Safeguards.without(Safeguard.REPAIR_SPARES_SOLE_COPIES);
        assertTrue(LongStream.range(0, 100)
                .anyMatch(seed -> RepairSimulation.run(seed, without).violations().stream()
                        .anyMatch(violation -> violation.contains("has 0 copies"))));
    }

    /// Seed 441 counted time before the last heartbeat as silence. In the others, the cluster did not become whole.
    @Test
    void passesSeedsThatOnceFailed() {
        for (long seed : List.of(441, 72, 659, 768, 1035, 1249, 1264, 1301, 1650, 2070, 2148, 2542, 2900, 2943)) {
            assertEquals(List.of(), RepairSimulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    @Test
    void runsSeedTheSameWayTwice() {
        assertEquals(RepairSimulation.run(1, Safeguards.ALL), RepairSimulation.run(1, Safeguards.ALL));
    }
}
