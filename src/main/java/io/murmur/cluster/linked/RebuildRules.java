package io.murmur.cluster.linked;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decides whether `murmur rebuild-region` may run in this region, and which links the region has afterwards.
///
/// @param own the greeting of this node
/// @param greeter returns the greeting of the cluster at an address, or throws [PlanRefused]
public record RebuildRules(Greeting own, Function<String, Greeting> greeter) {

    /// What the command does.
    ///
    /// @param links the links of the next epoch. If the data is discarded, they have a new id, and the caller
    ///     sets its epoch
    /// @param discards false if an earlier run of the command has discarded the data
    /// @param notes what the operator must do elsewhere, or should know
    public record Plan(Links links, boolean discards, List<String> notes) {}

    /// Decides what the command does with the source `name`.
    ///
    /// @param url the address of the source, or null for that of the existing link
    /// @param newId an id that no cluster has had
    /// @throws PlanRefused if the region cannot be refilled from that source
    public Plan plan(String name, @Nullable String url, ClusterId newId) {
        Link existing = own.links().named(name);
        String address = url != null ? url : existing == null ? null : existing.address();
        if (address == null) {
            List<String> names = own.links().current().stream().map(Link::name).toList();
            throw new PlanRefused("this region has no link " + name + "; its links are " + names
                    + ". Check the name, and that this is the region to rebuild. For a new source, give its address"
                    + " too: --from " + name + "=rediss://HOST:PORT, or redis:// without TLS");
        }
        Greeting source = greeter.apply(address);
        if (url == null
                && existing != null
                && !existing.cluster().equals(source.cluster())
                && !source.links().isRebuilt()) {
            throw new PlanRefused("another cluster than the linked one answers at " + address
                    + ". To copy that one, give its address: --from " + name + "=" + address);
        }
        requireHealthy(name, address, source);

        Group group = new Group(name, source);
        group.links.add(new Link(name, address, source.cluster(), own.recovery(), source.recovery()));
        source.links().current().forEach(group::add);
        group.finish();

        if (existing != null && isRebuiltFrom(source, existing)) {
            Links links = own.links();
            for (Link link : group.links) {
                Link sameName = links.named(link.name());
                boolean isMissing =
                        !links.includes(link.cluster()) && !links.ended().contains(link.cluster());
                if (sameName == null ? isMissing : sameName.equals(existing)) {
                    links = links.with(link);
                }
            }
            return new Plan(links, false, group.notes);
        }
        return new Plan(freshLinks(group.links, source, newId), true, group.notes);
    }

    /// Greets the source of a plan that discards the data once more.
    ///
    /// @throws PlanRefused if the source has been rebuilt since the plan was made, or is no longer healthy
    public void confirmSource(Plan plan) {
        Link link = Objects.requireNonNull(plan.links().to(plan.links().origin().source()));
        Greeting source = greeter.apply(link.address());
        if (!source.links().idOf(source.cluster()).equals(link.cluster())) {
            throw new PlanRefused(
                    link.name() + " has been rebuilt or replaced meanwhile, so nothing was discarded here");
        }
        requireHealthy(link.name(), link.address(), source);
    }

    private void requireHealthy(String name, String address, Greeting source) {
        String difference = new LinkRules(own, List.of(), Safeguards.ALL).differenceTo(name, source);
        if (isOwnId(source.cluster())) {
            throw new PlanRefused(address + " is an address of this region itself, or of a copy of it");
        }
        requireLevel("this region", own);
        requireLevel(name, source);
        if (source.links().isCopying()) {
            throw new PlanRefused(name + " is itself still copying its data; name a region that has all of it");
        } else if (LinkRules.hasGoneBack(source)) {
            throw refusedSource(name, "has gone back in time");
        } else if (own.links().ended().contains(source.cluster())
                && source.links().includes(own.cluster())) {
            throw refusedSource(name, "was unlinked by this region");
        } else if (!source.hasMajority()) {
            throw new PlanRefused("the node that answers at " + address + " reaches no majority of its cluster");
        } else if (difference != null) {
            throw new PlanRefused(difference);
        }
    }

    private static void requireLevel(String name, Greeting region) {
        if (!Feature.REGION_REBUILD.isAvailableAt(region.level())) {
            throw new PlanRefused("all nodes of all regions must run Murmur 0.8 or later, but " + name
                    + " is at feature level " + region.level() + "; upgrade it first");
        }
    }

    private static PlanRefused refusedSource(String name, String reason) {
        return new PlanRefused(name + " " + reason + ", so it may be the region to rebuild. If its data is the best"
                + " that is left, first unlink the other regions there");
    }

    private boolean isOwnId(ClusterId cluster) {
        return cluster.equals(own.cluster());
    }

    /// Returns whether an earlier run of the command is under way or has succeeded, and nothing has undone it.
    private boolean isRebuiltFrom(Greeting source, Link link) {
        Links links = own.links();
        return links.isRebuilt()
                && link.cluster().equals(source.cluster())
                && link.peerRecovery() == source.recovery()
                && !LinkRules.hasGoneBack(own)
                && !source.links().ended().contains(own.cluster())
                && (!links.isCopying() || links.origin().source().equals(source.cluster()));
    }

