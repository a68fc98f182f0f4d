package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Makes connections take turns on the shard, so that a bulk load does not stall other clients. Used only on the
/// shard's thread.
///
/// A *turn* is the time in which the shard executes consecutive commands of one connection. A pipeline of small
/// commands fits into one turn, and is not affected by this class. A turn is *heavy* if its commands average more than
/// [#HEAVY_NANOS]. It is *long* if it exceeds [#TURN_NANOS], or if it is a heavy turn of large requests while other
/// connections are active. A long turn ends with the running command, and so does its batch. The rest of the pipeline
/// is then *slow*, and waits in [Arrivals] or at its leader:
///
/// 1. The next batch handles the messages that have arrived during the turn.
/// 2. If other connections have had commands, the slow pipelines pause for a quarter of the long turn. Those commands
///    need a round trip to the followers, and the acknowledgement would otherwise wait for another long turn.
/// 3. After a heavy turn, the pause also lasts until that turn is committed, if other connections are active.
///    Replicating a command can take longer than executing it. The load would then build up a backlog on the way to
///    the followers, and every small command would wait for all of it. The commands of step 1 must be committed too,
///    because their acknowledgement arrives one sync later.
/// 4. The slow pipeline that has waited longest gets a turn, at the start of a batch.
///
/// Rejected: alternating after every command, which would split the replies to each pipeline into many writes to its
/// socket.
final class Turns {
    static final long TURN_NANOS = 2_000_000;

    private static final long HEAVY_NANOS = 500_000;

    /// The size above which a request is large. A smaller one is usually heavy only because the thread lost its core.
    private static final long LARGE_REQUEST_BYTES = 4 << 10;

    private static final int PAUSE_DIVISOR = 4;
    private static final long PAUSE_NANOS_MAX = 10_000_000;

    /// The wait for a commit ends after this multiple of the turn, so that a slow disk does not stop a load.
    private static final int COMMIT_WAIT_FACTOR = 4;

    /// The least time that the wait for a commit may last. A command can be much cheaper to execute than to replicate.
    private static final long COMMIT_WAIT_NANOS_MIN = 20_000_000;

    /// Followers within this round trip count as near, however short the turn.
    private static final long NEAR_NANOS = 1_000_000;

    /// The least time for which other connections count as active after a visit without a long turn. It is short, so
    /// that a rare command such as a health check does not slow a load all the time.
    private static final long ACTIVE_NANOS_MIN = 100_000_000;

    private static final long ACTIVE_NANOS_MAX = 1_000_000_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The log of the group in which a turn has run.
    @FunctionalInterface
    interface Replication {
        /// See [HostedGroup#watchCommit].
        BooleanSupplier watchCommit(long roundTripNanosMax);
    }

    private final Arrivals arrivals;
    private final LongConsumer openBatchAfterMillis;

    /// The last command of the current batch, or null if there has been none.
    private Arrivals.@Nullable AddressedMessage lastCommand;

    private long turnStartNanos;
    private int turnCommandCount;

    /// The number of the last command. A *visit* is a series of commands of one connection without any other command
    /// between them. It can span several turns, so the short first and last turns of a load do not count as the
    /// activity of another connection.
    private long lastNumber;

    private long lastCommandNanos;
    private boolean isVisitShort;
    private long lastShortVisitNanos;

    /// The time for which other connections count as active. It includes the last heavy turn and the longest wait for
    /// its commit, because a client may be unable to send its next command before those end.
    private long activeNanos = ACTIVE_NANOS_MIN;

    /// The tests of the commits for which the slow pipelines wait.
    private final List<BooleanSupplier> awaitedCommits = new ArrayList<>();

    /// The groups for which the first batch of a pause has added a test.
    private final Set<GroupId> watchedGroups = new LinkedHashSet<>();

    private boolean isFirstBatchOfPause;
    private long nearNanos;
    private long commitDeadlineNanos;

    /// The length of the pause that begins with the next batch, or 0.
    private long nextPauseNanos;

    private long pauseEndNanos;

    /// Whether a command has had a short turn since the last long turn.
    private boolean hasServedOthers;

    /// Whether the current batch may continue slow pipelines.
    private boolean servesSlow;

    /// The groups whose held commands must wait because some of them have had a long turn, in the order of their next
    /// turns. Other groups do not wait, or a load in one group could starve their commands that need the disk.
    private final SequencedSet<GroupId> slowGroups = new LinkedHashSet<>();

    /// @param openBatchAfterMillis makes sure that a batch runs after the given delay
    Turns(Arrivals arrivals, LongConsumer openBatchAfterMillis, long nowNanos) {
        this.arrivals = arrivals;
        this.openBatchAfterMillis = openBatchAfterMillis;
        this.pauseEndNanos = nowNanos;
        this.lastShortVisitNanos = nowNanos - ACTIVE_NANOS_MAX;
    }

    /// Decides whether a new batch continues the slow pipelines.
    void beginBatch(long nowNanos) {
        lastCommand = null;
        isFirstBatchOfPause = nextPauseNanos > 0;
        if (isFirstBatchOfPause) {
            pauseEndNanos = nowNanos + nextPauseNanos;
            openBatchAfterMillis.accept(Math.ceilDiv(nextPauseNanos, NANOS_PER_MILLI));
            nextPauseNanos = 0;
        }
        servesSlow = isPauseOver(nowNanos);
        if (servesSlow) {
            awaitedCommits.clear();
        }
        if (servesSlow && !slowGroups.isEmpty()) {
            slowGroups.removeFirst();
        }
        arrivals.beginBatch(servesSlow);
    }

