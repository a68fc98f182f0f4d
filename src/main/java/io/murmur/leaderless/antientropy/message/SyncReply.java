package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.Sketch;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replies to a [SyncRequest].
public sealed interface SyncReply extends SyncMessage {

    /// A compact summary of the requested items, from which the requester can decode how its own items differ
    /// ([Sketch]). An item is a 64-bit digest of a partition, a segment or a key.
    record HoldingsSketched(long correlation, Sketch sketch) implements SyncReply {}

    /// A plain list of items, in any order.
    ///
    /// @param applied number of dots applied in the partitions of [Scope.Shared]; 0 for other scopes
    record HoldingsListed(long correlation, ItemList items, long applied) implements SyncReply {}

    /// The clocks and Merkle roots of the requested partitions.
    record ClocksShown(long correlation, List<ReplicaClock> clocks) implements SyncReply {
        public ClocksShown {
            clocks = List.copyOf(clocks);
        }
    }

    /// The bounds of the operation ids that the requested replicas have seen, by ascending partition.
    record OperationsShown(long correlation, List<OperationBounds> bounds) implements SyncReply {
        public OperationsShown {
            bounds = List.copyOf(bounds);
        }
    }

    /// One page of the events that the requester lacks, with their objects, and the dots that the sender looked up.
    /// An event is *live* if no later write has superseded it. If a dot was looked up but is in no object, it never
    /// had an event, or another event in the sender's clock has superseded it.
    ///
    /// @param replicas the results in the order of the request. The last ones are omitted if the page is full
    record MissingSent(long correlation, List<KeyedObject> objects, List<Looked> replicas) implements SyncReply {
        public MissingSent {
            objects = List.copyOf(objects);
            replicas = List.copyOf(replicas);
        }

        public long objectBytes() {
            return objects.stream()
                    .mapToLong(keyed -> keyed.object().encodedBytes())
                    .sum();
        }
    }

    /// A page without Merkle roots, whose objects may lack siblings that the requester knows.
    record DeltasSent(MissingSent page, List<Omission> omissions) implements SyncReply {
        public DeltasSent {
            omissions = List.copyOf(omissions);
        }

        @Override
        public long correlation() {
            return page.correlation();
        }
    }

    /// The siblings that one object of a page lacks.
    ///
    /// @param index the position of the object in the page
    /// @param spans for each writer, the range from its first omitted sibling to its last
    /// @param digest the digest of the whole object
    record Omission(int index, PartitionClock spans, long digest) {}

    /// The dots that were looked up in one replica.
    ///
    /// @param root the root of the replica's Merkle tree
    /// @param dots the dots that this reply covers, excluding those that the requester knew
    /// @param complete whether these are all remaining dots of the replica's clock
    /// @param coversKnown whether the replica's clock contains all dots that the requester knew
    record Looked(int partition, long root, PartitionClock dots, boolean complete, boolean coversKnown) {}

    /// The objects of the requested items.
    ///
    /// @param complete whether the reply contains all requested objects that exist
    record ObjectsSent(long correlation, List<KeyedObject> objects, boolean complete) implements SyncReply {
        public ObjectsSent {
            objects = List.copyOf(objects);
        }
    }

    /// A part of a reply whose last object does not fit into a message. The first part has the `rest`, and the others
    /// each answer a [SyncRequest.SendPiece].
    ///
    /// @param piece the requested part of the object's encoding. It is empty if that version is gone
    /// @param rest the reply with an absent object in place of the large one, or null
    record InPieces(
            long correlation,
            LargeObject object,
            Value piece,
            @Nullable SyncReply rest) implements SyncReply {}

    /// The keys of the requested segments.
    record KeysListed(long correlation, List<ListedKey> keys) implements SyncReply {
        public KeysListed {
            keys = List.copyOf(keys);
        }
    }

    /// The keys that have no visible value, according to the index. This reply is never sent to other nodes.
    ///
    /// @param nextSegment the segment at which to continue, or the number of segments if the partition is finished
    /// @param nextEnd the wall time in milliseconds at which the next key in the listed segments expires, or
    ///     [io.murmur.leaderless.value.Expiry#NEVER]
    record DeadListed(long correlation, int nextSegment, List<ListedKey> keys, long nextEnd) implements SyncReply {
        public DeadListed {
            keys = List.copyOf(keys);
        }
    }

    /// The result of checking a page of rows. Only the first segment of a page can be reported as not matching its
    /// Merkle tree. The segment may just have been written to, so the requester may ask for it again.
    ///
    /// @param nextSegment the segment at which to continue, or the number of segments if the partition is finished
    /// @param rows the number of rows read
    /// @param bytes the total size of their objects
    record Inspected(long correlation, int partition, int nextSegment, int rows, long bytes, List<Flaw> flaws)
            implements SyncReply {
        public Inspected {
            flaws = List.copyOf(flaws);
        }
    }

    /// A replica's state of a key.
    ///
    /// @param object the object, or null if it cannot be read
    /// @param clock the replica's clock at the same moment or slightly earlier
    record KeyShown(long correlation, @Nullable StoredObject object, ReplicaClock clock) implements SyncReply {}

    /// A replica's state of the requested keys, in order, up to the size limit of the request.
    ///
    /// @param objects the objects, in the order of the request
    /// @param heads the head of each collection with rows in `objects`, read after them
    /// @param hasLostRows whether the index lists a requested key whose object is missing
    /// @param clock the replica's clock before the objects were read
    record KeysShown(
            long correlation,
            List<StoredObject> objects,
            List<KeyedObject> heads,
            boolean hasLostRows,
            ReplicaClock clock)
            implements SyncReply {
        public KeysShown {
            objects = List.copyOf(objects);
            heads = List.copyOf(heads);
        }
    }

    /// A [KeyShown] reply, together with how the object reached the replica.
    ///
    /// @param arrival how the object reached the replica, or null if that was not recorded
    record KeyExplained(KeyShown shown, @Nullable Provenance arrival) implements SyncReply {
        @Override
        public long correlation() {
            return shown.correlation();
        }
    }

    /// The receiver has rejected the request.
    record Declined(long correlation, Refusal reason) implements SyncReply {}

    /// A large reply has begun to arrive, so its request should keep waiting. A node sends this only to itself.
    record Arriving(long correlation) implements SyncReply {}
}
