package io.murmur.consensus.commit;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.hosting.CommitCounts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One transaction that writes a key in each of three groups. Each group is a real replica on a node of its own, and
/// the client is connected to a fourth node. Messages wait in one queue, so a test can put a fault before any of them.
final class Scene {

    /// A fault that replaces the next delivery or sync.
    enum Fault {
        LOSE,
        /// The message is delayed until the other nodes have considered the coordinator dead for a while.
        DELAY,
        /// The coordinator's process ends.
        CRASH,
        /// All participants restart from their rows.
        RESTART_PARTICIPANTS,
        /// The coordinator and the home group are cut off from the other two groups.
        PARTITION
    }

    /// How the coordinator returns after a crash.
    enum Return {
        WITH_DISK,
        WITH_BLANK_DISK,
        /// After an operator has resolved its transactions.
        AFTER_RESOLVE
    }

    private static final int CLIENT = 0;
    private static final int NODES = 4;
    private static final NodeId BACKUP = new NodeId(NODES);
    private static final int STEP_MILLIS = 100;
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final Engine ENGINE = new Engine(1 << 10);
    private static final CommandEnvironment SHARING = new CommandEnvironment() {
        @Override
        public boolean mayShareTransactions() {
            return true;
        }
    };

    private record Delivery(int from, int to, Runnable arrive) {}

    private final Safeguards safeguards;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private final ArrayDeque<Delivery> queue = new ArrayDeque<>();
    private final List<Delivery> delayed = new ArrayList<>();
    private final List<Delivery> stalled = new ArrayList<>();
    private long backupCommands;
    private boolean isDiskStalled;
    private boolean areTimersPaused;
    private long millis;
    private boolean isPartitioned;
    private boolean isSuspected;

    /// The outcome reported to the client: `committed`, `aborted`, or `unknown` until one of the two is reported.
    String told = "unknown";
    /// The number of replies that the client received.
    int replies;

    /// The number of deliveries that a fault could have replaced.
    int deliveries;

    /// Whether keys were still locked after the coordinator had been away for five seconds.
    boolean wasBlocked;

    /// Whether a node has listed the transaction as blocked by then.
    boolean wasListed;

    /// The replies to backup commands that the test has not consumed yet.
    final ArrayDeque<Reply> backupReplies = new ArrayDeque<>();

    /// Runs before each delivery and each step of time.
    Runnable betweenEvents = () -> {};

    Scene(Safeguards safeguards) {
        this.safeguards = safeguards;
        for (int place = 0; place < NODES; place++) {
            nodes.add(new Node(place));
        }
        for (int place = 1; place < NODES; place++) {
            groups.add(new Group(place));
        }
    }

    /// Runs the transaction and everything that follows from it, until the cluster is idle.
    ///
    /// @param runsAtCoordinator whether the command cannot be split among the groups
    /// @param faults the faults, by the number of the delivery that they precede
    void run(CommitProtocol protocol, boolean runsAtCoordinator, Map<Integer, Fault> faults, Return back) {
        Map<Key, GroupId> places = new LinkedHashMap<>();
        groups.forEach(group -> places.put(group.key(), new GroupId(group.place)));
        Request command = Request.of(runsAtCoordinator ? "MSETNX" : "MSET", "k1", "v", "k2", "v", "k3", "v");
        var keyed = List.of(new CrossGroup.KeyedCommand(command, List.copyOf(places.keySet())));
        var operation = new CrossGroup(protocol, keyed, false, List.of(), places, false, false);
        Node client = nodes.get(CLIENT);
        client.coordinator.submit(new GroupRequest(1, 1, 0, operation), operation, TIMEOUT_MILLIS);
        client.checkpoint();
        deliver(faults);

        pass(1_000, faults);
        isSuspected = false;
        queue.addAll(delayed);
        pass(4_000, faults);
        wasBlocked = !client.isUp && !isPartitioned && groups.stream().anyMatch(Group::hasRowOfTransaction);
        wasListed = !nodes.get(1).counts.blocked().isEmpty();
        isPartitioned = false;
        if (!client.isUp) {
            if (back == Return.AFTER_RESOLVE) {
                pass(5_000, Map.of());
                nodes.get(1).coordinator.resolve(new NodeId(CLIENT), _ -> {});
                pass(STEP_MILLIS, Map.of());
            }
            client.start(back != Return.WITH_BLANK_DISK);
        }
        for (int seconds = 0; seconds < 20 && groups.stream().anyMatch(Group::hasRowOfTransaction); seconds++) {
            pass(1_000, Map.of());
        }
    }

    /// Stalls the coordinator's disk until [#resumeDisk] is called.
    void stallDisk() {
        isDiskStalled = true;
    }

    void resumeDisk() {
        isDiskStalled = false;
        queue.addAll(stalled);
        pass(2_000, Map.of());
    }

    /// Keeps the coordinator from noticing timeouts until [#resumeTimers] is called.
    void pauseTimers() {
        areTimersPaused = true;
    }

