package io.murmur.actor.replica;

import io.murmur.leaderless.value.change.Refusal;
import java.util.Collections;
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
    private final BooleanSupplier isClockSkewed;
    private final BooleanSupplier isRecovering;

    /// Creates a gate for a cluster in which no data directory was declared lost.
    public ReplicaGate(BooleanSupplier hasDiskSpace, BooleanSupplier mayServe, BooleanSupplier isClockSkewed) {
        this(hasDiskSpace, () -> false, mayServe, isClockSkewed, () -> false);
    }

    /// Creates a gate.
    ///
    /// @param hasReserve returns whether a full disk still has enough reserved space for removals
    /// @param mayServe returns false while the data directory is incomplete, or while no other node has confirmed
    ///     this node's start
    /// @param isRecovering returns whether this node is being refilled after data directories were declared lost
    public ReplicaGate(
            BooleanSupplier hasDiskSpace,
            BooleanSupplier hasReserve,
            BooleanSupplier mayServe,
            BooleanSupplier isClockSkewed,
            BooleanSupplier isRecovering) {
        this.hasReserve = hasReserve;
        this.isRecovering = isRecovering;
        this.hasDiskSpace = hasDiskSpace;
        this.mayServe = mayServe;
        this.isClockSkewed = isClockSkewed;
    }

    /// Returns all reasons to reject changes. The set is empty if changes are allowed.
    Set<Refusal> changeRefusals() {
        boolean isDiskFull = !hasDiskSpace.getAsBoolean();
        boolean isIncomplete = !mayServe.getAsBoolean();
        boolean isSkewed = isClockSkewed.getAsBoolean();
        if (!isDiskFull && !isIncomplete && !isSkewed) {
            return Set.of();
        }
        Set<Refusal> reasons = EnumSet.noneOf(Refusal.class);
        addIf(isDiskFull, Refusal.DISK_FULL, reasons);
        addIf(isIncomplete, Refusal.BOOTSTRAPPING, reasons);
        addIf(isSkewed, Refusal.CLOCK_AHEAD, reasons);
        return Collections.unmodifiableSet(reasons);
    }

    /// Returns whether the disk is full but still accepts changes that delete keys or elements.
    boolean acceptsOnlyRemovals() {
        return !hasDiskSpace.getAsBoolean() && hasReserve.getAsBoolean();
    }

    /// Returns whether replicas may create deletes.
    boolean mayDelete() {
        return mayServe.getAsBoolean()
                && !isClockSkewed.getAsBoolean()
                && (hasDiskSpace.getAsBoolean() || hasReserve.getAsBoolean());
    }

    private static void addIf(boolean condition, Refusal reason, Set<Refusal> reasons) {
        if (condition) {
            reasons.add(reason);
        }
    }

    /// Returns whether this node's data is complete, and this process is confirmed as the only one with its node
    /// name.
    public boolean hasCompleteData() {
        return mayServe.getAsBoolean();
    }

    /// Returns whether other nodes may copy data from this node. After data directories were declared lost, the
    /// remaining nodes copy from each other although none of them is complete.
    public boolean mayServeCopies() {
        return hasCompleteData() || isRecovering.getAsBoolean();
    }

    /// Returns the reason to reject reads, or null if reads are allowed.
    @Nullable
    Refusal readRefusal() {
        return mayServe.getAsBoolean() ? null : Refusal.BOOTSTRAPPING;
    }
}
