package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ExtendedTime;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.OperationTrace;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The return address and the deadline of a request. The outcome goes to a client of this node, to the node that
/// forwarded the operation, or to a [ParentRequest]. A request is done once its ticket has delivered an
/// outcome. A ticket is mutable and belongs to its request.
final class Ticket {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// The request id of an operation that the coordinator has started by itself. Its outcome is not sent.
    static final long INTERNAL = Long.MIN_VALUE;

    /// The request that needs a read or a replication of one key.
    record KeyOfParent(ParentRequest request, Key key) {}

    private final @Nullable NodeId forwarder;
    private final long requestId;
    private long deadlineNanos;
    private final OperationTrace trace;
    private final @Nullable KeyOfParent parent;
    private long attemptNanos;
    private @Nullable ExtendedTime extension;
    private @Nullable Outcome answer;
    private @Nullable ClientOperation operation;
    private @Nullable Target target;
    /// The earlier writes of this node's clients that the request waits for, and when it stops waiting.
    private VersionVector ownWrites = VersionVector.EMPTY;

    private long ownWritesDeadlineNanos;

    /// Creates the ticket of a client's operation.
    ///
    /// @param forwarder the node that forwarded the operation, or null if the client is connected to this node
    /// @param requestId the number that identifies the client's request, or the correlation id of the forwarding
    ///     node
    /// @param deadlineNanos the monotonic time at which the client stops waiting for the outcome
    /// @param trace records how long each step of the request takes
    Ticket(@Nullable NodeId forwarder, long requestId, long deadlineNanos, OperationTrace trace) {
        this.forwarder = forwarder;
        this.requestId = requestId;
        this.deadlineNanos = deadlineNanos;
        this.trace = trace;
        this.parent = null;
        this.attemptNanos = trace.arrivedNanos();
    }

    /// Creates the ticket of a request for one key. It shares the deadline and the trace of its parent.
    Ticket(KeyOfParent parent, Ticket parentTicket) {
        this.forwarder = null;
        this.requestId = 0;
        this.deadlineNanos = parentTicket.deadlineNanos;
        this.extension = parentTicket.extension;
        this.trace = parentTicket.trace;
        this.parent = parent;
    }

    /// Stores the operation, so that it can be submitted again.
    void setOperation(ClientOperation current) {
        operation = current;
        ownWrites = VersionVector.EMPTY;
    }

    /// Notes that the replicas are selected for the first time, or again.
    void beginAttempt(Now now) {
        attemptNanos = now.nanos();
    }

    /// Returns the time since [#beginAttempt].
    long attemptMillis(Now now) {
        return (now.nanos() - attemptNanos) / NANOS_PER_MILLI;
    }

    ClientOperation operation() {
        return Objects.requireNonNull(operation);
    }

    /// Stores the replicas to which the current request is sent.
    void setTarget(Target current) {
        target = current;
    }

    Target target() {
        return Objects.requireNonNull(target);
    }

    /// Notes that the request may wait for earlier writes of this node's clients, for half of its time.
    void awaitOwnWrites(VersionVector events, Now now) {
        ownWrites = events;
        ownWritesDeadlineNanos = now.nanosAfterMillis(remainingMillis(now) / 2);
    }

    boolean awaitsOwnWrite() {
        return !ownWrites.isEmpty();
    }

    /// Returns whether the request must stop waiting for the writes given to `awaitOwnWrites`. It stops when half
    /// of its time has passed, or when the node of one of these writes is unreachable.
    boolean isOwnWriteOverdue(Predicate<NodeId> isReachable, Now now) {
        for (int i = 0; i < ownWrites.size(); i++) {
            if (now.hasReached(ownWritesDeadlineNanos)
                    || !isReachable.test(ownWrites.actorAt(i).node())) {
                return true;
            }
        }
        return false;
    }

    /// Returns whether another node has forwarded the operation to this node.
    boolean isForwarded() {
        return forwarder != null;
    }

    boolean isInternal() {
        return forwarder == null && requestId == INTERNAL;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /// Gives the operation an [ExtendedTime], here and on the node that has forwarded it.
    void extend(Now now, Outputs<Outcome> out) {
        extendHere(now);
        if (forwarder != null) {
            out.send(forwarder, new ReplicaReply.NeedsTime(requestId));
        }
    }

    /// Gives the operation an [ExtendedTime] if its size alone calls for one. Each node decides that by itself.
    void extendIfLarge(Now now) {
        ClientOperation inner =
                operation instanceof ClientOperation.InSession session ? session.operation() : operation;
        if (extension == null && inner instanceof ClientOperation.Put put && ExtendedTime.isNeededBy(put.mutation())) {
            extendHere(now);
        }
    }

    private void extendHere(Now now) {
        extension = new ExtendedTime(trace.arrivedNanos(), deadlineNanos, now);
        deadlineNanos = extension.deadlineNanos();
    }

    boolean isExtended() {
        return extension != null;
    }

    boolean waitsOutSilence(Now now) {
        return extension != null && extension.waitsOutSilence(now);
    }

    OperationTrace trace() {
        return trace;
    }

    /// Returns the request that needs this one, or null if there is none.
    @Nullable
    KeyOfParent parent() {
        return parent;
    }

    /// Returns whether the outcome has been delivered, or the request that needed it has ended.
    boolean isOver() {
        return answer != null || (parent != null && parent.request().isDone());
    }

    /// Returns the result of a plain write that has succeeded, and otherwise null.
    @Nullable
    WriteResult result() {
        return answer instanceof Outcome.Written written ? new WriteResult(written.existed(), written.number()) : null;
    }

    /// Returns whether there is time left to ask another node. A node that is asked after the deadline could execute
    /// an operation for which the client has stopped waiting.
    boolean hasTimeLeft(Now now) {
        return remainingMillis(now) > 0;
    }

    /// Returns the milliseconds until the deadline, or 0 if the deadline has passed.
    int remainingMillis(Now now) {
        return Math.clamp((deadlineNanos - now.nanos()) / NANOS_PER_MILLI, 0, Integer.MAX_VALUE);
    }

    /// Delivers the outcome to the parent, the client or the forwarding node.
    void answer(Outcome outcome, Outputs<Outcome> out) {
        answer = outcome;
        if (parent != null) {
            parent.request().onKeyDone(parent.key(), outcome, out);
            return;
        }
        trace.conclude();
        if (isInternal()) {
            return;
        } else if (forwarder == null) {
            out.answer(requestId, outcome);
        } else {
            out.send(
                    forwarder,
                    new PeerMessage.Forwarded(
                            requestId, outcome, trace.path(), trace.isDetailed(), trace.answeredNanos()));
        }
    }

    void fail(Failure failure, Outputs<Outcome> out) {
        answer(new Outcome.Failed(failure), out);
    }
}
