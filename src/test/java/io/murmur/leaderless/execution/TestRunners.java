package io.murmur.leaderless.execution;

import io.murmur.access.KnownCommands;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import io.murmur.script.ScriptCommands;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/// Creates runners with the real engine and real scripts, whose clock stands still.
public final class TestRunners {

    public static final int VALUE_BYTES_MAX = 1 << 20;

    private static final WorkLimits LIMITS = new WorkLimits(1_000, 1_000_000, 16 << 20);

    private TestRunners() {}

    public static EngineRunner create(Safeguards safeguards) {
        return create(safeguards, () -> 0);
    }

    public static EngineRunner create(Safeguards safeguards, LongSupplier nanos) {
        Engine engine = new Engine(VALUE_BYTES_MAX, new ScriptCommands(KnownCommands.TABLE, LIMITS));
        return new EngineRunner(new EngineRunner.Dependencies(
                engine,
                KnownCommands.TABLE,
                CommandEnvironment.STANDALONE,
                VALUE_BYTES_MAX,
                LIMITS.millis(),
                nanos,
                new SplittableRandom(1),
                safeguards));
    }

    /// Returns one command as a program, or several as a transaction.
    public static Program programOf(List<Request> commands) {
        return new Program(commands, commands.size() != 1, Client.forDatabase(0), List.of(), Program.Origin.PLAIN);
    }

    /// Returns the keys of these commands in database 0, without duplicates.
    public static List<Key> keysOf(List<Request> commands) {
        return commands.stream()
                .flatMap(
                        command -> Objects.requireNonNull(KnownCommands.TABLE.find(command.bytesAt(0)))
                                .keys()
                                .positionsIn(command)
                                .stream()
                                .map(index -> Key.ofOwned(command.bytesAt(index))))
                .distinct()
                .toList();
    }
}
