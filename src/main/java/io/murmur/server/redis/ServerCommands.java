package io.murmur.server.redis;

import io.murmur.capacity.Capacities;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.engine.Engine;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandTable;
import io.murmur.server.redis.admin.AdminCommands;
import io.murmur.server.redis.admin.MonitorCommand;
import io.murmur.server.redis.admin.ServerFacts;
import io.murmur.server.redis.admin.SessionCommands;
import io.murmur.server.redis.admin.TrackingCommands;
import io.murmur.server.redis.backup.BackupCommands;
import io.murmur.server.redis.backup.FeedCommands;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.backup.KeyDumps;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.HiddenTarget;
import io.murmur.server.redis.command.ReadRecorder;
import io.murmur.server.redis.connection.ConnectionDependencies;
import io.murmur.server.redis.group.FencedCommands;
import io.murmur.server.redis.group.FunctionCommands;
import io.murmur.server.redis.group.GroupRouter;
import io.murmur.server.redis.group.GroupSender;
import io.murmur.server.redis.group.GroupTransactions;
import io.murmur.server.redis.group.NamespaceErrors;
import io.murmur.server.redis.group.TransactionCommands;
import io.murmur.server.redis.keyspace.IdleTimeCommand;
import io.murmur.server.redis.keyspace.KeyspaceCommands;
import io.murmur.server.redis.keyspace.KeyspaceLines;
import io.murmur.server.redis.leaderless.copy.CopyCommands;
import io.murmur.server.redis.leaderless.data.DataCommands;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.server.redis.leaderless.data.ExpiryOptions;
import io.murmur.server.redis.leaderless.data.OperationIds;
import io.murmur.server.redis.leaderless.execution.EngineCommands;
import io.murmur.server.redis.leaderless.execution.ExecutionDependencies;
import io.murmur.server.redis.leaderless.execution.LeaderlessTransactions;
import io.murmur.server.redis.link.LinkCommands;
import io.murmur.server.redis.move.MoveCommands;
import io.murmur.server.redis.move.SentCommands;
import io.murmur.server.redis.pubsub.KeyEvents;
import io.murmur.server.redis.pubsub.PubSubCommands;
import io.murmur.server.redis.scripts.NodeScripts;
import io.murmur.server.redis.scripts.ScriptSubcommands;
import io.murmur.server.redis.sentinel.Roles;
import io.murmur.server.redis.sentinel.Sentinel;
import io.murmur.server.redis.sentinel.SentinelCommands;
import io.murmur.server.redis.sentinel.SentinelPort;
import io.murmur.server.redis.statistics.RefusedCommands;
import io.murmur.server.redis.trace.TraceCommands;
import io.murmur.server.redis.users.UserCommands;
import io.murmur.shard.GroupPlan;
import org.jspecify.annotations.Nullable;

/// Builds the [CommandRegistry] of each port by registering the handlers of all commands. The ports have mostly the
/// same handlers, but present the node as a cluster member, as a single server, or as a sentinel.
final class ServerCommands {

    private final RedisServerSettings settings;
    private final RedisServer.Services services;
    private final ConnectionDependencies connectionDependencies;
    private final DataDependencies dataDependencies;
    private final AccessLog accessLog;
    private final Sentinel sentinel;
    private final @Nullable GroupQueries queries;
    private final NodeScripts scripts;
    private final SentCommands sent;
    private @Nullable HiddenTarget lastTarget;

    /// @param queries null if the node runs no groups
    /// @param operationIdPrefix the prefix of this run's operation ids, chosen at random at each start
    ServerCommands(
            RedisServerSettings settings,
            RedisServer.Services services,
            ConnectionDependencies connectionDependencies,
            Sentinel sentinel,
            @Nullable GroupQueries queries,
            long operationIdPrefix) {
        this.settings = settings;
        this.services = services;
        this.sentinel = sentinel;
        this.connectionDependencies = connectionDependencies;
        this.dataDependencies = new DataDependencies(
                services.namespaces(),
                new OperationIds(operationIdPrefix, connectionDependencies.wallClock()),
                new Arguments(settings.keyBytesMax()),
                new ExpiryOptions(services.cluster()));
        this.accessLog = new AccessLog(services.users().audit(), connectionDependencies.wallClock());
        this.queries = queries;
        this.sent = new SentCommands(services.namespaces(), services.users().commands(), System::nanoTime);
        this.scripts = ScriptHost.open(services, queries);
    }

