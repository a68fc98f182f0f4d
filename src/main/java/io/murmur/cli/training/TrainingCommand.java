package io.murmur.cli.training;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.murmur.cli.node.NodeLauncher;
import io.murmur.cli.node.RefusedStart;
import io.murmur.cli.node.RunningNode;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.settings.NodeSettings;
import io.murmur.storage.Directories;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Runs a node briefly, on free ports and in a temporary directory, as an ahead-of-time (AOT) training run. The start
/// script records the classes that the JVM loads and the profiles that it collects. Later starts use this recording
/// to start faster (JEP 483, 514 and 515).
@Command(name = "rehearse", hidden = true, description = "Runs a node briefly to train the JVM's AOT cache.")
public final class TrainingCommand implements Callable<Integer> {

    private final NodeLauncher launcher;

    public TrainingCommand(NodeLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() throws BadSettings, RefusedStart, IOException, InterruptedException {
        Path directory = Files.createTempDirectory("murmur-rehearsal");
        try {
            // The ports for Redis, HTTP and the other nodes, in that order.
            List<Integer> ports = freePorts(3);
            RunningNode node = launcher.start(settings(directory, ports), false);
            try {
                TrainingWorkload.run(ports.get(0), ports.get(1));
            } finally {
                node.stop();
                node.awaitEnd();
            }
        } finally {
            Directories.delete(directory);
        }
        return ExitCode.OK;
    }

    private static NodeSettings settings(Path directory, List<Integer> ports) throws BadSettings {
        return NodeSettings.read(ConfigFactory.parseString("""
            murmur {
              node { name = rehearsal, host = "127.0.0.1", data = %s }
              ports { redis = %d, single = 0, http = %d, internal = %d }
              cluster { nodes = ["rehearsal=127.0.0.1:%d"], replicas = 1 }
              formation.founder-wait = 0 s
              namespaces.raft { protocol = raft }
              namespaces.paxos { protocol = paxos }
              access.users.trainee { password = "for the JVM to see how it is checked", rules = "+@all" }
            }
            """.formatted(
                ConfigUtil.quoteString(directory.toString()), ports.get(0), ports.get(1), ports.get(2), ports.get(2))));
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            // Keep each socket open until all are bound, so that the ports differ.
            for (int i = 0; i < count; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
