package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.Set;

/// Classifies the server's error codes, to decide whether a call can be retried.
final class Errors {

    static final String UNKNOWN = "UNKNOWN";

    /// The codes of temporary errors. The command was not executed, but may succeed on another node or a little
    /// later.
    static final Set<String> TEMPORARY_CODES =
            Set.of("TRYAGAIN", "CLUSTERDOWN", "OVERLOADED", "DISKFULL", "CLOCKAHEAD", "ROTTEN");

    /// The codes that a node returns before it checks for an earlier attempt. They do not show whether an earlier
    /// attempt was executed.
    static final Set<String> CODES_BEFORE_RETRY_LOOKUP =
            Set.of("NOAUTH", "NOPERM", "NOTSUPPORTED", "CROSSSLOT", "EXECABORT", "TOOLARGE", "SUPERSEDED");

    /// The codes that prove that a script has not started, or that all its changes were discarded.
    static final Set<String> CODES_BEFORE_SCRIPT_START =
            Set.of("NOAUTH", "NOPERM", "NOTSUPPORTED", "NOSCRIPT", "FENCED", "OOM");

    private Errors() {}

    /// Returns whether a running script raised the error. The code then comes from one command of the script, and
    /// earlier commands may have been executed.
    static boolean isFromScript(Reply error) {
        return error.toString().contains(", on @user_script:");
    }
}
