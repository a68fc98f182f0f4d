package io.murmur.lab.dev;

import io.murmur.lab.local.DevNode;
import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Waits;
import io.murmur.lab.proxy.WanProxy;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Links two clusters on this machine through a simulated wide-area network. The first half of the nodes is the region
/// `east`, and the second half is `west`. Each action returns when the running nodes have noticed it.
public final class TwoRegions implements AutoCloseable {

    public static final List<String> NAMES = List.of("east", "west");
    public static final Duration ROUND_TRIP_MAX = Duration.ofSeconds(1);

    private final List<DevNode> nodes;
    private final Inspector inspector;
    private final String scheme;
    private final List<WanProxy> entrances = new ArrayList<>();
    private volatile boolean hasLinked;

    /// @param ports the port at which each region is reached
    /// @param http the TLS settings and the login that the nodes require
    public TwoRegions(List<DevNode> nodes, List<Integer> ports, Duration roundTrip, NodeHttp http) throws IOException {
        this.nodes = List.copyOf(nodes);
        this.inspector = new Inspector(nodes, http);
        this.scheme = http.redisLogin().tls() == null ? "redis" : "rediss";
        try {
            for (List<DevNode> region : split(nodes)) {
                entrances.add(new WanProxy(
                        ports.get(entrances.size()),
                        () -> region.stream().map(node -> node.ports().single()).toList(),
                        roundTrip));
            }
        } catch (IOException portInUse) {
            close();
            throw portInUse;
        }
    }

    /// Returns the nodes of each region.
    public static List<List<DevNode>> split(List<DevNode> nodes) {
        return List.of(nodes.subList(0, nodes.size() / 2), nodes.subList(nodes.size() / 2, nodes.size()));
    }

    /// Returns the way into a region, counted from 0.
    public WanProxy entrance(int region) {
        return entrances.get(region);
    }

    /// Runs `murmur plan link` in each region that does not have its link at this address. All nodes must be ready.
    public void link() throws IOException, InterruptedException {
        for (int region = 0; region < NAMES.size(); region++) {
            int node = region * nodes.size() / 2;
            String url =
                    scheme + "://" + DevNode.HOST + ":" + entrance(1 - region).port();
            if (linksOf(node).stream().noneMatch(link -> link.address().equals(url))) {
                inspector.runPlan(node, "link", List.of(List.of(NAMES.get(1 - region), url)));
            }
        }
        awaitState(LinkStatus.UP);
        hasLinked = true;
    }

    public void cut() throws IOException, InterruptedException {
        requireLinks();
        entrances.forEach(entrance -> entrance.setCut(true));
        awaitState(LinkStatus.DOWN);
    }

    /// Restores the link. At least a majority of each region must run.
    public void heal() throws IOException, InterruptedException {
        entrances.forEach(entrance -> entrance.setCut(false));
        requireLinks();
        awaitState(LinkStatus.UP);
    }

    private void requireLinks() throws IOException, InterruptedException {
        if (!hasLinked) {
            throw new IOException("the regions are still starting; try again when they are ready and linked");
        }
        for (int node = 0; node < nodes.size(); node++) {
            if (inspector.isReady(node) && linksOf(node).isEmpty()) {
                throw new IOException(nodes.get(node).name()
                        + " has unlinked the other region; delete the directory of the regions to start again");
            }
        }
    }

    private List<LinkStatus> linksOf(int node) throws IOException, InterruptedException {
        return Objects.requireNonNullElse(inspector.status(node, false).links(), List.of());
    }

    private void awaitState(String state) throws IOException, InterruptedException {
        for (int index = 0; index < nodes.size(); index++) {
            int node = index;
            Waits.until(() -> {
                List<LinkStatus> links = inspector.isReady(node) ? linksOf(node) : null;
                return links == null
                                || links.stream().anyMatch(link -> link.state().equals(state))
                        ? null
                        : "the link of " + nodes.get(node).name() + " is not " + state
                                + links.stream()
                                        .flatMap(link -> link.warnings().stream())
                                        .map(warning -> ": " + warning)
                                        .collect(Collectors.joining());
            });
        }
    }

    @Override
    public void close() {
        entrances.forEach(WanProxy::close);
        inspector.close();
    }
}
