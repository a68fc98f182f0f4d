package io.murmur.sim.raft;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Follows feeds with a short retention, by `XREAD` and by a consumer group whose consumers sometimes die. A reader
/// reloads only after `TRIMMED`. It must get every other acknowledged write that precedes one that it has got.
final class FeedReaderWorkload {

    static final String DELIVERED = "writes that a reader has got";
    static final String GAPS = "trimmed positions";
    static final String PENDING_GAPS = "trimmed pending entries";

    private static final String STREAM = FeedWorkload.SETTINGS.stream();
    static final FeedSettings SETTINGS =
            new FeedSettings("default", STREAM, 300, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);

    private static final long PERIOD_NANOS = 20 * World.MILLI;
    private static final String KEY = "followed";

    private final ShardSimulation simulation;
    private final World world;
    private final CommitCalls calls;
    private final SplittableRandom random;

    FeedReaderWorkload(ShardSimulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.calls = new CommitCalls(simulation, CommitProtocol.OFF);
        this.random = world.stream();
    }

    void begin() {
        for (int index = 0; index < simulation.groups.size(); index++) {
            String key = CommitCalls.key(KEY, index);
            // The value of a write is the time at which it was sent. This maps it to the time of its reply.
            SortedMap<Long, Long> acknowledged = new TreeMap<>();
            for (long nanos = PERIOD_NANOS; nanos < ShardSimulation.FAULTS_NANOS; nanos += PERIOD_NANOS) {
                world.after(nanos, () -> {
                    long sent = world.nanos();
                    calls.ask(Request.ofWords("SET", key, sent), () -> {}, reply -> {
                        if (!(reply instanceof Reply.Failure)) {
                            acknowledged.put(sent, world.nanos());
                        }
                    });
                });
            }
            for (boolean isGroup : List.of(false, true)) {
                new Reader(calls.groupOf(key), isGroup, acknowledged).next();
            }
        }
    }

    /// Sends one command at a time.
    private final class Reader {
        private final GroupId group;
        private final boolean isGroup;
        private final SortedMap<Long, Long> acknowledged;
        private final Set<Long> received = new TreeSet<>();
        private boolean mustReload = true;
        private String position = "";
        private long reloadedNanos;
        private long newestNanos;

        private Reader(GroupId group, boolean isGroup, SortedMap<Long, Long> acknowledged) {
            this.group = group;
            this.isGroup = isGroup;
            this.acknowledged = acknowledged;
        }

        @Override
        public String toString() {
            return (isGroup ? "the consumer group of " : "the reader of ") + group;
        }

        private void next() {
            if (world.nanos() < ShardSimulation.FAULTS_NANOS) {
                world.after(random.nextInt(80) == 0 ? 60 * PERIOD_NANOS : PERIOD_NANOS, this::step);
            }
        }

        private void step() {
            if (mustReload) {
                reload();
            } else if (!isGroup) {
                send(reply -> process(entriesIn(reply), true), "XREAD", "STREAMS", STREAM, position);
            } else if (random.nextInt(15) == 0) {
                send(this::processClaimed, "XAUTOCLAIM", STREAM, "index", "rescuer", 0, 0, "COUNT", 10_000);
            } else {
                boolean dies = random.nextInt(5) == 0;
                send(
                        reply -> process(dies ? List.of() : entriesIn(reply), false),
                        "XREADGROUP",
                        "GROUP",
                        "index",
                        "worker",
                        "STREAMS",
                        STREAM,
                        ">");
            }
        }

        private void reload() {
            ask(new GroupOperation.DescribeFeed(), status -> {
                position = FeedStatus.of(status).last();
                reloadedNanos = world.nanos();
                Consumer<Reply> resume = _ -> {
                    mustReload = false;
                    next();
                };
                if (isGroup) {
                    // The first command fails if the group exists.
                    List<Request> commands = List.of(
                            Request.of("XGROUP", "CREATE", STREAM, "index", position),
                            Request.of("XGROUP", "SETID", STREAM, "index", position));
                    calls.send(
                            group,
                            new GroupOperation.Command(commands.getFirst()),
                            _ -> ask(new GroupOperation.Command(commands.getLast()), resume));
                } else {
                    resume.accept(status);
                }
            });
        }

        private void processClaimed(Reply reply) {
            List<Reply> parts = Resp.elements(reply);
            process(Resp.elements(parts.get(1)), Resp.text(parts.getFirst()).equals("0-0"));
        }

        /// @param isComplete whether no earlier entry can still be on its way to this reader
        private void process(List<Reply> entries, boolean isComplete) {
            List<Object> acknowledgement = new ArrayList<>(List.of("XACK", STREAM, "index"));
            for (Reply entry : entries) {
                position = Resp.text(Resp.elements(entry).getFirst());
                acknowledgement.add(position);
                List<Reply> fields = Resp.elements(Resp.elements(entry).getLast());
                if (Resp.text(fields.get(3)).startsWith(KEY)) {
                    long sent = Long.parseLong(Resp.text(fields.get(13)));
                    simulation.verdicts.add(DELIVERED, received.add(sent) ? 1 : 0);
                    newestNanos = Math.max(newestNanos, sent);
                }
            }
            if (isComplete) {
                acknowledged.tailMap(reloadedNanos).forEach((sent, replied) -> {
                    if (replied < newestNanos && received.add(sent)) {
                        simulation.violations.add(this + " has missed the write " + sent);
                    }
                });
            }
            if (isGroup && !entries.isEmpty()) {
                send(_ -> next(), acknowledgement.toArray());
            } else {
                next();
            }
        }

        private void send(Consumer<Reply> then, Object... words) {
            ask(new GroupOperation.Command(Request.ofWords(words)), then);
        }

        /// Goes on with the next step if there is no reply, or an error.
        private void ask(GroupOperation operation, Consumer<Reply> then) {
            calls.send(group, operation, outcome -> {
                if (!(outcome instanceof Outcome.Answered(_, var reply))) {
                    next();
                } else if (reply instanceof Reply.Failure(var code, var message)) {
                    if (code.equals("TRIMMED")) {
                        simulation.verdicts.add(message.contains("pending") ? PENDING_GAPS : GAPS, 1);
                        mustReload = true;
                    } else if (!mustReload) {
                        simulation.violations.add(this + " gets " + reply);
                    }
                    next();
                } else {
                    then.accept(reply);
                }
            });
        }
    }

    private static List<Reply> entriesIn(Reply streams) {
        return Resp.elements(Resp.elements(Resp.elements(streams).getFirst()).getLast());
    }
}
