package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NumberedQueue;
import java.util.List;

/// The [ReadRun]s of one [GroupCaller] that await the confirmation of their leader. Used only on the shard's thread.
///
/// Most of the cost of a short read is the bookkeeping for retries, at its caller and at its leader. A run needs none
/// of it, because it has no effect and never leaves this node. Its replies wait for the same conditions as those of
/// any read. If anything else happens, the run is *dissolved*: its replies are discarded, and its reads start again as
/// ordinary commands. That is the case if
///
/// - the leader cannot finish it at once, for example because a row is on disk, locked or expired,
/// - the leader's term ends, or the confirmation takes too long, or
/// - its connection sends another command. Dissolving it later would execute its reads after that command.
///
/// So a connection has either one run or ordinary open commands, and never both.
final class ReadRuns {

    /// The attempt number in the id of a run. The attempts of ordinary commands start at 1.
    private static final int RUN_ATTEMPT = 0;

    /// The time after which a run is dissolved, so that the caller's timeouts and its search for the leader apply.
    static final long WAIT_NANOS_MAX = 200_000_000;

    /// The size of the waiting replies above which no new run starts.
    private static final long REPLY_BYTES_MAX = 2 << 20;

    /// Starts a read as an ordinary command.
    @FunctionalInterface
    interface Fallback {
        void begin(GroupRequest request, DissolvedRun run, CallerStep step);
    }

    private final Fallback fallback;
    private final NumberedQueue<ReadRun> runs = new NumberedQueue<>();
    private final LookupTable<Long, ReadRun> byConnection = new LookupTable<>();
    private long replyBytes;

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

    /// Starts a run for a connection that has neither a run nor open commands.
    void begin(Caller self, List<GroupRequest> reads, int timeoutMillis, CallerStep step) {
        AttemptId id = new AttemptId(self, runs.nextNumber(), RUN_ATTEMPT);
        ReadRun run = new ReadRun(id, reads, timeoutMillis, step.now().nanos(), step.departure());
        // Add the run first, so that it is dissolved in time even if the replica fails on a corrupt row.
        runs.add(run);
        byConnection.put(run.connection(), run);
        boolean isExecuted = replyBytes <= REPLY_BYTES_MAX && step.executeLocally(run);
        replyBytes += run.replyBytes();
        if (!isExecuted) {
            dissolve(run, step);
        }
    }

    /// Delivers the replies of a run that the leader has confirmed. If the run was dissolved, records only its times.
    void onConfirmed(Answered confirmation, CallerStep step) {
        AttemptId id = confirmation.attemptId();
        ReadRun run = runs.get(id.number());
        if (run != null) {
            remove(run);
            run.answer(confirmation, step);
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
        run.requests.forEach(request -> fallback.begin(request, dissolved, step));
    }

    private void remove(ReadRun run) {
        runs.remove(run.id().number());
        byConnection.remove(run.connection());
        replyBytes -= run.replyBytes();
    }
}
