package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records the requests and answers of an operation at its coordinator, and which answer triggered each step.
///
/// The critical path is found backwards: from the final answer to the step that gave it, to the reply that triggered
/// the step, to the step that had sent the request, and so on. Each span begins where the previous one ended. So the
/// sum of all spans is the total time, whatever other nodes report.
///
/// Belongs to the coordinator until the operation is answered. It does not change afterwards, and any thread may read
/// it.
public final class OperationTrace {

    private final NodeId self;
    private final long arrivedNanos;
    private final boolean isDetailed;
    private final List<RemoteCall> hops = new ArrayList<>(4);
    private @Nullable Turn turn;
    private @Nullable RemoteCall cause;
    /// The step of the current turn; null until something happens in it.
    private @Nullable CoordinatorStep current;
    private @Nullable CoordinatorStep latest;
    private long answeredNanos;

    /// The trace of an operation that has just arrived.
    ///
    /// @param self the coordinator's node
    /// @param isDetailed whether a node to which the operation is forwarded should report its own spans
    public OperationTrace(NodeId self, long arrivedNanos, boolean isDetailed) {
        this.self = self;
        this.arrivedNanos = arrivedNanos;
        this.isDetailed = isDetailed;
    }

    /// When the operation was submitted, by the coordinator's monotonic clock.
    public long arrivedNanos() {
        return arrivedNanos;
    }

    public boolean isDetailed() {
        return isDetailed;
    }

    /// Begins the first step, or one after a timeout.
    public void step(Turn now) {
        turn = now;
        cause = null;
        current = null;
    }

    /// Begins a step triggered by the answer of a node to the request with this `correlation`.
    public void step(Turn now, NodeId from, long correlation, ServiceTime serviceTime) {
        step(now, from, correlation, serviceTime, List.of());
    }

    /// The same for an answer that contains spans of its own.
    public void step(Turn now, NodeId from, long correlation, ServiceTime serviceTime, List<Span> beyond) {
        step(now);
        RemoteCall call = findOpen(from, correlation);
        if (call != null) {
            call.answer(serviceTime, from.equals(self), beyond);
            cause = call;
        } else {
            // A replica answers twice when it creates an event: with the event, and to say that it is stored.
            for (RemoteCall answered : hops) {
                cause = answered.isOf(from, correlation) ? answered : cause;
            }
        }
    }

    private @Nullable RemoteCall findOpen(NodeId node, long correlation) {
        for (RemoteCall call : hops) {
            if (!call.isAnswered() && call.isOf(node, correlation)) {
                return call;
            }
        }
        return null;
    }

    /// Records a request. If it is repeated before it was answered, it counts as one request.
    ///
    /// @param isForwarded whether `to` coordinates the operation from now on
    public void ask(NodeId to, long correlation, boolean isForwarded) {
        RemoteCall known = findOpen(to, correlation);
        if (known != null) {
            known.askAgain();
        } else {
            hops.add(new RemoteCall(to, correlation, currentStep(), isForwarded));
        }
    }

    private CoordinatorStep currentStep() {
        CoordinatorStep step = current;
        if (step == null) {
            step = newStep();
            current = step;
            latest = step;
        }
        return step;
    }

    private CoordinatorStep newStep() {
        Turn now = turn == null ? new Turn(arrivedNanos) : turn;
        if (cause != null) {
            return CoordinatorStep.after(cause, now);
        }
        return latest == null ? CoordinatorStep.first(now, arrivedNanos) : CoordinatorStep.afterSilence(latest, now);
    }

    /// The operation is answered in this step, with the time of the turn.
    public void conclude() {
        answeredNanos = currentStep().beganNanos();
    }

    /// Sets the exact time of the answer.
    public void answeredAt(long nanos) {
        answeredNanos = Math.max(answeredNanos, nanos);
    }

    public long answeredNanos() {
        return answeredNanos;
    }

    /// The critical path from arrival to answer.
    public List<Span> path() {
        List<Span> path = new ArrayList<>();
        addBackward(path);
        Collections.reverse(path);
        return path;
    }

    /// Appends the critical path, the last span first.
    public void addBackward(List<Span> path) {
        long until = answeredNanos;
        CoordinatorStep step = latest;
        while (step != null) {
            Span.add(path, Stage.COORDINATOR, self, until - step.beganNanos());
            RemoteCall answered = step.cause();
            CoordinatorStep before = step.before();
            if (answered != null) {
                Span.add(path, Stage.COORDINATOR_QUEUE, self, step.beganNanos() - answered.arrivedNanos());
                answered.addBackward(path);
                until = answered.departedNanos();
                step = answered.askedIn();
            } else if (before != null) {
                Span.add(path, Stage.SILENCE, self, step.beganNanos() - step.silentSinceNanos());
                until = step.silentSinceNanos();
                step = before;
            } else {
                Span.add(path, Stage.COORDINATOR_QUEUE, self, step.beganNanos() - arrivedNanos);
                step = null;
            }
        }
    }

    /// A report for each request, in the order in which they were sent.
    public List<RemoteCallReport> hops() {
        List<RemoteCallReport> reports = new ArrayList<>(hops.size());
        for (RemoteCall call : hops) {
            reports.add(call.report(isCritical(call)));
        }
        return reports;
    }

    private boolean isCritical(RemoteCall call) {
        for (CoordinatorStep step = latest; step != null; step = previous(step)) {
            if (step.cause() == call) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable CoordinatorStep previous(CoordinatorStep step) {
        RemoteCall answered = step.cause();
        return answered == null ? step.before() : answered.askedIn();
    }
}
