package io.murmur.cli.explain;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.tool.NodeClient;
import io.murmur.server.http.status.Explanation;
import io.murmur.server.http.status.StatusJson;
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

/// `murmur explain KEY`: shows the versions of a key. Exit code 0 when every replica showed its copy, 1 when not, 2
/// when the command is wrong.
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the versions of a key: who wrote each of them and when, where it lives, and why a reader is shown"
                    + " what it is shown. Of a raft or paxos key: what each replica holds.",
            "Asks every replica of the key. Exit code 0 when all of them show their copies, else 1."
        })
public final class ExplainCommand implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(names = "--hex", description = "KEY is given in hexadecimal, for keys that are no text.")
    private boolean hex;

    @Option(
            names = "--database",
            defaultValue = "0",
            paramLabel = "NUMBER",
            description = "The database of the key, 0 to 15; 0 by default.")
    private int database;

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Mixin
    private final NodeAddressOptions servers;

    /// @param environment the environment variables
    public ExplainCommand(Map<String, String> environment) {
        this.servers = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (NodeClient server = servers.open()) {
            Explanation explanation = explain(server);
            out.print(json ? Json.of(explanation) : ExplanationText.text(explanation));
            out.flush();
            boolean all = explanation.silent().isEmpty()
                    && explanation.declined().isEmpty()
                    && explanation.replicas().stream()
                            .noneMatch(replica -> replica.state().equals("unreadable"));
            return all ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    private Explanation explain(NodeClient server) throws CommandFailed, InterruptedException {
        String parameter = hex ? "keyhex=" : "key=";
        return server.get(
                "/explain?" + parameter + URLEncoder.encode(key, StandardCharsets.UTF_8)
                        + (database == 0 ? "" : "&database=" + database),
                StatusJson::readExplanation);
    }
}
