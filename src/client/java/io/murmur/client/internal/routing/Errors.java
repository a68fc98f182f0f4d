package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.Set;

/// What the error replies of the server mean for a retry.
final class Errors {

    static final String UNKNOWN = "UNKNOWN";

    /// The command was not executed. Another node, or the same one a little later, may execute it.
    static final Set<String> TEMPORARY =
            Set.of("TRYAGAIN", "CLUSTERDOWN", "OVERLOADED", "DISKFULL", "CLOCKAHEAD", "ROTTEN");

    /// A node gives these without looking for an earlier attempt, so they say nothing about one.
    static final Set<String> BEFORE_LOOKUP =
            Set.of("NOAUTH", "NOPERM", "NOTSUPPORTED", "CROSSSLOT", "EXECABORT", "TOOLARGE", "SUPERSEDED");

    /// With these, a script has not begun.
    static final Set<String> BEFORE_SCRIPT = Set.of("NOAUTH", "NOPERM", "NOTSUPPORTED", "NOSCRIPT", "FENCED");

    private Errors() {}

    /// Whether a running script has raised it. Its code is then that of one command, and says nothing about the
    /// others.
    static boolean isFromScript(Reply error) {
        return error.toString().contains(", on @user_script:");
    }
}
