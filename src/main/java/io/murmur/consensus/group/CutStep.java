package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.resp.Request;

/// What a backup asks the leader of a group: `KV.CUT step id argument...`, where `id` names the cut. See [Cuts].
public enum CutStep {
    /// Waits for the two-phase transactions that are prepared, since their clients may have got a reply.
    DRAIN,
    /// Keeps the cut from expiring. Its reply also shows that the group has a leader.
    KEEP,
    /// Holds back the commits of transactions across groups until [#FREEZE]. Replies with a random mark.
    HOLD,
    /// Freezes the rows, and replies with a [FrozenGroup].
    FREEZE,
    /// Adds the changes of prepared transactions to the frozen rows. The argument has their ids.
    COMMIT,
    /// Replies with the last key of the page behind the key in the argument, or of the first page without one, and
    /// with its rows. Small collections are preceded by their pages. The reply is nil behind the last page.
    PAGE,
    /// Replies with the rows of the first of the keys in the argument, as many as fit into a page.
    ROWS,
    /// Like [#PAGE], for the rows of fences.
    FENCES,
    /// Releases the frozen rows.
    END;

    /// The name of the command.
    public static final String COMMAND = "KV.CUT";

    /// The error code of a leader that does not have the cut. The backup then makes a new one.
    public static final String LOST = "CUTLOST";

    static CutStep of(Request command) {
        for (CutStep step : values()) {
            if (command.is(1, step.name())) {
                return step;
            }
        }
        throw new Aborted("NOTSUPPORTED", "the leader does not know this step of a backup; nothing was done");
    }
}
