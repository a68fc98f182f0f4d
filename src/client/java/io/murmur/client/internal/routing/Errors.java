package io.murmur.client.internal.routing;

import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Set;

/// Classifies the server's errors, to decide whether a call can be retried and whether it has changed data.
final class Errors {

    static final String UNKNOWN = "UNKNOWN";
    static final String ABORTED = "EXECABORT";
    static final String DISK_FULL = "DISKFULL";

    /// The codes of temporary errors. The command was not executed, but may succeed on another node or a little
    /// later.
    static final Set<String> TEMPORARY_CODES =
            Set.of("TRYAGAIN", "CLUSTERDOWN", "OVERLOADED", DISK_FULL, "CLOCKAHEAD", "ROTTEN");

    /// The codes that a node returns before it checks for an earlier attempt. They do not show whether an earlier
    /// attempt was executed.
    static final Set<String> CODES_BEFORE_RETRY_LOOKUP =
            Set.of("NOAUTH", "NOPERM", "NOTSUPPORTED", "CROSSSLOT", ABORTED, "TOOLARGE", "SUPERSEDED", "READONLY");

    /// How the errors begin which prove that a script has not started, or that all its changes were discarded. If a
    /// server words one of them differently, the script counts as failed, which promises less.
    private static final List<String> SCRIPT_REFUSALS = List.of(
            "NOAUTH ",
            "NOPERM ",
            "NOTSUPPORTED ",
            "NOSCRIPT ",
            "FENCED ",
            "OOM command not allowed",
            "CROSSSLOT Keys in request",
            "CROSSSLOT some of the keys",
            "CROSSSLOT all keys of a command",
            "ERR Error compiling script",
            "ERR Invalid script shebang",
            "ERR Unexpected engine in script shebang",
            "ERR Unexpected flag in script shebang",
            "ERR Unknown lua shebang option",
            "ERR Number of keys can't be",
            "ERR Bad number of keys provided",
            "ERR Function not found",
            "ERR wrong number of arguments for 'eval",
            "ERR wrong number of arguments for 'fcall",
            "ERR internal error, nothing was done");

    private Errors() {}

    /// Returns whether a running script or function raised the error. The code then comes from the script or from
    /// one of its commands, and earlier commands may have been executed.
    static boolean isFromScript(Reply error) {
        return error.toString().contains(", on @user_");
    }

    /// Returns whether a command may have changed data before it ended with this final error.
    static boolean mayKeepChanges(Command command, Reply error) {
        String text = error.toString();
        boolean isAbortCode = text.startsWith("CROSSSLOT ") || text.startsWith("TOOLARGE ");
        boolean isAborted = isAbortCode && text.contains("; nothing was done");
        boolean isRefusal = isAborted || SCRIPT_REFUSALS.stream().anyMatch(text::startsWith);
        return command.effect() == Command.Effect.SCRIPT && (isFromScript(error) || !isRefusal);
    }

    /// Returns whether the node itself cannot tell if it has executed the command, because of a defect.
    static boolean isUndecided(Reply error) {
        return error.toString().startsWith("ERR internal error, see the log");
    }

    /// Returns whether a node has refused `KV.ONCE`, as it does for leaderless keys.
    static boolean refusesOnce(Reply error) {
        String text = error.toString();
        return text.startsWith("NOTSUPPORTED KV.ONCE is for")
                || (text.startsWith(ABORTED) && text.contains("with KV.ONCE, a transaction needs"));
    }

    /// Returns whether a node has discarded a transaction because one of its commands got a temporary error.
    static boolean isTemporaryAbort(Reply error) {
        String text = error.toString();
        return text.startsWith(ABORTED)
                && TEMPORARY_CODES.stream().anyMatch(code -> text.contains("previous errors: " + code + " "));
    }
}
