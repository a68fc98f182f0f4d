package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.LinkSpools;
import io.murmur.leaderless.antientropy.Pull;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state machine that exchanges writes with linked clusters, for the partitions whose gateway is this node. It
/// announces this cluster's writes, and fetches the writes that linked clusters announce. Not thread-safe.
///
/// The state is not persistent. A node that becomes a gateway announces and fetches the partition once, because it
/// does not know what the previous gateway has left undone. Each gateway also compares its partitions with the
/// linked clusters regularly. The comparison finds missed purges. If a link is broken, it also lets writes arrive
/// by way of a third region.
public final class LinkMachine implements ClusterMachine<LinkInput, LinkNotice> {

    /// The maximum number of `Fetch` tasks. Further announcements are ignored, and their senders resend them later.
    private static final int FETCHES_MAX = 256;

    private static final class Link {
        private final Announcements announcements;
        private final LinkSpools spools;

        /// The partitions that this node must fetch without an announcement.
        private final NavigableSet<Integer> unfetched = new TreeSet<>();

        private final NavigableSet<Integer> uncompared = new TreeSet<>();
        /// The partitions that this node has not announced, or not fetched, with success since the link came up.
        private final BitSet unconfirmed = new BitSet();

        private final BitSet unreceived = new BitSet();
        private long nextFetchNanos;
        private long nextComparisonNanos;

        Link(Announcements announcements, LinkSpools spools, long nowNanos, long nextComparisonNanos) {
            this.spools = spools;
            this.announcements = announcements;
            this.nextFetchNanos = nowNanos;
            this.nextComparisonNanos = nextComparisonNanos;
        }
    }

    private final LinkSettings settings;
    private final DialogueTable dialogues;
    private final Correlations correlations;
    private final BooleanSupplier hasCompleteData;
    private final Budget budget;
    private final Map<ClusterId, Link> links = new LinkedHashMap<>();
    private final List<Fetch> fetches = new ArrayList<>();

    /// The partitions whose gateway this node is.
    private final BitSet gateways = new BitSet();

    private @Nullable ClusterState lastSeen;
    private @Nullable FirstCopy firstCopy;

    /// @param hasCompleteData returns false while this node lacks data, or may be an old copy
    public LinkMachine(LinkSettings settings, DialogueTable dialogues, BooleanSupplier hasCompleteData) {
        this.settings = settings;
        this.dialogues = dialogues;
        this.correlations = dialogues.openPermanent();
        this.hasCompleteData = hasCompleteData;
        this.budget = new Budget(settings.pulls().rate());
    }

    @Override
    public void on(LinkInput input, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        if (cluster.linked().isEmpty() && links.isEmpty()) {
            return;
        }
        follow(cluster, now);
        if (!hasCompleteData.getAsBoolean() && settings.pulls().safeguards().has(Safeguard.LINK_NEEDS_COMPLETE_DATA)) {
            fetches.clear();
            return;
        }
        switch (input) {
            case LinkInput.Changed(var partitions) -> onChanged(partitions, cluster, now, out);
            case LinkInput.Notified(var from, var unpushed) -> onNotified(from, unpushed, cluster);
            case LinkInput.Confirmed(var from, var ended) -> onConfirmed(from, ended, cluster, now, out);
            case LinkInput.Answered(var from, var reply) -> {
                stepAll((pull, to) -> pull.onReply(from, reply, now, to), cluster, out);
                if (firstCopy != null) {
                    firstCopy.onReply(from, reply, cluster);
                }
            }
            case LinkInput.Stored(var reply) -> stepAll((pull, to) -> pull.onStored(reply, now, to), cluster, out);
            case LinkInput.Ticked(var freeing) -> tick(freeing, cluster, now, out);
        }
        advanceFetches(cluster, now, out);
    }

