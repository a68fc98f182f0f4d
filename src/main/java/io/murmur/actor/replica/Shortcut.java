package io.murmur.actor.replica;

import java.util.function.BooleanSupplier;

/// Tries a shortcut only while it succeeds often enough to pay for its failures. Otherwise it is tried now and then, to
/// notice when that changes. Not thread-safe.
final class Shortcut {

    /// The number of failures that one success pays for.
    static final int FAILURES_PER_SUCCESS = 3;

    /// The most failures in a row before the shortcut is skipped.
    static final int CREDIT_MAX = 64;

    /// The number of calls that are skipped after a failure without credit.
    static final int SKIPPED_CALLS = 15;

    /// The number of failures that may follow. A negative number counts the calls that are still to be skipped.
    private int credit = CREDIT_MAX;

    /// Returns whether `attempt` was run, and has succeeded.
    boolean tryIfPromising(BooleanSupplier attempt) {
        if (credit < 0) {
            credit++;
            return false;
        }
        boolean hasSucceeded = attempt.getAsBoolean();
        if (hasSucceeded) {
            credit = Math.min(CREDIT_MAX, credit + FAILURES_PER_SUCCESS);
        } else {
            credit = credit == 0 ? -SKIPPED_CALLS : credit - 1;
        }
        return hasSucceeded;
    }
}
