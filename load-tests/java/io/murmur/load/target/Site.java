package io.murmur.load.target;

import java.io.IOException;
import java.util.List;

/// The machines or networks where nodes run: their addresses, and how to run a command there.
public interface Site {

    /// The Redis server.
    int REDIS = 0;
    /// The HTTP server for health, status and metrics.
    int HTTP = 1;
    /// The port for other nodes.
    int INTERNAL = 2;

    /// Number of nodes.
    int nodes();

    /// The address of a node for other nodes and for clients.
    String host(int node);

    /// The port of one server of a node.
    ///
    /// @param server [#REDIS], [#HTTP] or [#INTERNAL]
    int port(int node, int server);

    /// The prefix of a command that runs it where the node runs.
    List<String> inside(int node);

    /// Nodes on free ports of the loopback address.
    static Site onLoopback(int nodes) throws IOException {
        int servers = INTERNAL + 1;
        List<Integer> ports = Ports.free(nodes * servers);
        return new Site() {
            @Override
            public int nodes() {
                return nodes;
            }

            @Override
            public String host(int node) {
                return "127.0.0.1";
            }

            @Override
            public int port(int node, int server) {
                return ports.get(node * servers + server);
            }

            @Override
            public List<String> inside(int node) {
                return List.of();
            }
        };
    }
}
