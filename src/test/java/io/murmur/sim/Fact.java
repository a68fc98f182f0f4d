package io.murmur.sim;

import io.murmur.capacity.Evictable;
import io.murmur.capacity.Usage;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// An observation that a run records in addition to operations and dots. The checkers evaluate these facts.
public sealed interface Fact {

    /// A client sent a write.
    record Sent(History.Operation operation, ClientOperation.Put put) implements Fact {}

    /// A client received a reply that says what its write changed, at a time when all nodes could reach each other.
    record Told(History.Operation operation, ClientOperation.Put put, Outcome.Written outcome) implements Fact {}

    /// One attempt of an operation, sent through one node.
    ///
    /// @param isOwed whether a quorum was reachable during the whole attempt, see [io.murmur.sim.check.Conditions]
    /// @param isCrowded whether the coordinator may have been at its limit of operations in flight
    record Try(History.Operation operation, Outcome outcome, boolean isOwed, boolean isCrowded) implements Fact {}

    /// A request of the [AvailabilityProbe] for which a quorum was reachable.
    ///
    /// @param outcome null if no reply came
    /// @param isNodeDown whether one node was stopped at the time
    record Probe(
            NodeId through,
            ClientOperation request,
            @Nullable Outcome outcome,
            boolean isNodeDown) implements Fact {}

    /// The other nodes that a read of the [NearnessProbe] asked.
    ///
    /// @param needed the number of other nodes that the read must ask
    /// @param askedMicros the round trip time of each request
    /// @param replicaMicros the round trip time to each other replica of the key
    record Asked(NodeId through, int needed, List<Long> askedMicros, List<Long> replicaMicros) implements Fact {
        public Asked {
            askedMicros = List.copyOf(askedMicros);
            replicaMicros = List.copyOf(replicaMicros);
        }
    }

    /// The version of a key that an operation showed to its session. For a read, this is the context that was read.
    /// For a write, it is everything that is known about the written value.
    ///
    /// @param session the number of the session
    /// @param sentNanos the time at which the client sent this attempt
    /// @param nanos the time at which the operation ended
    record Shown(long session, Key key, VersionVector context, long sentNanos, long nanos) implements Fact {}

    /// A node's row of a key became unreadable.
    ///
    /// @param held the context of that row
    /// @param elsewhere the merged contexts of the key on all other disks
    record Corrupted(Key key, VersionVector held, VersionVector elsewhere, long nanos) implements Fact {}

    /// The content of the disks of a key's replicas at the moment when the client received the reply to a write.
    ///
    /// @param writeQuorum the write quorum W of the write
    /// @param known the key's context on each of these disks
    /// @param lost the number of replicas whose disks cannot be checked, because they have lost data
    record Disks(History.Operation write, int writeQuorum, List<VersionVector> known, int lost) implements Fact {
        public Disks {
            known = List.copyOf(known);
        }
    }

    /// A page of keys that a client or the simulator requested.
    ///
    /// @param startNanos the time at which the page was requested
    record Page(ClientOperation.List asked, Outcome.Listed listed, long startNanos) implements Fact {

        /// Returns whether the page covers the hash of the key. The key must belong to the listed partition.
        public boolean reaches(Key key) {
            return Long.compareUnsigned(key.hash(), asked.fromHash()) >= 0
                    && (listed.last() || Long.compareUnsigned(key.hash(), listed.nextHash()) < 0);
        }
    }

    /// All keys of a partition, listed page by page after the faults ended.
    record Scan(int partition, List<Key> keys) implements Fact {
        public Scan {
            keys = List.copyOf(keys);
        }
    }

    /// The number of live keys that a replica of a partition counted after the faults ended.
    record Count(NodeId replica, int partition, long livingKeys) implements Fact {}

    /// A replica's row for a key at the end of the run, after every key was read at all replicas.
    ///
    /// @param bytes the encoded object; null if the replica holds nothing
    record Row(NodeId replica, Key key, @Nullable ByteBuffer bytes) implements Fact {}

    /// A replica's row for a key some time after the faults ended, before any further read.
    ///
    /// @param bytes the encoded object; null if the replica holds nothing
    /// @param known the context of the object
    /// @param isDead whether the object consists only of deletes
    record Held(NodeId replica, Key key, @Nullable ByteBuffer bytes, VersionVector known, boolean isDead)
            implements Fact {}

    /// The dots that a replica of a partition has applied some time after the faults ended, before any further
    /// read.
    ///
    /// @param clock a copy of the replica's partition clock
    /// @param treeFits whether the replica's Merkle tree equals the tree built from its rows
    record Applied(NodeId replica, int partition, PartitionClock clock, boolean treeFits) implements Fact {}

    /// The dots that a replica counted as applied at some moment, and the contexts of its keys at that moment. Both
    /// are durable.
    ///
    /// @param clock a copy of the replica's partition clock
    /// @param contexts the contexts of all keys of the partition that the replica knows
    /// @param nowhere the events whose incarnation has ended and of which no disk holds anything
    record Knew(
            NodeId replica,
            int partition,
            PartitionClock clock,
            SortedMap<Key, VersionVector> contexts,
            List<Dot> nowhere)
            implements Fact {
        public Knew {
            nowhere = List.copyOf(nowhere);
        }
    }

    /// A node's count of live keys at the end of the run, and the number of its rows that are live.
    record OwnCount(NodeId node, int partition, long counted, long rows) implements Fact {}

    /// An operator has declared a node lost. The node may keep running for a while without knowing that.
    record DeclaredLost(NodeId node, long nanos) implements Fact {}

    /// A replica's own counters that it knows to be applied or void at the end of the run, and the last counter
    /// that it assigned.
    record OwnCounters(ActorId self, int partition, IntervalSet known, long last) implements Fact {}

    /// A lane has decided to evict a key.
    ///
    /// @param allowed the keys that may be evicted in the key's namespace
    /// @param examinedDigest the digest of the object when the key was chosen
    /// @param object the object that the delete supersedes
    /// @param mayCreateEvents whether the node's condition allowed it to create events
    /// @param beganNanos the time at which the key was chosen
    record Evicted(
            Key key,
            Evictable allowed,
            long examinedDigest,
            StoredObject object,
            Sibling delete,
            boolean mayCreateEvents,
            long beganNanos)
            implements Fact {}

    /// The size of a node's copy of a partition at the end of the run.
    ///
    /// @param reported null if the node has no report
    /// @param recounted null if the copy is not a complete replica
    record Size(
            NodeId node,
            String namespace,
            int partition,
            @Nullable Usage reported,
            @Nullable Usage recounted) implements Fact {}

    /// A node's count of tombstones at the end of the run, and the number of its rows that are tombstones.
    record Tombstones(NodeId node, long counted, long rows) implements Fact {}

    /// The size of the evicting namespace at the end of the run, and its limit.
    record Total(long bytes, long bytesMax) implements Fact {}
}
