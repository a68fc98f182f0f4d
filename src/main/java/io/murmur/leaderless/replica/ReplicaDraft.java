package io.murmur.leaderless.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.NewEvents;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The working copy of one replica's counters and operation ids while a batch is being decided. It is part of a
/// [BatchDraft], and does not modify the [ReplicaState].
final class ReplicaDraft {

    private final ReplicaState state;
    private final ReplicaLimits limits;
    private final boolean usesLeases;
    private final boolean remembersOperations;
    private final boolean detectsOldCopy;
    private final boolean refusesHandedOffKeys;
    private final LookupTable<OperationId, Boolean> operations = new LookupTable<>();
    /// The latest operation. It is kept outside `operations`, because most partitions have only one in a batch.
    private @Nullable OperationId lastOperation;

    private ActorId self;
    private PartitionClock purgeFloor;
    private long lastCounter;
    private long hybridTime;
    private long purgeCount;
    private boolean hasCreatedEvent;

    ReplicaDraft(ReplicaState state, ReplicaLimits limits, Safeguards safeguards) {
        this.state = state;
        this.limits = limits;
        this.usesLeases = safeguards.has(Safeguard.COUNTER_LEASE);
        this.remembersOperations = safeguards.has(Safeguard.REMEMBER_OPERATIONS);
        this.detectsOldCopy = safeguards.has(Safeguard.STOP_ON_OLD_COPY);
        this.refusesHandedOffKeys = safeguards.has(Safeguard.REFUSE_HANDED_OFF_KEY);
        this.self = state.self();
        this.purgeFloor = state.purgeFloor();
        this.lastCounter = state.lastCounter();
        this.hybridTime = state.hybridTime();
    }

    ReplicaState state() {
        return state;
    }

    ActorId self() {
        return self;
    }

    /// Changes to the writer of the next generation. The batch must not have used the current one.
    ReplicaEvent.WriterRenewed renewWriter() {
        Invariant.check(!hasCreatedEvent && !hasRenewedWriter(), "a batch has one writer for each partition");
        self = state.nextWriter();
        lastCounter = 0;
        return new ReplicaEvent.WriterRenewed(state.partition(), self);
    }

    private boolean hasRenewedWriter() {
        return !self.equals(state.self());
    }

    /// Returns the dot for the next event of this replica.
    Dot nextDot() {
        hasCreatedEvent = true;
        return new Dot(self, ++lastCounter);
    }

    /// Returns the dots and the timestamp that the next events would get.
    NewEvents nextEvents(int count, Now now) {
        List<Dot> dots = new ArrayList<>(count);
        while (dots.size() < count) {
            dots.add(new Dot(self, lastCounter + 1 + dots.size()));
        }
        return new NewEvents(dots, HybridTime.next(hybridTime, now.ownMillis()));
    }

    /// Records that an operation has created the [#nextEvents].
    void use(NewEvents events, OperationId operation) {
        useCountersUpTo(events.dots().getLast().counter());
        hybridTime(events.hybridTime());
        markSeen(operation);
    }

    /// Records that this replica has created events with all counters up to `counter`.
    void useCountersUpTo(long counter) {
        hasCreatedEvent = true;
        lastCounter = counter;
    }

    long lastCounter() {
        return lastCounter;
    }

    /// Returns the event that extends the *lease*, the range of counters that this replica has reserved, once half
    /// of it is used. Otherwise returns null. The lease is always synced, even in namespaces that do not sync their
    /// writes, so that no dot is ever assigned twice.
    ReplicaEvent.@Nullable LeaseExtended leaseExtension() {
        boolean isLeaseLow = hasRenewedWriter() || state.leaseCeiling() - lastCounter < limits.leaseSize() / 2;
        return usesLeases && hasCreatedEvent && isLeaseLow
                ? new ReplicaEvent.LeaseExtended(state.partition(), lastCounter + limits.leaseSize())
                : null;
    }

    long hybridTime() {
        return hybridTime;
    }

    /// Advances the hybrid time to `timestamp`, unless it is already later.
    void hybridTime(long timestamp) {
        hybridTime = Math.max(hybridTime, timestamp);
    }

    /// Returns the purge epoch, including the purges of this batch so far.
    long purgeEpoch() {
        return state.purgeEpoch() + purgeCount;
    }

    /// Returns the [PurgeFloor], including the votes of this batch so far.
    PartitionClock purgeFloor() {
        return purgeFloor;
    }

    ReplicaEvent.FloorRaised raisePurgeFloor(PartitionClock events) {
        purgeFloor = purgeFloor.copy();
        purgeFloor.addAll(events);
        return new ReplicaEvent.FloorRaised(state.partition(), events);
    }

    /// Records that a key was purged. Later writes get a timestamp greater than `time`.
    void recordPurge(long time) {
        purgeCount++;
        hybridTime(time);
    }

    /// Returns whether a new event on this fallback node could supersede events that the node has handed off
    /// ([DroppedKeys]). The keys that this batch has dropped are not recorded there yet, so any key may be one of
    /// them.
    boolean mayHaveHandedOff(Key key, StoredObject current, ClusterState cluster) {
        if (cluster.isReplica(state.partition()) || !refusesHandedOffKeys) {
            return false;
        }
        return (!hasRenewedWriter() && state.droppedKeys().mayLackEvents(key, current, self))
                || (purgeCount > 0
                        && lastCounter > 0
                        && (current.hasRows() || current.context().counterOf(self) < lastCounter));
    }

    /// Returns whether this fallback node may have handed off only some rows of a large collection. Replacing the
    /// collection would delete those too, although a command that reads it no longer sees them.
    boolean mayHaveHandedOffRows(StoredObject head, ClusterState cluster) {
        return head.hasRows()
                && (state.isPartlyDropped() || purgeCount > 0)
                && refusesHandedOffKeys
                && !cluster.isReplica(state.partition());
    }

    boolean hasSeen(OperationId operation) {
        return operation.equals(lastOperation)
                || operations.contains(operation)
                || state.operations().contains(operation);
    }

    /// Returns whether the operation is in the window, or may have been evicted from it.
    boolean hasSeenOrForgotten(OperationId operation) {
        return hasSeen(operation) || state.operations().mayHaveForgotten(operation);
    }

    /// Returns whether the operation was executed here. That is the case if its id is in the window, or belongs to
    /// one of the key's siblings.
    boolean remembers(OperationId operation, StoredObject current) {
        boolean isKnown = hasSeen(operation);
        for (Sibling sibling : current.siblings()) {
            isKnown |= sibling.operation().equals(operation);
        }
        return remembersOperations && isKnown;
    }

    void markSeen(OperationId operation) {
        if (lastOperation != null) {
            operations.put(lastOperation, Boolean.TRUE);
        }
        lastOperation = operation;
    }

    /// Returns whether `dot`, which another node holds, is an event of this replica that this replica does not know.
    ///
    /// Such a dot proves that this data directory is an old copy. An event is durable here before it is sent, and
    /// after a crash the replica skips all counters that it may have used. A dot in a causal context is no such
    /// proof, because clients supply those contexts.
    boolean isUnknownOwnEvent(Dot dot) {
        return detectsOldCopy && state.isUnknownOwnEvent(dot);
    }

    /// Returns whether `dot` is an event of this replica that did not exist before this batch.
    boolean isUnknownToState(Dot dot) {
        return (hasRenewedWriter() || dot.counter() > state.lastCounter())
                && dot.actor().equals(self);
    }
}
