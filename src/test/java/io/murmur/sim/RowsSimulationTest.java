package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs the programs of [ProgramSimulationTest] on collections that get rows after one to three elements. Some seeds
/// also move replicas, lose disks, corrupt rows or evict keys.
@Execution(ExecutionMode.CONCURRENT)
class RowsSimulationTest {
    private static final Map<String, Long> MINIMUMS = Map.of(
            "CellsMatchWrites.present",
            2_000L,
            "CellsMatchWrites.removed",
            400L,
            "IncrementsCountOnce.superseded",
            10_000L,
            "moves",
            25L,
            "rows.conversions",
            5L,
            "rows.reads",
            100L,
            "rows.transfers",
            20L,
            "rows.trees",
            50L,
            "writes.general",
            50L);

    @Test
    void keepsGuaranteesUnderFaults() {
        LeaderlessSeeds.check(Seeds.of(25, 300), seed -> Simulation.runWithRows(seed, Safeguards.ALL), MINIMUMS);
    }

    @Test
    void runsSeedTheSameWayTwice() {
        assertEquals(Simulation.runWithRows(1, Safeguards.ALL), Simulation.runWithRows(1, Safeguards.ALL));
    }
}
