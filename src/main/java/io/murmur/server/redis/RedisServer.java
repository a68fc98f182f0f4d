package io.murmur.server.redis;

import io.murmur.access.Users;
import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.load.Samples;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.trace.Activity;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.resp.WriteLimits;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.server.redis.admin.ScriptInfo;
import io.murmur.server.redis.backup.BackupListener;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.causal.WrittenEvents;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.cluster.TopologyView;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.connection.ConnectionDependencies;
import io.murmur.server.redis.connection.LargeArguments;
import io.murmur.server.redis.connection.MemoryBudget;
import io.murmur.server.redis.connection.WriteGate;
import io.murmur.server.redis.group.CommandMeter;
import io.murmur.server.redis.group.FunctionStore;
import io.murmur.server.redis.leaderless.data.ExpiryOptions;
import io.murmur.server.redis.link.LinkService;
import io.murmur.server.redis.move.EarlierAttempts;
import io.murmur.server.redis.move.MoveServices;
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
import io.murmur.transport.link.LinkThread;
import io.murmur.transport.link.SocketDriver;
import io.murmur.transport.tls.ServerTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The server that Redis clients connect to. On the *cluster port*, this node presents itself as a member of a Redis
/// Cluster. On the *plain port*, it presents itself as a single Redis server that has all keys. On the optional
/// *sentinel port*, it is only a Redis Sentinel.
///
/// The node first calls [#bind], and calls [#open] when it is ready to serve. All ports share their limits,
/// statistics and list of connections. Starting and stopping block the calling thread. Everything else runs on Netty
/// event loops.
public final class RedisServer {

    private static final Logger LOG = LoggerFactory.getLogger(RedisServer.class);

    /// The silence after which a connection gets a TCP keepalive. Load balancers and NAT gateways forget a quiet
    /// connection after as little as four minutes, and the kernel's default is two hours.
    static final int KEEPALIVE_IDLE_SECONDS = 120;

    private static final int KEEPALIVE_INTERVAL_SECONDS = 60;
    private static final int KEEPALIVE_PROBES = 3;

    private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

    private final RedisServerSettings settings;
    private final ConnectionDependencies dependencies;
    private final EventLoopGroup eventLoops;
    private final boolean ownsEventLoops;
    private final SocketDriver driver;
    private final ConnectionGate gate;
    private final ShownClusterCache clusterCache;
    private final Sentinel sentinel;
    private final Channel clusterListener;
    private final @Nullable Channel plainListener;
    private final @Nullable Channel sentinelListener;
    private final List<Channel> listeners = new ArrayList<>();

    /// The parts of the node that the server depends on.
    ///
    /// @param operations executes the operations of commands on leaderless keys
    /// @param cluster the members and slots that clients are shown. It is read once before [#bind] returns
    /// @param topology the view of the cluster for clients that choose nodes themselves, such as Sentinel clients
    /// @param namespaces gives the namespace of a key, which determines how its values are shown
    /// @param users the users that may log in, and their permissions
    /// @param broker delivers published messages to subscribers
    /// @param tracking notifies clients when keys that they have cached change
    /// @param monitors shows commands to the clients in `MONITOR`
    /// @param statistics the counters of the rest of the node, for `INFO`
    /// @param backups learns what backup clients report
    /// @param live the settings that change without a restart
    /// @param tls null if connections are not encrypted
    /// @param raft null if the node cannot have `raft` or `paxos` namespaces
    /// @param links receives what linked clusters send
    /// @param moves serves moves of keys between protocols
    public record Services(
            WriteLimits writeLimits,
            ClientOperations operations,
            ClusterView cluster,
            TopologyView topology,
            NamespaceSource namespaces,
            Users users,
            Broker broker,
            Tracking tracking,
            Monitors monitors,
            NodeStatistics statistics,
            BackupListener backups,
            LiveSettings live,
            @Nullable ServerTls tls,
            @Nullable RaftServices raft,
            LinkService links,
            MoveServices moves) {

        /// Returns the services with which commands use the hidden copy of a move.
        Services withHiddenCopy(GroupPlan hidden, RaftServices groups) {
            var hiddenGroups = new RaftServices(
                    () -> hidden,
                    groups.commands(),
                    groups.meter(),
                    groups.scriptInfo(),
                    groups.thread(),
                    groups.functions());
            return new Services(
                    writeLimits,
                    moves.leaderless(),
                    cluster,
                    topology,
                    hidden.settings(),
                    users,
                    broker,
                    tracking,
                    monitors,
                    statistics,
                    backups,
                    live,
                    tls,
                    hiddenGroups,
                    links,
                    moves);
        }
    }

