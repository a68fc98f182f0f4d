package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Rules that keep a founder from forming a second cluster. Founders are the nodes that formed a cluster.
///
/// A founder's configuration does not name the members that joined later. A founder that has lost its disk therefore
/// looks like the first node of a new cluster, until one of those members contacts it. A single founder therefore also
/// remembers its cluster outside its data directory.
public final class Founders {

    private Founders() {}

    /// Returns the member called `name`, or else the last lost node of that name. Returns null if the cluster has
    /// neither.
    static FormedCluster.@Nullable Member memberOrLostNamed(FormedCluster formed, String name) {
        FormedCluster.Member member = formed.member(name);
        return member != null
                ? member
                : formed.lost().reversed().stream()
                        .map(FormedCluster.Lost::member)
                        .filter(lost -> lost.name().equals(name))
                        .findFirst()
                        .orElse(null);
    }

    /// Returns whether the members are exactly the founders, and no node was declared lost.
    static boolean hasOnlyFounders(FormedCluster formed) {
        return formed.lost().isEmpty()
                && formed.members().stream()
                        .map(FormedCluster.Member::name)
                        .toList()
                        .equals(formed.terms().members());
    }

    /// Returns whether `ownCluster` was formed as a duplicate of `otherCluster`. That is the case if both have the
    /// same founders, and this node has the name and the address of one of them. The test is strict because a mere
    /// mistake in an address must not stop a serving cluster.
    static boolean isDuplicateOf(FormedCluster ownCluster, FormedCluster otherCluster, String name, String address) {
        FormedCluster.Member founder = memberOrLostNamed(otherCluster, name);
        return founder != null
                && founder.address().equalsIgnoreCase(address)
                && ownCluster.terms().nodes().equals(otherCluster.terms().nodes());
    }

    /// Returns the address of the cluster's only founder if that node was declared lost, and otherwise null. Members
    /// keep contacting this address, because the founder gets no heartbeats and may be started again with an empty
    /// data directory.
    public static @Nullable String addressOfLostFounder(FormedCluster formed) {
        List<String> founders = formed.terms().members();
        FormedCluster.Member founder = founders.size() == 1 ? memberOrLostNamed(formed, founders.getFirst()) : null;
        // A founder whose name or address belongs to a current member was not lost, or has been replaced.
        return founder == null
                        || founder.address().isEmpty()
                        || formed.members().stream()
                                .anyMatch(member -> member.address().equals(founder.address())
                                        || member.name().equals(founder.name()))
                ? null
                : founder.address();
    }

    /// Returns whether the member `name` would form a second cluster with this configuration, if it lost its disk
    /// while no other member could reach it.
    public static boolean wouldFormAlone(ClusterTerms configured, String name, FormedCluster formed) {
        return configured.nodes().equals(List.of(name)) && formed.members().size() > 1;
    }

    /// Returns whether the node with the data directory `self` must remember the epoch `formed` outside that
    /// directory. A node that has left its cluster is free to form another one, but a node that was declared lost
    /// is not.
    public static boolean mustRemember(ClusterTerms configured, String name, NodeId self, FormedCluster formed) {
        return formed.lostNodes().contains(self)
                ? configured.nodes().equals(List.of(name))
                : formed.nameOf(self) != null && wouldFormAlone(configured, name, formed);
    }

    /// Returns whether `stored` is an epoch with a single member, from before the remembered epoch of that cluster.
    public static boolean isOutgrown(FormedCluster stored, FormedCluster remembered) {
        return stored.cluster().equals(remembered.cluster())
                && stored.members().size() == 1
                && stored.epoch() < remembered.epoch();
    }

    /// Returns a warning with the configuration line that prevents a second cluster.
    public static String configurationAdvice(String name, FormedCluster formed) {
        return "murmur.cluster.nodes of " + name + " names no other member. If " + name + " loses its disk and starts"
                + " while no member can reach it, it may form a second, empty cluster. Add this line to the end of its"
                + " configuration file: " + configurationLine(formed);
    }

    /// Returns the setting that names all members.
    public static String configurationLine(FormedCluster formed) {
        return formed.members().stream()
                .filter(member -> !member.address().isEmpty())
                .map(member -> "\"" + member.name() + "=" + member.address() + "\"")
                .collect(Collectors.joining(", ", "murmur.cluster.nodes = [", "]"));
    }
}
