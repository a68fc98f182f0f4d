package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Pushes jobs to a list and publishes their names in one transaction, while workers block on the list. Jobs are long
/// enough that a few of them fill a page.
final class RaftQueue {
    private static final String QUEUE = "queue";
    private static final String JOB = "job";
    private static final String TAKEN = "taken";
    private static final String PADDING = " ".repeat(200);
    private static final int TIMEOUT_MILLIS = 2_000;

    private final RaftWorkload workload;
    private final SplittableRandom random;
    private final TreeSet<String> acknowledged = new TreeSet<>();
    private final List<String> received = new ArrayList<>();
    private final Map<String, List<String>> heard = new TreeMap<>();

    /// The number of workers that did not learn whether they received a job.
    private int unknown;

    RaftQueue(RaftWorkload workload, long seed) {
        this.workload = workload;
        this.random = new SplittableRandom(seed);
    }

    void act() {
        int node = random.nextInt(workload.nodes());
        if (workload.isOver()) {
            return;
        }
        if (workload.processOf(node) > 0) {
            long id = workload.nextNumber();
            workload.call(node, random.nextBoolean() ? push(id) : take(id), TIMEOUT_MILLIS);
        }
        workload.world().after(random.nextLong(200 * World.MILLI), this::act);
    }

    private GroupRequest push(long id) {
        String job = JOB + id;
        await(id, _ -> acknowledged.add(job), () -> {});
        return new GroupRequest(
                id,
                id,
                0,
                GroupOperation.of(
                        true,
                        List.of(),
                        List.of(Request.of("LPUSH", QUEUE, job + PADDING), Request.of("PUBLISH", "news", job))));
    }

    private GroupRequest take(long id) {
        unknown++;
        await(
                id,
                reply -> {
                    unknown--;
                    if (!reply.equals(Replies.NULL_ARRAY)) {
                        received.add(reply.toString().strip());
                    }
                },
                () -> unknown--);
        return new GroupRequest(id, id, 0, new GroupOperation.Command(Request.of("BRPOPLPUSH", QUEUE, TAKEN, "0.4")))
                .asBlocking();
    }

    private void await(long awaited, Consumer<Reply> then, Runnable refused) {
        workload.waits(awaited, new RaftWaiter() {
            @Override
            public void answered(long id, Reply reply) {
                then.accept(reply);
            }

            @Override
            public void gaveUp(long id, boolean mayHaveRun) {
                if (!mayHaveRun) {
                    refused.run();
                }
            }
        });
    }

    void heard(String process, Notice notice) {
        heard.computeIfAbsent(process, _ -> new ArrayList<>())
                .add(((Notice.Published) notice).payload().toString());
    }

    /// Compares the replies with the final rows.
    void judge(Map<Key, Row> rows, Consumer<String> violations) {
        List<String> taken = jobsIn(TAKEN, rows);
        List<String> all =
                Stream.concat(taken.stream(), jobsIn(QUEUE, rows).stream()).toList();
        workload.judged(RaftWorkload.JOBS, acknowledged.size());
        if (hasCopies(all) || !all.containsAll(acknowledged)) {
            violations.accept("pushed " + acknowledged + ", and there are " + all);
        }
        if (hasCopies(received) || !taken.containsAll(received) || taken.size() > received.size() + unknown) {
            violations.accept("workers got " + received + ", perhaps " + unknown + " more, and taken are " + taken);
        }
        heard.forEach((process, jobs) -> {
            if (hasCopies(jobs) || !all.containsAll(jobs)) {
                violations.accept(process + " heard of " + jobs + ", and there are " + all);
            }
        });
    }

    private static boolean hasCopies(List<String> jobs) {
        return Set.copyOf(jobs).size() < jobs.size();
    }

    private static List<String> jobsIn(String name, Map<Key, Row> rows) {
        Workspace keys =
                new Workspace(key -> rows.containsKey(key) ? rows.get(key).item() : null, 0);
        Elements list = Elements.of(keys, Key.of(name), CollectionType.LIST);
        return list.slice(0, list.size()).stream()
                .map(one -> Value.ofOwned(one.value()).toString().strip())
                .toList();
    }

    /// Returns the id of the request that published a notice.
    static long requestOf(Notice notice) {
        return Long.parseLong(((Notice.Published) notice).payload().toString().substring(JOB.length()));
    }
}
