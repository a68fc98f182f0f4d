package io.murmur.server.redis.scripts;

import io.murmur.resp.CommandError;
import io.murmur.script.ScriptSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The scripts in this node's memory. All of them compile. Thread-safe.
///
/// The scripts of `SCRIPT LOAD` have their own cache, so that a program that generates scripts cannot evict them.
final class LocalScripts {

    static final long LOADED_BYTES_MAX = 16 << 20;
    static final long OTHER_BYTES_MAX = 4 << 20;
    private static final long UNCHECKED_BYTES_MAX = 4 << 20;

    private final Executor compiler;
    private final ScriptCache loaded = new ScriptCache(LOADED_BYTES_MAX);
    private final ScriptCache others = new ScriptCache(OTHER_BYTES_MAX);

    /// The results of the scripts that wait for the compiler, by digest.
    private final Map<String, CompletableFuture<Boolean>> unchecked = new TreeMap<>();

    private long uncheckedBytes;

    /// @param compiler runs tasks on another thread than an event loop
    LocalScripts(Executor compiler) {
        this.compiler = compiler;
    }

    synchronized @Nullable ScriptSource get(String digest) {
        ScriptSource script = loaded.get(digest);
        return script == null ? others.get(digest) : script;
    }

    /// Stores a script that is known to compile.
    synchronized void put(ScriptSource script, boolean isLoaded) {
        (isLoaded ? loaded : others).put(script);
    }

    synchronized boolean isStoredOrUnchecked(String digest) {
        return get(digest) != null || unchecked.containsKey(digest);
    }

    /// Compiles a script, and then stores it like a script of `EVAL`.
    ///
    /// @return false if [#clear] came in between. It fails with a [CommandError] if the script is invalid, or if
    ///     too many scripts are waiting
    synchronized CompletableFuture<Boolean> check(ScriptSource script) {
        CompletableFuture<Boolean> earlier = unchecked.get(script.digest());
        if (earlier != null) {
            return earlier;
        } else if (get(script.digest()) != null) {
            return CompletableFuture.completedFuture(true);
        } else if (uncheckedBytes > UNCHECKED_BYTES_MAX) {
            return CompletableFuture.failedFuture(
                    new CommandError("OVERLOADED", "too many scripts are waiting to be compiled; not executed"));
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        unchecked.put(script.digest(), result);
        uncheckedBytes += ScriptCache.weightOf(script);
        var _ = CompletableFuture.runAsync(script::check, compiler).whenComplete((_, failure) -> {
            boolean isStored = finishCheck(script, result, failure == null);
            boolean _ = failure == null ? result.complete(isStored) : result.completeExceptionally(failure);
        });
        return result;
    }

    private synchronized boolean finishCheck(ScriptSource script, CompletableFuture<Boolean> result, boolean isValid) {
        uncheckedBytes -= ScriptCache.weightOf(script);
        boolean isStored = unchecked.remove(script.digest(), result) && isValid;
        if (isStored) {
            others.put(script);
        }
        return isStored;
    }

    /// Returns whether a script is stored, once the compiler has decided that.
    synchronized CompletableFuture<Boolean> has(String digest) {
        CompletableFuture<Boolean> result = unchecked.get(digest);
        return result == null
                ? CompletableFuture.completedFuture(get(digest) != null)
                : result.exceptionally(_ -> false);
    }

    synchronized List<ScriptSource> loaded() {
        return loaded.all();
    }

    synchronized void clear() {
        loaded.clear();
        others.clear();
        unchecked.clear();
    }
}
