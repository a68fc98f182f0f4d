package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records the requests and replies of an operation at its coordinator, and which reply triggered each step. A *step*
/// is the work that the coordinator does for the operation in response to its arrival, a reply or a timeout.
///
/// The critical path is found backwards: from the final reply to the step that produced it, to the reply that
/// triggered that step, to the step that had sent the request, and so on. Each span begins where the previous one
/// ended. The sum of all spans is therefore the total time, whatever other nodes report.
///
/// Only the coordinator uses the trace until the operation has its reply. After that it does not change, and any
/// thread may read it.
public final class OperationTrace {

    /// The correlation id under which the requests of a run are recorded. Each of its keys has an id of its own.
    public static final long RUN = -2;

    private final NodeId self;
    private final long arrivedNanos;
    private final boolean isDetailed;
    private final List<RemoteCall> hops = new ArrayList<>(4);
    private @Nullable Turn turn;
    private @Nullable RemoteCall cause;
    /// The step of the current turn; null until the operation does something in that turn.
    private @Nullable CoordinatorStep current;
    private @Nullable CoordinatorStep latestStep;
    private long answeredNanos;

    /// Creates the trace of an operation that has just arrived.
    ///
    /// @param self the coordinator's node
    /// @param isDetailed whether a node to which the operation is forwarded should report its own spans
    public OperationTrace(NodeId self, long arrivedNanos, boolean isDetailed) {
        this.self = self;
        this.arrivedNanos = arrivedNanos;
        this.isDetailed = isDetailed;
    }

    /// Returns the time at which the operation was submitted, by the coordinator's monotonic clock.
    public long arrivedNanos() {
        return arrivedNanos;
    }

    public boolean isDetailed() {
        return isDetailed;
    }

    /// Begins the first step, or a step after a timeout.
    public void step(Turn currentTurn) {
        turn = currentTurn;
        cause = null;
        current = null;
    }

    /// Begins a step that is triggered by a node's reply to the request with this `correlation`.
    public void step(Turn currentTurn, NodeId from, long correlation, ServiceTime serviceTime) {
        step(currentTurn, from, correlation, serviceTime, List.of());
    }

    /// Begins a step that is triggered by a reply that contains the remote node's own spans.
    public void step(Turn currentTurn, NodeId from, long correlation, ServiceTime serviceTime, List<Span> remoteSpans) {
        step(currentTurn);
        RemoteCall call = findUnanswered(from, correlation);
        if (call != null) {
            call.recordReply(serviceTime, from.equals(self), remoteSpans);
            cause = call;
        } else {
            // A replica that creates an event replies twice: with the event, and when the event is stored.
            for (RemoteCall answeredCall : hops) {
                cause = answeredCall.matches(from, correlation) ? answeredCall : cause;
            }
        }
    }

    /// Starts a step after a wait, unless the operation already has one in this turn.
    public void continueIn(Turn currentTurn) {
        if (!currentTurn.equals(turn)) {
            step(currentTurn);
        }
    }

    private @Nullable RemoteCall findUnanswered(NodeId node, long correlation) {
        for (RemoteCall call : hops) {
            if (!call.isAnswered() && call.matches(node, correlation)) {
                return call;
            }
        }
        return null;
    }

    /// Records a request. A retry before the reply counts as the same request.
    ///
    /// @param isForwarded whether `to` takes over as the coordinator of the operation
    public void recordRequest(NodeId to, long correlation, boolean isForwarded) {
        RemoteCall pendingCall = findUnanswered(to, correlation);
        if (pendingCall != null) {
            pendingCall.recordRetry();
        } else {
            hops.add(new RemoteCall(to, correlation, currentStep(), isForwarded));
        }
    }

    /// Records a request that serves several operations, unless one of them has done so.
    public void recordRequestOnce(NodeId to, long correlation) {
        if (findUnanswered(to, correlation) == null) {
            recordRequest(to, correlation, false);
        }
    }

