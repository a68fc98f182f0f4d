package io.murmur.server.redis.move;

import io.murmur.access.KnownCommands;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.KeyMove.Phase;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.KeyMoves;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.Moves;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Simulates moves of keys with the real phases, [CommandGate] and [ChangedKeys]. Epochs, orders and commands are
/// delayed, and nodes and movers die at any step. Each copy of the namespace is one map, and the mover is a model.
final class MoveSimulation {

    private static final int STEPS = 6_000;
    private static final int KEYS = 4;
    private static final long STEP_NANOS = 20_000_000;
    private static final Viewpoint VIEWPOINT = new Viewpoint(_ -> true, _ -> false, Map.of(), 0);
    private static final List<String> PROTOCOLS =
            List.of("protocol=active", "protocol=raft together=on", "protocol=raft together=off", "protocol=paxos");

    private static final ClusterTerms TERMS = new ClusterTerms(
            List.of("n1", "n2", "n3"),
            List.of(),
            3,
            2,
            "default{protocol=active,write-owners=2,read-owners=2,conflict=siblings,durability=fsync}");

    /// Where keys are stored: the range of the groups, or this value for the leaderless rows.
    private static final int LEADERLESS = -1;

    /// A step that the model of the mover can leave out.
    enum Step {
        DRAIN,
        NOTE_BEFORE_COPY,
        EMPTY_THE_TARGET
    }

    private record Epoch(FormedCluster formed, Namespaces namespaces) {}

    /// A command that has passed the gate. A value of 0 is a read, and a negative one a delete.
    private record Command(int place, Key key, long value) {}

    private final class Node {
        private final NodeId id;
        private final List<Command> inFlight = new ArrayList<>();
        private Epoch known = latest;
        private CommandGate gate = newGate();
        private ChangedKeys changes = newChanges();

        Node(NodeId id) {
            this.id = id;
        }

        private CommandGate newGate() {
            return new CommandGate(() -> known.namespaces(), KnownCommands.TABLE, () -> nanos, safeguards);
        }

        private ChangedKeys newChanges() {
            // Now and then, the limit is too small for all names.
            return new ChangedKeys(() -> known.namespaces(), random.nextInt(8) == 0 ? 300 : 1_000, safeguards);
        }

        void restart() {
            inFlight.clear();
            gate = newGate();
            changes = newChanges();
        }
    }

    final Set<String> violations = new TreeSet<>();
    int endedPauses;

    private final Random random;
    private final Safeguards safeguards;
    private final Set<Step> omitted;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Integer, Map<Key, Long>> places = new TreeMap<>();
    private final Map<Key, Long> acknowledged = new TreeMap<>();
    private final List<UnaryOperator<FormedCluster>> orders = new ArrayList<>();
    private Epoch latest;
    private long nanos;
    private @Nullable ModelMover mover;

