/// Adds Lua scripts to the engine, with the commands `EVAL`, its variants, and `SCRIPT`. It also has the
/// libraries of `FUNCTION` ([Catalog]), and runs their functions for `FCALL` ([FunctionCalls]).
///
/// A script can access only its workspace, leaves no state for the next script, and must finish within a budget.
/// Start at [ScriptCommands]. The package `lua` implements the language, and `library` implements its libraries.
///
/// LuaJ is used only to compile scripts, and the cost of compiling is estimated from the source code. Two existing
/// interpreters were rejected:
///
/// - Native Lua (`party.iroiro.luajava`) exposes neither the instruction hook nor the allocator, and a crash would
///   stop the node.
/// - The LuaJ interpreter can count instructions, but not the cost of concatenation, tables or patterns. Its `pcall`
///   catches Java exceptions, and it prints numbers differently.
@NullMarked
package io.murmur.script;

import org.jspecify.annotations.NullMarked;
