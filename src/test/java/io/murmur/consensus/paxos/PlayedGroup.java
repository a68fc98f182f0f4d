package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/// Real replicas on the nodes [#A], [#B] and [#C], with [#D] as a spare. A test decides which messages arrive, and when
/// time passes.
final class PlayedGroup {

    static final NodeId A = new NodeId(1);
    static final NodeId B = new NodeId(2);
    static final NodeId C = new NodeId(3);
    static final NodeId D = new NodeId(4);
    static final PaxosSettings SETTINGS = new PaxosSettings(100, 500, 50);
    /// Enough time for a repair or a purge.
    static final int UPKEEP_MILLIS = 4_000;

    static final int TICK_MILLIS = 10;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long FIRST_MILLIS = 1_800_000_000_000L;
    private static final long FIRST_CLIENT = 100;

    record Sent(NodeId from, NodeId to, Message message) {}

    final Safeguards safeguards;
    final SplittableRandom random = new SplittableRandom(1);
    final List<PaxosMeter.Event> events = new ArrayList<>();
    /// All messages sent so far.
    final List<Sent> sent = new ArrayList<>();

    final List<GroupMessage.Announced> announced = new ArrayList<>();
    final Set<Key> reserved = new TreeSet<>();
    final CommandEnvironment surroundings = new CommandEnvironment() {
        @Override
        public boolean ownsKey(Key key) {
            return !reserved.contains(key);
        }

        @Override
        public boolean isReserved(Key key) {
            return reserved.contains(key);
        }
    };
    /// The real callers, by their nodes.
    final Map<NodeId, PlayedCaller> callers = new TreeMap<>();

    /// The time that a message takes between two different nodes. It must be a multiple of [#TICK_MILLIS].
    ToIntBiFunction<NodeId, NodeId> delayMillis = (_, _) -> 0;

    /// Whether replicas treat their links as far.
    boolean hasFarLinks;

    /// Whether all nodes have the feature level of the shortcuts.
    boolean hasShortcuts = true;

    boolean hasKeyspaceEvents;

    Replicas replicas = Replicas.first(List.of(A, B, C));

    private final Map<NodeId, PlayedNode> nodes = new TreeMap<>();
    private final ArrayDeque<Sent> network = new ArrayDeque<>();
    /// The delayed messages, by their time of arrival.
    private final NavigableMap<Long, List<Sent>> inFlight = new TreeMap<>();

    private final List<Sent> held = new ArrayList<>();
    private final Map<Caller, Reply> replies = new LinkedHashMap<>();
    private Predicate<Sent> holds = _ -> false;
    private long millis;
    private long clients = FIRST_CLIENT;

    PlayedGroup(Safeguards safeguards) {
        this.safeguards = safeguards;
        List.of(A, B, C, D).forEach(id -> nodes.put(id, new PlayedNode(this, id, replicas.includes(id))));
        replicas.voters().forEach(this::restart);
    }

    PlayedNode node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    void restart(NodeId id) {
        node(id).start(replicas);
    }

    Now now() {
        return new Now(millis * NANOS_PER_MILLI, FIRST_MILLIS + millis);
    }

    boolean isReachable(NodeId id) {
        return node(id).isRunning();
    }

    // The network.

    void send(NodeId from, NodeId to, Message message) {
        Sent one = new Sent(from, to, message instanceof PaxosMessage ? throughBytes(message) : message);
        sent.add(one);
        int delay = delayMillisOf(from, to);
        if (delay == 0) {
            network.add(one);
        } else {
            inFlight.computeIfAbsent(millis + delay, _ -> new ArrayList<>()).add(one);
        }
    }

    private int delayMillisOf(NodeId from, NodeId to) {
        return from.equals(to) ? 0 : delayMillis.applyAsInt(from, to);
    }

    long roundTripNanos(NodeId from, NodeId to) {
        return 2L * delayMillisOf(from, to) * NANOS_PER_MILLI;
    }

    boolean hasReplicaOn(NodeId id) {
        return nodes.containsKey(id) && node(id).isRunning();
    }

    private static Message throughBytes(Message message) {
        BytesWriter out = new BytesWriter(64);
        PaxosFormat.write(message, out);
        return PaxosFormat.read(new BytesReader(out.toByteArray()));
    }

    /// Holds back the matching messages from here on. Delivers held messages that do not match.
    void hold(Predicate<Sent> which) {
        holds = which;
        network.addAll(held);
        held.clear();
        settle();
    }

    /// Holds back all messages between replicas, except those between these nodes.
    void connect(NodeId... ids) {
        List<NodeId> side = List.of(ids);
        hold(one -> one.message() instanceof PaxosMessage && !(side.contains(one.from()) && side.contains(one.to())));
    }

    void loseHeld() {
        held.clear();
    }

    void heal() {
        hold(_ -> false);
    }

