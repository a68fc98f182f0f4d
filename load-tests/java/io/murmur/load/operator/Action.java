package io.murmur.load.operator;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/// An action that the operator performs in one step of the drill.
enum Action {
    KILL(false),
    PAUSE(false),
    PARTITION(false),
    USERS(false),
    ROLLING_RESTART(false),
    WRONG_CLOCKS(false),
    IDLE(false),
    RESIZE(true),
    PLAN(true),
    PROTOCOL(true),
    REMOVE_NAMESPACE(true),
    MOVE_KEYS(true),
    WIPE(true),
    WIPE_FOUNDER(true),
    ROLL_BACK(true),
    START_COPIES(true),
    RESTORE(true),
    RESTORE_ALL(true),
    RECOVER(true),
    ONLINE_BACKUP(true),
    INTERRUPTED_BACKUP(true),
    RESTORE_MOMENT(true),
    LINK_REGION(true),

    // The actions from here on need self-repair.
    EMPTY_DISK(true),
    RETURN_DURING_REFILL(true),
    ABSENCE(true),
    LONG_PARTITION(true),
    FLAPPING(true),
    RETURN_DURING_REBUILD(true),
    TWO_DISKS(true),
    PAUSED_REPAIR(true),
    NOT_EXPENDABLE(true),
    TOO_FEW_NODES(true),
    FULL_DISK(true);

    /// The actions of a run without self-repair.
    static final List<Action> ORDINARY = List.copyOf(EnumSet.range(KILL, LINK_REGION));

    /// The actions of a run with self-repair, unless it is mixed. `full-disk` is omitted because it takes long.
    static final List<Action> SELF_REPAIR = List.copyOf(EnumSet.range(EMPTY_DISK, TOO_FEW_NODES));

    private final boolean movesData;

    Action(boolean movesData) {
        this.movesData = movesData;
    }

    /// Returns whether this action removes data from a disk. Murmur tolerates that only in a healthy cluster, so
    /// the drill runs a checkpoint before and after such an action. Other actions may follow each other without a
    /// checkpoint.
    boolean movesData() {
        return movesData;
    }

    boolean needsSelfRepair() {
        return !ORDINARY.contains(this);
    }

    /// Returns whether this action changes the network or the mounts, which must then be private.
    boolean needsEnclosure() {
        return this == PARTITION || this == USERS || this == LONG_PARTITION || this == FULL_DISK;
    }

    /// Returns the name on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
