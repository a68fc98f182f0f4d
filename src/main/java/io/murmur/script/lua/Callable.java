package io.murmur.script.lua;

/// A Lua value of the type function.
public sealed interface Callable permits Builtin, Closure {
    /// Returns the number that stands in for the address of the function.
    int identity();
}
