package io.murmur.machine.trace;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The breakdown of the latency of an operation, or of several consecutive operations. Immutable.
///
/// @param path the critical path: consecutive spans without gaps, whose sum is the total time
/// @param hops a report for each request to a node, whether or not it is on the critical path
public record LatencyBreakdown(List<Span> path, List<RemoteCallReport> hops) {

    public LatencyBreakdown {
        path = List.copyOf(path);
        hops = List.copyOf(hops);
    }

    /// Returns the time spent on `kind`, in nanoseconds.
    public long nanosOf(TimeKind kind) {
        long nanos = 0;
        for (Span span : path) {
            nanos += span.stage().timeKind() == kind ? span.nanos() : 0;
        }
        return nanos;
    }

    /// Returns the longest span, unless the path is empty.
    public Optional<Span> longest() {
        return path.stream().max(Comparator.comparingLong(Span::nanos));
    }

    /// Returns the total time in nanoseconds.
    public long totalNanos() {
        long nanos = 0;
        for (Span span : path) {
            nanos += span.nanos();
        }
        return nanos;
    }
}
