package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.conversion.ConversionSettings;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.CoordinatorMachine;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.resp.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Three nodes `a`, `b` and `c` with real coordinators and lanes, and one key. W = R = 2, unless the key is in
/// `passive`. Each node executes the writes of its own clients, and only [#heal] does the work of anti-entropy.
///
/// A history has these steps, separated by `;`:
///
/// | step | meaning |
/// |---|---|
/// | `a SADD k x` | `a` gets this command, and all messages are delivered. `@50` is 50 ms after the start. |
/// | `a READ k` | `a` reads the object on the fast route. |
/// | `cut a` | The messages between `a` and the other nodes are lost. |
/// | `exchange` | The replicas that are not cut off exchange what they have. |
/// | `join` | No more messages are lost. |
/// | `heal` | The same, and all replicas exchange what they have. |
/// | `epoch` | The partition enters its next epoch, with the same replicas. |
/// | `wait 100` | This many milliseconds pass. Every other step takes one. |
public final class ThreeNodes {
    private static final List<NodeId> IDS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
    private static final Pattern TIME = Pattern.compile("@(\\d+)");

    private record Node(CoordinatorMachine coordinator, RowLane lane, Set<Refusal> closed) {}

    private record Letter(NodeId from, NodeId to, Message message) {}

    private final Key key;
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final ArrayDeque<Letter> underWay = new ArrayDeque<>();
    private final List<ClientOperation> submitted = new ArrayList<>();
    private final Map<Long, Outcome> outcomes = new TreeMap<>();
    private final List<ReplicaRequest> requestsToB = new ArrayList<>();
    private @Nullable NodeId cutOff;
    private long millis;
    private long epoch = 1;
    private boolean usesRuns;

    /// @param key the key for which `k` stands in commands
    /// @param isLarge whether every element beyond the first gets a row
    public ThreeNodes(String key, boolean isLarge, Safeguards safeguards) {
        this(key, isLarge, safeguards, ConversionSettings.DEFAULT);
    }

    ThreeNodes(String key, boolean isLarge, Safeguards safeguards, ConversionSettings conversions) {
        this(key, isLarge, new CoordinatorSettings(ReplicationLimits.DEFAULT, safeguards, conversions));
    }

    public ThreeNodes(String key, boolean isLarge, CoordinatorSettings settings) {
        this.key = Key.of(key);
        Safeguards safeguards = settings.safeguards();
        for (NodeId id : IDS) {
            nodes.put(
                    id,
                    new Node(
                            new CoordinatorMachine(clusterAt(id), RowLane.NAMESPACES, settings, id.bits() << Byte.SIZE),
                            new RowLane(id.bits(), isLarge ? RowLimits.above(1) : RowLimits.DEFAULT, safeguards),
                            EnumSet.noneOf(Refusal.class)));
        }
    }

    /// A node that is cut off has not noticed that yet, but the others have.
    private ClusterState clusterAt(NodeId id) {
        return TestCluster.of(id, TestCluster.map(epoch, IDS), other -> other.equals(id) || !other.equals(cutOff))
                .withContactOrder(List.of(List.of(id)));
    }

    private static NodeId idOf(String name) {
        return IDS.get(name.charAt(0) - 'a');
    }

    private Node node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    public void useFeatures(CommonFeatures features) {
        nodes.values().forEach(node -> node.lane.features = features);
    }

    /// Makes each input of a coordinator a batch, so that operations form runs.
    public ThreeNodes withRuns() {
        usesRuns = true;
        return this;
    }

    /// Lets a replica refuse all further changes.
    public void close(String node, Refusal reason) {
        node(idOf(node)).closed.add(reason);
    }

    /// Runs a history, and returns the reply to its last command.
    public String run(String history) {
        for (String step : history.split(";", -1)) {
            String[] words = step.strip().split(" ", 2);
            switch (words[0]) {
                case "" -> {}
                case "cut" -> cutOff = idOf(words[1]);
                case "join" -> cutOff = null;
                case "exchange" -> exchange();
                case "heal" -> heal();
                case "epoch" -> beginEpoch();
                case "wait" -> pass(Long.parseLong(words[1]));
                default -> submit(step.strip());
            }
            pass(1);
        }
        return submitted.isEmpty() ? "" : replyTo(submitted.size());
    }