    /// Returns the age of the oldest write of this node's partitions that a linked cluster may lack, or 0.
    public long behindMillis(ClusterId linked, Now now) {
        Link link = links.get(linked);
        return link == null ? 0 : link.announcements.behindMillis(now);
    }

    /// Returns whether the first announcements or fetches since a start, a cut or a change of gateway are unfinished.
    public boolean isCatchingUp(ClusterId linked) {
        Link link = links.get(linked);
        return link == null || link.unconfirmed.intersects(gateways) || link.unreceived.intersects(gateways);
    }

    /// Adapts to new links and to new gateways.
    @SuppressWarnings("ReferenceEquality") // A state that does not change stays the same object.
    private void follow(ClusterState cluster, Now now) {
        if (cluster == lastSeen) {
            return;
        }
        lastSeen = cluster;
        BitSet before = (BitSet) gateways.clone();
        gateways.clear();
        cluster.partitions().stream()
                .filter(partition -> cluster.self().equals(cluster.gatewayOf(partition)))
                .forEach(gateways::set);
        links.keySet().retainAll(cluster.linked().ids());
        for (LinkedCluster linked : cluster.linked().all()) {
            boolean isNew = !links.containsKey(linked.id());
            Link link = links.computeIfAbsent(
                    linked.id(),
                    _ -> new Link(
                            new Announcements(correlations, settings.resendMillis()),
                            new LinkSpools(linked.id()),
                            now.nanos(),
                            now.nanosAfterMillis(settings.compareMillis())));
            gateways.stream()
                    .filter(partition ->
                            isNew || !before.get(partition) || linked.downSinceMillis() != LinkedCluster.UP)
                    .forEach(partition -> {
                        link.unconfirmed.set(partition);
                        link.unreceived.set(partition);
                        link.announcements.add(partition, Math.min(now.wallMillis(), linked.behindSinceMillis()));
                        link.unfetched.add(partition);
                    });
        }
        fetches.stream().filter(fetch -> !fetch.hasPeer(cluster)).forEach(Fetch::abandon);
    }

    private Link linkOf(LinkedCluster linked) {
        return Objects.requireNonNull(links.get(linked.id()));
    }

    private void onChanged(List<Integer> partitions, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        for (LinkedCluster linked : cluster.linked().all()) {
            Announcements announcements = linkOf(linked).announcements;
            partitions.stream()
                    .filter(gateways::get)
                    .forEach(partition -> announcements.add(partition, now.wallMillis()));
            announcements.send(linked, now, out);
        }
    }

    private void onNotified(NodeId from, SyncMessage.Unpushed unpushed, ClusterState cluster) {
        boolean isKnown = fetches.stream().anyMatch(fetch -> fetch.isFor(from, unpushed.correlation()));
        boolean isValid = unpushed.partitions().stream().allMatch(partition -> cluster.epochOf(partition) != 0);
        if (!isKnown
                && isValid
                && cluster.linked().isConnected(from)
                && cluster.isReachable(from)
                && fetches.size() < FETCHES_MAX) {
            fetches.add(new Fetch(from, cluster, unpushed.partitions(), unpushed.correlation(), false));
        }
    }

    private void onConfirmed(
            NodeId from, SyncMessage.PullEnded ended, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        LinkedCluster linked = cluster.linked().clusterOf(from);
        if (linked != null) {
            linkOf(linked).announcements.onEnded(ended, now).forEach(linkOf(linked).unconfirmed::clear);
            linkOf(linked).announcements.send(linked, now, out);
        }
    }

    private void stepAll(
            BiConsumer<Pull, Outputs<ExchangeNotice>> action, ClusterState cluster, Outputs<LinkNotice> out) {
        fetches.forEach(fetch -> fetch.step(action, cluster, out));
    }

