package io.murmur.k8s;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.node.OperatedNodes;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.testing.Full;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Runs the hooks of an upgrade and of its rollback against real nodes, with the arguments and files that Helm renders.
/// Only the names and addresses of the nodes are replaced, and these need no TLS or password.
@Full
@Timeout(300)
final class ChartRollbackTest {

    private static final String OLDER = """
        nodes: 4
        namespaces:
          default: {durability: os}
          sessions: {protocol: active}
          cache: {protocol: active, write-quorum: 1, durability: fsync}
        extraConfig: murmur.cluster.partitions = 4
        """;
    private static final String NEWER = """
        nodes: 4
        copies: 4
        namespaces:
          default: {changes: 24h, changes-max: 8GiB, when-full: refuse, max-staleness: 1s}
          sessions: {protocol: active, durability: fsync}
          cache: {protocol: active, size-max: 1GiB}
          orders: {protocol: raft, changes: 1h}
        extraConfig: murmur.cluster.partitions = 4
        """;

    @TempDir
    private Path folder = Path.of("");

    private Release revision(String values) throws IOException {
        return SecretsJob.install(Helm.in(folder).render(values), folder);
    }

    /// Returns the output of a job, which must succeed.
    private String run(Release revision, String job, OperatedNodes nodes) throws IOException {
        ContainerFiles files = ContainerFiles.of(revision, "Job/" + job, "job", folder);
        List<String> arguments = new ArrayList<>(revision.arguments("Job/" + job));
        assertEquals("plan", arguments.removeFirst());
        arguments.removeIf(argument -> argument.matches("--(address|config|nodes)=.*"));
        arguments.replaceAll(argument -> argument.startsWith("/etc/") ? files.root() + argument : argument);
        arguments.addAll(List.of("--address=" + nodes.httpAddress(1), "--nodes=n1,n2,n3,n4"));
        return plan(new PlanCommand(files.environment(), false), arguments);
    }

    private static String plan(PlanCommand command, List<String> arguments) {
        StringWriter output = new StringWriter();
        int exitCode = new CommandLine(command)
                .setExecutionExceptionHandler(new ErrorMessages())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments.toArray(String[]::new));
        assertEquals(0, exitCode, output::toString);
        return output.toString();
    }

    private static PlanDocument planOf(OperatedNodes nodes) throws IOException {
        String json = plan(new PlanCommand(Map.of(), false), List.of("--json", "--address=" + nodes.httpAddress(1)));
        return StatusJson.readPlan(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void rollbackKeepsWhatItsValuesOmitAndAppliesWhatTheyState() throws Exception {
        Release older = revision(OLDER);
        Release newer = revision(NEWER);
        try (OperatedNodes nodes = new OperatedNodes(folder, "murmur.namespaces.default.protocol = raft").form(4, "")) {
            run(newer, "murmur-prepare", nodes);
            run(newer, "murmur-apply", nodes);
            for (String byHand : List.of("namespace sessions write-quorum=4", "commit")) {
                plan(
                        new PlanCommand(Map.of(), false),
                        List.of((byHand + " --address=" + nodes.httpAddress(1)).split(" ", -1)));
            }
            await(
                    "the feed is on",
                    () -> nodes.ask(1, "XGROUP", "CREATE", "__changes__", "billing", "0")
                            .equals("OK"));
            assertEquals("OK", nodes.ask(1, "SET", "order", "paid"));
            var expected =
                    SettingsText.parse(Objects.requireNonNull(planOf(nodes).settings()));
            Objects.requireNonNull(expected.get("cache")).putAll(Map.of("write-quorum", "1", "size-max", "unlimited"));

            String check = run(older, "murmur-prepare-rollback", nodes);
            run(older, "murmur-apply-rollback", nodes);

            for (String part : List.of(
                    "default keeps changes=24h",
                    "default keeps when-full=refuse",
                    "sessions keeps write-quorum=4",
                    "sessions keeps durability=fsync",
                    "keeps its 4 replicas",
                    "Warning: the namespace cache will lower its write-quorum from 3 to 1")) {
                assertTrue(check.contains(part), check);
            }
            PlanDocument after = planOf(nodes);
            assertEquals(4, after.replicas());
            assertEquals(expected, SettingsText.parse(Objects.requireNonNull(after.settings())));
            String entries = nodes.ask(2, "XREADGROUP", "GROUP", "billing", "worker", "STREAMS", "__changes__", ">");
            assertTrue(entries.contains("paid"), entries);
        }
    }
}
