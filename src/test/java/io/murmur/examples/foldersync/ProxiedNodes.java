package io.murmur.examples.foldersync;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.lab.proxy.FaultProxy;
import io.murmur.load.target.Ports;
import io.murmur.node.MurmurNode;
import io.murmur.node.settings.NodePlace;
import io.murmur.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Three nodes in this process, which reach each other through a [FaultProxy]. They have the namespace `passive`.
final class ProxiedNodes implements AutoCloseable {
    private static final int NODES = 3;

    private final List<MurmurNode> nodes = new ArrayList<>();
    private final FaultProxy proxy;

    ProxiedNodes() throws IOException {
        List<FaultProxy.Route> routes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            List<Integer> ports = Ports.free(4);
            routes.add(new FaultProxy.Route(
                    ports.get(0), ports.get(1), new NodePlace.BehindProxy(ports.get(2), ports.get(3))));
        }
        proxy = new FaultProxy(routes);
    }

    void start(Path folder) throws Exception {
        for (int node = 0; node < NODES; node++) {
            FaultProxy.Route route = proxy.routeOf(node);
            proxy.listen(node);
            nodes.add(MurmurNode.start(
                    NodeSettings.read(ConfigFactory.parseString("""
                        murmur {
                          node { name = n%d, data = "%s" }
                          ports { redis = 0, single = 0, http = 0, internal = %d, links = %d }
                          ports.behind-proxy { internal = %d, links = %d }
                          cluster { nodes = ["n0=127.0.0.1:%d", "n1=127.0.0.1:%d", "n2=127.0.0.1:%d"], partitions = 4 }
                          namespaces { default.protocol = active, passive.protocol = passive }
                        }
                        """.formatted(
                                    node,
                                    folder.resolve("n" + node),
                                    route.internal(),
                                    route.links(),
                                    route.behind().internal(),
                                    route.behind().links(),
                                    proxy.routeOf(0).internal(),
                                    proxy.routeOf(1).internal(),
                                    proxy.routeOf(2).internal()))),
                    false));
        }
        await(
                "all nodes are ready",
                () -> nodes.stream().allMatch(node -> node.view().readiness().isReady() && reached(node) == NODES));
    }

    int port(int node) {
        return nodes.get(node).view().singlePort();
    }

    /// Isolates a node from the other two, and waits until all three have detected the network partition.
    void isolate(int node) throws Exception {
        proxy.isolate(node, true);
        await(
                "the network is split",
                () -> nodes.stream().mapToLong(ProxiedNodes::reached).sum() == 1 + 2 + 2);
    }

    void reconnect(int node) throws Exception {
        proxy.isolate(node, false);
        await("the network is whole", () -> nodes.stream().allMatch(each -> reached(each) == NODES));
    }

    private static long reached(MurmurNode node) {
        return node.view().members().stream()
                .filter(one -> one.reachable() && one.answers())
                .count();
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.call()) {
            assertTrue(System.nanoTime() < end, what);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    @Override
    public void close() throws IOException {
        for (MurmurNode node : nodes) {
            node.close();
        }
        proxy.close();
    }
}
