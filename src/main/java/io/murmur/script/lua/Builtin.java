package io.murmur.script.lua;

import java.util.function.Function;

/// A Lua function that is implemented in Java.
///
/// @param name the name that appears in errors about its arguments
/// @param retainedBytes the memory that `body` keeps between calls
public record Builtin(String name, Function<Arguments, Object[]> body, int identity, long retainedBytes)
        implements Callable {
    public Builtin(String name, Function<Arguments, Object[]> body, Budget budget) {
        this(name, body, budget.nextIdentity(), 0);
    }

    /// Creates a function that keeps `retainedBytes` of memory between calls.
    public static Builtin withRetainedBytes(
            long retainedBytes, String name, Function<Arguments, Object[]> body, Budget budget) {
        return new Builtin(name, body, budget.nextIdentity(), retainedBytes);
    }
}
