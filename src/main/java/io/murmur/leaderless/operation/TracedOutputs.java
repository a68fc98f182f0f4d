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

/// Wraps the outputs of a coordinator for latency tracing. It records each request in the
/// [io.murmur.machine.trace.OperationTrace] of its operation, and passes all outputs on unchanged. Each coordinator
/// has its own instance.
public final class TracedOutputs implements Outputs<Outcome> {

    private @Nullable Outputs<Outcome> sink;
    private @Nullable OperationTrace trace;

    /// Sets the receiver of the outputs while the coordinator handles one input.
    public void setSink(Outputs<Outcome> outputs) {
        sink = outputs;
    }

    /// Sets the trace in which the following outputs are recorded. Null means that they belong to no operation.
    public void setTrace(@Nullable OperationTrace newTrace) {
        trace = newTrace;
    }

    private Outputs<Outcome> sink() {
        if (sink == null) {
            throw new InvariantViolation("an output was produced before its receiver was set");
        }
        return sink;
    }

    @Override
    public void send(NodeId receiver, Message message, int waitsMillis) {
        OperationTrace currentTrace = trace;
        // The last argument says whether the receiver is another coordinator, rather than a replica.
        if (currentTrace != null && message instanceof ReplicaRequest request) {
            currentTrace.recordRequest(receiver, request.routing().correlation(), false);
        } else if (currentTrace != null && message instanceof PeerMessage.Forward forward) {
            currentTrace.recordRequest(receiver, forward.correlation(), true);
        }
        sink().send(receiver, message, waitsMillis);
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
