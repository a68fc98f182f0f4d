/// Runs Lua 5.1 within a [Budget]. LuaJ compiles the source; the values and the interpreter are here, since those of
/// LuaJ cannot count work and memory.
///
/// Entry classes: [Compiler] and [Interpreter]. Nothing here is thread-safe. The functions that scripts call are in
/// `library`.
@NullMarked
package io.murmur.script.lua;

import org.jspecify.annotations.NullMarked;
