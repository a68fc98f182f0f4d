package io.murmur.membership.peers;

import io.murmur.config.BadSettings;
import io.murmur.config.Problems;
import io.murmur.config.settings.NodeAddress;
import io.murmur.config.settings.NodePlace;
import io.murmur.config.settings.NodeSettings;
import java.net.InetAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks at startup for configured addresses with which this node and the other nodes would wait for each other
/// forever.
///
/// The check reports only problems that this machine can detect with certainty. A name that cannot be resolved yet is
/// not an error, because pods and machines get their names only when they start.
public final class NetworkCheck {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkCheck.class);
    private static final int LOOKUP_THREADS_MAX = 16;
    private static final long LOOKUP_TIMEOUT_MILLIS = 2_000;
    private static final String REMEDY =
            "; set murmur.node.bind to 0.0.0.0, or to the address" + " under which the others reach this node";

    private final Network network;
    private final NodePlace place;
    private final Map<String, List<InetAddress>> resolved;
    private final Problems problems = new Problems();

    private NetworkCheck(Network network, NodePlace place, Map<String, List<InetAddress>> resolved) {
        this.network = network;
        this.place = place;
        this.resolved = resolved;
    }

    /// Throws if a setting cannot work. Logs a warning if a setting works only with a tunnel or proxy on this
    /// machine.
    public static void validate(NodeSettings settings, Network network) throws BadSettings, InterruptedException {
        List<NodeAddress> nodes = settings.cluster().addresses();
        if (nodes.size() > 1) {
            NodePlace place = settings.place();
            TreeSet<String> hosts =
                    nodes.stream().map(NodeAddress::host).collect(Collectors.toCollection(TreeSet::new));
            hosts.add(place.bindHost());
            new NetworkCheck(network, place, lookUp(hosts, network)).check(nodes);
        }
    }

    /// Resolves all names in parallel. The timeout is short, because a failed name service must not prevent a start.
    private static Map<String, List<InetAddress>> lookUp(Collection<String> hosts, Network network)
            throws InterruptedException {
        ExecutorService executor = Executors.newFixedThreadPool(
                Math.min(hosts.size(), LOOKUP_THREADS_MAX),
                Thread.ofPlatform().name("murmur-lookup-", 0).daemon(true).factory());
        Map<String, List<InetAddress>> resolved = new LinkedHashMap<>();
        try {
            List<String> names = List.copyOf(hosts);
            List<Future<List<InetAddress>>> lookups = executor.invokeAll(
                    names.stream()
                            .<Callable<List<InetAddress>>>map(host -> () -> network.addressesOf(host))
                            .toList(),
                    LOOKUP_TIMEOUT_MILLIS,
                    TimeUnit.MILLISECONDS);
            for (int index = 0; index < names.size(); index++) {
                resolved.put(
                        names.get(index),
                        // invokeAll() cancels the lookups that miss the timeout. Such a host counts as unresolved.
                        lookups.get(index).isCancelled()
                                ? List.of()
                                : lookups.get(index).get());
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("a lookup failed", failed);
        } finally {
            executor.shutdownNow();
        }
        return resolved;
    }

    private List<InetAddress> addressesOf(String host) {
        return resolved.getOrDefault(host, List.of());
    }

    private void check(List<NodeAddress> nodes) throws BadSettings {
        List<NodeAddress> others =
                nodes.stream().filter(node -> !node.equals(place.address())).toList();
        others.forEach(this::checkPeerAddress);
        checkBindAddress(others);
        problems.throwIfAny();
    }

    /// Rejects the entry of another node if its address leads to this node's own port.
    private void checkPeerAddress(NodeAddress other) {
        if (other.port() == place.internalPort()
                && addressesOf(other.host()).stream()
                        .anyMatch(address -> network.isLocalAddress(address) && listensOn(address))) {
            problems.add("murmur.cluster.nodes has " + other + ", which leads to this node itself, and murmur.node.name"
                    + " is " + place.name() + "; correct the name, or that address");
        }
    }

    private boolean listensOn(InetAddress address) {
        return addressesOf(place.bindHost()).stream()
                .anyMatch(bound -> bound.isAnyLocalAddress() || bound.equals(address));
    }

    /// Rejects a bind address that the other nodes cannot reach. An explicitly configured loopback address causes
    /// only a warning, because a tunnel or proxy may run beside the node.
    private void checkBindAddress(List<NodeAddress> others) {
        String host = place.bindHost();
        List<InetAddress> bound = addressesOf(host);
        NodeAddress remote = others.stream()
                .filter(other -> isRemote(addressesOf(other.host())))
                .findFirst()
                .orElse(null);
        if (remote != null && !bound.isEmpty() && bound.stream().allMatch(InetAddress::isLoopbackAddress)) {
            String message = "murmur.node.bind is " + describeHost(host)
                    + ", where only this machine reaches the node, but " + remote + " is another machine" + REMEDY;
            if (place.isBindHostSet() && (host.equals("localhost") || isIpLiteral(host))) {
                LOG.warn("{}", message);
            } else {
                problems.add(message);
            }
        } else if (remote == null
                // No other node is known to be on another machine. This node must still listen on its own configured
                // address.
                && !bound.isEmpty()
                && isLocalButNotBound(addressesOf(place.address().host()))) {
            problems.add("murmur.node.bind is " + describeHost(host) + ", but murmur.cluster.nodes has this node at "
                    + describeHost(place.address().host()) + REMEDY);
        }
    }

    private boolean isRemote(List<InetAddress> addresses) {
        return !addresses.isEmpty() && addresses.stream().noneMatch(network::isLocalAddress);
    }

    /// Returns whether all the addresses belong to this machine, but the node listens on none of them.
    private boolean isLocalButNotBound(List<InetAddress> addresses) {
        return !addresses.isEmpty()
                && addresses.stream().allMatch(address -> network.isLocalAddress(address) && !listensOn(address));
    }

    private boolean isIpLiteral(String host) {
        return addressesOf(host).stream()
                .anyMatch(address -> address.getHostAddress().equals(host));
    }

    /// Formats a host name together with its addresses. The addresses help because on some systems the machine's own
    /// name resolves to 127.0.1.1.
    private String describeHost(String host) {
        String addresses =
                addressesOf(host).stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
        return isIpLiteral(host) ? host : host + " (" + addresses + " on this machine)";
    }
}
