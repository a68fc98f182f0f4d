package io.murmur.lab.dev;

import io.murmur.lab.local.ChildNode;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.LocalCluster;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Waits;
import io.murmur.lab.proxy.LinkQuality;
import io.murmur.tool.NodeHttp;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The cluster of the test kit. Each action returns when the running nodes have noticed it, so that a test does not
/// depend on timing. Methods identify a node by its index. Not thread-safe.
public final class TestCluster implements AutoCloseable {

    private final LocalCluster cluster;
    private final Inspector inspector;
    private final int size;

    /// The link between the two halves of the nodes, or null if they form one cluster.
    private final @Nullable TwoRegions regions;

    private boolean isLinked;
    private boolean isLinkCut;

    /// Creates a cluster of nodes whose configuration files exist. [#heal] starts them.
    ///
    /// @param program the command that runs `murmur`, to which arguments are appended
    /// @param http the TLS settings and the login that the nodes require
    /// @param regions the link, which this object closes; null for one cluster
    public TestCluster(
            List<DevNode> nodes,
            List<String> program,
            Map<String, String> environment,
            NodeHttp http,
            @Nullable TwoRegions regions)
            throws IOException {
        this.regions = regions;
        this.size = nodes.size();
        this.cluster = new LocalCluster(nodes, program, environment, true);
        this.inspector = new Inspector(nodes, http);
    }

    public List<DevNode> nodes() {
        return cluster.nodes();
    }

    public void kill(int node) throws IOException, InterruptedException {
        cluster.kill(node);
        awaitNoticed();
    }

    /// Starts a node with its data. Kills it first if it is running.
    public void restart(int node) throws IOException, InterruptedException {
        kill(node);
        cluster.start(node);
        awaitReady(node);
        awaitNoticed();
    }

    public void cut(int one, int other) throws IOException, InterruptedException {
        cluster.proxy().setQuality(one, other, LinkQuality.PERFECT.cut(true));
        awaitNoticed();
    }

    public void isolate(int node) throws IOException, InterruptedException {
        cluster.proxy().isolate(node, true);
        awaitNoticed();
    }

    public void cutRegions() throws IOException, InterruptedException {
        isLinkCut = true;
        Objects.requireNonNull(regions).cut();
    }

    /// Restores all links, and starts the nodes that are not running.
    public void heal() throws IOException, InterruptedException {
        IntStream.range(0, size).forEach(node -> cluster.proxy().isolate(node, false));
        cluster.startAll();
        for (int node = 0; node < size; node++) {
            awaitReady(node);
        }
        awaitNoticed();
        if (regions != null && !isLinked) {
            regions.link();
            isLinked = true;
        } else if (regions != null) {
            regions.heal();
        }
        isLinkCut = false;
    }

    private boolean shareRegion(int one, int other) {
        return regions == null || (one < size / 2) == (other < size / 2);
    }

    /// Returns the node that leads the group of a `raft` key. Waits for an election.
    public int leaderOf(String key) throws IOException, InterruptedException {
        if (IntStream.range(0, size).noneMatch(this::reachesMajority)) {
            throw new IOException("there is no leader, because no node reaches a majority");
        }
        int[] leader = {-1};
        Waits.until(() -> {
            leader[0] = findLeader(key);
            return leader[0] < 0 ? "the nodes have not elected a leader" : null;
        });
        return leader[0];
    }

    private int findLeader(String key) throws IOException, InterruptedException {
        for (int node = 0; node < size; node++) {
            // A leader that was just cut off may not have stepped down yet.
            if (reachesMajority(node)) {
                // An idle group elects no leader. WATCH needs one, and changes nothing.
                try (RedisConnection connection = inspector.connect(node)) {
                    var _ = connection.call("WATCH", key);
                }
                if (inspector.leads(node, key)) {
                    return node;
                }
            }
        }
        return -1;
    }

    private boolean reachesMajority(int node) {
        // Only the leaders of the first region are asked for.
        int members = regions == null ? size : size / 2;
        return node < members
                && IntStream.range(0, members)
                                .filter(other -> areConnected(node, other))
                                .count()
                        > members / 2;
    }

    private boolean areConnected(int one, int other) {
        return cluster.isAlive(one)
                && cluster.isAlive(other)
                && !cluster.proxy().quality(one, other).isCut();
    }

    /// Returns whether all nodes run, and no link is cut.
    public boolean isHealed() {
        return !isLinkCut
                && IntStream.range(0, size)
                        .allMatch(one -> IntStream.range(0, size).allMatch(other -> areConnected(one, other)));
    }

    private void awaitReady(int node) throws IOException, InterruptedException {
        ChildNode child = Objects.requireNonNull(cluster.child(node));
        Waits.until(() -> {
            if (!child.isAlive()) {
                throw new IOException(describe(child, "has ended with exit code " + child.exitCode()));
            }
            return inspector.isReady(node) ? null : describe(child, "is not ready");
        });
    }

    private static String describe(ChildNode child, String problem) {
        return child.node().name() + " " + problem + ". Its log ends with:\n  "
                + String.join("\n  ", child.lastLogLines());
    }

    private void awaitNoticed() throws IOException, InterruptedException {
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                if (from != to && shareRegion(from, to) && cluster.isAlive(from)) {
                    Waits.untilNoticed(inspector, from, to, areConnected(from, to));
                }
            }
        }
    }

    /// Kills all nodes.
    @Override
    public void close() {
        cluster.close();
        inspector.close();
        if (regions != null) {
            regions.close();
        }
    }
}
