package io.murmur.sim;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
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

/// What a run recorded in addition to operations and dots. The checkers judge it.
public sealed interface Fact {

    /// A client sent a write.
    record Sent(History.Operation operation, ClientOperation.Put put) implements Fact {}

    /// A client was told what its write changed, at a time when all nodes could reach each other.
    record Told(History.Operation operation, ClientOperation.Put put, Outcome.Written outcome) implements Fact {}

    /// One try of an operation, through one node.
    ///
    /// @param isOwed whether a quorum was reachable for it all the time, see [io.murmur.sim.check.Conditions]
    /// @param isCrowded whether its coordinator may have had no free place for it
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

    /// What an operation showed its session of a key: what it read, or all that is known of what it wrote.
    ///
    /// @param session number of the session
    /// @param nanos when the operation ended
    record Shown(long session, Key key, VersionVector context, long nanos) implements Fact {}

    /// What the disks of a key's replicas held at the moment a write was answered.
    ///
    /// @param writeQuorum W of the write
    /// @param known what each of these disks knew of the key
    /// @param lost how many replicas' disks cannot be checked, because they have lost data
    record Disks(History.Operation write, int writeQuorum, List<VersionVector> known, int lost) implements Fact {
        public Disks {
            known = List.copyOf(known);
        }
    }

    /// A page of keys that a client or the simulator asked for.
    ///
    /// @param startNanos when it was asked for
    record Page(ClientOperation.List asked, Outcome.Listed listed, long startNanos) implements Fact {

        /// Whether the page covers the hash of the key, given that the key is of the partition.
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

    /// How many live keys a replica of a partition counted after the faults ended.
    record Count(NodeId replica, int partition, long livingKeys) implements Fact {}

    /// What a replica holds of a key in the end, after every key was read at all replicas.
    ///
    /// @param bytes the encoded object; null if it holds nothing
    record Row(NodeId replica, Key key, @Nullable ByteBuffer bytes) implements Fact {}

    /// What a replica holds of a key some time after the faults ended, before any further read.
    ///
    /// @param bytes the encoded object; null if it holds nothing
    /// @param known the context of the object
    /// @param isDead whether it consists of deletes only
    record Held(NodeId replica, Key key, @Nullable ByteBuffer bytes, VersionVector known, boolean isDead)
            implements Fact {}

    /// Which dots a replica of a partition has applied some time after the faults ended, before any further
    /// read.
    ///
    /// @param clock a copy
    /// @param treeFits whether its Merkle tree equals the one built from its rows
    record Applied(NodeId replica, int partition, PartitionClock clock, boolean treeFits) implements Fact {}

    /// Which dots a replica counted as applied at some moment, and what it knew of the keys then. Both are
    /// durable.
    ///
    /// @param clock a copy
    /// @param contexts of all keys of the partition that it knows
    /// @param nowhere events of incarnations that have ended and of which no disk holds anything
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

    /// How many live keys a node has counted in the end, and how many of its rows are live.
    record OwnCount(NodeId node, int partition, long counted, long rows) implements Fact {}

    /// An operator has given up the data of a node, which may go on for a while without knowing it.
    record DeclaredLost(NodeId node, long nanos) implements Fact {}

    /// Which of its own counters a replica knows to be applied or void in the end, and the last one it
    /// assigned.
    record OwnCounters(ActorId self, int partition, IntervalSet known, long last) implements Fact {}
}
