package io.murmur.shard.hosting;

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
/// 3. The slow pipeline that has waited longest gets a turn, at the start of a batch.
final class Turns {
    static final long TURN_NANOS = 2_000_000;

    private static final int PAUSE_DIVISOR = 4;
    private static final long PAUSE_NANOS_MAX = 10_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Arrivals arrivals;
    private final LongConsumer openBatchAfterMillis;

    /// The last command of the current batch, or null if there has been none.
    private Arrivals.@Nullable AddressedMessage lastCommand;

    private long turnStartNanos;

    /// The length of the pause that begins with the next batch, or 0.
    private long nextPauseNanos;

    private long pauseEndNanos;

    /// Whether a command has had a short turn since the last long turn.
    private boolean hasServedOthers;

    /// Whether the current batch may continue slow pipelines.
    private boolean servesSlow;

    /// Whether the commands that leaders hold must wait, because some of them have had a long turn.
    private boolean areHeldCommandsSlow;

    /// @param openBatchAfterMillis makes sure that a batch runs after the given delay
    Turns(Arrivals arrivals, LongConsumer openBatchAfterMillis, long nowNanos) {
        this.arrivals = arrivals;
        this.openBatchAfterMillis = openBatchAfterMillis;
        this.pauseEndNanos = nowNanos;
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
        areHeldCommandsSlow &= !servesSlow;
        arrivals.beginBatch(servesSlow);
    }

    private boolean isPauseOver(long nowNanos) {
        return nowNanos - pauseEndNanos >= 0 || (!hasServedOthers && !arrivals.hasMessages());
    }

    /// Returns whether another batch has work to do at once.
    boolean needsBatch(long nowNanos) {
        return arrivals.hasMessages() || (hasSlowCommands() && (nextPauseNanos > 0 || isPauseOver(nowNanos)));
    }

    private boolean hasSlowCommands() {
        return arrivals.hasSlowPipelines() || areHeldCommandsSlow;
    }

    /// Returns whether a command belongs to the current turn. If not, [#beginTurn] must be called before it runs.
    boolean continuesTurn(Arrivals.AddressedMessage command) {
        return lastCommand != null && command.follows(lastCommand);
    }

    void beginTurn(long nowNanos) {
        turnStartNanos = nowNanos;
    }

    /// Records that a command has run, and returns whether it has ended a long turn.
    boolean endCommand(Arrivals.AddressedMessage command, long nowNanos) {
        lastCommand = command;
        long turnNanos = nowNanos - turnStartNanos;
        if (turnNanos <= TURN_NANOS) {
            hasServedOthers = true;
            return false;
        }
        planPause(turnNanos);
        arrivals.markSlow(command);
        return true;
    }

    /// Records for how long a leader has been executing the held commands of one connection.
    void recordHeldTurn(long turnNanos) {
        if (turnNanos > TURN_NANOS) {
            planPause(turnNanos);
            areHeldCommandsSlow = true;
        }
    }

    /// Returns whether leaders may execute the commands that have waited for the disk or for a lock.
    boolean mayResumeHeldCommands() {
        return !areHeldCommandsSlow;
    }

    private void planPause(long turnNanos) {
        // A new connection must not extend the wait of slow pipelines, or a series of them could starve those.
        if (servesSlow || !hasSlowCommands()) {
            nextPauseNanos = Math.min(turnNanos / PAUSE_DIVISOR, PAUSE_NANOS_MAX);
            hasServedOthers = false;
        }
    }
}
