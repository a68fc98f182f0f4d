package io.murmur.sim;

import io.murmur.testing.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/// Simulates time with a queue of scheduled actions. Actions with the same time run in the order of scheduling, so a
/// run depends only on its seed. Everything that happens is added to a trace hash.
public final class World {

    /// One millisecond, in nanoseconds.
    public static final long MILLI = 1_000_000;

    /// The first seed with which leaderless coordinators form runs. Below it, each key has a machine of its own, as in
    /// a cluster that is being upgraded.
    public static final long RUN_SEEDS = 1_000_000_000;

    /// The first seed with which clients have wrong clocks and retry late.
    public static final long RETRY_SEEDS = 2 * RUN_SEEDS;

    // The range of seeds in which missing keys leave their runs, as if RocksDB's filters were not in memory. The pinned
    // seeds in this range depend on that.
    private static final long UNFILTERED_SEEDS = 1_002_000_000;
    private static final long UNFILTERED_SEEDS_END = 1_021_000_000;

    /// With one in this number of seeds, a member cannot show its operation ids, as in version 0.7.
    private static final int SEEDS_PER_UPGRADE = 17;

    private boolean copiesOperations;
    private final boolean retriesLate;
    private final boolean usesRuns;
    private boolean postponesMissingKeys;
    private final EventQueue queue = new EventQueue();
    private final SplittableRandom random;
    private long now;
    private long trace = 0x9E3779B97F4A7C15L;
    private long results;
    private long steps;
    private long stallsEndNanos;

    public World(long seed) {
        this.random = new SplittableRandom(seed);
        this.usesRuns = seed >= RUN_SEEDS;
        this.postponesMissingKeys = isUnfiltered(seed);
        this.retriesLate = seed >= RETRY_SEEDS;
        this.copiesOperations = Math.floorMod(seed, SEEDS_PER_UPGRADE) != SEEDS_PER_UPGRADE - 1;
    }

    /// Replaces every other group of four seeds by seeds with runs.
    public static LongStream halfWithRuns(Seeds seeds) {
        return seeds.stream()
                .map(seed -> seeds.isReplay() || seed >= RUN_SEEDS || seed % 8 < 4 ? seed : RUN_SEEDS + seed);
    }

    /// Returns a seed with late retries for every fourth of `seeds`.
    static LongStream someWithLateRetries(Seeds seeds) {
        return seeds.stream()
                .filter(seed -> !seeds.isReplay() && seed < RUN_SEEDS && seed % 16 < 4)
                .map(seed -> RETRY_SEEDS + seed);
    }

    /// See [#SEEDS_PER_UPGRADE].
    boolean copiesOperations() {
        return copiesOperations;
    }

    /// Makes a run that has not begun stand for an upgrade, whatever its seed.
    void addOldMember() {
        copiesOperations = false;
    }

    /// See [#RETRY_SEEDS].
    public boolean retriesLate() {
        return retriesLate;
    }

    private static boolean isUnfiltered(long seed) {
        return seed >= UNFILTERED_SEEDS && seed < UNFILTERED_SEEDS_END;
    }

    /// Records the seed that a test has named, from which the seed of this world was drawn.
    void markDrawnFrom(long seed) {
        postponesMissingKeys = isUnfiltered(seed);
    }

    /// See [#UNFILTERED_SEEDS].
    boolean postponesMissingKeys() {
        return postponesMissingKeys;
    }

    public boolean usesRuns() {
        return usesRuns;
    }

    /// Returns the wall clock time that a correct clock shows.
    public long wallMillis() {
        return wallMillis(now);
    }

    /// Returns the wall clock time that a correct clock showed at `nanos` of virtual time.
    public static long wallMillis(long nanos) {
        return 1_700_000_000_000L + nanos / MILLI;
    }

    /// Returns a separate random stream for one purpose. Drawing more from that stream changes no other draws.
    public SplittableRandom stream() {
        return random.split();
    }

    public long nanos() {
        return now;
    }

    /// Lets the tasks of shards take milliseconds now and then, as long commands do, until the time `nanos`.
    public void stallTasksUntil(long nanos) {
        stallsEndNanos = nanos;
    }

    public boolean stallsTasks() {
        return now < stallsEndNanos;
    }

    public void after(long nanos, Runnable action) {
        queue.add(now + Math.max(0, nanos), action);
    }

    /// Runs scheduled actions until `nanos`, or until none is left.
    public void runUntil(long nanos) {
        while (!queue.isEmpty() && queue.firstNanos() <= nanos) {
            now = queue.firstNanos();
            steps++;
            queue.removeFirst().run();
        }
        now = Math.max(now, nanos);
    }

    /// Runs scheduled actions until `isDone` holds, but not beyond `nanos`.
    public void runUntil(long nanos, BooleanSupplier isDone) {
        while (!isDone.getAsBoolean() && now < nanos) {
            runUntil(queue.isEmpty() ? nanos : Math.min(nanos, queue.firstNanos()));
        }
    }

    /// Folds an event of the run into the trace hash.
    public void trace(String what) {
        long mixed = trace ^ now;
        for (int i = 0; i < what.length(); i++) {
            mixed = (mixed ^ what.charAt(i)) * 0x100000001B3L;
        }
        trace = Long.rotateLeft(mixed, 23);
    }

    /// Folds the bytes of a message into the trace hash.
    public void trace(byte[] what) {
        trace = folded(trace, what);
    }

    /// Folds a reply to a client, or the final content of a node, into the result hash and the trace hash.
    void result(byte[] what) {
        trace(what);
        results = folded(results, what);
    }

    private long folded(long hash, byte[] what) {
        return Long.rotateLeft(hash ^ now, 23) * 0x100000001B3L + Arrays.hashCode(what);
    }

    public long traceHash() {
        return trace;
    }

    /// Returns a hash of all replies with their times and of the final content of the nodes. It does not cover the
    /// messages between nodes.
    long resultHash() {
        return results;
    }

    public long steps() {
        return steps;
    }
}
