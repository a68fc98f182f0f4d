package io.murmur.backup.migrate.follow;

import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.migrate.source.FailoverCheck;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Performs the cut-over, at which the cluster takes over from Redis. It drives the [Follower] of each Redis server
/// until the cluster has every write of Redis. The caller invokes [#followUntil] one or more times, then [#finish],
/// and finally [#lateWrites].
public final class CutOver {

    /// The lag up to which the cluster counts as caught up. Within this limit and [#CAUGHT_UP_STALE_KEYS], the
    /// remaining changes take a fraction of a second to apply.
    private static final long CAUGHT_UP_LAG_MILLIS = 200;

    /// The number of stale keys up to which the cluster counts as caught up. A stale key must still be copied from
    /// Redis.
    private static final int CAUGHT_UP_STALE_KEYS = 1_000;
    private static final long QUIET_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TREND_CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long IDLE_PAUSE_MILLIS = 2;

    private final List<Follower> followers;
    private final ProgressLine progress;
    private final Consumer<String> printLine;
    private final Lag lag;
    private long lagMillis;
    private long lastTrendCheckNanos = System.nanoTime();
    private long bytesBehindAtLastCheck;

    /// @param sinceNanos the time at which the snapshots were requested
    /// @param printLine prints one line for the user
    public CutOver(List<Follower> followers, long sinceNanos, ProgressLine progress, Consumer<String> printLine) {
        this.followers = List.copyOf(followers);
        this.progress = progress;
        this.printLine = printLine;
        this.lag = new Lag(sinceNanos, sum(Follower::receivedOffset));
        this.bytesBehindAtLastCheck = bytesBehind();
    }

    private long sum(ToLongFunction<Follower> metric) {
        return followers.stream().mapToLong(metric).sum();
    }

    private long bytesBehind() {
        return sum(Follower::receivedOffset) - sum(Follower::position);
    }

    /// Applies changes until the cluster has nearly caught up with Redis and `shouldStop` returns true at the same
    /// time.
    public void followUntil(BooleanSupplier shouldStop) throws CommandFailed, InterruptedException {
        do {
            advanceFollowers();
        } while (lagMillis > CAUGHT_UP_LAG_MILLIS
                || sum(Follower::staleKeys) > CAUGHT_UP_STALE_KEYS
                || !shouldStop.getAsBoolean());
    }

    private void advanceFollowers() throws CommandFailed, InterruptedException {
        boolean hasWorked = false;
        for (Follower follower : followers) {
            hasWorked |= follower.step();
        }
        long now = System.nanoTime();
        lagMillis = lag.updateAndGetMillis(now, sum(Follower::receivedOffset), sum(Follower::position));
        progress.show(() -> String.format(
                Locale.ROOT,
                "Following: %,d changes applied, lag %,d ms (%,d bytes, %,d keys to copy)",
                changes(),
                lagMillis,
                bytesBehind(),
                sum(Follower::staleKeys)));
        if (now - lastTrendCheckNanos > TREND_CHECK_INTERVAL_NANOS) {
            // Warn if the lag is long, and the backlog has grown since the last check.
            if (lagMillis > TimeUnit.NANOSECONDS.toMillis(TREND_CHECK_INTERVAL_NANOS) / 2
                    && bytesBehind() > bytesBehindAtLastCheck) {
                printLine.accept(
                        "Redis writes faster than the cluster follows. The import cannot catch up unless that ends.");
            }
            lastTrendCheckNanos = now;
            bytesBehindAtLastCheck = bytesBehind();
        }
        if (!hasWorked) {
            Pause.millis(IDLE_PAUSE_MILLIS);
        }
    }

    /// Applies the last writes of Redis.
    ///
    /// @param writeStop the means to make Redis reject writes; null to wait until the clients have stopped writing
    public void finish(@Nullable WriteStop writeStop, FailoverCheck failoverCheck)
            throws CommandFailed, InterruptedException {
        if (writeStop == null) {
            awaitNoMoreWrites();
            failoverCheck.requireNoFailover();
            return;
        }
        try {
            writeStop.stopWrites();
            drain();
            failoverCheck.requireNoFailover();
            writeStop.requireInForce();
        } catch (CommandFailed failed) {
            String state =
                    writeStop.undo() ? "accepts writes again" : "may refuse writes until " + writeStop.undoCommand();
            throw new CommandFailed(
                    ExitCode.FAILURE, "the cut-over has failed, and Redis " + state + ": " + failed.getMessage());
        }
        printLine.accept("Redis refuses writes now. To undo that, send each primary " + writeStop.undoCommand());
    }

    /// Applies changes until no client has written for [#QUIET_PERIOD_NANOS], and until all changes are applied.
    private void awaitNoMoreWrites() throws CommandFailed, InterruptedException {
        printLine.accept("Waiting until no client writes to Redis.");
        long writesBefore;
        do {
            writesBefore = sum(Follower::clientWriteCount);
            long waitStartNanos = System.nanoTime();
            while (writesBefore == sum(Follower::clientWriteCount)
                    && System.nanoTime() - waitStartNanos < QUIET_PERIOD_NANOS) {
                advanceFollowers();
            }
            if (writesBefore == sum(Follower::clientWriteCount)) {
                drain();
            }
            // Draining can reveal writes that had not arrived yet. In that case, wait again.
        } while (writesBefore != sum(Follower::clientWriteCount));
    }

    /// Applies all changes that each server has made up to now.
    private void drain() throws CommandFailed, InterruptedException {
        for (Follower follower : followers) {
            long offset = follower.currentOffset();
            while (follower.position() < offset || follower.staleKeys() > 0) {
                advanceFollowers();
            }
        }
    }

    /// Returns the number of changes that were applied.
    public long changes() {
        return sum(Follower::changeCount);
    }

    /// Returns the number of writes that Redis has accepted since [#finish]. Deletes are not counted, because they
    /// cannot be distinguished from expiry.
    public long lateWrites() throws CommandFailed, InterruptedException {
        long total = 0;
        for (Follower follower : followers) {
            total += follower.countLateWrites();
        }
        return total;
    }
}
