package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A lane's reply to a [Survey]. It describes the lane's durable clocks or Merkle trees at one moment. An *item* is a
/// 64-bit digest of one partition or one tree segment ([Items]).
public sealed interface SurveyAnswer {

    /// Items of partitions or segments.
    ///
    /// @param applied number of dots applied in these partitions; 0 for segments
    record OfItems(ItemList items, long applied) implements SurveyAnswer {}

    /// Items of the segments of a partition.
    ///
    /// @param fit whether the requested segment matches the table
    record OfInspection(ItemList items, Fit fit) implements SurveyAnswer {}

    /// Whether a segment of a Merkle tree matches the table.
    enum Fit {
        FITS,
        /// The segment does not match the table.
        DIFFERS,
        /// The result is unknown, because the index cannot be read.
        UNREADABLE
    }

    record OfClocks(List<ReplicaClock> clocks) implements SurveyAnswer {
        public OfClocks {
            clocks = List.copyOf(clocks);
        }
    }

    /// The bounds of the operation ids that each replica has seen, by partition.
    record OfOperations(SortedMap<Integer, OperationBounds> bounds) implements SurveyAnswer {}

    /// For each replica, the events that the requester does not know.
    record OfMissing(List<Missing> replicas) implements SurveyAnswer {
        public OfMissing {
            replicas = List.copyOf(replicas);
        }
    }

    /// The live events of one replica that the requester does not know, sorted by dot.
    ///
    /// @param root the root of the replica's Merkle tree
    /// @param looked the dots that were looked up, all of them unknown to the requester. `living` contains the live
    ///     ones
    /// @param coversKnown whether the replica's clock contains all dots that the requester knows
    /// @param isComplete whether `looked` contains all other dots of the replica's clock
    /// @param collections the head and the missing rows of each large collection in `living`, unless they are
    ///     damaged
    record Missing(
            int partition,
            long root,
            List<LiveDot> living,
            PartitionClock looked,
            boolean coversKnown,
            boolean isComplete,
            Map<Key, RowDelta> collections) {

        public Missing(
                int partition,
                long root,
                List<LiveDot> living,
                PartitionClock looked,
                boolean coversKnown,
                boolean isComplete) {
            this(partition, root, living, looked, coversKnown, isComplete, Collections.emptyMap());
        }

        public Missing {
            living = List.copyOf(living);
        }
    }

    /// A live event, which is an event that is still a sibling in the object of `key`.
    record LiveDot(Dot dot, Key key) {}

    /// Combines the answers of two lanes.
    static SurveyAnswer combine(SurveyAnswer left, SurveyAnswer right) {
        if (left instanceof OfItems(var items, var applied)
                && right instanceof OfItems(var rightValues, var rightApplied)) {
            ItemList combined = new ItemList();
            combined.addAll(items);
            combined.addAll(rightValues);
            return new OfItems(combined, applied + rightApplied);
        }
        if (left instanceof OfInspection(var items, var fit)
                && right instanceof OfInspection(var rightValues, var rightFit)) {
            ItemList combined = new ItemList();
            combined.addAll(items);
            combined.addAll(rightValues);
            // A lane that does not own the partition reports FITS, so any other result wins.
            return new OfInspection(combined, fit == Fit.FITS ? rightFit : fit);
        }
        if (left instanceof OfClocks(var clocks) && right instanceof OfClocks(var rightValues)) {
            return new OfClocks(
                    Stream.concat(clocks.stream(), rightValues.stream()).toList());
        }
        if (left instanceof OfOperations(var bounds) && right instanceof OfOperations(var rightValues)) {
            SortedMap<Integer, OperationBounds> combined = new TreeMap<>(bounds);
            combined.putAll(rightValues);
            return new OfOperations(combined);
        }
        if (left instanceof OfMissing(var replicas) && right instanceof OfMissing(var rightValues)) {
            return new OfMissing(Stream.concat(replicas.stream(), rightValues.stream())
                    .sorted(Comparator.comparingInt(Missing::partition))
                    .toList());
        }
        throw new InvariantViolation("only replies to the same survey can be combined");
    }
}
