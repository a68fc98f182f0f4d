package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.OperationTrace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Where the outcome of a request goes, and until when. A request is done when its ticket is answered. Mutable, owned
/// by the request.
final class Ticket {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// A key that is read because the replicas of a scan differ about it.
    record Part(ScanMachine page, Key key) {}

    private final @Nullable NodeId asker;
    private final long number;
    private final long deadlineNanos;
    private final OperationTrace trace;
    private final @Nullable Part part;
    private boolean answered;
    private @Nullable ClientOperation operation;
    private @Nullable Target target;

    /// @param asker the node whose coordinator forwarded the operation; null for a client of this node
    /// @param number the client's ticket, or the asker's correlation
    /// @param deadlineNanos when nobody waits for the outcome any more, monotonic
    /// @param trace records where the time of the request goes
    Ticket(@Nullable NodeId asker, long number, long deadlineNanos, OperationTrace trace) {
        this.asker = asker;
        this.number = number;
        this.deadlineNanos = deadlineNanos;
        this.trace = trace;
        this.part = null;
    }

    /// For the read of a key for a scan, whose trace it shares.
    Ticket(Part part, Ticket scan) {
        this.asker = null;
        this.number = 0;
        this.deadlineNanos = scan.deadlineNanos;
        this.trace = scan.trace;
        this.part = part;
    }

    /// Notes what is asked for, so that it can be submitted again.
    void isFor(ClientOperation asked) {
        operation = asked;
    }

    ClientOperation operation() {
        return Objects.requireNonNull(operation);
    }

    /// Notes whom its current request asks.
    void goesTo(Target asked) {
        target = asked;
    }

    Target target() {
        return Objects.requireNonNull(target);
    }

    /// Whether another node has forwarded the operation.
    boolean isForwarded() {
        return asker != null;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    OperationTrace trace() {
        return trace;
    }

    /// Set if the request reads a key for a scan.
    @Nullable
    Part part() {
        return part;
    }

    /// Whether nobody waits any more: it is answered, or the scan that needed it has ended.
    boolean isOver() {
        return answered || (part != null && part.page().isDone());
    }

    /// Whether enough time is left to ask another node. A node that is asked too late may execute an operation for
    /// which nobody waits any more.
    boolean isWorthMore(Now now) {
        return waitsMillis(now) > 0;
    }

    /// Time left until the deadline; 0 if it has passed.
    int waitsMillis(Now now) {
        return Math.clamp((deadlineNanos - now.nanos()) / NANOS_PER_MILLI, 0, Integer.MAX_VALUE);
    }

    void answer(Outcome outcome, Outputs<Outcome> out) {
        answered = true;
        if (part != null) {
            part.page().read(part.key(), outcome, out);
            return;
        }
        trace.conclude();
        if (asker == null) {
            out.answer(number, outcome);
        } else {
            out.send(
                    asker,
                    new PeerMessage.Forwarded(
                            number, outcome, trace.path(), trace.isDetailed(), trace.answeredNanos()));
        }
    }

    void fail(Failure failure, Outputs<Outcome> out) {
        answer(new Outcome.Failed(failure), out);
    }
}
