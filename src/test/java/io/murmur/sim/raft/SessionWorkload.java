package io.murmur.sim.raft;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.SessionIndexes;
import io.murmur.sim.World;
import io.murmur.sim.raft.SessionChecker.Access;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Clients of a [ShardSimulation] with local sessions and stale reads. They increment and read counters, alone, in
/// pipelines and across groups, and move between nodes with their tokens. [SessionChecker] judges the replies.
///
/// In a run with patches, a counter is a string that grows by [#STEP_BYTES] with each increment. It soon is large
/// enough to be patched, both by plain writes and by transactions.
final class SessionWorkload {
    static final String SESSION_READS = "session reads that needed no message";
    static final String BOUNDED_READS = "reads with a bound that needed no message";
    static final String STALE_READS = "reads without a bound that needed no message";
    static final String MOVED_SESSIONS = "sessions that were continued with a token";
    static final String ACCESSES = "judged uses of counters";

    private static final int SESSIONS = 4;
    private static final int STALE_CLIENTS = 2;
    private static final int KEYS = 3;
    private static final int STEP_BYTES = 16;
    private static final int PIPELINE_MAX = 4;
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final long PAUSE_NANOS_MAX = 40 * World.MILLI;
    private static final long LOOK_NANOS = 100 * World.MILLI;

    /// The factor by which the pauses grow after the faults.
    private static final int SLOWER = 20;

    /// An index that no group reaches, like one from before `murmur recover`.
    private static final long FUTURE_INDEX = 1L << 40;

    private final ShardSimulation simulation;
    private final CommitProtocol protocol;
    private final World world;
    private final SplittableRandom random;
    private final List<SimulatedClient> clients = new ArrayList<>();

    /// The accesses of each request, in the order in which the requests were sent.
    private final List<List<Access>> history = new ArrayList<>();

    private final Map<String, Integer> attempts = new TreeMap<>();
    private boolean isOver;

    SessionWorkload(ShardSimulation simulation, CommitProtocol protocol) {
        this.simulation = simulation;
        this.protocol = protocol;
        this.world = simulation.world;
        this.random = world.stream();
    }

    void begin() {
        IntStream.rangeClosed(1, SESSIONS).forEach(session -> clients.add(new SimulatedClient(session)));
        IntStream.range(0, STALE_CLIENTS).forEach(_ -> clients.add(new SimulatedClient(SessionChecker.NO_SESSION)));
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
        clients.forEach(client -> client.open.forEach(id -> simulation.violations.add(id + " has never ended")));
    }

    private GroupId groupOf(int counter) {
        return simulation.groups.get(counter % simulation.groups.size());
    }

    private static String nameOf(int counter) {
        return CommitCalls.key("session", counter);
    }

    /// Returns the operation that increments or reads one counter, or several in a transaction.
    private GroupOperation operationOn(List<Integer> counters, boolean isIncrement) {
        List<CrossGroup.KeyedCommand> commands = new ArrayList<>();
        Map<Key, GroupId> groups = new LinkedHashMap<>();
        for (int counter : counters) {
            Key key = Key.of(nameOf(counter));
            groups.put(key, groupOf(counter));
            Request command = commandOn(nameOf(counter), isIncrement);
            commands.add(new CrossGroup.KeyedCommand(command, List.of(key)));
            attempts.merge(nameOf(counter), isIncrement ? 1 : 0, Integer::sum);
        }
        return counters.size() == 1
                ? new GroupOperation.Command(commands.getFirst().command())
                : new CrossGroup(protocol, commands, true, List.of(), groups, !isIncrement, false);
    }

    private Request commandOn(String counter, boolean isIncrement) {
        if (!simulation.hasPatches()) {
            return Request.of(isIncrement ? "INCR" : "GET", counter);
        }
        // Each step has different bytes, so that the comparison of the replicas detects a misplaced patch.
        return isIncrement
                ? Request.of("APPEND", counter, HexFormat.of().toHexDigits(random.nextLong()))
                : Request.of("STRLEN", counter);
    }

    private long valueOf(Reply reply) {
        if (simulation.hasPatches()) {
            return ((Reply.Int) reply).value() / STEP_BYTES;
        } else if (reply instanceof Reply.Bulk bulk) {
            return Long.parseLong(new String(bulk.bytes(), StandardCharsets.US_ASCII));
        }
        return reply.equals(Replies.NULL) ? 0 : ((Reply.Int) reply).value();
    }

    /// A client with one connection. It sends its next requests when all earlier ones have ended.
    private final class SimulatedClient {
        private final int session;
        private final Set<Long> open = new TreeSet<>();
        private SessionIndexes indexes = new SessionIndexes();
        private SessionIndexes staleIndexes = new SessionIndexes();
        private ShardNode node = simulation.nodes.getFirst();
        private long process;
        private long connection;
        private int counter;

