package io.murmur.cli.transactions;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.TransactionsDocument;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import io.murmur.tool.NodeClient;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur transactions`, which lists blocked two-phase transactions. With `--resolve`, it commits or
/// aborts the blocked transactions of one coordinator.
///
/// The exit code is 0 if the transactions were listed or all were resolved. It is 1 if a transaction is still
/// undecided or the node is unknown, and 2 for invalid arguments.
@Command(
        name = "transactions",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the two-phase transactions that are blocked because their coordinator does not finish them.",
            "--resolve commits or aborts the transactions of one coordinator, based on the votes of their"
                    + " Raft groups. This is safe even if the coordinator is alive. Run the command on the machine"
                    + " of any running node. The exit code is 0 if all were resolved, otherwise 1."
        })
public final class TransactionsCommand implements Callable<Integer> {

    private static final String PATH = "/transactions";

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--resolve",
            paramLabel = "NODE",
            description = "Resolve the blocked transactions of the coordinator with this name or id.")
    private @Nullable String coordinator;

    @Option(names = "--json", description = "Print one JSON document instead of a table.")
    private boolean isJson;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public TransactionsCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        String coordinatorName = coordinator;
        if (coordinatorName != null && coordinatorName.isBlank()) {
            throw new CommandFailed(ExitCode.USAGE, "--resolve needs the name or the id of a node");
        }
        try (NodeClient client = nodeOptions.connect()) {
            if (coordinatorName == null) {
                TransactionsDocument blocked = client.get(PATH, StatusJson::readTransactions);
                print(isJson ? Json.format(blocked) : TransactionsText.formatBlocked(blocked));
                return ExitCode.OK;
            }
            TransactionsDocument resolved = resolve(client, coordinatorName);
            print(isJson ? Json.format(resolved) : TransactionsText.formatOutcomes(resolved, coordinatorName));
            return resolved.undecided() == 0 ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    private static TransactionsDocument resolve(NodeClient client, String coordinatorName)
            throws CommandFailed, InterruptedException {
        NodeStatus.Cluster cluster = client.status().cluster();
        if (cluster == null) {
            throw new CommandFailed(ExitCode.FAILURE, "this node belongs to no cluster yet");
        }
        return client.post(
                PATH + "?cluster=" + cluster.id() + "&resolve="
                        + URLEncoder.encode(coordinatorName, StandardCharsets.UTF_8),
                StatusJson::readTransactions);
    }

    private void print(String text) {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(text);
        out.flush();
    }
}
