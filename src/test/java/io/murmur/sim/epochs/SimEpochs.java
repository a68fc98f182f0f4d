package io.murmur.sim.epochs;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.PlannedCluster;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.Sites;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The stewards of a simulated cluster, and an operator who plans changes at random nodes and times. Checks that each
/// epoch is decided once, and that all plans end.
public final class SimEpochs {

    private static final int ORDERS_MAX = 10;
    private static final int PLACEMENTS = 8;
    private static final int WEIGHT_MAX = 300;

    /// Carries messages between nodes.
    @FunctionalInterface
    public interface Links {

        /// Runs `arrival` later, once or twice, or never.
        void carry(int from, int to, Runnable arrival);
    }

    /// The changes that the operator may make in addition to changing weights and zones, pausing, aborting and
    /// letting nodes leave.
    ///
    /// @param changesReplicas whether the number of replicas may change between N and N + 1
    /// @param losesNode whether one node, which is unreachable at that moment, may be declared lost
    public record Liberties(boolean changesReplicas, boolean losesNode) {}

    private final World world;
    private final Safeguards safeguards;
    private final Links links;
    private final Consumer<String> violations;
    private final SplittableRandom random;
    private final List<NodeId> ids;
    private final List<SimSteward> stewards = new ArrayList<>();
    private final TreeMap<Long, FormedCluster> decided = new TreeMap<>();
    private final Map<NodeId, Long> lostNanos = new TreeMap<>();
    private boolean hasLostNode;
    private long changedNanos = Long.MIN_VALUE;

    /// Forms a cluster of all nodes.
    public SimEpochs(
            World world,
            Safeguards safeguards,
            List<NodeId> ids,
            ClusterTerms terms,
            Links links,
            Consumer<String> violations) {
        this.world = world;
        this.safeguards = safeguards;
        this.links = links;
        this.violations = violations;
        this.random = world.stream();
        this.ids = ids;
        List<FormedCluster.Member> members = new ArrayList<>();
        ids.forEach(node -> members.add(new FormedCluster.Member(nameOf(members.size()), node)
                .at("at:" + members.size(), true)
                .withPlacement("z" + members.size(), FormedCluster.Member.DEFAULT_WEIGHT)));
        decided.put(1L, FormedCluster.firstEpoch(new ClusterId(0, 0x51), terms, members));
    }

    /// Returns the terms of a cluster with the given number of nodes.
    public static ClusterTerms termsOf(int nodes, int replicas, int partitions) {
        List<String> names =
                IntStream.range(0, nodes).mapToObj(SimEpochs::nameOf).toList();
        return new ClusterTerms(names, List.of(), replicas, partitions, "");
    }

    private static String nameOf(int node) {
        return "n" + node;
    }

    /// Creates the steward of the next node, in the order of the ids.
    public SimSteward add(SimSteward.Shell shell) {
        stewards.add(new SimSteward(this, ids.get(stewards.size()), shell));
        return stewards.getLast();
    }

    /// Returns the latest epoch that any node has learned.
    public FormedCluster latest() {
        return decided.lastEntry().getValue();
    }

    /// Returns whether any list of replicas has changed since `nanos`.
    public boolean hasChangedSince(long nanos) {
        return changedNanos >= nanos;
    }

    /// Returns the time at which each lost node was declared lost.
    public Map<NodeId, Long> lostNanos() {
        return Collections.unmodifiableMap(lostNanos);
    }

    /// Returns the highest number of replicas that any plan had as its target.
    public int replicasMax() {
        return decided.values().stream()
                .mapToInt(formed -> Objects.requireNonNullElse(formed.nextRules(), formed.rules())
                        .replicas())
                .max()
                .orElseThrow();
    }

    World world() {
        return world;
    }

    Safeguards safeguards() {
        return safeguards;
    }

    void decided(FormedCluster formed) {
        if (formed.epoch() > latest().epoch()
                && !formed.partitionMap()
                        .replicaSets()
                        .equals(latest().partitionMap().replicaSets())) {
            changedNanos = world.nanos();
        }
        formed.lostNodes().forEach(node -> lostNanos.putIfAbsent(node, world.nanos()));
        FormedCluster other = decided.putIfAbsent(formed.epoch(), formed);
        world.trace("epoch " + formed.epoch());
        if (other != null && !other.equals(formed)) {
            violations.accept("epoch " + formed.epoch() + " was decided twice");
        }
    }

    /// Sends a message to a steward. Like a heartbeat, an `EpochMessage.Known` is valid only for the receiver's
    /// current process.
    void send(NodeId from, NodeId to, EpochMessage message) {
        SimSteward receiver = stewards.get(ids.indexOf(to));
        long process = receiver.process();
        links.carry(ids.indexOf(from), ids.indexOf(to), () -> {
            boolean isStale = message instanceof EpochMessage.Known && receiver.process() != process;
            if (receiver.shell().isRunning() && receiver.isMember() && !isStale) {
                receiver.hear(from, message);
            }
        });
    }

    /// Schedules some operator commands within the next `nanos`.
    public void operate(long nanos, Liberties liberties) {
        for (int left = 2 + random.nextInt(ORDERS_MAX); left > 0; left--) {
            world.after(random.nextLong(nanos), () -> {
                SimSteward asked = stewards.get(random.nextInt(stewards.size()));
                if (asked.shell().isRunning() && asked.isMember()) {
                    order(asked, liberties);
                }
            });
        }
    }