    /// Creates the commands for the hidden copy of a move. They share the scripts and the operation ids.
    private ServerCommands(ServerCommands visible, RedisServer.Services hidden) {
        DataDependencies data = visible.dataDependencies;
        this.settings = visible.settings;
        this.services = hidden;
        this.sentinel = visible.sentinel;
        this.connectionDependencies = visible.connectionDependencies;
        this.dataDependencies =
                new DataDependencies(hidden.namespaces(), data.operationIds(), data.arguments(), data.expiryOptions());
        this.accessLog = visible.accessLog;
        this.queries = null;
        this.scripts = visible.scripts;
        this.sent = new SentCommands(hidden.namespaces(), services.users().commands(), System::nanoTime);
    }

    /// Returns the commands that write to the hidden copy of a run. All connections of the mover share them.
    private synchronized HiddenTarget targetOf(long run, RedisServer.RaftServices groups, ShownClusterCache cluster) {
        if (lastTarget == null || lastTarget.run() != run) {
            GroupPlan plan = groups.plan().get();
            GroupPlan hidden = plan.hidden();
            KeyMove move = plan.settings().move();
            if (hidden == null || move == null || move.run() != run || move.isDecided()) {
                throw new CommandError(MoveCommands.ENDED.code(), MoveCommands.ENDED.message());
            }
            RedisServer.Services hiddenServices = services.withHiddenCopy(hidden, groups);
            lastTarget = new HiddenTarget(
                    run, new ServerCommands(this, hiddenServices).buildRegistry(cluster), hiddenServices.operations());
        }
        return lastTarget;
    }