    /// The region's former ids count as unlinked. So a node that has missed this rebuild cannot pass for the region.
    private Links freshLinks(List<Link> links, Greeting source, ClusterId newId) {
        Set<ClusterId> ended = new LinkedHashSet<>(source.links().ended());
        own.links().ended().stream()
                .filter(cluster -> !source.links().includes(cluster))
                .forEach(ended::add);
        ended.add(own.cluster());
        links.forEach(link -> ended.remove(link.cluster()));
        Links fresh = new Links(
                List.of(),
                List.copyOf(ended),
                source.links().lost(),
                true,
                new Links.Origin(source.cluster(), newId, 0));
        for (Link link : links) {
            fresh = fresh.with(link);
        }
        return fresh.withoutLost(own.nodes().stream().map(Greeting.Node::id).toList());
    }

    /// The regions that the rebuilt one must link: the source, and those that the source has linked.
    private final class Group {
        private final String sourceName;
        private final Greeting source;
        private final List<Link> links = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private final Map<String, Optional<Greeting>> answers = new TreeMap<>();

        /// Whether the source has a link that leads to this region, or may.
        private boolean hasPlace;

        Group(String sourceName, Greeting source) {
            this.sourceName = sourceName;
            this.source = source;
        }

        private @Nullable Greeting answerAt(String address) {
            return answers.computeIfAbsent(address, _ -> {
                        try {
                            return Optional.of(greeter.apply(address));
                        } catch (PlanRefused _) {
                            return Optional.empty();
                        }
                    })
                    .orElse(null);
        }

        private boolean leadsTo(Link link, ClusterId cluster) {
            Greeting answer = answerAt(link.address());
            return answer != null && answer.cluster().equals(cluster);
        }

        /// Handles one link of the source. The address that this region already uses is preferred to the source's.
        void add(Link theirs) {
            Link ours = own.links().current().stream()
                    .filter(link -> link.cluster().equals(theirs.cluster()) || leadsTo(link, theirs.cluster()))
                    .findFirst()
                    .orElse(null);
            if (isOwnId(theirs.cluster()) || (ours == null && leadsTo(theirs, own.cluster()))) {
                addOwnPlace(theirs);
            } else if (ours != null || leadsTo(theirs, theirs.cluster())) {
                addThird(ours == null ? theirs : ours, theirs);
            } else {
                hasPlace = true;
                notes.add(sourceName + " links " + theirs.name() + " at " + theirs.address()
                        + ", which does not answer from here. If that is this region, and its address has changed, "
                        + linkAdvice(theirs.name())
                        + " If it is another region, run this command again when it answers.");
            }
        }

        private void addOwnPlace(Link theirs) {
            hasPlace = true;
            Greeting answer = answerAt(theirs.address());
            if (answer == null || !isOwnId(answer.cluster())) {
                notes.add(sourceName + " links this region at " + theirs.address()
                        + ", where it does not answer from here. If its address has changed, "
                        + linkAdvice(theirs.name()));
            } else if (answer.nodes().stream().noneMatch(this::isOwnProcess)) {
                throw new PlanRefused("this region is a copy: the original answers at " + theirs.address() + ", where "
                        + sourceName + " expects it. To replace the original, stop it first");
            }
        }

        private boolean isOwnProcess(Greeting.Node node) {
            long process = node.state().processId();
            return process != ClusterState.SILENT
                    && own.nodes().stream().anyMatch(member -> member.state().processId() == process);
        }

        /// @param route the name and the address of the new link
        private void addThird(Link route, Link theirs) {
            if (links.stream().anyMatch(link -> link.name().equals(route.name()))) {
                throw new PlanRefused(route.name() + " would be the name of two regions; give the source another one");
            }
            Greeting third = leadsTo(route, theirs.cluster()) ? answerAt(route.address()) : null;
            if (third == null) {
                notes.add(route.name() + " does not answer at " + route.address()
                        + ". Its link comes up when it returns.");
            } else if (third.links().ended().contains(source.cluster())) {
                throw refusedSource(sourceName, "was unlinked by " + route.name());
            } else if (LinkRules.hasGoneBack(third)) {
                notes.add(route.name() + " has gone back in time too. Its link comes up when you have rebuilt it.");
            } else {
                requireLevel(route.name(), third);
                if (hasUnlinkedThisRegion(third)) {
                    notes.add(unlinkedNote(route.name()));
                }
            }
            // The source's number of recoveries keeps a region out that has run `murmur recover` since.
            links.add(new Link(route.name(), route.address(), theirs.cluster(), own.recovery(), theirs.peerRecovery()));
        }

        private boolean hasUnlinkedThisRegion(Greeting third) {
            return third.links().current().stream()
                    .noneMatch(link -> isOwnId(link.cluster())
                            || own.links().ended().contains(link.cluster())
                            || !leadsTo(link, link.cluster()));
        }

        void finish() {
            if (links.size() > Links.COUNT_MAX) {
                throw new PlanRefused("a cluster has at most " + Links.COUNT_MAX + " links");
            } else if (!hasPlace) {
                notes.addFirst(unlinkedNote(sourceName));
            }
        }

        private static String unlinkedNote(String name) {
            return name
                    + " has no link to this region. Once the data is discarded, run there: bin/murmur plan link NAME"
                    + " URL, with a name for this region and its address, and then bin/murmur plan commit.";
        }

        private static String linkAdvice(String name) {
            return "run in each other region, once the data is discarded: bin/murmur plan link " + name
                    + " URL, and then bin/murmur plan commit.";
        }
    }
}
