package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.machine.Key;
import io.murmur.server.http.status.ClusterHealth;
import io.murmur.server.http.status.NodeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterHealthTest {

    private final FakeNodeView view = new FakeNodeView(0);

    /// All its namespaces need two of three replicas.
    private void useMajorities() {
        view.know(FakeNodeView.ledKey(Key.of("orders:7"), ComparedReplicas.State.COMPARED));
    }

    private void lose(int node) {
        view.see(node, false, 5_000, "up", "");
    }

    private ClusterHealth expect(String level, String sentence) {
        ClusterHealth health = ClusterHealth.of(view.status());
        assertEquals(level + ": " + sentence, health.level() + ": " + health.sentence());
        return health;
    }

    @Test
    void saysHowManyNodesMayFail() {
        useMajorities();

        assertEquals(
                "", expect("healthy", "Healthy: the cluster can lose one node.").advice());
    }

    @Test
    void namesTheNamespaceThatNeedsAllNodes() {
        expect("healthy", "Healthy: if one more node fails, requests fail in namespace all.");
    }

    @Test
    void namesTheNodeToCheck() {
        useMajorities();
        lose(2);

        ClusterHealth health = expect(
                "warning",
                "Degraded: a gets no answers from c; if one more node fails, requests fail in namespaces default,"
                        + " orders and locks.");
        assertTrue(health.advice().startsWith("Check whether c is running"), health.advice());
    }

    @Test
    void doesNotBlameTheClusterInAMinority() {
        useMajorities();
        lose(1);
        lose(2);

        ClusterHealth health = expect(
                "failing",
                "Unavailable: a reaches too few replicas, so its requests can fail in namespaces default, orders and"
                        + " locks.");
        assertTrue(health.advice().endsWith("The other nodes may still serve clients."), health.advice());
    }

    @Test
    void countsNoReplicaThatHasLostData() {
        view.loseData(1);
        view.see(1, true, 5_000, "up", "");

        expect("failing", "Unavailable: a reaches too few replicas, so its requests can fail in namespace all.");
    }

    @Test
    void countsNoReplicaThatIsFetchingOrWasDeclaredLost() {
        useMajorities();
        String margin = "if one more node fails, requests fail in namespaces default, orders and locks.";
        view.fetch(2);
        expect("warning", "Needs attention: see the warnings; " + margin);

        view.fetch(0);
        view.declareLost(2);
        expect("warning", "Degraded: some partitions lack a replica; " + margin);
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
    void saysWhatAStartingNodeWaitsFor() {
        view.agreeOnNothing();
        view.become(NodeView.State.FORMING, "waiting for b");

        assertEquals(
                "waiting for b", expect("failing", "Not ready: a is forming.").advice());
    }
}
