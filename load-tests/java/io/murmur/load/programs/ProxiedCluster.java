package io.murmur.load.programs;

import io.murmur.config.settings.NodePlace;
import io.murmur.lab.proxy.FaultProxy;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import io.murmur.server.http.status.NodeStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Three nodes that reach each other through the lab's [FaultProxy], so that a network partition needs no root. Each
/// change returns when the running nodes have noticed it.
final class ProxiedCluster implements AutoCloseable {
    static final int NODES = 3;
    private static final int LIMIT_MILLIS = 120_000;
    private static final int NONE = -1;

    private final MurmurFleet fleet;
    private final FaultProxy proxy;
    private final AdminClient admin;

    /// Prepares the nodes, but does not start them.
    ProxiedCluster(Path program, Path folder, String settings) throws IOException {
        fleet = new MurmurFleet(program, folder, MurmurFleet.SHORT_LIVED, settings);
        admin = new AdminClient(fleet, program, Ports.free(NODES), List.of(), LIMIT_MILLIS);
        List<FaultProxy.Route> routes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            List<Integer> ports = Ports.free(3);
            var behind = new NodePlace.BehindProxy(ports.get(1), ports.get(2));
            routes.add(new FaultProxy.Route(fleet.site().port(node, Site.INTERNAL), ports.getFirst(), behind));
            fleet.configure(
                    node,
                    "murmur.ports { single = %d, links = %d, behind-proxy { internal = %d, links = %d } }%n"
                            .formatted(address(node).getPort(), ports.getFirst(), behind.internal(), behind.links()));
        }
        proxy = new FaultProxy(routes);
    }

    AdminClient admin() {
        return admin;
    }

    /// Returns the address of a node's plain port.
    InetSocketAddress address(int node) {
        return Ports.loopback(admin.plainPorts().get(node));
    }

    /// Starts the nodes that are down.
    void start() throws IOException {
        for (int node = 0; node < NODES; node++) {
            if (!fleet.isRunning(node)) {
                proxy.listen(node);
                fleet.start(node);
            }
        }
        for (int node = 0; node < NODES; node++) {
            admin.awaitReady(node);
        }
        awaitViews(NONE);
    }

    void kill(int node) throws IOException {
        // Fleet.kill suspends the process for a moment first, which a crash does not.
        ProcessHandle.of(fleet.pid(node)).ifPresent(ProcessHandle::destroyForcibly);
        fleet.kill(node);
        proxy.stopListening(node);
        awaitViews(node);
    }

    void isolate(int node, boolean isCut) throws IOException {
        proxy.isolate(node, isCut);
        awaitViews(isCut ? node : NONE);
    }

    private void awaitViews(int absent) throws IOException {
        for (int node = 0; node < NODES; node++) {
            int viewer = node;
            int expected = absent == NONE ? NODES : node == absent ? 1 : NODES - 1;
            admin.await(
                    "node " + node + " reaches " + expected + " nodes",
                    () -> !fleet.isRunning(viewer) || reachableFrom(viewer) == expected);
        }
    }

    private long reachableFrom(int node) throws IOException {
        return admin.status(node).members().stream()
                .filter(NodeStatus.Member::reachable)
                .count();
    }

    @Override
    public void close() {
        fleet.close();
        proxy.close();
    }
}
