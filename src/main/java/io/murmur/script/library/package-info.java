/// Implements the Lua libraries that Redis offers to scripts, except `redis` itself. Each function charges its work
/// and its memory to the budget. No function can access files, processes, clocks or Java classes.
///
/// Start at [Libraries].
@NullMarked
package io.murmur.script.library;

import org.jspecify.annotations.NullMarked;