    void resumeTimers() {
        areTimersPaused = false;
        pass(2_000, Map.of());
    }

    /// Resolves the client's transactions at a node, as an operator would. Then gives the home group time to forget
    /// them.
    List<Resolution> resolveAt(int place) {
        List<Resolution> outcomes = new ArrayList<>();
        nodes.get(place).coordinator.resolve(new NodeId(CLIENT), results -> outcomes.addAll(results.values()));
        pass(1_100, Map.of());
        return outcomes;
    }

    /// Sends a command of a backup to a group, without delay.
    ///
    /// @param group 0 to 2
    boolean isAnsweredAtOnce(int group, Request command) {
        var name = new GroupMessage.AttemptId(new Caller(BACKUP, 1), ++backupCommands, 1);
        groups.get(group)
                .submit(new GroupMessage.Submit(
                        name, backupCommands, 0, false, Client.forDatabase(0), null, new GroupOperation.Cut(command)));
        return !backupReplies.isEmpty();
    }

    /// Returns the count of an event, summed over all nodes.
    long count(CommitMeter.Event event) {
        return nodes.stream().mapToLong(node -> node.counts.countOf(event)).sum();
    }

    boolean isWritten() {
        return groups.stream().allMatch(Group::isWritten);
    }

    /// Returns the guarantee that is violated at the end, or null if there is none.
    @Nullable
    String violation() {
        long written = groups.stream().filter(Group::isWritten).count();
        if (written != 0 && written != groups.size()) {
            return "split: " + written + " groups have committed";
        } else if (told.equals(written == 0 ? "committed" : "aborted")) {
            return "the client was told " + told + ", which is wrong";
        }
        return groups.stream().anyMatch(Group::hasRowOfTransaction) ? "the transaction never ends" : null;
    }

    private void pass(int duration, Map<Integer, Fault> faults) {
        for (int passed = 0; passed < duration; passed += STEP_MILLIS) {
            deliver(faults);
            betweenEvents.run();
            millis += STEP_MILLIS;
            groups.forEach(Group::endBatch);
            nodes.stream()
                    .filter(node -> node.isUp && !(areTimersPaused && node.place == CLIENT))
                    .forEach(Node::tick);
        }
        deliver(faults);
    }

    private void deliver(Map<Integer, Fault> faults) {
        for (Delivery next = queue.poll(); next != null; next = queue.poll()) {
            betweenEvents.run();
            Fault fault = faults.get(deliveries++);
            isPartitioned |= fault == Fault.PARTITION;
            nodes.get(CLIENT).isUp &= fault != Fault.CRASH;
            if (fault == Fault.RESTART_PARTICIPANTS) {
                groups.forEach(Group::start);
            }
            if (fault == Fault.DELAY && millis < 1_000) {
                isSuspected = true;
                delayed.add(next);
            } else if ((fault != Fault.LOSE || next.from() == next.to()) && isLinked(next.from(), next.to())) {
                next.arrive().run();
            }
        }
    }

    private boolean isLinked(int from, int to) {
        return nodes.get(to).isUp && !(isPartitioned && (from < 2) != (to < 2));
    }

    private Now now() {
        return new Now(millis * 1_000_000, 1_000_000 + millis);
    }

    /// A coordinator with its disk.
    private final class Node implements CoordinatorHost {

        private final int place;
        private final CommitCounts counts = new CommitCounts();
        private final List<byte[]> log = new ArrayList<>();
        /// The pending requests by number, each with its id and its deadline.
        private final Map<Long, Open> open = new TreeMap<>();

        private record Open(long id, long untilMillis) {}

        private byte @Nullable [] checkpoint;
        private Coordinator coordinator;
        private Caller caller;
        private long numbers;
        private boolean isUp = true;

        Node(int place) {
            this.place = place;
            this.caller = new Caller(new NodeId(place), 1);
            this.coordinator = create(new Decisions(1, null));
        }

        private Coordinator create(Decisions decisions) {
            var limits = new GroupSettings(1 << 20, SHARING, safeguards);
            return new Coordinator(
                    caller, decisions, this, ENGINE, limits, new SplittableRandom(caller.start()), counts);
        }

        void checkpoint() {
            BytesWriter out = new BytesWriter(0);
            coordinator.decisions().beginCheckpoint().accept(out);
            checkpoint = out.toByteArray();
        }

        void start(boolean hasDisk) {
            Decisions decisions = new Decisions(1, hasDisk ? checkpoint : null);
            if (hasDisk) {
                log.forEach(record -> decisions.replay(new BytesReader(record)));
            }
            caller = new Caller(caller.node(), caller.start() + 1);
            coordinator = create(decisions);
            open.clear();
            isUp = true;
        }

        void tick() {
            for (Open one : List.copyOf(open.values())) {
                if (one.untilMillis() <= millis) {
                    open.values().remove(one);
                    coordinator.onNoReply(one.id(), true);
                }
            }
            coordinator.tick();
        }

