package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.Sketch;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replies to a [SyncRequest].
public sealed interface SyncReply extends SyncMessage {

    /// A sketch with as many symbols as requested.
    record HoldingsSketched(long correlation, Sketch sketch) implements SyncReply {}

    /// A plain list of items, in any order.
    ///
    /// @param applied number of dots applied in the partitions of [Scope.Shared]; 0 for other scopes
    record HoldingsListed(long correlation, ItemList items, long applied) implements SyncReply {}

    record ClocksShown(long correlation, List<ReplicaClock> clocks) implements SyncReply {
        public ClocksShown {
            clocks = List.copyOf(clocks);
        }
    }

    /// Live events with their objects, and the dots that were looked up. A dot that was looked up but is not in an
    /// object was superseded by another event of the sender's clock, or is void.
    ///
    /// @param replicas in the order of the request; the last ones are missing if there was no room
    record MissingSent(long correlation, List<KeyedObject> objects, List<Looked> replicas) implements SyncReply {
        public MissingSent {
            objects = List.copyOf(objects);
            replicas = List.copyOf(replicas);
        }
    }

    /// The dots looked up in one replica.
    ///
    /// @param root of its Merkle tree
    /// @param dots the dots that this reply covers, without those that the requester knew
    /// @param complete whether these are all dots of the replica's clock
    /// @param coversKnown whether the replica's clock contains all dots that the requester knew
    record Looked(int partition, long root, PartitionClock dots, boolean complete, boolean coversKnown) {}

    /// The objects of the requested items.
    ///
    /// @param complete whether these are all objects that exist
    record ObjectsSent(long correlation, List<KeyedObject> objects, boolean complete) implements SyncReply {
        public ObjectsSent {
            objects = List.copyOf(objects);
        }
    }

    /// The keys of the requested segments.
    record KeysListed(long correlation, List<ListedKey> keys) implements SyncReply {
        public KeysListed {
            keys = List.copyOf(keys);
        }
    }

    /// Keys without a visible value, according to the index. Never sent to other nodes.
    ///
    /// @param nextSegment where to continue; the number of segments if this was all
    /// @param nextEnd wall milliseconds at which the next of the listed segments' keys expires;
    ///     [io.murmur.leaderless.value.Expiry#NEVER] if none does
    record DeadListed(long correlation, int nextSegment, List<ListedKey> keys, long nextEnd) implements SyncReply {
        public DeadListed {
            keys = List.copyOf(keys);
        }
    }

    /// The result of reading rows. If a segment does not match its Merkle tree, it comes first. It may just have been
    /// written to, so the requester may ask for it again.
    ///
    /// @param nextSegment where to continue; the number of segments if this was all
    /// @param rows number of rows read
    /// @param bytes total size of their objects
    record Inspected(long correlation, int partition, int nextSegment, int rows, long bytes, List<Flaw> flaws)
            implements SyncReply {
        public Inspected {
            flaws = List.copyOf(flaws);
        }
    }

    /// What a replica knows of a key.
    ///
    /// @param object null if it cannot be read
    /// @param clock of the replica, at the same moment or slightly before
    record KeyShown(long correlation, @Nullable StoredObject object, ReplicaClock clock) implements SyncReply {}

    /// The same, and how the object came to the replica.
    ///
    /// @param arrival null if not recorded
    record KeyExplained(KeyShown shown, @Nullable Provenance arrival) implements SyncReply {
        @Override
        public long correlation() {
            return shown.correlation();
        }
    }

    /// The request cannot be answered.
    record Declined(long correlation, Refusal reason) implements SyncReply {}
}
