package io.murmur.replication;

import io.murmur.capacity.Capacities;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.config.settings.NodeSettings;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.execution.EngineRunner;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.Catalog;
import io.murmur.script.ScriptCommands;
import io.murmur.server.redis.admin.ScriptInfo;
import io.murmur.server.redis.command.ReadOnlyErrors;
import io.murmur.server.redis.statistics.RefusedCommands;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Creates the runner of each lane, and gives its scripts access to the rest of the node.
///
/// @param functions returns this node's copy of the function libraries
/// @param hasDatabases whether numbered databases are switched on
/// @param laneCount the number of lanes. Each can run a script at the same time, so they share the memory limit
public record LaneRunners(
        CommandTable table,
        NamespaceSource namespaces,
        Broker broker,
        Monitors monitors,
        Supplier<Catalog.Versioned> functions,
        BooleanSupplier hasDatabases,
        ScriptInfo scriptInfo,
        Capacities capacities,
        RefusedCommands refused,
        int laneCount,
        NodeSettings settings)
        implements Supplier<CommandRunner>, CommandEnvironment {

    @Override
    public CommandRunner get() {
        WorkLimits limits = settings.leaderlessCommands().sharedBy(laneCount);
        ScriptCommands scripts = new ScriptCommands(table, limits);
        Engine.Extension functionCalls = scripts.functions(functions, Safeguards.ALL);
        int valueBytesMax = settings.redis().valueBytesMax();
        Engine engine = new Engine(valueBytesMax, (commands, self) -> {
            scripts.addTo(commands, self);
            functionCalls.addTo(commands, self);
        });
        return new EngineRunner(new EngineRunner.Dependencies(
                engine,
                table,
                this,
                valueBytesMax,
                limits.millis(),
                System::nanoTime,
                new SplittableRandom(),
                Safeguards.ALL));
    }

    @Override
    public int databases() {
        return hasDatabases.getAsBoolean() ? Key.DATABASES : 1;
    }

    @Override
    public Reply.@Nullable Failure readOnlyError(Request command) {
        return ReadOnlyErrors.of(namespaces.current(), table, command);
    }

    @Override
    public void recordUse(Key key) {
        capacities.recordRead(key);
    }

    @Override
    public boolean isMonitored() {
        return monitors.isActive();
    }

    @Override
    public void onScriptCommand(int database, Request command) {
        monitors.showScriptCommand(database, command);
    }

    @Override
    public long countSubscribers(byte[] channel, boolean isSharded) {
        return broker.receivers(channel, isSharded);
    }

    @Override
    public String describeNode(Request info, int database) {
        return scriptInfo.describe(info, database);
    }

    @Override
    public void onRefused(Key key, String command, boolean needsOneGroup) {
        refused.record(key, command, needsOneGroup ? Remedy.ONE_GROUP : Remedy.RAFT);
    }
}
