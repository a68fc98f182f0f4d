/// Implements the Redis commands as pure functions: `(keys, command, time, random) -> (changes, reply)`.
///
/// The engine serves all namespaces. `raft` and `paxos` replicate the rows that it changes, and the leaderless
/// protocols the [effects][io.murmur.engine.keyspace.EffectLog] that it reports.
///
/// [Engine] executes a command on a [io.murmur.engine.keyspace.Workspace], which overlays
/// the stored keys with the changes made so far. No code in these packages reads a clock, does I/O or waits.
///
/// Two invariants hold:
///
/// - A command that replies with an error has changed nothing.
/// - The same workspace and command produce the same changes and the same reply on every node.
///
/// Each data type has a subpackage, and `keys` has the commands that work on keys of any type. The replies follow
/// Redis 7, and a test compares them with those of a real Redis server.
@NullMarked
package io.murmur.engine;

import org.jspecify.annotations.NullMarked;
