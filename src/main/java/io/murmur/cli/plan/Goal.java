package io.murmur.cli.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/// The state that `murmur plan apply` should bring a cluster into.
///
/// @param rules the number of replicas, the namespaces and the limits of the databases
/// @param stated tests whether the configuration states a key for a namespace, instead of omitting it
/// @param nodes the nodes that should hold data; empty if the members should stay as they are
/// @param zones the zones by node name. Other nodes keep their zones.
/// @param hasAllZones false if more zones will be known after the rollout
/// @param keepsUnlisted whether the cluster may have namespaces that `rules` lacks
/// @param keepsProtections whether omitted settings stay if their defaults would weaken a namespace
/// @param isBeforeRollout whether the nodes have yet to be started, stopped or restarted to match the goal. In that
///     case all changes are checked, but only surplus nodes leave.
/// @param links the address of each linked cluster, by name. Other links stay
record Goal(
        FormedCluster.Rules rules,
        BiPredicate<String, String> stated,
        int partitions,
        List<String> nodes,
        Map<String, String> zones,
        boolean hasAllZones,
        boolean keepsUnlisted,
        boolean keepsProtections,
        boolean isBeforeRollout,
        Map<String, String> links) {

    /// Returns whether the node should be a member in the end.
    boolean keeps(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    Goal withZones(Map<String, String> allZones) {
        return new Goal(
                rules,
                stated,
                partitions,
                nodes,
                allZones,
                true,
                keepsUnlisted,
                keepsProtections,
                isBeforeRollout,
                links);
    }

    Goal withRules(FormedCluster.Rules next) {
        return new Goal(
                next,
                stated,
                partitions,
                nodes,
                zones,
                hasAllZones,
                keepsUnlisted,
                keepsProtections,
                isBeforeRollout,
                links);
    }

    boolean states(String namespace, String key) {
        return stated.test(namespace, key);
    }
}
