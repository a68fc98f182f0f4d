package io.murmur.cli.rebuild;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.NodeClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Waits until the nodes of a region that is being rebuilt serve, and their links are up.
final class RegionWatch {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /// How long a node may take to restart. After that it counts as down, and the region can be done without it.
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(30);

    private final NodeAddressOptions options;

    /// The nodes that answered before the rebuild, by name.
    private final Map<String, Address> nodes = new TreeMap<>();

    private final Map<String, Long> lastAnswerNanos = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    RegionWatch(NodeAddressOptions options, NodeClient client) throws InterruptedException {
        this.options = options;
        nodes.put(client.status().node().name(), client.address());
        for (NodeStatus.Member member : client.status().members()) {
            Address address = member.reachable() && !member.self() ? Address.ofMember(member) : null;
            NodeStatus status = address == null ? null : statusAt(address);
            if (address != null && status != null && status.node().id().equals(member.id())) {
                nodes.put(member.name(), address);
            }
        }
    }

    private @Nullable NodeStatus statusAt(Address address) throws InterruptedException {
        try (NodeClient client = options.connect(address, REQUEST_TIMEOUT)) {
            return client.status();
        } catch (CommandFailed unreachable) {
            return null;
        }
    }

    /// Waits for the nodes to reach `epoch` and to be done. Prints what they are waiting for whenever that changes.
    ///
    /// @return what they are still waiting for at the end of `timeout`; empty if they are done
    List<String> await(long epoch, Duration timeout, PrintWriter out) throws InterruptedException {
        long startNanos = System.nanoTime();
        nodes.keySet().forEach(name -> lastAnswerNanos.put(name, startNanos));
        List<String> printed = List.of();
        while (true) {
            List<String> reasons = waitReasons(epoch);
            if (!reasons.isEmpty() && !reasons.equals(printed)) {
                out.println("Waiting for " + String.join("; ", reasons) + ".");
                out.flush();
                printed = reasons;
            }
            if (reasons.isEmpty()
                    || System.nanoTime() - startNanos >= timeout.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return reasons;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private List<String> waitReasons(long epoch) throws InterruptedException {
        missing.clear();
        List<String> restarting = new ArrayList<>();
        List<NodeStatus> serving = new ArrayList<>();
        for (Map.Entry<String, Address> node : nodes.entrySet()) {
            NodeStatus status = statusAt(node.getValue());
            long nowNanos = System.nanoTime();
            if (status != null) {
                lastAnswerNanos.put(node.getKey(), nowNanos);
            }
            if (status != null && serves(status, epoch)) {
                serving.add(status);
            } else if (nowNanos - lastAnswerNanos.getOrDefault(node.getKey(), nowNanos) < RESTART_TIMEOUT.toNanos()) {
                restarting.add(node.getKey());
            } else {
                missing.add(node.getKey());
            }
        }
        if (!restarting.isEmpty() || serving.isEmpty()) {
            return List.of(String.join(", ", restarting.isEmpty() ? nodes.keySet() : restarting) + " to restart");
        }
        List<LinkStatus> links = LinkStatus.combine(serving);
        return links.isEmpty()
                ? List.of("a link, because the region has been unlinked")
                : links.stream().flatMap(RegionWatch::reasonsOf).distinct().toList();
    }

    /// Returns what a rebuilt region must still wait for on one link.
    static Stream<String> reasonsOf(LinkStatus link) {
        if (link.problem() != null) {
            return Stream.of("the link " + link.name() + ": " + link.problem());
        }
        return link.state().equals(LinkStatus.COPYING)
                ? Stream.of("the first copy")
                : link.faults().stream()
                        .filter(LinkStatus.Fault::namesUnlinkedRegion)
                        .map(fault -> "a missing link: " + fault.text());
    }

    /// Returns the nodes that have not returned from their restart.
    List<String> missingNodes() {
        return List.copyOf(missing);
    }

    private static boolean serves(NodeStatus status, long epoch) {
        NodeStatus.Cluster cluster = status.cluster();
        List<LinkStatus> links = status.links();
        return status.node().isReady()
                && cluster != null
                && cluster.placementEpoch() >= epoch
                && links != null
                && status.members().stream().anyMatch(member -> member.self() && member.answers());
    }
}