        private SimulatedClient(int session) {
            this.session = session;
        }

        private void pause() {
            long pauseNanos = PAUSE_NANOS_MAX * (world.nanos() < ShardSimulation.FAULTS_NANOS ? 1 : SLOWER);
            world.after(random.nextInt(3) == 0 ? 1 : random.nextLong(pauseNanos), this::act);
        }

        private void act() {
            if (isOver) {
                return;
            } else if (process == 0 || node.process() != process || random.nextInt(4) == 0) {
                reconnect();
            }
            counter = random.nextInt(3) == 0 ? random.nextInt(KEYS) : counter;
            if (process == 0) {
                world.after(LOOK_NANOS, this::act);
            } else if (random.nextInt(10) == 0) {
                send(List.of(counter, (counter + 1) % KEYS), random.nextInt(3) > 0);
            } else {
                int count = random.nextBoolean() ? 1 : 1 + random.nextInt(PIPELINE_MAX);
                IntStream.range(0, count).forEach(_ -> send(List.of(counter), random.nextInt(5) == 0));
            }
        }

        private void reconnect() {
            node = simulation.nodes.get(random.nextInt(simulation.nodes.size()));
            process = node.process();
            connection = simulation.workloadOf(groupOf(0)).nextNumber();
            staleIndexes = new SessionIndexes();
            BytesWriter token = new BytesWriter(64);
            indexes.writeTo(token);
            indexes = SessionIndexes.readFrom(new BytesReader(token.toByteArray()));
            if (random.nextInt(30) == 0) {
                indexes.observe(groupOf(counter), FUTURE_INDEX);
            }
            simulation.verdicts.add(MOVED_SESSIONS, session == SessionChecker.NO_SESSION ? 0 : 1);
        }

        private ReadMode modeOf(boolean isLocal) {
            boolean hasSession = session != SessionChecker.NO_SESSION;
            boolean hasBound = isLocal && random.nextInt(6) < (hasSession ? 1 : 4);
            long maxAgeMillis = hasBound ? 50L << random.nextInt(3) : 0;
            if (hasSession) {
                return new ReadMode(indexes, isLocal, maxAgeMillis);
            }
            return isLocal ? ReadMode.stale(staleIndexes, maxAgeMillis) : ReadMode.LINEARIZABLE;
        }

        private void send(List<Integer> counters, boolean isIncrement) {
            GroupId group = groupOf(counters.getFirst());
            RaftWorkload workload = simulation.workloadOf(group);
            long id = workload.nextNumber();
            ReadMode mode = modeOf(!isIncrement && counters.size() == 1);
            long startNanos = world.nanos();
            List<Access> accesses = new ArrayList<>();
            history.add(accesses);
            // The reads with a bound on one connection never go back, as if they were a session.
            long judgedSession = mode.isStale() && mode.maxAgeMillis() > 0 ? -connection : session;
            open.add(id);
            workload.waits(id, new RaftWaiter() {
                @Override
                public void answered(long answered, Reply reply) {
                    List<Reply> values = reply instanceof Reply.Array(var elements) ? elements : List.of(reply);
                    for (int i = 0; !(reply instanceof Reply.Failure) && i < counters.size(); i++) {
                        accesses.add(new Access(
                                judgedSession,
                                nameOf(counters.get(i)),
                                isIncrement,
                                valueOf(values.get(i)),
                                startNanos,
                                world.nanos(),
                                mode.maxAgeMillis() * World.MILLI));
                    }
                    world.trace(id + " " + accesses);
                    end(id);
                }

                @Override
                public void gaveUp(long abandoned, boolean mayHaveRun) {
                    end(id);
                }
            });
            GroupRequest request = new GroupRequest(id, connection, 0, operationOn(counters, isIncrement));
            node.onShard(shard -> {
                shard.call(group, List.of(request), mode, TIMEOUT_MILLIS);
                String kind = mode.maxAgeMillis() > 0 ? BOUNDED_READS : STALE_READS;
                simulation.verdicts.add(mode.isStale() ? kind : SESSION_READS, accesses.size());
            });
            noticeEndOfProcess(id);
        }

        private void noticeEndOfProcess(long id) {
            if (node.process() != process) {
                end(id);
            } else if (open.contains(id)) {
                world.after(LOOK_NANOS, () -> noticeEndOfProcess(id));
            }
        }

        private void end(long id) {
            if (open.remove(id) && open.isEmpty()) {
                pause();
            }
        }
    }
}
