package io.murmur.script.lua;

import java.util.function.Function;

/// A function written in Java.
///
/// @param name for messages about its arguments
/// @param heldBytes the memory that `body` keeps between its calls
public record Builtin(String name, Function<Arguments, Object[]> body, int identity, long heldBytes)
        implements Callable {
    public Builtin(String name, Function<Arguments, Object[]> body, Budget budget) {
        this(name, body, budget.nextIdentity(), 0);
    }

    /// A function that keeps `heldBytes` between its calls.
    public static Builtin holding(long heldBytes, String name, Function<Arguments, Object[]> body, Budget budget) {
        return new Builtin(name, body, budget.nextIdentity(), heldBytes);
    }
}
