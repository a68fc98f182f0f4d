package io.murmur.sim.raft;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends the commands of simulated clients through random nodes. Commands whose keys are in several groups are sent
/// as a transaction across groups. The name of a key says which group holds it.
final class CommitCalls {

    static final String ACROSS = "replies across groups";
    static final String UNKNOWN = "requests with an unknown outcome";

    private static final int TIMEOUT_MILLIS = 2_000;
    private static final long LOOK_NANOS = 100 * World.MILLI;
    private static final char GROUP_MARK = '@';
    private static final List<String> NOT_EXECUTED = List.of("TRYAGAIN", "TOOLARGE", "CROSSSLOT");
    private static final List<String> READS = List.of("GET", "MGET", "LRANGE", "HGET", "EVAL_RO", "FCALL_RO");
    private static final List<String> BLOCKING = List.of("BLMOVE", "BLPOP");

    /// In one of this many transactions, the coordinator fails at about the time of its decision.
    private static final int UNLUCKY = 50;

    private final ShardSimulation simulation;
    private final CommitProtocol protocol;
    private final int database;
    private final World world;
    private final SplittableRandom random;
    private final SortedMap<Long, Consumer<Outcome>> open = new TreeMap<>();

    CommitCalls(ShardSimulation simulation, CommitProtocol protocol) {
        this(simulation, protocol, 0);
    }

    CommitCalls(ShardSimulation simulation, CommitProtocol protocol, int database) {
        this.database = database;
        this.simulation = simulation;
        this.protocol = protocol;
        this.world = simulation.world;
        this.random = world.stream();
    }

    /// Returns a key name. Keys with consecutive numbers are in different groups.
    static String key(String family, int number) {
        return family + GROUP_MARK + number;
    }

    /// Returns a command with many keys.
    static Request command(String name, List<String> words) {
        return Request.of(Stream.concat(Stream.of(name), words.stream()).toArray(String[]::new));
    }

    /// Returns the elements of an array reply, or null for any other outcome.
    static @Nullable List<Reply> elementsOf(Outcome outcome) {
        return outcome instanceof Outcome.Answered(_, Reply.Array(var elements)) ? elements : null;
    }

    /// Returns a script that runs a command on a key without declaring that key. The script declares another key,
    /// which selects the script's group.
    static Request undeclared(Request command, String declared) {
        String key = command.text(1);
        int mark = key.indexOf(GROUP_MARK);
        List<String> words = new ArrayList<>(List.of(
                "return redis.call(ARGV[1], ARGV[2] .. string.char(64) .. ARGV[3], unpack(ARGV, 4))",
                "1",
                declared,
                command.text(0),
                key.substring(0, mark),
                key.substring(mark + 1)));
        IntStream.range(2, command.size()).mapToObj(command::text).forEach(words::add);
        return command(READS.contains(command.text(0)) ? "EVAL_RO" : "EVAL", words);
    }

    GroupId groupOf(String key) {
        return groupOf(key, simulation.groups);
    }

    private static GroupId groupOf(String key, List<GroupId> groups) {
        return groups.get(Integer.parseInt(key.substring(key.indexOf(GROUP_MARK) + 1)) % groups.size());
    }

    /// Returns whether the key may belong to the group. The keys of other workloads name no group.
    static boolean mayBeIn(Key key, GroupId group, List<GroupId> groups) {
        String name = nameOf(key);
        return name.indexOf(GROUP_MARK) < 0 || groupOf(name, groups).equals(group);
    }

    private static String nameOf(Key key) {
        return new String(key.name(), StandardCharsets.UTF_8);
    }

    /// Sends a command and passes its reply to `then`. Runs `otherwise` if there is no reply.
    void ask(Request command, Runnable otherwise, Consumer<Reply> then) {
        send(command, outcome -> {
            if (outcome instanceof Outcome.Answered(_, var reply)) {
                then.accept(reply);
            } else {
                otherwise.run();
            }
        });
    }

    void watch(String key, Runnable otherwise, Consumer<GroupMessage.Watched> then) {
        ask(Request.of("WATCH", key), otherwise, versions -> {
            Reply version = ((Reply.Array) versions).elements().getFirst();
            then.accept(new GroupMessage.Watched(Key.of(key), ((Reply.Int) version).value()));
        });
    }

