package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.ReplicaClock;
import java.util.List;

/// A query to the lanes, whose result is needed to reply to a [io.murmur.leaderless.antientropy.message.SyncRequest].
/// Only the lanes have the clocks and Merkle trees, and both must be read at the same moment.
public sealed interface Survey {

    /// Returns the partitions that the query is about. Each lane answers for the partitions that it owns.
    List<Integer> partitions();

    /// Asks for the clock and Merkle root of each partition, as [Items].
    record OfPartitions(List<Integer> partitions) implements Survey {
        public OfPartitions {
            partitions = List.copyOf(partitions);
        }
    }

    /// Asks for the segments of each partition, as [Items].
    record OfSegments(List<Integer> partitions) implements Survey {
        public OfSegments {
            partitions = List.copyOf(partitions);
        }
    }

    /// Asks for the clock of each partition.
    record OfClocks(List<Integer> partitions) implements Survey {
        public OfClocks {
            partitions = List.copyOf(partitions);
        }
    }

    /// Asks for the bounds of the operation ids that each replica has seen.
    record OfOperations(List<Integer> partitions) implements Survey {
        public OfOperations {
            partitions = List.copyOf(partitions);
        }
    }

    /// Asks for the segments of one partition as [Items], and whether `segment` matches the table.
    record OfInspection(int partition, int segment) implements Survey {
        @Override
        public List<Integer> partitions() {
            return List.of(partition);
        }
    }

    /// Asks for at most `dotsMax` live events that the `known` clocks do not cover.
    record OfMissing(List<ReplicaClock> known, int dotsMax) implements Survey {
        public OfMissing {
            known = List.copyOf(known);
        }

        @Override
        public List<Integer> partitions() {
            return known.stream().map(ReplicaClock::partition).toList();
        }
    }
}
