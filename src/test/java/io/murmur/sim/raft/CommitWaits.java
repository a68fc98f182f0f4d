package io.murmur.sim.raft;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Clients that must notice a change of an absent key: with `WATCH`, or with a blocking pop on two groups.
final class CommitWaits {

    static final String WATCHES = "watched keys that came and went";
    static final String POPS = "blocking pops across groups";

    private static final long PAUSE_NANOS_MAX = 100 * World.MILLI;

    private final ShardSimulation simulation;
    private final CommitCalls calls;
    private final SplittableRandom random;

    /// The highest log index that a `WATCH` of an absent key has returned.
    private final Map<GroupId, Long> watchedIndexes = new TreeMap<>();

    private int keys;

    CommitWaits(ShardSimulation simulation, CommitCalls calls) {
        this.simulation = simulation;
        this.calls = calls;
        this.random = simulation.world.stream();
    }

    /// Watches an absent key, creates it and deletes it. The transaction must then be discarded.
    void watch(Runnable then) {
        keys++;
        String key = CommitCalls.key("watched" + keys, keys);
        List<Request> commands =
                List.of(Request.of("GET", key), Request.of("DEL", CommitCalls.key("unwatched", random.nextInt(3))));
        watchAbsent(
                key,
                then,
                version -> calls.ask(
                        Request.of("SET", key, "v"),
                        then,
                        _ -> calls.ask(
                                Request.of("DEL", key),
                                then,
                                _ -> calls.send(commands, List.of(version), outcome -> {
                                    simulation.verdicts.add(WATCHES, 1);
                                    if (outcome instanceof Outcome.Answered) {
                                        simulation.violations.add(
                                                "WATCH has missed that " + key + " was created and deleted");
                                    }
                                    then.run();
                                }))));
    }

    /// Asks every group for the version of an absent key. If that version decreased, `WATCH` would miss the next
    /// changes.
    void compareVersions() {
        for (int group = 0; group < simulation.groups.size(); group++) {
            watchAbsent(CommitCalls.key("absent", group), () -> {}, _ -> {});
        }
    }

    private void watchAbsent(String key, Runnable otherwise, Consumer<GroupMessage.Watched> then) {
        GroupId group = calls.groupOf(key);
        long before = watchedIndexes.getOrDefault(group, 0L);
        calls.watch(key, otherwise, version -> {
            long index = -1 - version.version();
            if (index < before) {
                simulation.violations.add(
                        "WATCH in group " + group + " has gone back from index " + before + " to " + index);
            }
            watchedIndexes.merge(group, index, Math::max);
            then.accept(version);
        });
    }

    /// The pop has no timeout, so [CommitCalls#judge] reports it if the push does not wake it.
    void pop(Runnable then) {
        keys++;
        List<String> queues = List.of(CommitCalls.key("queue" + keys, keys), CommitCalls.key("queue" + keys, keys + 1));
        String filled = queues.get(random.nextInt(2));
        calls.ask(Request.of("BLPOP", queues.get(0), queues.get(1), "0"), () -> {}, reply -> {
            simulation.verdicts.add(POPS, 1);
            if (!reply.equals(Reply.array(Reply.bulk(filled), Reply.bulk("job")))) {
                simulation.violations.add("a pop that waited for " + filled + " has got " + reply);
            }
        });
        push(filled, then);
    }

    private void push(String queue, Runnable then) {
        simulation.world.after(
                random.nextLong(PAUSE_NANOS_MAX),
                () -> calls.ask(Request.of("RPUSH", queue, "job"), () -> push(queue, then), _ -> then.run()));
    }
}
