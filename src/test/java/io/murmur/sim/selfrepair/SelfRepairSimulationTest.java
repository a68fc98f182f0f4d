package io.murmur.sim.selfrepair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.SeedPool;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import io.murmur.testing.Tier;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs self-repair under seeded faults. No acknowledged write may be lost, and the cluster must become whole again.
@Execution(ExecutionMode.CONCURRENT)
final class SelfRepairSimulationTest {

    private static final Seeds SEEDS = Seeds.of(8, 40);

    /// How often the full tier's seeds must reach each kind of repair, and set a volume aside.
    private static final int CASES_MIN = 4;

    @Test
    void keepsWritesAndRepairsUnderFaults() {
        List<RepairSimulation.Result> results = SeedPool.get(() -> SEEDS.stream()
                .parallel()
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
            assertTrue(count >= SEEDS.minimum(CASES_MIN), summary.toString());
        }
        int setAside = results.stream()
                .mapToInt(RepairSimulation.Result::volumesSetAside)
                .sum();
        summary.append(", " + setAside + " volumes set aside");
        assertTrue(setAside >= SEEDS.minimum(CASES_MIN), summary.toString());
        // In a short run, one extra seed would be a large share.
        boolean isShort = SEEDS.count() < SEEDS.fullCount() && !SEEDS.isReplay();
        assertTrue(byOperator <= SEEDS.count() / 10 + (isShort ? 0 : 1), summary.toString());
        System.out.println(summary);
    }

    /// The seeds must reach the cases in which a write would be lost. `SelfRepairScenariosTest` has all safeguards.
    @Full
    @Test
    void seedsNoticeARepairThatGivesUpSoleCopies() {
        Safeguards without = Safeguards.without(Safeguard.REPAIR_SPARES_SOLE_COPIES);
        assertTrue(LongStream.range(0, 100)
                .anyMatch(seed -> RepairSimulation.run(seed, without).violations().stream()
                        .anyMatch(violation -> violation.contains("has 0 copies"))));
    }

    static LongStream seedsWithOvertakenHeartbeat() {
        return LongStream.of(1035, 2070, 2900, 72).limit(Tier.choose(1L, Long.MAX_VALUE));
    }

    /// The late heartbeat must not make the successor look like a second process.
    @ParameterizedTest
    @MethodSource("seedsWithOvertakenHeartbeat")
    void replacesAMemberWhoseHeartbeatArrivesAfterItsSuccessorStarted(long seed) {
        RepairSimulation.Result result = RepairSimulation.run(seed, Safeguards.ALL);
        assertEquals(List.of(), result.violations());
        assertTrue(result.overtakenHeartbeats() > 0, "seed " + seed + " no longer has such a heartbeat");
        assertTrue(result.repairs().contains(RepairRecord.Kind.REPLACE), "seed " + seed + " replaced no member");
    }

    static LongStream seedsWithEmptiedVolume() {
        return LongStream.of(597, 1249, 1264, 2012, 2148, 2542, 3649, 3777).limit(Tier.choose(1L, Long.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("seedsWithEmptiedVolume")
    void healsAfterAVolumeWasLostBeforeItLearnedOfItsAdmission(long seed) {
        RepairSimulation.Result result = RepairSimulation.run(seed, Safeguards.ALL);
        assertEquals(List.of(), result.violations());
        assertTrue(result.volumesEmptied() > 0, "seed " + seed + " no longer has such a volume");
    }

    @Test
    void runsSeedTheSameWayTwice() {
        assertEquals(RepairSimulation.run(1, Safeguards.ALL), RepairSimulation.run(1, Safeguards.ALL));
    }
}
