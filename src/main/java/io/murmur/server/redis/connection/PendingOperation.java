package io.murmur.server.redis.connection;

import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One leaderless operation of a command, from its submission until its outcome is delivered. The coordinator reports
/// the outcome on another thread, and [Completions] passes this object back to the connection's event loop.
final class PendingOperation implements OutcomeReceiver, KeyOrder.Operation {

    private static final int TYPICAL_SPAN_COUNT = 16;

    private final PendingCommand command;
    private final ClientOperation operation;
    private final Consumer<Outcome> onDone;
    private final Completions completions;
    /// The monotonic time at which the command was received or its previous operation finished.
    private final long startNanos;
    /// The latencies of the command's earlier operations; null if there are none.
    private final @Nullable LatencyChain previousLatencies;
    private boolean wasQueued = true;
    private boolean mustGoAlone;
    private boolean isStep;
    /// The writes that this operation replaces, or null if it belongs to its command alone.
    private @Nullable WriteRun run;

    /// The place among the reads of the key. Null unless this is a read that is in flight.
    private ReadOrder.@Nullable Read read;
    /// The outcome. The thread that completes the operation writes it before adding this object to [Completions].
    private @Nullable Outcome outcome;
    private long outcomeBytes;

    private @Nullable OperationTrace trace;

    PendingOperation(
            PendingCommand command, ClientOperation operation, Consumer<Outcome> onDone, Completions completions) {
        this.command = command;
        this.operation = operation;
        this.onDone = onDone;
        this.completions = completions;
        this.startNanos = command.untilNanos();
        this.previousLatencies = command.latencyChain();
    }

    /// Returns the operation that replaces a run. It has the deadline of the first command.
    static PendingOperation of(WriteRun run) {
        PendingOperation first = run.writes().getFirst();
        var combined = new PendingOperation(first.command, run.operation(), run::answer, first.completions);
        combined.run = run;
        return combined;
    }

    @Nullable
    WriteRun run() {
        return run;
    }

    boolean mayJoinRun() {
        return isWrite() && !mustGoAlone;
    }

    /// Makes this operation keep its key until its outcome is delivered; see [PendingCommand#submitStep].
    void markAsStep() {
        isStep = true;
        mustGoAlone = true;
    }

    boolean isStep() {
        return isStep;
    }

    void excludeFromRuns() {
        mustGoAlone = true;
    }

    /// Takes the timing of the operation that has replaced this one.
    void copyTraceOf(PendingOperation combined) {
        trace = combined.trace;
    }

    /// Records that the operation started at once, without waiting in [KeyOrder].
    void markNotQueued() {
        wasQueued = false;
    }

    void setRead(ReadOrder.Read place) {
        read = place;
    }

    /// Returns the value of [#setRead], and clears it because it will refer to the outcome.
    ReadOrder.@Nullable Read read() {
        return read;
    }

    PendingCommand command() {
        return command;
    }

    ClientOperation operation() {
        return operation;
    }

    @Override
    public @Nullable Key key() {
        return operation instanceof ClientOperation.OfKey keyOperation ? keyOperation.key() : null;
    }

    /// A step that reads counts as a write, because its command may write next.
    @Override
    public boolean isWrite() {
        return isStep || operation.isWrite();
    }

    @Override
    public boolean usesSlot() {
        return command.isScript();
    }

    /// Receives the outcome and queues it for the event loop. May be called from any thread.
    @Override
    public void onOutcome(Outcome result, @Nullable OperationTrace operationTrace) {
        // Publish here rather than on the event loop, which drops the outcomes of a client that has disconnected.
        if (run != null && result instanceof Outcome.Written written) {
            run.writes()
                    .forEach(write -> write.command.publishKeyEvents((ClientOperation.Put) write.operation, written));
        } else if (operation instanceof ClientOperation.Put put && result instanceof Outcome.Written written) {
            command.publishKeyEvents(put, written);
        } else if (result instanceof Outcome.Executed executed && operation.isWrite()) {
            command.publishNotices(executed);
        }
        outcomeBytes = OutcomeWeight.of(result);
        outcome = completions.admit(result);
        trace = operationTrace;
        completions.add(this);
    }

    /// Returns the size of the outcome that has arrived, even if the memory budget has refused it.
    long outcomeBytes() {
        return outcomeBytes;
    }

    /// Returns the outcome. May be called only after this object was taken from [Completions].
    Outcome outcome() {
        Outcome result = outcome;
        if (result == null) {
            throw new IllegalStateException("the operation has no outcome yet");
        }
        return result;
    }

    @Override
    public boolean wantsDetail() {
        return command.wantsDetail();
    }

    /// Returns the latency spans of this operation in reverse order. They cover the time in the server, at the
    /// coordinator and the replicas, and in the server again.
    List<Span> pathBackward(NodeId self, long nowNanos) {
        // Both stages are time in this server before the operation starts. DOOR_LINE means that it was queued.
        Stage serverStage = wasQueued ? Stage.DOOR_LINE : Stage.DOOR;
        List<Span> path = new ArrayList<>(TYPICAL_SPAN_COUNT);
        OperationTrace operationTrace = trace;
        if (operationTrace == null) {
            Span.addIfNotEmpty(path, serverStage, self, nowNanos - startNanos);
        } else {
            Span.addIfNotEmpty(path, Stage.DOOR_RETURN, self, nowNanos - operationTrace.answeredNanos());
            operationTrace.appendReversedPath(path);
            Span.addIfNotEmpty(path, serverStage, self, operationTrace.arrivedNanos() - startNanos);
        }
        return path;
    }

    /// Returns the coordinator's trace, or null if the operation has not reached a coordinator.
    @Nullable
    OperationTrace trace() {
        return trace;
    }

    /// Returns the latencies of the command's earlier operations, or null if there are none.
    @Nullable
    LatencyChain previousLatencies() {
        return previousLatencies;
    }

    /// Passes the outcome to the command. The field is cleared first, because the outcome may be large and the
    /// command may keep a reference to this object until it replies.
    void deliver(Outcome result) {
        outcome = null;
        read = null;
        onDone.accept(result);
    }
}