    /// The dependencies of commands on keys of `raft` and `paxos` namespaces.
    ///
    /// @param thread the thread of the shard, which runs all groups. If the server is configured with one thread,
    ///     this thread also serves the connections, so that commands need not be passed between threads
    public record RaftServices(
            Supplier<GroupPlan> plan,
            ClientCommands commands,
            CommandMeter meter,
            ScriptInfo scriptInfo,
            LinkThread thread,
            FunctionStore functions) {}

    private RedisServer(RedisServerSettings settings, Services services, RandomGenerator random) throws IOException {
        this.settings = settings;
        RaftServices raft = services.raft();
        // Connections move between event loops, so all of them need the same driver.
        this.driver = raft == null ? SocketDriver.choose(true) : raft.thread().driver();
        InstantSource wallClock = InstantSource.system();
        ClusterView cluster = services.cluster();
        SlowLog slowLog =
                new SlowLog(services.live()::slowNanos, wallClock, new ShownClusterCache(cluster, ServerMode.CLUSTER));
        GroupQueries queries = raft == null
                ? null
                : new GroupQueries(raft.plan(), raft.commands(), (int) settings.commandTimeoutMillis());
        this.dependencies = new ConnectionDependencies(
                cluster.current().self().id(),
                cluster,
                settings.connectionLimits(),
                services.operations(),
                new SessionDirectory(services.users()),
                new ServerStatistics(),
                new LookupCounter(
                        new LookupCommands(services.users().commands()),
                        services.namespaces(),
                        new ExpiryOptions(cluster)::now,
                        services.statistics().keys(),
                        services.statistics().capacities()),
                new MemoryBudget(settings.totalBytesMax()),
                LargeArguments.forHeap(
                        Runtime.getRuntime().maxMemory(),
                        () -> settings.value().isConfigured() || cluster.acceptsLargeValues()),
                new WriteGate(services.namespaces(), services.statistics().capacities()),
                services.moves().gate(),
                new EarlierAttempts(services.namespaces(), services.users().commands(), queries, wallClock),
                slowLog,
                new CommandSampler(services.namespaces(), slowLog, System.nanoTime()),
                new WrittenEvents(cluster.current().partitions(), services.namespaces()),
                new KeyEvents(services.broker()),
                services.tracking(),
                services.monitors(),
                driver.newLoops("redis-subscribers", settings.pubsub().threads()),
                wallClock);
        this.sentinel =
                new Sentinel(settings.sentinel(), services.topology(), services.broker(), dependencies.sessions());
        ServerCommands commands =
                new ServerCommands(settings, services, dependencies, sentinel, queries, random.nextLong());
        this.clusterCache = new ShownClusterCache(cluster, ServerMode.CLUSTER);
        CommandRegistry clusterCommands = commands.buildRegistry(clusterCache);
        CommandRegistry plainCommands = commands.buildRegistry(new ShownClusterCache(cluster, ServerMode.STANDALONE));
        ServerTls tls = services.tls();
        ClientEncryption encryption =
                tls == null ? null : new ClientEncryption(tls, services.users().audit());
        // A single-threaded server borrows the shard's thread (see `RaftServices`).
        this.ownsEventLoops = raft == null || settings.threads() > 1;
        this.eventLoops = raft == null || ownsEventLoops
                ? driver.newLoops("redis-door", settings.threads())
                : raft.thread().eventLoopGroup();
        this.gate = new ConnectionGate(settings.connectionsMax(), dependencies, encryption, eventLoops.next());
        try {
            this.clusterListener = listen(settings.port(), "murmur.ports.redis", clusterCommands);
            // A configured port is bound before the plain port, whose default may have the same number.
            this.sentinelListener = listenOnSentinelPort(commands, cluster);
            this.plainListener = listenOnPlainPort(plainCommands);
        } catch (IOException bindFailure) {
            closeListeners();
            gate.closeAll(CLOSE_TIMEOUT_MILLIS);
            shutDownLoops();
            throw bindFailure;
        }
    }

    /// Creates the server and binds its ports. Clients can connect at once, but are served only after [#open].
    ///
    /// @param random generates the prefix of this run's operation ids. The prefix must differ at every start
    /// @throws IOException if an address cannot be bound
    public static RedisServer bind(RedisServerSettings settings, Services services, RandomGenerator random)
            throws IOException {
        return new RedisServer(settings, services, random);
    }

