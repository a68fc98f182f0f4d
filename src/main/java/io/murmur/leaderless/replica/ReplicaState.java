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
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;

/// The metadata that a node keeps in memory for one replica of a partition. It contains no values.
///
/// Mutable, owned by its lane. Only [#evolve] changes it, both for new events and in the replay of the journal.
public final class ReplicaState {

    private final int partition;
    private final ActorId self;
    private final PartitionClock clock;
    private final OperationWindow operations;
    private MerkleTree tree = new MerkleTree();
    private boolean treeIsWhole = true;
    private long clockDigest;
    private boolean clockDigestIsFresh;
    private boolean hasBegun;
    private long begunAs;
    private long lastCounter;
    private long leaseCeiling;
    private long hybridTime;
    private final long[] livingKeys = new long[Key.DATABASES];
    private long purgeEpoch;

    /// The state of an empty replica.
    public ReplicaState(int partition, ActorId self, ReplicaLimits limits) {
        this(partition, self, new PartitionClock(), new OperationWindow(limits.windowSize()));
    }

    private ReplicaState(int partition, ActorId self, PartitionClock clock, OperationWindow operations) {
        this.partition = partition;
        this.self = self;
        this.clock = clock;
        this.operations = operations;
    }

    /// Applies an event.
    void evolve(ReplicaEvent event) {
        clockDigestIsFresh = false;
        switch (event) {
            case ReplicaEvent.IncarnationBegun(_, var incarnation, var forgottenUpTo) -> {
                begin(incarnation);
                operations.forgetUpTo(forgottenUpTo);
            }
            case ReplicaEvent.LeaseExtended(_, var ceiling) -> leaseCeiling = Math.max(leaseCeiling, ceiling);
            case ReplicaEvent.GapVoided(_, var actor, var from, var to) -> {
                clock.addRange(actor, from, to);
                passed(actor, to);
            }
            case ReplicaEvent.TreeCorrected(_, var segment, var correction) -> tree.correct(segment, correction);
            case ReplicaEvent.Voted _ -> {}
            case ReplicaEvent.ClockCleared _ -> clock.clear();
            case ReplicaEvent.EventsLost(_, var forgottenUpTo) -> operations.forgetAll(forgottenUpTo);
            case ReplicaEvent.Purged(_, var keyHash, var digest, var time, var count) -> {
                count(count);
                tree.change(keyHash, digest, 0);
                hybridTime = Math.max(hybridTime, time);
                purgeEpoch++;
            }
            case ReplicaEvent.ObjectChanged changed -> evolveChanged(changed);
        }
    }

    private void begin(long incarnation) {
        hasBegun = true;
        begunAs = incarnation;
        clock.forgetOthersOf(new ActorId(self.node(), incarnation));
        if (incarnation == self.incarnation()) {
            lastCounter = clock.appliedOf(self).max();
            leaseCeiling = lastCounter;
        }
    }

    /// Whether the journal says that this replica writes under its current incarnation.
    boolean hasBegun() {
        return hasBegun && begunAs == self.incarnation();
    }

    private void evolveChanged(ReplicaEvent.ObjectChanged changed) {
        for (Dot dot : changed.applied()) {
            clock.add(dot);
            passed(dot.actor(), dot.counter());
        }
        for (OperationId operation : changed.operations()) {
            operations.add(operation);
        }
        hybridTime = Math.max(hybridTime, changed.hybridTime());
        count(changed.count());
        DigestChange digest = changed.digest();
        if (digest.isBeforeKnown()) {
            tree.change(changed.keyHash(), digest.before(), digest.after());
        } else {
            treeIsWhole = false;
        }
    }

    private void count(CountChange change) {
        livingKeys[change.database()] += change.delta();
    }

    private void passed(ActorId actor, long counter) {
        if (actor.equals(self)) {
            lastCounter = Math.max(lastCounter, counter);
        }
    }

    public int partition() {
        return partition;
    }

    /// The actor under whose name this replica creates events.
    public ActorId self() {
        return self;
    }

    /// The events that are applied here. The caller must not change it.
    public PartitionClock clock() {
        return clock;
    }

