package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs shards whose followers check the rows that entries are based on, and whose replicas are compared every few
/// seconds. A replica must be repaired if its rows are wrong, and only then.
@Execution(ExecutionMode.CONCURRENT)
final class WrongRowSimulationTest {

    private static final int SEEDS_TO_NOTICE = 200;

    @Test
    void repairsWrongRowsBeforeTheySpread() {
        RaftSeeds.WITH_WRONG_ROWS.check();
    }

    @Test
    void raisesNoFalseAlarm() {
        RaftSeeds.WITH_ROW_CHECKS.check();
    }

    /// Only about one seed in fifty needs the second rule. A change of the schedule moves it, so later ones are tried.
    @ParameterizedTest
    @CsvSource({"CHECK_ROWS_BEFORE_APPEND, 0", "SNAPSHOT_KEEPS_OWN_COPY, 53", "REPAIR_OUTVOTED_ROWS, 0"})
    void detectsDisabledSafeguard(Safeguard off, long firstSeed) {
        assertTrue(LongStream.range(firstSeed, firstSeed + SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithWrongRows(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
