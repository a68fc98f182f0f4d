package io.murmur.cli.databases;

import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.tool.NodeClient;
import io.murmur.server.http.status.NodeStatus;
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

/// `murmur databases`: shows whether clients can select numbered databases, and which programs have tried in vain;
/// `--on` switches them on. Exit code 0 when they are on at all nodes or nothing was to be changed, 1 when switching
/// failed, 2 when the command is wrong.
@Command(
        name = "databases",
        mixinStandardHelpOptions = true,
        description = {
            "Shows whether clients can select the numbered databases 1 to 15 beside 0, and which programs have tried"
                    + " in vain.",
            "Clusters that were formed by an earlier version have database 0 only, until --on switches the others on."
                    + " Run that on the machine of a node, while all nodes are up."
        })
public final class DatabasesCommand implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration ALL_KNOW = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(250);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--on", description = "Switch them on, for good.")
    private boolean on;

    @Mixin
    private final NodeAddressOptions servers;

    /// @param environment the environment variables
    public DatabasesCommand(Map<String, String> environment) {
        this.servers = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (NodeClient server = servers.open()) {
            NodeStatus status = server.status();
            List<NodeStatus> all = askAll(status, on);
            boolean wasOn = isOnEverywhere(all);
            out.print(DatabasesText.of(all, on));
            if (!on || wasOn) {
                out.flush();
                return ExitCode.OK;
            }
            server.post("/databases?cluster="
                    + Objects.requireNonNull(status.cluster()).id());
            boolean isDone = awaitAll(status);
            out.println(isDone ? DatabasesText.DONE : DatabasesText.NOT_YET);
            out.flush();
            return isDone ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    /// What all nodes say of themselves.
    ///
    /// @param needsAll whether a node that does not answer is an error, and not just left out
    private List<NodeStatus> askAll(NodeStatus seen, boolean needsAll) throws CommandFailed, InterruptedException {
        if (seen.cluster() == null) {
            throw new CommandFailed(ExitCode.FAILURE, "this node belongs to no cluster yet");
        }
        List<NodeStatus> all = new ArrayList<>();
        for (NodeStatus.Member member : seen.members()) {
            Address address = Address.ofMember(member);
            if (member.self()) {
                all.add(seen);
            } else if (address != null && member.reachable()) {
                try (NodeClient node = servers.open(address, PATIENCE)) {
                    all.add(node.status());
                }
            } else if (needsAll) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        member.name() + " cannot be reached; its clients would go on in database 0 alone. Try again"
                                + " when all nodes are up");
            }
        }
        return all;
    }

    private boolean awaitAll(NodeStatus seen) throws InterruptedException {
        long until = System.nanoTime() + ALL_KNOW.toNanos();
        while (System.nanoTime() < until && !Thread.currentThread().isInterrupted()) {
            try {
                // The one that was asked is asked again: what it said first is older than the switch.
                List<NodeStatus> others = askAll(seen, true);
                others.removeIf(node -> node.node().id().equals(seen.node().id()));
                if (isOnEverywhere(others)) {
                    return true;
                }
            } catch (CommandFailed away) {
                // It may be back before the time is up.
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    private static boolean isOnEverywhere(List<NodeStatus> all) {
        return all.stream()
                .allMatch(node -> node.databases() != null && node.databases().on());
    }
}
