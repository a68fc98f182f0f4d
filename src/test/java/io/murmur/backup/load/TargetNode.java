package io.murmur.backup.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.load.target.Ports;
import io.murmur.machine.Key;
import io.murmur.node.MurmurNode;
import io.murmur.node.settings.NodeSettings;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Pause;
import io.murmur.tool.redis.RedisLogin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// A single-node cluster in this process, for tests that load keys. The default namespace uses `raft`. The other
/// namespaces are `spread`, `paxos` and `active`. The maximum size of a value is 1 MiB.
public final class TargetNode implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final MurmurNode node;

    public TargetNode(Path folder) throws Exception {
        this(folder, "");
    }

    /// @param settings more settings, in HOCON
    public TargetNode(Path folder, String settings) throws Exception {
        int port = Ports.free(1).getFirst();
        node = MurmurNode.start(
                NodeSettings.read(
                        ConfigFactory.parseString("""
                            murmur {
                              node { name = n1, host = "127.0.0.1", data = "%s" }
                              ports { redis = 0, single = 0, http = 0, internal = %d }
                              cluster { nodes = ["n1=127.0.0.1:%d"], replicas = 1, partitions = 4 }
                              redis.value-bytes-max = 1 MiB
                              access.users.limited { password = secret, rules = "+@all allkeys", connections-max = 3 }
                              namespaces {
                                default.protocol = raft
                                spread { protocol = raft, together = off }
                                paxos.protocol = paxos
                                active.protocol = active
                              }
                            }
                            """.formatted(folder.resolve("data"), port, port) + settings)),
                false);
        long until = System.nanoTime() + PATIENCE.toNanos();
        while (!node.view().readiness().isReady()) {
            assertTrue(System.nanoTime() - until < 0, "the node is not ready");
            Pause.millis(20);
        }
    }

    public int plainPort() {
        return node.view().singlePort();
    }

    /// Returns the value to pass to `--address`.
    public String address() {
        return "127.0.0.1:" + node.httpPort();
    }

    /// Returns the cluster, accessed through `port`, which must be [#plainPort] or forward to it.
    public TargetCluster cluster(int port) throws CommandFailed, InterruptedException {
        return TargetCluster.discoverAt(new Address("127.0.0.1", port), RedisLogin.NONE, PATIENCE, Key.DATABASES);
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
