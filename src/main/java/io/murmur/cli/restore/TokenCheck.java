package io.murmur.cli.restore;

import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.load.TargetCluster;
import io.murmur.cli.process.Pause;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Makes sure that the fencing tokens of another cluster continue above those in a backup.
///
/// A new token is at least the time in microseconds, so it is enough that all clocks have passed the highest token.
final class TokenCheck {

    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private TokenCheck() {}

    /// Waits if that takes less than a minute.
    ///
    /// @throws CommandFailed if the clocks are further behind
    static void awaitClocks(long token, TargetCluster cluster, PrintWriter out)
            throws CommandFailed, InterruptedException {
        Duration behind = Duration.of(token - cluster.earliestClockMicros(), ChronoUnit.MICROS);
        if (behind.compareTo(WAIT_MAX) > 0) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "new fencing tokens would be lower than " + token
                            + " from the backup until the clocks of the cluster reach "
                            + Instant.EPOCH
                                    .plus(token, ChronoUnit.MICROS)
                                    .plusSeconds(1)
                                    .truncatedTo(ChronoUnit.SECONDS)
                            + "; nothing was restored. Correct the clocks, wait, or add --allow-lower-tokens");
        } else if (!behind.isNegative()) {
            out.println("Waiting " + (behind.toSeconds() + 1)
                    + " s until all clocks have passed the highest fencing token.");
            out.flush();
            Pause.millis(behind.toMillis() + 1);
        }
    }
}
