package io.murmur.load.drill;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

/// A view of the nodes as an application's clients see them. Each client first connects to its own node.
///
/// @param firstNodes the node that each client connects to first. The node numbers of this [Fleet] are indexes into
///     this list
/// @param failsOver whether a client that cannot connect to its node fails over to the other nodes
public record Clients(MurmurFleet nodes, List<Integer> firstNodes, List<String> login, boolean failsOver)
        implements Fleet {

    @Override
    public Caller caller(int node, int timeoutMillis) {
        List<InetSocketAddress> addresses = IntStream.range(0, failsOver ? size() : 1)
                .mapToObj(next -> address((node + next) % size()))
                .toList();
        return new Caller(addresses, login, timeoutMillis);
    }

    @Override
    public int size() {
        return firstNodes.size();
    }

    @Override
    public InetSocketAddress address(int node) {
        return nodes.address(firstNodes.get(node));
    }

    @Override
    public void start(int node) throws IOException {
        nodes.start(firstNodes.get(node));
    }

    @Override
    public void kill(int node) {
        nodes.kill(firstNodes.get(node));
    }

    @Override
    public String logTail(int node) throws IOException {
        return nodes.logTail(firstNodes.get(node));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