    /// Returns a copy that can record other replies, and leaves this trace as it is.
    public OperationTrace branch() {
        OperationTrace copy = new OperationTrace(self, arrivedNanos, isDetailed);
        copy.branchFrom(this, RUN);
        return copy;
    }

    /// Like [#continueFrom], but the replies that the run awaits will come here, with this correlation id.
    public void branchFrom(OperationTrace run, long correlation) {
        continueFrom(run);
        hops.replaceAll(call -> call.copyIfUnanswered(correlation));
    }

    /// Takes over the history of a run, which began after this operation had arrived. That trace must not record
    /// further replies.
    public void continueFrom(OperationTrace run) {
        current = run.currentStep();
        latestStep = current;
        turn = run.turn;
        for (int i = 0; i < run.hops.size(); i++) {
            hops.add(run.hops.get(i));
        }
    }

    private CoordinatorStep currentStep() {
        CoordinatorStep step = current;
        if (step == null) {
            step = newStep();
            current = step;
            latestStep = step;
        }
        return step;
    }

    private CoordinatorStep newStep() {
        Turn currentTurn = turn == null ? new Turn(arrivedNanos) : turn;
        if (cause != null) {
            return CoordinatorStep.afterReply(cause, currentTurn);
        }
        return latestStep == null
                ? CoordinatorStep.first(currentTurn, arrivedNanos)
                : CoordinatorStep.afterTimeout(latestStep, currentTurn);
    }

    /// Records that the operation ends in this step. The time of the reply is the start of the step until
    /// [#answeredAt] corrects it.
    public void conclude() {
        answeredNanos = currentStep().beganNanos();
    }

    /// Sets the exact time of the reply.
    public void answeredAt(long nanos) {
        answeredNanos = Math.max(answeredNanos, nanos);
    }

    public long answeredNanos() {
        return answeredNanos;
    }

    /// Returns the critical path from the arrival to the reply.
    public List<Span> path() {
        List<Span> path = new ArrayList<>();
        appendReversedPath(path);
        Collections.reverse(path);
        return path;
    }

    /// Appends the critical path in reverse order.
    public void appendReversedPath(List<Span> path) {
        long endNanos = answeredNanos;
        CoordinatorStep step = latestStep;
        while (step != null) {
            Span.addIfNotEmpty(path, Stage.COORDINATOR, self, endNanos - step.beganNanos());
            RemoteCall answeredCall = step.cause();
            CoordinatorStep timedOutStep = step.timedOutStep();
            // The step was triggered by a reply, by a timeout, or, in the last branch, by the operation's arrival.
            if (answeredCall != null) {
                Span.addIfNotEmpty(
                        path, Stage.COORDINATOR_QUEUE, self, step.beganNanos() - answeredCall.arrivedNanos());
                answeredCall.appendReversedSpans(path);
                endNanos = answeredCall.departedNanos();
                step = answeredCall.sendingStep();
            } else if (timedOutStep != null) {
                Span.addIfNotEmpty(path, Stage.SILENCE, self, step.beganNanos() - step.silentSinceNanos());
                endNanos = step.silentSinceNanos();
                step = timedOutStep;
            } else {
                Span.addIfNotEmpty(path, Stage.COORDINATOR_QUEUE, self, step.beganNanos() - arrivedNanos);
                step = null;
            }
        }
    }

    /// Returns a report for each request, in the order in which they were sent.
    public List<RemoteCallReport> hops() {
        List<RemoteCallReport> reports = new ArrayList<>(hops.size());
        for (RemoteCall call : hops) {
            reports.add(call.report(isCritical(call)));
        }
        return reports;
    }

    private boolean isCritical(RemoteCall call) {
        for (CoordinatorStep step = latestStep; step != null; step = previous(step)) {
            if (step.cause() == call) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable CoordinatorStep previous(CoordinatorStep step) {
        RemoteCall answeredCall = step.cause();
        return answeredCall == null ? step.timedOutStep() : answeredCall.sendingStep();
    }
}
