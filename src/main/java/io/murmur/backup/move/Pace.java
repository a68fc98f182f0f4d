package io.murmur.backup.move;

import java.util.concurrent.TimeUnit;

/// Decides after each round of copying changed keys whether the clients can be paused, or their writes must be slowed.
/// A pure state machine.
///
/// The limit halves whenever a round has not shrunk by a quarter. At its lowest value the pause begins anyway, so the
/// rounds always end.
final class Pace {

    static final long UNLIMITED = 0;

    /// The longest round that is short enough to be repeated in the pause.
    private static final long SHORT_ROUND_MILLIS = 300;

    /// A round with fewer keys is over before clients suffer from it.
    private static final long LARGE_ROUND_KEYS = 2_000;

    private final int nodes;
    private long writesPerSecond = UNLIMITED;
    private long lastKeys = Long.MAX_VALUE;
    private boolean hasGivenWay;
    private volatile boolean givesWay = true;

    Pace(int nodes) {
        this.nodes = nodes;
    }

    /// Returns the limit for each node.
    long writesPerSecond() {
        return writesPerSecond;
    }

    /// Returns whether the copy slows down for the sake of clients, as the first pass does. Any thread may call this.
    boolean givesWay() {
        return givesWay;
    }

    void beginRound(long keys) {
        givesWay = mayGiveWay(keys);
    }

    /// Giving way must not be the reason for a limit.
    private boolean mayGiveWay(long keys) {
        return writesPerSecond == UNLIMITED && keys >= LARGE_ROUND_KEYS && keys <= lastKeys / 2;
    }

    /// Records a round, and returns whether the pause should begin.
    boolean onRound(long keys, long millis) {
        boolean wasAtFullSpeed = !hasGivenWay;
        hasGivenWay = mayGiveWay(keys);
        givesWay = false;
        boolean hasShrunk = isClearlyFewer(keys, lastKeys);
        lastKeys = keys;
        if (keys == 0 || millis <= SHORT_ROUND_MILLIS || (!hasShrunk && writesPerSecond == 1)) {
            return true;
        } else if (!hasShrunk && wasAtFullSpeed) {
            slowDown(TimeUnit.SECONDS.toMillis(keys) / millis);
        }
        return false;
    }

    /// Records that the names of changed keys have filled the mover's memory. If writers outrun the copy, it stops
    /// giving way. If they still do, they are slowed at once, because the round may be very long.
    ///
    /// @param readKeys how many keys the mover has read in the same time
    void onMemoryFull(long changedKeys, long readKeys, long millis) {
        if (isClearlyFewer(changedKeys, readKeys)) {
            return;
        }
        if (givesWay) {
            givesWay = false;
        } else {
            slowDown(TimeUnit.SECONDS.toMillis(changedKeys) / Math.max(1, millis));
        }
    }

    private static boolean isClearlyFewer(long keys, long otherKeys) {
        return keys < otherKeys - otherKeys / 4;
    }

    /// Halves the limit. The first limit is half of `keysPerSecond`, for all nodes together.
    private void slowDown(long keysPerSecond) {
        writesPerSecond = Math.max(1, (writesPerSecond == UNLIMITED ? keysPerSecond / nodes : writesPerSecond) / 2);
    }
}
