package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cli.probe.ProbeCommand;
import io.murmur.load.target.Ports;
import io.murmur.node.settings.NodeSettings;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;

/// Changes a cluster of nodes in this process with `murmur plan`, as an operator would.
@Execution(ExecutionMode.CONCURRENT)
final class MembershipPathTest {

    private static final int FOUNDERS = 3;
    private static final int KEYS = 40;

    private final List<MurmurNode> nodes = new ArrayList<>();
    private final List<String> stops = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    private List<Integer> ports = List.of();

    @AfterEach
    void stopAll() throws IOException {
        for (MurmurNode node : nodes) {
            node.close();
        }
    }

    /// Starts the next node.
    ///
    /// @param known the number of nodes that its configuration lists, counted from the first node
    private void start(int known) throws Exception {
        int node = nodes.size();
        String addresses = IntStream.range(0, known)
                .mapToObj(each -> "\"n" + each + "=127.0.0.1:" + ports.get(each) + "\"")
                .collect(Collectors.joining(","));
        String configuration = """
            murmur {
              node { name = n%d, host = "127.0.0.1", data = "%s" }
              ports { redis = 0, single = 0, http = 0, internal = %d }
              cluster { nodes = [%s], partitions = 4, join-token = hello }
            }
            """.formatted(node, folder.resolve("n" + node), ports.get(node), addresses);
        Files.writeString(folder.resolve("n" + node + ".conf"), configuration);
        nodes.add(MurmurNode.start(NodeSettings.read(ConfigFactory.parseString(configuration)), false, stops::add));
    }

    private void awaitAllInTouch() throws Exception {
        await(
                "all nodes serve",
                () -> nodes.stream()
                        .map(MurmurNode::view)
                        .allMatch(view -> view.readiness().isReady()
                                && view.members().size() == nodes.size()
                                && view.members().stream().allMatch(member -> member.reachable() && member.answers())));
    }

    /// Runs `murmur plan` against the second node, and returns the output.
    private String plan(String line) {
        return run(new PlanCommand(Map.of(), false), line);
    }

    private String run(Object command, String line) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        new CommandLine(command)
                .setOut(writer)
                .setErr(writer)
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(("--address 127.0.0.1:" + nodes.get(1).httpPort() + " " + line).split(" ", -1));
        return printed.toString();
    }

    private void assertSays(String part, String line) {
        String printed = plan(line);
        assertTrue(printed.contains(part), printed);
    }

    private void carryOut(String line, String change) {
        assertSays("Draft: " + change, line);
        assertSays("The last plan is done: " + change + ".", "commit");
    }

    private void write(String prefix) throws IOException {
        try (RawClient client = new RawClient(nodes.get(1).view().singlePort())) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals("OK", client.ask("SET", prefix + i, "v" + i));
            }
        }
    }

    /// Runs `murmur plan apply` with the file of n0 and further settings below `murmur`.
    private void assertApplySays(String part, String settings, String options) throws IOException {
        Path file = folder.resolve("wanted.conf");
        Files.writeString(file, Files.readString(folder.resolve("n0.conf")) + "murmur { " + settings + " }");
        assertSays(part, "apply " + file + " --wait 2m " + options);
    }

    /// Lets a fifth node join and leave again, as the hooks of the Helm chart would.
    private void applyFilesAndNodeLists() throws Exception {
        String led = "namespaces.led { protocol = raft, size-max = 1GiB }, databases.1.size-max = 1GiB";
        String four = "--before-rollout --nodes n0,n1,n2,n3";
        assertApplySays("the namespace led is not in the configuration", "", four);
        assertApplySays("the namespace led has keys in database 0", "namespaces.led.protocol = paxos", four);
        assertApplySays("keys that begin with \"old:\"", led + ", namespaces.old.sloppy = on", four);

        start(1);
        String five = "--nodes n0,n1,n2,n3,n4 --zone n4=west";
        assertApplySays("Started: zone n4 west, join n4", led, five);
        assertApplySays("The cluster matches the configuration.", led, five + " --check");

        assertApplySays("The rollout can begin.", led, four);
        assertSays("The last plan is done: leave n4.", "watch");
        nodes.removeLast().close();
        String probed = run(new ProbeCommand(Map.of()), "--prefix led: --wait 2m");
        assertTrue(probed.startsWith("Wrote, read and deleted a key"), probed);
    }

    @Test
    void keepsAllKeysWhileANodeJoinsANamespaceIsAddedAndANodeLeaves() throws Exception {
        ports = Ports.free(FOUNDERS + 2);
        for (int node = 0; node < FOUNDERS; node++) {
            start(FOUNDERS);
        }
        start(1);
        awaitAllInTouch();
        write("old:");
        carryOut("join", "join n3");

        assertSays("there are keys that begin with \"old:\"", "namespace old protocol=raft");
        carryOut("namespace led protocol=raft", "namespace led protocol=raft");
        write("led:");

        applyFilesAndNodeLists();

        assertSays("2 nodes would hold data", "leave n0 n2");
        carryOut("leave n0", "leave n0");
        await("it has left", () -> !nodes.getFirst().view().readiness().isReady());
        // Each quorum now needs the node that has joined.
        nodes.get(0).close();
        nodes.get(2).close();
        try (RawClient client = new RawClient(nodes.get(3).view().singlePort())) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals("\"v" + i + "\"", client.ask("GET", "old:" + i));
                assertEquals("\"v" + i + "\"", client.ask("GET", "led:" + i));
            }
        }
        assertEquals(List.of(), stops);
    }
}
