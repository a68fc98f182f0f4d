package io.murmur.load.drill;

import io.murmur.lab.proxy.WanProxy;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.Sizes;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// A cluster that a drill links with another one. The other region reaches it through a load balancer in this
/// process, which can be cut.
public final class Region implements AutoCloseable {

    private static final Duration ROUND_TRIP = Duration.ofMillis(10);

    private final String name;
    private final AdminClient admin;
    private final List<Integer> nodes;
    private final WanProxy entrance;
    private final String url;

    /// @param nodes the members, the first of which gets the commands
    public Region(String name, AdminClient admin, List<Integer> nodes) throws IOException {
        this.name = name;
        this.admin = admin;
        this.nodes = List.copyOf(nodes);
        List<InetSocketAddress> targets = nodes.stream()
                .map(node -> new InetSocketAddress(
                        admin.nodes().site().host(node), admin.plainPorts().get(node)))
                .toList();
        // The nodes may be in private networks. This finds the own address there, and sends nothing.
        try (DatagramSocket route = new DatagramSocket()) {
            route.connect(targets.getFirst());
            this.entrance = new WanProxy(new InetSocketAddress(route.getLocalAddress(), 0), () -> targets, ROUND_TRIP);
            this.url = "redis://" + route.getLocalAddress().getHostAddress() + ":" + entrance.port();
        }
    }

    public String name() {
        return name;
    }

    public AdminClient admin() {
        return admin;
    }

    public List<Integer> nodes() {
        return nodes;
    }

    /// Returns the address under which other regions link this one.
    public String url() {
        return url;
    }

    /// Cuts or restores the connections that other regions open to this one.
    public void setCut(boolean isCut) {
        entrance.setCut(isCut);
    }

    /// Sends a command to the first node, and returns the reply or the error.
    public String ask(String... command) {
        return admin.ask(nodes.getFirst(), command);
    }

    /// Returns whether every node reports one link, with this state.
    public boolean hasLink(String state) throws IOException {
        for (int node : nodes) {
            List<LinkStatus> links =
                    Objects.requireNonNullElse(admin.status(node).links(), List.of());
            if (links.size() != 1 || !links.getFirst().state().equals(state)) {
                return false;
            }
        }
        return true;
    }

    /// Returns whether no node stores a deleted key.
    public boolean hasPurgedAll() throws IOException {
        for (int node : nodes) {
            Sizes sizes = admin.status(node).sizes();
            if (sizes == null || sizes.tombstones() > 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        entrance.close();
    }
}
