package io.murmur.server.http.regions;

import io.murmur.machine.dialogue.Quorums;
import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.RegionsDocument.Advice;
import io.murmur.server.http.status.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Finds the changes that would make one namespace faster. Those that keep all guarantees come first.
final class NamespaceAdvice {

    /// Other leaders are recommended only if they save this share of the time. Measurements vary by less.
    private static final double PLACEMENT_MARGIN = 0.2;

    /// A measured median is reported as slow if it exceeds this multiple of the expected time, plus a constant.
    private static final double SLOW_FACTOR = 1.5;

    private static final double SLOW_EXTRA_SECONDS = 0.010;
    private static final int SLOW_SAMPLES_MIN = 10;

    private final RegionFacts facts;
    private final RegionFacts.Namespace namespace;
    private final NetworkTimes network;
    private final Scenario current;
    private final Scenario agreed;
    private final List<String> nodes;
    private final List<RegionFacts.Median> medians;
    private final List<Advice> advice = new ArrayList<>();

    private NamespaceAdvice(RegionFacts facts, Scenario current) {
        this.facts = facts;
        this.namespace = current.namespace();
        this.network = current.network();
        this.current = current;
        this.agreed = Scenario.agreed(network, namespace);
        this.nodes = facts.availableNodes();
        this.medians = facts.medians().stream()
                .filter(median -> median.namespace().equals(namespace.name()) && nodes.contains(median.node()))
                .toList();
    }

    static List<Advice> of(RegionFacts facts, Scenario current) {
        return new NamespaceAdvice(facts, current).collect();
    }

    private List<Advice> collect() {
        // Before the upgrade has finished, the settings and commands of most advice are refused.
        if (!namespace.isLeaderless() && facts.upgraded()) {
            adviseHandover();
            adviseLeaders();
        }
        adviseNodesWithoutReplicas();
        if (namespace.isLeaderless()) {
            adviseQuorums();
        }
        if (namespace.isRaft() && !namespace.staleReads() && facts.upgraded()) {
            adviseLocalReads();
        }
        if (namespace.commit().equals("three-phase")) {
            adviseTwoPhase();
        }
        reportSlowNodes();
        return advice;
    }

    private void addIfHelpful(Gains gains, String kind, String text, List<String> commands) {
        if (gains.helps()) {
            advice.add(gains.advise(kind, text, commands));
        }
    }

    private void adviseHandover() {
        addIfHelpful(
                Gains.between(current, agreed, nodes),
                "handover",
                "Some leaders are not where they should be. They move by themselves once the preferred replica has"
                        + " caught up. If this lasts for minutes, look for warnings about that node.",
                List.of("bin/murmur status"));
    }

    private void adviseLeaders() {
        List<String> clients = nodesWithClients();
        Scenario automatic = agreed.ledBy(replicas -> network.bestLeader(nodes, replicas));
        // If all nodes have clients, no single node is better than the automatic choice.
        if (clients.size() < nodes.size() && adviseLeadersNear(clients, automatic)) {
            return;
        }
        if (!isFaster(automatic, agreed, clients)) {
            return;
        }
        Gains gains = Gains.between(agreed, automatic, nodes);
        if (!namespace.leaders().isEmpty()) {
            advice.add(gains.advise(
                    "leaders",
                    "The setting leaders = " + namespace.leaders() + " keeps the leaders away from the fastest place."
                            + " Let the cluster choose.",
                    PlanCommands.of("namespace", namespace.name(), "leaders=[]")));
        } else if (nodes.size() == facts.nodes().size()) {
            String best = bestLeaderFor(clients);
            boolean canPrefer = isFaster(ledFrom(best), agreed, clients);
            advice.add(gains.advise(
                    "placement",
                    "Other leaders would be faster. The cluster moves them once that has been so for"
                            + " murmur.placement.minimum-stay. If it does not, set murmur.placement.automatic = on."
                            + (canPrefer ? " You can also choose the leaders yourself." : ""),
                    canPrefer ? PlanCommands.of("namespace", namespace.name(), "leaders=" + best) : List.of()));
        }
    }

    /// Recommends a leader for these clients, and returns true, if it beats both the current and the automatic choice.
    private boolean adviseLeadersNear(List<String> clients, Scenario automatic) {
        String best = bestLeaderFor(clients);
        Scenario proposed = ledFrom(best);
        if (!isFaster(proposed, automatic, clients) || !isFaster(proposed, agreed, clients)) {
            return false;
        }
        advice.add(Gains.between(agreed, proposed, nodes)
                .advise(
                        "leaders",
                        "Only " + Texts.joinWithAnd(clients) + " had clients in the sample. If that is usual, prefer"
                                + " leaders that suit them.",
                        PlanCommands.of("namespace", namespace.name(), "leaders=" + best)));
        return true;
    }

    private String bestLeaderFor(List<String> clients) {
        return nodes.stream()
                .min(Comparator.comparingDouble(node -> totalWait(ledFrom(node), clients)))
                .orElseThrow();
    }

    /// Returns the nodes whose clients use this namespace, or all nodes if that is not known.
    private List<String> nodesWithClients() {
        List<String> busy =
                medians.stream().map(RegionFacts.Median::node).distinct().toList();
        return busy.isEmpty() || !facts.sampledNodes().containsAll(nodes) ? nodes : busy;
    }

