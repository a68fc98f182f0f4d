package io.murmur.metrics;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import io.murmur.server.redis.group.CommandMeter;
import java.util.List;

/// Measures commands on keys of `raft` namespaces like operations on others: those that only read as `get`, all
/// others as `put`.
public record MeasuredCommands(OperationMetrics metrics, LatencyMetrics delays) implements CommandMeter {

    @Override
    public void begun() {
        metrics.begin();
    }

    @Override
    public void ended(boolean isRead, Outcome outcome, long nanos) {
        metrics.end(kindOf(isRead), outcome, nanos);
    }

    @Override
    public void spent(boolean isRead, List<Span> path) {
        delays.record(kindOf(isRead), path);
    }

    private static OperationKind kindOf(boolean isRead) {
        return isRead ? OperationKind.GET : OperationKind.PUT;
    }
}
