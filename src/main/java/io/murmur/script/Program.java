package io.murmur.script;

import io.murmur.script.lua.Interpreter;
import io.murmur.script.lua.Table;

/// The Lua code that the [Sandbox] runs for a command: a script or a function.
interface Program {

    /// Whether a program may write, according to its flags.
    enum Writes {
        /// The script has no `#!lua` line. It may write, unless a read-only command such as `EVAL_RO` runs it.
        UNDECLARED,
        /// The program has flags, but not `no-writes`. Read-only commands reject it.
        DECLARED,
        /// The program has the flag `no-writes`.
        NEVER
    }

    /// Returns the name under which errors mention the program.
    String name();

    Writes writes();

    /// Returns whether the program has the flag `allow-oom`, with which it may use the headroom above a size limit.
    boolean allowsOom();

    /// Runs the program, and returns its result.
    Object run(Interpreter lua, Table keys, Table arguments);
}