    /// Returns the namespace as it would be with `leaders = [node]`.
    private Scenario ledFrom(String node) {
        return agreed.ledBy(replicas -> replicas.contains(node) ? node : network.bestLeader(nodes, replicas));
    }

    private static double totalWait(Scenario scenario, List<String> clients) {
        return clients.stream().mapToDouble(scenario::write).sum();
    }

    private static boolean isFaster(Scenario scenario, Scenario other, List<String> clients) {
        double otherWait = totalWait(other, clients);
        double margin = Math.max(PLACEMENT_MARGIN * otherWait, NetworkTimes.NEGLIGIBLE_SECONDS * clients.size());
        return otherWait - totalWait(scenario, clients) >= margin;
    }

    private void adviseNodesWithoutReplicas() {
        List<String> lacking = nodes.stream().filter(this::lacksReplicas).toList();
        if (lacking.isEmpty()) {
            return;
        }
        List<String> complete =
                nodes.stream().filter(node -> !lacksReplicas(node)).toList();
        String problem = "Some or all keys have no replica on " + Texts.joinWithAnd(lacking)
                + ", so commands there take a detour. ";
        Gains byRouting = Gains.of(current, Gains.WRITES, lacking, current::write, this::writeThroughBestReplica);
        if (byRouting.helps()) {
            String remedy = complete.isEmpty()
                    ? "Use the Java client, which chooses a node for each key."
                    : "Connect those clients to " + nearestOf(complete, byRouting) + ", or use the Java client.";
            advice.add(byRouting.advise("no-replica", problem + remedy, List.of()));
        } else if (!complete.isEmpty()) {
            Gains byMoving = Gains.of(
                    current,
                    Gains.WRITES,
                    lacking,
                    current::write,
                    node -> current.write(network.nearest(node, complete)));
            if (byMoving.helps()) {
                String remedy = "Run those clients next to " + nearestOf(complete, byMoving) + ".";
                advice.add(byMoving.advise("no-replica", problem + remedy, List.of()));
            }
        }
    }

    private boolean lacksReplicas(String node) {
        return current.shares().stream().anyMatch(share -> !share.replicas().contains(node));
    }

    /// Names the candidates that are nearest to the nodes that gain.
    private String nearestOf(List<String> candidates, Gains gains) {
        List<String> nearest = gains.all().stream()
                .map(gain -> network.nearest(gain.node(), candidates))
                .distinct()
                .toList();
        return nearest.size() == 1 ? nearest.getFirst() : "the nearest of " + Texts.joinWithAnd(nearest);
    }

    /// Returns the time of a write if the client, which stays next to `node`, connects to the best replica itself.
    private double writeThroughBestReplica(String node) {
        return current.mean(share -> network.availableOf(share.replicas()).stream()
                .mapToDouble(replica -> network.roundTrip(node, replica) + current.write(replica, share))
                .reduce(current.write(node, share), Math::min));
    }

    private void adviseQuorums() {
        int majority = Quorums.majorityOf(current.shares().getFirst().replicas().size());
        if (Math.max(namespace.writeQuorum(), namespace.readQuorum()) <= majority) {
            return;
        }
        ToDoubleFunction<String> withMajority = node -> current.withQuorum(node, majority);
        addIfHelpful(
                Gains.of(current, Gains.READS, nodes, current::read, withMajority)
                        .plus(Gains.of(current, Gains.WRITES, nodes, current::write, withMajority)),
                "quorum",
                "A quorum above a majority waits for distant replicas. With majorities, a read still sees every"
                        + " acknowledged write.",
                PlanCommands.of("namespace", namespace.name(), "write-quorum=majority", "read-quorum=majority"));
    }

    private void adviseLocalReads() {
        addIfHelpful(
                Gains.of(current, Gains.READS, nodes, current::read, current::localRead),
                "local-reads",
                "If slightly older data will do, read from the node's own replica. A local session sees its own writes;"
                        + " stale reads may not. Send one of these on the connection.",
                List.of("KV.SESSION BEGIN LOCAL", "KV.READS STALE"));
    }

    private void adviseTwoPhase() {
        addIfHelpful(
                Gains.of(current, "transactions", nodes, node -> 2 * current.write(node), current::write),
                "two-phase",
                "A transaction that writes to several groups needs two rounds with three-phase, and one with two-phase."
                        + " But with two-phase, its keys stay locked while its coordinator is down.",
                PlanCommands.of("namespace", namespace.name(), "commit=two-phase"));
    }

    private void reportSlowNodes() {
        List<String> slow = medians.stream()
                .filter(this::isSlow)
                .map(RegionFacts.Median::node)
                .distinct()
                .toList();
        if (!slow.isEmpty()) {
            advice.add(Gains.NONE.advise(
                    "slow",
                    "Clients at " + Texts.joinWithAnd(slow) + " wait much longer than one round over the links."
                            + " Their commands need several rounds, or wait for CPU, disks or locks. Send this after"
                            + " a slow command to see where its time went.",
                    List.of("KV.DELAYS")));
        }
    }

    private boolean isSlow(RegionFacts.Median median) {
        double expected = median.writes() ? current.write(median.node()) : current.read(median.node());
        return median.samples() >= SLOW_SAMPLES_MIN && median.seconds() > SLOW_FACTOR * expected + SLOW_EXTRA_SECONDS;
    }
}
