package io.murmur.load.target;

import java.io.IOException;
import java.net.InetSocketAddress;

/// Nodes that can be started and killed individually. Each node keeps its data.
public interface Fleet extends AutoCloseable {

    int size();

    /// The address of a node for clients, also while it is down.
    InetSocketAddress address(int node);

    /// A client of a node. It connects when it is needed.
    ///
    /// @param timeoutMillis for connecting, and for each answer
    default Caller caller(int node, int timeoutMillis) {
        return new Caller(address(node), timeoutMillis);
    }

    /// Starts a node that is down. It returns before the node serves.
    void start(int node) throws IOException;

    /// Kills a node at once, as with SIGKILL. Does nothing if the node is down.
    void kill(int node);

    /// The last output of a node, for the report of a failure.
    String lastWords(int node) throws IOException;

    /// Stops all nodes.
    @Override
    void close() throws IOException;
}
