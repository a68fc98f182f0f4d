package io.murmur.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that a log keeps every record that it reported as synced, despite power cuts, crashes and disk failures. See
/// [LogRun].
///
/// `-Dmurmur.log.seeds` sets the number of seeds, and `-Dmurmur.log.seed` runs a single seed.
class LogLawsTest {

    private static final int SEEDS = Integer.getInteger("murmur.log.seeds", 500);
    private static final long SEED = Long.getLong("murmur.log.seed", -1);

    @Test
    void keepsSyncedRecords() {
        LongStream seeds = SEED < 0 ? LongStream.range(0, SEEDS) : LongStream.of(SEED);
        seeds.forEach(seed -> assertEquals("", new LogRun(seed, Safeguards.ALL).violation(), () -> "seed " + seed));
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "ANSWER_AFTER_SYNC",
                "SYNC_EVERY_SEGMENT",
                "STOP_AFTER_FAILURE",
                "WRITE_AGAIN_AT_START",
                "SKIP_LOST_RECORDS",
                "LIST_SEGMENTS_FIRST"
            })
    void findsViolationWithoutSafeguard(Safeguard rule) {
        assertTrue(
                LongStream.range(0, SEEDS)
                        .anyMatch(seed -> !new LogRun(seed, Safeguards.without(rule))
                                .violation()
                                .isEmpty()),
                "nobody noticed");
    }
}
