package io.murmur.sim.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.SeedPool;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates bootstrap under faults. Every guarantee must hold for every seed, and switching off any safeguard must
/// break a guarantee.
@Execution(ExecutionMode.CONCURRENT)
class BootstrapSimulationTest {

    private static final int SEEDS = Integer.getInteger("murmur.seeds", 2000);
    private static final int SEEDS_TO_NOTICE = 100;
    private static final int SEEDS_TO_A_SECOND_CLUSTER = 1000;

    @Test
    void keepsGuaranteesUnderFaults() {
        Long one = Long.getLong("murmur.seed");
        LongStream seeds = one == null ? LongStream.range(0, SEEDS).parallel() : LongStream.of(one);
        var broken = SeedPool.get(() -> seeds.mapToObj(seed -> BootstrapSimulation.run(seed, Safeguards.ALL))
                .filter(result -> !result.violations().isEmpty())
                .findFirst());
        broken.ifPresent(result -> fail(result.report()));
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < 50; seed++) {
            assertEquals(
                    BootstrapSimulation.run(seed, Safeguards.ALL),
                    BootstrapSimulation.run(seed, Safeguards.ALL),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMATION_NEEDS_ALL", "BLANK_DOES_NOT_VOTE_IN_FORMED"})
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(isBroken(off, SEEDS_TO_NOTICE, ""), "nobody noticed in " + SEEDS_TO_NOTICE + " seeds: " + off);
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMATION_NEEDS_ALL", "BLANK_DOES_NOT_VOTE_IN_FORMED"})
    void formsSecondClusterWhenSafeguardIsOff(Safeguard off) {
        assertTrue(
                isBroken(off, SEEDS_TO_A_SECOND_CLUSTER, "was formed while data directory"),
                "no second cluster in " + SEEDS_TO_A_SECOND_CLUSTER + " seeds: " + off);
    }

    private static boolean isBroken(Safeguard off, int seeds, String part) {
        return SeedPool.get(() -> LongStream.range(0, seeds)
                .parallel()
                .anyMatch(seed -> BootstrapSimulation.run(seed, Safeguards.without(off)).violations().stream()
                        .anyMatch(violation -> violation.contains(part))));
    }
}
