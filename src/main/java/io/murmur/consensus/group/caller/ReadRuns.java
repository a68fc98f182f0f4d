package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NumberedQueue;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The [ReadRun]s of one [GroupCaller] that await the confirmation of their leader. Used only on the shard's thread.
///
/// Most of the cost of a short read is the bookkeeping for retries, at its caller and at its leader. A run needs none
/// of it, because it has no effect and never leaves this node. The local replica executes it at once, and its replies
/// then wait for one confirmation:
///
/// - A leader confirms the run like a single read.
/// - A follower asks the leader for a [read index][GroupOperation.ReadIndex]. The replies are current if no entry
///   between the follower's rows and that index changes a row that they have used.
///
/// If anything else happens, the run is *dissolved*: its replies are discarded, and its reads start again as ordinary
/// commands. That is the case if
///
/// - the replica cannot finish it at once, for example because a row is on disk, locked or expired,
/// - the leader's term ends, or the confirmation takes too long, or
/// - one of its connections sends another command. Dissolving it later would execute its reads after that one.
///
/// So a connection has either one run or ordinary open commands, and never both.
///
/// A run at a follower or of several connections fails if one of its keys is being written. After such a failure these
/// runs pause, so that a load on hot keys does not execute most reads twice.
final class ReadRuns {

    /// The attempt number in the id of a run. The attempts of ordinary commands start at 1.
    private static final int RUN_ATTEMPT = 0;

    /// The time after which a run is dissolved, so that the caller's timeouts and its search for the leader apply.
    static final long WAIT_NANOS_MAX = 200_000_000;

    /// The size of the waiting replies above which no new run starts.
    private static final long REPLY_BYTES_MAX = 2 << 20;

    // The pause after a failed run. It doubles with each further failure.
    private static final long PAUSE_NANOS_MIN = 1_000_000;
    private static final long PAUSE_NANOS_MAX = 250_000_000;

    @FunctionalInterface
    interface Fallback {
        /// Starts a request as an ordinary command.
        ///
        /// @param run the run in which the request began, or null
        void begin(GroupRequest request, int timeoutMillis, @Nullable DissolvedRun run, CallerStep step);
    }

    private final Fallback fallback;
    private final NumberedQueue<ReadRun> runs = new NumberedQueue<>();
    private final LookupTable<Long, ReadRun> byConnection = new LookupTable<>();
    private long replyBytes;

    /// The length of the last pause, or 0 if a run has succeeded since.
    private long pauseNanos;

    private long pauseEndNanos;

    /// The dissolved runs by number, until the first of their reads has ended.
    private final LookupTable<Long, DissolvedRun> dissolvedRuns = new LookupTable<>();

    ReadRuns(Fallback fallback) {
        this.fallback = fallback;
    }

    static boolean isRun(AttemptId id) {
        return id.attempt() == RUN_ATTEMPT;
    }

    boolean isEmpty() {
        return runs.isEmpty();
    }

    /// Returns whether reads should try to form a run.
    boolean admits(List<GroupRequest> reads, boolean isLeader, CallerStep step) {
        return reads.size() >= ReadRun.READS_MIN
                && (pauseNanos == 0 || step.now().hasReached(pauseEndNanos) || (isLeader && !ReadRun.isShared(reads)));
    }

    /// Starts a run for connections that have neither a run nor open commands.
    void begin(Caller self, List<GroupRequest> reads, int timeoutMillis, CallerStep step) {
        AttemptId id = new AttemptId(self, runs.nextNumber(), RUN_ATTEMPT);
        ReadRun run = new ReadRun(id, reads, timeoutMillis, step.now().nanos(), step.departure());
        // Add the run first, so that it is dissolved in time even if the replica fails on a corrupt row.
        runs.add(run);
        forEachConnection(run, connection -> byConnection.put(connection, run));
        boolean isExecuted = replyBytes <= REPLY_BYTES_MAX && step.executeLocally(run);
        replyBytes += run.replyBytes();
        if (!isExecuted) {
            fail(run, step);
        } else if (run.basis() != null) {
            // No client has such a request id or connection id.
            long requestId = Long.MIN_VALUE + id.number();
            fallback.begin(
                    new GroupRequest(requestId, requestId, 0, new GroupOperation.ReadIndex()),
                    timeoutMillis,
                    null,
                    step);
        }
    }

