package io.murmur.cli.plan;

import io.murmur.backup.load.ProgressLine;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.move.MovePlan;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.tool.Pause;
import java.util.List;

/// Reaches the plan through the HTTP port of one node.
final class NodePlan implements MovePlan, AutoCloseable {

    private static final long RETRY_MILLIS = 250;

    @FunctionalInterface
    private interface Query<T> {
        T ask() throws CommandFailed, InterruptedException;
    }

    private final NodeAddressOptions options;
    private final Address address;
    private final String cluster;
    private final ProgressLine progress;
    private NodeClient client;

    NodePlan(NodeAddressOptions options, Address address, String cluster, ProgressLine progress)
            throws CommandFailed, InterruptedException {
        this.options = options;
        this.address = address;
        this.cluster = cluster;
        this.progress = progress;
        this.client = options.connect(address, options.timeout());
    }

    @Override
    public PlanDocument current() throws CommandFailed, InterruptedException {
        return awaitNode(() -> client.get(PlanCommand.PATH, StatusJson::readPlan));
    }

    /// A client keeps the status from when it connected, so this connects again.
    @Override
    public NodeStatus status() throws CommandFailed, InterruptedException {
        return awaitNode(() -> {
            NodeClient fresh = options.connect(address, options.timeout());
            client.close();
            client = fresh;
            if (!fresh.status().node().isReady()) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        fresh.status().node().name() + " is "
                                + fresh.status().node().state());
            }
            return fresh.status();
        });
    }

    @Override
    public PlanDocument order(List<String> words) throws CommandFailed, InterruptedException {
        return client.post(PlanCommand.actionPath(cluster, PlanDocument.Move.ACTION, words), StatusJson::readPlan);
    }

    @Override
    public TargetCluster discover() throws CommandFailed, InterruptedException {
        var _ = status();
        return TargetCluster.discover(client, progress::printLine);
    }

    private <T> T awaitNode(Query<T> query) throws CommandFailed, InterruptedException {
        long endNanos = System.nanoTime() + options.timeout().toNanos();
        while (true) {
            try {
                return query.ask();
            } catch (CommandFailed failed) {
                if (System.nanoTime() - endNanos > 0) {
                    throw failed;
                }
                progress.show(() -> "Waiting: " + failed.getMessage());
                Pause.millis(RETRY_MILLIS);
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
