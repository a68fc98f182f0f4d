package io.murmur.actor.replica;

import io.murmur.leaderless.value.change.Refusal;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides which requests the replicas of this node may serve at the moment. Thread-safe.
///
/// - While the data directory lacks data, or may be an old copy or a copy of a running node, replicas apply merges.
///   They neither serve reads nor acknowledge writes.
/// - While the disk is full, they reject all changes except removals.
/// - While the node's clock is wrong, they create no events.
public final class ReplicaGate {

    private final BooleanSupplier hasDiskSpace;
    private final BooleanSupplier hasReserve;
    private final BooleanSupplier mayServe;
    private final BooleanSupplier isClockOff;
    private final BooleanSupplier recovers;

    /// Creates a gate for a cluster in which no data directory was declared lost.
    public ReplicaGate(BooleanSupplier hasDiskSpace, BooleanSupplier mayServe, BooleanSupplier isClockOff) {
        this(hasDiskSpace, () -> false, mayServe, isClockOff, () -> false);
    }

    /// Creates a gate.
    ///
    /// @param hasReserve returns whether a full disk still has enough reserved space for removals
    /// @param mayServe returns false while the data directory is incomplete, or while no other node has confirmed
    ///     this node's start
    /// @param recovers returns whether this node is being refilled after data directories were declared lost
    public ReplicaGate(
            BooleanSupplier hasDiskSpace,
            BooleanSupplier hasReserve,
            BooleanSupplier mayServe,
            BooleanSupplier isClockOff,
            BooleanSupplier recovers) {
        this.hasReserve = hasReserve;
        this.recovers = recovers;
        this.hasDiskSpace = hasDiskSpace;
        this.mayServe = mayServe;
        this.isClockOff = isClockOff;
    }

    /// Returns all reasons to reject changes. The set is empty if changes are allowed.
    Set<Refusal> changeRefusals() {
        boolean full = !hasDiskSpace.getAsBoolean();
        boolean lacking = !mayServe.getAsBoolean();
        boolean off = isClockOff.getAsBoolean();
        if (!full && !lacking && !off) {
            return Set.of();
        }
        Set<Refusal> reasons = EnumSet.noneOf(Refusal.class);
        addIf(full, Refusal.DISK_FULL, reasons);
        addIf(lacking, Refusal.BOOTSTRAPPING, reasons);
        addIf(off, Refusal.CLOCK_AHEAD, reasons);
        return reasons;
    }

    /// Returns whether the disk is full but still accepts changes that delete keys or elements.
    boolean takesRemovals() {
        return !hasDiskSpace.getAsBoolean() && hasReserve.getAsBoolean();
    }

    private static void addIf(boolean holds, Refusal reason, Set<Refusal> reasons) {
        if (holds) {
            reasons.add(reason);
        }
    }

    /// Returns whether this node's data is complete, and this process is confirmed as the only one with its node
    /// name.
    public boolean isSource() {
        return mayServe.getAsBoolean();
    }

    /// Returns whether other nodes may copy data from this node. After data directories were declared lost, the
    /// remaining nodes copy from each other although none of them is complete.
    public boolean mayServeCopies() {
        return isSource() || recovers.getAsBoolean();
    }

    /// Returns the reason to reject reads, or null if reads are allowed.
    @Nullable
    Refusal readRefusal() {
        return mayServe.getAsBoolean() ? null : Refusal.BOOTSTRAPPING;
    }
}
