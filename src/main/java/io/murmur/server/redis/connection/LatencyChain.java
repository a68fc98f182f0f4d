package io.murmur.server.redis.connection;

import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.RemoteCallReport;
import io.murmur.machine.trace.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Latencies of the operations that one command carried out one after the other, as a linked list. Immutable.
/// Appending is cheap, since most lists are never read.
///
/// @param before the operations before this one; null if it was the first
/// @param operation null for a way to a leader
/// @param pathBackward spans of this operation, the last one first
/// @param untilNanos when its outcome was delivered, in monotonic time
record LatencyChain(
        @Nullable LatencyChain before, @Nullable PendingOperation operation, List<Span> pathBackward, long untilNanos) {

    /// The latency breakdown of this operation.
    LatencyBreakdown own() {
        return new LatencyBreakdown(pathBackward.reversed(), hops());
    }

    /// The latency breakdown of all operations together.
    LatencyBreakdown whole() {
        List<Span> path = new ArrayList<>();
        List<RemoteCallReport> hops = new ArrayList<>();
        for (LatencyChain link = this; link != null; link = link.before()) {
            path.addAll(link.pathBackward());
            hops.addAll(0, link.hops());
        }
        return new LatencyBreakdown(path.reversed(), hops);
    }

    private List<RemoteCallReport> hops() {
        return operation == null ? List.of() : operation.hops();
    }
}