    MoveSimulation(long seed, Safeguards safeguards, Set<Step> omitted) {
        this.omitted = omitted;
        this.random = new Random(seed);
        this.safeguards = safeguards;
        var members = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new FormedCluster.Member("n" + number, new NodeId(number)))
                .toList();
        latest = epochOf(FormedCluster.firstEpoch(new ClusterId(0, 1), TERMS, members));
        members.forEach(member -> nodes.add(new Node(member.node())));
    }

    private static Epoch epochOf(FormedCluster formed) {
        try {
            FormedCluster stored = FormedCluster.decode(formed.encode());
            return new Epoch(stored, AgreedSettings.of(TERMS, "n1", stored).namespaces());
        } catch (BadSettings unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    long switches() {
        return latest.formed().planning().switches().count();
    }

    MoveSimulation run() {
        for (int step = 1; step <= STEPS && violations.isEmpty(); step++) {
            nanos += STEP_NANOS;
            Node node = pick(nodes);
            switch (random.nextInt(16)) {
                case 0, 1 -> startCommand(node, step);
                case 2, 3, 4 -> executeCommand(node);
                case 5, 6, 7 -> node.known = latest;
                case 8 -> advancePlan(node);
                case 9 -> deliverOrder();
                case 10 -> injectFault(node);
                default -> advanceMover();
            }
        }
        return this;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static int placeOf(Namespaces namespaces) {
        return namespaces.defaultNamespace().isLeaderless() ? LEADERLESS : namespaces.groupRangeAt(0);
    }

    private Map<Key, Long> keysAt(int place) {
        return places.computeIfAbsent(place, _ -> new TreeMap<>());
    }

    private void startCommand(Node node, long step) {
        String name = "key" + random.nextInt(KEYS);
        long value = pick(List.of(0L, step, step, -1L));
        if (node.gate.admits(value == 0 ? Request.of("GET", name) : Request.of("SET", name, ""), true)) {
            node.inFlight.add(new Command(placeOf(node.known.namespaces()), Key.of(name), value));
        }
    }

    private void executeCommand(Node node) {
        if (node.inFlight.isEmpty()) {
            return;
        }
        Command command = node.inFlight.remove(random.nextInt(node.inFlight.size()));
        Key key = command.key();
        Long stored = keysAt(command.place()).get(key);
        if (!Objects.equals(stored, acknowledged.get(key))) {
            violations.add(key + " is " + stored + " instead of " + acknowledged.get(key));
        } else if (command.value() != 0) {
            Long value = command.value() < 0 ? null : command.value();
            acknowledged.compute(key, (_, _) -> value);
            keysAt(command.place()).compute(key, (_, _) -> value);
            ChangedKeys replica = pick(nodes).changes;
            if (command.place() == LEADERLESS) {
                replica.onLeaderlessRowChanged(key);
            } else {
                replica.onGroupRowChanged(key);
            }
        }
    }

    private void advancePlan(Node node) {
        FormedCluster formed = node.known.formed();
        if (formed.epoch() != latest.formed().epoch()) {
            return;
        }
        boolean isSweeping = Steps.mustSweep(formed, node.id);
        if (isSweeping && latest.namespaces().hasHiddenLeaderless() && !omitted.contains(Step.EMPTY_THE_TARGET)) {
            keysAt(LEADERLESS).clear();
        }
        Map<Integer, Long> caughtUp = Map.of(
                0, formed.partitionMap().epochOf(0), 1, formed.partitionMap().epochOf(1));
        var progress = new Steps.NodeProgress(
                new Moves.Done(caughtUp, Map.of()),
                formed.epoch(),
                isSweeping ? Steps.KeySearchResult.FREE : Steps.KeySearchResult.UNKNOWN,
                0,
                node.gate.mayHoldCommands());
        FormedCluster next = Steps.next(formed, VIEWPOINT, node.id, progress);
        if (next != null) {
            endedPauses += isIn(formed, Phase.PAUSED) ? 1 : 0;
            latest = epochOf(next);
        }
    }

    private static boolean isIn(FormedCluster formed, Phase phase) {
        KeyMove move = formed.keyMove();
        return move != null && move.phase() == phase;
    }

    private boolean propose(UnaryOperator<FormedCluster> order) {
        try {
            latest = epochOf(order.apply(latest.formed()));
            return true;
        } catch (PlanRefused _) {
            return false;
        }
    }

    /// Delivers an order for which its mover has stopped waiting.
    private void deliverOrder() {
        if (!orders.isEmpty() && random.nextInt(4) == 0) {
            var _ = propose(orders.remove(random.nextInt(orders.size())));
        }
    }

    private void injectFault(Node node) {
        switch (random.nextInt(60)) {
            case 0 -> node.restart();
            case 1 -> mover = null;
            case 2 -> orders.add(formed -> Orders.abort(formed, VIEWPOINT));
            case 3, 4 -> nanos += TimeUnit.SECONDS.toNanos(5);
            default -> {}
        }
    }

    private void advanceMover() {
        if (mover != null) {
            mover = mover.step() ? mover : null;
            return;
        }
        FormedCluster formed = latest.formed();
        if (formed.planning().plan() == null) {
            var rules = ClusterRules.withNamespace(
                    formed.rules(), "default", List.of(pick(PROTOCOLS).split(" ", -1)));
            var change = new Planning.Change(Planning.Kind.NAMESPACE, "default", "", rules);
            var _ = propose(last -> Orders.draft(last, VIEWPOINT, List.of(change)));
        }
        if (propose(last -> KeyMoves.begin(last, VIEWPOINT, target -> ClusterRules.forNewRun(last.rules(), target)))) {
            mover = new ModelMover();
        }
    }

    /// The steps of `backup.move.Mover`, one request at a time.
    private final class ModelMover {
        private final long run = latest.formed().epoch();
        private final int source = placeOf(latest.namespaces());
        private final int target =
                placeOf(Objects.requireNonNull(latest.namespaces().hidden()));
        private final Deque<BooleanSupplier> steps = new ArrayDeque<>();
        private final SequencedSet<Key> toCopy = new LinkedHashSet<>();
        private final Map<NodeId, Long> pages = new TreeMap<>();
        private boolean hasFailed;
        private long pause;

        ModelMover() {
            steps.add(() -> !isIn(latest.formed(), Phase.PREPARING));
            nodes.forEach(node -> steps.add(() -> begin(node)));
            steps.add(() -> {
                toCopy.addAll(keysAt(source).keySet());
                return true;
            });
            if (omitted.contains(Step.NOTE_BEFORE_COPY)) {
                steps.add(this::copy);
                nodes.forEach(node -> steps.add(() -> begin(node)));
            }
        }

        /// Takes one step, which is repeated until it returns true. Returns false when the mover has ended.
        boolean step() {
            if (steps.isEmpty()) {
                addRound();
                steps.add(this::pause);
                nodes.forEach(node -> steps.add(() -> drain(node)));
                addRound();
                steps.add(this::switchOver);
            }
            BooleanSupplier step = steps.removeFirst();
            if (!step.getAsBoolean()) {
                steps.addFirst(step);
            }
            KeyMove move = latest.formed().keyMove();
            return !hasFailed && move != null && !move.isDecided();
        }

        private boolean begin(Node node) {
            node.changes.begin(run);
            return true;
        }

        private void addRound() {
            nodes.forEach(node -> steps.add(() -> collect(node)));
            steps.add(this::copy);
        }

        private boolean collect(Node node) {
            ChangedKeys.Page page = node.changes.take(run, pages.merge(node.id, 1L, Long::sum));
            hasFailed |= page == null;
            toCopy.addAll(page == null ? List.of() : page.keys());
            node.gate.renew(3_000, 0);
            return true;
        }

        private boolean copy() {
            if (!toCopy.isEmpty() && pick(nodes).gate.isOpen(run)) {
                Key key = toCopy.removeFirst();
                Long value = keysAt(source).get(key);
                keysAt(target).compute(key, (_, _) -> value);
            }
            return toCopy.isEmpty();
        }

        private boolean pause() {
            hasFailed |= !propose(last -> KeyMoves.pause(last, VIEWPOINT, run));
            pause = latest.formed().epoch();
            return true;
        }

        private boolean drain(Node node) {
            KeyMove move = node.gate.openMove();
            if (move != null && move.sinceEpoch() > pause) {
                steps.clear();
                return true;
            }
            return move != null
                    && move.sinceEpoch() == pause
                    && (node.inFlight.isEmpty() || omitted.contains(Step.DRAIN));
        }

        private boolean switchOver() {
            long ownPause = pause;
            UnaryOperator<FormedCluster> order = last -> KeyMoves.switchOver(last, VIEWPOINT, ownPause, 0, safeguards);
            if (random.nextBoolean()) {
                orders.add(order);
            } else {
                var _ = propose(order);
            }
            return true;
        }
    }
}
