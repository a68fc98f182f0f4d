package io.murmur.metrics;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.Span;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Wraps a [ClientOperations], and records the duration and result of each leaderless operation that passes through.
public final class MeasuredOperations implements ClientOperations {

    private final ClientOperations operations;
    private final OperationMetrics metrics;
    private final LatencyMetrics latencies;
    private final LongSupplier nanoClock;

    /// @param nanoClock provides the monotonic time in nanoseconds
    public MeasuredOperations(
            ClientOperations operations, OperationMetrics metrics, LatencyMetrics latencies, LongSupplier nanoClock) {
        this.latencies = latencies;
        this.operations = operations;
        this.metrics = metrics;
        this.nanoClock = nanoClock;
    }

    @Override
    public void submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver) {
        OperationKind kind = OperationKind.of(operation);
        long startNanos = nanoClock.getAsLong();
        metrics.recordStart();
        operations.submit(operation, timeoutMillis, new OutcomeReceiver() {
            @Override
            public void onOutcome(Outcome outcome, @Nullable OperationTrace trace) {
                metrics.recordEnd(kind, outcome, nanoClock.getAsLong() - startNanos);
                receiver.onOutcome(outcome, trace);
            }

            @Override
            public boolean wantsDetail() {
                return receiver.wantsDetail();
            }
        });
    }

    @Override
    public void recordDelivery(ClientOperation operation, List<Span> path) {
        latencies.record(OperationKind.of(operation), path);
        operations.recordDelivery(operation, path);
    }
}
