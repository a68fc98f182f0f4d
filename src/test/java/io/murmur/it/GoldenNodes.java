package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.Main;
import io.murmur.cli.node.InProcessLauncher;
import io.murmur.config.settings.NodeSettings;
import io.murmur.load.target.MurmurFleet;
import io.murmur.node.MurmurNode;
import io.murmur.testing.InstalledTool;
import io.murmur.testing.InstalledTool.Result;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import picocli.CommandLine;

/// The nodes of one test of golden data. They are processes of the packaged program with `-Pfull`, or if they need a
/// shifted clock. Otherwise they run in the test's JVM, where a start takes a fraction of the time.
final class GoldenNodes implements AutoCloseable {

    static final Path GOLDEN = Path.of("src/test/resources/golden/volume");

    /// Several clusters start at once on few cores, so a node may pause for seconds. No node fails in these tests.
    static final String PATIENT = "murmur { redis.command-timeout = 50 s, membership.unreachable-after = 20 s }\n";

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);
    private final NodeRuns runs;
    private final boolean isPackaged;
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final List<MurmurNode> embedded = new ArrayList<>();
    private final List<String> stops = new CopyOnWriteArrayList<>();

    /// Prepares to start nodes.
    ///
    /// @param variables further environment variables, such as those of a shifted clock
    GoldenNodes(Path folder, Map<String, String> variables) {
        environment.putAll(variables);
        this.runs = new NodeRuns(folder, environment);
        this.isPackaged = Tier.isFull() || !variables.isEmpty();
    }

    void start(String name, String configuration) throws Exception {
        if (isPackaged) {
            processes.put(name, runs.start(name, runs.configure(name, configuration)));
        } else {
            String quickStop = "\npekko.remote.artery.advanced.shutdown-flush-timeout = 50 ms"
                    + "\nmurmur.shutdown.pekko-leave = 0 s";
            embedded.add(MurmurNode.start(
                    NodeSettings.read(ConfigFactory.parseString(configuration + quickStop)), false, stops::add));
        }
    }

    void awaitReady(String name, SingleNode node, Duration timeout) {
        await(() -> isPackaged ? runs.log(name) : node.health() + stops, timeout, node::isReady);
    }

    /// Runs a command of `bin/murmur`, which must succeed, and returns its output. Only the full tier starts a process
    /// for it, which has the clock of the nodes.
    String run(String... arguments) throws IOException {
        Result result = Tier.isFull() ? runProcess(arguments) : runHere(arguments);
        assertEquals(0, result.exitCode(), () -> List.of(arguments) + ": " + result.output());
        return result.output();
    }

    private Result runProcess(String... arguments) throws IOException {
        return new InstalledTool(Tools.MURMUR)
                .execute(
                        List.of(arguments),
                        COMMAND_TIMEOUT,
                        builder ->
                                builder.redirectErrorStream(true).environment().putAll(environment));
    }

    private static Result runHere(String... arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        CommandLine program = new Main(new InProcessLauncher(), Map.of()).commandLine(Main.class);
        return new Result(program.setOut(writer).setErr(writer).execute(arguments), printed.toString(), "");
    }

    /// Unpacks an archive of golden data, and returns `directory`.
    static Path unpack(String name, Path directory) throws IOException {
        return unpack(name, "", directory);
    }

    /// Unpacks only the files whose paths begin with `prefix`.
    static Path unpack(String name, String prefix, Path directory) throws IOException {
        try (ZipFile zip = new ZipFile(GOLDEN.resolve(name + ".zip").toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(any -> any.getName().startsWith(prefix)).toList()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(target.resolveSibling("."));
                    Files.copy(zip.getInputStream(entry), target);
                }
            }
        }
        return directory;
    }

    /// Returns the log of each process. A node in this JVM has no log of its own.
    List<String> logs() {
        return processes.keySet().stream().map(runs::log).toList();
    }

    void assertProcessesStopCleanly() throws Exception {
        for (Map.Entry<String, Process> process : processes.entrySet()) {
            runs.assertStopsCleanly(process.getValue(), process.getKey());
        }
    }

    @Override
    public void close() throws IOException {
        runs.close();
        List<String> unexpected = List.copyOf(stops);
        for (MurmurNode node : embedded) {
            node.close();
        }
        assertEquals(List.of(), unexpected, "nodes have asked their process to exit");
    }
}
