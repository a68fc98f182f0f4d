package io.murmur.sim.raft;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs clients that append to shared keys under sequenced operation ids. A client retries or settles an operation
/// until it has a final reply, while delayed copies of the operation arrive at other nodes. Each acknowledged
/// operation must appear exactly once, at the position that its reply gives. A discarded operation must not appear.
final class RetryWorkload {

    /// The prefix of all keys of this workload.
    static final String FAMILY = "retried";

    static final String APPLIED = "sequenced operations that took effect";
    static final String DISCARDED = "sequenced operations that were discarded";
    static final String SUPERSEDED = "superseded copies";

    private static final int CLIENTS = 4;
    private static final int KEYS = 3;
    private static final long PAUSE_NANOS_MAX = 80 * World.MILLI;
    private static final long DELAY_NANOS_MAX = 500 * World.MILLI;

    /// @param keys the keys to append to. The first key is in the group that stores the reply.
    private record Append(Sequenced id, String text, List<String> keys) {}

    private final ShardSimulation simulation;
    private final CommitProtocol protocol;
    private final World world;
    private final SplittableRandom random;
    private final CommitCalls calls;
    private final Map<Append, Reply> ended = new LinkedHashMap<>();
    private final Map<String, String> values = new TreeMap<>();
    private int begun;

    /// @param protocol `OFF` for operations on one key only
    RetryWorkload(ShardSimulation simulation, CommitProtocol protocol) {
        this.simulation = simulation;
        this.protocol = protocol;
        this.world = simulation.world;
        this.random = world.stream();
        this.calls = new CommitCalls(simulation, protocol);
    }

    void begin() {
        for (int client = 0; client < CLIENTS; client++) {
            next("client" + client);
        }
    }

    private void next(String client) {
        if (world.nanos() >= ShardSimulation.FAULTS_NANOS) {
            return;
        }
        int first = random.nextInt(KEYS);
        List<String> keys = IntStream.range(0, protocol == CommitProtocol.OFF ? 1 : 1 + random.nextInt(2))
                .mapToObj(i -> CommitCalls.key(FAMILY, (first + i) % KEYS))
                .toList();
        begun++;
        Append append =
                new Append(Sequenced.of(Value.of(client).bytes(), begun, 0, List.of()), "<" + begun + ">", keys);
        world.after(random.nextLong(DELAY_NANOS_MAX), () -> execute(append, this::countSuperseded));
        attempt(append, () -> world.after(random.nextLong(PAUSE_NANOS_MAX), () -> next(client)));
    }

    private void countSuperseded(Outcome outcome) {
        if (outcome instanceof Outcome.Answered(_, Reply.Failure(var code, _)) && code.equals("SUPERSEDED")) {
            simulation.verdicts.add(SUPERSEDED, 1);
        }
    }

    private void attempt(Append append, Runnable then) {
        Consumer<Outcome> answered = outcome -> {
            if (outcome instanceof Outcome.Answered(_, var reply)) {
                ended.put(append, reply);
                then.run();
            } else {
                world.after(random.nextLong(PAUSE_NANOS_MAX), () -> attempt(append, then));
            }
        };
        if (random.nextInt(4) > 0) {
            execute(append, answered);
        } else {
            Request settling =
                    append.id().settleCommand(Value.of(append.keys().getFirst()).bytes(), Replies.NULL);
            calls.send(groupOf(append), new GroupOperation.Command(settling), answered);
        }
    }

    private GroupId groupOf(Append append) {
        return calls.groupOf(append.keys().getFirst());
    }

    private void execute(Append append, Consumer<Outcome> then) {
        List<CrossGroup.KeyedCommand> commands = append.keys().stream()
                .map(key -> new CrossGroup.KeyedCommand(Request.of("APPEND", key, append.text()), List.of(Key.of(key))))
                .toList();
        Map<Key, GroupId> places = new LinkedHashMap<>();
        append.keys().forEach(key -> places.put(Key.of(key), calls.groupOf(key)));
        GroupOperation operation = commands.size() == 1
                ? new GroupOperation.Command(
                        append.id().wrap(commands.getFirst().command()))
                : new CrossGroup(protocol, commands, true, List.of(), places, false, false)
                        .asSequenced(append.id(), groupOf(append));
        calls.send(groupOf(append), operation, then);
    }

    /// Reads all keys, some time after the faults.
    void finish() {
        for (int number = 0; number < KEYS; number++) {
            String key = CommitCalls.key(FAMILY, number);
            calls.send(Request.of("GET", key), outcome -> {
                if (outcome instanceof Outcome.Answered(_, var reply)) {
                    values.put(
                            key,
                            reply instanceof Reply.Bulk bulk
                                    ? Value.ofOwned(bulk.bytes()).toString()
                                    : "");
                }
            });
        }
    }

    void judge() {
        calls.judge();
        if (ended.size() < begun || values.size() < KEYS) {
            simulation.violations.add(ended.size() + " of " + begun + " operations have ended, and the keys "
                    + values.keySet() + " could be read");
            return;
        }
        ended.forEach((append, reply) -> {
            simulation.verdicts.add(reply.equals(Replies.NULL) ? DISCARDED : APPLIED, 1);
            for (int i = 0; i < append.keys().size(); i++) {
                judge(append.text(), append.keys().get(i), reply instanceof Reply.Array(var all) ? all.get(i) : reply);
            }
        });
    }

    private void judge(String text, String key, Reply reply) {
        String value = Objects.requireNonNull(values.get(key));
        int at = value.indexOf(text);
        Reply expected = at < 0 ? Replies.NULL : Reply.number((long) at + text.length());
        if (!reply.equals(expected) || at != value.lastIndexOf(text)) {
            simulation.violations.add(text + " had the reply " + reply + ", but " + key + " holds " + value);
        }
    }
}
