package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Simulates a series of clients, each with a connection to some node. A client sends up to three requests before it
/// waits for a reply. If a request gets no reply, the next client takes over, because the state of the connection is
/// unknown.
final class RaftClient implements RaftWaiter {

    /// The prefix of keys that only one client uses.
    static final String OWN = "own";

    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int OPEN_MAX = 3;
    private static final int SHARED_KEYS = 3;

    private record Sent(Operation operation) {}

    private final RaftWorkload workload;
    private final World world;
    private final SplittableRandom random;
    private final TreeMap<Long, Sent> open = new TreeMap<>();
    private final List<Operation> own = new ArrayList<>();
    private int node;
    /// The process of the node to which the client is connected.
    private long process;
    private long connection;
    private long written;

    RaftClient(RaftWorkload workload) {
        this.workload = workload;
        this.world = workload.world();
        this.random = world.stream();
        connect();
        act();
    }

    private void connect() {
        open.forEach((id, sent) -> workload.record(sent.operation().withOutcome(new Outcome.Unanswered())));
        open.clear();
        workload.judgeOrder(own);
        own.clear();
        connection = workload.nextNumber();
        node = random.nextInt(workload.nodes());
        process = workload.processOf(node);
    }

    /// Ends the current client. Its pending requests will get no reply.
    void end() {
        connect();
    }

    private void act() {
        if (process != workload.processOf(node)) {
            connect();
        }
        if (workload.isOver()) {
            return;
        }
        if (process > 0) {
            int count = random.nextInt(4) == 0 ? OPEN_MAX - open.size() : Math.min(1, OPEN_MAX - open.size());
            for (int i = 0; i < count; i++) {
                send();
            }
        }
        world.after(random.nextLong(40 * World.MILLI), this::act);
    }

    private void send() {
        boolean isTransaction = random.nextInt(10) == 0;
        List<Request> commands = new ArrayList<>();
        String key = "key" + random.nextInt(SHARED_KEYS);
        commands.add(command(key));
        if (isTransaction) {
            // The more keys are linked, the more work the checker has.
            boolean isLinked = random.nextInt(4) == 0;
            commands.add(command(isLinked ? "key" + random.nextInt(SHARED_KEYS) : key));
        }
        long id = workload.nextNumber();
        Operation operation =
                new Operation("client " + connection, commands, isTransaction, world.nanos(), new Outcome.Unanswered());
        open.put(id, new Sent(operation));
        workload.waits(id, this);
        workload.call(
                node,
                new GroupRequest(id, connection, 0, GroupOperation.of(isTransaction, List.of(), commands)),
                TIMEOUT_MILLIS);
    }

    private Request command(String key) {
        String value = connection + "." + ++written;
        if (random.nextInt(3) == 0) {
            String own = OWN + connection;
            return switch (random.nextInt(3)) {
                case 0 -> Request.of("SET", own, value);
                case 1 -> Request.of("SET", own, value, "NX");
                default -> Request.of("GET", own);
            };
        }
        return switch (random.nextInt(8)) {
            case 0 -> Request.of("SET", key, value);
            case 1 -> Request.of("SET", key, value, "NX");
            case 2 -> Request.of("APPEND", key, "," + value);
            case 3 -> Request.of("GETDEL", key);
            case 4 -> Request.of("SET", key, value, "GET");
            case 5 -> Request.of("INCR", "count" + key);
            case 6 -> Request.of("GET", "count" + key);
            default -> Request.of("GET", key);
        };
    }

    @Override
    public void answered(long id, Reply reply) {
        Sent sent = open.remove(id);
        if (sent != null) {
            Operation done = sent.operation().withOutcome(new Outcome.Answered(world.nanos(), reply));
            own.add(done);
            workload.record(done);
        }
    }

    @Override
    public void gaveUp(long id, boolean mayHaveRun) {
        Sent sent = open.remove(id);
        if (sent != null) {
            workload.record(
                    sent.operation().withOutcome(mayHaveRun ? new Outcome.Unanswered() : new Outcome.Refused()));
            connect();
        }
    }
}
