package io.murmur.sim.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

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
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates bootstrap under faults. Every guarantee must hold for every seed, and switching off any safeguard must
/// break a guarantee.
@Execution(ExecutionMode.CONCURRENT)
class BootstrapSimulationTest {

    private static final Seeds SEEDS = Seeds.of(100, 2_000);
    private static final int SEEDS_TO_NOTICE = 100;
    private static final int SEEDS_TO_A_SECOND_CLUSTER = 1000;

    @Test
    void keepsGuaranteesUnderFaults() {
        var broken = SeedPool.get(() -> SEEDS.stream()
                .parallel()
                .mapToObj(seed -> BootstrapSimulation.run(seed, Safeguards.ALL))
                .filter(result -> !result.violations().isEmpty())
                .findFirst());
        broken.ifPresent(result -> fail(result.report()));
    }

    @Test
    void founderWithEmptyDirectoryFormsClusterOnlyIfItWasAlone() {
        SEEDS.stream()
                .forEach(seed -> assertEquals(List.of(), FounderSimulation.run(seed, Safeguards.ALL), "seed " + seed));
    }

    @Test
    void detectsFormerMemberThatFormsSecondCluster() {
        Safeguards without = Safeguards.without(Safeguard.FORMER_MEMBER_FORMS_NO_CLUSTER);

        assertTrue(LongStream.range(0, 10)
                .anyMatch(seed ->
                        FounderSimulation.run(seed, without).contains("the founder has formed a second cluster")));
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(5, 50); seed++) {
            assertEquals(
                    BootstrapSimulation.run(seed, Safeguards.ALL),
                    BootstrapSimulation.run(seed, Safeguards.ALL),
                    "seed " + seed);
        }
    }

    @Full
    @ParameterizedTest
    @EnumSource(names = {"FORMATION_NEEDS_ALL", "BLANK_DOES_NOT_VOTE_IN_FORMED"})
    void detectsDisabledSafeguard(Safeguard off) {
        assertTrue(isBroken(off, SEEDS_TO_NOTICE, ""), "nobody noticed in " + SEEDS_TO_NOTICE + " seeds: " + off);
    }

    @Full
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