    /// Sends one command, or several between `MULTI` and `EXEC`.
    void send(List<Request> commands, List<GroupMessage.Watched> watched, Consumer<Outcome> then) {
        Map<Key, GroupId> places = new LinkedHashMap<>();
        List<CrossGroup.KeyedCommand> keyed = new ArrayList<>();
        for (Request command : commands) {
            List<Key> keys = IntStream.range(1, command.size())
                    .mapToObj(command::text)
                    .filter(word -> word.indexOf(GROUP_MARK) >= 0)
                    .map(word -> Key.inDatabase(database, word.getBytes(StandardCharsets.UTF_8)))
                    .toList();
            keys.forEach(key -> places.put(key, groupOf(nameOf(key))));
            keyed.add(new CrossGroup.KeyedCommand(command, keys));
        }
        watched.forEach(one -> places.put(one.key(), groupOf(one.key().toString())));
        boolean isExec = commands.size() > 1;
        boolean isRead = commands.stream().allMatch(one -> READS.contains(one.text(0)));
        var across = new CrossGroup(protocol, keyed, isExec, watched, places, isRead, random.nextInt(8) == 0);
        List<GroupId> groups = across.groups();
        send(groups.getFirst(), groups.size() > 1 ? across : GroupOperation.of(isExec, watched, commands), then);
    }

    void send(Request command, Consumer<Outcome> then) {
        send(List.of(command), List.of(), then);
    }

    void send(GroupId group, GroupOperation operation, Consumer<Outcome> then) {
        RaftWorkload workload = simulation.workloadOf(group);
        int[] running = IntStream.range(0, workload.nodes())
                .filter(place -> workload.processOf(place) > 0)
                .toArray();
        if (running.length == 0) {
            world.after(LOOK_NANOS, () -> then.accept(new Outcome.Refused()));
            return;
        }
        int node = running[random.nextInt(running.length)];
        long id = workload.nextNumber();
        open.put(id, then);
        workload.waits(id, new RaftWaiter() {
            @Override
            public void answered(long answered, Reply reply) {
                boolean isRefused = reply.equals(Replies.NULL_ARRAY)
                        || (reply instanceof Reply.Failure(var code, _) && NOT_EXECUTED.contains(code));
                simulation.verdicts.add(ACROSS, operation instanceof CrossGroup && !isRefused ? 1 : 0);
                end(id, isRefused ? new Outcome.Refused() : new Outcome.Answered(world.nanos(), reply));
            }

            @Override
            public void gaveUp(long abandoned, boolean mayHaveRun) {
                end(id, mayHaveRun ? new Outcome.Unanswered() : new Outcome.Refused());
            }
        });
        GroupRequest request = new GroupRequest(id, id, database, operation);
        boolean blocks = BLOCKING.contains(operation.commands().getFirst().text(0));
        workload.call(node, blocks ? request.asBlocking() : request, TIMEOUT_MILLIS);
        if (operation instanceof CrossGroup across && !across.isRead() && random.nextInt(UNLUCKY) == 0) {
            world.after(random.nextLong(10 * World.MILLI), () -> simulation.strike(node));
        }
        noticeEndOf(simulation.nodes.get(node), workload.processOf(node), id);
    }

    /// The connection of a client closes when its node's process ends.
    private void noticeEndOf(ShardNode node, long process, long id) {
        if (node.process() != process) {
            end(id, new Outcome.Unanswered());
        } else if (open.containsKey(id)) {
            world.after(LOOK_NANOS, () -> noticeEndOf(node, process, id));
        }
    }

    private void end(long id, Outcome outcome) {
        Consumer<Outcome> then = open.remove(id);
        if (then != null) {
            world.trace(id + " " + outcome);
            simulation.verdicts.add(UNKNOWN, outcome instanceof Outcome.Unanswered ? 1 : 0);
            // Clients do not run on the thread of the shard.
            world.after(0, () -> then.accept(outcome));
        }
    }

    /// Checks that each request to a node that kept running has received a reply or an error.
    void judge() {
        open.keySet().forEach(id -> simulation.violations.add("request " + id + " has never ended"));
    }
}
