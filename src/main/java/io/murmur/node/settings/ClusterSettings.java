package io.murmur.node.settings;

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
/// @param addresses the configured nodes and this one, ordered by name
/// @param joinToken empty if there is none
/// @param joinsAtOnce whether this node, if it is admitted, gets its replicas without a plan of an operator
public record ClusterSettings(ClusterTerms terms, List<NodeAddress> addresses, String joinToken, boolean joinsAtOnce) {

    public ClusterSettings(ClusterTerms terms, List<NodeAddress> addresses) {
        this(terms, addresses, "", false);
    }

    public ClusterSettings {
        addresses = List.copyOf(addresses);
    }

    /// The address of a node; empty if the node is not configured here, even if it is a member.
    public Optional<NodeAddress> addressOf(String name) {
        return addresses.stream().filter(address -> address.name().equals(name)).findFirst();
    }

    /// The addresses by name.
    public Map<String, String> targets() {
        return addresses.stream().collect(Collectors.toMap(NodeAddress::name, NodeAddress::target));
    }

    /// The same settings with the addresses of the members of a running cluster. Those of this file hold unless the
    /// cluster has fixed another one, so that an address can be changed by editing the files.
    public ClusterSettings with(FormedCluster formed) {
        Map<String, NodeAddress> all = new TreeMap<>();
        addresses.forEach(address -> all.put(address.name(), address));
        for (FormedCluster.Member member : formed.members()) {
            NodeAddress agreed = NodeAddress.parse(member.name() + "=" + member.address());
            if (agreed != null && (member.isAddressFixed() || !all.containsKey(member.name()))) {
                all.put(member.name(), agreed);
            }
        }
        return new ClusterSettings(terms, List.copyOf(all.values()), joinToken, joinsAtOnce);
    }

    /// The hosts of the configured nodes, as they are written there.
    public List<String> hosts() {
        return addresses.stream().map(NodeAddress::host).toList();
    }
}
