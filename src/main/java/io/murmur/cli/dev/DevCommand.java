package io.murmur.cli.dev;

import io.murmur.cli.command.CommandContext;
import io.murmur.cli.process.GracefulExit;
import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.Network;
import io.murmur.lab.RoundTripFile;
import io.murmur.lab.dev.DevDirectory;
import io.murmur.lab.dev.PortCheck;
import io.murmur.lab.dev.SiteZones;
import io.murmur.lab.dev.StatusDisplay;
import io.murmur.lab.dev.Supervisor;
import io.murmur.lab.dev.TwoRegions;
import io.murmur.lab.local.ChildNode;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.JavaCommand;
import io.murmur.lab.local.LocalCluster;
import io.murmur.lab.playground.PlaygroundServer;
import io.murmur.storage.Directories;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeHttp;
import io.murmur.tool.PortProbe;
import io.murmur.transport.tls.Certificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// Implements `murmur dev`, which runs a cluster on this machine or restarts one of its nodes.
///
/// By default, it also serves the *playground*: a part of the dashboard in which the user can experiment with
/// failures of the cluster.
@Command(
        name = "dev",
        description = {
            "Runs a cluster of three nodes on this machine, each in its own process. Ctrl-C stops them.",
            "The data is kept for the next start. To restart a node that was killed, run"
                    + " 'bin/murmur dev --node 2' in another terminal."
        },
        mixinStandardHelpOptions = true)
public final class DevCommand implements Callable<Integer> {

    private static final int DEFAULT_NODE_COUNT = 3;
    private static final int DEFAULT_BASE_PORT = 7000;
    private static final int BASE_PORT_MAX = 65_000;
    private static final long STOP_TIMEOUT_MILLIS = 15_000;
    private static final Callable<String> NO_SET_UP = () -> "";

    /// The location of the data. At most one of the options may be given.
    static final class DataOptions {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                description = "The directory for configurations, data and logs. Default: ./murmur-data.")
        private @Nullable Path data;

