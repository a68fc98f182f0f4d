package io.murmur.sim.backup;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Mixes backups, followers, prunes, damage, replaced clusters, plans and flushes. See [TargetSimulation].
@Execution(ExecutionMode.CONCURRENT)
final class TargetSimulationTest {

    private static final int SEEDS_TO_NOTICE = 200;

    private static final List<String> SITUATIONS = List.of(
            "offered moments",
            "moments of all namespaces",
            "moments with a running feed",
            "refusals",
            "presents",
            "latest moments",
            "choices of a cluster",
            "undone flushes",
            "resumed feeds",
            "prunes",
            "intact targets",
            "damaged targets");

    @TempDir
    Path directory;

    @Test
    void everyOfferedMomentRestoresAndEveryExitCodeIsTrue() {
        Seeds seeds = Seeds.of(6, 120);
        Map<String, Integer> counts = new TreeMap<>();
        seeds.stream()
                .forEach(seed -> TargetSimulation.run(seed, Safeguards.ALL, directory)
                        .forEach((situation, count) -> counts.merge(situation, count, Integer::sum)));
        for (String situation : SITUATIONS) {
            assertTrue(counts.getOrDefault(situation, 0) >= seeds.minimum(50), situation + " in " + counts);
        }
    }

    @Full
    @ParameterizedTest
    @EnumSource(
            names = {
                "JOIN_FILES_OF_FOLLOWERS",
                "RESTORE_NEEDS_ONE_CLUSTER",
                "MOMENT_SELECTS_NAMESPACES",
                "JOIN_FLUSHES_OF_MASTERS",
                "FOLLOWER_READS_BACK",
                "FOLLOWER_REPAIRS_TARGET",
                "COPY_DURING_BACKUP",
                "PRUNE_IGNORES_FOLLOWER_BACKUPS",
                "RECORD_FOLLOWED_PERIODS"
            })
    void detectsDisabledSafeguard(Safeguard off) {
        assertThrows(
                AssertionError.class,
                () -> LongStream.range(0, SEEDS_TO_NOTICE)
                        .forEach(seed -> TargetSimulation.run(seed, Safeguards.without(off), directory)));
    }
}
