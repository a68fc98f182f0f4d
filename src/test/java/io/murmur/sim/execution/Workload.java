package io.murmur.sim.execution;

import io.murmur.access.KnownCommands;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.execution.EngineRunner;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.script.ScriptCommands;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The keys of one run, which share a slot, the requests that its clients send, and the engine that executes them.
public final class Workload {

    /// A kind is listed as often as it should be drawn.
    private static final List<KeyKind> KINDS = List.of(
            KeyKind.TEXT,
            KeyKind.TEXT,
            KeyKind.HASH,
            KeyKind.HASH,
            KeyKind.HASH,
            KeyKind.SCORES,
            KeyKind.SCORES,
            KeyKind.SET,
            KeyKind.SET,
            KeyKind.HYPERLOGLOG,
            KeyKind.LOCK,
            KeyKind.QUEUE,
            KeyKind.LIST,
            KeyKind.LIST,
            KeyKind.MIXED);

    private static final int VALUE_BYTES_MAX = 1 << 20;

    /// A program that stalls once fills its lane's batch. One that stalls twice exceeds the time limit.
    private static final int STALL_MILLIS = 25;

    private final SplittableRandom random;
    private final List<WorkloadKey> keys = new ArrayList<>();
    private final Commands commands;
    private final CommandRunner runner;
    private final int plainPercent;
    private int stallPercent;
    private long runnerNanos;

    public Workload(World world, int keyCount, boolean setsExpiries, Safeguards safeguards) {
        this.random = world.stream();
        int tag = random.nextInt(100);
        for (int number = 0; number < keyCount; number++) {
            KeyKind kind = KINDS.get(random.nextInt(KINDS.size()));
            keys.add(new WorkloadKey("{" + tag + "}" + kind + number, kind));
        }
        this.commands = new Commands(world, random, keys, setsExpiries);
        this.plainPercent = 25 * random.nextInt(3);
        this.stallPercent = random.nextInt(3) == 0 ? 8 : 0;
        var engine =
                new Engine(VALUE_BYTES_MAX, new ScriptCommands(KnownCommands.TABLE, WorkLimits.DEFAULT), safeguards);
        this.runner = new EngineRunner(new EngineRunner.Dependencies(
                engine,
                KnownCommands.TABLE,
                CommandEnvironment.STANDALONE,
                VALUE_BYTES_MAX,
                2 * STALL_MILLIS - 1,
                this::readRunnerClock,
                world.stream(),
                safeguards));
    }

    private long readRunnerClock() {
        runnerNanos += random.nextInt(100) < stallPercent ? STALL_MILLIS * World.MILLI : 0;
        return runnerNanos;
    }

    /// Lets no further program stall, so that none exceeds its time limit.
    public void endStalls() {
        stallPercent = 0;
    }

    /// Returns the runner. All lanes can share it, because a batch is decided in one step of the simulation.
    public CommandRunner runner() {
        return runner;
    }

    public Key key(int number) {
        return keys.get(number).key();
    }

    WorkloadKey keyOf(Key key) {
        return keys.stream().filter(other -> other.key().equals(key)).findAny().orElseThrow();
    }

    public List<Key> hyperLogLogs() {
        return keys.stream()
                .filter(key -> key.kind() == KeyKind.HYPERLOGLOG)
                .map(WorkloadKey::key)
                .toList();
    }

    /// Draws a request. A transaction or a script has up to four writes, and mostly reads their keys before and after
    /// each.
    public Batch nextBatch() {
        SimCommand first = commands.write(anyKey());
        if (first.plain() != null && random.nextInt(100) < plainPercent) {
            return new Batch(Batch.Form.PLAIN, List.of(first));
        } else if (random.nextInt(4) == 0) {
            return new Batch(Batch.Form.COMMAND, List.of(first));
        }
        List<SimCommand> all = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            keys.forEach(key -> addRead(key, all));
        }
        addWrite(first, all);
        for (int more = random.nextInt(4); more > 0; more--) {
            addWrite(commands.write(anyKey()), all);
        }
        return new Batch(random.nextBoolean() ? Batch.Form.TRANSACTION : Batch.Form.SCRIPT, all);
    }

    private void addWrite(SimCommand write, List<SimCommand> all) {
        boolean reads = random.nextInt(4) != 0;
        if (reads) {
            addRead(write.keys().getFirst(), all);
        }
        all.add(write);
        if (reads) {
            addRead(write.keys().getFirst(), all);
        }
    }

    private void addRead(WorkloadKey key, List<SimCommand> all) {
        SimCommand read = commands.read(key);
        if (read != null && (all.isEmpty() || !all.getLast().words().equals(read.words()))) {
            all.add(read);
        }
    }

    private WorkloadKey anyKey() {
        return keys.get(random.nextInt(keys.size()));
    }
}
