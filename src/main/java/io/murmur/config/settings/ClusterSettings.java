package io.murmur.config.settings;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The settings that all nodes of a cluster have in common.
///
/// @param terms the settings that nodes compare when they form the cluster
/// @param addresses the configured nodes and this node, sorted by name
/// @param joinToken the token with which a node joins the cluster, or an empty string if none is configured
/// @param joinsAtOnce whether this node gets its replicas as soon as it is admitted, without a plan from an operator
public record ClusterSettings(ClusterTerms terms, List<NodeAddress> addresses, String joinToken, boolean joinsAtOnce) {

    public ClusterSettings(ClusterTerms terms, List<NodeAddress> addresses) {
        this(terms, addresses, "", false);
    }

    public ClusterSettings {
        addresses = List.copyOf(addresses);
    }

    /// Returns the address of a node. The result is empty if these settings have no address for the node, even if it
    /// is a member.
    public Optional<NodeAddress> addressOf(String name) {
        return addresses.stream().filter(address -> address.name().equals(name)).findFirst();
    }

    /// Returns the `host:port` of each node, by name.
    public Map<String, String> targets() {
        return addresses.stream().collect(Collectors.toMap(NodeAddress::name, NodeAddress::target));
    }

    /// Returns these settings with the addresses of the members of a running cluster added. An address in the
    /// configuration file takes precedence unless the cluster has fixed another one. Operators can therefore change
    /// an address by editing the files.
    public ClusterSettings withMembersOf(FormedCluster formed) {
        Map<String, NodeAddress> addressesByName = new TreeMap<>();
        addresses.forEach(address -> addressesByName.put(address.name(), address));
        for (FormedCluster.Member member : formed.members()) {
            NodeAddress agreedAddress = NodeAddress.parse(member.name() + "=" + member.address());
            if (agreedAddress != null && (member.isAddressFixed() || !addressesByName.containsKey(member.name()))) {
                addressesByName.put(member.name(), agreedAddress);
            }
        }
        return new ClusterSettings(terms, List.copyOf(addressesByName.values()), joinToken, joinsAtOnce);
    }

    /// Returns the hosts of the configured nodes, spelled as in the configuration.
    public List<String> hosts() {
        return addresses.stream().map(NodeAddress::host).toList();
    }
}
