/// Client connections: decoding commands, ordering their operations, writing replies in order, and limiting memory.
/// Start reading at [io.murmur.server.redis.connection.Connection].
///
/// A connection runs on one event loop, and no other thread touches its fields. Results from other threads arrive
/// through two queues: [io.murmur.server.redis.connection.Completions] for leaderless operations, and
/// [io.murmur.server.redis.connection.Continuations] for everything else, including replies of Raft and Paxos groups.
/// Each queue wakes the event loop once for all results that are ready. Batches form in this way, without waiting for
/// a timer.
@NullMarked
package io.murmur.server.redis.connection;

import org.jspecify.annotations.NullMarked;
