package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import io.murmur.sim.raft.SessionChecker.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/// Clients of a [ShardSimulation] that send pipelines of reads, which the local leader or follower executes as runs.
/// Some pipelines follow increments or are followed by them, without waiting for replies. The caller combines the
/// increments of one pipeline. Other runs have one read of the client, and one of each of several new connections.
///
/// [SessionChecker] judges the replies. Each connection counts as a session, and each read has the smallest possible
/// bound, so it must see everything that any client had seen before it began.
final class ReadRunWorkload {
    static final String ACCESSES = "judged uses of counters";
    static final String RUNS = "pipelines that a local replica executed at once";
    static final String COMBINED = "pipelines of increments that ran as one transaction";

    private static final int PIPELINE_READS = 4;
    private static final int PIPELINE_INCREMENTS_MAX = 3;
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final long BOUND_NANOS = 1;
    private static final long PAUSE_NANOS_MAX = 100 * World.MILLI;
    private static final long GAP_NANOS_MAX = 2 * World.MILLI;

    /// The factor by which the pauses grow after the faults.
    private static final int SLOWER = 20;

    private final ShardSimulation simulation;
    private final World world;
    private final SplittableRandom random;
    private final List<SimulatedClient> clients = new ArrayList<>();

    /// The access of each request, if it got a reply, in the order in which the requests were sent.
    private final List<List<Access>> history = new ArrayList<>();

    private final Map<String, Integer> attempts = new TreeMap<>();
    private int sessionCount;
    private boolean isOver;

    ReadRunWorkload(ShardSimulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.random = world.stream();
    }

    /// Starts a client for each group on each node, so that every leader has a local client.
    void begin() {
        for (ShardNode node : simulation.nodes) {
            for (int group = 0; group < simulation.groups.size(); group++) {
                clients.add(new SimulatedClient(node, simulation.groups.get(group), CommitCalls.key("run", group)));
            }
        }
        clients.forEach(SimulatedClient::pause);
    }

    /// Stops the clients.
    void finish() {
        isOver = true;
    }

    void judge() {
        List<Access> accesses = history.stream().flatMap(List::stream).toList();
        simulation.verdicts.add(ACCESSES, accesses.size());
        simulation.violations.addAll(SessionChecker.check(accesses, attempts));
        for (SimulatedClient client : clients) {
            if (client.process == client.node.process()) {
                client.open.forEach(id -> simulation.violations.add(id + " has never ended"));
            }
        }
    }

    private static long valueOf(Reply reply) {
        if (reply instanceof Reply.Int(var value)) {
            return value;
        }
        return reply.equals(Replies.NULL) ? 0 : Long.parseLong(reply.toString());
    }

    /// A client that uses one counter through one node.
    private final class SimulatedClient {
        private final ShardNode node;
        private final GroupId group;
        private final String key;
        private final Set<Long> open = new TreeSet<>();
        private long process;
        private long connection;
        private int session;

        private SimulatedClient(ShardNode node, GroupId group, String key) {
            this.node = node;
            this.group = group;
            this.key = key;
        }

        private void pause() {
            long pauseNanos = PAUSE_NANOS_MAX * (world.nanos() < ShardSimulation.FAULTS_NANOS ? 1 : SLOWER);
            world.after(1 + random.nextLong(pauseNanos), this::act);
        }

        private void act() {
            if (isOver) {
                return;
            }
            if (process != node.process()) {
                process = node.process();
                connection = simulation.workloadOf(group).nextNumber();
                session = ++sessionCount;
                open.clear();
            }
            // Mostly wait for the replies, because only a connection without open commands can start a run.
            if (process != 0 && (open.isEmpty() || random.nextInt(8) == 0)) {
                sendPipeline();
                if (random.nextInt(3) == 0) {
                    world.after(1 + random.nextLong(GAP_NANOS_MAX), this::sendPipeline);
                }
            }
            pause();
        }

        /// Lets the idle clients of the other nodes read at once. After an early reply, the leader does not know yet
        /// that the increment is committed.
        private void readElsewhere() {
            for (SimulatedClient other : clients) {
                if (!other.equals(this) && other.key.equals(key) && other.process != 0 && other.open.isEmpty()) {
                    other.sendPipeline(false);
                }
            }
        }

        private void sendPipeline() {
            sendPipeline(random.nextInt(3) == 0);
        }

        private void sendPipeline(boolean isIncrement) {
            if (process != node.process()) {
                return;
            }
            List<GroupRequest> pipeline = new ArrayList<>();
            boolean isShared = !isIncrement && random.nextBoolean();
            int length = isIncrement ? 1 + random.nextInt(PIPELINE_INCREMENTS_MAX) : PIPELINE_READS;
            for (int i = 0; i < length; i++) {
                boolean isOwn = i == 0 || !isShared;
                pipeline.add(newRequest(
                        isIncrement,
                        isOwn ? connection : simulation.workloadOf(group).nextNumber(),
                        isOwn ? session : ++sessionCount));
            }
            node.onShard(shard -> {
                long executedBefore = simulation.executedCommands;
                shard.call(group, pipeline, ReadMode.LINEARIZABLE, TIMEOUT_MILLIS);
                simulation.verdicts.add(RUNS, (simulation.executedCommands - executedBefore) / PIPELINE_READS);
            });
        }

        private GroupRequest newRequest(boolean isIncrement, long sender, int ownSession) {
            RaftWorkload workload = simulation.workloadOf(group);
            long id = workload.nextNumber();

            long startNanos = world.nanos();
            List<Access> accesses = new ArrayList<>();
            history.add(accesses);
            attempts.merge(key, isIncrement ? 1 : 0, Integer::sum);
            open.add(id);
            workload.waits(id, new RaftWaiter() {
                @Override
                public void answered(long answered, Reply reply) {
                    if (!(reply instanceof Reply.Failure)) {
                        accesses.add(new Access(
                                ownSession, key, isIncrement, valueOf(reply), startNanos, world.nanos(), BOUND_NANOS));
                    }
                    if (isIncrement && !isOver) {
                        world.after(2 * BOUND_NANOS, SimulatedClient.this::readElsewhere);
                    }
                    open.remove(id);
                }

                @Override
                public void gaveUp(long abandoned, boolean mayHaveRun) {
                    open.remove(id);
                }
            });
            Request command = Request.of(isIncrement ? "INCR" : "GET", key);
            return new GroupRequest(id, sender, 0, new GroupOperation.Command(command));
        }
    }
}
