package io.murmur.leaderless.replica;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.SlotHash;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;

/// The metadata that a node keeps in memory for its replica of one partition. It contains no values.
///
/// The state is mutable and belongs to its lane. [#evolve] changes it, both for new events and when the journal is
/// replayed. The only other change of a running replica's state is that `replaceTree` installs a rebuilt Merkle
/// tree.
public final class ReplicaState {

    private final int partition;
    private final ActorId firstWriter;
    private final PartitionClock clock;
    private final OperationWindow operations;
    private final PartitionClock purgeFloor = new PartitionClock();
    private ActorId self;
    private DroppedKeys droppedKeys = new DroppedKeys();

    private boolean isPartlyDropped;
    private boolean hasHandedOff;
    private MerkleTree tree = new MerkleTree();
    private boolean treeIsComplete = true;
    private long clockDigest;
    private boolean clockDigestIsValid;
    private boolean hasBegun;
    private long journaledIncarnation;
    private long lastCounter;
    private long leaseCeiling;
    private long hybridTime;
    private final long[] liveKeyCounts = new long[Key.DATABASES];
    private long purgeEpoch;

    /// Creates the state of an empty replica.
    public ReplicaState(int partition, ActorId self, ReplicaLimits limits) {
        this(partition, self, new PartitionClock(), new OperationWindow(limits.windowSize()));
    }

    private ReplicaState(int partition, ActorId self, PartitionClock clock, OperationWindow operations) {
        this.partition = partition;
        this.firstWriter = self;
        this.self = self;
        this.clock = clock;
        this.operations = operations;
    }

    /// Applies an event.
    void evolve(ReplicaEvent event) {
        clockDigestIsValid = false;
        switch (event) {
            case ReplicaEvent.IncarnationBegun(_, var incarnation, var forgottenUpTo) -> {
                beginIncarnation(incarnation);
                operations.forgetUpTo(forgottenUpTo);
            }
            case ReplicaEvent.WriterRenewed(_, var writer) -> renewWriter(writer);
            case ReplicaEvent.LeaseExtended(_, var ceiling) -> leaseCeiling = Math.max(leaseCeiling, ceiling);
            case ReplicaEvent.GapVoided(_, var actor, var from, var to) -> {
                clock.addRange(actor, from, to);
                advanceLastCounter(actor, to);
            }
            case ReplicaEvent.TreeCorrected(_, var segment, var correction) -> tree.correct(segment, correction);
            case ReplicaEvent.Voted _ -> {}
            case ReplicaEvent.HandoffMarked marked -> hasHandedOff = marked.hasHandedOff();
            case ReplicaEvent.ClockCleared _ -> {
                clock.clear();
                hasHandedOff = false;
            }
            case ReplicaEvent.EventsLost(_, var forgottenUpTo) -> operations.forgetAll(forgottenUpTo);
            case ReplicaEvent.OperationsInherited(_, var bounds) -> operations.inherit(bounds);
            case ReplicaEvent.FloorRaised(_, var events) -> purgeFloor.addAll(events);
            case ReplicaEvent.Purged(_, var keyHash, var digest, var time, var count) -> {
                count(count);
                tree.change(keyHash, digest, 0);
                hybridTime = Math.max(hybridTime, time);
                purgeEpoch++;
                droppedKeys.add(keyHash, lastCounter);
                isPartlyDropped = true;
            }
            case ReplicaEvent.ObjectChanged changed -> evolveChanged(changed);
        }
        isPartlyDropped = isPartlyDropped && tree.root() != 0;
    }

    private void beginIncarnation(long incarnation) {
        hasBegun = true;
        journaledIncarnation = incarnation;
        clock.removeOtherIncarnationsOf(new ActorId(self.node(), incarnation));
        // A replayed event may belong to an earlier incarnation, whose counters do not apply.
        if (incarnation == firstWriter.incarnation()) {
            lastCounter = clock.appliedOf(self).max();
            leaseCeiling = lastCounter;
        }
    }

    private void renewWriter(ActorId writer) {
        // A replayed event may belong to an earlier incarnation.
        if (writer.hasSameIncarnationAs(firstWriter)) {
            self = writer;
            lastCounter = 0;
            leaseCeiling = 0;
            droppedKeys = new DroppedKeys();
        }
    }

