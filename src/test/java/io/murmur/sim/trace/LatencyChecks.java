package io.murmur.sim.trace;

import io.murmur.machine.Now;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.machine.trace.Span;
import io.murmur.sim.History;

/// Checks that the parts of an operation's latency add up to the total, and that no part is negative. This must hold
/// even if messages are lost, late or duplicated, or if replicas report wrong times.
public final class LatencyChecks {

    private static final int CLAIM_BITS = 24;

    private LatencyChecks() {}

    /// Returns the service time that a reply reports. It is derived from `seed`, is up to 17 ms for each part, and
    /// often exceeds the time that really passed.
    public static ServiceTime claimedBy(long seed, Now now) {
        long mixed = (seed ^ now.nanos()) * 0x9E37_79B9_7F4A_7C15L;
        return new ServiceTime(
                now.nanos(), mixed >>> (Long.SIZE - CLAIM_BITS), mixed << CLAIM_BITS >>> (Long.SIZE - CLAIM_BITS));
    }

    /// Checks the trace of an operation that has just received its reply.
    public static void check(OperationTrace trace, History history) {
        LatencyBreakdown latency = new LatencyBreakdown(trace.path(), trace.hops());
        long whole = trace.answeredNanos() - trace.arrivedNanos();
        if (latency.totalNanos() != whole) {
            history.violate("an operation took " + whole + " ns, and its parts " + latency);
        }
        for (Span span : latency.path()) {
            if (span.nanos() < 0) {
                history.violate("a part of an operation took less than nothing: " + latency);
            }
        }
    }
}