    /// Equal for equal clocks.
    public long clockDigest() {
        if (!clockDigestIsFresh) {
            clockDigest = clock.digest();
            clockDigestIsFresh = true;
        }
        return clockDigest;
    }

    /// The Merkle tree over all objects here. The caller must not change it.
    public MerkleTree tree() {
        return tree;
    }

    /// Whether the tree covers all objects. It does not if some were written by a version without trees.
    public boolean isTreeWhole() {
        return treeIsWhole;
    }

    /// Replaces the tree with one that was built from the current rows.
    public void replaceTree(MerkleTree whole) {
        tree = whole;
        treeIsWhole = true;
    }

    OperationWindow operations() {
        return operations;
    }

    /// The last counter that this replica used or skipped.
    public long lastCounter() {
        return lastCounter;
    }

    /// The last counter that this replica may use.
    public long leaseCeiling() {
        return leaseCeiling;
    }

    /// The greatest hybrid time that was created or adopted here.
    public long hybridTime() {
        return hybridTime;
    }

    /// Number of keys with a visible value, by database.
    public KeyCounts livingKeys() {
        return KeyCounts.of(livingKeys);
    }

    /// Rises with each purged key.
    public long purgeEpoch() {
        return purgeEpoch;
    }

    /// Counters of this replica that may have been used before a crash but are not in its journal.
    IntervalSet skippedByCrash() {
        return leaseCeiling > lastCounter ? IntervalSet.EMPTY.with(lastCounter + 1, leaseCeiling) : IntervalSet.EMPTY;
    }

    void writeTo(BytesWriter out) {
        out.varint(partition).varint(lastCounter).varint(leaseCeiling);
        out.i64(hybridTime).varint(livingKeys[0]).varint(purgeEpoch);
        clock.writeTo(out);
        operations.writeTo(out);
        out.u8(hasBegun ? 1 : 0).i64(begunAs);
        out.u8(treeIsWhole ? 1 : 0);
        if (treeIsWhole) {
            tree.writeTo(out);
        }
    }

    /// Whether it has keys in other databases than 0.
    boolean hasOtherDatabases() {
        return livingKeys().byDatabase().size() > 1;
    }

    void writeOtherDatabasesTo(BytesWriter out) {
        for (int database = 1; database < livingKeys.length; database++) {
            out.varint(livingKeys[database]);
        }
    }

    void readOtherDatabasesFrom(BytesReader in) {
        for (int database = 1; database < livingKeys.length; database++) {
            livingKeys[database] = in.varint();
        }
    }

    /// Decodes the state of a replica that now writes as `self`. Under a new incarnation counters start again.
    ///
    /// @param withTree whether the format contains Merkle trees and the incarnation
    static ReplicaState readFrom(
            BytesReader in, ActorId writtenAs, ActorId self, ReplicaLimits limits, boolean withTree) {
        int partition = in.count(SlotHash.SLOTS - 1);
        long lastCounter = in.varint();
        long leaseCeiling = in.varint();
        long hybridTime = in.i64();
        long livingKeys = in.varint();
        long purgeEpoch = in.varint();
        ReplicaState state = new ReplicaState(
                partition, self, PartitionClock.readFrom(in), OperationWindow.readFrom(in, limits.windowSize()));
        if (writtenAs.equals(self)) {
            state.lastCounter = lastCounter;
            state.leaseCeiling = leaseCeiling;
        }
        state.hasBegun = withTree && readFlag(in);
        state.begunAs = withTree ? in.i64() : 0;
        state.treeIsWhole = withTree && readFlag(in);
        if (state.treeIsWhole) {
            state.tree = MerkleTree.readFrom(in);
        }
        state.hybridTime = hybridTime;
        state.livingKeys[0] = livingKeys;
        state.purgeEpoch = purgeEpoch;
        return state;
    }

    private static boolean readFlag(BytesReader in) {
        int flag = in.u8();
        if (flag > 1) {
            throw new MalformedBytes("a flag of a replica is " + flag + ", not 0 or 1");
        }
        return flag == 1;
    }
}