    /// Delivers messages until there are no more. No time passes.
    void settle() {
        do {
            for (int left = network.size(); left > 0; left--) {
                deliver(network.remove());
            }
            running().forEach(PlayedNode::endBatch);
        } while (!network.isEmpty());
    }

    private void deliver(Sent one) {
        PlayedNode receiver = nodes.get(one.to());
        if (!one.from().equals(one.to()) && holds.test(one)) {
            held.add(one);
        } else if (one.message() instanceof GroupMessage.ToCaller message) {
            if (message instanceof GroupMessage.Decided decided) {
                replies.put(decided.attemptId().caller(), decided.reply());
            }
            PlayedCaller caller = callers.get(one.to());
            if (caller != null) {
                caller.receive(one.from(), message);
            }
        } else if (receiver != null && receiver.isRunning()) {
            receiver.replica().receive(one.from(), one.message());
        }
    }

    private List<PlayedNode> running() {
        return nodes.values().stream().filter(PlayedNode::isRunning).toList();
    }

    void pass(int duration) {
        for (long end = millis + duration; millis < end; ) {
            millis += TICK_MILLIS;
            while (!inFlight.isEmpty() && inFlight.firstKey() <= millis) {
                network.addAll(inFlight.pollFirstEntry().getValue());
            }
            running().forEach(node -> node.replica().tick());
            if (millis % 1_000 == 0) {
                running().forEach(node -> node.replica().runPeriodic());
            }
            settle();
        }
    }

    // Clients.

    /// Returns the first attempt of a command, from a client's node that has sent nothing else.
    GroupMessage.Submit command(String... words) {
        return command(newCaller(), 1, words);
    }

    /// Returns a caller on a node that has sent nothing yet.
    Caller newCaller() {
        return new Caller(new NodeId(++clients), 1);
    }

    /// Returns the first attempt of a command, from a caller that has the replies to all its earlier commands.
    GroupMessage.Submit command(Caller caller, long number, String... words) {
        var name = new GroupMessage.AttemptId(caller, number, 1);
        GroupOperation operation = GroupOperation.of(false, List.of(), List.of(Request.of(words)));
        return new GroupMessage.Submit(name, number, 0, false, Client.forDatabase(0), null, operation);
    }

    GroupMessage.Submit submit(NodeId proposer, GroupMessage.Submit command) {
        replies.remove(command.attemptId().caller());
        send(command.attemptId().caller().node(), proposer, command);
        settle();
        return command;
    }

    GroupMessage.Submit submit(NodeId proposer, String... words) {
        return submit(proposer, command(words));
    }

    /// Returns the reply to a command, or null if there is none yet.
    @Nullable
    Reply replyTo(GroupMessage.Submit command) {
        return replies.get(command.attemptId().caller());
    }

    /// Runs a command, and waits up to a second for its reply.
    @Nullable
    Reply ask(NodeId proposer, String... words) {
        GroupMessage.Submit command = submit(proposer, words);
        for (int waited = 0; waited < 1_000 && replyTo(command) == null; waited += TICK_MILLIS) {
            pass(TICK_MILLIS);
        }
        return replyTo(command);
    }

    // Moves.

    /// Copies a replica to a node.
    void copyTo(NodeId joining) {
        follow(new Replicas(replicas.epoch() + 1, replicas.voters(), joining, null, false), replicas.voters());
        restart(joining);
        awaitCaughtUp(joining);
    }

    /// Goes through the joint stage, and returns the replicas that follow it. Other nodes miss that stage.
    Replicas replace(NodeId leaving, List<NodeId> informed) {
        NodeId joining = Objects.requireNonNull(replicas.joining());
        follow(new Replicas(replicas.epoch() + 1, replicas.voters(), joining, leaving, true), informed);
        awaitCaughtUp(joining);
        List<NodeId> voters =
                replicas.all().stream().filter(node -> !node.equals(leaving)).toList();
        return new Replicas(replicas.epoch() + 1, voters, null, null, false);
    }

    /// Ends a move that [#copyTo] has begun. The leaving node keeps its disk.
    void finishMove(NodeId leaving) {
        Replicas next = replace(leaving, replicas.all());
        node(leaving).stop();
        follow(next, next.voters());
    }

    void follow(Replicas next, List<NodeId> informed) {
        replicas = next;
        informed.forEach(id -> node(id).replica().updateReplicas(next));
    }

    /// Changes only the order of the voters, for all replicas and callers.
    void prefer(NodeId... order) {
        follow(new Replicas(replicas.epoch(), List.of(order), null, null, false), replicas.voters());
        callers.values().forEach(caller -> caller.updateVoters(replicas.voters()));
    }

    private void awaitCaughtUp(NodeId id) {
        for (int waited = 0; !node(id).replica().hasCaughtUp(); waited += TICK_MILLIS) {
            Invariant.check(waited < UPKEEP_MILLIS, "the move is stuck");
            pass(TICK_MILLIS);
        }
    }
}
