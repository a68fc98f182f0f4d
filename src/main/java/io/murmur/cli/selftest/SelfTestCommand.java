package io.murmur.cli.selftest;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.murmur.cli.node.NodeLauncher;
import io.murmur.cli.node.RefusedStart;
import io.murmur.cli.node.RunningNode;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.local.FreePorts;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Waits;
import io.murmur.resp.Reply;
import io.murmur.storage.Directories;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.RedisConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// Fails if this system lacks a Java module, a C library or the locale that Murmur needs. It runs one node on free
/// ports and in a temporary directory, and writes one key. It does little else, because it may run under emulation.
@Command(name = "self-test", hidden = true, description = "Runs a node briefly to test the container image.")
public final class SelfTestCommand implements Callable<Integer> {

    private static final String SETTINGS = """
        murmur.cluster.partitions = 4
        murmur.formation.founder-wait = 0 s
        murmur.storage.reserve = 16 MiB
        """;

    private final NodeLauncher launcher;

    public SelfTestCommand(NodeLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() throws CommandFailed, BadSettings, RefusedStart, IOException, InterruptedException {
        String encoding = System.getProperty("sun.jnu.encoding");
        if (!"UTF-8".equals(encoding)) {
            throw new CommandFailed(
                    ExitCode.FAILURE, "Java decodes variables and file names as " + encoding + ", and not as UTF-8");
        }
        // The playground needs this class, which a node does not load.
        HttpServer.create().stop(0);
        Path directory = Files.createTempDirectory("murmur-self-test");
        try (FreePorts free = new FreePorts()) {
            return runNode(DevNode.inDirectory(directory, 1, DevNode.Ports.reserve(free, List.of())));
        } finally {
            Directories.delete(directory);
        }
    }

    private int runNode(DevNode node) throws BadSettings, RefusedStart, IOException, InterruptedException {
        List<DevNode> nodes = List.of(node);
        RunningNode running =
                launcher.start(NodeSettings.read(ConfigFactory.parseString(SETTINGS + node.settings(nodes, 1))), false);
        boolean hasStoppedCleanly;
        try (Inspector inspector = new Inspector(nodes)) {
            Waits.until(() -> inspector.isReady(0) ? tryWrite(node) : "the node is not ready");
        } finally {
            running.stop();
            hasStoppedCleanly = running.awaitEnd();
        }
        return hasStoppedCleanly ? ExitCode.OK : ExitCode.FAILURE;
    }

    /// Returns why a write has failed, or null if it has succeeded.
    private static @Nullable String tryWrite(DevNode node) {
        try (RedisConnection connection = new RedisConnection(node.ports().single())) {
            return connection.call("SET", "key", "value") instanceof Reply.Failure failure ? failure.text() : null;
        } catch (IOException failure) {
            return failure.toString();
        }
    }
}
