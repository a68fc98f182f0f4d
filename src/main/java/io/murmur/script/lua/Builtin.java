package io.murmur.script.lua;

import java.util.function.Function;

/// A function written in Java.
///
/// @param name for messages about its arguments
public record Builtin(String name, Function<Arguments, Object[]> body, int identity) implements Callable {
    public Builtin(String name, Function<Arguments, Object[]> body, Budget budget) {
        this(name, body, budget.nextIdentity());
    }
}
