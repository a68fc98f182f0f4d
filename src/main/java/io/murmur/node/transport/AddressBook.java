package io.murmur.node.transport;

import io.murmur.actor.membership.Addresses;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Orders;
import io.murmur.machine.NodeId;
import io.murmur.node.settings.ClusterSettings;
import io.murmur.node.settings.HostName;
import io.murmur.node.settings.NodeAddress;
import io.murmur.tls.node.NodeTls;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the addresses of all nodes. They come from the configuration and, once this node is a member, from the
/// cluster's epoch. Thread-safe.
///
/// A node is *relocated* if it starts at an address other than the one in its epoch. Such a node may be running on a
/// copy of a data directory, for example to test a backup, and the addresses in the epoch may lead to the original
/// cluster. A relocated node therefore contacts only the nodes in its configuration and the nodes that contact it,
/// until an epoch records its new address.
public final class AddressBook {

    private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);

    /// How long the address of a member's last heartbeat takes precedence over a different address from another
    /// process of the same node.
    private static final long PRECEDENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// The address from which a member sent its last heartbeat, and the time of that heartbeat.
    private record Heard(NodeAddress address, long nanos) {}

    private final ClusterSettings configured;
    private final NodeAddress own;
    private final Addresses byName;
    private final PeerAddresses peerAddresses;
    private final @Nullable NodeTls tls;
    private final Map<NodeId, Heard> heard = new TreeMap<>();

    private @Nullable FormedCluster epoch;
    private volatile boolean isRelocated;
    private volatile ClusterSettings current;

    /// @param own the address of this node
    /// @param peerAddresses the addresses for Pekko remoting, which this class keeps up to date
    /// @param tls the TLS setup, whose trusted hosts this class keeps up to date. Null if connections between nodes
    ///     are not encrypted.
    public AddressBook(
            ClusterSettings configured, NodeAddress own, PeerAddresses peerAddresses, @Nullable NodeTls tls) {
        this.configured = configured;
        this.own = own;
        this.current = configured;
        this.byName = new Addresses(configured.targets());
        this.peerAddresses = peerAddresses;
        this.tls = tls;
    }

    /// Updates the addresses for a new epoch.
    public synchronized void follow(FormedCluster formed) {
        FormedCluster before = epoch;
        epoch = formed;
        FormedCluster.Member self = formed.member(own.name());
        // A node can become relocated only with its first epoch. It stays relocated until an epoch records its
        // address.
        isRelocated = (before == null || isRelocated)
                && formed.epoch() > 1
                && self != null
                && !isSame(self.address(), own.target());
        if (before != null) {
            // An address that the new epoch changes overrides what the member has reported.
            heard.keySet().removeIf(node -> !addressIn(before, node).equals(addressIn(formed, node)));
        } else if (isRelocated) {
            LOG.warn(
                    "This node runs at {}, but its data directory was used at another address. It contacts only the"
                            + " nodes in murmur.cluster.nodes, and members that contact it",
                    own.target());
        }
        update(formed);
    }

    /// Records the address that a member has reported with a heartbeat.
    public synchronized void heardFrom(NodeId node, String address, long nanos) {
        FormedCluster formed = epoch;
        String name = formed == null ? null : formed.nameOf(node);
        NodeAddress now = name == null || name.equals(own.name()) ? null : NodeAddress.parse(name + "=" + address);
        if (formed == null || now == null) {
            return;
        }
        Heard last = heard.get(node);
        if (last != null && last.address().equals(now)) {
            heard.put(node, new Heard(now, nanos));
        } else if (last == null || nanos - last.nanos() > PRECEDENCE_NANOS) {
            heard.put(node, new Heard(now, nanos));
            update(formed);
        }
    }

    private void update(FormedCluster formed) {
        ClusterSettings agreed = configured.with(formed);
        Map<String, NodeAddress> all = new TreeMap<>();
        (isRelocated ? configured : agreed).addresses().forEach(address -> all.put(address.name(), address));
        for (Heard one : heard.values()) {
            NodeAddress address = one.address();
            // A reported address replaces a known one only if the configuration or the epoch also has it.
            if (!all.containsKey(address.name()) || isIn(configured, address) || isIn(agreed, address)) {
                all.put(address.name(), spelledAsKnown(address, agreed));
            }
        }
        ClusterSettings next = new ClusterSettings(
                configured.terms(), List.copyOf(all.values()), configured.joinToken(), configured.joinsAtOnce());
        byName.replace(next.targets());
        peerAddresses.follow(next.addresses());
        if (tls != null) {
            // Also trust the configured host of each member. A member can report that it runs there only if its
            // certificate is accepted.
            Stream<String> named = formed.members().stream()
                    .flatMap(member -> configured.addressOf(member.name()).stream())
                    .map(NodeAddress::host);
            tls.trust(Stream.of(agreed.hosts().stream(), named, expected(formed))
                    .flatMap(hosts -> hosts)
                    .toList());
        }
        current = next;
    }

    /// Returns the address in the spelling that is already in use. Connections are looked up by the text of their
    /// address, so the case of its letters must not change.
    private NodeAddress spelledAsKnown(NodeAddress address, ClusterSettings agreed) {
        return Stream.of(agreed, configured)
                .filter(known -> isIn(known, address))
                .flatMap(known -> known.addressOf(address.name()).stream())
                .findFirst()
                .orElse(address);
    }

    private static boolean isIn(ClusterSettings known, NodeAddress address) {
        return known.addressOf(address.name())
                .filter(one -> isSame(one.target(), address.target()))
                .isPresent();
    }

    private static boolean isSame(String one, String other) {
        return HostName.canonical(one).equals(HostName.canonical(other));
    }

    private static String addressIn(FormedCluster formed, NodeId node) {
        FormedCluster.Member member = formed.member(node);
        return member == null ? "" : member.address();
    }

    /// Returns whether this node is relocated, so that the addresses in the epoch may belong to another cluster.
    public boolean isRelocated() {
        return isRelocated;
    }

    /// Returns the epoch with the addresses that this node uses. A relocated node erases all other addresses, so that
    /// neither a later start nor a joining node finds the original cluster.
    public FormedCluster recordedIn(FormedCluster formed) {
        ClusterSettings known = current;
        return new FormedCluster(
                formed.cluster(),
                formed.terms(),
                formed.members().stream()
                        .map(member -> known.addressOf(member.name())
                                .map(address -> member.at(address.target(), member.isAddressFixed()))
                                .orElse(member.at("", false)))
                        .toList(),
                formed.partitionMap(),
                formed.rules(),
                formed.stewards(),
                formed.lost().stream()
                        .map(lost -> isRelocated
                                ? new FormedCluster.Lost(lost.was().at("", false), lost.replacement())
                                : lost)
                        .toList(),
                formed.planning());
    }

    /// Returns the hosts of the nodes that are expected to join: nodes that a draft announces, and replacements of
    /// lost nodes.
    private static Stream<String> expected(FormedCluster formed) {
        return Stream.concat(
                        formed.planning().draft().stream()
                                .filter(Orders::isAnnounced)
                                .map(Planning.Change::value),
                        formed.lost().stream()
                                .filter(lost -> !lost.replacement().isEmpty())
                                .map(lost -> lost.was().address()))
                .map(address -> address.substring(0, Math.max(0, address.lastIndexOf(':'))));
    }

    /// Returns the cluster settings with the current addresses of all members.
    public ClusterSettings current() {
        return current;
    }

    /// Returns the current addresses by node name, for the bootstrap and membership actors.
    public Addresses byName() {
        return byName;
    }
}
