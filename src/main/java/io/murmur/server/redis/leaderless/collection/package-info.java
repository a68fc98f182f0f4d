/// Implements the set and hash commands for leaderless (`active` and `passive`) keys. The `engine` package implements
/// the same commands for `raft` and `paxos` keys. The sorted set commands in `server.redis.leaderless.sortedset` share
/// the helper classes of this package.
///
/// A command either reads a whole key or changes some of its elements in one operation. Each element is stored as a
/// separate event (see "Hashes, sets and sorted sets" in `src/docs/design-types.md`).
///
/// Start reading at [io.murmur.server.redis.leaderless.collection.CollectionCommands]. Commands on whole keys of any
/// type are in `server.redis.leaderless.data`. The package `leaderless.value` merges elements that were written
/// concurrently, for example on both sides of a network partition.
@NullMarked
package io.murmur.server.redis.leaderless.collection;

import org.jspecify.annotations.NullMarked;