    /// Submits a command without delivering any message, and returns its ticket.
    public int submit(String step) {
        return submit(step, 0);
    }

    /// Like [#submit(String)], with the W of a plain write. With 0, that of the namespace applies.
    public int submit(String step, int writeQuorum) {
        List<String> words = wordsOf(step.substring(2));
        var id = new OperationId(9, submitted.size() + 1L);
        Mutation mutation = PlainCommands.mutationOf(words);
        submitted.add(
                mutation != null
                        ? new ClientOperation.Put(key, mutation, null, id, AttemptCount.ONLY, writeQuorum)
                        : operationOf(words, id));
        step(
                idOf(step),
                new CoordinatorInput.Submitted(
                        submitted.size(), submitted.getLast(), 1_000, new OperationTrace(idOf(step), 0, false)));
        return submitted.size();
    }

    private ClientOperation operationOf(List<String> words, OperationId id) {
        return words.getFirst().equals("READ")
                ? new ClientOperation.Get(key, 0)
                : new ClientOperation.Execute(
                        List.of(key), TestRunners.programOf(requestOf(words)).encode(), id);
    }

    private List<String> wordsOf(String command) {
        String absolute =
                TIME.matcher(command).replaceAll(time -> Long.toString(TestLane.WALL + Long.parseLong(time.group(1))));
        return Stream.of(absolute.split(" ", -1))
                .map(word -> word.equals("k") ? key.toString() : word)
                .toList();
    }

    private static List<Request> requestOf(List<String> words) {
        return List.of(Request.of(words.toArray(String[]::new)));
    }

    public String replyTo(int ticket) {
        Outcome outcome = outcomes.get((long) ticket);
        return outcome == null ? "no reply" : PlainCommands.replyOf(submitted.get(ticket - 1), outcome);
    }

    private void pass(long passed) {
        deliverUntil(_ -> false);
        advance(passed);
        IDS.forEach(id -> step(id, new CoordinatorInput.Ticked()));
        deliverUntil(_ -> false);
    }

    /// Moves all clocks forward, and does nothing else.
    public void advance(long passedMillis) {
        millis += passedMillis;
        IDS.forEach(id -> node(id).lane.advance(passedMillis));
    }

    /// Lets time pass while the messages that are under way wait, as they do for a busy lane.
    public void stall(long stalledMillis) {
        for (long end = millis + stalledMillis; millis < end; millis += 100) {
            IDS.forEach(id -> step(id, new CoordinatorInput.Ticked()));
        }
    }

    /// Returns the messages that are under way.
    public List<Message> underWay() {
        return underWay.stream().map(Letter::message).toList();
    }

    /// Runs a history while the messages that are under way wait.
    public void overtake(String history) {
        List<Letter> waiting = List.copyOf(underWay);
        underWay.clear();
        run(history);
        underWay.addAll(waiting);
    }

    /// Drops the messages that are under way.
    public void loseMessages() {
        underWay.clear();
    }

    /// Delivers messages in the order of sending, and stops before the first one that is selected.
    public void deliverUntil(Predicate<Message> selector) {
        while (!underWay.isEmpty() && !selector.test(underWay.getFirst().message)) {
            Letter letter = underWay.remove();
            if (letter.from.equals(letter.to) || !(letter.from.equals(cutOff) || letter.to.equals(cutOff))) {
                deliver(letter);
            }
        }
    }

    private void deliver(Letter letter) {
        Node node = node(letter.to);
        if (letter.message instanceof ReplicaReply reply) {
            step(letter.to, new CoordinatorInput.Replied(letter.from, reply, ServiceTime.unknown(0)));
            return;
        }
        if (letter.message instanceof RunRequest run) {
            for (int index = 0; index < run.size(); index++) {
                Message request = run instanceof RunRequest.Changes changes
                        ? changes.changeAt(index)
                        : ((RunRequest.Queries) run).queries().get(index);
                deliver(new Letter(letter.from, letter.to, request));
            }
            return;
        }
        if (letter.to.equals(idOf("b"))) {
            requestsToB.add((ReplicaRequest) letter.message);
        }
        repliesOf(node, letter.message).forEach(reply -> underWay.add(new Letter(letter.to, letter.from, reply)));
    }

