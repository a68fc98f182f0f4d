package io.murmur.load.links;

import io.murmur.lab.dev.TwoRegions;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.FreePorts;
import io.murmur.lab.local.LocalCluster;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Waits;
import io.murmur.load.scene.Commands;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.storage.Directories;
import io.murmur.tool.NodeHttp;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Two regions of three nodes with one `active` namespace. East has the nodes 0 to 2, and west has 3 to 5.
final class LinkedFleet implements AutoCloseable {

    static final int REGION_SIZE = 3;
    static final int EAST = 0;
    static final int WEST = 1;

    private final FreePorts ports = new FreePorts();
    private final List<DevNode> nodes = new ArrayList<>();
    private final Path program;
    private final LocalCluster processes;
    private final Inspector inspector;
    private final TwoRegions regions;

    LinkedFleet(Path directory, Path program, Duration roundTrip) throws IOException {
        this.program = program;
        for (int number = 1; number <= 2 * REGION_SIZE; number++) {
            nodes.add(DevNode.inDirectory(directory, number, DevNode.Ports.reserve(ports, nodes)));
        }
        for (List<DevNode> region : TwoRegions.split(nodes)) {
            for (DevNode node : region) {
                Files.writeString(node.config(), "murmur.node.memory = 1 GiB\n" + node.settings(region, REGION_SIZE));
            }
        }

        this.processes = new LocalCluster(nodes, List.of(program.toString()), System.getenv(), false);
        this.inspector = new Inspector(nodes);
        this.regions = new TwoRegions(
                nodes,
                List.of(ports.reserveNext(nodes), ports.reserveNext(nodes)),
                roundTrip,
                NodeHttp.anonymous(null));
    }

    TwoRegions regions() {
        return regions;
    }

    /// Starts the nodes that are not running, and waits until all are ready.
    void startAll() throws IOException, InterruptedException {
        processes.startAll();
        for (int index = 0; index < nodes.size(); index++) {
            int node = index;
            Waits.until(() -> inspector.isReady(node)
                    ? null
                    : nodes.get(node).name() + " is not ready; see "
                            + nodes.get(node).log());
        }
    }

    /// Gives each region its own half of the cores, because real regions share none.
    void separateCores() throws IOException {
        int half = Runtime.getRuntime().availableProcessors() / 2;
        for (int node = 0; node < nodes.size() && half > 0; node++) {
            int first = node / REGION_SIZE * half;
            long pid = Objects.requireNonNull(processes.child(node)).pid();
            Commands.succeed(
                    List.of("taskset", "-a", "-c", "-p", first + "-" + (first + half - 1), Long.toString(pid)));
        }
    }

    void kill(int node) {
        processes.kill(node);
    }

    /// Kills the nodes of a region, and deletes their data.
    void destroy(int region) throws IOException {
        IntStream.range(0, REGION_SIZE).forEach(index -> kill(region * REGION_SIZE + index));
        for (DevNode node : TwoRegions.split(nodes).get(region)) {
            Directories.delete(node.data());
        }
    }

    /// Ends the link in one region.
    void unlink(int region) throws IOException, InterruptedException {
        inspector.runPlan(region * REGION_SIZE, "unlink", List.of(List.of(TwoRegions.NAMES.get(1 - region))));
    }

    /// @param client any number, which selects one of the region's nodes
    RedisConnection connect(int region, int client) throws IOException {
        return inspector.connect(region * REGION_SIZE + client % REGION_SIZE);
    }

    /// Returns the bytes that have crossed between the regions.
    long wanBytes() {
        return regions.entrance(EAST).bytes() + regions.entrance(WEST).bytes();
    }

    /// Returns the age of the oldest write of a region that the other one lacks. All its nodes must run.
    double behindSeconds(int region) throws IOException, InterruptedException {
        return linkOf(region).behindSeconds();
    }

    /// Returns whether `murmur status` shows the link of a region as up. All its nodes must run.
    boolean isUp(int region) throws IOException, InterruptedException {
        return linkOf(region).state().equals(LinkStatus.UP);
    }

    private LinkStatus linkOf(int region) throws IOException, InterruptedException {
        List<NodeStatus> statuses = new ArrayList<>();
        for (int index = 0; index < REGION_SIZE; index++) {
            statuses.add(inspector.status(region * REGION_SIZE + index, false));
        }
        return LinkStatus.combine(statuses).getFirst();
    }

    void awaitCaughtUp(int region) throws IOException, InterruptedException {
        Waits.until(() -> behindSeconds(region) == 0 ? null : "the other region lacks writes");
    }

    /// Waits until `murmur verify` finds all replicas of both regions equal.
    void awaitAgreement() throws IOException, InterruptedException {
        Waits.until(() -> {
            Process verify = new ProcessBuilder(
                            program.toString(),
                            "verify",
                            "--config=" + nodes.getFirst().config())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(verify.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return verify.waitFor() == 0 ? null : output;
        });
    }

    void awaitNoTombstones() throws IOException, InterruptedException {
        for (int index = 0; index < nodes.size(); index++) {
            int node = index;
            Waits.until(() -> {
                double tombstones = inspector.metric(node, "murmur_tombstones");
                return tombstones == 0 ? null : nodes.get(node).name() + " has " + tombstones + " tombstones";
            });
        }
    }

    @Override
    public void close() {
        processes.close();
        regions.close();
        inspector.close();
        ports.close();
    }
}
