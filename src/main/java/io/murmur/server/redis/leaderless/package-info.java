/// The Redis commands for keys of leaderless (`active` and `passive`) namespaces.
///
/// These handlers turn a command into operations for `actor.coordinator`. For `raft` and `paxos` keys,
/// `server.redis.group` sends the command to a group instead, where `engine` executes it. Start reading in the
/// subpackage `data`, which has `GET` and `SET`.
@NullMarked
package io.murmur.server.redis.leaderless;

import org.jspecify.annotations.NullMarked;
