/// Commands that read, write and delete whole keys: they turn arguments into operations, and outcomes into replies.
///
/// Strings, counters, bits and HyperLogLogs are such keys. Commands that read bits read the whole value, as `GET` does;
/// there are none that change bits, since replicas merge whole values. Of the elements of a HyperLogLog only the
/// registers go to replicas, which merge them ([io.murmur.leaderless.value.type.hyperloglog.Registers]).
///
/// Source: the replies of Redis 7. Entry: [io.murmur.server.redis.data.DataCommands]. `actor.coordinator` carries
/// operations out, and `server.redis.connection` keeps the order of replies.
@NullMarked
package io.murmur.server.redis.data;

import org.jspecify.annotations.NullMarked;
