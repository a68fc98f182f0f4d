package io.murmur.cli.explain;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.Explanation;
import io.murmur.server.http.status.StatusJson;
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
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `murmur explain KEY`, which shows the versions of a key on each replica.
///
/// The exit code is 0 if every replica returned its copy, 1 if not, and 2 for invalid arguments.
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the versions of a key: which node wrote each version and when, which replicas have it, and"
                    + " why a read returns the value that it does. For a raft or paxos key, it shows what each"
                    + " replica holds.",
            "Queries every replica of the key. The exit code is 0 if all return their copies, otherwise 1."
        })
public final class ExplainCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(names = "--hex", description = "Interpret KEY as hexadecimal, for binary keys.")
    private boolean isHex;

    @Option(
            names = "--database",
            defaultValue = "0",
            paramLabel = "NUMBER",
            description = "The database of the key, 0 to 15. Default: 0.")
    private int database;

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean isJson;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public ExplainCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (NodeClient client = nodeOptions.connect()) {
            Explanation explanation = fetchExplanation(client);
            out.print(isJson ? Json.format(explanation) : ExplanationText.text(explanation));
            out.flush();
            boolean haveAllReplied = explanation.silent().isEmpty()
                    && explanation.declined().isEmpty()
                    && explanation.replicas().stream()
                            .noneMatch(replica -> replica.state().equals("unreadable"));
            return haveAllReplied ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    private Explanation fetchExplanation(NodeClient client) throws CommandFailed, InterruptedException {
        String parameter = isHex ? "keyhex=" : "key=";
        return client.get(
                "/explain?" + parameter + URLEncoder.encode(key, StandardCharsets.UTF_8)
                        + (database == 0 ? "" : "&database=" + database),
                StatusJson::readExplanation);
    }
}
