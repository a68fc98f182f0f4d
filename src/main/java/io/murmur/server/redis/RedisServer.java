package io.murmur.server.redis;

import io.murmur.access.Users;
import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.link.LinkThread;
import io.murmur.machine.trace.Activity;
import io.murmur.pubsub.Broker;
import io.murmur.server.redis.causal.WrittenEvents;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.connection.ConnectionSupplies;
import io.murmur.server.redis.connection.LargeArguments;
import io.murmur.server.redis.connection.MemoryBudget;
import io.murmur.server.redis.data.ExpiryOptions;
import io.murmur.server.redis.group.CommandMeter;
import io.murmur.server.redis.pubsub.KeyEvents;
import io.murmur.server.redis.sentinel.Sentinel;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionDirectory;
import io.murmur.server.redis.statistics.LookupCommands;
import io.murmur.server.redis.statistics.LookupCounter;
import io.murmur.server.redis.statistics.NodeStatistics;
import io.murmur.server.redis.trace.CommandSampler;
import io.murmur.server.redis.trace.SlowLog;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.tls.ServerTls;
import io.murmur.tracking.Tracking;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for Redis clients on two ports: on one this node presents itself as a member of a Redis Cluster, on the
/// other as a single Redis server.
///
/// Both ports share connections, limits and statistics. Starting and stopping block the caller; everything else
/// runs on the event loops of Netty.
public final class RedisServer {

    private static final Logger LOG = LoggerFactory.getLogger(RedisServer.class);
    private static final long CLOSE_MILLIS = 1_000;

    private final RedisServerSettings settings;
    private final ConnectionSupplies supplies;
    private final EventLoopGroup loops;
    private final boolean ownsLoops;
    private final ConnectionGate gate;
    private final ShownClusterCache slots;
    private final Sentinel sentinel;
    private final Channel listener;
    private final @Nullable Channel single;

    /// What the server works with.
    ///
    /// @param operations where commands are submitted
    /// @param cluster the topology that clients are shown; asked once before [#bind] returns
    /// @param namespaces how values of a key are shown
    /// @param users who may log in, and what they may do
    /// @param broker passes messages to subscribers
    /// @param tracking tells clients which keys have changed
    /// @param statistics what the rest of the node counts for `INFO`
    /// @param tls null if connections are not encrypted
    /// @param raft null if there can be no `raft` namespaces
    public record Services(
            ClientOperations operations,
            ClusterView cluster,
            TopologyView topology,
            NamespaceSource namespaces,
            Users users,
            Broker broker,
            Tracking tracking,
            NodeStatistics statistics,
            Runnable backedUp,
            @Nullable ServerTls tls,
            @Nullable RaftServices raft) {}

    /// What commands on keys of `raft` namespaces need.
    ///
    /// @param thread of the shard. Where one thread is enough for all connections it is this one, so that
    ///     no command goes from thread to thread
    public record RaftServices(
            Supplier<GroupPlan> plan, ClientCommands commands, CommandMeter meter, LinkThread thread) {}

    private RedisServer(RedisServerSettings settings, Services services, RandomGenerator random) throws IOException {
        this.settings = settings;
        InstantSource wallClock = InstantSource.system();
        ClusterView cluster = services.cluster();
        SlowLog slowLog = new SlowLog(
                TimeUnit.MILLISECONDS.toNanos(settings.slowMillis()),
                wallClock,
                new ShownClusterCache(cluster, ServerMode.CLUSTER));
        this.supplies = new ConnectionSupplies(
                cluster.current().self().id(),
                settings.connectionLimits(),
                services.operations(),
                new SessionDirectory(services.users()),
                new ServerStatistics(),
                new LookupCounter(
                        new LookupCommands(services.users().commands()),
                        services.namespaces(),
                        new ExpiryOptions(cluster)::now,
                        services.statistics().keys()),
                new MemoryBudget(settings.totalBytesMax()),
                LargeArguments.inHeapOf(
                        Runtime.getRuntime().maxMemory(),
                        () -> settings.value().isChosen() || cluster.takesLargeValues()),
                slowLog,
                new CommandSampler(services.namespaces(), slowLog, System.nanoTime()),
                new WrittenEvents(cluster.current().partitions(), services.namespaces()),
                new KeyEvents(services.broker()),
                services.tracking(),
                loopsOf("redis-subscribers"),
                wallClock);
        this.sentinel =
                new Sentinel(settings.sentinelNames(), services.topology(), services.broker(), supplies.sessions());
        ServerCommands commands = new ServerCommands(settings, services, supplies, sentinel, random.nextLong());
        this.slots = new ShownClusterCache(cluster, ServerMode.CLUSTER);
        CommandRegistry ofCluster = commands.of(slots);
        CommandRegistry ofSingle = commands.of(new ShownClusterCache(cluster, ServerMode.STANDALONE));
        ServerTls tls = services.tls();
        ClientEncryption encryption =
                tls == null ? null : new ClientEncryption(tls, services.users().audit());
        RaftServices raft = services.raft();
        this.ownsLoops = raft == null || raft.plan().get().isEmpty() || settings.threads() > 1;
        this.loops = raft == null || ownsLoops
                ? loopsOf("redis-door")
                : raft.thread().loops();
        this.gate = new ConnectionGate(settings.connectionsMax(), supplies, encryption, loops.next());
        try {
            this.listener = listen(settings.port(), "murmur.ports.redis", ofCluster);
            this.single = listenAsOne(ofSingle);
        } catch (IOException taken) {
            gate.closeAll(CLOSE_MILLIS);
            endLoops();
            throw taken;
        }
    }

