package io.murmur.leaderless.antientropy.message;

import io.murmur.machine.NodeId;
import java.util.List;

/// The part of their Merkle trees that two nodes compare in one request. A comparison narrows down in three levels:
/// first all shared partitions, then the segments (ranges of key hashes) of the partitions that differ, and then the
/// keys of the segments that differ.
public sealed interface Scope {

    /// Clock and root of each partition that the receiver shares with `peer`.
    record Shared(NodeId peer) implements Scope {}

    /// The segments of these partitions.
    record Segments(List<Integer> partitions) implements Scope {
        public Segments {
            partitions = List.copyOf(partitions);
        }
    }

    /// The keys of these segments.
    record Keys(List<Segment> segments) implements Scope {
        public Keys {
            segments = List.copyOf(segments);
        }
    }

    /// A segment of the Merkle tree of a partition.
    record Segment(int partition, int segment) {}
}
