package io.murmur.leaderless.replica;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.InvariantViolation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of all replicas of a lane. It is mutable and belongs to the lane. Only [#evolve] changes it, except for
/// the set of operations that were looked up, which is not written to the journal. The encoded state is the lane's
/// snapshot (`src/main/java/io/murmur/leaderless/FORMATS.md`, "Lane snapshot").
public final class LaneState {

    private static final int FORMAT_WITHOUT_TREES = 1;
    private static final int FORMAT = 2;
    /// The format that ends with the numbers of keys in databases 1 to 15. It is used only if such keys exist, so
    /// that older versions can read all other snapshots.
    private static final int FORMAT_WITH_DATABASES = 3;

    /// The format that also names the writer of each replica. It is used only if one of them has changed.
    private static final int FORMAT_WITH_WRITERS = 4;

    /// The format that also has the [PurgeFloor] of each replica. It is used only if one of them has a floor.
    private static final int FORMAT_WITH_FLOORS = 5;

    /// The format that also says which replicas have handed off rows. It is used only if one of them has.
    private static final int FORMAT_WITH_HANDOFFS = 6;

    private final ActorId self;
    /// The replicas, indexed by partition. The entries for the partitions of other lanes are null.
    private @Nullable ReplicaState[] replicas = {};
    private final OperationWindow lookedUpOperations;

    /// Creates a lane with empty replicas.
    public LaneState(ActorId self, Collection<Integer> partitions, ReplicaLimits limits) {
        this(self, partitions, limits, new OperationWindow(limits.windowSize()));
    }

    /// Creates a lane with empty replicas, in a process that may already have served lookups of operations.
    ///
    /// @param lookedUpOperations the operations that were looked up since the process started. Neither the journal
    ///     nor the snapshot contains them
    public LaneState(
            ActorId self, Collection<Integer> partitions, ReplicaLimits limits, OperationWindow lookedUpOperations) {
        this.self = self;
        this.lookedUpOperations = lookedUpOperations;
        for (Integer partition : partitions) {
            put(new ReplicaState(partition, self, limits));
        }
    }

    private void put(ReplicaState replica) {
        if (replica.partition() >= replicas.length) {
            replicas = Arrays.copyOf(replicas, 2 * replica.partition() + 1);
        }
        replicas[replica.partition()] = replica;
    }

    void evolve(ReplicaEvent event) {
        ReplicaState replica = replica(event.partition());
        if (replica == null) {
            throw new InvariantViolation("the event's partition does not belong to this lane: " + event);
        }
        replica.evolve(event);
    }

    /// Returns the replica of `partition`, or null if the partition does not belong to this lane.
    public @Nullable ReplicaState replica(int partition) {
        return partition >= 0 && partition < replicas.length ? replicas[partition] : null;
    }

    /// Returns all replicas, sorted by partition.
    public Collection<ReplicaState> replicas() {
        List<ReplicaState> allReplicas = new ArrayList<>();
        for (ReplicaState replica : replicas) {
            if (replica != null) {
                allReplicas.add(replica);
            }
        }
        return allReplicas;
    }

    /// Returns the operations that a coordinator has looked up here to find out whether they were executed. If a
    /// forwarded first attempt of such an operation arrives afterwards, the replica refuses it. Lookups from before
    /// a restart are not needed, because requests that were forwarded to the old process are dropped.
    OperationWindow lookedUpOperations() {
        return lookedUpOperations;
    }

    /// Returns the first writer of the node's incarnation.
    public ActorId self() {
        return self;
    }

    public byte[] toBytes() {
        BytesWriter out = new BytesWriter(256);
        Collection<ReplicaState> allReplicas = replicas();
        int format = lowestFormatFor(allReplicas);
        out.u8(format);
        self.writeTo(out);
        out.varint(allReplicas.size());
        for (ReplicaState replica : allReplicas) {
            replica.writeTo(out);
        }
        if (format >= FORMAT_WITH_DATABASES) {
            allReplicas.forEach(replica -> replica.writeOtherDatabasesTo(out));
        }
        if (format >= FORMAT_WITH_WRITERS) {
            allReplicas.forEach(replica -> replica.writeWriterTo(out));
        }
        if (format >= FORMAT_WITH_FLOORS) {
            allReplicas.forEach(replica -> replica.purgeFloor().writeTo(out));
        }
        if (format >= FORMAT_WITH_HANDOFFS) {
            allReplicas.forEach(replica -> out.u8(replica.hasHandedOff() ? 1 : 0));
        }
        return out.toByteArray();
    }

    private static int lowestFormatFor(Collection<ReplicaState> replicas) {
        if (replicas.stream().anyMatch(ReplicaState::hasHandedOff)) {
            return FORMAT_WITH_HANDOFFS;
        } else if (replicas.stream().anyMatch(replica -> !replica.purgeFloor().isEmpty())) {
            return FORMAT_WITH_FLOORS;
        } else if (replicas.stream().anyMatch(replica -> replica.generation() > 0)) {
            return FORMAT_WITH_WRITERS;
        }
        return replicas.stream().anyMatch(ReplicaState::hasOtherDatabases) ? FORMAT_WITH_DATABASES : FORMAT;
    }

    /// Decodes a snapshot into this state. Replicas that are not in the snapshot stay unchanged.
    ///
    /// @throws MalformedBytes when the bytes are not a snapshot of a lane
    public void restore(byte[] snapshot, ReplicaLimits limits) {
        BytesReader in = new BytesReader(snapshot);
        int format = in.u8();
        if (format < FORMAT_WITHOUT_TREES || format > FORMAT_WITH_HANDOFFS) {
            throw new MalformedBytes("lane snapshots of format " + format + " are not known to this version");
        }
        // The snapshot may have been written under an earlier incarnation of this node.
        ActorId snapshotWriter = ActorId.readFrom(in);
        int count = in.count(in.remaining());
        List<ReplicaState> restored = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            restored.add(ReplicaState.readFrom(in, snapshotWriter, self, limits, format != FORMAT_WITHOUT_TREES));
        }
        if (format >= FORMAT_WITH_DATABASES) {
            restored.forEach(replica -> replica.readOtherDatabasesFrom(in));
        }
        if (format >= FORMAT_WITH_WRITERS) {
            restored.forEach(replica -> replica.readWriterFrom(in, snapshotWriter.equals(self)));
        }
        if (format >= FORMAT_WITH_FLOORS) {
            restored.forEach(replica -> replica.purgeFloor().addAll(PartitionClock.readFrom(in)));
        }
        if (format >= FORMAT_WITH_HANDOFFS) {
            restored.forEach(replica -> replica.readHandoffMarkFrom(in));
        }
        restored.forEach(this::put);
        in.expectEnd();
    }
}
