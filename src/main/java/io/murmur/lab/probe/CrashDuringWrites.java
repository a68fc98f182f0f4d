package io.murmur.lab.probe;

import io.murmur.lab.local.LocalCluster;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Kills a node at the worst moment: after it has sent writes to other nodes, and before it has received their
/// replies.
public final class CrashDuringWrites {

    private static final int PINGS = 30;

    private CrashDuringWrites() {}

    /// Writes each item through the node, and kills the node. Returns the recorded writes.
    ///
    /// @param values supplies a new value for each write
    /// @param sendMillis the least time that the node gets to send its messages before it is killed
    public static List<Recorded> run(
            LocalCluster cluster, int node, List<Item> items, Supplier<String> values, long sendMillis)
            throws IOException, InterruptedException {
        // One connection for each write, and one more for the pings.
        List<Client> clients = Stream.generate(
                        () -> new Client(node, cluster.nodes().get(node), 0))
                .limit(items.size() + 1L)
                .toList();
        try {
            for (Client client : clients) {
                client.ping();
            }
            cluster.proxy().whileDroppingInbound(node, () -> {
                for (int i = 0; i < items.size(); i++) {
                    clients.get(i).send(items.get(i), values.get(), false);
                }
                // One thread of the node serves all connections. It has run at least once for each reply to PING, so
                // a busy machine cannot use up the node's time.
                for (int ping = 0; ping < PINGS; ping++) {
                    clients.getLast().ping();
                    Pause.millis(Math.ceilDiv(sendMillis, PINGS));
                }
                cluster.kill(node);
            });
            return clients.subList(0, items.size()).stream()
                    .map(Client::receive)
                    .toList();
        } finally {
            clients.forEach(Client::close);
        }
    }
}
