/// Lua scripts as commands of the engine: `EVAL` and its variants, and `SCRIPT`.
///
/// A script sees its workspace and nothing else, leaves nothing behind for the next one, and ends within a budget.
/// Entry class: [ScriptCommands]. The language is in `lua`, its libraries in `library`.
@NullMarked
package io.murmur.script;

import org.jspecify.annotations.NullMarked;