    /// Builds the registry for the port whose clients see this view of the cluster.
    CommandRegistry buildRegistry(ShownClusterCache cluster) {
        CommandTable table = services.users().commands();
        ServerMode mode = cluster.mode();
        Capacities capacities = services.statistics().capacities();
        RefusedCommands refused = services.statistics().refused();
        CommandRegistry registry = new CommandRegistry(
                table,
                accessLog,
                new ReadRecorder(capacities),
                sent::record,
                settings.arguments().othersMax());
        if (mode == ServerMode.SENTINEL) {
            registry.restrict(SentinelPort::refusalOf);
        }
        Roles roles = new Roles(sentinel, mode);
        RedisServer.RaftServices groupServices = services.raft();
        var engineCommands = new EngineCommands(
                new ExecutionDependencies(
                        dataDependencies,
                        new Engine(settings.valueBytesMax()),
                        new KeyEvents(services.broker()),
                        groupServices == null ? () -> 0 : groupServices.functions()::version,
                        scripts,
                        refused,
                        settings.valueBytesMax()),
                registry);
        new DataCommands(dataDependencies, cluster, connectionDependencies.writtenEvents(), services.links())
                .registerIn(registry, engineCommands::execute);
        new KeyspaceCommands(
                        dataDependencies,
                        cluster,
                        services.tracking(),
                        accessLog,
                        groupServices == null
                                ? null
                                : new KeyspaceCommands.Groups(groupServices.plan(), groupServices.commands(), (int)
                                        settings.connectionLimits().commandTimeoutMillis()))
                .registerIn(registry);
        new CopyCommands(dataDependencies, cluster, settings.valueBytesMax()).registerIn(registry);
        new IdleTimeCommand(
                        registry,
                        dataDependencies.arguments(),
                        capacities,
                        services.statistics().idleTimes())
                .register();

        ServerFacts serverFacts = new ServerFacts(
                settings.serverName(),
                version(),
                connectionDependencies.wallClock().millis(),
                settings.connectionsMax(),
                settings.valueBytesMax(),
                services.writeLimits(),
                settings.threads(),
                services.live(),
                cluster,
                services.topology(),
                roles,
                connectionDependencies.sessions(),
                connectionDependencies.statistics(),
                services.statistics(),
                services.namespaces(),
                services.users().audit(),
                services.broker(),
                services.tracking(),
                connectionDependencies.wallClock());
        var admin = new AdminCommands(serverFacts, table, new KeyspaceLines(dataDependencies, cluster)::build);
        admin.registerIn(registry);
        if (groupServices != null && queries != null && mode == ServerMode.STANDALONE) {
            admin.serveScripts(groupServices.scriptInfo());
        }
        new UserCommands(serverFacts, services.users(), accessLog, table).registerIn(registry);
        new PubSubCommands(services.broker(), mode, settings.keyBytesMax()).registerIn(registry);
        new SentinelCommands(sentinel, roles, cluster).registerIn(registry);
        new TrackingCommands(services.tracking(), connectionDependencies.sessions()).registerIn(registry);
        new MonitorCommand(services.monitors(), connectionDependencies.sessions(), mode).registerIn(registry);
        new TraceCommands(cluster, connectionDependencies.slowLog()).registerIn(registry);
        RedisServer.RaftServices raft = services.raft();
        var scriptSubcommands = new ScriptSubcommands(scripts, services.namespaces(), accessLog);
        scriptSubcommands.registerIn(registry);
        GroupTransactions transactions = null;
        FunctionCommands functions = null;
        if (raft != null) {
            var sender = new GroupSender(raft.plan(), raft.commands(), raft.meter(), cluster, accessLog, (int)
                    settings.commandTimeoutMillis());
            transactions = new GroupTransactions(sender, dataDependencies.arguments());
            // The router sends commands on `raft` and `paxos` keys to their groups, bypassing the handlers above.
            registry.route(new GroupRouter(
                    sender, transactions, dataDependencies.arguments(), cluster, raft.functions(), scriptSubcommands));
            functions = new FunctionCommands(
                    sender, raft.functions(), scripts, services.namespaces(), mode, settings.commandTimeoutMillis());
        }
        FunctionCommands.register(functions, registry);
        new FencedCommands(
                        registry, table, raft == null ? () -> null : raft.plan(), dataDependencies.arguments(), refused)
                .register();
        new TransactionCommands(transactions, new LeaderlessTransactions(engineCommands), refused).registerIn(registry);
        new BackupCommands(dataDependencies, serverFacts, accessLog, queries, services.backups()).registerIn(registry);
        if (raft == null || queries == null) {
            MoveCommands.registerEndedIn(registry);
        } else {
            new MoveCommands(
                            services.moves(),
                            connectionDependencies.sessions(),
                            queries,
                            new KeyDumps(dataDependencies, cluster, queries),
                            sent,
                            scripts,
                            run -> targetOf(run, raft, cluster))
                    .registerIn(registry);
        }
        new FeedCommands(services.namespaces(), queries).registerIn(registry);
        new LinkCommands(services.links(), services.cluster()).registerIn(registry);
        new SessionCommands(cluster, services.links(), services.namespaces()).registerIn(registry);
        engineCommands.registerRemaining(table);
        // Commands that are left without a handler work only in consensus groups. On other keys they get this error.
        return registry.finishRegistration((facts, call) -> {
            NamespaceErrors.recordNeedsRaft(refused, facts.name(), facts, call.request());
            return NamespaceErrors.needsLeader(facts, call, dataDependencies);
        });
    }

    private static String version() {
        // The version comes from the manifest of the jar, so it is missing when the classes run outside a jar.
        String version = RedisServer.class.getPackage().getImplementationVersion();
        return version == null ? "0.0.0" : version;
    }
}
