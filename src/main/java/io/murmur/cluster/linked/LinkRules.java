package io.murmur.cluster.linked;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides whether a link may be made, and whether it may be used.
///
/// @param own the greeting of this node
/// @param known the last greeting of each linked cluster that has sent one
public record LinkRules(Greeting own, List<Greeting> known, Safeguards safeguards) {

    private static final String REBUILD = "; rebuild that region from an empty cluster";

    /// Tells an operator which data a link leaves out.
    public static String describeLocalData(Namespaces namespaces) {
        List<String> local = namespaces.all().stream()
                .filter(namespace -> !namespace.isLeaderless())
                .map(Namespace::name)
                .toList();
        return (local.size() == namespaces.all().size()
                        ? "No namespace is active or passive, so this link carries no keys. "
                        : "A link carries all active and passive namespaces. ")
                + "These stay in each region: "
                + (local.isEmpty() ? "" : "the keys of raft and paxos namespaces (" + String.join(", ", local) + "), ")
                + "users, functions and channels.";
    }

    /// Returns why no data may cross a link, or null if it may.
    public @Nullable String problemOf(Link link, Greeting peer) {
        Link back = peer.links().to(own.cluster());
        if (!peer.cluster().equals(link.cluster())) {
            return "another cluster answers at " + link.address() + ": its id is " + peer.cluster() + ", not "
                    + link.cluster();
        } else if (safeguards.has(Safeguard.UNLINKED_NEVER_RETURNS)
                && (own.recovery() != link.ownRecovery() || peer.recovery() != link.peerRecovery())) {
            return (own.recovery() == link.ownRecovery() ? link.name() : "this cluster")
                    + " has run murmur recover, so it may hold deleted values. Unlink both sides, and rebuild one"
                    + " region from an empty cluster";
        }
        String conflict = conflictWith(link.name(), peer);
        if (conflict != null) {
            return conflict;
        } else if (back == null) {
            return link.name()
                    + " has not linked this cluster yet; run murmur plan link and murmur plan commit there. If that is"
                    + " refused, run murmur plan unlink "
                    + link.name() + " here";
        }
        return peer.hasMajority()
                ? null
                : "the node that answers at " + link.address() + " reaches no majority of its cluster";
    }

    /// Returns the objection that applies both to a new link and to an existing one.
    private @Nullable String conflictWith(String name, Greeting peer) {
        if (safeguards.has(Safeguard.UNLINKED_NEVER_RETURNS)) {
            if (peer.links().ended().contains(own.cluster())) {
                return name
                        + " has unlinked this cluster, and an unlinked cluster never returns; rebuild this region from"
                        + " an empty cluster";
            } else if (own.links().ended().contains(peer.cluster())) {
                return "the cluster at this address was unlinked, and an unlinked cluster never returns" + REBUILD;
            } else if (known.stream().anyMatch(third -> third.links().ended().contains(peer.cluster()))) {
                return "another region has unlinked " + name + ", and an unlinked cluster never returns" + REBUILD;
            }
        }
        List<String> onlyOwn = own.terms().stream()
                .filter(term -> !peer.terms().contains(term))
                .toList();
        List<String> onlyPeer = peer.terms().stream()
                .filter(term -> !own.terms().contains(term))
                .toList();
        return onlyOwn.isEmpty() && onlyPeer.isEmpty()
                ? null
                : "linked clusters need the same partitions and namespaces"
                        + (onlyOwn.isEmpty() ? "" : "; only this cluster has " + String.join(" and ", onlyOwn))
                        + (onlyPeer.isEmpty() ? "" : "; only " + name + " has " + String.join(" and ", onlyPeer));
    }

    /// Returns the links with a new one, or with a new address of an existing one.
    ///
    /// @param hasOwnKeys whether this cluster may hold leaderless keys, including deleted ones that are not purged
    ///     yet
    /// @param hasPeerKeys the same of the other cluster
    /// @throws PlanRefused if the clusters must not be linked
    public Links link(String name, String address, Greeting peer, boolean hasOwnKeys, boolean hasPeerKeys) {
        Links links = own.links();
        Link existing = links.named(name);
        Link sameCluster = links.to(peer.cluster());
        if (peer.cluster().equals(own.cluster())) {
            throw new PlanRefused(address + " is an address of this cluster itself");
        } else if (existing != null && existing.equals(sameCluster)) {
            return links.with(
                    new Link(name, address, existing.cluster(), existing.ownRecovery(), existing.peerRecovery()));
        } else if (existing != null) {
            throw new PlanRefused("the link " + name + " leads to the cluster " + existing.cluster()
                    + ", but another cluster answers at " + address
                    + ". If the region was rebuilt, first run murmur plan unlink " + name);
        } else if (sameCluster != null) {
            throw new PlanRefused("the cluster at " + address + " is already linked as " + sameCluster.name());
        } else if (links.current().size() >= Links.COUNT_MAX) {
            throw new PlanRefused("a cluster has at most " + Links.COUNT_MAX + " links");
        }
        String conflict = conflictWith(name, peer);
        if (conflict != null) {
            throw new PlanRefused(conflict);
        }
        boolean isOwnNew = isNew(own, hasOwnKeys, peer);
        boolean isPeerNew = isNew(peer, hasPeerKeys, own);
        if (!isOwnNew && !isPeerNew && !shareRegion(peer)) {
            throw new PlanRefused("both this cluster and " + name
                    + " have leaderless data, and nothing is merged. One of them must be empty, have all its"
                    + " nodes running, and never have been linked to another cluster. Deleted keys count for"
                    + " about a minute");
        }
        return links.with(new Link(name, address, peer.cluster(), own.recovery(), peer.recovery()))
                .withCopying(links.isCopying() || (isOwnNew && !isPeerNew));
    }

    /// Returns whether a cluster has no history of its own, and has begun to join no other group of regions. A cluster
    /// that was once linked has clocks that cover foreign writes, even if it is empty now.
    private static boolean isNew(Greeting cluster, boolean hasKeys, Greeting other) {
        return !hasKeys
                && cluster.links().ended().isEmpty()
                && cluster.links().current().stream()
                        .allMatch(link -> link.cluster().equals(other.cluster())
                                || other.links().includes(link.cluster()));
    }

    /// Returns whether one of the two clusters already gets the other's data through a third.
    private boolean shareRegion(Greeting peer) {
        return known.stream()
                .anyMatch(third -> third.links().includes(own.cluster())
                        && third.links().includes(peer.cluster())
                        && peer.links().includes(third.cluster()));
    }

    /// Returns the links without the named one. This cluster also remembers the clusters that the removed cluster
    /// had unlinked.
    ///
    /// @throws PlanRefused if there is no such link
    public Links unlink(String name) {
        Links links = own.links();
        Link link = links.named(name);
        if (link == null) {
            throw new PlanRefused("there is no link " + name + "; murmur status lists the links");
        }
        List<Link> remaining =
                links.current().stream().filter(other -> !other.equals(link)).toList();
        Set<ClusterId> ended = new LinkedHashSet<>(links.ended());
        Set<NodeId> lost = new TreeSet<>(links.lost());
        ended.add(link.cluster());
        for (Greeting peer : known) {
            if (peer.cluster().equals(link.cluster())) {
                peer.nodes().forEach(node -> lost.add(node.id()));
                lost.addAll(peer.lost());
                peer.links().ended().stream()
                        .filter(other -> !other.equals(own.cluster()) && !links.includes(other))
                        .forEach(ended::add);
            }
        }
        return new Links(remaining, List.copyOf(ended), List.copyOf(lost), links.isCopying() && !remaining.isEmpty());
    }
}
