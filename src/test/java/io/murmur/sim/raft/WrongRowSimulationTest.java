package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs shards whose followers check the rows that entries are based on, and whose replicas are compared every few
/// seconds. A replica must be repaired if its rows are wrong, and only then.
@Execution(ExecutionMode.CONCURRENT)
final class WrongRowSimulationTest {

    private static final int SEEDS_TO_NOTICE = 30;

    @Test
    void repairsWrongRowsBeforeTheySpread() {
        RaftSeeds.WITH_WRONG_ROWS.check();
    }

    @Test
    void raisesNoFalseAlarm() {
        RaftSeeds.WITH_ROW_CHECKS.check();
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECK_ROWS_BEFORE_APPEND", "SNAPSHOT_KEEPS_OWN_COPY", "REPAIR_OUTVOTED_ROWS"})
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(LongStream.range(0, SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithWrongRows(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
