package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.paxos.PaxosMeter;
import io.murmur.machine.Safeguards;
import io.murmur.sim.SeedPool;
import io.murmur.sim.Verdicts;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// The seeds that the build runs for a Raft simulation, and the minimum number of cases that they must check. The
/// test fails if a simulation stops reaching a situation, or if a checker stops evaluating cases.
///
/// @param seeds the default tier has about a fifth of the seeds, or as many as it needs to reach the minimums and each
///     variant that the simulation derives from the seed's number
/// @param seedsPerUndecided the search for an order may end undecided once per this number of seeds
/// @param minimums the minimum counts for the full tier's seeds, about half of the measured counts
public record RaftSeeds(
        Seeds seeds, LongFunction<RaftResult> simulation, int seedsPerUndecided, Map<String, Long> minimums) {

    static final RaftSeeds WITHOUT_SHARD = new RaftSeeds(
            Seeds.of(20, 100),
            seed -> RaftSimulation.run(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(RaftWorkload.LINEARIZABLE, 70_000L),
                    Map.entry(RaftWorkload.OWN_KEYS, 25_000L),
                    Map.entry(RaftWorkload.ORDERED_REPLIES, 3_000L),
                    Map.entry(RaftWorkload.INCREMENTS, 5_000L),
                    Map.entry(RaftWorkload.JOBS, 900L),
                    Map.entry(RaftWorkload.EQUAL_ROWS, 2_500L),
                    Map.entry(RaftWorkload.LAST_READS, 150L),
                    Map.entry(RaftResult.EARLY_REPLIES, 8_000L)));

    static final RaftSeeds WITH_PATCHES = new RaftSeeds(
            Seeds.of(8, 40),
            seed -> RaftSimulation.runWithPatches(seed, Safeguards.ALL),
            20,
            Map.ofEntries(
                    Map.entry(PatchWorkload.WRITES, 6_000L),
                    Map.entry(PatchWorkload.APPLIED, 60_000L),
                    Map.entry(PatchWorkload.SKIPPED, 200L),
                    Map.entry(PatchWorkload.INTERRUPTED, 60L),
                    Map.entry(PatchWorkload.WRONG_ROWS, 9L)));

    static final RaftSeeds WITH_PATCHES_ON_SHARDS = new RaftSeeds(
            Seeds.of(3, 12),
            seed -> ShardSimulation.runWithPatches(seed, Safeguards.ALL),
            4,
            Map.ofEntries(
                    Map.entry(PatchWorkload.WRITES, 4_000L),
                    Map.entry(PatchWorkload.APPLIED, 17_000L),
                    Map.entry(PatchWorkload.INTERRUPTED, 12L)));

    static final RaftSeeds WITH_WRONG_ROWS = new RaftSeeds(
            Seeds.of(7, 20),
            seed -> ShardSimulation.runWithWrongRows(seed, Safeguards.ALL),
            4,
            Map.ofEntries(
                    Map.entry(WrongRowWorkload.WRITES, 2_500L),
                    Map.entry(PatchWorkload.WRONG_ROWS, 45L),
                    Map.entry(WrongRowWorkload.FOUND, 11L)));

    static final RaftSeeds WITH_ROW_CHECKS = new RaftSeeds(
            Seeds.of(4, 24),
            seed -> ShardSimulation.runWithRowChecks(seed, Safeguards.ALL),
            4,
            Map.of(ShardSimulation.SNAPSHOTS, 24L));

    static final RaftSeeds WITH_BULK_LOADS = new RaftSeeds(
            Seeds.of(1, 6),
            seed -> ShardSimulation.runWithBulkLoads(seed, Safeguards.ALL),
            4,
            Map.of(PatchWorkload.WRITES, 1_800L, PatchWorkload.BUFFERED, 12L));

    static final RaftSeeds WITH_LAGGING_COMPACTIONS = new RaftSeeds(
            Seeds.of(2, 12),
            seed -> ShardSimulation.runWithLaggingCompactions(seed, Safeguards.ALL),
            4,
            Map.of(PatchWorkload.WRITES, 1_000L));

    public static final RaftSeeds WITH_MOVES = new RaftSeeds(
            Seeds.of(12, 60),
            seed -> RaftSimulation.runWithMoves(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(RaftWorkload.LINEARIZABLE, 45_000L),
                    Map.entry(RaftWorkload.OWN_KEYS, 17_000L),
                    Map.entry(RaftWorkload.ORDERED_REPLIES, 4_500L),
                    Map.entry(RaftWorkload.INCREMENTS, 3_000L),
                    Map.entry(RaftWorkload.JOBS, 650L),
                    Map.entry(RaftWorkload.EQUAL_ROWS, 1_400L),
                    Map.entry(RaftWorkload.LAST_READS, 140L),
                    Map.entry(RaftResult.MOVES, 45L)));

    public static final RaftSeeds WITH_PLACEMENTS = new RaftSeeds(
            Seeds.of(4, 20),
            seed -> RaftSimulation.runWithPlacements(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(RaftWorkload.LINEARIZABLE, 15_000L),
                    Map.entry(RaftResult.MOVES, 15L),
                    Map.entry(RaftResult.PLACEMENTS, 50L)));

    static final RaftSeeds ON_SHARDS = new RaftSeeds(
            Seeds.of(11, 30),
            seed -> ShardSimulation.run(seed, Safeguards.ALL),
            4,
            Map.ofEntries(
                    Map.entry(RaftWorkload.LINEARIZABLE, 28_000L),
                    Map.entry(RaftWorkload.OWN_KEYS, 10_000L),
                    Map.entry(RaftWorkload.ORDERED_REPLIES, 2_500L),
                    Map.entry(RaftWorkload.INCREMENTS, 2_500L),
                    Map.entry(RaftWorkload.JOBS, 700L),
                    Map.entry(RaftWorkload.EQUAL_ROWS, 1_700L),
                    Map.entry(RaftWorkload.LAST_READS, 160L),
                    Map.entry(RaftResult.MOVES, 14L),
                    Map.entry(ShardSimulation.LIVE_WRITES, 65L),
                    Map.entry(ShardSimulation.SHARED_SYNCS, 6_000L),
                    Map.entry(ShardSimulation.BACKGROUND_SYNCS, 10_000L),
                    Map.entry(ShardSimulation.AWAITED_SYNCS, 5L),
                    Map.entry(ShardSimulation.CUT_WRITES, 25L),
                    Map.entry(ShardSimulation.BLANK_DISKS, 1L),
                    Map.entry(ShardSimulation.RESTORED_DISKS, 3L),
                    Map.entry(ShardSimulation.SNAPSHOTS, 100L),
                    Map.entry(ShardSimulation.ELECTIONS, 200L)));

    static final RaftSeeds WITH_LONG_COMMANDS = new RaftSeeds(
            Seeds.of(3, 10),
            seed -> ShardSimulation.runWithLongCommands(seed, Safeguards.ALL),
            4,
            Map.of(RaftWorkload.LINEARIZABLE, 2_000L, RaftWorkload.ORDERED_REPLIES, 100L, CommitCalls.ACROSS, 50L));

    static final RaftSeeds WITH_TRANSACTIONS = new RaftSeeds(
            Seeds.of(20, 48),
            seed -> ShardSimulation.runWithTransactions(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(RaftWorkload.LINEARIZABLE, 2_600L),
                    Map.entry(RaftWorkload.EQUAL_ROWS, 1_600L),
                    Map.entry(CommitCalls.ACROSS, 1_800L),
                    Map.entry(CommitCalls.UNKNOWN, 200L),
                    Map.entry(CommitStrings.TOTALS, 240L),
                    Map.entry(CommitStrings.WATCHED, 100L),
                    Map.entry(CommitStrings.SCRIPTS, 200L),
                    Map.entry(CommitExpiry.READS, 90L),
                    Map.entry(CommitExpiry.EXPIRED, 70L),
                    Map.entry(CommitWaits.WATCHES, 180L),
                    Map.entry(CommitWaits.POPS, 140L),
                    Map.entry(CommitFlush.FLUSHES, 16L),
                    Map.entry(CommitLists.ELEMENTS, 1_000L),
                    Map.entry(CommitLists.PAGES, 150L),
                    Map.entry(CommitWorkload.LISTINGS, 240L),
                    Map.entry(CommitWorkload.RETRIED, 500L),
                    Map.entry(CommitWorkload.RECOVERED, 340L),
                    Map.entry(CommitWorkload.RESOLVED, 12L),
                    Map.entry(CommitWorkload.RESOLVED_WRONGLY, 8L),
                    Map.entry(CommitWorkload.LAST_WRITES, 48L),
                    Map.entry(RaftResult.MOVES, 16L),
                    Map.entry(ShardSimulation.CUT_WRITES, 44L),
                    Map.entry(ShardSimulation.BLANK_DISKS, 2L),
                    Map.entry(ShardSimulation.RESTORED_DISKS, 4L),
                    Map.entry(ShardSimulation.SNAPSHOTS, 120L),
                    Map.entry(ShardSimulation.ELECTIONS, 380L)));

    static final RaftSeeds WITH_PAXOS = new RaftSeeds(
            Seeds.of(7, 30),
            seed -> ShardSimulation.runWithPaxos(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(RaftWorkload.LINEARIZABLE, 6_500L),
                    Map.entry(RaftWorkload.ORDERED_REPLIES, 700L),
                    Map.entry(RaftWorkload.EQUAL_ROWS, 550L),
                    Map.entry(RaftWorkload.LAST_READS, 440L),
                    Map.entry(PaxosWorkload.LISTINGS, 270L),
                    Map.entry(PaxosWorkload.TOKENS, 230L),
                    Map.entry(PaxosWorkload.POPS, 270L),
                    Map.entry(PaxosMeter.Event.CONFLICT.name(), 170L),
                    Map.entry(PaxosMeter.Event.TAKEOVER.name(), 280L),
                    Map.entry(PaxosMeter.Event.REPAIR.name(), 330L),
                    Map.entry(PaxosMeter.Event.PURGE.name(), 900L),
                    Map.entry(PaxosMeter.Event.SAMPLE.name(), 1_000L),
                    Map.entry(PaxosMeter.Event.OFFER.name(), 1_100L),
                    Map.entry(RaftResult.MOVES, 12L),
                    Map.entry(ShardSimulation.LIVE_WRITES, 60L),
                    Map.entry(ShardSimulation.CUT_WRITES, 25L),
                    Map.entry(ShardSimulation.BLANK_DISKS, 1L),
                    Map.entry(ShardSimulation.RESTORED_DISKS, 2L)));

    static final RaftSeeds WITH_FEEDS = new RaftSeeds(
            Seeds.of(5, 30),
            seed -> ShardSimulation.runWithFeeds(seed, Safeguards.ALL),
            50,
            Map.of(
                    FeedWorkload.KEYS,
                    500L,
                    FeedWorkload.CUTS,
                    100L,
                    FeedWorkload.STATUSES,
                    300L,
                    FeedWorkload.MOMENTS,
                    300L));

    static final RaftSeeds WITH_SUSPENDED_FEEDS = new RaftSeeds(
            Seeds.of(2, 30),
            seed -> ShardSimulation.runWithSuspendedFeeds(seed, Safeguards.ALL),
            50,
            Map.of(FeedWorkload.KEYS, 10L, FeedWorkload.SUSPENSIONS, 5L));

    static final RaftSeeds WITH_FEED_READERS = new RaftSeeds(
            Seeds.of(3, 30),
            seed -> ShardSimulation.runWithFeedReaders(seed, Safeguards.ALL),
            50,
            Map.of(
                    FeedReaderWorkload.DELIVERED,
                    500L,
                    FeedReaderWorkload.GAPS,
                    1L,
                    FeedReaderWorkload.PENDING_GAPS,
                    1L));

    static final RaftSeeds WITH_RETRIES = new RaftSeeds(
            Seeds.of(7, 12),
            seed -> ShardSimulation.runWithRetries(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(RetryWorkload.APPLIED, 320L),
                    Map.entry(RetryWorkload.DISCARDED, 100L),
                    Map.entry(RetryWorkload.SUPERSEDED, 180L),
                    Map.entry(CommitCalls.UNKNOWN, 100L)));

    static final RaftSeeds WITH_FUNCTIONS = new RaftSeeds(
            Seeds.of(3, 12),
            seed -> ShardSimulation.runWithFunctions(seed, Safeguards.ALL),
            50,
            Map.ofEntries(
                    Map.entry(FunctionWorkload.CHANGES, 28L),
                    Map.entry(FunctionWorkload.CALLS, 550L),
                    Map.entry(FunctionWorkload.CALLS_WHILE_OUTDATED, 230L)));

    /// Runs the seeds, and fails if one breaks a guarantee or if together they check too little.
    public void check() {
        List<RaftResult> results = SeedPool.get(
                () -> seeds.stream().parallel().mapToObj(simulation).toList());
        assertEquals(
                List.of(),
                results.stream()
                        .filter(result -> !result.violations().isEmpty())
                        .map(RaftResult::report)
                        .toList());

        Verdicts total = new Verdicts();
        results.forEach(result -> total.addAll(result.verdicts()));
        assertTrue(total.get(RaftWorkload.UNDECIDED) <= undecidedMax(), () -> "too many undecided searches: " + total);
        Map<String, Long> scaled = new TreeMap<>(minimums);
        scaled.replaceAll((_, least) -> seeds.minimum(least));
        assertEquals(List.of(), total.tooFew(scaled), total::toString);
    }

    /// A short run gets no extra undecided search, because that could excuse a large share of its histories.
    private int undecidedMax() {
        boolean isShort = seeds.count() < seeds.fullCount() && !seeds.isReplay();
        return seeds.count() / seedsPerUndecided + (isShort ? 0 : 1);
    }
}
