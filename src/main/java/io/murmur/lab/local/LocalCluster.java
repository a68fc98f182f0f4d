package io.murmur.lab.local;

import io.murmur.config.settings.NodePlace;
import io.murmur.lab.proxy.FaultProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Starts and kills the processes of a cluster on this machine. Methods identify a node by its index in [#nodes].
/// Thread-safe.
public final class LocalCluster implements AutoCloseable {

    private final List<DevNode> nodes;
    private final List<String> program;
    private final Map<String, String> environment;
    private final @Nullable FaultProxy proxy;
    private final Map<Integer, ChildNode> children = new TreeMap<>();
    private final FreePorts ports = new FreePorts();
    private boolean isClosed;

    /// Creates the cluster without starting any node.
    ///
    /// @param program the command that runs `murmur`, to which arguments are appended
    /// @param environment the environment variables of the nodes
    /// @param isProxied whether the nodes reach each other through a [FaultProxy]
    public LocalCluster(List<DevNode> nodes, List<String> program, Map<String, String> environment, boolean isProxied)
            throws IOException {
        this.nodes = List.copyOf(nodes);
        this.program = List.copyOf(program);
        this.environment = Map.copyOf(environment);
        this.proxy = isProxied ? new FaultProxy(createRoutes(nodes)) : null;
    }

    private List<FaultProxy.Route> createRoutes(List<DevNode> nodes) throws IOException {
        List<FaultProxy.Route> routes = new ArrayList<>();
        for (DevNode node : nodes) {
            NodePlace.BehindProxy portsBehindProxy =
                    new NodePlace.BehindProxy(ports.reserveNext(nodes), ports.reserveNext(nodes));
            routes.add(new FaultProxy.Route(node.ports().internal(), ports.reserveNext(nodes), portsBehindProxy));
        }
        return routes;
    }

    public List<DevNode> nodes() {
        return nodes;
    }

    /// Returns the proxy. The cluster must have been created with one.
    public FaultProxy proxy() {
        return Objects.requireNonNull(proxy);
    }

    /// Starts a node, unless it is running or the cluster was closed.
    public void start(int node) throws IOException {
        start(node, Map.of());
    }

    /// Starts a node like [#start(int)], with additional environment variables for this process only.
    public synchronized void start(int node, Map<String, String> ownVariables) throws IOException {
        if (isClosed || isAlive(node)) {
            return;
        }
        // Pass the proxy's ports as environment variables. The configuration file then also works without this
        // process.
        Map<String, String> variables = new TreeMap<>(environment);
        variables.putAll(ownVariables);
        if (proxy != null) {
            FaultProxy.Route route = proxy.routeOf(node);
            variables.put("MURMUR_PORTS_LINKS", Integer.toString(route.links()));
            variables.put(
                    "MURMUR_PORTS_BEHIND_PROXY_LINKS",
                    Integer.toString(route.behind().links()));
            variables.put(
                    "MURMUR_PORTS_BEHIND_PROXY_INTERNAL",
                    Integer.toString(route.behind().internal()));
            proxy.listen(node);
        }
        ChildNode child = ChildNode.start(nodes.get(node), program, variables);
        children.put(node, child);
        child.onExit(() -> releasePorts(node));
    }

    public void startAll() throws IOException {
        for (int node = 0; node < nodes.size(); node++) {
            start(node);
        }
    }

    private synchronized void releasePorts(int node) {
        // The node may have been restarted before the exit callback of its old process runs.
        if (proxy != null && !isAlive(node)) {
            proxy.stopListening(node);
        }
    }

    /// Sends SIGKILL to a node, and waits for it to exit.
    public void kill(int node) {
        ChildNode child = child(node);
        if (child != null) {
            child.kill();
            releasePorts(node);
        }
    }

    /// Returns the most recent process of a node, or null if the node was never started.
    public synchronized @Nullable ChildNode child(int node) {
        return children.get(node);
    }

    public synchronized List<ChildNode> children() {
        return List.copyOf(children.values());
    }

    public boolean isAlive(int node) {
        ChildNode child = child(node);
        return child != null && child.isAlive();
    }

    /// Kills the nodes that are still running.
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        children().forEach(ChildNode::kill);
        if (proxy != null) {
            proxy.close();
        }
        ports.close();
    }
}
