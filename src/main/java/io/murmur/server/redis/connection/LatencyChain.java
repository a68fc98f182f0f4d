package io.murmur.server.redis.connection;

import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.RemoteCallReport;
import io.murmur.machine.trace.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The latencies of the operations that one command executed one after another, as an immutable linked list. A linked
/// list makes appending cheap, which matters because most lists are never read.
///
/// @param previous the earlier operations; null if this is the first
/// @param trace the trace of a leaderless operation; null for a request to a Raft or Paxos group
/// @param reversedSpans the spans of this operation, in reverse order
/// @param endNanos the monotonic time at which the outcome was delivered
record LatencyChain(
        @Nullable LatencyChain previous, @Nullable OperationTrace trace, List<Span> reversedSpans, long endNanos) {

    /// Returns the latency breakdown of this operation alone.
    LatencyBreakdown ownBreakdown() {
        return new LatencyBreakdown(reversedSpans.reversed(), hops());
    }

    /// Returns the latency breakdown of this operation and all earlier ones.
    LatencyBreakdown totalBreakdown() {
        List<Span> path = new ArrayList<>();
        List<RemoteCallReport> hops = new ArrayList<>();
        // The list runs from the newest operation to the oldest, so the spans are collected in reverse order.
        for (LatencyChain link = this; link != null; link = link.previous()) {
            path.addAll(link.reversedSpans());
            hops.addAll(0, link.hops());
        }
        return new LatencyBreakdown(path.reversed(), hops);
    }

    /// Returns one report for each request that the operation sent to another node.
    private List<RemoteCallReport> hops() {
        return trace == null ? List.of() : trace.hops();
    }
}
