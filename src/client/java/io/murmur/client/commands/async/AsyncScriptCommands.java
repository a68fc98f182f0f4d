// Generated from ../ScriptCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.Script;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import io.murmur.client.reply.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Commands for Lua scripts and functions. On leaderless keys, those that may write need `conditions = best-effort`.
///
/// Pass all keys that a script uses as `keys`, because they decide where it runs and make its retries safe. Each of the
/// `arguments` is a string, a byte array, a number or a UUID.
///
/// A transaction cannot load or delete libraries of functions.
public interface AsyncScriptCommands extends AsyncCommandSender {
    /// Sends a script, runs it, and returns its result.
    default CompletableFuture<Reply> eval(String source, List<String> keys, List<?> arguments) {
        return call(Words.of("EVAL", source, keys.size(), keys, arguments));
    }

    /// Runs a script, and returns its result. It never fails with `NOSCRIPT`.
    ///
    /// A blocking call sends only the script's hash, and then the source if the cluster does not have it. An
    /// asynchronous call always sends the source, because a second command would lose its place in a pipeline or
    /// transaction.
    default CompletableFuture<Reply> eval(Script script, List<String> keys, List<?> arguments) {
        return call(Words.of("EVAL", script.source(), keys.size(), keys, arguments));
    }

    /// Runs a script that does not write (`EVAL_RO`), and returns its result. It is routed and retried like any
    /// other read. It never fails with `NOSCRIPT`.
    default CompletableFuture<Reply> evalReadonly(Script script, List<String> keys, List<?> arguments) {
        return call(Words.of("EVAL_RO", script.source(), keys.size(), keys, arguments));
    }

    /// Runs a stored script, and returns its result. Fails with the code `NOSCRIPT` if the script is unknown.
    default CompletableFuture<Reply> evalsha(String sha1, List<String> keys, List<?> arguments) {
        return call(Words.of("EVALSHA", sha1, keys.size(), keys, arguments));
    }

    /// Stores a script permanently, and returns its hash.
    default CompletableFuture<String> scriptLoad(String source) {
        return call("SCRIPT", "LOAD", source).thenApply(reply -> Replies.text(reply));
    }

    /// Returns for each hash whether its script is stored.
    default CompletableFuture<List<Boolean>> scriptExists(String... sha1s) {
        return call(Words.of("SCRIPT", "EXISTS", sha1s)).thenApply(reply -> Replies.flags(reply));
    }

    /// Deletes all stored scripts.
    default CompletableFuture<Void> scriptFlush() {
        return call("SCRIPT", "FLUSH").thenAccept(reply -> {});
    }

    /// Calls a function, and returns its result.
    default CompletableFuture<Reply> fcall(String function, List<String> keys, List<?> arguments) {
        return call(Words.of("FCALL", function, keys.size(), keys, arguments));
    }

    /// Calls a function that has the flag `no-writes` (`FCALL_RO`), and returns its result.
    default CompletableFuture<Reply> fcallReadonly(String function, List<String> keys, List<?> arguments) {
        return call(Words.of("FCALL_RO", function, keys.size(), keys, arguments));
    }

    /// Stores a library of functions, and returns its name. Fails if the library exists.
    default CompletableFuture<String> functionLoad(String source) {
        return call("FUNCTION", "LOAD", source).thenApply(reply -> Replies.text(reply));
    }

    /// Stores or replaces a library of functions, and returns its name.
    default CompletableFuture<String> functionLoadReplace(String source) {
        return call("FUNCTION", "LOAD", "REPLACE", source).thenApply(reply -> Replies.text(reply));
    }

    /// Returns the properties of each library, such as `library_name` and `functions`.
    default CompletableFuture<List<Map<String, Reply>>> functionList() {
        return call("FUNCTION", "LIST").thenApply(reply -> Replies.propertiesOfEach(reply));
    }

    /// Deletes a library. Fails if it does not exist.
    default CompletableFuture<Void> functionDelete(String library) {
        return call("FUNCTION", "DELETE", library).thenAccept(reply -> {});
    }

    /// Deletes all libraries.
    default CompletableFuture<Void> functionFlush() {
        return call("FUNCTION", "FLUSH").thenAccept(reply -> {});
    }
}
