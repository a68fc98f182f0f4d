package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs shards with change feeds under faults ([FeedWorkload], [FeedReaderWorkload]).
@Execution(ExecutionMode.CONCURRENT)
final class FeedSimulationTest {

    private static final int SEEDS_TO_NOTICE = 100;

    @Test
    void backupPlusFeedEqualsFinalState() {
        RaftSeeds.WITH_FEEDS.check();
    }

    @Test
    void readersGetEveryChangeOrAnError() {
        RaftSeeds.WITH_FEED_READERS.check();
    }

    @Test
    void suspendedFeedsMissNoChange() {
        RaftSeeds.WITH_SUSPENDED_FEEDS.check();
    }

    @Full
    @Test
    void detectsThatASuspendedFeedIsDeleted() {
        var result = ShardSimulation.runWithSuspendedFeeds(0, Safeguards.without(Safeguard.KEEP_SUSPENDED_FEED));
        assertTrue(result.violations().toString().contains("is gone"), result::toString);
    }

    @Full
    @ParameterizedTest
    @CsvSource({"APPEND_BEFORE_FEED_IS_READ, 0", "FEED_HAS_TRANSACTION_TIME, 0", "TRANSACTIONS_HOLD_COMPLETE_TIME, 0"})
    void detectsDisabledSafeguard(Safeguard off, long first) {
        assertTrue(LongStream.range(first, first + SEEDS_TO_NOTICE)
                .anyMatch(seed -> !ShardSimulation.runWithFeeds(seed, Safeguards.without(off))
                        .violations()
                        .isEmpty()));
    }
}
