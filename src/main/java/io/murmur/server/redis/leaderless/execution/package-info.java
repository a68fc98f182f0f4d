/// Gives the commands on leaderless (`active` and `passive`) keys to the `engine`, and handles their transactions.
///
/// [EngineCommands] chooses where a command runs: on this node if it only reads, and otherwise at the first replica of
/// its keys. [CommandKind] says which commands need `conditions = best-effort`. The plain commands that take a single
/// round, such as `SET` and `SADD`, have their handlers in `server.redis.leaderless.data`.
@NullMarked
package io.murmur.server.redis.leaderless.execution;

import org.jspecify.annotations.NullMarked;
