package io.murmur.cli.restore;

import io.murmur.cli.archive.ClusterState;
import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.load.TargetCluster;
import io.murmur.cli.process.Pause;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// Makes sure that the fencing tokens of another cluster continue above those in a backup.
///
/// A new token is at least the time in microseconds, so it is enough that all clocks have passed the highest token.
final class TokenCheck {

    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private TokenCheck() {}

    /// The highest token of these namespaces; 0 if there is none. A `paxos` namespace has a counter for each lock, so a
    /// backup may not know the highest. The time of the backup then stands for it.
    static long highest(ClusterState backup, List<ClusterState.Namespace> sources) {
        long startMicros = ChronoUnit.MICROS.between(Instant.EPOCH, backup.startedAt());
        return sources.stream()
                .mapToLong(source -> backup.fencingTokens()
                        .getOrDefault(source.name(), source.protocol().equals("paxos") ? startMicros : 0))
                .max()
                .orElse(0);
    }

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