    private void tick(Set<Integer> freeing, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        stepAll((pull, to) -> pull.tick(now, to), cluster, out);
        for (LinkedCluster linked : cluster.linked().all()) {
            Link link = linkOf(linked);
            link.announcements.tick(linked, cluster, now, out);
            if (now.hasReached(link.nextFetchNanos) && !link.unfetched.isEmpty()) {
                link.nextFetchNanos = now.nanosAfterMillis(settings.resendMillis());
                addFetches(link.unfetched, Integer.MAX_VALUE, false, linked, cluster);
            }
            if (now.hasReached(link.nextComparisonNanos)) {
                link.nextComparisonNanos = now.nanosAfterMillis(settings.compareMillis());
                gateways.stream()
                        .filter(partition -> !freeing.contains(partition))
                        .forEach(link.uncompared::add);
            }
            if (fetches.stream().noneMatch(fetch -> fetch.comparesKeys() && linked.knows(fetch.peer()))) {
                addFetches(link.uncompared, 1, true, linked, cluster);
            }
        }
        watchFirstCopy(cluster, now, out);
    }

    /// Turns partitions into tasks. Those without a reachable gateway stay in the set.
    private void addFetches(
            NavigableSet<Integer> partitions,
            int tasksMax,
            boolean comparesKeys,
            LinkedCluster linked,
            ClusterState cluster) {
        partitions.removeIf(partition -> !gateways.get(partition));
        for (int tasks = 0; tasks < tasksMax && fetches.size() < FETCHES_MAX; tasks++) {
            NodeId peer = partitions.stream()
                    .flatMap(partition -> Stream.ofNullable(linked.gatewayOf(partition)))
                    .findFirst()
                    .orElse(null);
            if (peer == null) {
                return;
            }
            List<Integer> taken = partitions.stream()
                    .filter(partition -> peer.equals(linked.gatewayOf(partition)))
                    .limit(Announcements.PARTITIONS_MAX)
                    .toList();
            taken.forEach(partitions::remove);
            fetches.add(new Fetch(peer, cluster, taken, Fetch.UNANNOUNCED, comparesKeys));
        }
    }

    /// Tracks a new region's first copy of the data. Only the gateway of partition 0 does this.
    private void watchFirstCopy(ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        if (!cluster.linked().isCopying() || !gateways.get(0)) {
            firstCopy = null;
            return;
        }
        if (firstCopy == null) {
            firstCopy = new FirstCopy(correlations, settings.resendMillis() / 2, cluster);
        }
        firstCopy.tick(cluster, now, out);
    }

    /// Starts the pulls that can start, oldest task first, and ends the tasks that are done.
    private void advanceFetches(ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        if (fetches.stream().anyMatch(Fetch::mayStart)) {
            BitSet held = new BitSet();
            fetches.forEach(fetch -> fetch.heldPartitions().forEach(held::set));
            for (Fetch fetch : fetches) {
                if (fetch.mayStart()) {
                    fetch.start(held, peer -> newContext(cluster, peer), cluster, now, out);
                }
            }
        }
        for (Iterator<Fetch> all = fetches.iterator(); all.hasNext(); ) {
            Fetch fetch = all.next();
            if (fetch.isDone()) {
                all.remove();
                List<Integer> unfetched = fetch.finish(out);
                LinkedCluster linked = cluster.linked().clusterOf(fetch.peer());
                if (linked != null) {
                    linkOf(linked).unfetched.addAll(unfetched);
                    fetch.fetched().forEach(linkOf(linked).unreceived::clear);
                }
            }
        }
    }

    private ExchangePhase.Context newContext(ClusterState cluster, NodeId peer) {
        ExchangeSettings pulls = settings.pulls();
        var requests = new RequestSender(pulls.retryMillis(), pulls.attemptsMax(), dialogues.open());
        Link link = linkOf(Objects.requireNonNull(cluster.linked().clusterOf(peer)));
        return ExchangePhase.Context.forSinglePhase(cluster.self(), peer, pulls, requests, budget)
                .spooling(link.spools.newSpooler(cluster));
    }
}
