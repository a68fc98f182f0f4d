package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.config.settings.ClusterRules;
import io.murmur.config.settings.LinkAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds `plan link` and `plan unlink` to epochs. Unlike other changes, they depend on the answers of other clusters,
/// which the epoch actor must not wait for. So they are worked out before each proposal. Thread-safe.
public final class LinkPlans {

    private static final Logger LOG = LoggerFactory.getLogger(LinkPlans.class);

    private final EpochHost host;
    private final Function<List<Planning.Change>, Links> resolver;
    private final AtomicBoolean isEndingCopy = new AtomicBoolean();

    /// @param resolver returns the links after some changes, or throws [PlanRefused]. It may block
    public LinkPlans(EpochHost host, Function<List<Planning.Change>, Links> resolver) {
        this.host = host;
        this.resolver = resolver;
    }

    static Planning.Change parseLink(String name, String url) {
        if (url.contains("@") || name.contains("@")) {
            throw new PlanRefused("the address of a link is stored and shown, so it must not contain a password; set"
                    + " murmur.links.user and murmur.links.password on all nodes instead");
        } else if (!LinkAddress.isName(name)) {
            throw new PlanRefused("the name of a link has " + LinkAddress.NAME_DESCRIPTION);
        } else if (LinkAddress.parse(url) == null) {
            throw new PlanRefused("the address of a link is " + LinkAddress.FORMAT_DESCRIPTION);
        }
        return new Planning.Change(Planning.Kind.LINK, name, url);
    }

    static List<Planning.Change> linkChangesOf(List<Planning.Change> changes) {
        return changes.stream().filter(change -> change.kind().isOfLinks()).toList();
    }

    /// Checks that the draft with one more change could be committed.
    void check(Planning.Change added) {
        List<Planning.Change> changes =
                new ArrayList<>(linkChangesOf(host.formed().planning().draft()));
        changes.removeIf(other -> other.kind() == added.kind() && other.name().equals(added.name()));
        changes.add(added);
        requireNoSloppyQuorums(host.formed().withLinks(resolve(changes)));
    }

    private Links resolve(List<Planning.Change> changes) {
        if (!host.features().has(Feature.LINKS)) {
            throw new PlanRefused("not all members run a version that supports links; upgrade all of them first");
        }
        return resolver.apply(changes);
    }

    /// Extends a commit by the changes of links among its changes. Blocks while it asks the other clusters.
    ///
    /// @param changesOf returns the changes that the commit takes from an epoch
    BiFunction<FormedCluster, Viewpoint, FormedCluster> extend(
            BiFunction<FormedCluster, Viewpoint, FormedCluster> commit,
            Function<FormedCluster, List<Planning.Change>> changesOf) {
        FormedCluster asked = host.formed();
        List<Planning.Change> changes = changesOf.apply(asked);
        Links links = changes.isEmpty() ? null : resolve(changes);
        return (current, viewpoint) -> {
            if (!changesOf.apply(current).equals(changes)
                    || (links != null && !current.links().equals(asked.links()))) {
                throw new PlanRefused("the links have changed meanwhile; try again");
            }
            FormedCluster next = commit.apply(current, viewpoint).withLinks(links == null ? current.links() : links);
            requireNoSloppyQuorums(next);
            return next;
        };
    }

    /// A fallback node may hold a deleted value, and the other regions do not ask it before they purge.
    static void requireNoSloppyQuorums(FormedCluster epoch) {
        if (!epoch.links().current().isEmpty()
                && ClusterRules.namespacesOf(Objects.requireNonNullElse(epoch.nextRules(), epoch.rules()))
                        .hasSloppyNamespace()) {
            throw new PlanRefused("linked clusters cannot have a namespace with sloppy = on");
        }
    }

    /// Proposes the epoch in which this cluster's first copy is complete, unless that proposal is under way.
    public void endCopy() {
        if (host.isStarted() && isEndingCopy.compareAndSet(false, true)) {
            var _ = host.propose((current, viewpoint) -> Orders.renewStewards(current, viewpoint)
                            .withLinks(current.links().withCopying(false)))
                    .whenComplete((_, failure) -> {
                        isEndingCopy.set(false);
                        if (failure == null) {
                            LOG.info("This region has copied the data of its linked clusters, and serves leaderless"
                                    + " keys");
                        }
                    });
        }
    }

    /// Returns what an operator should know before a draft is committed.
    static List<String> notesOf(FormedCluster formed, FormedCluster preview) {
        List<String> notes = new ArrayList<>();
        for (Planning.Change change : linkChangesOf(formed.planning().draft())) {
            if (change.kind() == Planning.Kind.UNLINK) {
                notes.add("An unlinked cluster never returns with its data. Writes of " + change.name()
                        + " that have not arrived are lost here, and that region needs murmur rebuild-region."
                        + (formed.links().isCopying() ? " This region has not copied all data yet." : ""));
            } else if (formed.links().named(change.name()) == null) {
                notes.add(LinkRules.describeLocalData(ClusterRules.namespacesOf(formed.rules())));
            }
        }

        if (!formed.links().current().isEmpty()
                && !termsOf(formed.rules())
                        .equals(termsOf(Objects.requireNonNullElse(preview.nextRules(), preview.rules())))) {
            notes.add("No data crosses a link while its regions have different namespaces. Make the same change in all"
                    + " regions, before clients use it.");
        }
        return notes.stream().distinct().toList();
    }

    private static List<String> termsOf(FormedCluster.Rules rules) {
        return Greeting.termsOf(0, ClusterRules.namespacesOf(rules), false);
    }
}