        void receive(Message message) {
            if (message instanceof GroupMessage.InDoubt doubt) {
                coordinator.receive(doubt);
            } else if (message instanceof GroupMessage.Answered answered
                    && answered.attemptId().caller().equals(caller)
                    && open.containsKey(answered.attemptId().number())) {
                long id = open.remove(answered.attemptId().number()).id();
                coordinator.onReply(id, answered.reply(), new Served(caller.node(), 0));
            }
        }

        @Override
        public void call(GroupId group, GroupRequest request, int timeoutMillis) {
            open.put(++numbers, new Open(request.id(), millis + timeoutMillis));
            var name = new GroupMessage.AttemptId(caller, numbers, 1);
            BytesWriter sent = new BytesWriter(0);
            GroupFormat.write(
                    new GroupMessage.Submit(name, 1, 0, false, request.client(), null, request.operation()), sent);
            var submit = (GroupMessage.Submit) GroupFormat.read(new BytesReader(sent.toByteArray()));
            queue.add(new Delivery(
                    place, group.number(), () -> groups.get(group.number() - 1).submit(submit)));
        }

        @Override
        public void announce(GroupMessage.InDoubt blocked) {
            nodes.forEach(node -> queue.add(new Delivery(place, node.place, () -> node.receive(blocked))));
        }

        @Override
        public boolean mayLog() {
            return true;
        }

        /// The process may crash before the record is on disk, or before it learns that the record is.
        @Override
        public void log(Consumer<BytesWriter> record) {
            BytesWriter out = new BytesWriter(0);
            record.accept(out);
            Decisions decisions = coordinator.decisions();
            (isDiskStalled ? stalled : queue).add(new Delivery(place, place, () -> {
                log.add(out.toByteArray());
                decisions.appended();
                queue.add(new Delivery(place, place, decisions::onSynced));
            }));
        }

        @Override
        public CommandEnvironment environmentOf(GroupId group) {
            return SHARING;
        }

        @Override
        public void answer(long id, Reply reply, Served served) {
            replies++;
            told = reply instanceof Reply.Failure ? "aborted" : "committed";
        }

        @Override
        public void giveUp(long id, boolean mayHaveRun) {
            replies++;
            told = mayHaveRun ? "unknown" : "aborted";
        }

        @Override
        public boolean isClientWaiting(long id) {
            return true;
        }

        @Override
        public Now now() {
            return Scene.this.now();
        }

        @Override
        public long runningNanos() {
            return now().nanos();
        }
    }

    /// A group with one replica, whose disk syncs at once.
    private final class Group implements GroupStep {

        private final int place;
        private final NavigableMap<Key, Row> rows = new TreeMap<>();
        private GroupReplica replica;

        Group(int place) {
            this.place = place;
            this.replica = create(Checkpoint.empty(true));
            lead();
        }

        private GroupReplica create(Checkpoint state) {
            NodeId self = new NodeId(place);
            var settings = new RaftSettings(50, 100, 1 << 20, 100, 1 << 20, safeguards);
            var raft = new RaftReplica(
                    self,
                    Replicas.first(List.of(self)),
                    state.toLogState(safeguards),
                    settings,
                    new SplittableRandom(1));
            var limits = new GroupSettings(1 << 20, SHARING, safeguards);
            return new GroupReplica(
                    raft, ENGINE, new MemoryRows(rows, _ -> false), state, limits, new SplittableRandom(1));
        }

        void start() {
            replica = create(replica.state());
            lead();
        }

        private void lead() {
            replica.seekLeader(true, this);
            endBatch();
            endBatch();
        }

        Key key() {
            return Key.of("k" + place);
        }

        boolean isWritten() {
            return rows.containsKey(key());
        }

        boolean hasRowOfTransaction() {
            return rows.keySet().stream().anyMatch(key -> HiddenKeys.slotOf(key) >= 0);
        }

        void submit(GroupMessage.Submit submit) {
            replica.submit(submit, this);
            endBatch();
        }

        void endBatch() {
            replica.endBatch(this);
            replica.onSynced(replica.writtenRecordCount(), this);
        }

        @Override
        public void send(NodeId to, Message message) {
            if (to.equals(BACKUP)) {
                backupReplies.add(((GroupMessage.Answered) message).reply());
                return;
            }
            Node node = nodes.get((int) to.bits());
            queue.add(new Delivery(place, node.place, () -> node.receive(message)));
        }

        @Override
        public boolean isReachable(NodeId node) {
            return isLinked(place, (int) node.bits()) && !(isSuspected && node.bits() == CLIENT);
        }

        @Override
        public Now now() {
            return Scene.this.now();
        }

        @Override
        public void write(RaftRecord record) {}

        @Override
        public void load(WantedRows wanted) {}

        @Override
        public void announce(GroupMessage.Announced announced) {}
    }
}
