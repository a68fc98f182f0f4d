package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.paxos.PaxosReplica;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs the clients of one Paxos group and checks their replies.
///
/// Most commands go to a few hot keys, so that proposers collide. Cold keys stay deleted long enough to be purged.
final class PaxosWorkload {

    // The names of the checkers' counters.
    static final String LISTINGS = "listings of registers";
    static final String TOKENS = "fencing tokens";
    static final String POPS = "blocking pops";

    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int HOT_KEYS = 3;
    private static final int COLD_KEYS = 6;
    private static final String EXPIRING = "ending";
    private static final String QUEUE = "jobs";
    private static final List<String> LISTED = List.of("hot0", "cold0", "cold1");

    /// A lock that was granted.
    private record Grant(long sentNanos, long answeredNanos, long token) {}

    private final RaftWorkload calls;
    private final World world;
    private final SplittableRandom random;
    private final List<String> violations;
    private final long pauseNanos;
    private final List<Grant> grants = new ArrayList<>();
    private final TreeMap<Long, Runnable> unanswered = new TreeMap<>();
    private final Set<String> unread = new TreeSet<>();

    /// @param calls sends the requests, and checks the history
    PaxosWorkload(RaftWorkload calls, List<String> violations) {
        this.calls = calls;
        this.world = calls.world();
        this.random = world.stream();
        this.violations = violations;
        this.pauseNanos = (random.nextInt(8) == 0 ? 50 : 300) * World.MILLI;
    }

    void begin(int clients, long seed) {
        for (int client = 0; client < clients; client++) {
            act();
        }
        if (seed % 2 == 0) {
            new RaftOrder(calls, random.nextInt(calls.nodes()), seed, violations::add);
        }
    }

    /// Sends the next command of a client.
    private void act() {
        int node = random.nextInt(calls.nodes());
        Runnable next = () -> world.after(random.nextLong(pauseNanos), this::act);
        if (calls.isOver()) {
            return;
        } else if (calls.processOf(node) == 0) {
            next.run();
            return;
        }
        String value = Long.toString(calls.nextNumber());
        switch (random.nextInt(20)) {
            case 0 -> list(node, next);
            case 1 -> lock(node, value, next);
            case 2 -> pop(node, next);
            case 3 -> run(node, Request.of("RPUSH", QUEUE, value), next);
            case 4 ->
                send(node, request(Request.of("SET", EXPIRING + random.nextInt(3), "v", "PX", "200")), _ -> next.run());
            case 5, 6, 7 -> run(node, onColdKey("cold" + random.nextInt(COLD_KEYS), value), next);
            default -> run(node, onHotKey("hot" + random.nextInt(HOT_KEYS), value), next);
        }
    }

    private Request onColdKey(String key, String value) {
        return switch (random.nextInt(4)) {
            case 0 -> Request.of("APPEND", key, "," + value);
            case 1 -> Request.of("GET", key);
            default -> Request.of("GETDEL", key);
        };
    }

    private Request onHotKey(String key, String value) {
        return switch (random.nextInt(8)) {
            case 0 -> Request.of("SET", key, value, "GET");
            case 1 -> Request.of("SET", key, value, "NX");
            case 2 -> Request.of("APPEND", key, "," + value);
            case 3 -> Request.of("GETDEL", key);
            case 4 -> Request.of("INCR", "count" + key);
            case 5 -> Request.of("GET", "count" + key);
            default -> Request.of("GET", key);
        };
    }

    private void run(int node, Request command, Runnable next) {
        long sent = world.nanos();
        send(node, request(command), outcome -> {
            record(command, sent, outcome);
            next.run();
        });
    }

    private void record(Request command, long sentNanos, Outcome outcome) {
        calls.record(new Operation("client " + calls.nextNumber(), List.of(command), false, sentNanos, outcome));
    }

    /// Sends a blocking pop. The checker treats it as a pop at some moment during the wait.
    private void pop(int node, Runnable next) {
        long sent = world.nanos();
        send(node, request(Request.of("BLPOP", QUEUE, "0.3")).asBlocking(), outcome -> {
            Outcome popped = outcome;
            if (outcome instanceof Outcome.Answered(var nanos, var reply)) {
                calls.judged(POPS, 1);
                popped = new Outcome.Answered(
                        nanos, reply instanceof Reply.Array(var both) ? both.getLast() : Replies.NULL);
            }
            record(Request.of("LPOP", QUEUE), sent, popped);
            next.run();
        });
    }

    /// Lists the keys. The checker treats a listing as an `EXISTS` of each key.
    private void list(int node, Runnable next) {
        long sent = world.nanos();
        long id = calls.nextNumber();
        send(node, new GroupRequest(id, id, 0, new GroupOperation.ListKeys(0, 1_000, 0)), outcome -> {
            if (outcome instanceof Outcome.Answered(var nanos, Reply.Array(var page))) {
                calls.judged(LISTINGS, 1);
                for (String key : LISTED) {
                    Reply exists =
                            Reply.number(page.contains(Reply.bulk(Key.of(key).bytes())) ? 1 : 0);
                    record(Request.of("EXISTS", key), sent, new Outcome.Answered(nanos, exists));
                }
            }
            next.run();
        });
    }

