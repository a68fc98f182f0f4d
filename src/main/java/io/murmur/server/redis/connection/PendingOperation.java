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

/// One operation of a command, from its submission to the delivery of its outcome.
final class PendingOperation implements OutcomeReceiver, KeyOrder.Member {

    private static final int PATH_USUALLY = 16;

    private final PendingCommand command;
    private final ClientOperation operation;
    private final Consumer<Outcome> then;
    private final Completions completions;
    /// When the command was received or its previous operation was done; the previous operations are in `before`.
    private final long fromNanos;
    private final @Nullable LatencyChain before;
    private boolean isInLine = true;
    /// Written by the thread that completes the operation, before it adds this object to [Completions].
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

    /// The operation started at once, without waiting in line.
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

    /// Takes the outcome. Called on any thread.
    @Override
    public void answered(Outcome reached, @Nullable OperationTrace way) {
        if (operation instanceof ClientOperation.Put put && reached instanceof Outcome.Written written) {
            // Here and not on the event loop, which drops the outcomes of a client that has left.
            command.announce(put, written);
        }
        outcome = completions.admitted(reached);
        trace = way;
        completions.add(this);
    }

    /// The outcome, after this object was taken from [Completions].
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

    /// The spans of this operation until now, the last one first: in the server, at the coordinator and the replicas,
    /// and in the server again.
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

    /// One report for each node that was asked.
    List<RemoteCallReport> hops() {
        OperationTrace way = trace;
        return way == null ? List.of() : way.hops();
    }

    /// The operations of the same command before this one.
    @Nullable
    LatencyChain before() {
        return before;
    }

    /// Passes the outcome to the command. This object forgets it first: the command may keep a reference to this
    /// object until it is answered, and the outcome may be large.
    void deliver(Outcome reached) {
        outcome = null;
        then.accept(reached);
    }
}
