/// Implements the commands that read, write and delete whole leaderless (`active` and `passive`) keys. The `engine`
/// package implements the same commands for `raft` and `paxos` keys.
///
/// A handler converts the arguments of a request to operations, and converts their outcomes to a reply. The package
/// `actor.coordinator` executes the operations, and `server.redis.connection` sends the replies in request order.
///
/// Strings, counters, bitmaps and HyperLogLogs are handled here. A command that reads bits reads the whole value, as
/// `GET` does. No command changes single bits, because replicas merge whole values. `PFADD` sends only the registers
/// to the replicas, not the elements, and the replicas merge them
/// ([io.murmur.leaderless.value.type.hyperloglog.Registers]).
///
/// The replies follow Redis 7. Start reading at [io.murmur.server.redis.leaderless.data.DataCommands].
@NullMarked
package io.murmur.server.redis.leaderless.data;

import org.jspecify.annotations.NullMarked;
