package io.murmur.sim.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Prints the cost and the quality of failure detection in simulated clusters, for `load-tests/run membership`.
public final class DetectionScale {

    private static final int SECONDS = 60;
    private static final int FAILURES = 3;
    private static final int REST_MILLIS = 15_000;

    /// Heartbeats between all pairs of more nodes take too long to simulate.
    private static final int ALL_PAIRS_NODES_MAX = 100;

    private record Row(
            int nodes, String kind, double bytes, double seconds, double slowNode, double loss, double jitter) {

        /// Scales a row of all-to-all heartbeats, whose links are independent of each other.
        Row calculatedFor(int size) {
            double peers = (size - 1.0) / (nodes - 1);
            double links = peers * size / nodes;
            return new Row(
                    size, "before, calculated", bytes * peers, seconds, slowNode * peers, loss * links, jitter * links);
        }

        void print() {
            System.out.printf(
                    Locale.ROOT,
                    "| %d | %s | %.0f | %.1f | %.0f | %.0f | %.0f |%n",
                    nodes,
                    kind,
                    bytes,
                    seconds,
                    loss,
                    jitter,
                    slowNode);
        }
    }

    private DetectionScale() {}

    /// Takes the sizes of the clusters as arguments.
    public static void main(String[] arguments) {
        System.out.println("| nodes | | heartbeat bytes per node and second | seconds until all know of a pause |"
                + " false alarms per minute: loss | jitter | slow node |\n|--:|---|--:|--:|--:|--:|--:|");
        Map<Integer, Row> before = new HashMap<>();
        for (String argument : arguments.length == 0 ? List.of("10", "100", "1000") : List.of(arguments)) {
            int size = Integer.parseInt(argument);
            Row measured = before.computeIfAbsent(Math.min(size, ALL_PAIRS_NODES_MAX), nodes -> measure(nodes, true));
            (size == measured.nodes() ? measured : measured.calculatedFor(size)).print();
            measure(size, false).print();
        }
    }

    private static Row measure(int size, boolean isEarlierRelease) {
        IdleCluster cluster = new IdleCluster(size, isEarlierRelease, 1);
        long bytes = cluster.bytesPerNodeAndSecond(10);
        long millis = 0;
        for (int failure = 0; failure < FAILURES; failure++) {
            cluster.pause(0, 10_000);
            millis += cluster.millisUntil(() -> cluster.reachedBy(0) == 0);
            cluster.run(REST_MILLIS);
        }
        return new Row(
                size,
                isEarlierRelease ? "before" : "now",
                bytes,
                millis / 1e3 / FAILURES,
                count(Disturbance.SLOW_NODE, cluster),
                count(Disturbance.LOSS, cluster),
                count(Disturbance.JITTER, cluster));
    }

    private static long count(Disturbance disturbance, IdleCluster cluster) {
        long alarms = disturbance.falseAlarms(cluster, SECONDS, 1);
        cluster.run(REST_MILLIS);
        return alarms;
    }
}
