package io.murmur.server.redis.leaderless.data;

import io.murmur.server.redis.causal.WrittenEvents;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.CommandRegistry;

/// Registers the commands that read or write a leaderless (`active` or `passive`) key as a whole, such as `GET`,
/// `SET`, `DEL` and `EXPIRE`. The `engine` package implements the same commands for `raft` and `paxos` keys.
public final class DataCommands {

    private final DataDependencies dependencies;
    private final ShownClusterCache cluster;
    private final WrittenEvents written;

    /// @param written the events that were written through this server, which `WAIT` needs
    public DataCommands(DataDependencies dependencies, ShownClusterCache cluster, WrittenEvents written) {
        this.dependencies = dependencies;
        this.cluster = cluster;
        this.written = written;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        var read = new ReadCommands(dependencies);
        registry.serve("GET", read::get)
                .serve("MGET", read::mget)
                .serve("STRLEN", read::strlen)
                .serve("GETRANGE", read::range)
                .serve("SUBSTR", read::range)
                .serve("TYPE", read::type)
                .serve("EXISTS", read::exists)
                .serve("TOUCH", read::exists);
        var write = new WriteCommands(dependencies);
        registry.serve("SET", write::set)
                .serve("SETEX", write::setEx)
                .serve("PSETEX", write::psetEx)
                .serve("MSET", write::mset)
                .serve("DEL", write::delete)
                .serve("UNLINK", write::delete);
        var counter = new CounterCommands(dependencies);
        registry.serve("INCR", counter::increment)
                .serve("DECR", counter::decrement)
                .serve("INCRBY", counter::incrementBy)
                .serve("DECRBY", counter::decrementBy);
        registerExpiryCommands(registry);
        var context = new ContextCommands(dependencies, cluster);
        registry.serve("KV.GET", context::get).serve("KV.SET", context::set).serve("KV.DEL", context::delete);
        new BitCommands(dependencies).registerIn(registry);
        new HyperLogLogCommands(dependencies).registerIn(registry);
        new ObjectCommands(dependencies).registerIn(registry);
        new WaitCommand(written, cluster).registerIn(registry);
    }

    private void registerExpiryCommands(CommandRegistry registry) {
        var expiry = new ExpiryCommands(dependencies);
        registry.serve("EXPIRE", expiry::expire)
                .serve("PEXPIRE", expiry::pexpire)
                .serve("EXPIREAT", expiry::expireAt)
                .serve("PEXPIREAT", expiry::pexpireAt)
                .serve("PERSIST", expiry::persist)
                .serveAfterEarlier("GETEX", expiry::getEx)
                .serve("TTL", expiry::ttl)
                .serve("PTTL", expiry::pttl)
                .serve("EXPIRETIME", expiry::expireTime)
                .serve("PEXPIRETIME", expiry::pexpireTime);
    }
}
