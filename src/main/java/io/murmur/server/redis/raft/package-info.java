/// Commands on keys of `raft` namespaces, and transactions.
///
/// [io.murmur.server.redis.raft.RaftCommands] finds the group of a command's keys and sends the command to its
/// leader, where the engine carries it out. All commands of a transaction go there at once. Nothing here knows what
/// a command does.
@NullMarked
package io.murmur.server.redis.raft;

import org.jspecify.annotations.NullMarked;
