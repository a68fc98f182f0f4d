package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.OperationTrace;
import org.jspecify.annotations.Nullable;

/// Passes outputs on, and records each message to another node in the [io.murmur.machine.trace.OperationTrace] of its
/// operation. Belongs to one coordinator.
public final class TracedOutputs implements Outputs<Outcome> {

    private @Nullable Outputs<Outcome> sink;
    private @Nullable OperationTrace trace;

    /// Sets the receiver of all outputs for one step.
    public void to(Outputs<Outcome> outputs) {
        sink = outputs;
    }

    /// Sets the trace for the following outputs; null if they belong to no operation.
    public void note(@Nullable OperationTrace next) {
        trace = next;
    }

    private Outputs<Outcome> sink() {
        if (sink == null) {
            throw new InvariantViolation("outputs outside of a step");
        }
        return sink;
    }

    @Override
    public void send(NodeId to, Message message, int waitsMillis) {
        OperationTrace noted = trace;
        if (noted != null && message instanceof ReplicaRequest request) {
            noted.ask(to, request.routing().correlation(), false);
        } else if (noted != null && message instanceof PeerMessage.Forward forward) {
            noted.ask(to, forward.correlation(), true);
        }
        sink().send(to, message, waitsMillis);
    }

    @Override
    public void answer(long correlation, Outcome answer) {
        sink().answer(correlation, answer);
    }

    @Override
    public void publish(Message event) {
        sink().publish(event);
    }
}