    /// Requests the lock. Each owner requests it once, and the lock expires soon.
    private void lock(int node, String owner, Runnable next) {
        long sent = world.nanos();
        send(node, request(Request.of("KV.LOCK", EXPIRING + "lock", owner, "50")), outcome -> {
            if (outcome instanceof Outcome.Answered(var nanos, Reply.Int(var token))) {
                judge(new Grant(sent, nanos, token));
            }
            next.run();
        });
    }

    private void judge(Grant grant) {
        calls.judged(TOKENS, 1);
        for (Grant other : grants) {
            if (other.token() == grant.token()
                    || (other.answeredNanos() < grant.sentNanos() && other.token() > grant.token())) {
                violations.add(grant + " follows " + other);
            }
        }
        grants.add(grant);
    }

    private GroupRequest request(Request command) {
        long id = calls.nextNumber();
        return new GroupRequest(id, id, 0, new GroupOperation.Command(command));
    }

    /// Sends a request and reports exactly one outcome, even if the node stops.
    private void send(int node, GroupRequest request, Consumer<Outcome> then) {
        Consumer<Outcome> once = outcome -> {
            if (unanswered.remove(request.id()) != null) {
                then.accept(outcome);
            }
        };
        unanswered.put(request.id(), () -> once.accept(new Outcome.Unanswered()));
        calls.waits(request.id(), new RaftWaiter() {
            @Override
            public void answered(long id, Reply reply) {
                once.accept(new Outcome.Answered(world.nanos(), reply));
            }

            @Override
            public void gaveUp(long id, boolean mayHaveRun) {
                once.accept(mayHaveRun ? new Outcome.Unanswered() : new Outcome.Refused());
            }
        });
        watch(node, calls.processOf(node), request.id());
        calls.call(node, request, TIMEOUT_MILLIS);
    }

    private void watch(int node, long process, long id) {
        Runnable end = unanswered.get(id);
        if (end != null && process != calls.processOf(node)) {
            end.run();
        } else if (end != null) {
            world.after(200 * World.MILLI, () -> watch(node, process, id));
        }
    }

    /// Stops the clients and reads each key. After the faults, every read must get a reply.
    void finish() {
        calls.stop();
        List<Integer> running = IntStream.range(0, calls.nodes())
                .filter(node -> calls.processOf(node) > 0)
                .boxed()
                .toList();
        List<Request> reads = new ArrayList<>(List.of(Request.of("LRANGE", QUEUE, "0", "-1")));
        IntStream.range(0, HOT_KEYS).forEach(key -> reads.add(Request.of("GET", "hot" + key)));
        IntStream.range(0, HOT_KEYS).forEach(key -> reads.add(Request.of("GET", "counthot" + key)));
        IntStream.range(0, COLD_KEYS).forEach(key -> reads.add(Request.of("GET", "cold" + key)));
        for (Request read : reads) {
            long sent = world.nanos();
            unread.add(read.text(1));
            send(running.get(random.nextInt(running.size())), request(read), outcome -> {
                record(read, sent, outcome);
                if (outcome instanceof Outcome.Answered) {
                    calls.judged(RaftWorkload.LAST_READS, 1);
                    unread.remove(read.text(1));
                }
            });
        }
    }

    /// Returns whether the replicas are equal and have purged all keys that were deleted or have expired.
    static boolean isSettled(List<NavigableMap<Key, Row>> replicas) {
        return leftOver(replicas.getFirst()).isEmpty() && replicas.stream().allMatch(replicas.getFirst()::equals);
    }

    /// Returns the keys that should have been purged. A register has a due time only if something in it expires, or
    /// if it waits for its purge. The stored replies of a [RetryWorkload] outlast the run, and so do the keys of an
    /// [EvictionWorkload], which are in another database.
    private static List<Key> leftOver(NavigableMap<Key, Row> rows) {
        return rows.entrySet().stream()
                .filter(row -> row.getValue().item().expires())
                .filter(row -> row.getKey().database() == 0
                        || PaxosReplica.sizeOf(row.getKey(), row.getValue().item()) < 0)
                .map(Map.Entry::getKey)
                .filter(key -> !key.toString().startsWith(RetryWorkload.FAMILY))
                .toList();
    }

    /// @param replicas the rows of each replica at the end
    void judge(List<NavigableMap<Key, Row>> replicas) {
        if (!unanswered.isEmpty() || !unread.isEmpty()) {
            violations.add("after the faults, the requests " + unanswered.keySet() + " have not ended, and " + unread
                    + " could not be read");
        }
        List.copyOf(unanswered.values()).forEach(Runnable::run);
        if (!leftOver(replicas.getFirst()).isEmpty()) {
            violations.add("not purged: " + leftOver(replicas.getFirst()));
        }
        calls.judge(replicas);
    }
}
