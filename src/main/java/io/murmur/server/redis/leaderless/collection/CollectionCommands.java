package io.murmur.server.redis.leaderless.collection;

import io.murmur.encoding.KeyType;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.leaderless.data.DataDependencies;

/// Registers the set and hash commands for leaderless (`active` and `passive`) keys. The `engine` package implements
/// the same commands for `raft` and `paxos` keys.
public final class CollectionCommands {

    private final ElementAccess sets;
    private final ElementAccess hashes;

    public CollectionCommands(DataDependencies dependencies) {
        this.sets = new ElementAccess(dependencies, KeyType.SET);
        this.hashes = new ElementAccess(dependencies, KeyType.HASH);
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        var set = new SetCommands(sets);
        registry.serve("SADD", set::add)
                .serve("SREM", set::remove)
                .serve("SISMEMBER", set::isMember)
                .serve("SMISMEMBER", set::areMembers)
                .serve("SMEMBERS", set::members)
                .serve("SCARD", set::size)
                .serve("SRANDMEMBER", set::random)
                .serve("SSCAN", set::scan);
        var algebra = new SetAlgebra(sets);
        registry.serve("SINTER", algebra::intersection)
                .serve("SUNION", algebra::union)
                .serve("SDIFF", algebra::difference)
                .serve("SINTERCARD", algebra::intersectionSize);
        var hash = new HashCommands(hashes);
        registry.serve("HSET", hash::set)
                .serve("HMSET", hash::setAndReplyOk)
                .serve("HINCRBY", hash::increment)
                .serve("HDEL", hash::remove)
                .serve("HGET", hash::get)
                .serve("HMGET", hash::getMany)
                .serve("HTTL", hash::reportNoExpiry)
                .serve("HPTTL", hash::reportNoExpiry)
                .serve("HEXPIRETIME", hash::reportNoExpiry)
                .serve("HPEXPIRETIME", hash::reportNoExpiry)
                .serve("HPERSIST", hash::reportNoExpiry)
                .serve("HGETALL", hash::getAll)
                .serve("HEXISTS", hash::exists)
                .serve("HLEN", hash::size)
                .serve("HKEYS", hash::fieldNames)
                .serve("HVALS", hash::values)
                .serve("HSTRLEN", hash::valueLength)
                .serve("HSCAN", hash::scan)
                .serve("HRANDFIELD", hash::random);
    }
}
