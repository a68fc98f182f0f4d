package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.PartitionMap.ReplicaSet;
import io.murmur.cluster.ring.Sites;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// A test cluster in which each proposal is decided at once and the nodes have always finished their work. Each new
/// epoch is checked against the previous one.
public final class PlannedCluster {

    static final String SETTINGS = "default{protocol=active}";
    private static final int ROUNDS_MAX = 200;

    /// The names of the members that cannot be reached.
    final Set<String> down = new TreeSet<>();

    /// The result of a search for existing keys of a new namespace.
    Steps.KeySearchResult prefix = Steps.KeySearchResult.FREE;

    private final Map<String, String> addresses = new TreeMap<>();
    private final List<FormedCluster> epochs = new ArrayList<>();
    private long ids;

    /// A new cluster of the nodes n1, n2 and so on.
    PlannedCluster(int nodes, int replicas, int partitions) {
        this(nodes, replicas, partitions, SETTINGS);
    }

    PlannedCluster(int nodes, int replicas, int partitions, String settings) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            members.add(new Member("n" + i, new NodeId(++ids)));
            addresses.put("n" + i, addressOf("n" + i));
        }
        var terms = new ClusterTerms(List.copyOf(addresses.keySet()), List.of(), replicas, partitions, settings);
        epochs.add(FormedCluster.firstEpoch(new ClusterId(0, 0x77), terms, members));
    }

    /// Returns the epochs of a short history that uses every part of the epoch format.
    public static List<FormedCluster> history() {
        PlannedCluster cluster = new PlannedCluster(4, 3, 4);
        cluster.admit("n5");
        cluster.down.add("n1");
        cluster.carryOut(
                new Change(Kind.JOIN, "n5", ""), new Change(Kind.LOSE, "n1", ""), new Change(Kind.ZONE, "n2", "east"));
        cluster.commit(cluster.replicas(2));
        cluster.order((last, _) -> last.nextWithSites(sitesInALine(last.nodes())));
        cluster.order((last, viewpoint) -> Orders.pause(last, viewpoint, true));
        cluster.order((last, viewpoint) -> Orders.pause(last, viewpoint, false));
        cluster.settle();
        cluster.carryOut(new Change(Kind.LEAVE, "n2", ""));
        return List.copyOf(cluster.epochs);
    }

    /// Returns a site for each node, with 10 ms between neighbours.
    public static Sites sitesInALine(List<NodeId> nodes) {
        LinkTimes.Builder times = LinkTimes.builder();
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = 0; b < a; b++) {
                times.put(nodes.get(a), nodes.get(b), 10_000L * (a - b));
            }
        }
        return Objects.requireNonNull(Sites.measure(nodes, times.build()));
    }

    static String addressOf(String name) {
        return name + ".example:7355";
    }

    FormedCluster formed() {
        return epochs.getLast();
    }

    PartitionMap map() {
        return formed().partitionMap();
    }

    Member member(String name) {
        return Objects.requireNonNull(formed().member(name), name);
    }

    List<String> names() {
        return formed().members().stream().map(Member::name).toList();
    }

    /// Returns the number of partitions of which a member is a replica.
    int held(String name) {
        return map().partitionsOf(member(name).node()).size();
    }

    Viewpoint viewpoint() {
        FormedCluster last = formed();
        Set<NodeId> reached = new TreeSet<>(last.nodes());
        reached.removeIf(node -> down.contains(Objects.requireNonNull(last.nameOf(node))));
        return new Viewpoint(reached::contains, _ -> false, addresses, 1_000);
    }

    void order(BiFunction<FormedCluster, Viewpoint, FormedCluster> order) {
        decide(order.apply(formed(), viewpoint()));
    }

    /// Returns an applicant with an empty data directory and a token.
    Orders.Applicant applicant(String name, boolean atOnce) {
        return new Orders.Applicant(name, new NodeId(++ids), addressOf(name), true, atOnce);
    }

    void admit(String name) {
        admit(applicant(name, false));
    }

    void admit(Orders.Applicant applicant) {
        order((last, viewpoint) -> Orders.admit(last, viewpoint, applicant));
        down.remove(applicant.name());
    }

    Change replicas(int count) {
        return new Change(
                Kind.REPLICAS,
                "",
                "" + count,
                new FormedCluster.Rules(count, formed().rules().settings()));
    }

    Change namespace(String name) {
        FormedCluster.Rules rules = formed().rules();
        return new Change(
                Kind.NAMESPACE,
                name,
                "protocol=raft",
                new FormedCluster.Rules(rules.replicas(), rules.settings() + " " + name + "{protocol=raft}"));
    }

    /// Returns a change that switches the namespace `default` to a protocol with a leader.
    Change defaultWithLeader() {
        return new Change(
                Kind.NAMESPACE,
                "default",
                "protocol=raft",
                new FormedCluster.Rules(formed().rules().replicas(), "default{protocol=raft}"));
    }

    void draft(Change... changes) {
        order((last, viewpoint) -> Orders.draft(last, viewpoint, List.of(changes)));
    }

    void commit(Change... changes) {
        draft(changes);
        order(Orders::commit);
    }

    void carryOut(Change... changes) {
        commit(changes);
        settle();
    }

    /// Lets a member that has finished its work propose an epoch. Returns whether the member had an epoch to
    /// propose.
    boolean step(String name) {
        Map<Integer, Long> all = new TreeMap<>();
        for (int partition = 0; partition < map().partitions().count(); partition++) {
            all.put(partition, map().epochOf(partition));
        }
        NodeId node = member(name).node();
        return step(
                name,
                new Steps.NodeProgress(
                        new Moves.Done(all, all),
                        formed().epoch(),
                        Steps.mustSearchForKeys(formed(), node) ? prefix : Steps.KeySearchResult.UNKNOWN));
    }

    boolean step(String name, Steps.NodeProgress facts) {
        FormedCluster next = Steps.next(formed(), viewpoint(), member(name).node(), facts);
        if (next != null) {
            decide(next);
        }
        return next != null;
    }

    /// Takes steps until no reachable member has anything to propose.
    void settle() {
        boolean hasChanged = true;
        for (int round = 0; hasChanged; round++) {
            assertTrue(round < ROUNDS_MAX, "the steps never end");
            hasChanged = false;
            for (String name : names()) {
                hasChanged |= !down.contains(name) && step(name);
            }
        }
    }

    private void decide(FormedCluster next) {
        FormedCluster last = formed();
        assertEquals(last.epoch() + 1, next.epoch());
        assertEquals(next, FormedCluster.decode(next.encode()));
        assertFalse(next.stewards().nodes().isEmpty());
        assertTrue(next.nodes().containsAll(next.stewards().nodes()), "stewards are members");
        assertTrue(next.lostNodes().containsAll(last.lostNodes()), "a lost node stays lost");
        for (int partition = 0; partition < map().partitions().count(); partition++) {
            assertFollows(
                    map().replicaSets().get(partition),
                    next.partitionMap().replicaSets().get(partition),
                    next.epoch());
        }
        epochs.add(next);
    }

    /// Checks that the list of voting replicas changes only at the end of the joint stage, and that each stage has
    /// its own epoch.
    private static void assertFollows(ReplicaSet before, ReplicaSet after, long epoch) {
        Supplier<String> both = () -> before + " became " + after;
        Set<NodeId> nodes = new TreeSet<>(after.nodes());
        boolean isSameList = nodes.equals(new TreeSet<>(before.nodes()));
        assertTrue(
                isSameList
                        || (before.isInStage(Move.Stage.JOINT) && nodes.equals(new TreeSet<>(before.nodesAfterMove()))),
                both);
        assertTrue(!after.isInStage(Move.Stage.JOINT) || before.nodeToCatchUp() != null, both);
        assertTrue(
                after.epoch() == epoch
                        || (after.epoch() == before.epoch()
                                && isSameList
                                && Objects.equals(before.move(), after.move())),
                both);
    }
}
