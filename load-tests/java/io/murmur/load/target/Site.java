package io.murmur.load.target;

import java.io.IOException;
import java.util.List;

/// The machines or networks where nodes run. It provides their addresses, and a way to run a command there.
public interface Site {

    /// Selects the port of the Redis server.
    int REDIS = 0;
    /// Selects the HTTP port for health, status and metrics.
    int HTTP = 1;
    /// Selects the port for other nodes.
    int INTERNAL = 2;

    /// Returns the number of nodes.
    int nodes();

    /// Returns a node's address for other nodes and for clients.
    String host(int node);

    /// Returns the port of one server of a node.
    ///
    /// @param server [#REDIS], [#HTTP] or [#INTERNAL]
    int port(int node, int server);

    /// Returns the prefix that makes a command run in the same environment as the node.
    List<String> inside(int node);

    /// Returns a site with nodes on free ports of the loopback address.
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
