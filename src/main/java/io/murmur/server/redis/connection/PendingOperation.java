package io.murmur.server.redis.connection;

import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.RemoteCallReport;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One leaderless operation of a command, from its submission until its outcome is delivered. The coordinator reports
/// the outcome on another thread, and [Completions] passes this object back to the connection's event loop.
final class PendingOperation implements OutcomeReceiver, KeyOrder.Member {

    private static final int PATH_USUALLY = 16;

    private final PendingCommand command;
    private final ClientOperation operation;
    private final Consumer<Outcome> then;
    private final Completions completions;
    /// The monotonic time at which the command was received or its previous operation finished.
    private final long fromNanos;
    /// The latencies of the command's earlier operations; null if there are none.
    private final @Nullable LatencyChain before;
    private boolean isInLine = true;
    /// The outcome. The thread that completes the operation writes it before adding this object to [Completions].
    private @Nullable Outcome outcome;

    private @Nullable OperationTrace trace;

    PendingOperation(
            PendingCommand command, ClientOperation operation, Consumer<Outcome> then, Completions completions) {
        this.command = command;
        this.operation = operation;
        this.then = then;
        this.completions = completions;
        this.fromNanos = command.untilNanos();
        this.before = command.chain();
    }

    /// Records that the operation started at once, without waiting in [KeyOrder].
    void passesTheLine() {
        isInLine = false;
    }

    PendingCommand command() {
        return command;
    }

    ClientOperation operation() {
        return operation;
    }

    @Override
    public @Nullable Key key() {
        return operation instanceof ClientOperation.OfKey ofKey ? ofKey.key() : null;
    }

    @Override
    public boolean isWrite() {
        return operation instanceof ClientOperation.Put;
    }

    /// Receives the outcome and queues it for the event loop. May be called from any thread.
    @Override
    public void answered(Outcome reached, @Nullable OperationTrace way) {
        if (operation instanceof ClientOperation.Put put && reached instanceof Outcome.Written written) {
            // Publish here rather than on the event loop, which drops the outcomes of a client that has disconnected.
            command.announce(put, written);
        }
        outcome = completions.admitted(reached);
        trace = way;
        completions.add(this);
    }

    /// Returns the outcome. May be called only after this object was taken from [Completions].
    Outcome outcome() {
        Outcome reached = outcome;
        if (reached == null) {
            throw new IllegalStateException("the operation has no outcome yet");
        }
        return reached;
    }

    @Override
    public boolean wantsDetail() {
        return command.wantsDetail();
    }

    /// Returns the latency spans of this operation in reverse order. They cover the time in the server, at the
    /// coordinator and the replicas, and in the server again.
    List<Span> pathBackward(NodeId self, long nowNanos) {
        Stage atTheServer = isInLine ? Stage.DOOR_LINE : Stage.DOOR;
        List<Span> path = new ArrayList<>(PATH_USUALLY);
        OperationTrace way = trace;
        if (way == null) {
            Span.add(path, atTheServer, self, nowNanos - fromNanos);
        } else {
            Span.add(path, Stage.DOOR_RETURN, self, nowNanos - way.answeredNanos());
            way.addBackward(path);
            Span.add(path, atTheServer, self, way.arrivedNanos() - fromNanos);
        }
        return path;
    }

    /// Returns one report for each node that the coordinator sent a request to.
    List<RemoteCallReport> hops() {
        OperationTrace way = trace;
        return way == null ? List.of() : way.hops();
    }

    /// Returns the latencies of the command's earlier operations, or null if there are none.
    @Nullable
    LatencyChain before() {
        return before;
    }

    /// Passes the outcome to the command. The field is cleared first, because the outcome may be large and the
    /// command may keep a reference to this object until it replies.
    void deliver(Outcome reached) {
        outcome = null;
        then.accept(reached);
    }
}
