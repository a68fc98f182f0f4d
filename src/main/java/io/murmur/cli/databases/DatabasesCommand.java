package io.murmur.cli.databases;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur databases`, which shows whether clients can select numbered databases, and which programs were
/// refused when they tried. `--on` enables the databases.
///
/// The exit code is 0 if the databases are enabled on all nodes or no change was requested. It is 1 if enabling them
/// failed, and 2 for invalid arguments.
@Command(
        name = "databases",
        mixinStandardHelpOptions = true,
        description = {
            "Shows whether clients can select the databases 1 to 15 in addition to database 0, and which"
                    + " programs were refused when they tried.",
            "A cluster that was formed by an earlier version has only database 0 until --on enables the others."
                    + " Run that on the machine of a node, while all nodes are up."
        })
public final class DatabasesCommand implements Callable<Integer> {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--on", description = "Enable the databases 1 to 15. This cannot be undone.")
    private boolean enables;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public DatabasesCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (NodeClient client = nodeOptions.connect()) {
            NodeStatus status = client.status();
            // Enabling requires every member to be reachable. Showing the state does not.
            List<NodeStatus> statuses = fetchStatuses(status, enables);
            boolean wasEnabled = isEnabledEverywhere(statuses);
            out.print(DatabasesText.format(statuses, enables));
            if (!enables || wasEnabled) {
                out.flush();
                return ExitCode.OK;
            }
            client.post("/databases?cluster="
                    + Objects.requireNonNull(status.cluster()).id());
            boolean isDone = awaitEnabledEverywhere(status);
            out.println(isDone ? DatabasesText.ENABLED_EVERYWHERE : DatabasesText.NOT_YET_CONFIRMED);
            out.flush();
            return isDone ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    /// Returns the status of each member of the cluster.
    ///
    /// @param firstStatus the status of the node that was queried first, which is reused for that node
    /// @param needsAll whether an unreachable member is an error. If not, the member is left out
    private List<NodeStatus> fetchStatuses(NodeStatus firstStatus, boolean needsAll)
            throws CommandFailed, InterruptedException {
        if (firstStatus.cluster() == null) {
            throw new CommandFailed(ExitCode.FAILURE, "this node belongs to no cluster yet");
        }
        List<NodeStatus> statuses = new ArrayList<>();
        for (NodeStatus.Member member : firstStatus.members()) {
            Address address = Address.ofMember(member);
            if (member.self()) {
                statuses.add(firstStatus);
            } else if (address != null && member.reachable()) {
                try (NodeClient node = nodeOptions.connect(address, REQUEST_TIMEOUT)) {
                    statuses.add(node.status());
                }
            } else if (needsAll) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        member.name() + " cannot be reached; its clients would still have only database 0. Try again"
                                + " when all nodes are up");
            }
        }
        return statuses;
    }

    private boolean awaitEnabledEverywhere(NodeStatus firstStatus) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + PROPAGATION_TIMEOUT.toNanos();
        while (System.nanoTime() < deadlineNanos && !Thread.currentThread().isInterrupted()) {
            try {
                // Leave out the node that was queried first. Its status in `firstStatus` is from before the change.
                List<NodeStatus> others = fetchStatuses(firstStatus, true);
                others.removeIf(
                        node -> node.node().id().equals(firstStatus.node().id()));
                if (isEnabledEverywhere(others)) {
                    return true;
                }
            } catch (CommandFailed unreachable) {
                // A node is unreachable. Retry, because it may be back before the deadline.
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return false;
    }

    private static boolean isEnabledEverywhere(List<NodeStatus> statuses) {
        return statuses.stream()
                .allMatch(node -> node.databases() != null && node.databases().on());
    }
}
