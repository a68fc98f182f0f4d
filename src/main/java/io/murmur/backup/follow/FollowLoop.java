package io.murmur.backup.follow;

import io.murmur.backup.archive.Period;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.util.function.Consumer;

/// Runs the rounds of a [FeedFollower], and decides which failures end the command.
public record FollowLoop(FeedFollower follower, FollowedCluster cluster, Consumer<String> out) {

    private static final long ROUND_MILLIS = 5_000;

    /// The interval of rounds that copy at least [#BUSY_BYTES_PER_SECOND]. Their files are large enough anyway.
    private static final long BUSY_ROUND_MILLIS = 1_000;

    private static final long BUSY_BYTES_PER_SECOND = 2 << 20;
    private static final long POLL_MILLIS = 10;

    /// How long the first moment may fail to become restorable, although the files are in order.
    private static final long STALL_MILLIS_MAX = 60_000;

    private static final int FIRST_BACKUPS_MAX = 3;

    /// After this time, only a restart can help: it gives the process a new environment.
    private static final long LOGIN_REFUSED_MILLIS_MAX = 60_000;

    /// Returns when the moment of this call, or a later one, can be restored. Any failure ends it.
    ///
    /// @param hasTimeout whether to fail if only the cluster's complete time is behind, and stays so
    public void runUntilRestorable(boolean hasTimeout) throws IOException, CommandFailed, InterruptedException {
        follower.runRound();
        long presentMillis = follower.clusterMillis();
        long soundSinceMillis = cluster.monotonicMillis();
        while (!isRestorable(presentMillis)) {
            soundSinceMillis = follower.isSound() ? soundSinceMillis : cluster.monotonicMillis();
            long stalledMillis = cluster.monotonicMillis() - soundSinceMillis;
            if (follower.backupCount() >= FIRST_BACKUPS_MAX && follower.isMakingBackup()) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the changes after " + FIRST_BACKUPS_MAX + " new backups could not be copied. If the feed was"
                                + " trimmed each time, raise changes-max");
            } else if (hasTimeout && stalledMillis > STALL_MILLIS_MAX) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the present cannot be restored yet. A transaction is blocked, or the clocks of the nodes and"
                                + " of this machine differ");
            }
            await(follower.isSound() ? Math.clamp(stalledMillis, POLL_MILLIS, BUSY_ROUND_MILLIS) : BUSY_ROUND_MILLIS);
            follower.runRound();
        }
    }

    private boolean isRestorable(long millis) {
        Period period = follower.restorable();
        return period != null && period.untilMillis() >= millis;
    }

    /// Outlasts any outage of the cluster or the target.
    ///
    /// @throws CommandFailed only if the nodes keep refusing the login
    public void runForever() throws CommandFailed, InterruptedException {
        long refusedSinceMillis = Long.MAX_VALUE;
        long intervalMillis = BUSY_ROUND_MILLIS;
        for (long startMillis = cluster.monotonicMillis(); ; ) {
            await(startMillis + intervalMillis - cluster.monotonicMillis());
            long sinceLastMillis = cluster.monotonicMillis() - startMillis;
            startMillis += sinceLastMillis;
            try {
                boolean isBusy = follower.runRound() * 1_000 > BUSY_BYTES_PER_SECOND * sinceLastMillis;
                intervalMillis = isBusy ? BUSY_ROUND_MILLIS : ROUND_MILLIS;
                refusedSinceMillis = Long.MAX_VALUE;
            } catch (IOException | CommandFailed failure) {
                boolean isRefused = failure instanceof CommandFailed refusal && refusal.isLoginRefused();
                refusedSinceMillis = isRefused ? Math.min(refusedSinceMillis, startMillis) : refusedSinceMillis;
                if (isRefused && startMillis - refusedSinceMillis >= LOGIN_REFUSED_MILLIS_MAX) {
                    throw (CommandFailed) failure;
                }
                out.accept("The backup is falling behind, and tries again: " + failure.getMessage());
                cluster.disconnect();
                cluster.pause(ROUND_MILLIS);
            }
        }
    }

    /// Pauses, but only until a backup or a survey has ended.
    private void await(long millis) throws InterruptedException {
        long endMillis = cluster.monotonicMillis() + millis;
        while (!follower.hasResult() && cluster.monotonicMillis() < endMillis) {
            cluster.pause(follower.isBusy() ? POLL_MILLIS : endMillis - cluster.monotonicMillis());
        }
    }
}
