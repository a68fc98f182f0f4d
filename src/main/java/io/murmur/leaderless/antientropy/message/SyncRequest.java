package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.merkle.ItemList;
import io.murmur.machine.Key;
import java.util.List;

/// Requests about what replicas hold. The receiver keeps no state, so every request may be repeated, and a dialogue
/// may end at any point.
public sealed interface SyncRequest extends SyncMessage {

    /// Requests a plain list of any length instead of a sketch. Only for requests to the own node.
    int LIST_WHOLE = -1;

    /// Describe the items of a scope.
    ///
    /// @param symbols number of symbols of the sketch; 0 for a plain list of items
    record DescribeHoldings(long correlation, Scope scope, int symbols) implements SyncRequest {}

    /// Send the clocks of these partitions.
    record ShowClocks(long correlation, List<Integer> partitions) implements SyncRequest {
        public ShowClocks {
            partitions = List.copyOf(partitions);
        }
    }

    /// Send the events beyond the known ones, as many as fit.
    ///
    /// @param known the dots that the requester does not need, sorted by partition; roots are ignored
    /// @param bytesMax maximum total size of objects, which a single one may exceed
    record SendMissing(long correlation, List<ReplicaClock> known, int bytesMax) implements SyncRequest {
        public SendMissing {
            known = List.copyOf(known);
        }
    }

    /// Send the objects of these items of [Scope.Keys], as many as fit.
    ///
    /// @param bytesMax maximum total size of objects, which a single one may exceed
    record SendObjects(long correlation, List<Scope.Segment> segments, ItemList items, int bytesMax)
            implements SyncRequest {
        public SendObjects {
            segments = List.copyOf(segments);
        }
    }

    /// List the keys of these segments, with the digests of their objects according to the index.
    record ListKeys(long correlation, List<Scope.Segment> segments) implements SyncRequest {
        public ListKeys {
            segments = List.copyOf(segments);
        }
    }

    /// List the keys of a partition without a visible value, starting with a segment, as many as fit. Only for
    /// requests to the own node.
    record ListDead(long correlation, int partition, int segment, long wallMillis) implements SyncRequest {}

    /// Send what your replica knows of a key.
    record ShowKey(long correlation, int partition, Key key) implements SyncRequest {}

    /// As [ShowKey], and also how the object came to your replica.
    record ExplainKey(long correlation, int partition, Key key) implements SyncRequest {}

    /// Read and check the rows of a partition, starting with a segment, as many as fit.
    ///
    /// @param bytesMax maximum total size of objects, which a single segment may exceed
    record Inspect(long correlation, int partition, int segment, int bytesMax) implements SyncRequest {}
}
