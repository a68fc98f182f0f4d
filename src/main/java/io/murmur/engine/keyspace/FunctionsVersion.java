package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// Keeps a group from running functions that an acknowledged change has replaced or deleted.
///
/// Each node has its own copy of the libraries, which may be outdated. So each group stores the lowest version of the
/// libraries that it may use, in the row [HiddenKeys#FUNCTIONS_VERSION]. A change is acknowledged only after
/// [#COMMAND] has raised that version in all groups. A node with an older copy runs no function.
public final class FunctionsVersion {

    /// The internal command `KV.FUNCTIONS version`. Clients cannot send it.
    public static final String COMMAND = "KV.FUNCTIONS";

    /// The reply of a node whose libraries are too old.
    public static final Reply.Failure OUTDATED = new Reply.Failure(
            "TRYAGAIN", "the latest functions have not reached the node yet; nothing was done, try again in a moment");

    private FunctionsVersion() {}

    /// Builds the command that raises a group's version to at least `version`. Its reply is the group's version.
    public static Request raiseCommand(long version) {
        return Request.of(COMMAND, Long.toString(version));
    }

    /// Returns whether a command reads the group's version to run a function.
    public static boolean isReadBy(Request command) {
        return command.is(0, "FCALL") || command.is(0, "FCALL_RO");
    }

    /// Executes [#COMMAND]. It fails until this node has the new libraries. Otherwise the calls that follow an
    /// acknowledged change would often be refused.
    ///
    /// @param knownVersion the version of this node's libraries
    public static Reply raise(Invocation call, long knownVersion) {
        long version = call.request().number(1);
        long storedVersion = storedIn(call.workspace());
        if (version <= storedVersion) {
            return Reply.number(storedVersion);
        } else if (version > knownVersion) {
            return OUTDATED;
        }
        call.workspace().write(HiddenKeys.FUNCTIONS_VERSION, Pages.encodeCounter(version));
        return Reply.number(version);
    }

    /// Checks that this node may run its functions in the group.
    ///
    /// @param knownVersion the version of this node's libraries
    /// @throws Aborted if they are too old
    public static void require(Workspace workspace, long knownVersion) {
        if (storedIn(workspace) > knownVersion) {
            throw new Aborted(OUTDATED.code(), OUTDATED.message());
        }
    }

    private static long storedIn(Workspace workspace) {
        return Pages.decodeCounter(workspace.find(HiddenKeys.FUNCTIONS_VERSION));
    }
}