    private Channel listen(int port, String settingName, CommandRegistry registry) throws IOException {
        RedisServerSettings.Pipeline pipeline = settings.pipeline();
        var bootstrap = new ServerBootstrap();
        driver.keepAlive(bootstrap, KEEPALIVE_IDLE_SECONDS, KEEPALIVE_INTERVAL_SECONDS, KEEPALIVE_PROBES);
        ChannelFuture bindFuture = bootstrap
                .group(eventLoops)
                .channel(driver.listenerType())
                .option(ChannelOption.SO_BACKLOG, settings.backlog())
                .option(ChannelOption.SO_REUSEADDR, true)
                // No connection is accepted until `open` turns this on. Until then, clients wait in the backlog.
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                // If a client closes its side of the connection, the commands that it has already sent must still be
                // read and executed.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.AUTO_CLOSE, false)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(pipeline.outputLowBytes(), pipeline.outputHighBytes()))
                .childHandler(gate.initializer(registry))
                .bind(settings.bindHost(), port)
                .awaitUninterruptibly();
        if (!bindFuture.isSuccess()) {
            throw new IOException(
                    "the Redis server cannot listen on"
                            + " " + settings.bindHost() + ":" + port + " (murmur.node.bind, " + settingName
                            + "): " + bindFuture.cause().getMessage(),
                    bindFuture.cause());
        }
        listeners.add(bindFuture.channel());
        return bindFuture.channel();
    }

    /// Binds the sentinel port. Returns null if none is configured.
    private @Nullable Channel listenOnSentinelPort(ServerCommands commands, ClusterView cluster) throws IOException {
        Integer port = settings.sentinel().port();
        return port == null
                ? null
                : listen(
                        port,
                        "murmur.ports.sentinel",
                        commands.buildRegistry(new ShownClusterCache(cluster, ServerMode.SENTINEL)));
    }

    /// Binds the plain port. If the port is in use, startup fails only if the operator has configured it explicitly.
    /// If it is merely the default, this method logs a warning and returns null.
    private @Nullable Channel listenOnPlainPort(CommandRegistry registry) throws IOException {
        RedisServerSettings.SinglePort port = settings.single();
        try {
            return listen(port.number(), "murmur.ports.single", registry);
        } catch (IOException bindFailure) {
            if (port.isRequired()) {
                throw bindFailure;
            }
            LOG.warn(
                    "This node has no plain port for clients without cluster support: murmur.ports.single is"
                            + " not set, and the default port is in use ({})",
                    bindFailure.getMessage());
            return null;
        }
    }

    /// Starts serving clients.
    public void open() {
        clusterCache.open();
        listeners.forEach(listener -> listener.config().setAutoRead(true));
    }

    /// Returns the number of the cluster port.
    public int port() {
        return portOf(clusterListener);
    }

    /// Returns the number of the plain port, or 0 if the node has none.
    public int singlePort() {
        return plainListener == null ? 0 : portOf(plainListener);
    }

    /// Returns the number of the sentinel port, or 0 if the node has none.
    public int sentinelPort() {
        return sentinelListener == null ? 0 : portOf(sentinelListener);
    }

    private static int portOf(Channel channel) {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /// Returns the sentinel of this node. The owner of the server must call [Sentinel#tick] regularly.
    public Sentinel sentinel() {
        return sentinel;
    }

    /// Returns the server's counters, for metrics.
    public ServerStatistics statistics() {
        return dependencies.statistics();
    }

    /// Returns a summary of recent client commands. Calling this method starts the sampling of commands, or keeps it
    /// running.
    public Activity activity() {
        return dependencies.sampler().readActivity(System.nanoTime());
    }

    /// Like [#activity], but returns only the loads, in a form that can be added to those of other nodes.
    public Samples samples() {
        return dependencies.sampler().readSamples(System.nanoTime());
    }

    /// Returns the number of open connections.
    public int connections() {
        return dependencies.sessions().size();
    }

    /// Registers an action that runs when the server stops listening or one of its threads ends, for any reason.
    public void onTermination(Runnable action) {
        listeners.forEach(listener -> listener.closeFuture().addListener(_ -> action.run()));
        for (EventLoopGroup group : List.of(eventLoops, dependencies.subscriberLoops())) {
            group.forEach(loop -> loop.terminationFuture().addListener(_ -> action.run()));
        }
    }

    /// Stops the server. It stops accepting connections and commands, waits up to `drainMillis` for the replies to
    /// the commands already received, and then closes all connections. A client that got no reply cannot know
    /// whether its command was executed.
    public void stop(long drainMillis) {
        closeListeners();
        for (Session session : dependencies.sessions().all()) {
            session.link().drain();
        }
        gate.awaitAllClosed(drainMillis);
        gate.closeAll(CLOSE_TIMEOUT_MILLIS);
        shutDownLoops();
    }

    private void closeListeners() {
        listeners.forEach(listener -> listener.close().awaitUninterruptibly());
    }

    private void shutDownLoops() {
        shutDown(dependencies.subscriberLoops());
        if (ownsEventLoops) {
            shutDown(eventLoops);
        }
    }

    private static void shutDown(EventLoopGroup group) {
        group.shutdownGracefully(0, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
