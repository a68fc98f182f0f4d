package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.load.LoadCluster;
import io.murmur.machine.trace.Activity;
import io.murmur.server.http.status.ClusterDocument;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ClusterReportTest {

    private final LoadCluster cluster = new LoadCluster(1);
    private final FakeNodeView view = new FakeNodeView(0);

    private ClusterDocument overview() {
        cluster.node("a").watch();
        cluster.run(5);
        view.have(new NodeView.ClusterFigures(cluster.node("a").load(), Map.of("a", 15, "c", 9)));
        return Objects.requireNonNull(ClusterReport.of(view, true, true));
    }

    private static double newest(List<@Nullable Float> series) {
        return Objects.requireNonNull(series.getLast());
    }

    /// One in seven requests takes 80 ms, and the others 0.8 ms. A mean of the nodes' percentiles would be below 35 ms.
    @Test
    void computesPercentilesFromTheRequestsOfAllNodes() {
        cluster.node("a").delayNanos = 80_000_000;
        cluster.run(60);

        ClusterDocument overview = overview();

        ClusterDocument.History history = Objects.requireNonNull(overview.history());
        assertEquals(700, newest(history.reads().perSecond()), 1);
        assertEquals(0.0965, newest(history.reads().p99Seconds()), 0.0001);
        assertEquals(0.00079, newest(history.reads().p50Seconds()), 0.00001);
        assertEquals((0.08 + 6 * 0.0008) / 7, newest(history.networkSeconds()), 0.0001);
        assertEquals(0, newest(history.writes().perSecond()));
        assertNull(history.writes().p99Seconds().getLast());
        assertNull(history.reads().perSecond().getFirst());

        Activity.Load load =
                Objects.requireNonNull(overview.namespaces()).loads().getFirst();
        assertEquals(700, load.perSecond());
        assertEquals(0.08, load.p99Seconds(), 0.008);
    }

    @Test
    void keepsOnlyTheReleaseOfANodeThatIsDown() {
        cluster.run(60);
        cluster.node("c").stop();
        view.see(2, false, 30_000, "up", "");
        cluster.run(30);

        ClusterDocument overview = overview();

        assertEquals(
                new ClusterDocument.Node("c", "0.1.0", "1234567", 9, null, null, null),
                overview.nodes().getLast());
        assertEquals(
                List.of("a", "b"), Objects.requireNonNull(overview.namespaces()).nodes());
        ClusterDocument.History history = Objects.requireNonNull(overview.history());
        assertNull(Objects.requireNonNull(history.perSecondByNode().get("c")).getLast());
        assertEquals(3, history.members().getLast());
    }

    @Test
    void forgetsTheReleaseOfANodeThatReturnsWithoutReplying() {
        cluster.run(60);
        cluster.node("c").stop();

        assertEquals(
                new ClusterDocument.Node("c", null, null, 9, null, null, null),
                overview().nodes().getLast());
    }
}
