package io.murmur.server.redis.connection;

import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.RemoteCallReport;
import io.murmur.machine.trace.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The latencies of the operations that one command executed one after another, as an immutable linked list. A linked
/// list makes appending cheap, which matters because most lists are never read.
///
/// @param before the earlier operations; null if this is the first
/// @param operation the leaderless operation; null for a request to a Raft or Paxos group
/// @param pathBackward the spans of this operation, in reverse order
/// @param untilNanos the monotonic time at which the outcome was delivered
record LatencyChain(
        @Nullable LatencyChain before, @Nullable PendingOperation operation, List<Span> pathBackward, long untilNanos) {

    /// Returns the latency breakdown of this operation alone.
    LatencyBreakdown own() {
        return new LatencyBreakdown(pathBackward.reversed(), hops());
    }

    /// Returns the latency breakdown of this operation and all earlier ones.
    LatencyBreakdown whole() {
        List<Span> path = new ArrayList<>();
        List<RemoteCallReport> hops = new ArrayList<>();
        // The list runs from the newest operation to the oldest, so the spans are collected in reverse order.
        for (LatencyChain link = this; link != null; link = link.before()) {
            path.addAll(link.pathBackward());
            hops.addAll(0, link.hops());
        }
        return new LatencyBreakdown(path.reversed(), hops);
    }

    /// Returns one report for each request that the operation sent to another node.
    private List<RemoteCallReport> hops() {
        return operation == null ? List.of() : operation.hops();
    }
}
