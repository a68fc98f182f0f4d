/// Implements the sorted set commands for leaderless (`active` and `passive`) keys. The `engine` package implements
/// the same commands for `raft` and `paxos` keys.
///
/// Each member is stored as a separate event that holds its score. Members are not stored in score order, so a range
/// command sorts them after reading the key.
///
/// Start reading at [io.murmur.server.redis.leaderless.sortedset.SortedSetCommands]. The helpers that all collection
/// types share are in `server.redis.leaderless.collection`.
@NullMarked
package io.murmur.server.redis.leaderless.sortedset;

import org.jspecify.annotations.NullMarked;