    /// Schedules epochs with other link times within the next `nanos`, which change the order of the voters.
    public void placeLeaders(long nanos) {
        for (int left = PLACEMENTS; left > 0; left--) {
            world.after(random.nextLong(nanos), () -> {
                SimSteward asked = stewards.get(random.nextInt(stewards.size()));
                Sites sites = random.nextInt(4) == 0 ? Sites.NONE : randomSites();
                if (asked.shell().isRunning() && asked.isMember()) {
                    asked.order((last, _) -> last.nextWithSites(sites));
                }
            });
        }
    }

    private Sites randomSites() {
        List<NodeId> line = new ArrayList<>(ids);
        Collections.shuffle(line, random);
        return PlannedCluster.sitesInALine(line);
    }

    private void order(SimSteward asked, Liberties liberties) {
        String name = nameOf(random.nextInt(ids.size()));
        switch (random.nextInt(14)) {
            case 0, 1 -> asked.order(Orders::abort);
            case 2 -> {
                boolean pauses = random.nextBoolean();
                asked.order((last, viewpoint) -> Orders.pause(last, viewpoint, pauses));
            }
            case 3 -> commit(asked, new Planning.Change(Planning.Kind.LEAVE, name, ""));
            case 4 -> commit(asked, liberties.changesReplicas() ? otherReplicas(asked.formed()) : weight(name));
            case 5, 6 ->
                commit(asked, liberties.losesNode() && !hasLostNode ? loss(asked, name) : joining(asked, name));
            case 7, 8 -> commit(asked, weight(name));
            default -> commit(asked, crowding(asked.formed()));
        }
    }

    private Planning.Change weight(String name) {
        return new Planning.Change(
                Planning.Kind.WEIGHT, name, random.nextBoolean() ? "1" : "" + (1 + random.nextInt(WEIGHT_MAX)));
    }

    /// Returns changes that force a replica to move. They put two replicas of a partition into one zone, and every
    /// other node into its own zone.
    private Planning.Change[] crowding(FormedCluster formed) {
        List<NodeId> replicas =
                formed.partitionMap().replicasOf(random.nextInt(formed.terms().partitions()));
        int one = random.nextInt(replicas.size());
        List<NodeId> crowd = List.of(replicas.get(one), replicas.get((one + 1) % replicas.size()));
        return formed.members().stream()
                .map(member -> new Planning.Change(
                        Planning.Kind.ZONE, member.name(), crowd.contains(member.node()) ? "crowded" : member.name()))
                .toArray(Planning.Change[]::new);
    }

    private Planning.Change joining(SimSteward asked, String name) {
        return asked.formed().members().stream()
                .filter(member -> member.state() == FormedCluster.State.WAITING)
                .map(member -> new Planning.Change(Planning.Kind.JOIN, member.name(), ""))
                .findFirst()
                .orElseGet(() -> weight(name));
    }

    private Planning.Change loss(SimSteward asked, String name) {
        for (FormedCluster.Member member : asked.formed().members()) {
            if (!asked.viewpoint().isReachable().test(member.node())) {
                hasLostNode = true;
                return new Planning.Change(Planning.Kind.LOSE, member.name(), "");
            }
        }
        return weight(name);
    }

    private static Planning.Change otherReplicas(FormedCluster formed) {
        int first = formed.terms().replicas();
        int replicas = formed.rules().replicas() == first ? first + 1 : first;
        return new Planning.Change(Planning.Kind.REPLICAS, "", "" + replicas, new FormedCluster.Rules(replicas, ""));
    }

    /// Drafts and commits changes. A draft that cannot be committed is discarded.
    private static void commit(SimSteward asked, Planning.Change... changes) {
        asked.order((last, viewpoint) -> Orders.draft(last, viewpoint, List.of(changes)));
        asked.order(Orders::commit);
        asked.order((last, viewpoint) -> {
            if (last.planning().draft().isEmpty()) {
                throw new PlanRefused("there is no draft");
            }
            return Orders.abort(last, viewpoint);
        });
    }

    /// Makes the operator resume any paused plan from this time on, and do nothing else.
    public void keepResuming() {
        Planning.Plan plan = latest().planning().plan();
        SimSteward asked = stewards.get(random.nextInt(stewards.size()));
        if (plan != null && plan.isPaused() && asked.shell().isRunning() && asked.isMember()) {
            asked.order((last, viewpoint) -> Orders.pause(last, viewpoint, false));
        }
        world.after(200 * World.MILLI, this::keepResuming);
    }

    /// Returns whether a plan is running or an operator command is pending.
    public boolean isBusy() {
        return Steps.hasWork(latest()) || stewards.stream().anyMatch(SimSteward::isBusy);
    }

    /// Checks that no work is left, and that all members know that.
    public void judge() {
        FormedCluster last = latest();
        if (Steps.hasWork(last)) {
            violations.accept("a plan has not ended: " + last.planning().plan() + " in " + last.partitionMap());
        }
        for (NodeId member : last.nodes()) {
            if (stewards.get(ids.indexOf(member)).formed().epoch() != last.epoch()) {
                violations.accept(member + " does not know epoch " + last.epoch());
            }
        }
    }

    /// Returns how often a move has reached the joint stage, in which both replica lists count.
    public int moves() {
        return (int) decided.values().stream()
                .flatMap(formed -> formed.partitionMap().replicaSets().stream()
                        .filter(set -> set.epoch() == formed.epoch() && set.isInStage(Move.Stage.JOINT)))
                .count();
    }
}
