package io.murmur.server.redis.admin;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Registers the commands that describe or configure the connection, the node and the cluster. None of them reads or
/// writes a key.
public final class AdminCommands {

    private static final List<String> CLUSTER_ONLY_COMMANDS = List.of("READONLY", "READWRITE", "ASKING");
    private static final Reply CLUSTER_DISABLED = Reply.error("This instance has cluster support disabled");

    private final ServerFacts server;
    private final CommandTable table;
    private final InfoCommand info;

    /// @param keyspaceLines computes the lines of `INFO keyspace` and passes them to the consumer, or passes null if
    ///     the keys cannot be counted
    public AdminCommands(
            ServerFacts server, CommandTable table, BiConsumer<Call, Consumer<@Nullable String>> keyspaceLines) {
        this.info = new InfoCommand(server, keyspaceLines);
        this.server = server;
        this.table = table;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        registerConnectionCommands(registry);
        registerClientCommands(registry);
        var facts = new IntrospectionCommands(table);
        registry.serve("COMMAND", facts::allCommands)
                .serve("COMMAND COUNT", facts::count)
                .serve("COMMAND DOCS", facts::docs)
                .serve("COMMAND GETKEYS", facts::keys)
                .serve("COMMAND GETKEYSANDFLAGS", facts::keysAndFlags)
                .serve("COMMAND INFO", facts::info)
                .serve("COMMAND LIST", facts::list);
        var commands = new ServerCommands(server);
        registry.serve("MODULE LIST", call -> call.answer(Replies.EMPTY_ARRAY))
                .serve("CONFIG GET", commands::configGet)
                .serveExclusively("CONFIG SET", commands::configSet)
                .serve("KV.TOPOLOGY", this::topology)
                .serve("TIME", commands::time)
                .serve("LOLWUT", commands::version)
                .serveExclusively("INFO", info::info);
        if (server.cluster().mode() == ServerMode.CLUSTER) {
            registerClusterCommands(registry);
        } else {
            registerClusterErrors(registry);
        }
    }

    /// Lets scripts see the node as the clients of this port see it.
    public void serveScripts(ScriptInfo scripts) {
        scripts.connect(info);
    }

    private void topology(Call call) {
        // A client that knows the topology can move to another node by itself.
        call.session().markUsedForDiscovery();
        call.answer(TopologyCommand.buildReply(
                server.topology().topology(),
                server.namespaces().current(),
                server.writeLimits(),
                server.cluster().wallMillis()));
    }

    private void registerConnectionCommands(CommandRegistry registry) {
        var connection = new ConnectionCommands(server);
        registry.serve("PING", connection::ping)
                .serve("ECHO", connection::echo)
                .serveUnqueued("QUIT", connection::quit)
                .serve("SELECT", connection::select);
    }

    private void registerClientCommands(CommandRegistry registry) {
        var client = new ClientCommands(server);
        registry.serve("CLIENT GETNAME", client::getName)
                .serve("CLIENT SETNAME", client::setName)
                .serve("CLIENT SETINFO", client::setInfo)
                .serve("CLIENT ID", client::id)
                .serve("CLIENT INFO", client::info)
                .serve("CLIENT LIST", client::list)
                .serve("CLIENT KILL", client::kill)
                .serve("CLIENT REPLY", client::reply)
                .serve("CLIENT NO-EVICT", client::ignoreSwitch)
                .serve("CLIENT NO-TOUCH", client::noTouch);
    }

    private void registerClusterCommands(CommandRegistry registry) {
        var cluster = new ClusterCommands(server.cluster());
        registry.serve("READONLY", cluster::ok)
                .serve("READWRITE", cluster::ok)
                .serve("ASKING", cluster::ok)
                .serve("CLUSTER SLOTS", cluster::slots)
                .serve("CLUSTER SHARDS", cluster::shards)
                .serve("CLUSTER NODES", cluster::nodes)
                .serve("CLUSTER INFO", cluster::info)
                .serve("CLUSTER MYID", cluster::myId)
                .serve("CLUSTER MYSHARDID", cluster::myId)
                .serve("CLUSTER KEYSLOT", cluster::keySlot)
                .serve("CLUSTER LINKS", cluster::emptyList)
                .serve("CLUSTER REPLICAS", cluster::replicas)
                .serve("CLUSTER SLAVES", cluster::replicas)
                .serve("CLUSTER COUNT-FAILURE-REPORTS", cluster::failureReports);
    }

    /// Makes the cluster commands reply that cluster support is disabled, as a standalone Redis does. Clients send
    /// `CLUSTER` commands to find out whether the server is a cluster.
    private void registerClusterErrors(CommandRegistry registry) {
        for (CommandFacts facts : table.all()) {
            boolean isClusterCommand =
                    facts.name().startsWith("CLUSTER ") || CLUSTER_ONLY_COMMANDS.contains(facts.name());
            if (facts.isServed() && isClusterCommand) {
                registry.serve(facts.name(), call -> call.answer(CLUSTER_DISABLED));
            }
        }
    }
}
