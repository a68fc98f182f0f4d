package io.murmur.client.commands;

import io.murmur.client.data.Script;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Map;

/// Commands for Lua scripts and functions. On leaderless keys, those that may write need `conditions = best-effort`.
///
/// Pass all keys that a script uses as `keys`, because they decide where it runs and make its retries safe. Each of the
/// `arguments` is a string, a byte array, a number or a UUID.
///
/// A transaction cannot load or delete libraries of functions.
public interface ScriptCommands extends CommandSender {
    /// Sends a script, runs it, and returns its result.
    default Reply eval(String source, List<String> keys, List<?> arguments) {
        return call(Words.of("EVAL", source, keys.size(), keys, arguments));
    }

    /// Runs a script, and returns its result. It never fails with `NOSCRIPT`.
    ///
    /// A blocking call sends only the script's hash, and then the source if the cluster does not have it. An
    /// asynchronous call always sends the source, because a second command would lose its place in a pipeline or
    /// transaction.
    default Reply eval(Script script, List<String> keys, List<?> arguments) {
        return call(Words.of("EVAL", script.source(), keys.size(), keys, arguments));
    }

    /// Runs a script that does not write (`EVAL_RO`), and returns its result. It is routed and retried like any
    /// other read. It never fails with `NOSCRIPT`.
    default Reply evalReadonly(Script script, List<String> keys, List<?> arguments) {
        return call(Words.of("EVAL_RO", script.source(), keys.size(), keys, arguments));
    }

    /// Runs a stored script, and returns its result. Fails with the code `NOSCRIPT` if the script is unknown.
    default Reply evalsha(String sha1, List<String> keys, List<?> arguments) {
        return call(Words.of("EVALSHA", sha1, keys.size(), keys, arguments));
    }

    /// Stores a script permanently, and returns its hash.
    default String scriptLoad(String source) {
        return Replies.text(call("SCRIPT", "LOAD", source));
    }

    /// Returns for each hash whether its script is stored.
    default List<Boolean> scriptExists(String... sha1s) {
        return Replies.flags(call(Words.of("SCRIPT", "EXISTS", sha1s)));
    }

    /// Deletes all stored scripts.
    default void scriptFlush() {
        call("SCRIPT", "FLUSH");
    }

    /// Calls a function, and returns its result.
    default Reply fcall(String function, List<String> keys, List<?> arguments) {
        return call(Words.of("FCALL", function, keys.size(), keys, arguments));
    }

    /// Calls a function that has the flag `no-writes` (`FCALL_RO`), and returns its result.
    default Reply fcallReadonly(String function, List<String> keys, List<?> arguments) {
        return call(Words.of("FCALL_RO", function, keys.size(), keys, arguments));
    }

    /// Stores a library of functions, and returns its name. Fails if the library exists.
    default String functionLoad(String source) {
        return Replies.text(call("FUNCTION", "LOAD", source));
    }

    /// Stores or replaces a library of functions, and returns its name.
    default String functionLoadReplace(String source) {
        return Replies.text(call("FUNCTION", "LOAD", "REPLACE", source));
    }

    /// Returns the properties of each library, such as `library_name` and `functions`.
    default List<Map<String, Reply>> functionList() {
        return Replies.propertiesOfEach(call("FUNCTION", "LIST"));
    }

    /// Deletes a library. Fails if it does not exist.
    default void functionDelete(String library) {
        call("FUNCTION", "DELETE", library);
    }

    /// Deletes all libraries.
    default void functionFlush() {
        call("FUNCTION", "FLUSH");
    }
}