    private boolean isPauseOver(long nowNanos) {
        boolean awaitsCommit = !awaitedCommits.isEmpty()
                && areOthersActive(nowNanos)
                && nowNanos - commitDeadlineNanos < 0
                && !awaitedCommits.stream().allMatch(BooleanSupplier::getAsBoolean);
        return !awaitsCommit && (nowNanos - pauseEndNanos >= 0 || (!hasServedOthers && !arrivals.hasMessages()));
    }

    private boolean areOthersActive(long nowNanos) {
        return nowNanos - lastShortVisitNanos < activeNanos;
    }

    /// Returns whether another batch has work to do at once.
    boolean needsBatch(long nowNanos) {
        return arrivals.hasMessages() || (hasSlowCommands() && (nextPauseNanos > 0 || isPauseOver(nowNanos)));
    }

    private boolean hasSlowCommands() {
        return arrivals.hasSlowPipelines() || !slowGroups.isEmpty();
    }

    /// Returns whether a command belongs to the current turn. If not, [#beginTurn] must be called before it runs.
    boolean continuesTurn(Arrivals.AddressedMessage command) {
        return lastCommand != null && command.follows(lastCommand);
    }

    void beginTurn(long nowNanos) {
        turnStartNanos = nowNanos;
        turnCommandCount = 0;
    }

    /// Records that a command has run, and returns whether it has ended a long turn.
    boolean endCommand(Arrivals.AddressedMessage command, long nowNanos, Replication replication) {
        lastCommand = command;
        GroupMessage.Submit submit = (GroupMessage.Submit) command.message();
        recordVisit(submit, nowNanos);
        long turnNanos = nowNanos - turnStartNanos;
        boolean isHeavy = turnNanos > ++turnCommandCount * HEAVY_NANOS;
        if (turnNanos > TURN_NANOS || (isHeavy && isLarge(submit) && areOthersActive(nowNanos))) {
            isVisitShort = false;
            planPause(turnNanos, nowNanos, isHeavy ? replication : null);
            arrivals.markSlow(command);
            return true;
        }
        hasServedOthers = true;
        if (isFirstBatchOfPause && !awaitedCommits.isEmpty() && watchedGroups.add(command.group())) {
            awaitedCommits.add(replication.watchCommit(nearNanos));
        }
        return false;
    }

    private static boolean isLarge(GroupMessage.Submit submit) {
        return submit.operation() instanceof GroupOperation.Command(var request)
                && request.weight() > LARGE_REQUEST_BYTES;
    }

    /// Ends the current visit unless the command continues it. Equal numbers of different nodes or groups can join
    /// two visits, which is rare and harmless.
    private void recordVisit(GroupMessage.Submit command, long nowNanos) {
        if (command.after() == 0 || command.after() != lastNumber) {
            lastShortVisitNanos = isVisitShort ? lastCommandNanos : lastShortVisitNanos;
            isVisitShort = true;
        }
        lastNumber = command.attemptId().number();
        lastCommandNanos = nowNanos;
    }

    /// Records a short turn that [#endCommand] has not seen.
    void recordShortTurn(long nowNanos) {
        hasServedOthers = true;
        lastShortVisitNanos = nowNanos;
    }

    /// Records for how long a leader has been executing the held commands of one connection.
    void recordHeldTurn(GroupId group, long turnNanos, long nowNanos, Replication replication) {
        if (turnNanos > TURN_NANOS) {
            planPause(turnNanos, nowNanos, replication);
            slowGroups.add(group);
        }
    }

    /// Returns whether the leader of a group may execute the commands that have waited for the disk or for a lock.
    boolean mayResumeHeldCommands(GroupId group) {
        return !slowGroups.contains(group);
    }

    /// @param replication null if the pause need not last until the turn is committed
    private void planPause(long turnNanos, long nowNanos, @Nullable Replication replication) {
        // A new connection must not extend the wait of slow pipelines, or a series of them could starve those.
        if (servesSlow || !hasSlowCommands()) {
            nextPauseNanos = Math.min(turnNanos / PAUSE_DIVISOR, PAUSE_NANOS_MAX);
            hasServedOthers = false;
            awaitedCommits.clear();
            watchedGroups.clear();
            if (replication != null) {
                // Over a long link, waiting would slow the load much more than it helps others.
                nearNanos = Math.max(turnNanos / 2, NEAR_NANOS);
                awaitedCommits.add(replication.watchCommit(nearNanos));
                long waitNanos = Math.max(COMMIT_WAIT_FACTOR * turnNanos, COMMIT_WAIT_NANOS_MIN);
                commitDeadlineNanos = nowNanos + waitNanos;
                activeNanos = Math.min(ACTIVE_NANOS_MIN + turnNanos + waitNanos, ACTIVE_NANOS_MAX);
                openBatchAfterMillis.accept(Math.ceilDiv(waitNanos, NANOS_PER_MILLI));
            }
        }
    }
}
