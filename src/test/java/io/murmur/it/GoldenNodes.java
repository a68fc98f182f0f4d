package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.murmur.config.settings.NodeSettings;
import io.murmur.load.target.MurmurFleet;
import io.murmur.node.MurmurNode;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import picocli.CommandLine;

/// The nodes of one test of golden data. They are processes of the packaged program with `-Pfull`, or if they need a
/// shifted clock. Otherwise they run in the test's JVM, where a start takes a fraction of the time.
final class GoldenNodes implements AutoCloseable {

    private final NodeRuns runs;
    private final boolean isPackaged;
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final List<MurmurNode> embedded = new ArrayList<>();
    private final List<String> stops = new CopyOnWriteArrayList<>();

    /// Prepares to start nodes.
    ///
    /// @param clock the environment variables of a shifted clock, or none
    GoldenNodes(Path folder, Map<String, String> clock) {
        Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);
        environment.putAll(clock);
        this.runs = new NodeRuns(folder, environment);
        this.isPackaged = Tier.isFull() || !clock.isEmpty();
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

    /// Runs a command of `bin/murmur`, which must succeed. Only the full tier starts a process for it.
    ///
    /// @param command the object that implements the command `name`
    static void run(String name, Object command, List<String> options) throws IOException {
        if (Tier.isFull()) {
            Tools.output(
                    Tools.MURMUR,
                    Stream.concat(Stream.of(name), options.stream()).toArray(String[]::new));
            return;
        }
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        int exitCode = new CommandLine(command).setOut(writer).setErr(writer).execute(options.toArray(String[]::new));
        assertEquals(0, exitCode, printed::toString);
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
