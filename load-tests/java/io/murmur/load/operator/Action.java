package io.murmur.load.operator;

import java.util.Locale;

/// An action that the operator performs in one step of the drill.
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

    /// Returns whether this action removes data from a disk. Murmur tolerates that only in a healthy cluster, so
    /// the drill runs a checkpoint before and after such an action. Other actions may follow each other without a
    /// checkpoint.
    boolean movesData() {
        return movesData;
    }

    /// Returns the name on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
