package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Rules for founders: the nodes that formed a cluster. Their configuration does not name members that joined later.
/// So a founder that has lost its disk looks like the first node of a new cluster, until such a member calls it.
public final class Founders {

    private Founders() {}

    /// The member `name`, or else the last lost node of that name; null if the cluster has neither.
    static FormedCluster.@Nullable Member namesake(FormedCluster formed, String name) {
        FormedCluster.Member member = formed.member(name);
        return member != null
                ? member
                : formed.lost().reversed().stream()
                        .map(FormedCluster.Lost::was)
                        .filter(lost -> lost.name().equals(name))
                        .findFirst()
                        .orElse(null);
    }

    /// Whether no node has joined or left since the cluster was formed.
    static boolean areAllMembers(FormedCluster formed) {
        return formed.lost().isEmpty()
                && formed.members().stream()
                        .map(FormedCluster.Member::name)
                        .toList()
                        .equals(formed.terms().members());
    }

    /// Whether `own` repeats the formation of `other`: it has the same founders, and this node has the name and the
    /// address of one of them. A mere mistake in an address must not stop a cluster that serves.
    static boolean isRepetition(FormedCluster own, FormedCluster other, String name, String address) {
        FormedCluster.Member founder = namesake(other, name);
        return founder != null
                && founder.address().equalsIgnoreCase(address)
                && own.terms().nodes().equals(other.terms().nodes());
    }

    /// The address of the only founder if it was declared lost; else null. Members keep calling it, because it gets no
    /// heartbeats any more and may be started again with an empty data directory.
    public static @Nullable String addressOfLost(FormedCluster formed) {
        List<String> founders = formed.terms().members();
        FormedCluster.Member founder = founders.size() == 1 ? namesake(formed, founders.getFirst()) : null;
        return founder == null
                        || founder.address().isEmpty()
                        || formed.members().stream()
                                .anyMatch(member -> member.address().equals(founder.address())
                                        || member.name().equals(founder.name()))
                ? null
                : founder.address();
    }

    /// Whether the member `name` would form a second cluster with this configuration if it lost its disk while no
    /// other member can reach it.
    public static boolean wouldFormAlone(ClusterTerms configured, String name, FormedCluster formed) {
        return configured.nodes().equals(List.of(name)) && formed.members().size() > 1;
    }

    /// Tells the operator which line prevents that.
    public static String advice(String name, FormedCluster formed) {
        String nodes = formed.members().stream()
                .filter(member -> !member.address().isEmpty())
                .map(member -> "\"" + member.name() + "=" + member.address() + "\"")
                .collect(Collectors.joining(", "));
        return "murmur.cluster.nodes of " + name + " names no other member. If " + name + " loses its disk and starts"
                + " while no member can reach it, it forms a second, empty cluster. Add this line to the end of its"
                + " configuration file: murmur.cluster.nodes = [" + nodes + "]";
    }
}
