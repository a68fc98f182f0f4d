package io.murmur.metrics;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import io.murmur.server.redis.group.CommandMeter;
import java.util.List;

/// Records commands on `raft` and `paxos` keys in the same metrics as leaderless operations. A read-only command
/// counts as a `get`, and any other command as a `put`.
public record MeasuredCommands(OperationMetrics metrics, LatencyMetrics latencies) implements CommandMeter {

    @Override
    public void recordStart(int count) {
        metrics.recordStart(count);
    }

    @Override
    public void recordEnd(boolean isRead, Outcome outcome, long nanos, int count) {
        metrics.recordEnd(kindOf(isRead), outcome, nanos, count);
    }

    @Override
    public void recordLatency(boolean isRead, List<Span> path, int count) {
        latencies.record(kindOf(isRead), path, count);
    }

    private static OperationKind kindOf(boolean isRead) {
        return isRead ? OperationKind.GET : OperationKind.PUT;
    }
}