    private static List<ReplicaReply> repliesOf(Node node, Message request) {
        if (request instanceof ReplicaRequest.Read read) {
            return List.of(new ReplicaReply.Held(read.routing().correlation(), node.lane.object(0, read.key())));
        } else if (request instanceof ReplicaRequest.Compare compare) {
            return List.of(compare.shorten(
                    new ReplicaReply.Held(compare.routing().correlation(), node.lane.object(0, compare.key()))));
        }
        return node.lane.repliesTo((ReplicaRequest.Change) request, node.closed);
    }

    private void step(NodeId id, CoordinatorInput input) {
        RecordedOutputs<Outcome> out = new RecordedOutputs<>();
        Now now = new Now(millis * 1_000_000, TestLane.WALL + millis);
        if (usesRuns) {
            node(id).coordinator.beginBatch();
        }
        node(id).coordinator.on(input, clusterAt(id), now, out);
        node(id).coordinator.on(new CoordinatorInput.BatchEnded(), clusterAt(id), now, out);
        for (Output<Outcome> output : out.drain()) {
            switch (output) {
                case Output.Send<Outcome>(var to, var message, _) -> underWay.add(new Letter(id, to, message));
                case Output.Answer<Outcome>(var ticket, var outcome) -> outcomes.put(ticket, outcome);
                case Output.Publish<Outcome> _ -> throw new AssertionError("coordinators do not ask for " + output);
            }
        }
    }

    /// Runs a history of the clients of `a`, and returns how many requests another replica gets.
    public int roundTripsOf(String history) {
        requestsToB.clear();
        run(history);
        return requestsToB.size();
    }

    private void beginEpoch() {
        epoch++;
        IDS.forEach(id -> node(id).lane.setCluster(clusterAt(id)));
    }

    private void heal() {
        cutOff = null;
        exchange();
    }

    private void exchange() {
        List<Node> connected =
                IDS.stream().filter(id -> !id.equals(cutOff)).map(this::node).toList();
        for (int round = 0; round < 2; round++) {
            connected.forEach(to -> connected.forEach(from -> copy(from.lane, to.lane)));
        }
    }

    private void copy(RowLane from, RowLane to) {
        if (from.object(0, key).hasRows()) {
            to.pull(from, key);
        } else if (from.object(0, key).isKnown()) {
            to.mergeFrom(from, key);
        }
    }

    public StoredObject objectAt(String node) {
        return node(idOf(node)).lane.object(0, key);
    }

    /// Heals the cluster, and returns what all replicas show.
    public String shown() {
        heal();
        assertEquals(shownAt("a"), shownAt("b"));
        assertEquals(shownAt("a"), shownAt("c"));
        return shownAt("a");
    }

    /// Returns what one replica shows: "none", "7", "{x y}", "{f=1}" or "about 2", followed by the expiry time if any.
    public String shownAt(String node) {
        String contents = switch (read(node, "TYPE k")) {
            case "none" -> "none";
            case "set" -> inBraces(read(node, "SORT_RO k ALPHA"));
            case "hash" ->
                inBraces(Stream.of(read(node, "HKEYS k").split(" ", -1))
                        .sorted()
                        .map(field -> field + "=" + read(node, "HGET k " + field))
                        .collect(Collectors.joining(" ")));
            default ->
                read(node, "GETRANGE k 0 3").equals("HYLL") ? "about " + read(node, "PFCOUNT k") : read(node, "GET k");
        };
        long end = Long.parseLong(read(node, "PEXPIRETIME k"));
        return end < 0 ? contents : contents + " @" + (end - TestLane.WALL);
    }

    private static String inBraces(String elements) {
        return "{" + elements + "}";
    }

    private String read(String node, String command) {
        return PlainCommands.textOf(node(idOf(node)).lane.run(TestLane.WALL + millis, requestOf(wordsOf(command))));
    }
}