        @Option(names = "--temporary", description = "Use a new directory, and delete it on exit.")
        private boolean temporary;
    }

    @ArgGroup(exclusive = true)
    private @Nullable DataOptions dataOptions;

    @Option(names = "--node", paramLabel = "N", description = "Restart only node N of an existing cluster.")
    private @Nullable Integer restartNumber;

    @Option(
            names = "--nodes",
            paramLabel = "COUNT",
            description = "The number of nodes, 1 to " + DevDirectory.NODES_MAX
                    + ". Default: the size of the existing cluster, or " + DEFAULT_NODE_COUNT + " for a new one.")
    private @Nullable Integer requestedNodeCount;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description =
                    "Node N listens at PORT + 300 + N for Redis clients, PORT + N for Redis Cluster clients, PORT +"
                        + " 100 + N for HTTP and PORT + 200 + N for the other nodes. Its sentinel port is PORT + 320 +"
                        + " N. The dashboard is at PORT + 100. Default: " + DEFAULT_BASE_PORT + ".")
    private int basePort = DEFAULT_BASE_PORT;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Additional settings for all nodes. If they configure any namespace, the default namespace"
                    + " uses the protocol active unless they set another, as on a real node. Otherwise a new"
                    + " cluster uses raft.")
    private @Nullable Path sharedConfig;

    @Option(
            names = "--no-playground",
            description = "Connect the nodes directly, which is faster. The playground needs a proxy between them.")
    private boolean isWithoutPlayground;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Delay the links as in this network of 'murmur lab', with one node per site: "
                    + Network.PROFILES + ". Later starts keep the network.")
    private @Nullable String profile;

    @Option(
            names = "--round-trips",
            paramLabel = "FILE",
            description = "Like --profile, with your own 3 to 5 sites. Each line has two sites and their round-trip"
                    + " time in ms, such as: Paris, Berlin, 18")
    private @Nullable Path roundTripFile;

    @Option(
            names = "--isolate",
            paramLabel = "N",
            description = "Cut node N of the running cluster off from the other nodes. Clients still reach it.")
    private @Nullable Integer isolatedNumber;

    @Option(names = "--heal", description = "End all faults of the running cluster, and wait until its replicas agree.")
    private boolean isHealing;

    @Mixin
    private final RegionOptions regions = new RegionOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final CommandContext context;

    public DevCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (basePort < 1 || basePort > BASE_PORT_MAX) {
            throw usageError("--base-port is " + basePort + "; it must be from 1 to " + BASE_PORT_MAX);
        }
        if (isolatedNumber != null || isHealing || regions.cuts) {
            return changeFaults();
        } else if (profile != null && roundTripFile != null) {
            throw usageError("give only one of --profile and --round-trips");
        } else if (isNetworkGiven() && (restartNumber != null || isWithoutPlayground)) {
            throw usageError("--profile and --round-trips need the proxy between the nodes, so they do not work with"
                    + " --node or --no-playground");
        }
        if (dataOptions != null && dataOptions.temporary) {
            return runTemporary();
        }
        DevDirectory directory = dataOptions == null || dataOptions.data == null
                ? regions.defaultDirectory(Path.of(""), spec.commandLine().getOut())
                : new DevDirectory(dataOptions.data);
        return restartNumber == null ? runAll(directory) : restartNode(directory, restartNumber);
    }

    private int changeFaults() throws CommandFailed, IOException, InterruptedException {
        ParseResult given = spec.commandLine().getParseResult();
        if (given.matchedOptions().size() > (given.hasMatchedOption("--base-port") ? 2 : 1)) {
            throw usageError("give only one of --isolate, --cut and --heal, and no other option but --base-port");
        } else if (isolatedNumber != null && (isolatedNumber < 1 || isolatedNumber > DevFaults.NODES)) {
            throw usageError("--isolate is " + isolatedNumber + "; it must be from 1 to " + DevFaults.NODES);
        }
        DevFaults faults = new DevFaults(basePort);
        spec.commandLine()
                .getOut()
                .println(
                        regions.cuts
                                ? faults.cut()
                                : isolatedNumber == null ? faults.heal() : faults.isolate(isolatedNumber - 1));
        return ExitCode.OK;
    }

    private boolean isNetworkGiven() {
        return profile != null || roundTripFile != null;
    }

    /// Returns the network of the options, or else that of an earlier start, or null if there is neither.
    private @Nullable Network chooseNetwork(DevDirectory directory) throws IOException, CommandFailed {
        if (profile != null) {
            return Network.requireProfile(profile);
        }
        return roundTripFile != null ? RoundTripFile.read(roundTripFile) : directory.network();
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private int runTemporary() throws Exception {
        if (restartNumber != null) {
            throw usageError("--node starts a node of an existing cluster, and --temporary creates a new cluster;"
                    + " give only one of them");
        }
        Path root = Files.createTempDirectory("murmur-");
        try {
            return runAll(new DevDirectory(root));
        } finally {
            // Delete the directory here too, in case the failure came before any node was started.
            Directories.delete(root);
        }
    }

    private int runAll(DevDirectory directory) throws Exception {
        if (sharedConfig != null) {
            ConfigurationFile.requireSettings(sharedConfig);
        }
        boolean hasRegions = regions.applyTo(directory);
        if (hasRegions && isNetworkGiven()) {
            throw usageError("two regions take --round-trip, and neither --profile nor --round-trips");
        }
        Network network = hasRegions ? null : chooseNetwork(directory);
        List<DevNode> nodes = IntStream.rangeClosed(
                        1,
                        hasRegions
                                ? regions.nodeCount(directory, requestedNodeCount)
                                : chooseNodeCount(directory, network))
                .mapToObj(nodeNumber -> directory.node(nodeNumber, DevNode.Ports.fromBase(basePort, nodeNumber)))
                .toList();
        PortCheck.requireFree(
                nodes,
                "Stop the process that listens there (another 'bin/murmur dev'?), or choose other"
                        + " ports, for example --base-port 8000.");
        boolean isNew = directory.nodeCount() == 0;
        if (hasRegions) {
            directory.useTwoRegions();
        }
        directory.writeConfigs(nodes, sharedConfig, context.environment(), directory.hasPlayground());
        for (DevNode node : nodes) {
            loadSettings(node);
        }
        if (hasRegions) {
            return startRegions(directory, nodes);
        }
        String noProxyReason = findReasonAgainstProxy(nodes);
        if (noProxyReason != null && isNetworkGiven()) {
            throw new CommandFailed(ExitCode.USAGE, "the links cannot be delayed: " + noProxyReason);
        } else if (network != null && isNetworkGiven()) {
            directory.saveNetwork(network);
        }
        if (isNew && noProxyReason == null && nodes.size() == DEFAULT_NODE_COUNT) {
            // Write the configurations again, with the playground. Only the complete settings could show that it is
            // usable.
            directory.writeConfigs(nodes, sharedConfig, context.environment(), true);
        }
        return noProxyReason == null
                ? startAll(directory, nodes, network)
                : startWithoutProxy(directory, nodes, network != null, noProxyReason);
    }

    private int startRegions(DevDirectory directory, List<DevNode> nodes) throws Exception {
        NodeSettings settings = loadSettings(nodes.getFirst());
        if (settings.tls().isOn() || !settings.access().isOpen()) {
            throw new CommandFailed(ExitCode.USAGE, "--two-regions works only without TLS and without a password");
        }
        try (TwoRegions linked = regions.open(nodes, basePort);
                var _ = new RegionControl(
                        linked, DevNode.Ports.fromBase(basePort, 0).http())) {
            return supervise(
                    directory,
                    clusterOf(nodes, false),
                    regions.describe(nodes, directory, basePort == DEFAULT_BASE_PORT ? "" : " --base-port " + basePort),
                    () -> {
                        linked.link();
                        return "";
                    });
        }
    }

    private int startWithoutProxy(DevDirectory directory, List<DevNode> nodes, boolean hasNetwork, String reason)
            throws Exception {
        String dashboard =
                dashboardOf(nodes.getFirst()) + " (no playground" + (hasNetwork ? " or delays: " : ": ") + reason + ")";
        String readyMessage = allReady(nodes) + connectionHints(nodes, directory, dashboard);
        return supervise(directory, clusterOf(nodes, false), readyMessage, NO_SET_UP);
    }

    private int startAll(DevDirectory directory, List<DevNode> nodes, @Nullable Network network) throws Exception {
        boolean hasPlayground = nodes.size() == DEFAULT_NODE_COUNT;
        LocalCluster cluster = clusterOf(nodes, hasPlayground || network != null);
        String readyMessage = allReady(nodes);
        Callable<String> setUp = NO_SET_UP;
        if (network != null) {
            network.applyTo(cluster.proxy());
            readyMessage += networkHints(nodes, network);
            setUp = new SiteZones(nodes, network, isNetworkGiven())::assign;
        }
        if (!hasPlayground) {
            String dashboard =
                    dashboardOf(nodes.getFirst()) + " (no playground: it needs " + DEFAULT_NODE_COUNT + " nodes)";
            return supervise(directory, cluster, readyMessage + connectionHints(nodes, directory, dashboard), setUp);
        }
        // No node has the number 0, so its HTTP port serves the dashboard. If that port is taken, port 0 picks a free
        // one.
        int port = DevNode.Ports.fromBase(basePort, 0).http();
        try (PlaygroundServer server =
                new PlaygroundServer(cluster, network, PortProbe.bindError(DevNode.HOST, port) == null ? port : 0)) {
            String dashboard = server.url() + " (with the playground)";
            return supervise(directory, cluster, readyMessage + connectionHints(nodes, directory, dashboard), setUp);
        }
    }

    private static String allReady(List<DevNode> nodes) {
        return "All " + nodes.size() + " nodes are ready.\n";
    }

    private static String networkHints(List<DevNode> nodes, Network network) {
        String sites = nodes.stream()
                .map(node -> node.name() + " in " + network.locations().get(node.number() - 1))
                .collect(Collectors.joining(", "));
        return "  sites     " + sites + "\n  links     " + network.describeRoundTrips() + "\n";
    }

    /// Returns the reason why the nodes cannot be connected through the proxy, or null if they can.
    private @Nullable String findReasonAgainstProxy(List<DevNode> nodes) throws BadSettings {
        NodeSettings settings = loadSettings(nodes.getFirst());
        if (isWithoutPlayground) {
            return "--no-playground";
        } else if (settings.tls().isOn() || !settings.access().isOpen()) {
            return "it works only without TLS and without a password";
        }
        return null;
    }

    private int chooseNodeCount(DevDirectory directory, @Nullable Network network) throws CommandFailed {
        int nodeCount = requestedOrExistingCount(directory, network == null ? DEFAULT_NODE_COUNT : network.size());
        if (network != null && network.size() != nodeCount) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the network " + network.name() + " has " + network.size() + " sites, but the cluster has "
                            + nodeCount + " nodes. Leave out --nodes, or choose another directory with --data.");
        }
        return nodeCount;
    }

    private int requestedOrExistingCount(DevDirectory directory, int defaultCount) throws CommandFailed {
        int existingCount = directory.nodeCount();
        int nodeCount =
                requestedNodeCount != null ? requestedNodeCount : existingCount == 0 ? defaultCount : existingCount;
        if (nodeCount < 1 || nodeCount > DevDirectory.NODES_MAX) {
            throw usageError("--nodes is " + nodeCount + "; it must be from 1 to " + DevDirectory.NODES_MAX);
        }
        if (existingCount != 0 && nodeCount != existingCount) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--nodes is " + nodeCount + ", but " + directory.root() + " has a cluster of " + existingCount
                            + " nodes. Leave out" + " --nodes, or choose another directory with --data.");
        }
        return nodeCount;
    }

    private int restartNode(DevDirectory directory, int again) throws Exception {
        if (again < 1 || again > directory.nodeCount()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--node is " + again + ", but " + directory.root() + " has "
                            + (directory.nodeCount() == 0
                                    ? "no cluster yet; start one with 'bin/murmur dev'"
                                    : "the nodes 1 to " + directory.nodeCount()));
        }
        // The ports passed here do not matter. The node's real ports come from its configuration file.
        NodeSettings settings = loadSettings(directory.node(again, DevNode.Ports.fromBase(basePort, again)));
        var plainPort = settings.redis().single();
        DevNode.Ports ports = new DevNode.Ports(
                settings.redis().port(),
                plainPort.isRequired() ? plainPort.number() : 0,
                settings.place().sentinelPort(),
                settings.http().port(),
                settings.place().internalPort());
        DevNode node = directory.node(again, ports);
        PortCheck.requireFree(List.of(node), "Is " + node.name() + " running already?");
        String networkHint = directory.network() == null
                ? ""
                : "  links     not fully delayed; for that, start the node in the playground or restart all nodes\n";
        String readyMessage = node.name() + " is ready.\n" + networkHint
                + connectionHints(List.of(node), directory, dashboardOf(node));
        return supervise(directory, clusterOf(List.of(node), false), readyMessage, NO_SET_UP);
    }

    /// Loads the configuration as the node will, so that problems are reported once here and not by every node.
    private NodeSettings loadSettings(DevNode node) throws BadSettings {
        return NodeSettings.load(node.config(), nodeEnvironment());
    }

    private Map<String, String> nodeEnvironment() {
        Map<String, String> environment = new TreeMap<>(context.environment());
        ChildNode.removePerNodeVariables(environment);
        return environment;
    }

    private String connectionHints(List<DevNode> nodes, DevDirectory directory, String dashboard) throws IOException {
        DevNode.Ports firstPorts = nodes.getFirst().ports();
        String plainPortHint = firstPorts.single() == 0
                ? ""
                : "  connect   redis-cli -p %d, or any Redis client: %s%n"
                        .formatted(firstPorts.single(), addresses(nodes, DevNode.Ports::single));
        String sentinelHint = firstPorts.sentinel() == 0
                ? ""
                : "  sentinel  any Sentinel client: %s%n".formatted(addresses(nodes, DevNode.Ports::sentinel));
        return plainPortHint
                + sentinelHint
                + """
                  cluster   redis-cli -c -p %d, or any Redis Cluster client: %s
                %s  dashboard %s
                  data      %s
                  logs      %s
                  stop      Ctrl-C\
                """.formatted(
                        firstPorts.redis(),
                        addresses(nodes, DevNode.Ports::redis),
                        firstPorts.single() == 0 ? "" : directory.namespaces().examples(firstPorts.single()),
                        dashboard,
                        directory.root(),
                        nodes.stream().map(node -> node.log().toString()).collect(Collectors.joining(", ")));
    }

    private String dashboardOf(DevNode node) throws IOException, BadSettings {
        return httpOf(node)
                .uriOf(new Address(DevNode.HOST, node.ports().http()), "/")
                .toString();
    }

    private NodeHttp httpOf(DevNode node) throws IOException, BadSettings {
        return NodeHttp.anonymous(
                Certificates.readForLocalClient(loadSettings(node).tls()));
    }

    private static String addresses(List<DevNode> nodes, ToIntFunction<DevNode.Ports> port) {
        return nodes.stream()
                .map(node -> DevNode.HOST + ":" + port.applyAsInt(node.ports()))
                .collect(Collectors.joining(", "));
    }

    private int supervise(DevDirectory directory, LocalCluster cluster, String readyMessage, Callable<String> setUp)
            throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        StatusDisplay display = new StatusDisplay(out, context.isTerminal());
        NodeHttp http = httpOf(cluster.nodes().getFirst());
        Supervisor supervisor =
                new Supervisor(display, new Supervisor.Messages(readyMessage, again(directory)), cluster, http, setUp);
        GracefulExit exit = new GracefulExit(context.process());
        return exit.run(
                () -> {
                    try (cluster) {
                        cluster.startAll();
                        return supervisor.run();
                    } finally {
                        // Delete the directory here, because the process may exit as soon as this task returns.
                        deleteIfTemporary(directory);
                    }
                },
                supervisor::stop,
                STOP_TIMEOUT_MILLIS);
    }

    private void deleteIfTemporary(DevDirectory directory) throws IOException {
        if (dataOptions != null && dataOptions.temporary) {
            Directories.delete(directory.root());
        }
    }

    private LocalCluster clusterOf(List<DevNode> nodes, boolean isProxied) throws IOException {
        return new LocalCluster(nodes, JavaCommand.build(context.mainClass()), nodeEnvironment(), isProxied);
    }

    /// Returns a function from a node's number to the command that restarts that node.
    private IntFunction<String> again(DevDirectory directory) {
        String data = dataOptions == null && !directory.hasTwoRegions() ? "" : " --data " + directory.root();
        return again -> "bin/murmur dev --node " + again + data;
    }
}
