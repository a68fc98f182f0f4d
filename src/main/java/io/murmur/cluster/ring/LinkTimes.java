package io.murmur.cluster.ring;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/// The round trip times of the links between all pairs of nodes, without queueing or processing. Immutable.
///
/// The times are measurements. They steer routing, placement and timeouts, and no safety argument may depend on them.
/// Two nodes may briefly have different times for a link. A time stays known while its nodes are unreachable.
public final class LinkTimes {

    /// No link has been measured.
    public static final LinkTimes NONE = builder().build();

    private static final long UNKNOWN = -1;
    private static final long NANOS_PER_MICRO = 1_000;

    /// The bits of the node ids, in ascending order as signed numbers.
    private final long[] nodes;
    /// A square matrix with a row and a column for each node.
    private final long[] micros;
    /// The greatest time in each row.
    private final long[] longestMicros;

    private LinkTimes(long[] nodes, long[] micros) {
        this.nodes = nodes;
        this.micros = micros;
        this.longestMicros = new long[nodes.length];
        for (int i = 0; i < micros.length; i++) {
            longestMicros[i / nodes.length] = Math.max(longestMicros[i / nodes.length], micros[i]);
        }
    }

    public static Builder builder() {
        return new Builder();
    }

    /// Returns the round trip time between two nodes, which is the same in both directions. Returns 0 if the nodes are
    /// equal or the time is not known.
    public long roundTripMicros(NodeId a, NodeId b) {
        return Math.max(0, find(a, b));
    }

    /// Returns [#roundTripMicros] in nanoseconds.
    public long roundTripNanos(NodeId a, NodeId b) {
        return roundTripMicros(a, b) * NANOS_PER_MICRO;
    }

    /// Returns the longest known round trip time from a node to any other, or 0 if none is known.
    public long longestMicros(NodeId node) {
        int row = Arrays.binarySearch(nodes, node.bits());
        return row < 0 ? 0 : longestMicros[row];
    }

    /// Returns whether the link has been measured. The time from a node to itself is always known.
    public boolean isKnown(NodeId a, NodeId b) {
        return find(a, b) != UNKNOWN;
    }

    private long find(NodeId a, NodeId b) {
        if (a.equals(b)) {
            return 0;
        }
        int row = Arrays.binarySearch(nodes, a.bits());
        int column = Arrays.binarySearch(nodes, b.bits());
        return row < 0 || column < 0 ? UNKNOWN : micros[row * nodes.length + column];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LinkTimes that
                && Arrays.equals(nodes, that.nodes)
                && Arrays.equals(micros, that.micros);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(nodes) + Arrays.hashCode(micros);
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "LinkTimes[", "]");
        for (int row = 0; row < nodes.length; row++) {
            for (int column = row + 1; column < nodes.length; column++) {
                long time = micros[row * nodes.length + column];
                if (time != UNKNOWN) {
                    text.add(new NodeId(nodes[row]) + "-" + new NodeId(nodes[column]) + "=" + time + "us");
                }
            }
        }
        return text.toString();
    }

    /// Collects the times of links.
    public static final class Builder {

        private record Link(NodeId a, NodeId b, long micros) {}

        private final List<Link> links = new ArrayList<>();

        private Builder() {}

        /// Sets the round trip time between two different nodes, for both directions. It replaces an earlier time.
        public Builder put(NodeId a, NodeId b, long roundTripMicros) {
            Invariant.check(!a.equals(b), "a link connects two different nodes");
            Invariant.check(roundTripMicros >= 0, "a round trip time is not negative");
            links.add(new Link(a, b, roundTripMicros));
            return this;
        }

        public LinkTimes build() {
            long[] nodes = links.stream()
                    .flatMapToLong(
                            link -> LongStream.of(link.a().bits(), link.b().bits()))
                    .distinct()
                    .sorted()
                    .toArray();
            long[] micros = new long[nodes.length * nodes.length];
            Arrays.fill(micros, UNKNOWN);
            for (Link link : links) {
                int a = Arrays.binarySearch(nodes, link.a().bits());
                int b = Arrays.binarySearch(nodes, link.b().bits());
                micros[a * nodes.length + b] = link.micros();
                micros[b * nodes.length + a] = link.micros();
            }
            return new LinkTimes(nodes, micros);
        }
    }
}