    /// Each thread starts with its first connection.
    private EventLoopGroup loopsOf(String name) {
        return new MultiThreadIoEventLoopGroup(
                settings.threads(), new DefaultThreadFactory(name), NioIoHandler.newFactory());
    }

    /// Binds the ports. Clients can connect at once, but are served only after [#open].
    ///
    /// @param random generates the prefix of the operation ids of this start; must never repeat between starts
    /// @throws IOException when the address cannot be bound
    public static RedisServer bind(RedisServerSettings settings, Services services, RandomGenerator random)
            throws IOException {
        return new RedisServer(settings, services, random);
    }

    private Channel listen(int port, String key, CommandRegistry registry) throws IOException {
        RedisServerSettings.Pipeline pipeline = settings.pipeline();
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, settings.backlog())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                // Commands that a client sent before it closed its side of the connection are still to be read and
                // carried out.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.AUTO_CLOSE, false)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(pipeline.outputLowBytes(), pipeline.outputHighBytes()))
                .childHandler(gate.entrance(registry))
                .bind(settings.bindHost(), port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "the Redis server cannot listen on"
                            + " " + settings.bindHost() + ":" + port + " (murmur.node.bind, " + key
                            + "): " + bound.cause().getMessage(),
                    bound.cause());
        }
        return bound.channel();
    }

    /// The default port for a single server may be in use. That must not keep the node from starting; only a
    /// configured one must be free.
    private @Nullable Channel listenAsOne(CommandRegistry registry) throws IOException {
        RedisServerSettings.SinglePort port = settings.single();
        try {
            return listen(port.number(), "murmur.ports.single", registry);
        } catch (IOException taken) {
            if (port.isRequired()) {
                throw taken;
            }
            LOG.warn(
                    "No port for clients that know no cluster: murmur.ports.single is not set, and its default is taken"
                            + " ({})",
                    taken.getMessage());
            return null;
        }
    }

    /// Starts to serve clients.
    public void open() {
        slots.open();
        listener.config().setAutoRead(true);
        if (single != null) {
            single.config().setAutoRead(true);
        }
    }

    /// The port on which this node is a member of a cluster.
    public int port() {
        return portOf(listener);
    }

    /// The port on which this node is a single server; 0 if there is none.
    public int singlePort() {
        return single == null ? 0 : portOf(single);
    }

    private static int portOf(Channel channel) {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /// The sentinel of the plain port, which its owner has to tick.
    public Sentinel sentinel() {
        return sentinel;
    }

    /// Counters for metrics.
    public ServerStatistics statistics() {
        return supplies.statistics();
    }

    /// What clients have done recently. A call starts sampling, or keeps it running.
    public Activity activity() {
        return supplies.sampler().read(System.nanoTime());
    }

    /// Number of open connections.
    public int connections() {
        return supplies.sessions().size();
    }

    /// Calls `action` when the server stops listening or one of its threads ends, for whatever reason.
    public void whenBroken(Runnable action) {
        listener.closeFuture().addListener(_ -> action.run());
        if (single != null) {
            single.closeFuture().addListener(_ -> action.run());
        }
        for (EventLoopGroup group : List.of(loops, supplies.subscriberLoops())) {
            group.forEach(loop -> loop.terminationFuture().addListener(_ -> action.run()));
        }
    }

    /// Stops accepting connections and commands, waits at most `drainMillis` for the replies to commands received
    /// before, then closes. A client that got no reply cannot know whether its command was executed.
    public void stop(long drainMillis) {
        listener.close().awaitUninterruptibly();
        if (single != null) {
            single.close().awaitUninterruptibly();
        }
        for (Session session : supplies.sessions().all()) {
            session.link().drain();
        }
        gate.awaitEnd(drainMillis);
        gate.closeAll(CLOSE_MILLIS);
        endLoops();
    }

    private void endLoops() {
        end(supplies.subscriberLoops());
        if (ownsLoops) {
            end(loops);
        }
    }

    private static void end(EventLoopGroup group) {
        group.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
