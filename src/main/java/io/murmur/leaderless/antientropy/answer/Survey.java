package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.ReplicaClock;
import java.util.List;

/// A question to the lanes, needed to answer a [io.murmur.leaderless.antientropy.message.SyncRequest]. Only lanes know
/// clocks and Merkle trees, and the two must belong to the same moment.
public sealed interface Survey {

    /// The partitions in question. Each lane answers for those it has.
    List<Integer> partitions();

    /// Clock and root of each partition, as items.
    record OfPartitions(List<Integer> partitions) implements Survey {
        public OfPartitions {
            partitions = List.copyOf(partitions);
        }
    }

    /// The segments of each partition, as items.
    record OfSegments(List<Integer> partitions) implements Survey {
        public OfSegments {
            partitions = List.copyOf(partitions);
        }
    }

    /// The clock of each partition.
    record OfClocks(List<Integer> partitions) implements Survey {
        public OfClocks {
            partitions = List.copyOf(partitions);
        }
    }

    /// The segments of one partition as items, and whether one of them matches the table.
    record OfInspection(int partition, int segment) implements Survey {
        @Override
        public List<Integer> partitions() {
            return List.of(partition);
        }
    }

    /// Live events that are not among the `known` ones; at most `dotsMax`.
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
