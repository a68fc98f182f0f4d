package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupId;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Makes connections take turns on the shard, so that a bulk load does not stall other clients. Used only on the
/// shard's thread.
///
/// A *turn* is the time in which the shard executes consecutive commands of one connection. A pipeline of small
/// commands fits into one turn, and is not affected by this class. A turn that exceeds [#TURN_NANOS] is *long*. It
/// ends with the running command, and so does its batch. The rest of the pipeline is then *slow*, and waits in
/// [Arrivals] or at its leader:
///
/// 1. The next batch handles the messages that have arrived during the turn.
/// 2. If other connections have had commands, the slow pipelines pause for a quarter of the long turn. Those commands
///    need a round trip to the followers, and the acknowledgement would otherwise wait for another long turn.
/// 3. After a single long command, the pause also lasts until that command is committed, if other connections have
///    been active recently. Replicating a command can take longer than executing it. The load would then build up a
///    backlog on the way to the followers, and every small command would wait for all of it.
/// 4. The slow pipeline that has waited longest gets a turn, at the start of a batch.
final class Turns {
    static final long TURN_NANOS = 2_000_000;

    private static final int PAUSE_DIVISOR = 4;
    private static final long PAUSE_NANOS_MAX = 10_000_000;

    /// The wait for a commit ends after this multiple of the turn, so that a slow disk does not stop a load.
    private static final int COMMIT_WAIT_FACTOR = 4;

    /// The time for which other connections count as active after a short turn.
    private static final long ACTIVE_NANOS = 1_000_000_000;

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
    private long commandStartNanos;
    private long lastShortTurnNanos;

    /// Tests whether the last long command is committed. Null if the slow pipelines do not wait for that.
    private @Nullable BooleanSupplier isCommitted;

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
        this.lastShortTurnNanos = nowNanos - ACTIVE_NANOS;
    }

    /// Decides whether a new batch continues the slow pipelines.
    void beginBatch(long nowNanos) {
        lastCommand = null;
        if (nextPauseNanos > 0) {
            pauseEndNanos = nowNanos + nextPauseNanos;
            openBatchAfterMillis.accept(Math.ceilDiv(nextPauseNanos, NANOS_PER_MILLI));
            nextPauseNanos = 0;
        }
        servesSlow = isPauseOver(nowNanos);
        isCommitted = servesSlow ? null : isCommitted;
        if (servesSlow && !slowGroups.isEmpty()) {
            slowGroups.removeFirst();
        }
        arrivals.beginBatch(servesSlow);
    }

    private boolean isPauseOver(long nowNanos) {
        boolean awaitsCommit = isCommitted != null
                && nowNanos - lastShortTurnNanos < ACTIVE_NANOS
                && nowNanos - commitDeadlineNanos < 0
                && !isCommitted.getAsBoolean();
        return !awaitsCommit && (nowNanos - pauseEndNanos >= 0 || (!hasServedOthers && !arrivals.hasMessages()));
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
        commandStartNanos = nowNanos;
    }

    /// Records that a command has run, and returns whether it has ended a long turn.
    boolean endCommand(Arrivals.AddressedMessage command, long nowNanos, Replication replication) {
        lastCommand = command;
        long turnNanos = nowNanos - turnStartNanos;
        if (turnNanos <= TURN_NANOS) {
            hasServedOthers = true;
            lastShortTurnNanos = nowNanos;
            commandStartNanos = nowNanos;
            return false;
        }
        planPause(turnNanos, nowNanos, nowNanos - commandStartNanos > TURN_NANOS ? replication : null);
        arrivals.markSlow(command);
        return true;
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
            isCommitted = null;
            if (replication != null) {
                // Over a long link, waiting would slow the load much more than it helps others.
                isCommitted = replication.watchCommit(turnNanos / 2);
                commitDeadlineNanos = nowNanos + COMMIT_WAIT_FACTOR * turnNanos;
                openBatchAfterMillis.accept(Math.ceilDiv(COMMIT_WAIT_FACTOR * turnNanos, NANOS_PER_MILLI));
            }
        }
    }
}
