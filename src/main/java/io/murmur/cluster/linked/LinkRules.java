package io.murmur.cluster.linked;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether a link may be made, and whether it may be used.
///
/// @param own the greeting of this node
/// @param known the last greeting of each linked cluster that has sent one
public record LinkRules(Greeting own, List<Greeting> known, Safeguards safeguards) {

    private static final String NEVER_RETURNS =
            ", and an unlinked cluster never returns with its data; run murmur rebuild-region there";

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
            return "another cluster answers at " + link.address() + ". If it replaces " + link.name()
                    + ", run murmur rebuild-region there";
        } else if (safeguards.has(Safeguard.UNLINKED_NEVER_RETURNS)
                && (own.recovery() != link.ownRecovery() || peer.recovery() != link.peerRecovery())) {
            return (own.recovery() == link.ownRecovery() ? link.name() : "this cluster")
                    + " has run murmur recover, so it may hold deleted values; run murmur rebuild-region in that"
                    + " region";
        }
        String conflict = conflictWith(link.name(), peer);
        if (conflict != null) {
            return conflict;
        } else if (back == null && own.links().isRebuilt() && own.links().isCopying()) {
            return link.name()
                    + " has not linked this rebuilt region yet. It does so by itself if one of its links leads"
                    + " here. Otherwise run murmur plan link and murmur plan commit there";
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
        String bar = barOf(name, peer, false, false);
        return bar != null ? bar : differenceTo(name, peer);
    }

    /// Returns the unlink that keeps the two clusters apart, or null. A cluster that has never had a key is harmless.
    private @Nullable String barOf(String name, Greeting peer, boolean isOwnUnused, boolean isPeerUnused) {
        if (isPeerUnused || !safeguards.has(Safeguard.UNLINKED_NEVER_RETURNS)) {
            return null;
        } else if (!isOwnUnused && peer.links().ended().contains(own.cluster())) {
            return name + " has unlinked this cluster, and an unlinked cluster never returns with its data; run murmur"
                    + " rebuild-region --from " + name + " here";
        } else if (!isOwnUnused && own.links().ended().contains(peer.cluster())) {
            return "the cluster at this address was unlinked" + NEVER_RETURNS;
        }
        return known.stream().anyMatch(third -> third.links().ended().contains(peer.cluster()))
                ? "another region has unlinked " + name + NEVER_RETURNS
                : null;
    }

    /// Returns how the settings of the two clusters differ, or null if they may be linked.
    @Nullable
    String differenceTo(String name, Greeting peer) {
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
    /// @param prober asks the cluster at an address, and throws [PlanRefused] if that fails
    /// @throws PlanRefused if the clusters must not be linked
    public Links link(String name, String address, Content content, Function<String, Probe> prober) {
        Probe probe = prober.apply(address);
        Greeting peer = probe.greeting();
        Links links = own.links();
        Link existing = links.named(name);
        Link sameCluster = links.to(peer.cluster());
        if (peer.cluster().equals(own.cluster())) {
            throw new PlanRefused(address + " is an address of this cluster itself");
        } else if (existing != null && existing.equals(sameCluster)) {
            return links.with(
                    new Link(name, address, existing.cluster(), existing.ownRecovery(), existing.peerRecovery()));
        } else if (existing != null && isSuccessor(existing, peer)) {
            return replace(name, address, peer);
        } else if (existing != null) {
            throw new PlanRefused("the link " + name + " exists, but another cluster answers at " + address
                    + ". If that replaces the region, run murmur rebuild-region there, or first run murmur plan unlink "
                    + name);
        } else if (sameCluster != null) {
            throw new PlanRefused("the cluster at " + address + " is already linked as " + sameCluster.name());
        } else if (links.current().size() >= Links.COUNT_MAX) {
            throw new PlanRefused("a cluster has at most " + Links.COUNT_MAX + " links");
        }
        String bar = barOf(name, peer, content == Content.UNUSED, probe.content() == Content.UNUSED);
        String conflict = bar != null ? bar : differenceTo(name, peer);
        Link replaced =
                peer.links().isRebuilt() ? linksEndedBy(peer).findFirst().orElse(null) : null;
        if (conflict != null) {
            throw new PlanRefused(conflict);
        } else if (replaced != null) {
            throw new PlanRefused("the cluster at " + address + " was rebuilt in place of " + replaced.name()
                    + "; link it under that name, or first run murmur plan unlink " + replaced.name());
        }
        Probe self = new Probe(own, content);
        boolean isOwnNew = isNew(self, peer, prober);
        boolean isPeerNew = isNew(probe, own, prober);
        if (!isOwnNew && !isPeerNew && !copiesFrom(own, peer) && !copiesFrom(peer, own) && !shareRegion(peer)) {
            throw new PlanRefused("both this cluster and " + name
                    + " have leaderless data, and nothing is merged. One of them must be empty, have all its"
                    + " nodes running, and be linked only to empty regions that can be reached from here. Deleted keys"
                    + " count for about a minute. murmur rebuild-region empties a region");
        }
        Links linked = with(name, address, peer);
        boolean awaitsData = peer.links().isCopying() && !copiesFrom(peer, own) && canNameSource(peer);
        return links.isCopying() || !isOwnNew || (isPeerNew && !awaitsData) || copiesFrom(peer, own)
                ? linked
                : linked.withCopying(true).withSource(canNameSource(own) ? peer.cluster() : ClusterId.NONE);
    }

    /// Returns whether `peer`, which answers at the address of `link`, was rebuilt to take the place of that link's
    /// cluster. It must have linked this cluster, and have no other data than that of this group of regions.
    public boolean isSuccessor(Link link, Greeting peer) {
        return peer.links().isRebuilt()
                && !isInGroupOf(own, peer.cluster())
                && !peer.links().includes(link.cluster())
                && peer.links().includes(own.cluster())
                && (copiesFrom(peer, own) || shareRegion(peer))
                && peer.hasMajority()
                && linksEndedBy(peer).allMatch(link::equals)
                && conflictWith(link.name(), peer) == null
                && !hasGoneBack(own);
    }

    /// Returns whether a region knows that it may hold values which the others have deleted.
    static boolean hasGoneBack(Greeting region) {
        return region.hasGoneBack()
                || region.links().current().stream().anyMatch(link -> link.ownRecovery() != region.recovery());
    }

    private Stream<Link> linksEndedBy(Greeting peer) {
        return own.links().current().stream()
                .filter(link -> peer.links().ended().contains(link.cluster()));
    }

    /// Returns the links in which the [successor][#isSuccessor] has taken the place of the named cluster.
    public Links replace(String name, String address, Greeting successor) {
        Links unlinked = unlink(name).withCopying(own.links().isCopying());
        return new LinkRules(own.withLinks(unlinked), known, safeguards).with(name, address, successor);
    }

    /// Returns the members of this cluster and of the linked ones. None of them is lost, even if another region still
    /// lists it so. A rebuilt region keeps the ids of its nodes.
    List<NodeId> livingNodes() {
        return Stream.concat(Stream.of(own), known.stream())
                .flatMap(region -> region.nodes().stream())
                .map(Greeting.Node::id)
                .toList();
    }

    private Links with(String name, String address, Greeting peer) {
        return own.links()
                .with(new Link(name, address, peer.cluster(), own.recovery(), peer.recovery()))
                .withoutEnded(peer.cluster())
                .withoutLost(peer.nodes().stream().map(Greeting.Node::id).toList());
    }

    private static boolean canNameSource(Greeting cluster) {
        return Feature.REGION_REBUILD.isAvailableAt(cluster.level());
    }

    private static boolean isInGroupOf(Greeting member, ClusterId cluster) {
        return member.cluster().equals(cluster) || member.links().includes(cluster);
    }

    /// Returns whether a cluster takes its first copy from `other`, or from a region that is linked with `other`.
    private static boolean copiesFrom(Greeting cluster, Greeting other) {
        return cluster.links().isCopying()
                && isInGroupOf(other, cluster.links().origin().source());
    }

    /// Returns whether a cluster brings no data into the group of `other`: neither its own, nor that of a region
    /// outside this group that it is linked with, directly or not.
    private static boolean isNew(Probe cluster, Greeting other, Function<String, Probe> prober) {
        Set<ClusterId> seen = new LinkedHashSet<>(List.of(cluster.greeting().cluster()));
        Deque<Probe> unchecked = new ArrayDeque<>(List.of(cluster));
        for (Probe next = unchecked.poll(); next != null; next = unchecked.poll()) {
            if (hasHistory(next)) {
                return false;
            }
            for (Link link : next.greeting().links().current()) {
                if (isInGroupOf(other, link.cluster()) || !seen.add(link.cluster())) {
                    continue;
                }
                // Without a named source, a region could take its first copy from an empty one.
                boolean mayAsk = canNameSource(next.greeting()) && seen.size() <= Links.COUNT_MAX;
                Probe third = mayAsk ? probeOf(link, prober) : null;
                if (third == null) {
                    return false;
                }
                unchecked.add(third);
            }
        }
        return true;
    }

    /// A cluster that has unlinked another one may have clocks that cover foreign writes, even if it is empty now.
    private static boolean hasHistory(Probe cluster) {
        return switch (cluster.content()) {
            case UNUSED -> false;
            case EMPTY -> !cluster.greeting().links().ended().isEmpty();
            case KEYS -> true;
        };
    }

    private static @Nullable Probe probeOf(Link link, Function<String, Probe> prober) {
        try {
            Probe probe = prober.apply(link.address());
            return probe.greeting().cluster().equals(link.cluster()) ? probe : null;
        } catch (PlanRefused _) {
            return null;
        }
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
        Links unlinked = new Links(remaining, List.copyOf(ended), List.copyOf(lost), false, links.origin())
                .withCopying(links.isCopying() && !remaining.isEmpty());
        return link.cluster().equals(links.origin().source()) ? unlinked.withSource(ClusterId.NONE) : unlinked;
    }
}
