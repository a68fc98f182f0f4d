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

/// Where the nodes are: by the configuration, and by the epoch of the cluster once this node is a member. Thread-safe.
///
/// A node is *relocated* if it starts at another address than its epoch has for it. It may then run on a copy, such as
/// a backup that is being tried, and the addresses in the epoch may lead to the original cluster. So it contacts only
/// the nodes that its configuration names and those that contact it, until an epoch has its address.
public final class AddressBook {

    private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);

    /// For so long the address from which a member was heard holds against another process of the same node.
    private static final long HOLDS_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// The address from which a member has last sent a heartbeat.
    private record Heard(NodeAddress address, long nanos) {}

    private final ClusterSettings configured;
    private final NodeAddress own;
    private final Addresses byName;
    private final PeerAddresses answering;
    private final @Nullable NodeTls tls;
    private final Map<NodeId, Heard> heard = new TreeMap<>();

    private @Nullable FormedCluster epoch;
    private volatile boolean isRelocated;
    private volatile ClusterSettings current;

    /// @param own the address of this node
    /// @param answering follows this book, as does `tls`
    /// @param tls null if connections between nodes are not encrypted
    public AddressBook(ClusterSettings configured, NodeAddress own, PeerAddresses answering, @Nullable NodeTls tls) {
        this.configured = configured;
        this.own = own;
        this.current = configured;
        this.byName = new Addresses(configured.targets());
        this.answering = answering;
        this.tls = tls;
    }

    /// The cluster is in this epoch.
    public synchronized void follow(FormedCluster formed) {
        FormedCluster before = epoch;
        epoch = formed;
        FormedCluster.Member self = formed.member(own.name());
        isRelocated = (before == null || isRelocated)
                && formed.epoch() > 1
                && self != null
                && !isSame(self.address(), own.target());
        if (before != null) {
            heard.keySet().removeIf(node -> !addressIn(before, node).equals(addressIn(formed, node)));
        } else if (isRelocated) {
            LOG.warn(
                    "This node runs at {}, but its data directory was used at another address. It contacts only the"
                            + " nodes in murmur.cluster.nodes, and members that contact it",
                    own.target());
        }
        update(formed);
    }

    /// A member has sent a heartbeat, and says that it runs at `address`.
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
        } else if (last == null || nanos - last.nanos() > HOLDS_NANOS) {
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
            if (!all.containsKey(address.name()) || isIn(configured, address) || isIn(agreed, address)) {
                all.put(address.name(), spelledAsKnown(address, agreed));
            }
        }
        ClusterSettings next = new ClusterSettings(
                configured.terms(), List.copyOf(all.values()), configured.joinToken(), configured.joinsAtOnce());
        byName.replace(next.targets());
        answering.follow(next.addresses());
        if (tls != null) {
            // A member can say that it runs at its configured address only if its certificate is accepted.
            Stream<String> named = formed.members().stream()
                    .flatMap(member -> configured.addressOf(member.name()).stream())
                    .map(NodeAddress::host);
            tls.trust(Stream.of(agreed.hosts().stream(), named, expected(formed))
                    .flatMap(hosts -> hosts)
                    .toList());
        }
        current = next;
    }

    /// Connections are kept by the text of their address, so it must not change with the case of a letter.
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

    /// Whether the addresses in the epoch may belong to another cluster, see above.
    public boolean isRelocated() {
        return isRelocated;
    }

    /// The same epoch with the addresses that this node uses. A relocated node erases all others, so that no later
    /// start and no node that joins finds the original cluster.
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
                        .map(lost ->
                                isRelocated ? new FormedCluster.Lost(lost.was().at("", false), lost.heir()) : lost)
                        .toList(),
                formed.planning());
    }

    /// The hosts of nodes that are about to come: those that a draft announces, and heirs in place of lost ones.
    private static Stream<String> expected(FormedCluster formed) {
        return Stream.concat(
                        formed.planning().draft().stream()
                                .filter(Orders::isAnnounced)
                                .map(Planning.Change::value),
                        formed.lost().stream()
                                .filter(lost -> !lost.heir().isEmpty())
                                .map(lost -> lost.was().address()))
                .map(address -> address.substring(0, Math.max(0, address.lastIndexOf(':'))));
    }

    /// The settings with the addresses of all members.
    public ClusterSettings current() {
        return current;
    }

    /// The same for the actors of membership.
    public Addresses byName() {
        return byName;
    }
}
