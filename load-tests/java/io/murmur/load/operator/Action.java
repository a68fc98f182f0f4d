package io.murmur.load.operator;

import java.util.Locale;

/// What the operator does in one step.
enum Action {
    KILL(false),
    PAUSE(false),
    PARTITION(false),
    ROLLING_RESTART(false),
    WRONG_CLOCKS(false),
    IDLE(false),
    RESIZE(true),
    PLAN(true),
    PROTOCOL(true),
    WIPE(true),
    WIPE_FOUNDER(true),
    ROLL_BACK(true),
    RESTORE(true),
    RESTORE_ALL(true),
    RECOVER(true),
    ONLINE_BACKUP(true),
    INTERRUPTED_BACKUP(true);

    private final boolean movesData;

    Action(boolean movesData) {
        this.movesData = movesData;
    }

    /// Whether it takes data away from a disk. Murmur tolerates that only in a cluster that is whole, so there is a
    /// checkpoint before and after it. Other actions may follow each other without one.
    boolean movesData() {
        return movesData;
    }

    /// Its name on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
