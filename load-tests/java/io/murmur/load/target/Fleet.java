package io.murmur.load.target;

import java.io.IOException;
import java.net.InetSocketAddress;

/// Nodes that can be started and killed individually. Each node keeps its data.
public interface Fleet extends AutoCloseable {

    int size();

    /// Returns a node's address for clients, even while the node is down.
    InetSocketAddress address(int node);

    /// Returns a client of a node, which connects on demand.
    ///
    /// @param timeoutMillis the timeout for connecting, and for each reply
    default Caller caller(int node, int timeoutMillis) {
        return new Caller(address(node), timeoutMillis);
    }

    /// Starts a node that is down. Does not wait for the node to serve.
    void start(int node) throws IOException;

    /// Kills a node at once, as with SIGKILL. Does nothing if the node is down.
    void kill(int node);

    /// Returns the end of a node's output, for a failure report.
    String logTail(int node) throws IOException;

    /// Stops all nodes.
    @Override
    void close() throws IOException;
}
