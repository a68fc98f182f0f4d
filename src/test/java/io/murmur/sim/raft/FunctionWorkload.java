package io.murmur.sim.raft;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.FunctionsVersion;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.Catalog;
import io.murmur.script.Library;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// Replaces a function again and again, while clients call it. The function returns its version, which must be at least
/// that of the last change that was acknowledged before the call.
///
/// The stewards are not simulated here. A change is decided at once, and each node learns of it up to seconds later. A
/// change is acknowledged when all groups have raised their version.
final class FunctionWorkload {

    static final String CHANGES = "acknowledged changes of functions";
    static final String CALLS = "calls of functions";
    static final String CALLS_WHILE_OUTDATED = "calls while a node has outdated functions";

    private static final String FAMILY = "called";
    private static final int CLIENTS = 4;
    private static final int KEYS = 6;
    private static final long PAUSE_NANOS_MAX = 40 * World.MILLI;
    private static final long LAG_NANOS_MAX = 2_500 * World.MILLI;

    private final ShardSimulation simulation;
    private final CommitProtocol protocol;
    private final World world;
    private final SplittableRandom random;
    private final CommitCalls calls;

    /// The libraries that each node has stored.
    private final List<Catalog.Versioned> known;

    private Catalog.Versioned decided = versionOf(0);
    private long acknowledged;
    private int lastCalls;

    /// @param protocol `OFF` for calls with one key only
    FunctionWorkload(ShardSimulation simulation, CommitProtocol protocol) {
        this.simulation = simulation;
        this.protocol = protocol;
        this.world = simulation.world;
        this.random = world.stream();
        this.calls = new CommitCalls(simulation, protocol);
        this.known = new ArrayList<>(Collections.nCopies(simulation.members.size(), decided));
    }

    private static Catalog.Versioned versionOf(long version) {
        String source = """
            #!lua name=simulated
            redis.register_function('write', function(keys)
              for _, key in ipairs(keys) do redis.call('incr', key) end
              return %1$d
            end)
            redis.register_function{function_name = 'read', flags = {'no-writes'},
                                    callback = function() return %1$d end}
            """.formatted(version);
        return new Catalog.Versioned(
                Catalog.EMPTY.with(Library.load(Value.of(source).bytes()), false), version);
    }

    Catalog.Versioned knownAt(int place) {
        return known.get(place);
    }

    /// Gives a node the oldest libraries, as an old copy of its disk may have them.
    void onDiskLost(int place) {
        known.set(place, versionOf(0));
    }

    void begin() {
        for (int place = 0; place < known.size(); place++) {
            learn(place);
        }
        change();
        for (int client = 0; client < CLIENTS; client++) {
            callRepeatedly();
        }
    }

    private void learn(int place) {
        known.set(place, decided);
        boolean lags = !simulation.isQuiet() && random.nextInt(40) == 0;
        world.after(1 + random.nextLong(lags ? LAG_NANOS_MAX : PAUSE_NANOS_MAX), () -> learn(place));
    }

    private void change() {
        if (world.nanos() < ShardSimulation.FAULTS_NANOS) {
            decided = versionOf(decided.version() + 1);
            Set<GroupId> awaited = new TreeSet<>(simulation.groups);
            simulation.groups.forEach(group -> raise(group, awaited));
        }
    }

    private void raise(GroupId group, Set<GroupId> awaited) {
        Request command = FunctionsVersion.raiseCommand(decided.version());
        calls.send(group, new GroupOperation.Command(command), outcome -> {
            if (!(outcome instanceof Outcome.Answered(_, Reply.Int _))) {
                world.after(random.nextLong(PAUSE_NANOS_MAX), () -> raise(group, awaited));
            } else if (awaited.remove(group) && awaited.isEmpty()) {
                acknowledged = decided.version();
                simulation.verdicts.add(CHANGES, 1);
                world.after(random.nextLong(5 * PAUSE_NANOS_MAX), this::change);
            }
        });
    }

    private void callRepeatedly() {
        if (!simulation.isQuiet() && world.nanos() < 2 * ShardSimulation.FAULTS_NANOS) {
            int first = random.nextInt(KEYS);
            List<String> keys = protocol == CommitProtocol.OFF || random.nextBoolean()
                    ? List.of(CommitCalls.key(FAMILY, first))
                    : List.of(CommitCalls.key(FAMILY, first), CommitCalls.key(FAMILY, first + 1));
            Runnable next = () -> world.after(random.nextLong(2 * PAUSE_NANOS_MAX), this::callRepeatedly);
            call(keys, next, next);
        }
    }

    private void call(List<String> keys, Runnable onReply, Runnable otherwise) {
        boolean isRead = random.nextBoolean();
        List<String> words = new ArrayList<>(List.of(isRead ? "read" : "write", Integer.toString(keys.size())));
        words.addAll(keys);
        long versionMin = acknowledged;
        boolean isAnyOutdated = known.stream().anyMatch(copy -> copy.version() < versionMin);
        simulation.verdicts.add(CALLS_WHILE_OUTDATED, isAnyOutdated ? 1 : 0);
        calls.ask(CommitCalls.command(isRead ? "FCALL_RO" : "FCALL", words), otherwise, reply -> {
            simulation.verdicts.add(CALLS, 1);
            if (!(reply instanceof Reply.Int(var version) && version >= versionMin)) {
                simulation.violations.add(words + " got " + reply + " after version " + versionMin + " was loaded");
            }
            onReply.run();
        });
    }

    /// Calls the function in each group, some time after the faults.
    void finish() {
        for (int number = 0; number < simulation.groups.size(); number++) {
            call(List.of(CommitCalls.key(FAMILY, number)), () -> lastCalls++, () -> {});
        }
    }

    void judge() {
        calls.judge();
        if (acknowledged < decided.version() || lastCalls < simulation.groups.size()) {
            simulation.violations.add("after the faults, version " + acknowledged + " of " + decided.version()
                    + " is acknowledged, and " + lastCalls + " groups run functions");
        }
    }
}
