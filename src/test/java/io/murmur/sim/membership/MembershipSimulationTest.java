package io.murmur.sim.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.cluster.membership.TimeOfDay;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import io.murmur.testing.Tier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Simulates membership under faults. After the faults, every view must agree with the actual state. During the
/// faults, no view may contain a node with different settings.
@Execution(ExecutionMode.CONCURRENT)
class MembershipSimulationTest {

    private static final Seeds SEEDS = Seeds.of(40, 1_000);

    @Test
    void allViewsAreCorrectAfterFaults() {
        var broken = SEEDS.stream()
                .mapToObj(MembershipSimulation::run)
                .filter(result -> !result.violations().isEmpty())
                .findFirst();
        broken.ifPresent(result -> fail(result.report()));
    }

    @Test
    void oneWrongClockExpiresNoValueEarly() {
        var checker = new ValuesDoNotExpireEarly(SimMember::time);
        var broken = SEEDS.stream()
                .mapToObj(seed -> MembershipSimulation.runWithOneWrongClock(seed, checker))
                .filter(result -> !result.violations().isEmpty())
                .findFirst();
        broken.ifPresent(result -> fail(result.report()));
    }

    /// The checker must notice when nodes use their own clocks for expiry.
    @Test
    void detectsEarlyExpiryWhenNodesUseOwnClocks() {
        var checker = new ValuesDoNotExpireEarly(member -> TimeOfDay.ofLocalClock(member.now()));
        long caught = LongStream.range(0, 20)
                .filter(seed -> !MembershipSimulation.runWithOneWrongClock(seed, checker)
                        .violations()
                        .isEmpty())
                .count();
        assertTrue(caught >= 10, "caught in " + caught + " of 20 runs");
    }

    @Test
    void cloneOfRunningNodeNeverServes() {
        Seeds.of(20, 200).stream()
                .mapToObj(seed -> MembershipSimulation.runWithClone(seed, Safeguards.ALL))
                .filter(result -> !result.violations().isEmpty())
                .findFirst()
                .ifPresent(result -> fail(result.report()));
    }

    @Test
    void detectsCloneThatServesWithoutConfirmedStart() {
        Safeguards without = Safeguards.without(Safeguard.CONFIRM_START);
        for (long seed = 0; seed < 10; seed++) {
            assertFalse(
                    MembershipSimulation.runWithClone(seed, without)
                            .violations()
                            .isEmpty(),
                    "seed " + seed);
        }
    }

    @Test
    void oldCopiesNeverServeAndCurrentOnesDo() {
        Seeds.of(30, 500).stream()
                .mapToObj(seed -> MembershipSimulation.runWithCopies(seed, Safeguards.ALL))
                .filter(result -> !result.violations().isEmpty())
                .findFirst()
                .ifPresent(result -> fail(result.report()));
    }

    @Test
    void detectsOldCopiesThatConfirmEachOther() {
        Safeguards without = Safeguards.without(Safeguard.COPY_NEEDS_ALL_MEMBERS);

        assertTrue(LongStream.range(0, 20)
                .mapToObj(seed -> MembershipSimulation.runWithCopies(seed, without))
                .anyMatch(result -> result.violations().stream().anyMatch(text -> text.contains("the old copy of"))));
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(10, 50); seed++) {
            assertEquals(MembershipSimulation.run(seed), MembershipSimulation.run(seed), "seed " + seed);
        }
    }

    @Test
    void detectsCloneThatPassesForARestartOfAnUnwatchedMember() {
        Safeguards without = Safeguards.without(Safeguard.SILENCE_NEEDS_PROBES);

        assertTrue(LongStream.range(0, 40)
                .mapToObj(seed -> MembershipSimulation.runWithClone(seed, without))
                .flatMap(result -> result.violations().stream())
                .anyMatch(violation -> violation.contains("answers while the original runs")));
    }
}
