package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import java.util.List;

/// Requests about the data of replicas. The receiver keeps no state, so every request can be retried, and the sender
/// can stop at any point.
public sealed interface SyncRequest extends SyncMessage {

    /// The value of `symbols` that requests a plain list of any length instead of a sketch. A node may use it only
    /// in requests to itself.
    int LIST_WHOLE = -1;

    /// Requests the items of a scope. An item is a 64-bit digest of one partition, one Merkle tree segment or one
    /// key.
    ///
    /// @param symbols the size of the requested [io.murmur.leaderless.merkle.Sketch] in symbols, or 0 for a plain
    ///     list of items
    record DescribeHoldings(long correlation, Scope scope, int symbols) implements SyncRequest {}

    /// Requests the clocks of these partitions.
    record ShowClocks(long correlation, List<Integer> partitions) implements SyncRequest {
        public ShowClocks {
            partitions = List.copyOf(partitions);
        }
    }

    /// Requests the bounds of the operation ids that the replicas of these partitions have seen.
    ///
    /// @param partitions the partitions in ascending order
    record ShowOperations(long correlation, List<Integer> partitions) implements SyncRequest {
        public ShowOperations {
            partitions = List.copyOf(partitions);
        }
    }

    /// Requests one page of the events that `known` does not cover.
    ///
    /// @param known the dots that the requester does not need, sorted by partition. The roots are ignored
    /// @param bytesMax the maximum total size of the objects. A single object may exceed it
    record SendMissing(long correlation, List<ReplicaClock> known, int bytesMax) implements SyncRequest {
        public SendMissing {
            known = List.copyOf(known);
        }
    }

    /// Requests the same page as `missing`, but as [SyncReply.DeltasSent], which needs fewer bytes.
    record SendDeltas(SendMissing missing) implements SyncRequest {
        @Override
        public long correlation() {
            return missing.correlation();
        }
    }

    /// Requests one page of the objects that belong to these items of [Scope.Keys].
    ///
    /// @param bytesMax the maximum total size of the objects. A single object may exceed it
    record SendObjects(long correlation, List<Scope.Segment> segments, ItemList items, int bytesMax)
            implements SyncRequest {
        public SendObjects {
            segments = List.copyOf(segments);
        }
    }

    /// Requests a part of the encoding of an object that a reply has left out ([SyncReply.InPieces]).
    record SendPiece(long correlation, LargeObject object, int offset, int bytesMax) implements SyncRequest {}

    /// Requests the keys of these segments, with the digests of their objects according to the index.
    record ListKeys(long correlation, List<Scope.Segment> segments) implements SyncRequest {
        public ListKeys {
            segments = List.copyOf(segments);
        }
    }

    /// Requests one page of the keys that have no visible value, starting at `segment`. A node sends this request
    /// only to itself.
    record ListDead(long correlation, int partition, int segment, long wallMillis) implements SyncRequest {}

    /// Requests the replica's state of a key.
    record ShowKey(long correlation, int partition, Key key) implements SyncRequest {}

    /// Requests the replica's state of these keys, in order, until the reply reaches `bytesMax`.
    ///
    /// @param keys at least one key. The rows of a large collection are adjacent
    /// @param bytesMax the total size of the objects at which the reply ends
    record ShowKeys(long correlation, int partition, List<Key> keys, int bytesMax) implements SyncRequest {
        public ShowKeys {
            keys = List.copyOf(keys);
        }
    }

    /// Requests the replica's object and clock for a key, and how the object reached the replica. `murmur explain`
    /// sends it.
    record ExplainKey(long correlation, int partition, Key key) implements SyncRequest {}

    /// Requests the first rows of a large collection that have an event outside `common`. The reply is a
    /// [SyncReply.KeysListed]. `murmur explain` sends it.
    record ListElements(long correlation, int partition, Key key, PartitionClock common) implements SyncRequest {}

    /// Asks the replica to read and check one page of a partition's rows, starting at `segment`.
    ///
    /// @param bytesMax the maximum total size of the objects. A single segment may exceed it
    record Inspect(long correlation, int partition, int segment, int bytesMax) implements SyncRequest {}
}
