package io.murmur.backup.load;

import io.murmur.machine.Key;
import io.murmur.node.OperatedNodes;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.RedisLogin;
import java.nio.file.Path;
import java.time.Duration;

/// The settings of a single node for tests that load keys, and the tools' view of that node.
public final class Targets {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String SETTINGS = """
        murmur {
          redis.value-bytes-max = 1 MiB
          access.users.limited { password = secret, rules = "+@all allkeys", connections-max = 3 }
          namespaces {
            default.protocol = raft
            spread { protocol = raft, together = off }
            paxos.protocol = paxos
            active.protocol = active
          }
        }
        """;

    private Targets() {}

    public static OperatedNodes start(Path folder) throws Exception {
        return start(folder, "");
    }

    /// Starts the node with more settings, in HOCON.
    public static OperatedNodes start(Path folder, String more) throws Exception {
        return new OperatedNodes(folder, SETTINGS).form(1, more);
    }

    /// Returns the cluster behind `port`, which must be a node's plain port or forward to it.
    public static TargetCluster cluster(int port) throws CommandFailed, InterruptedException {
        return TargetCluster.discoverAt(new Address("127.0.0.1", port), RedisLogin.NONE, TIMEOUT, Key.DATABASES);
    }
}
