package io.murmur.load.operator;

import io.murmur.load.meter.Gauges;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.SelfRepair;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Observes self-repair from the start of one step on, by the means that an operator has. Changes nothing. A failed
/// check throws an [IOException].
final class RepairWatch {

    private final Cluster cluster;
    private final Map<Integer, Integer> logOffsets = new TreeMap<>();
    private final Map<Integer, String> firstIds = new TreeMap<>();

    /// The number of repairs before the step, and of those that the step has expected since.
    private long repairs;

    /// Records the state of the members, which must all be up.
    RepairWatch(Cluster cluster) throws IOException {
        this.cluster = cluster;
        for (int node : cluster.members()) {
            logOffsets.put(node, Math.toIntExact(Files.size(cluster.fleet().logFile(node))));
            firstIds.put(node, cluster.questions().status(node).node().id());
            repairs = Math.max(repairs, reportOf(node).repairs());
        }
    }

    private RepairReport reportOf(int node) throws IOException {
        SelfRepair status =
                Objects.requireNonNull(cluster.questions().status(node).selfRepair());
        byte[] log = Files.readAllBytes(cluster.fleet().logFile(node));
        int offset = logOffsets.getOrDefault(node, 0);
        return new RepairReport(
                status,
                Gauges.of(cluster.fleet().httpServer(node)),
                new String(log, offset, log.length - offset, StandardCharsets.UTF_8));
    }

    /// Waits until each of these nodes reports a state, with a message that contains all the phrases.
    void awaitState(List<Integer> nodes, String state, String... phrases) throws IOException {
        for (int node : nodes) {
            cluster.await(
                    MurmurFleet.name(node) + " reports " + state + " " + List.of(phrases),
                    () -> reportOf(node).differenceFromState(state, List.of(phrases)));
        }
        cluster.say(Cluster.names(nodes) + " report " + state + ": "
                + reportOf(nodes.getFirst()).status().message());
    }

    /// Waits until each of these nodes reports a repair of `victim`, and no other repair that was not expected.
    ///
    /// @param kinds the expected repairs in their order. Only the last one must still be visible.
    void awaitRepairs(List<Integer> nodes, int victim, String... kinds) throws IOException {
        repairs += kinds.length;
        String name = MurmurFleet.name(victim);
        for (int node : nodes) {
            cluster.await(
                    MurmurFleet.name(node) + " reports " + List.of(kinds) + " of " + name,
                    () -> reportOf(node).differenceFromRepair(kinds[kinds.length - 1], name, repairs));
        }
        cluster.say(Cluster.names(nodes) + " report " + List.of(kinds) + " of " + name);
    }

    /// Checks that these nodes know of no repair that was not expected.
    void requireNoOtherRepair(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            RepairReport report = reportOf(node);
            if (report.repairs() > repairs) {
                throw new IOException(MurmurFleet.name(node) + " reports an unexpected repair: " + report.status());
            }
        }
    }

    /// Accepts the repairs so far, whichever they were.
    void acceptRepairs() throws IOException {
        for (int node : cluster.members()) {
            repairs = Math.max(repairs, reportOf(node).repairs());
        }
    }

    void awaitLog(int node, String text) throws IOException {
        cluster.await(MurmurFleet.name(node) + " logs it", () -> reportOf(node).differenceFromLog(text));
    }

    /// Waits until a node with an empty data directory has asked to join, or has been admitted.
    void awaitRequest(int node) throws IOException {
        cluster.await(MurmurFleet.name(node) + " asks to join", () -> {
            NodeStatus status = cluster.questions().status(node);
            SelfRepair selfRepair = Objects.requireNonNull(status.selfRepair());
            boolean hasAsked = status.cluster() != null || selfRepair.state().equals("waiting");
            return hasAsked && !status.node().id().equals(firstIds.get(node))
                    ? ""
                    : status.node().detail() + "; " + selfRepair;
        });
    }

    static boolean isPaused(Cluster cluster, int node) throws IOException {
        return Objects.requireNonNull(cluster.questions().status(node).selfRepair())
                .state()
                .equals("paused");
    }

    /// Returns whether a node has another data directory than at the start of the step.
    boolean hasNewId(int node) throws IOException {
        return !cluster.questions().status(node).node().id().equals(firstIds.get(node));
    }

    /// Waits until `witness` no longer lists the data directory that `victim` had at the start of the step.
    void awaitLoss(int victim, int witness) throws IOException {
        cluster.await(MurmurFleet.name(victim) + " is declared lost", () -> {
            NodeStatus status = cluster.questions().status(witness);
            boolean isListed =
                    status.members().stream().anyMatch(member -> Objects.equals(member.id(), firstIds.get(victim)));
            return isListed ? "it is a member; " + status.selfRepair() : "";
        });
    }

    /// Waits until exactly these nodes are members, share all replicas, are ready, and have nothing to repair.
    void awaitComplete(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            cluster.await(MurmurFleet.name(node) + " reports that no repair is left", () -> workLeftAt(node, nodes));
        }
        cluster.awaitReady(nodes);
        cluster.say(Cluster.names(nodes) + " hold all replicas");
    }

    private String workLeftAt(int node, List<Integer> nodes) throws IOException {
        SelfRepair status =
                Objects.requireNonNull(cluster.questions().status(node).selfRepair());
        if (!status.state().equals("idle")) {
            return status.state() + ": " + status.message();
        }
        PlanDocument plan = cluster.questions().plan(node);
        List<String> wrong = Claims.ofFinishedPlan(plan, Cluster.names(nodes), Cluster.REPLICAS, Cluster.PARTITIONS);
        return wrong.isEmpty() ? unfairShareIn(plan) : String.join("; ", wrong);
    }

    /// Checks that no node holds clearly fewer replicas than a node of at most its weight.
    private static String unfairShareIn(PlanDocument plan) {
        for (PlanDocument.Node node : plan.nodes()) {
            if (plan.nodes().stream()
                    .anyMatch(other -> other.weight() <= node.weight() && other.replicas() > node.replicas() + 1)) {
                return node.name() + " has less than its share: " + plan.nodes();
            }
        }
        return "";
    }
}
