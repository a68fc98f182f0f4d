package io.murmur.consensus.group.message;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.resp.Request;

/// The steps with which a backup takes and reads a *consistent cut*: a frozen state of all groups that contains each
/// transaction completely or not at all. The backup sends them to each group's leader as `KV.CUT step id
/// argument...`, where `id` identifies the cut. `Cuts` executes them.
public enum CutStep {
    /// Waits until the prepared two-phase transactions have ended, because their clients may already have a reply.
    DRAIN,
    /// Keeps the cut from expiring. The reply also shows that the group has a leader.
    KEEP,
    /// Delays the commits of transactions across groups until [#FREEZE]. Replies with a random number, the *mark*,
    /// which identifies this hold.
    HOLD,
    /// Freezes the rows, and replies with a [FrozenGroup].
    FREEZE,
    /// Adds the changes of prepared transactions to the frozen rows. The argument contains the ids of these
    /// transactions.
    COMMIT,
    /// Reads the page of rows after the key in the argument, or the first page if there is no argument. Replies with
    /// the last key of the page and its rows, or with nil after the last page. The row of a small collection is
    /// preceded by the rows that hold its elements.
    PAGE,
    /// Replies with the rows of the keys in the argument, from the first key on, as many as fit into one page.
    ROWS,
    /// Reads a page of the rows that hold the fences of keys, with the same argument and reply as [#PAGE].
    FENCES,
    /// Reads a page of the rows that hold the replies of `KV.ONCE`, in the same way.
    REPLIES,
    /// Releases the frozen rows.
    END;

    /// The name of the command.
    public static final String COMMAND = "KV.CUT";

    /// The error code with which a leader reports that it does not have the cut. The backup then takes a new cut.
    public static final String LOST = "CUTLOST";

    /// Returns the step that a `KV.CUT` command names.
    public static CutStep of(Request command) {
        for (CutStep step : values()) {
            if (command.is(1, step.name())) {
                return step;
            }
        }
        throw new Aborted("NOTSUPPORTED", "the leader does not know this step of a backup; nothing was done");
    }
}
