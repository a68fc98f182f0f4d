package io.murmur.client;

import com.typesafe.config.ConfigFactory;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.node.MurmurNode;
import io.murmur.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/// A real node in this process, with namespaces of several kinds.
final class SingleNode implements AutoCloseable {

    private final MurmurNode node;

    SingleNode(Path folder) throws Exception {
        int port = Ports.free(1).getFirst();
        node = MurmurNode.start(
                NodeSettings.read(ConfigFactory.parseString("""
                    murmur {
                      node { name = n1, host = "127.0.0.1", data = "%s" }
                      ports { redis = 0, single = 0, http = 0, internal = %d }
                      cluster { nodes = ["n1=127.0.0.1:%d"], replicas = 1, partitions = 2 }
                      namespaces {
                        default.protocol = raft
                        spread { protocol = raft, together = off }
                        bank { protocol = raft, together = off, commit = three-phase }
                        small { protocol = raft, size-max = 64 KiB, when-full = refuse }
                        cache { protocol = raft, size-max = 1 MiB, when-full = evict }
                        paxos.protocol = paxos
                        active.protocol = active
                      }
                    }
                    """.formatted(folder.resolve("data"), port, port))), false);
        await(() -> node.view().readiness().isReady());
        // A client that connects earlier would not know the features until its next look at the topology.
        try (MurmurClient probe = connect("")) {
            await(() -> probe.call("KV.TOPOLOGY").toString().contains("sequenced-once"));
        }
    }

    /// Waits until a condition holds. The timeout of the test ends the wait.
    static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Pause.millis(20);
        }
    }

    /// Returns a URL with long timeouts, because the machine may be busy.
    String url() {
        return "murmur://127.0.0.1:" + node.view().singlePort() + "?timeout=90s&connect-timeout=60s&silence=20s";
    }

    MurmurClient connect(String options) {
        return MurmurClient.connect(url() + options);
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
