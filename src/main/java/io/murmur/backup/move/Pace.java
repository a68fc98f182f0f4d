package io.murmur.backup.move;

import java.util.concurrent.TimeUnit;

/// Decides after each round of copying changed keys whether the clients can be paused, or their writes must be slowed.
/// A pure state machine.
///
/// A round gives way to clients only as far as it still takes much less time than the one before. The limit on writes
/// halves whenever two rounds in a row have not become shorter by a quarter. One such round proves nothing: it may have
/// met a compaction, or its keys may have changed before the last limit. At the lowest limit the pause begins anyway,
/// so the rounds always end.
final class Pace {

    static final long UNLIMITED = 0;

    /// The lowest rate of a copy that does not give way at all.
    static final double FULL_SPEED = Double.POSITIVE_INFINITY;

    /// The longest round that is short enough to be repeated in the pause.
    private static final long SHORT_ROUND_MILLIS = 300;

    /// The same if the rounds no longer become shorter. A limit would make clients wait longer than this.
    private static final long BEARABLE_ROUND_MILLIS = 1_000;

    /// A round with fewer keys is over before clients suffer from it.
    private static final long LARGE_ROUND_KEYS = 2_000;

    /// A round copies keys at least this many times as fast as they have changed.
    private static final double SPEEDUP_MIN = 2;

    private final int nodes;
    private long writesPerSecond = UNLIMITED;
    private long millisToBeat = Long.MAX_VALUE;
    private boolean hasStalled;
    private volatile double keysPerSecondMin;

    Pace(int nodes) {
        this.nodes = nodes;
    }

    /// Returns the limit for each node.
    long writesPerSecond() {
        return writesPerSecond;
    }

    /// Returns the rate below which the copy must not slow down for the sake of clients. Any thread may call this.
    double keysPerSecondMin() {
        return keysPerSecondMin;
    }

    /// @param changeMillis the time in which the keys have changed
    void beginRound(long keys, long changeMillis) {
        boolean givesWay = writesPerSecond == UNLIMITED && keys >= LARGE_ROUND_KEYS;
        keysPerSecondMin = givesWay ? SPEEDUP_MIN * perSecond(keys, changeMillis) : FULL_SPEED;
    }

    /// Records a round, and returns whether the pause should begin.
    boolean onRound(long keys, long millis) {
        keysPerSecondMin = FULL_SPEED;
        boolean isShorter = isClearlyLess(millis, millisToBeat);
        boolean isStuck = !isShorter && hasStalled;
        hasStalled = !isShorter && !isStuck;
        millisToBeat = hasStalled ? millisToBeat : millis;
        if (keys == 0
                || millis <= SHORT_ROUND_MILLIS
                || (isStuck && (millis <= BEARABLE_ROUND_MILLIS || writesPerSecond == 1))) {
            return true;
        } else if (isStuck) {
            slowDown(perSecond(keys, millis));
        }
        return false;
    }

    /// Records that the names of changed keys have filled the mover's memory. If writers outrun the copy, it stops
    /// giving way. If they still do, they are slowed at once, because the round may be very long.
    ///
    /// @param readKeys how many keys the mover has read in the same time
    void onMemoryFull(long changedKeys, long readKeys, long millis) {
        if (isClearlyLess(changedKeys, readKeys)) {
            return;
        }
        if (keysPerSecondMin < FULL_SPEED) {
            keysPerSecondMin = FULL_SPEED;
        } else {
            slowDown(perSecond(changedKeys, millis));
        }
    }

    private static long perSecond(long keys, long millis) {
        return TimeUnit.SECONDS.toMillis(keys) / Math.max(1, millis);
    }

    private static boolean isClearlyLess(long number, long other) {
        return number < other - other / 4;
    }

    /// Halves the limit. The first limit is half of `keysPerSecond`, for all nodes together.
    private void slowDown(long keysPerSecond) {
        writesPerSecond = Math.max(1, (writesPerSecond == UNLIMITED ? keysPerSecond / nodes : writesPerSecond) / 2);
    }
}
