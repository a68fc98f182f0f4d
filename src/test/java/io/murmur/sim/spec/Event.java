package io.murmur.sim.spec;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a command has done, given the data that its replica had.
///
/// @param removed the data that it replaces or deletes
/// @param clearing which of the deadlines that it has seen it removes
/// @param shown the data that had not expired at its replica, including hidden ones
/// @param expired the other data that its replica had
/// @param inUse the deadlines that applied to the shown data
/// @param seriesMillis the start of the earliest series that was pending at its replica, or else its own time
record Event(
        Step step,
        List<Datum> added,
        List<Datum> removed,
        Clearing clearing,
        @Nullable Deadline deadline,
        List<Datum> shown,
        List<Datum> expired,
        List<Deadline> inUse,
        long seriesMillis) {

    boolean mayClear(Deadline other) {
        return step.hasSeen(other.step()) && !(clearing == Clearing.UNUSED && inUse.contains(other));
    }

    enum Clearing {
        NONE,

        /// An addition drops the pending deadlines that apply to no data at its replica.
        UNUSED,

        /// A delete drops all pending deadlines.
        DELETE,

        /// A `SET` may also drop those that have passed ([ForgottenDeadlines]).
        SET
    }

    /// An `EXPIRE`, a `PERSIST`, the time of a `SET`, or an `HEXPIRE`.
    ///
    /// @param atMillis the expiry time. It is [View#NEVER] for `PERSIST`, and for a `SET` without a time
    /// @param seriesMillis the time of the first command in its unbroken series of renewals
    record Deadline(Step step, long atMillis, long seriesMillis) {
        boolean isOfSet() {
            return step.verb().type().equals("string");
        }

        boolean isOfFields() {
            return step.verb().type().equals("hash");
        }
    }
}
