package io.murmur.consensus.group.snapshot;

import io.murmur.machine.Now;

/// Limits the writes of a group while a snapshot transfer catches up with them. Mutable.
///
/// After each page, clients may change half as many rows as the page has carried, so the backlog shrinks with every
/// page. The limit ends if the replica does not ask for the next page within a second.
final class WritePace {
    /// The longest time for which a command waits, and for which a page limits the writes. A caller resends a command
    /// after 3 s.
    static final long WAIT_NANOS_MAX = 1_000_000_000;

    private boolean isLimited;
    private long endNanos;
    private long rowsLeft;

    /// Limits the writes until the next page.
    void limit(int sentRows, Now now) {
        // A command may write more rows than were left. The excess is subtracted from the next allowance.
        rowsLeft = sentRows / 2 + (isLimitedAt(now) ? Math.min(0, rowsLeft) : 0);
        endNanos = now.nanos() + WAIT_NANOS_MAX;
        isLimited = true;
    }

    void end() {
        isLimited = false;
    }

    void onWritten(int rows) {
        rowsLeft -= rows;
    }

    boolean holdsWrites(Now now) {
        return isLimitedAt(now) && rowsLeft <= 0;
    }

    private boolean isLimitedAt(Now now) {
        return isLimited && !now.hasReached(endNanos);
    }
}
