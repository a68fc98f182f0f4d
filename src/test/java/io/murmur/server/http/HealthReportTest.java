package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.ClusterHealth;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.SelfRepair;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealthReportTest {

    private final FakeNodeView view = new FakeNodeView(0);

    /// Configures the node so that all its namespaces need two of three replicas.
    private void useMajorities() {
        view.know(FakeNodeView.ledKey(Key.of("orders:7"), ComparedReplicas.State.COMPARED));
    }

    private void lose(int node) {
        view.see(node, false, 5_000, "up", "");
    }

    private ClusterHealth expect(String level, String sentence) {
        ClusterHealth health = HealthReport.of(view, view.status());
        assertEquals(level + ": " + sentence, health.level() + ": " + health.sentence());
        return health;
    }

    @Test
    void reportsHowManyNodesMayFail() {
        useMajorities();

        assertEquals(
                "", expect("healthy", "Healthy: the cluster can lose one node.").advice());
    }

    @Test
    void needsAttentionAfterARefill() {
        useMajorities();
        view.selfRepair(new SelfRepair("idle", null, "", new SelfRepair.Last("replace", "c", "", 7, "check c")));
        assertEquals(
                List.of("check c"),
                expect("warning", "Needs attention: see the warnings; the cluster can lose one node.")
                        .warnings());
    }

    @Test
    void mentionsSelfRepairOnlyIfItNeedsAnOperator() {
        useMajorities();
        view.selfRepair(new SelfRepair("paused", null, "an operator has paused it", null));
        expect("healthy", "Healthy: the cluster can lose one node.");

        view.selfRepair(new SelfRepair("needs-operator", "c", "c may hold the only copy", null));
        assertEquals(
                "Self-repair waits: c may hold the only copy.",
                expect("warning", "Needs attention: self-repair needs an operator; the cluster can lose one node.")
                        .advice());

        lose(2);
        expect(
                "warning",
                "Degraded: a cannot reach c; if one more node fails, requests fail in namespaces default,"
                        + " orders and locks. Self-repair needs an operator.");
    }

    @Test
    void namesTheNamespaceThatNeedsAllNodes() {
        expect("healthy", "Healthy: if one node fails, requests fail in namespace all.");
    }

    @Test
    void namesTheNodeToCheck() {
        useMajorities();
        lose(2);

        ClusterHealth health = expect(
                "warning",
                "Degraded: a cannot reach c; if one more node fails, requests fail in namespaces default,"
                        + " orders and locks.");
        assertTrue(health.advice().startsWith("Check whether c is running"), health.advice());
    }

    @Test
    void reportsOnlyItselfAsUnavailableWhenInMinority() {
        useMajorities();
        lose(1);
        lose(2);

        ClusterHealth health = expect(
                "failing",
                "Unavailable: a has too few replicas, so its requests can fail in namespaces default, orders and"
                        + " locks.");
        assertTrue(health.advice().endsWith("The other nodes may still serve clients."), health.advice());
    }

    @Test
    void doesNotCountReplicaThatLostData() {
        view.loseData(1);
        view.see(1, true, 5_000, "up", "");

        expect("failing", "Unavailable: a has too few replicas, so its requests can fail in namespace all.");
    }

    @Test
    void doesNotCountReplicaThatIsFetching() {
        useMajorities();
        view.fetch(2);
        expect(
                "warning",
                "Degraded: the replicas on a are catching up; if one node fails, requests fail in"
                        + " namespaces orders and locks.");

        lose(2);
        expect(
                "failing",
                "Unavailable: a has too few replicas, so its requests can fail in namespaces orders and locks.");
    }

    @Test
    void doesNotCountReplicaThatWasDeclaredLost() {
        useMajorities();
        view.declareLost(2);

        expect(
                "warning",
                "Degraded: some partitions lack a replica; if one node fails, requests fail in"
                        + " namespaces default, orders and locks.");
    }

    @Test
    void doesNotReportOwnRebuildAsNetworkProblem() {
        useMajorities();
        view.loseData(0);
        view.see(0, true, 5_000, "up", "");

        ClusterHealth health = HealthReport.of(view, view.status());
        assertTrue(health.sentence().startsWith("Degraded: the replicas on a are catching up"), health.sentence());
        assertTrue(health.advice().startsWith("Restart no node"), health.advice());
    }

    /// Sets up a cluster with one namespace and a single partition that has these replicas.
    private void place(Namespace namespace, PartitionMap.ReplicaSet replicas) {
        view.agreeOn(new PartitionMap(7, new Partitions(1), List.of(replicas)), new Namespaces(namespace, List.of()));
    }

    @Test
    void needsAQuorumOfNodesForASloppyNamespace() {
        List<NodeId> replicas = List.of(FakeNodeView.id(1), FakeNodeView.id(2));
        place(TestNamespace.active("default", 2, 2, true), new PartitionMap.ReplicaSet(7, replicas));
        expect("healthy", "Healthy: the cluster can lose one node.");

        lose(1);
        lose(2);
        expect("failing", "Unavailable: a has too few replicas, so its requests can fail in namespace default.");
    }

    @Test
    void needsTheJoiningReplicaInTheJointStageOfAMove() {
        List<NodeId> replicas = List.of(FakeNodeView.id(0), FakeNodeView.id(1));
        Move move = new Move(Move.Stage.JOINT, 6, FakeNodeView.id(2), FakeNodeView.id(1));
        place(TestNamespace.active("default", 2, 2), new PartitionMap.ReplicaSet(7, replicas, move));
        lose(2);

        expect("failing", "Unavailable: a has too few replicas, so its requests can fail in namespace default.");
    }

    @Test
    void advisesRestartOfStuckNode() {
        view.getStuck("its shard hangs");

        assertEquals("its shard hangs", expect("failing", "Stuck: restart a.").advice());
    }

    @Test
    void isNotHealthyWithAFullDisk() {
        useMajorities();
        view.have(new NodeStatus.Disk(1_024, 2_048, false));

        ClusterHealth health = expect("warning", "Needs attention: see the warnings; the cluster can lose one node.");
        assertEquals(
                List.of("a refuses writes: its disk has 1.0 KiB free, and keeps 2.0 KiB in reserve"),
                health.warnings());
    }

    @Test
    void reportsWhatStartingNodeWaitsFor() {
        view.agreeOnNothing();
        view.become(NodeView.State.FORMING, "waiting for b");

        assertEquals(
                "waiting for b", expect("failing", "Not ready: a is forming.").advice());
    }

    @Test
    void warnsOfCommandsThatAnyNodeHasRefused() {
        useMajorities();
        view.refuse(new RefusedCommand("jobs", "XADD", Remedy.RAFT, 1, 9_000));
        view.hearOfRefused(new RefusedCommand("jobs", "BLPOP", Remedy.RAFT, 1, 4_000));
        assertEquals(
                List.of("namespace jobs has refused BLPOP and XADD, most recently 4 s ago, and programs may hide these"
                    + " errors. Keep these keys in a namespace with protocol = raft. To move the whole namespace, run"
                    + " murmur plan namespace jobs protocol=raft together=on, and then murmur plan commit"
                    + " --move-keys"),
                expect("warning", "Needs attention: see the warnings; the cluster can lose one node.")
                        .warnings());
    }
}
