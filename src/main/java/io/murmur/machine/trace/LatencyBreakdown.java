package io.murmur.machine.trace;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where the time of an operation went, or of several consecutive ones. Immutable.
///
/// @param path the critical path: consecutive spans without gaps, whose sum is the total time
/// @param hops a report for each request to a node, on the critical path or not
public record LatencyBreakdown(List<Span> path, List<RemoteCallReport> hops) {

    public LatencyBreakdown {
        path = List.copyOf(path);
        hops = List.copyOf(hops);
    }

    /// The time spent on `part`, in nanoseconds.
    public long nanosOf(TimeKind part) {
        long nanos = 0;
        for (Span span : path) {
            nanos += span.stage().part() == part ? span.nanos() : 0;
        }
        return nanos;
    }

    /// The longest span; empty if the path is.
    public Optional<Span> longest() {
        return path.stream().max(Comparator.comparingLong(Span::nanos));
    }

    /// The total time in nanoseconds.
    public long totalNanos() {
        long nanos = 0;
        for (Span span : path) {
            nanos += span.nanos();
        }
        return nanos;
    }
}
