package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import io.murmur.testing.Tier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Simulates commands, transactions and scripts that the engine executes on `active` and `passive` keys, beside plain
/// reads and writes of the same keys, under faults. Every seventh seed also moves replicas.
@Execution(ExecutionMode.CONCURRENT)
class ProgramSimulationTest {

    /// The cases that the full tier's seeds must check.
    private static final Map<String, Long> MINIMUMS = Map.ofEntries(
            Map.entry("CellsMatchWrites.expired", 150L),
            Map.entry("CellsMatchWrites.present", 2_500L),
            Map.entry("CellsMatchWrites.removed", 500L),
            Map.entry("ClocksMatchRows", 120_000L),
            Map.entry("DecisionsHaveOneWinner.locks", 20L),
            Map.entry("DecisionsHaveOneWinner.pops", 10L),
            Map.entry("DeletedStaysDeleted", 150L),
            Map.entry("IncrementsCountOnce.expired", 3_000L),
            Map.entry("IncrementsCountOnce.fractions", 6_000L),
            Map.entry("IncrementsCountOnce.integers", 6_000L),
            Map.entry("IncrementsCountOnce.superseded", 14_000L),
            Map.entry("IncrementsCountOnce.unknown", 150L),
            Map.entry("KeysChangeTogether", 5L),
            Map.entry("ListsKeepOrder", 1_000L),
            Map.entry("QuorumsAreServed", 1_000L),
            Map.entry("ReplicasConverge.rows", 350L),
            Map.entry("calls.COMMAND", 500L),
            Map.entry("calls.PLAIN", 400L),
            Map.entry("calls.SCRIPT", 800L),
            Map.entry("calls.TRANSACTION", 800L),
            Map.entry("calls.aborted", 10L),
            Map.entry("calls.clocks", 200L),
            Map.entry("calls.postponed", 5L),
            Map.entry("calls.refused", 400L),
            Map.entry("calls.trials", 400L),
            Map.entry("calls.unknown", 150L),
            Map.entry("effects.addFraction.HASH", 250L),
            Map.entry("effects.addFraction.SCORES", 150L),
            Map.entry("effects.addFraction.TEXT", 150L),
            Map.entry("effects.addInteger.HASH", 250L),
            Map.entry("effects.addInteger.SCORES", 200L),
            Map.entry("effects.addInteger.TEXT", 150L),
            Map.entry("effects.addToHyperLogLog", 250L),
            Map.entry("effects.delete", 300L),
            Map.entry("effects.expire", 250L),
            Map.entry("effects.expireField", 80L),
            Map.entry("effects.mixed", 100L),
            Map.entry("effects.pop", 150L),
            Map.entry("effects.push", 400L),
            Map.entry("effects.put.HASH", 100L),
            Map.entry("effects.put.SCORES", 100L),
            Map.entry("effects.put.SET", 400L),
            Map.entry("effects.remove.HASH", 80L),
            Map.entry("effects.remove.LIST", 100L),
            Map.entry("effects.remove.SCORES", 15L),
            Map.entry("effects.remove.SET", 20L),
            Map.entry("effects.removeRange", 50L),
            Map.entry("effects.set", 100L),
            Map.entry("effects.setIfMissing", 250L),
            Map.entry("effects.store", 60L),
            Map.entry("moves", 25L));

    @Test
    void keepsGuaranteesUnderFaults() {
        LeaderlessSeeds.check(Seeds.of(50, 175), seed -> Simulation.runWithPrograms(seed, Safeguards.ALL), MINIMUMS);
    }

    /// In 0.7, a command in each of these seeds saw a write that was then refused.
    @ParameterizedTest
    @ValueSource(longs = {700_006, 900_022, 1_200_891})
    void showsNoRefusedWrite(long seed) {
        Simulation.Result result = Simulation.runWithPrograms(seed, Safeguards.ALL);
        assertEquals(List.of(), result.violations(), result::report);
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 1; seed <= Tier.choose(1, 7); seed++) {
            assertEquals(
                    Simulation.runWithPrograms(seed, Safeguards.ALL), Simulation.runWithPrograms(seed, Safeguards.ALL));
        }
    }

    /// Each seed detects the missing safeguard.
    @ParameterizedTest
    @CsvSource({"READ_BEFORE_EXECUTING, 11", "RECORD_EFFECTS, 50", "FOLLOW_OWN_WRITES, 25", "EXECUTE_ONCE, 63"})
    @Full
    void detectsDisabledSafeguard(Safeguard off, long seed) {
        PinnedSeed.assertNeeds(
                off,
                seed,
                (tried, safeguards) ->
                        Simulation.runWithPrograms(tried, safeguards).violations());
    }
}