    private static void forEachConnection(ReadRun run, LongConsumer action) {
        for (int i = 0; i < run.requests.size(); i++) {
            long connection = run.requests.get(i).connection();
            if (i == 0 || connection != run.requests.get(i - 1).connection()) {
                action.accept(connection);
            }
        }
    }

    static boolean asksForReadIndex(GroupRequest request) {
        return request.operation() instanceof GroupOperation.ReadIndex;
    }

    /// Delivers the replies of a follower's run if they are current, and otherwise dissolves it.
    void onReadIndex(GroupRequest request, Reply reply, Served served, CallerStep step) {
        ReadRun run = runs.get(request.id() - Long.MIN_VALUE);
        if (run == null) {
            return;
        }
        ReadBasis basis = Objects.requireNonNull(run.basis());
        boolean isCurrent = reply instanceof Reply.Array(var fields)
                && fields.size() == 2
                && fields.getFirst() instanceof Reply.Int(var term)
                && term == basis.term()
                && fields.getLast() instanceof Reply.Int(var millis)
                && millis < basis.validUntilMillis()
                && step.isUnchangedUpTo(served.logIndex(), basis);
        if (isCurrent) {
            answer(run, served, step);
        } else {
            fail(run, step);
        }
    }

    private void answer(ReadRun run, Served confirmation, CallerStep step) {
        pauseNanos = 0;
        remove(run);
        run.answer(confirmation, step);
    }

    private void fail(ReadRun run, CallerStep step) {
        pauseNanos = Math.clamp(2 * pauseNanos, PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
        pauseEndNanos = step.now().nanos() + pauseNanos;
        dissolve(run, step);
    }

    /// Delivers the replies of a run that the leader has confirmed. If the run was dissolved, records only its times.
    void onConfirmed(Answered confirmation, CallerStep step) {
        AttemptId id = confirmation.attemptId();
        ReadRun run = runs.get(id.number());
        if (run != null) {
            answer(run, Served.of(id.caller().node(), confirmation), step);
            return;
        }
        DissolvedRun dissolved = dissolvedRuns.get(id.number());
        if (dissolved != null) {
            dissolved.onConfirmed(Served.of(id.caller().node(), confirmation));
        }
    }

    /// Stops waiting for the confirmation of a dissolved run, which may never come.
    void forget(DissolvedRun run) {
        dissolvedRuns.remove(run.number);
    }

    void onDeclined(AttemptId id, CallerStep step) {
        ReadRun run = runs.get(id.number());
        if (run != null) {
            dissolve(run, step);
        }
    }

    /// Dissolves the run of a connection, if it has one.
    void dissolveRunOf(long connection, CallerStep step) {
        ReadRun run = runs.isEmpty() ? null : byConnection.get(connection);
        if (run != null) {
            dissolve(run, step);
        }
    }

    void dissolveOverdue(CallerStep step) {
        while (!runs.isEmpty() && step.now().hasReached(runs.first().submittedNanos + WAIT_NANOS_MAX)) {
            dissolve(runs.first(), step);
        }
    }

    private void dissolve(ReadRun run, CallerStep step) {
        remove(run);
        DissolvedRun dissolved = new DissolvedRun(run, step.now().nanos());
        dissolvedRuns.put(dissolved.number, dissolved);
        run.requests.forEach(request -> fallback.begin(request, run.timeoutMillis, dissolved, step));
    }

    private void remove(ReadRun run) {
        runs.remove(run.id().number());
        forEachConnection(run, byConnection::remove);
        replyBytes -= run.replyBytes();
    }
}
