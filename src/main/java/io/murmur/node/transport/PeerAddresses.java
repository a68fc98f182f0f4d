package io.murmur.node.transport;

import io.murmur.node.settings.HostName;
import io.murmur.node.settings.NodeAddress;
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

/// Maps the configured address of each node to the one that Pekko remoting must use.
///
/// Remoting drops messages unless their address is exactly the one that the receiver uses for itself. But a host can
/// be written in several ways, such as `DB1`, `db1` and `db1.example.org`. So once a node has reported its own
/// address, and this leads to the same host as the configured one, it is used. Thread-safe.
public final class PeerAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);
    /// How often all forms of an address are tried for a node that has not answered yet: once in so many heartbeats.
    private static final int OTHERWISE_EACH = 4;

    private volatile Map<String, NodeAddress> declared = Collections.emptyMap();
    private final Network network;
    private final Executor lookups;
    private final AtomicBoolean lookingUp = new AtomicBoolean();
    /// The address that a node uses for itself, by its configured address.
    private final Map<String, String> answering = new ConcurrentHashMap<>();
    /// Other forms of an address, by the configured address.
    private final Map<String, List<String>> otherwise = new ConcurrentHashMap<>();
    private final Map<String, Integer> greetings = new ConcurrentHashMap<>();
    /// Messages about wrong addresses, by the name of the node.
    private final Map<String, String> strangers = new ConcurrentHashMap<>();

    /// Begins with the configured addresses.
    ///
    /// @param lookups runs lookups, which may block on the name service
    public PeerAddresses(List<NodeAddress> nodes, Network network, Executor lookups) {
        this.network = network;
        this.lookups = lookups;
        follow(nodes);
    }

    /// The nodes are these now.
    void follow(List<NodeAddress> nodes) {
        Map<String, NodeAddress> byName = new TreeMap<>();
        nodes.forEach(node -> byName.put(node.name(), node));
        declared = byName;
    }

    /// The address that remoting must use for the node configured at `target`.
    public String of(String target) {
        return answering.getOrDefault(target, target);
    }

    /// The addresses for a heartbeat or bootstrap message. For a node that has not answered yet, this regularly
    /// includes all forms of its address. Does not block.
    List<String> forGreeting(String target) {
        if (answering.containsKey(target) || !isDeclared(target)) {
            return List.of(of(target));
        }
        if (greetings.merge(target, 1, Integer::sum) % OTHERWISE_EACH != 0) {
            return List.of(target);
        }
        inBackground(() -> otherwise.put(target, otherFormsOf(target)));
        List<String> all = new ArrayList<>(otherwise.getOrDefault(target, List.of()));
        all.addFirst(target);
        return all;
    }

    /// Other forms of the host: in lower case, short, fully qualified, and as an IP address.
    private List<String> otherFormsOf(String target) {
        int colon = target.lastIndexOf(':');
        String host = target.substring(0, colon);
        List<InetAddress> addresses = network.addressesOf(host);
        Set<String> names = new LinkedHashSet<>(List.of(HostName.canonical(host)));
        for (InetAddress address : addresses) {
            names.add(address.getHostAddress());
            names.add(network.nameOf(address));
        }
        for (String name : List.copyOf(names)) {
            names.add(name.substring(0, (name + ".").indexOf('.')));
        }
        names.remove(host);
        return names.stream()
                .filter(name -> !Collections.disjoint(network.addressesOf(name), addresses))
                .map(name -> name + target.substring(colon))
                .toList();
    }

    private void inBackground(Runnable lookup) {
        if (lookingUp.compareAndSet(false, true)) {
            lookups.execute(() -> {
                try {
                    lookup.run();
                } finally {
                    lookingUp.set(false);
                }
            });
        }
    }

    /// Only configured addresses have other forms. Answers go exactly to the address that the sender has given.
    private boolean isDeclared(String target) {
        return declared.values().stream().anyMatch(node -> node.target().equals(target));
    }

    /// Called when a member has reported its name and host.
    void isAtHost(String name, String host) {
        NodeAddress node = declared.get(name);
        if (node != null) {
            callsItself(name, host + ":" + node.port());
        }
    }

    /// Called when a node has reported its name and address. Does not block.
    void callsItself(String name, String target) {
        NodeAddress node = declared.get(name);
        if (node == null || target.equals(answering.get(node.target()))) {
            return;
        }
        if (HostName.canonical(target).equals(HostName.canonical(node.target()))) {
            accept(node, target);
        } else {
            inBackground(() -> judge(node, target));
        }
    }

    private void accept(NodeAddress node, String target) {
        answering.put(node.target(), target);
        strangers.remove(node.name());
    }

    private void judge(NodeAddress node, String target) {
        int colon = target.lastIndexOf(':');
        boolean isSamePort = target.substring(colon + 1).equals(Integer.toString(node.port()));
        if (isSamePort
                && colon > 0
                && !Collections.disjoint(
                        network.addressesOf(target.substring(0, colon)), network.addressesOf(node.host()))) {
            LOG.info("Node {} calls itself {}, which is the same place as {}", node.name(), target, node.target());
            accept(node, target);
            return;
        }
        String sentence = "a node that says it is " + node.name() + " calls itself " + target + ", but"
                + " murmur.cluster.nodes has " + node + " here; write the same address on both";
        if (!sentence.equals(strangers.put(node.name(), sentence))) {
            LOG.warn("{}", sentence);
        }
    }

    /// What is wrong with the address that a node has reported; null if nothing is.
    public @Nullable String complaintAbout(String name) {
        return strangers.get(name);
    }
}
