package io.murmur.load.target;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Starts and stops Murmur nodes at a [Site]. This is the only class that defines how a node is started, which is
/// with `bin/murmur node --config FILE`.
public final class MurmurFleet implements Fleet {

    /// The environment for nodes that run for only seconds. The second JIT compiler would cost them more time than
    /// it saves, and so would compiling all methods that the AOT training run used. The AOT cache is mapped at its
    /// preferred address, which avoids rewriting its pointers at each start.
    public static final Map<String, String> SHORT_LIVED = Map.of(
            "MURMUR_JVM_OPTS",
            "-XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:TieredStopAtLevel=1 -XX:+IgnoreUnrecognizedVMOptions"
                    + " -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining"
                    + " -XX:ArchiveRelocationMode=0");

    /// The number of replicas of a key (N).
    private static final int REPLICAS = 3;

    private final List<Path> programs;
    private final Path folder;
    private final Map<String, String> environment;
    private final String settings;
    private final Site site;
    private final List<@Nullable ServerProcess> processes = new ArrayList<>();

    /// Prepares three nodes on this machine, with the default settings of the load tests.
    public MurmurFleet(Path program, Path folder, Map<String, String> environment) throws IOException {
        this(program, folder, environment, "");
    }

    /// Prepares three nodes on this machine, with additional settings.
    public MurmurFleet(Path program, Path folder, Map<String, String> environment, String settings) throws IOException {
        this(Site.onLoopback(3), program, folder, environment, settings);
    }

    /// Writes the configuration files under `folder`. Does not start the nodes.
    ///
    /// @param program the start script
    /// @param environment the environment variables for the script, such as the heap size and JVM options
    /// @param settings the settings of every node, in addition to the defaults
    public MurmurFleet(Site site, Path program, Path folder, Map<String, String> environment, String settings)
            throws IOException {
        this.site = site;
        this.programs = new ArrayList<>(Collections.nCopies(site.nodes(), program));
        this.folder = Files.createDirectories(folder);
        this.environment = environment;
        this.settings = settings;
        for (int node = 0; node < site.nodes(); node++) {
            Files.writeString(configurationFile(node), configuration(node));
            processes.add(null);
        }
    }

    private String configuration(int node) {
        String members = listOf(IntStream.range(0, site.nodes()).boxed().toList());
        return """
            murmur {
              node { name = "%s", host = "%s", bind = "%s", data = "%s" }
              ports { redis = %d, http = %d, internal = %d }
              cluster { nodes = [%s], replicas = %d }
            }
            """.formatted(
                                name(node),
                                site.host(node),
                                site.host(node),
                                dataDirectory(node).toAbsolutePath(),
                                site.port(node, Site.REDIS),
                                site.port(node, Site.HTTP),
                                site.port(node, Site.INTERNAL),
                                members,
                                REPLICAS)
                // The networks that a load test creates are private, so no other host can reach these nodes.
                + (site.host(node).startsWith("127.") ? "" : "murmur.access.dangerously-open-to-the-network = true\n")
                + settings;
    }

    private String listOf(List<Integer> nodes) {
        return nodes.stream()
                .map(node -> "\"" + name(node) + "=" + site.host(node) + ":" + site.port(node, Site.INTERNAL) + "\"")
                .collect(Collectors.joining(", "));
    }

    /// Sets `murmur.cluster.nodes` in a node's configuration, for its next start. If the node is not in this list,
    /// it asks the listed nodes to admit it.
    public void list(int node, List<Integer> nodes) throws IOException {
        configure(node, "murmur.cluster.nodes = [" + listOf(nodes) + "]\n");
    }

    /// Returns the site where the nodes run.
    public Site site() {
        return site;
    }

    /// Returns the data directory of a node.
    public Path dataDirectory(int node) {
        return folder.resolve(name(node));
    }

    /// Returns a node's HTTP address for status and metrics, such as `127.0.0.1:7380`.
    public String httpServer(int node) {
        return site.host(node) + ":" + site.port(node, Site.HTTP);
    }

    /// Returns the id of a node's latest process, which may have exited. Returns -1 if the node was never started.
    public long pid(int node) {
        ServerProcess process = processes.get(node);
        return process == null ? -1 : process.pid();
    }

    /// Returns whether the node's process is running.
    public boolean isRunning(int node) {
        ServerProcess process = processes.get(node);
        return process != null && process.isAlive();
    }

    /// Returns the configuration file of a node.
    public Path configurationFile(int node) {
        return folder.resolve(name(node) + ".conf");
    }

    /// Returns the file with the output of all starts of a node.
    public Path logFile(int node) {
        return folder.resolve(name(node) + ".log");
    }

    /// Returns the name of a node in the cluster.
    public static String name(int node) {
        return "murmur-" + node;
    }

    @Override
    public int size() {
        return site.nodes();
    }

    @Override
    public InetSocketAddress address(int node) {
        return new InetSocketAddress(site.host(node), site.port(node, Site.REDIS));
    }

    @Override
    public void start(int node) throws IOException {
        startWith(node, List.of());
    }

    /// Adds settings to the configuration of one node, for its next start.
    public void configure(int node, String more) throws IOException {
        Files.writeString(configurationFile(node), more, StandardOpenOption.APPEND);
    }

    /// Selects another version of Murmur for a node's next start.
    ///
    /// @param program the start script of that version
    public void install(int node, Path program) {
        programs.set(node, program);
    }

    /// Stops a started node with SIGTERM, as a service manager does.
    ///
    /// @return the exit code, which is that of a killed process if the node did not exit in time
    public int stop(int node) {
        return Objects.requireNonNull(processes.get(node), "never started").stop();
    }

    /// Starts a node with additional options.
    public void startWith(int node, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(site.inside(node));
        command.addAll(List.of(
                programs.get(node).toString(),
                "node",
                "--config",
                configurationFile(node).toString()));
        command.addAll(options);
        processes.set(node, ServerProcess.start(command, environment, logFile(node)));
    }

    @Override
    public void kill(int node) {
        ServerProcess process = processes.get(node);
        if (process != null) {
            process.kill();
        }
    }

    /// Returns the processes of all started nodes, in node order.
    List<ServerProcess> processes() {
        return processes.stream()
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
    }

    @Override
    public String logTail(int node) throws IOException {
        ServerProcess process = processes.get(node);
        return process == null ? "never started" : process.logTail();
    }

    @Override
    public void close() {
        // Stop all nodes at the same time, because a node that stops alone waits for the others.
        processes().parallelStream().forEach(ServerProcess::close);
    }
}
