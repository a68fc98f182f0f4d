package io.murmur.node;

import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.execution.EngineRunner;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.monitor.Monitors;
import io.murmur.node.settings.NodeSettings;
import io.murmur.pubsub.Broker;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import io.murmur.script.Catalog;
import io.murmur.script.ScriptCommands;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Creates the runner of each lane, and gives its scripts access to the rest of the node.
///
/// @param functions returns this node's copy of the function libraries
/// @param hasDatabases whether numbered databases are switched on
record LaneRunners(
        CommandTable table,
        Broker broker,
        Monitors monitors,
        Supplier<Catalog.Versioned> functions,
        BooleanSupplier hasDatabases,
        NodeSettings settings)
        implements Supplier<CommandRunner>, CommandEnvironment {

    private static final WorkLimits LIMITS = new WorkLimits(1_000, 10_000_000, 64L << 20);

    @Override
    public CommandRunner get() {

        ScriptCommands scripts = new ScriptCommands(table, LIMITS);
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
                LIMITS.millis(),
                System::nanoTime,
                new SplittableRandom(),
                Safeguards.ALL));
    }

    @Override
    public int databases() {
        return hasDatabases.getAsBoolean() ? Key.DATABASES : 1;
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
}
