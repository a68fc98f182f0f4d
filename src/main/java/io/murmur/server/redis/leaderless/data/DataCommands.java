package io.murmur.server.redis.leaderless.data;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.engine.text.SetOptions;
import io.murmur.server.redis.causal.WrittenEvents;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.link.LinkService;

/// Registers the plain commands on leaderless (`active` and `passive`) keys, such as `GET`, `SET`, `DEL` and `SADD`.
public final class DataCommands {

    private final DataDependencies dependencies;
    private final ShownClusterCache cluster;
    private final WrittenEvents writtenEvents;
    private final LinkService links;

    /// @param writtenEvents the events that were written through this server, which `WAIT` needs
    public DataCommands(
            DataDependencies dependencies, ShownClusterCache cluster, WrittenEvents writtenEvents, LinkService links) {
        this.dependencies = dependencies;
        this.cluster = cluster;
        this.writtenEvents = writtenEvents;
        this.links = links;
    }

    /// Registers the handlers of these commands in `registry`.
    ///
    /// @param engine executes the options that these handlers do not have
    public void registerIn(CommandRegistry registry, CommandHandler engine) {
        var readCommands = new ReadCommands(dependencies);
        registry.serve("GET", readCommands::get)
                .serve("MGET", readCommands::mget)
                .serve("TYPE", readCommands::type)
                .serve("EXISTS", readCommands::exists)
                .serve("TOUCH", readCommands::exists);
        var writeCommands = new WriteCommands(dependencies, engine);
        registry.serve("SET", writeCommands::set)
                .serve("SETEX", writeCommands::setEx)
                .serve("PSETEX", writeCommands::psetEx)
                .serve("MSET", writeCommands::mset)
                .serve("MSETEX", writeCommands::msetEx, SetOptions::readsValue)
                .serve("DELEX", writeCommands::delEx)
                .serve("DEL", writeCommands::delete)
                .serve("UNLINK", writeCommands::delete);
        var counterCommands = new CounterCommands(dependencies);
        registry.serve("INCR", counterCommands::increment)
                .serve("DECR", counterCommands::decrement)
                .serve("INCRBY", counterCommands::incrementBy)
                .serve("DECRBY", counterCommands::decrementBy);
        registerExpiryCommands(registry, engine);
        var contextCommands = new ContextCommands(dependencies, cluster);
        registry.serve("KV.GET", contextCommands::get)
                .serve("KV.SET", contextCommands::set)
                .serve("KV.DEL", contextCommands::delete);
        new CollectionCommands(dependencies, engine).registerIn(registry);
        new HyperLogLogCommands(dependencies).registerIn(registry);
        new ObjectCommands(dependencies).registerIn(registry);
        new WaitCommand(writtenEvents, cluster, links).registerIn(registry);
    }

    private void registerExpiryCommands(CommandRegistry registry, CommandHandler engine) {
        var expiryCommands = new ExpiryCommands(dependencies, engine);
        registry.serve("EXPIRE", call -> expiryCommands.expire(call, Expiry.EX))
                .serve("PEXPIRE", call -> expiryCommands.expire(call, Expiry.PX))
                .serve("EXPIREAT", call -> expiryCommands.expire(call, Expiry.EXAT))
                .serve("PEXPIREAT", call -> expiryCommands.expire(call, Expiry.PXAT))
                .serveExclusively("PERSIST", expiryCommands::persist)
                .serveExclusively("GETEX", expiryCommands::getEx)
                .serve("TTL", expiryCommands::ttl)
                .serve("PTTL", expiryCommands::pttl)
                .serve("EXPIRETIME", expiryCommands::expireTime)
                .serve("PEXPIRETIME", expiryCommands::pexpireTime);
    }
}
