package io.murmur.membership.peers;

import io.murmur.config.settings.HostName;
import io.murmur.config.settings.NodeAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps the configured address of each node to the address that Pekko remoting must use. Thread-safe.
///
/// Pekko remoting drops a message unless its address is exactly the one that the receiver uses for itself. But a host
/// can be written in several ways, such as `DB1`, `db1` and `db1.example.org`. This class therefore uses the address
/// that a node reports for itself, if that address leads to the same host as the configured one.
public final class PeerAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);
    /// Every n-th heartbeat to a node that has not replied yet is sent to all forms of its address. This constant is
    /// n.
    private static final int TRY_ALL_FORMS_EVERY = 4;

    private volatile Map<String, NodeAddress> configured = Collections.emptyMap();
    private final Network network;
    private final Executor lookupExecutor;
    private final AtomicBoolean isLookupRunning = new AtomicBoolean();
    /// The address that each node uses for itself, keyed by its configured address.
    private final Map<String, String> selfReported = new ConcurrentHashMap<>();
    /// The other forms of each address, keyed by the configured address.
    private final Map<String, List<String>> otherForms = new ConcurrentHashMap<>();
    private final Map<String, Integer> greetingCounts = new ConcurrentHashMap<>();
    /// The error messages about nodes that report a wrong address, keyed by the name of the node.
    private final Map<String, String> mismatches = new ConcurrentHashMap<>();

    /// Creates the mapping from the configured addresses.
    ///
    /// @param lookupExecutor runs name lookups, which may block
    public PeerAddresses(List<NodeAddress> nodes, Network network, Executor lookupExecutor) {
        this.network = network;
        this.lookupExecutor = lookupExecutor;
        updateNodes(nodes);
    }

    /// Replaces the list of known nodes.
    void updateNodes(List<NodeAddress> nodes) {
        Map<String, NodeAddress> byName = new TreeMap<>();
        nodes.forEach(node -> byName.put(node.name(), node));
        configured = byName;
    }

    /// Returns the address that Pekko remoting must use for the node that is configured at `target`.
    public String remotingAddressOf(String target) {
        return selfReported.getOrDefault(target, target);
    }

    /// Returns the addresses to which a heartbeat or bootstrap message is sent. For a node that has not replied yet,
    /// the result periodically includes all forms of its address. Does not block.
    List<String> addressesForGreeting(String target) {
        if (selfReported.containsKey(target) || !isConfigured(target)) {
            return List.of(remotingAddressOf(target));
        }
        if (greetingCounts.merge(target, 1, Integer::sum) % TRY_ALL_FORMS_EVERY != 0) {
            return List.of(target);
        }
        // The lookup may block, so this call uses the result of an earlier lookup.
        lookUpInBackground(() -> otherForms.put(target, otherFormsOf(target)));
        List<String> forms = new ArrayList<>(otherForms.getOrDefault(target, List.of()));
        forms.addFirst(target);
        return List.copyOf(forms);
    }

    /// Returns the other forms of an address: with the host in lower case, short, fully qualified, and as an IP
    /// address.
    private List<String> otherFormsOf(String target) {
        int colon = target.lastIndexOf(':');
        String host = target.substring(0, colon);
        List<InetAddress> addresses = network.addressesOf(host);
        Set<String> names = new LinkedHashSet<>(List.of(HostName.canonical(host)));
        for (InetAddress address : addresses) {
            names.add(address.getHostAddress());
            names.add(network.hostNameOf(address));
        }
        for (String name : List.copyOf(names)) {
            // Add the short name, which ends at the first dot. The appended dot covers names that have none.
            names.add(name.substring(0, (name + ".").indexOf('.')));
        }
        names.remove(host);
        return names.stream()
                .filter(name -> !Collections.disjoint(network.addressesOf(name), addresses))
                .map(name -> name + target.substring(colon))
                .toList();
    }

    /// Runs a lookup in the background, or skips it if another one is still running. The next heartbeat causes a
    /// retry.
    private void lookUpInBackground(Runnable lookup) {
        if (isLookupRunning.compareAndSet(false, true)) {
            lookupExecutor.execute(() -> {
                try {
                    lookup.run();
                } finally {
                    isLookupRunning.set(false);
                }
            });
        }
    }

    /// Returns whether `target` is a configured address. Other forms are tried only for configured addresses. A reply
    /// goes exactly to the address that the sender has given.
    private boolean isConfigured(String target) {
        return configured.values().stream().anyMatch(node -> node.target().equals(target));
    }

    /// Records the host that a member has reported for itself.
    void hostReported(String name, String host) {
        NodeAddress node = configured.get(name);
        if (node != null) {
            addressReported(name, host + ":" + node.port());
        }
    }

    /// Records the address that a node has reported for itself. Does not block.
    void addressReported(String name, String target) {
        NodeAddress node = configured.get(name);
        if (node == null || target.equals(selfReported.get(node.target()))) {
            return;
        }
        if (HostName.canonical(target).equals(HostName.canonical(node.target()))) {
            accept(node, target);
        } else {
            lookUpInBackground(() -> checkReportedAddress(node, target));
        }
    }

    private void accept(NodeAddress node, String target) {
        selfReported.put(node.target(), target);
        mismatches.remove(node.name());
    }

    private void checkReportedAddress(NodeAddress node, String target) {
        int colon = target.lastIndexOf(':');
        boolean isSamePort = target.substring(colon + 1).equals(Integer.toString(node.port()));
        if (isSamePort
                && colon > 0
                && !Collections.disjoint(
                        network.addressesOf(target.substring(0, colon)), network.addressesOf(node.host()))) {
            LOG.info("Node {} reports the address {}, which is equivalent to {}", node.name(), target, node.target());
            accept(node, target);
            return;
        }
        String message = "a node named " + node.name() + " reports the address " + target + ", but"
                + " murmur.cluster.nodes has " + node + " here; configure the same address on both nodes";
        // Log only if the message differs from the last one about this node.
        if (!message.equals(mismatches.put(node.name(), message))) {
            LOG.warn("{}", message);
        }
    }

    /// Returns what is wrong with the address that a node has reported, or null if nothing is wrong.
    public @Nullable String mismatchOf(String name) {
        return mismatches.get(name);
    }
}
