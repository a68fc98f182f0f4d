package io.murmur.cli.dev;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.murmur.cli.command.CommandContext;
import io.murmur.cli.process.GracefulExit;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.dev.TestCluster;
import io.murmur.lab.dev.TwoRegions;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.FreePorts;
import io.murmur.lab.local.JavaCommand;
import io.murmur.storage.Directories;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs the cluster of the test kit, whose own JVM may be too old for this program.
///
/// Each line of standard input is a request of [#execute], with nodes counted from 1. The reply is the line
/// `=ok RESULT`, or a message followed by the line `=failed`. When the input ends, which it also does if the test's JVM
/// is killed, this command kills the nodes and deletes their data.
@Command(name = "test-cluster", hidden = true, description = "Runs the nodes of the Java test kit.")
public final class TestClusterCommand implements Callable<Integer> {

    private static final long STOP_TIMEOUT_MILLIS = 15_000;

    /// The protocol is that of `dev` and the Helm chart. With few partitions, nodes start and converge faster.
    private static final String DEFAULTS = """
        murmur.namespaces.default.protocol = raft
        murmur.cluster.partitions = 16
        """;

    @Parameters(index = "0", description = "The number of nodes.")
    private int size;

    @Parameters(index = "1", description = "The file with the settings for all nodes.")
    private Path settings = Path.of("");

    @Option(names = "--round-trip", description = "Form two linked regions, this many milliseconds apart.")
    private @Nullable Long roundTripMillis;

    @Mixin
    private final TestClusterSecurity security = new TestClusterSecurity();

    private final CommandContext context;
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();

    public TestClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Runnable stop = Thread.currentThread()::interrupt;
        Thread.ofPlatform().name("murmur-requests").daemon(true).start(() -> readRequests(stop));
        return new GracefulExit(context.process()).run(this::serve, stop, STOP_TIMEOUT_MILLIS);
    }

    private void readRequests(Runnable stop) {
        try {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(requests::add);
        } finally {
            stop.run();
        }
    }

    private int serve() throws IOException, BadSettings {
        Path directory = Files.createTempDirectory(settings.toAbsolutePath().resolveSibling(""), "nodes-");
        try (FreePorts ports = new FreePorts();
                TestCluster cluster = createCluster(directory, ports)) {
            while (true) {
                System.out.println(replyTo(requests.take(), cluster));
            }
        } catch (InterruptedException stopped) {
            return ExitCode.OK;
        } finally {
            Directories.delete(directory);
        }
    }

    private TestCluster createCluster(Path directory, FreePorts free) throws IOException, BadSettings {
        List<DevNode> nodes = new ArrayList<>();
        for (int number = 1; number <= size; number++) {
            nodes.add(DevNode.inDirectory(directory, number, DevNode.Ports.reserve(free, nodes)));
        }
        configure(nodes, security.prepare(directory));
        NodeHttp http = TestClusterSecurity.httpOf(load(nodes.getFirst()));
        TwoRegions regions = roundTripMillis == null
                ? null
                : new TwoRegions(
                        nodes,
                        List.of(free.reserveNext(nodes), free.reserveNext(nodes)),
                        Duration.ofMillis(roundTripMillis),
                        http);
        return new TestCluster(nodes, JavaCommand.build(context.mainClass()), context.environment(), http, regions);
    }

    /// Writes the configuration files, and rejects the settings that the kit would override or cannot work with.
    private void configure(List<DevNode> nodes, String securitySettings) throws IOException, BadSettings {
        Config given = ConfigurationFile.parse(settings, context.environment()).config();
        for (var own : ConfigFactory.parseString(nodes.getFirst().settings(nodes, size) + securitySettings)
                .entrySet()) {
            String key = own.getKey();
            if (!given.withOnlyPath(key).equals(ConfigurationFile.reference().withOnlyPath(key))) {
                throw new BadSettings(List.of("the test kit chooses " + key + "; remove it from the settings"));
            }
        }
        // Only leaderless keys cross a link.
        String shared = DEFAULTS + (roundTripMillis == null ? "" : "murmur.namespaces.default.protocol = active\n")
                + "include required(file(" + ConfigUtil.quoteString(settings.toString()) + "))\n";
        DevNode first = nodes.getFirst();
        Files.writeString(first.config(), shared + first.settings(nodes, size));
        NodeSettings unsecured = load(first);
        if (unsecured.tls().isOn() || !unsecured.access().isOpen()) {
            throw new BadSettings(List.of("the settings must neither turn on TLS nor restrict the default user;"
                    + " call the test kit's tls() or password() instead"));
        }
        for (DevNode node : nodes) {
            List<DevNode> members =
                    roundTripMillis == null ? nodes : TwoRegions.split(nodes).get(nodes.indexOf(node) / (size / 2));
            Files.writeString(node.config(), shared + node.settings(members, members.size()) + securitySettings);
        }
    }

    private NodeSettings load(DevNode node) throws BadSettings {
        return NodeSettings.load(node.config(), context.environment());
    }

    private String replyTo(String request, TestCluster cluster) throws InterruptedException {
        try {
            return "=ok " + execute(request.split(" ", -1), cluster);
        } catch (IOException failure) {
            return failure.getMessage() + "\n=failed";
        }
    }

    private String execute(String[] words, TestCluster cluster) throws IOException, InterruptedException {
        switch (words[0]) {
            case "describe" -> {
                DevNode node = cluster.nodes().get(index(words[1]));
                DevNode.Ports ports = node.ports();
                return ports.single() + " " + ports.redis() + " " + ports.sentinel() + " " + ports.http() + " "
                        + node.log();
            }
            case "leader" -> {
                return Integer.toString(cluster.leaderOf(URLDecoder.decode(words[1], StandardCharsets.UTF_8)) + 1);
            }
            case "kill" -> cluster.kill(index(words[1]));
            case "restart" -> cluster.restart(index(words[1]));
            case "cut" -> cluster.cut(index(words[1]), index(words[2]));
            case "isolate" -> cluster.isolate(index(words[1]));
            case "cut-regions" -> cluster.cutRegions();
            case "heal" -> cluster.heal();
            case "converge" -> {
                if (!cluster.isHealed()) {
                    throw new IOException("a node is down or a link is cut. Call heal() first");
                }
                Convergence.awaitWithLogin(cluster.nodes().getFirst(), context.environment());
            }
            default -> throw new IOException("this version of Murmur does not know the request " + words[0]);
        }
        return "";
    }

    private static int index(String number) {
        return Integer.parseInt(number) - 1;
    }
}
