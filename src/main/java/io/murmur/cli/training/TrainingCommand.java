package io.murmur.cli.training;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.murmur.cli.node.NodeLauncher;
import io.murmur.cli.node.RefusedStart;
import io.murmur.cli.node.RunningNode;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.lab.local.FreePorts;
import io.murmur.storage.Directories;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/// Runs a cluster of two nodes briefly, on free ports and in a temporary directory, as an ahead-of-time (AOT) training
/// run. The start script records the classes that the JVM loads and the profiles that it collects. Later starts use
/// this recording to start faster (JEP 483, 514 and 515). With one node, it would lack replication and membership,
/// which a restarted node needs at once.
@Command(name = "rehearse", hidden = true, description = "Runs two nodes briefly to train the JVM's AOT cache.")
public final class TrainingCommand implements Callable<Integer> {

    private record Ports(String node, int redis, int http, int internal) {}

    private final NodeLauncher launcher;

    public TrainingCommand(NodeLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() throws BadSettings, RefusedStart, IOException, InterruptedException {
        Path directory = Files.createTempDirectory("murmur-rehearsal");
        List<RunningNode> running = new ArrayList<>();
        try (var free = new FreePorts()) {
            List<Ports> nodes = List.of(reserve("first", free), reserve("second", free));
            for (Ports node : nodes) {
                running.add(launcher.start(settings(directory, node, nodes), false));
            }
            TrainingWorkload.run(
                    nodes.stream().map(Ports::redis).toList(), nodes.getFirst().http());
        } finally {
            for (RunningNode node : running.reversed()) {
                node.stop();
                node.awaitEnd();
            }
            Directories.delete(directory);
        }
        return ExitCode.OK;
    }

    private static Ports reserve(String node, FreePorts free) throws IOException {
        return new Ports(node, free.reserveNext(List.of()), free.reserveNext(List.of()), free.reserveNext(List.of()));
    }

    private static NodeSettings settings(Path directory, Ports own, List<Ports> nodes) throws BadSettings {
        return NodeSettings.read(ConfigFactory.parseString("""
            murmur {
              node { name = %s, host = "127.0.0.1", data = %s }
              ports { redis = %d, single = 0, http = %d, internal = %d }
              cluster { nodes = [%s], replicas = 2, partitions = 4 }
              formation.founder-wait = 0 s
              storage.reserve = 16 MiB
              namespaces.passive { protocol = passive }
              namespaces.raft { protocol = raft }
              namespaces.paxos { protocol = paxos }
              access.users.trainee { password = "for the JVM to see how it is checked", rules = "+@all" }
            }
            """.formatted(
                        own.node(),
                        ConfigUtil.quoteString(directory.resolve(own.node()).toString()),
                        own.redis(),
                        own.http(),
                        own.internal(),
                        nodes.stream()
                                .map(node -> ConfigUtil.quoteString(node.node() + "=127.0.0.1:" + node.internal()))
                                .collect(Collectors.joining(", ")))));
    }
}
