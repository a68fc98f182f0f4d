package io.murmur.cli.node;

import io.murmur.cli.process.GracefulExit;
import io.murmur.cli.process.JvmRestart;
import io.murmur.cli.process.ParentWatch;
import io.murmur.cli.process.ProcessControl;
import io.murmur.config.BadSettings;
import io.murmur.config.MemoryPlan;
import io.murmur.config.settings.LogSettings;
import io.murmur.config.settings.NodePlace;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.peers.Network;
import io.murmur.membership.peers.NetworkCheck;
import io.murmur.protection.OpenNodeCheck;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.PortProbe;
import io.murmur.watch.CertificateWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur node`, which checks the configuration and runs one node until the process receives a signal to
/// stop.
@Command(
        name = "node",
        description = {
            "Runs one node until it receives SIGTERM or Ctrl-C.",
            "All configuration keys are documented in reference.conf. Each key can also be set by an"
                    + " environment variable, such as MURMUR_PORTS_REDIS for murmur.ports.redis."
        },
        mixinStandardHelpOptions = true)
public final class NodeCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The configuration file, in HOCON. It overrides reference.conf.")
    private Path configFile = Path.of("");

    @Option(
            names = "--accept-loss",
            description = "Start even though the data directory has lost data. The node gets a new incarnation,"
                    + " and its replicas do not count until other nodes have refilled them. Writes that only"
                    + " this node had are lost.")
    private boolean acceptLoss;

    @Option(names = "--stop-with-parent", hidden = true, description = "Stop when standard input ends.")
    private boolean stopWithParent;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final NodeLauncher launcher;
    private final Map<String, String> environment;
    private final ProcessControl process;
    private final Consumer<LogSettings> logConfigurer;

    /// Creates the command.
    ///
    /// @param environment the environment variables, which can override settings
    /// @param logConfigurer applies the log settings before anything is logged
    public NodeCommand(
            NodeLauncher launcher,
            Map<String, String> environment,
            ProcessControl process,
            Consumer<LogSettings> logConfigurer) {
        this.launcher = launcher;
        this.environment = environment;
        this.process = process;
        this.logConfigurer = logConfigurer;
    }

    @Override
    public Integer call() throws Exception {
        NodeSettings settings = NodeSettings.load(configFile, environment);
        applyMemoryPlan(settings.resources().memory());
        logConfigurer.accept(settings.log());
        NetworkCheck.validate(settings, Network.SYSTEM);
        requireCertificates(settings);
        OpenNodeCheck.check(settings, Network.SYSTEM).forEach(LOG::warn);
        requireFreePorts(settings.place());
        if (stopWithParent) {
            ParentWatch.start(process);
        }
        CompletableFuture<RunningNode> startedNode = new CompletableFuture<>();
        return new GracefulExit(process)
                .run(
                        () -> run(settings, startedNode),
                        // A signal can arrive during startup. The node is then stopped as soon as it has started.
                        () -> startedNode.thenAccept(RunningNode::stop).join(),
                        settings.shutdown().limitMillis());
    }

    /// Replaces this JVM if it does not have the heap that follows `murmur.node.memory`. The new JVM runs this command
    /// from its beginning.
    private void applyMemoryPlan(@Nullable MemoryPlan memory) throws BadSettings, CommandFailed {
        if (memory == null || !JvmRestart.isNeededFor(memory.jvmOptions())) {
            return;
        }
        if (!Files.isRegularFile(configFile) && !configFile.equals(Path.of("/dev/null"))) {
            throw new BadSettings(List.of("with " + MemoryPlan.KEY + ", the node reads its configuration twice, but "
                    + configFile + " is a pipe or a device. Save the configuration in a file"));
        }
        try {
            JvmRestart.restart(
                    memory.jvmOptions(),
                    spec.root().commandLine().getParseResult().originalArgs());
        } catch (IOException failure) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the JVM cannot be restarted with the heap that follows " + MemoryPlan.KEY + ": "
                            + failure.getMessage());
        }
    }

    /// Fails if the certificates are unusable.
    ///
    /// For a node that already has data, this is reported as an ordinary failure and not as a bad configuration.
    /// The service manager then keeps restarting the node, so the node comes back as soon as the certificates have
    /// been renewed.
    private static void requireCertificates(NodeSettings settings) throws BadSettings, CommandFailed {
        boolean isNew = !OpenNodeCheck.hasData(settings.place().dataLocation());
        try {
            CertificateWatch.validateForStart(settings, isNew);
        } catch (BadSettings unusable) {
            if (isNew) {
                throw unusable;
            }
            throw new CommandFailed(ExitCode.FAILURE, String.join("; ", unusable.problems()));
        }
    }

    /// Checks that all ports are free before the node starts. Otherwise each server would fail with a different
    /// message, and the Redis server would fail only after the node has joined its cluster.
    private static void requireFreePorts(NodePlace place) throws CommandFailed {
        requireFree("murmur.ports.redis", place.bindHost(), place.redisPort());
        if (place.singlePort().isRequired()) {
            requireFree(
                    "murmur.ports.single", place.bindHost(), place.singlePort().number());
        }
        requireFree("murmur.ports.sentinel", place.bindHost(), place.sentinelPort());
        requireFree("murmur.ports.http", place.bindHost(), place.httpPort());
        requireFree("murmur.ports.internal", place.bindHost(), place.internalListenPort());
        requireFree("murmur.ports.links", place.bindHost(), place.linkListenPort());
    }

    private static void requireFree(String settingKey, String host, int port) throws CommandFailed {
        String bindError = PortProbe.bindError(host, port);
        if (bindError != null) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    settingKey + " is " + port + ", but this node cannot listen there on " + host
                            + " (murmur.node.bind): " + bindError
                            + ". Stop the process that uses the port, or choose another one.");
        }
    }

    private int run(NodeSettings settings, CompletableFuture<RunningNode> startedNode)
            throws CommandFailed, IOException, InterruptedException {
        try {
            RunningNode node = launcher.start(settings, acceptLoss);
            startedNode.complete(node);
            return node.awaitEnd() ? ExitCode.OK : ExitCode.FAILURE;
        } catch (RefusedStart refused) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(refused.getMessage()));
        }
    }
}
