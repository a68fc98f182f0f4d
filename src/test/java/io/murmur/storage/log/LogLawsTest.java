package io.murmur.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that a log keeps every record that it reported as synced, despite power cuts, crashes and disk failures. See
/// [LogRun].
class LogLawsTest {

    private static final Seeds SEEDS = Seeds.of(100, 500);
    private static final int SEEDS_TO_NOTICE = 500;

    @Test
    void keepsSyncedRecords() {
        SEEDS.stream()
                .forEach(seed -> assertEquals("", new LogRun(seed, Safeguards.ALL).violation(), () -> "seed " + seed));
    }

    @Full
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
                LongStream.range(0, SEEDS_TO_NOTICE)
                        .anyMatch(seed -> !new LogRun(seed, Safeguards.without(rule))
                                .violation()
                                .isEmpty()),
                "nobody noticed");
    }
}