    /// Returns whether the journal has recorded that this replica writes under its current incarnation.
    boolean hasBegun() {
        return hasBegun && journaledIncarnation == firstWriter.incarnation();
    }

    private void evolveChanged(ReplicaEvent.ObjectChanged changed) {
        clock.addAll(changed.applied());
        for (int i = 0; i < changed.applied().size(); i++) {
            Dot dot = changed.applied().get(i);
            advanceLastCounter(dot.actor(), dot.counter());
        }
        for (int i = 0; i < changed.operations().size(); i++) {
            operations.add(changed.operations().get(i));
        }
        hybridTime = Math.max(hybridTime, changed.hybridTime());
        count(changed.count());
        DigestChange digest = changed.digest();
        if (digest.isBeforeKnown()) {
            tree.change(changed.keyHash(), digest.before(), digest.after());
        } else {
            // An older version wrote this event without the old digest, so the tree must be rebuilt.
            treeIsComplete = false;
        }
    }

    private void count(CountChange change) {
        liveKeyCounts[change.database()] += change.delta();
    }

    private void advanceLastCounter(ActorId actor, long counter) {
        if (actor.equals(self)) {
            lastCounter = Math.max(lastCounter, counter);
        }
    }

    public int partition() {
        return partition;
    }

    /// Returns the writer id under which this replica creates events.
    public ActorId self() {
        return self;
    }

    /// Returns how often this replica has changed its writer in the node's current incarnation.
    public int generation() {
        return firstWriter.generationOf(self);
    }

    /// Returns the writer id of the next generation.
    ActorId nextWriter() {
        return firstWriter.inGeneration(generation() + 1);
    }

    /// Returns whether `dot` belongs to the node's current incarnation, but this replica has not created it.
    boolean isUnknownOwnEvent(Dot dot) {
        ActorId writer = dot.actor();
        return writer.hasSameIncarnationAs(self)
                && dot.counter()
                        > (writer.equals(self)
                                ? lastCounter
                                : clock.appliedOf(writer).max());
    }

    /// Returns whether keys may have been dropped since the replica was last empty.
    boolean isPartlyDropped() {
        return isPartlyDropped;
    }

    /// Returns whether the clock may cover events whose rows this node has handed off, and has not fetched again.
    boolean hasHandedOff() {
        return hasHandedOff;
    }

    /// Returns the clock of the events that this replica has applied. The caller must not modify it.
    public PartitionClock clock() {
        return clock;
    }

    /// Returns a hash of the clock. Equal clocks have equal hashes.
    public long clockDigest() {
        if (!clockDigestIsValid) {
            clockDigest = clock.digest();
            clockDigestIsValid = true;
        }
        return clockDigest;
    }

    /// Returns the Merkle tree over all objects of this replica. The caller must not modify it.
    public MerkleTree tree() {
        return tree;
    }

    /// Returns whether the tree covers all objects. It does not if a version of Murmur without Merkle trees wrote
    /// some of them.
    public boolean isTreeComplete() {
        return treeIsComplete;
    }

    /// Replaces the tree with one that was built from the current rows.
    public void replaceTree(MerkleTree rebuiltTree) {
        tree = rebuiltTree;
        treeIsComplete = true;
    }

    DroppedKeys droppedKeys() {
        return droppedKeys;
    }

    /// Returns bounds for the operation ids that this replica, or one that it has replaced, may have seen.
    public OperationBounds operationBounds() {
        return operations.bounds();
    }

    OperationWindow operations() {
        return operations;
    }

    /// Returns the last event counter that this replica has used or skipped.
    public long lastCounter() {
        return lastCounter;
    }

    /// Returns the highest event counter that this replica has reserved and may use.
    public long leaseCeiling() {
        return leaseCeiling;
    }

    /// Returns the greatest hybrid timestamp that this replica has created or adopted.
    public long hybridTime() {
        return hybridTime;
    }

    /// Returns the number of keys with a visible value in each database.
    public KeyCounts liveKeyCounts() {
        return KeyCounts.of(liveKeyCounts);
    }

