package io.murmur.membership.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.linked.RebuildRules;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.server.http.status.RebuildDocument;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proposes the epochs of `murmur rebuild-region`: in the region that is rebuilt, the one that discards its data, and
/// in each other region, the one that links the rebuilt region in place of its predecessor. Thread-safe.
///
/// Regions that are rebuilt from each other at the same time must not all discard their data. So a region notes its
/// epoch, then *claims* its source, which decides an epoch of its own, and then discards its data only in the epoch
/// that follows the noted one. A claim that comes too late to prevent a discard sees it, and is refused. In a cycle,
/// each region would have to be claimed before it claims the next one, which is impossible. A claim leaves no state,
/// so an interrupted rebuild needs no cleanup.
public final class RegionRebuilds {

    private static final Logger LOG = LoggerFactory.getLogger(RegionRebuilds.class);

    /// This node's view of its own region and of the others.
    public interface Regions {
        LinkRules rules();

        /// Asks the cluster at an address. Blocks, and throws [PlanRefused] if that fails.
        Greeting greet(String address);

        /// Like [#greet], but the other cluster replies with [RegionRebuilds#onClaim].
        Greeting claim(String address);

        CompletionStage<Content> content();
    }

    private final EpochHost host;
    private final Regions regions;
    private final SecureRandom random = new SecureRandom();
    private final AtomicBoolean isReplacing = new AtomicBoolean();

    public RegionRebuilds(EpochHost host, Regions regions) {
        this.host = host;
        this.regions = regions;
    }

    /// Checks or begins the rebuild of this region. Blocks while it asks the other regions.
    ///
    /// @param arguments the source as `NAME` or `NAME=URL`, and one of the modes of [RebuildDocument]
    CompletionStage<RebuildDocument> rebuild(List<String> arguments) {
        if (arguments.size() != 2 || !RebuildDocument.MODES.contains(arguments.getLast())) {
            throw new PlanRefused("rebuild-region needs a source and one of " + RebuildDocument.MODES);
        }
        FormedCluster asked = host.formed();
        RebuildRules.Plan plan = planOf(arguments.getFirst());
        if (plan.discards()) {
            requireRebuildable(asked, plan.links());
        }
        boolean mayLoseKeys =
                plan.discards() && regions.content().toCompletableFuture().join() == Content.KEYS;
        LongFunction<RebuildDocument> document =
                epoch -> new RebuildDocument(epoch, plan.discards(), mayLoseKeys, plan.notes());

        String mode = arguments.getLast();
        if (mode.equals(RebuildDocument.CHECK) || plan.links().equals(asked.links())) {
            return CompletableFuture.completedFuture(document.apply(asked.epoch()));
        } else if (mayLoseKeys && !mode.equals(RebuildDocument.ACCEPT_LOSS)) {
            throw new PlanRefused("this region has got leaderless keys meanwhile; run the command again");
        }
        CompletionStage<FormedCluster> decided = plan.discards()
                ? discard(asked.links(), plan)
                : host.propose((current, viewpoint) -> withLinks(current, viewpoint, asked.links(), plan.links()));
        return decided.thenApply(epoch -> document.apply(epoch.epoch()));
    }

    private CompletionStage<FormedCluster> discard(Links expected, RebuildRules.Plan plan) {
        long epochBeforeClaim = host.formed().epoch();
        new RebuildRules(regions.rules().own(), regions::claim).confirmSource(plan);
        return host.propose((current, viewpoint) -> {
            if (current.epoch() != epochBeforeClaim) {
                throw new PlanRefused("this region has changed meanwhile, so nothing was discarded. Check that no other"
                        + " region is being rebuilt from this one, and run the command again");
            }
            FormedCluster next = withLinks(current, viewpoint, expected, plan.links());
            requireRebuildable(current, plan.links());
            Links.Origin origin = plan.links().origin();
            return next.withLinks(
                    plan.links().withOrigin(new Links.Origin(origin.source(), origin.id(), next.epoch())));
        });
    }

    /// Decides an epoch for a region that is about to be rebuilt from this one, and returns this region's greeting.
    public CompletionStage<Greeting> onClaim() {
        if (!host.isStarted()) {
            return CompletableFuture.failedFuture(new PlanRefused("the node is starting"));
        }
        // A node that restarts for a rebuild does not apply the decided epoch, so its own greeting has the old links.
        return host.propose(Orders::renewStewards)
                .thenApplyAsync(
                        decided -> regions.rules().own().withLinks(decided.links()), Thread::startVirtualThread);
    }

    private RebuildRules.Plan planOf(String source) {
        String[] parts = source.split("=", 2);
        String name = parts[0];
        String url =
                parts.length == 1 ? null : LinkPlans.parseLink(name, parts[1]).value();
        // A data directory stores the low half of the id, and 0 stands for no rebuild.
        ClusterId newId = new ClusterId(random.nextLong(), random.nextLong() | 1);
        return new RebuildRules(regions.rules().own(), regions::greet).plan(name, url, newId);
    }

    /// Refuses a rebuild that could not finish.
    private void requireRebuildable(FormedCluster epoch, Links links) {
        LinkPlans.requireNoSloppyQuorums(epoch.withLinks(links));
        String obstacle = host.obstacle();
        if (obstacle != null) {
            throw new PlanRefused(obstacle);
        } else if (epoch.planning().plan() != null) {
            // A joining replica may have reported data as copied that it now discards.
            throw new PlanRefused("a plan is running in this region; wait for its end, or abort it");
        }
        for (FormedCluster.Member member : epoch.members()) {
            if (host.isReachable(member.node()) && !host.isServing(member.node())) {
                throw new PlanRefused(member.name() + " has just started, or lacks data. Wait until murmur status shows"
                        + " that it serves. If most nodes were restored from copies, first run murmur recover");
            }
        }
        for (PartitionMap.ReplicaSet replicas : epoch.partitionMap().replicaSets()) {
            List<NodeId> nodes = replicas.nodes();
            if (nodes.stream().filter(host::isServing).count() < Quorums.majorityOf(nodes.size())) {
                throw new PlanRefused("too few nodes of this region are running to store the copy; start the others");
            }
        }
    }

    private static FormedCluster withLinks(FormedCluster current, Viewpoint viewpoint, Links expected, Links links) {
        if (!current.links().equals(expected)) {
            throw new PlanRefused("the links have changed meanwhile; try again");
        }
        return Orders.renewStewards(current, viewpoint).withLinks(links);
    }

    /// Handles the greeting of another cluster than the linked one at the address of `link`. If that is the rebuilt
    /// region, it takes over the link.
    public void onOtherCluster(Links.Link link, Greeting peer) {
        LinkRules rules = regions.rules();
        Links before = rules.own().links();
        if (host.isStarted()
                && before.current().contains(link)
                && rules.isSuccessor(link, peer)
                && isReplacing.compareAndSet(false, true)) {
            Links links = rules.replace(link.name(), link.address(), peer);
            var _ = host.propose((current, viewpoint) -> withLinks(current, viewpoint, before, links))
                    .whenComplete((_, failure) -> {
                        isReplacing.set(false);
                        if (failure == null) {
                            LOG.info("The region {} was rebuilt, and is linked again", link.name());
                        }
                    });
        }
    }
}
