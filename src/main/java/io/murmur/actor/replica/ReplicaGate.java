package io.murmur.actor.replica;

import io.murmur.leaderless.value.change.Refusal;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Tells what the replicas of this node may do at the moment. Thread-safe.
///
/// While the data directory lacks data, or may be an old copy or that of a running node, replicas apply merges but do
/// not answer reads or acknowledge writes. If the disk is full, they refuse all changes but removals. If the clock of
/// the node is wrong, they create no events.
public final class ReplicaGate {

    private final BooleanSupplier hasRoom;
    private final BooleanSupplier hasReserve;
    private final BooleanSupplier answers;
    private final BooleanSupplier isClockOff;
    private final BooleanSupplier recovers;

    /// For a cluster in which no data directory was declared lost.
    public ReplicaGate(BooleanSupplier hasRoom, BooleanSupplier answers, BooleanSupplier isClockOff) {
        this(hasRoom, () -> false, answers, isClockOff, () -> false);
    }

    /// @param hasReserve whether a full disk still has enough of its reserve for removals
    /// @param answers false while the data directory is incomplete, or no other node has confirmed this one's start
    /// @param recovers whether it is being filled after data directories were declared lost
    public ReplicaGate(
            BooleanSupplier hasRoom,
            BooleanSupplier hasReserve,
            BooleanSupplier answers,
            BooleanSupplier isClockOff,
            BooleanSupplier recovers) {
        this.hasReserve = hasReserve;
        this.recovers = recovers;
        this.hasRoom = hasRoom;
        this.answers = answers;
        this.isClockOff = isClockOff;
    }

    /// All reasons to refuse changes; empty if there are none.
    Set<Refusal> closedForChanges() {
        boolean full = !hasRoom.getAsBoolean();
        boolean lacking = !answers.getAsBoolean();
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

    /// Whether the disk is full, but takes changes that delete keys or elements.
    boolean takesRemovals() {
        return !hasRoom.getAsBoolean() && hasReserve.getAsBoolean();
    }

    private static void addIf(boolean holds, Refusal reason, Set<Refusal> reasons) {
        if (holds) {
            reasons.add(reason);
        }
    }

    /// Whether the data on this node is complete, and surely that of the only process with its name.
    public boolean isSource() {
        return answers.getAsBoolean();
    }

    /// Whether other nodes may copy data from this one. After data directories were declared lost, the remaining nodes
    /// copy from each other although none is complete.
    public boolean mayTell() {
        return isSource() || recovers.getAsBoolean();
    }

    /// Why reads are refused; null if they are not.
    @Nullable
    Refusal closedForLooks() {
        return answers.getAsBoolean() ? null : Refusal.BOOTSTRAPPING;
    }
}