    /// Returns the *purge epoch*, a counter that increases with each purged key.
    public long purgeEpoch() {
        return purgeEpoch;
    }

    /// Returns the events below the [PurgeFloor]. Only the restore of a snapshot may modify them.
    PartitionClock purgeFloor() {
        return purgeFloor;
    }

    /// Returns the counters that this replica may have used before a crash, but that are not in its journal.
    IntervalSet skippedByCrash() {
        return leaseCeiling > lastCounter ? IntervalSet.EMPTY.with(lastCounter + 1, leaseCeiling) : IntervalSet.EMPTY;
    }

    void writeTo(BytesWriter out) {
        out.varint(partition).varint(lastCounter).varint(leaseCeiling);
        out.i64(hybridTime).varint(liveKeyCounts[0]).varint(purgeEpoch);
        clock.writeTo(out);
        operations.writeTo(out);
        out.u8(hasBegun ? 1 : 0).i64(journaledIncarnation);
        out.u8(treeIsComplete ? 1 : 0);
        if (treeIsComplete) {
            tree.writeTo(out);
        }
    }

    /// Returns whether the replica has keys in a database other than 0.
    boolean hasOtherDatabases() {
        return liveKeyCounts().byDatabase().size() > 1;
    }

    void writeOtherDatabasesTo(BytesWriter out) {
        for (int database = 1; database < liveKeyCounts.length; database++) {
            out.varint(liveKeyCounts[database]);
        }
    }

    void readOtherDatabasesFrom(BytesReader in) {
        for (int database = 1; database < liveKeyCounts.length; database++) {
            liveKeyCounts[database] = in.varint();
        }
    }

    void readHandoffMarkFrom(BytesReader in) {
        hasHandedOff = readFlag(in);
    }

    void writeWriterTo(BytesWriter out) {
        out.varint(generation()).varint(droppedKeys.lastCounter());
    }

    /// @param isCurrent whether the snapshot belongs to the node's current incarnation
    void readWriterFrom(BytesReader in, boolean isCurrent) {
        int generation = in.count(FallbackWriters.PER_PARTITION_MAX);
        long droppedAt = in.varint();
        if (isCurrent) {
            self = firstWriter.inGeneration(generation);
            droppedKeys = new DroppedKeys();
            droppedKeys.addAll(droppedAt);
        }
    }

    /// Decodes the state of a replica that writes as `self` from now on. If `self` is a new incarnation, the event
    /// counters start again.
    ///
    /// @param withTree whether the format contains the Merkle tree and the incarnation
    static ReplicaState readFrom(
            BytesReader in, ActorId snapshotWriter, ActorId self, ReplicaLimits limits, boolean withTree) {
        int partition = in.count(SlotHash.SLOTS - 1);
        long lastCounter = in.varint();
        long leaseCeiling = in.varint();
        long hybridTime = in.i64();
        long liveKeyCounts = in.varint();
        long purgeEpoch = in.varint();
        ReplicaState state = new ReplicaState(
                partition, self, PartitionClock.readFrom(in), OperationWindow.readFrom(in, limits.windowSize()));
        if (snapshotWriter.equals(self)) {
            state.lastCounter = lastCounter;
            state.leaseCeiling = leaseCeiling;
        }
        state.hasBegun = withTree && readFlag(in);
        state.journaledIncarnation = withTree ? in.i64() : 0;
        state.treeIsComplete = withTree && readFlag(in);
        if (state.treeIsComplete) {
            state.tree = MerkleTree.readFrom(in);
        }
        state.hybridTime = hybridTime;
        state.liveKeyCounts[0] = liveKeyCounts;
        state.purgeEpoch = purgeEpoch;
        state.droppedKeys.addAll(purgeEpoch == 0 ? 0 : state.lastCounter);
        state.isPartlyDropped = purgeEpoch > 0 && state.tree.root() != 0;
        return state;
    }

    private static boolean readFlag(BytesReader in) {
        int flag = in.u8();
        if (flag > 1) {
            throw new MalformedBytes("a flag in the state of a replica is " + flag + ", but must be 0 or 1");
        }
        return flag == 1;
    }
}
