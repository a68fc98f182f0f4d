package io.murmur.script.lua;

/// A function as a value of Lua.
public sealed interface Callable permits Builtin, Closure {
    /// The number that stands for its address.
    int identity();
}
