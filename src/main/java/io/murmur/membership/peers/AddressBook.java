package io.murmur.membership.peers;

import io.murmur.actor.membership.Addresses;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Orders;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.HostName;
import io.murmur.config.settings.NodeAddress;
import io.murmur.machine.NodeId;
import io.murmur.transport.tls.node.NodeTls;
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
    private record ReportedAddress(NodeAddress address, long nanos) {}

    private final ClusterSettings configured;
    private final NodeAddress ownAddress;
    private final Addresses byName;
    private final PeerAddresses peerAddresses;
    private final @Nullable NodeTls tls;
    private final Map<NodeId, ReportedAddress> reportedAddresses = new TreeMap<>();

    private @Nullable FormedCluster epoch;
    private volatile boolean isRelocated;
    private volatile ClusterSettings current;

    /// @param ownAddress the address of this node
    /// @param peerAddresses the addresses for Pekko remoting, which this class keeps up to date
    /// @param tls the TLS setup, whose trusted hosts this class keeps up to date. Null if connections between nodes
    ///     are not encrypted.
    public AddressBook(
            ClusterSettings configured, NodeAddress ownAddress, PeerAddresses peerAddresses, @Nullable NodeTls tls) {
        this.configured = configured;
        this.ownAddress = ownAddress;
        this.current = configured;
        this.byName = new Addresses(configured.targets());
        this.peerAddresses = peerAddresses;
        this.tls = tls;
    }

    /// Updates the addresses for a new epoch.
    public synchronized void applyEpoch(FormedCluster formed) {
        FormedCluster previous = epoch;
        epoch = formed;
        FormedCluster.Member self = formed.member(ownAddress.name());
        // A node can become relocated only with its first epoch. It stays relocated until an epoch records its
        // address.
        isRelocated = (previous == null || isRelocated)
                && !formed.isAsFormed()
                && self != null
                && !isSameAddress(self.address(), ownAddress.target());
        if (previous != null) {
            // An address that the new epoch changes overrides what the member has reported.
            reportedAddresses
                    .keySet()
                    .removeIf(node -> !addressIn(previous, node).equals(addressIn(formed, node)));
        } else if (isRelocated) {
            LOG.warn(
                    "This node runs at {}, but its data directory was used at another address. It contacts only the"
                            + " nodes in murmur.cluster.nodes, and members that contact it",
                    ownAddress.target());
        }
        update(formed);
    }

    /// Trusts the members of the cluster that has declared this node lost, until this node has an epoch again.
    ///
    /// @return the addresses of these members; none if this node ran at another address, and so may be a copy
    public synchronized List<NodeAddress> trustFormerMembers(FormedCluster lastEpoch) {
        boolean ranHere = lastEpoch.lost().stream()
                .map(FormedCluster.Lost::member)
                .anyMatch(lost ->
                        lost.name().equals(ownAddress.name()) && isSameAddress(lost.address(), ownAddress.target()));
        if (!ranHere) {
            return List.of();
        }
        ClusterSettings known = configured.withMembersOf(lastEpoch);
        if (tls != null) {
            tls.setTrustedHosts(Stream.concat(configured.hosts().stream(), known.hosts().stream())
                    .toList());
        }
        return known.addresses();
    }

    /// Records the address that a member has reported with a heartbeat.
    public synchronized void recordReportedAddress(NodeId node, String address, long nanos) {
        FormedCluster formed = epoch;
        String name = formed == null ? null : formed.nameOf(node);
        NodeAddress reported =
                name == null || name.equals(ownAddress.name()) ? null : NodeAddress.parse(name + "=" + address);
        if (formed == null || reported == null) {
            return;
        }
        ReportedAddress lastReport = reportedAddresses.get(node);
        if (lastReport != null && lastReport.address().equals(reported)) {
            reportedAddresses.put(node, new ReportedAddress(reported, nanos));
        } else if (lastReport == null || nanos - lastReport.nanos() > PRECEDENCE_NANOS) {
            reportedAddresses.put(node, new ReportedAddress(reported, nanos));
            update(formed);
        }
    }

    private void update(FormedCluster formed) {
        ClusterSettings agreed = configured.withMembersOf(formed);
        Map<String, NodeAddress> addressesByName = new TreeMap<>();
        (isRelocated ? configured : agreed)
                .addresses()
                .forEach(address -> addressesByName.put(address.name(), address));
        for (ReportedAddress candidate : reportedAddresses.values()) {
            NodeAddress address = candidate.address();
            // A reported address replaces a known one only if the configuration or the epoch also has it.
            if (!addressesByName.containsKey(address.name()) || isIn(configured, address) || isIn(agreed, address)) {
                addressesByName.put(address.name(), withKnownSpelling(address, agreed));
            }
        }
        ClusterSettings next = new ClusterSettings(
                configured.terms(),
                List.copyOf(addressesByName.values()),
                configured.joinToken(),
                configured.joinsAtOnce());
        byName.replace(next.targets());
        peerAddresses.updateNodes(next.addresses());
        if (tls != null) {
            // Also trust the configured host of each member. A member can report that it runs there only if its
            // certificate is accepted.
            Stream<String> configuredHosts = formed.members().stream()
                    .flatMap(member -> configured.addressOf(member.name()).stream())
                    .map(NodeAddress::host);
            tls.setTrustedHosts(Stream.of(agreed.hosts().stream(), configuredHosts, expectedHosts(formed))
                    .flatMap(hosts -> hosts)
                    .toList());
        }
        current = next;
    }

    /// Returns the address in the spelling that is already in use. Connections are looked up by the text of their
    /// address, so the case of its letters must not change.
    private NodeAddress withKnownSpelling(NodeAddress address, ClusterSettings agreed) {
        return Stream.of(agreed, configured)
                .filter(known -> isIn(known, address))
                .flatMap(known -> known.addressOf(address.name()).stream())
                .findFirst()
                .orElse(address);
    }

    private static boolean isIn(ClusterSettings known, NodeAddress address) {
        return known.addressOf(address.name())
                .filter(candidate -> isSameAddress(candidate.target(), address.target()))
                .isPresent();
    }

    private static boolean isSameAddress(String candidate, String other) {
        return HostName.canonical(candidate).equals(HostName.canonical(other));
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
    public FormedCluster withAddressesInUse(FormedCluster formed) {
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
                                ? new FormedCluster.Lost(lost.member().at("", false), lost.replacement())
                                : lost)
                        .toList(),
                formed.planning(),
                formed.placement(),
                formed.functions(),
                formed.links());
    }

    /// Returns the hosts of the nodes that are expected to join: nodes that a draft announces, replacements of lost
    /// nodes, and nodes that self-repair has removed.
    private static Stream<String> expectedHosts(FormedCluster formed) {
        return Stream.of(
                        formed.planning().draft().stream()
                                .filter(Orders::isAnnounced)
                                .map(Planning.Change::value),
                        formed.lost().stream()
                                .filter(lost -> !lost.replacement().isEmpty())
                                .map(lost -> lost.member().address()),
                        formed.mayReturn().stream().map(FormedCluster.Member::address))
                .flatMap(addresses -> addresses)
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
