/// Runs Lua 5.1 within a [Budget]. LuaJ compiles the source code. This package has its own values and its own
/// interpreter, because those of LuaJ cannot count work and memory.
///
/// Start at [Compiler] and [Interpreter]. No class here is thread-safe. The functions that scripts call are in the
/// package `library`.
@NullMarked
package io.murmur.script.lua;

import org.jspecify.annotations.NullMarked;
