package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.export.Layout;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.Resp;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// Ensures that the fencing tokens which the cluster issues after a restore exceed all tokens in the backup.
///
/// A lock can protect keys in any namespace, so this class raises the counter of every group to the highest token of
/// all namespaces. That is impossible if a member runs an earlier release, and uncertain if a Paxos replica is
/// unreachable. In these cases, the restore waits until the nodes' clocks have passed the highest token. That is
/// enough, because a new token is never below the current time in microseconds.
///
/// @param token the highest token in the backup
/// @param groups the groups whose counters must be raised
public record TokenRestore(long token, List<Long> groups) {

    static final TokenRestore NONE = new TokenRestore(0, List.of());

    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    /// Determines which counters to raise, and writes nothing. If the cluster cannot raise counters, waits for its
    /// clocks instead.
    ///
    /// @param isSameCluster whether the backup was made from this cluster. The clocks then need no check.
    static TokenRestore prepare(
            ClusterState backup, boolean isSameCluster, TargetCluster cluster, TargetSession session, PrintWriter out)
            throws CommandFailed, InterruptedException {
        long token = highestToken(backup);
        if (token > 0 && session.send(0, "KV.BACKUP", "LAYOUT") instanceof Reply.Array reply) {
            Layout layout = Layout.parse(reply);
            if (layout.supportsFenceBackups()) {
                return new TokenRestore(
                        token,
                        layout.namespaces().stream()
                                .flatMap(namespace -> namespace.groups().stream())
                                .toList());
            }
        }
        if (token > 0 && !isSameCluster) {
            awaitClocks(token, cluster, out);
        }
        return NONE;
    }

    /// Raises the counters. If the result is uncertain, waits for the clocks of the cluster.
    void apply(boolean isSameCluster, TargetCluster cluster, TargetSession session, PrintWriter out)
            throws CommandFailed, InterruptedException {
        List<TargetCommand> commands = groups.stream()
                .map(group -> new TargetCommand(0, Resp.request("KV.BACKUP", "RAISE", group, token)))
                .toList();
        boolean isCertain = true;
        for (TargetSession.Result result : session.sendAll(commands)) {
            // A nil reply means that the group could not confirm the new counter on all of its replicas.
            isCertain &= !(result.reply() instanceof Reply.Null);
            if (result.reply() instanceof Reply.Failure failure) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the restore is incomplete: the cluster has not raised its fencing tokens: " + failure.text());
            }
        }
        if (!isCertain && !isSameCluster) {
            awaitClocks(token, cluster, out);
        }
    }

    /// Returns the highest token in the backup, or 0 if there is none. Backups of earlier releases lack the token
    /// of a `paxos` namespace, so the start time of the backup is used for it.
    private static long highestToken(ClusterState backup) {
        long startMicros = ChronoUnit.MICROS.between(Instant.EPOCH, backup.startedAt());
        return backup.namespaces().stream()
                .mapToLong(source -> backup.fencingTokens()
                        .getOrDefault(source.name(), source.protocol().equals("paxos") ? startMicros : 0))
                .max()
                .orElse(0);
    }

    /// Waits until the clocks of all reachable nodes have passed `token`, if that takes at most a minute.
    ///
    /// @throws CommandFailed if the clocks are further behind
    public static void awaitClocks(long token, TargetCluster cluster, PrintWriter out)
            throws CommandFailed, InterruptedException {
        Duration clockLag = Duration.of(token - cluster.earliestClockMicros(), ChronoUnit.MICROS);
        if (clockLag.compareTo(WAIT_MAX) > 0) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "new fencing tokens would be lower than " + token
                            + " from the backup until the clocks of the cluster reach "
                            + Instant.EPOCH
                                    .plus(token, ChronoUnit.MICROS)
                                    .plusSeconds(1)
                                    .truncatedTo(ChronoUnit.SECONDS)
                            + "; nothing was restored. Correct the clocks, wait, start and upgrade all nodes,"
                            + " or add --allow-lower-tokens");
        } else if (!clockLag.isNegative()) {
            out.println("Waiting " + (clockLag.toSeconds() + 1)
                    + " s until all clocks have passed the highest fencing token.");
            out.flush();
            Pause.millis(clockLag.toMillis() + 1);
        }
    }
}
