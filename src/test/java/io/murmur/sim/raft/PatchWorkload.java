package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes small changes to rows that are large enough to be patched. Each write adds its id to a string and to a
/// sorted set. It also changes or deletes a scratch key, so that patches meet rows that a snapshot has removed. A
/// leader that builds on a wrong row loses ids.
///
/// It replaces the [RaftClient]s, whose histories would have too many unknown outcomes for the search for an order.
final class PatchWorkload {

    // The names of the counters.
    static final String WRITES = "writes to patched rows";
    static final String APPLIED = "applied patches";
    static final String SKIPPED = "patches that a snapshot had overtaken";
    static final String INTERRUPTED = "restarts during a snapshot transfer";
    static final String BUFFERED = "sorted sets with buffers";
    static final String WRONG_ROWS = "rows that were made wrong";

    private static final String TEXT = "ids";
    private static final String SET = "ranked";
    private static final String PADDING = "-".repeat(20);
    private static final int HAS_BUFFER = 0x40;
    private static final int SCRATCH_KEYS = 4;
    private static final int TIMEOUT_MILLIS = 500;
    private static final int OPEN_MAX = 4;

    private final RaftWorkload workload;
    private final SplittableRandom random;
    private final int membersPerWrite;

    /// The length of the string after each acknowledged id was appended.
    private final Map<String, Long> acknowledged = new TreeMap<>();

    /// The time at which each unanswered request was sent, by its id.
    private final Map<Long, Long> open = new TreeMap<>();

    /// Starts the client.
    ///
    /// @param membersPerWrite how often each id is added to the sorted set. Many fill the buffers of its pages
    PatchWorkload(RaftWorkload workload, int membersPerWrite) {
        this.membersPerWrite = membersPerWrite;
        this.workload = workload;
        this.random = workload.world().stream();
        act();
    }

    private void act() {
        if (workload.isOver()) {
            return;
        }
        int node = random.nextInt(workload.nodes());
        // A stopped node never replies.
        open.values().removeIf(sentNanos -> workload.world().nanos() - sentNanos > TIMEOUT_MILLIS * World.MILLI);
        if (workload.processOf(node) > 0 && open.size() < OPEN_MAX) {
            write(node, workload.nextNumber());
        }
        workload.world().after(random.nextLong(40 * World.MILLI), this::act);
    }

    private void write(int node, long id) {
        String name = Long.toString(id);
        String scratch = "scratch" + random.nextInt(SCRATCH_KEYS);
        List<Request> commands = List.of(
                Request.of("APPEND", TEXT, name + ","),
                addition(name),
                random.nextInt(4) == 0
                        ? Request.of("DEL", scratch)
                        : Request.of("SETRANGE", scratch, Integer.toString(150 + random.nextInt(50)), name));
        open.put(id, workload.world().nanos());
        workload.waits(id, new RaftWaiter() {
            @Override
            public void answered(long answered, Reply reply) {
                open.remove(id);
                if (reply instanceof Reply.Array(var replies) && replies.getFirst() instanceof Reply.Int(var length)) {
                    acknowledged.put(name, length);
                }
            }

            @Override
            public void gaveUp(long abandoned, boolean mayHaveRun) {
                open.remove(id);
            }
        });
        workload.call(node, new GroupRequest(id, id, 0, GroupOperation.of(true, List.of(), commands)), TIMEOUT_MILLIS);
    }

    private Request addition(String name) {
        List<String> words = new ArrayList<>(List.of("ZADD", SET));
        membersOf(name).forEach(member -> words.addAll(List.of(Integer.toString(random.nextInt(1_000)), member)));
        return Request.of(words.toArray(String[]::new));
    }

    private Stream<String> membersOf(String name) {
        return IntStream.range(0, membersPerWrite).mapToObj(copy -> name + PADDING + (copy == 0 ? "" : copy));
    }

    /// Compares the replies with the final rows.
    void judge(Map<Key, Row> rows, Consumer<String> violations) {
        Workspace keys =
                new Workspace(key -> rows.containsKey(key) ? rows.get(key).item() : null, 0);
        String text = read(keys, "GETRANGE", TEXT, "0", "-1").toString();
        List<String> appended = new ArrayList<>(List.of(text.split(",", -1)));
        appended.removeLast();
        appended.sort(null);
        List<String> ranked = ((Reply.Array) read(keys, "ZRANGE", SET, "0", "-1"))
                .elements().stream().map(Reply::toString).sorted().toList();
        workload.judged(WRITES, acknowledged.size());
        Row root = rows.get(Key.of(SET));
        if (root != null && (root.item().content().value().bytes()[0] & HAS_BUFFER) != 0) {
            workload.judged(BUFFERED, 1);
        }
        if (!appended.stream().flatMap(this::membersOf).sorted().toList().equals(ranked)) {
            violations.accept("the string has " + appended + ", and the sorted set has " + ranked);
        }
        acknowledged.forEach((name, length) -> {
            if (!text.startsWith(name + ",", length.intValue() - name.length() - 1)) {
                violations.accept(name + " was appended up to length " + length + ", and the string is " + text);
            }
        });
    }

    private static Reply read(Workspace keys, String... command) {
        return RaftNode.ENGINE.run(Request.of(command), keys, Client.forDatabase(0));
    }
}
