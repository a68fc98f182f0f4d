/// Runs the `engine` on leaderless keys. The engine sees each key as readers see it ([VisibleKeys]). It reports the
/// meaning of its changes, and [EffectRecorder] turns them into the same mutations that plain commands create. So
/// concurrent commands merge by the same rules, whichever way they came.
///
/// Start with [EngineRunner], which executes a [Program] in a lane. A command that only reads runs on the client's node
/// instead, on the objects of ordinary reads. The design is in `src/docs/internals/types.md`, "Commands".
///
/// Invariants:
///
/// - A program is executed at most once, and its rows and pages are never stored or sent.
/// - After the effects are applied, readers see what the engine has computed.
@NullMarked
package io.murmur.leaderless.execution;

import org.jspecify.annotations.NullMarked;
