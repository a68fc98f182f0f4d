package io.murmur.leaderless.antientropy.link;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.LinkSpools;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.moves.MoveGate;
import io.murmur.leaderless.antientropy.pull.Fetch;
import io.murmur.leaderless.antientropy.pull.FetchQueue;
import io.murmur.leaderless.antientropy.pull.Offer;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Budget;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state machine that exchanges writes with linked clusters, for the partitions whose gateway is this node. It
/// announces this cluster's writes, and fetches the writes that linked clusters announce. It fetches them even if it
/// is not the gateway, so the clusters need not agree on who is. Not thread-safe.
///
/// The state is not persistent. A node that becomes a gateway announces and fetches the partition once, because it
/// does not know what the previous gateway has left undone. Each gateway also compares its partitions with the
/// linked clusters regularly. The comparison finds missed purges. If a link is broken, it also lets writes arrive
/// by way of a third region.
public final class LinkMachine implements ClusterMachine<LinkInput, LinkNotice> {

    /// The maximum number of `Fetch` tasks. Further announcements are ignored, and their senders resend them later.
    private static final int FETCHES_MAX = 256;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final class Link {
        private final Outbound outbound;
        private final PageSize pageSize;
        private final LinkSpools spools;
        /// The partitions that this node has not fetched since it became their gateway, or since a cut.
        private final NavigableSet<Integer> unfetched = new TreeSet<>();

        private final NavigableSet<Integer> uncompared = new TreeSet<>();
        /// The partitions in which the [MoveGate] has held writes of this link for long, as of the last tick.
        private List<Integer> overdue = List.of();

        private long nextRevocationNanos;
        private boolean isUp;
        /// Until this time, no exchange begins while the link works for only some nodes.
        private long settledNanos;

        private boolean isComplete;
        private long nextFetchNanos;
        private long nextComparisonNanos;

        Link(Outbound outbound, LinkSpools spools, LinkSettings settings, Now now) {
            this.spools = spools;
            this.outbound = outbound;
            this.pageSize = new PageSize(settings.pulls().pageBytes());
            this.nextFetchNanos = now.nanos();
            this.nextRevocationNanos = now.nanos();
            this.nextComparisonNanos = now.nanosAfterMillis(settings.compareMillis());
        }

        /// After a cut, the nodes connect one by one. A temporary gateway would fetch the same backlog as the next.
        boolean isSettled(Now now) {
            return isUp && (isComplete || now.hasReached(settledNanos));
        }
    }

    private final LinkSettings settings;
    private final DialogueTable dialogues;
    private final Correlations correlations;
    private final BooleanSupplier hasCompleteData;
    private final Budget budget;
    private final MoveGate moves;
    private final Map<ClusterId, Link> links = new LinkedHashMap<>();
    private final FetchQueue fetches = new FetchQueue(FETCHES_MAX, this::newContext);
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
        this.moves = new MoveGate(settings.moves(), dialogues);
    }

    @Override
    public void on(LinkInput input, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        if (cluster.linked().isEmpty() && links.isEmpty()) {
            return;
        }
        follow(cluster, now);
        if (!hasCompleteData.getAsBoolean() && settings.pulls().safeguards().has(Safeguard.LINK_NEEDS_COMPLETE_DATA)) {
            fetches.removeIf(_ -> true);
            moves.discardAll();
            return;
        }
        Outputs<LinkNotice> guarded = moves.guard(out, now);
        handle(throughGate(input, cluster, now, out), cluster, now, guarded);
        moves.advance(new MoveOwner(cluster, now, guarded), cluster, now, out);
    }

    /// Passes an input to the [MoveGate], and returns it as the pulls must see it.
    private LinkInput throughGate(LinkInput input, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        moves.follow(cluster);
        if (input instanceof LinkInput.Stored(var reply)) {
            moves.onStored(reply, now);
        } else if (input instanceof LinkInput.AboutMoves(var from, var message)) {
            moves.onMessage(from, message, cluster, now, out);
        }
        if (moves.takeDiscarded()) {
            fetches.stream().forEach(Fetch::abandon);
        }
        return input instanceof LinkInput.Answered(var from, var reply)
                ? new LinkInput.Answered(from, moves.onReply(from, reply, cluster, now))
                : input;
    }

    private final class MoveOwner implements MoveGate.Owner {
        private final ClusterState cluster;
        private final Now now;
        private final Outputs<LinkNotice> out;

        MoveOwner(ClusterState cluster, Now now, Outputs<LinkNotice> out) {
            this.cluster = cluster;
            this.now = now;
            this.out = out;
        }

        @Override
        public void onStored(ReplicaReply reply) {
            handle(new LinkInput.Stored(reply), cluster, now, out);
        }

        @Override
        public void spread(List<Integer> partitions) {
            out.publish(new LinkNotice.Arrived(partitions));
        }

        @Override
        public void fetch(List<Integer> partitions) {
            links.values()
                    .forEach(link -> partitions.stream().filter(gateways::get).forEach(link.unfetched::add));
            List<Integer> ofOthers = partitions.stream()
                    .filter(partition -> !gateways.get(partition))
                    .toList();
            cluster.linked().all().forEach(linked -> revoke(ofOthers, linked, out));
        }
    }

    /// Takes back the confirmations of partitions, so that a linked cluster announces them again.
    private static void revoke(List<Integer> partitions, LinkedCluster linked, Outputs<?> out) {
        Map<NodeId, List<Integer>> byGateway = new TreeMap<>();
        for (int partition : partitions) {
            NodeId gateway = linked.gatewayOf(partition);
            if (gateway != null && Feature.HELD_MOVES.isAvailableAt(linked.level())) {
                byGateway.computeIfAbsent(gateway, _ -> new ArrayList<>()).add(partition);
            }
        }
        byGateway.forEach(
                (gateway, revoked) -> out.send(gateway, new SyncMessage.PullEnded(Fetch.UNANNOUNCED, revoked)));
    }

    private void handle(LinkInput input, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        var step = new FetchStep(cluster, now, out);
        switch (input) {
            case LinkInput.AboutMoves _ -> {}
            case LinkInput.Changed(var partitions) -> onChanged(partitions, now);
            case LinkInput.Notified(var from, var unpushed) -> onNotified(from, unpushed, null, cluster);
            case LinkInput.Offered(var from, var offered, var page) -> onOffered(from, offered, page, cluster);
            case LinkInput.Confirmed(var from, var ended) -> onConfirmed(from, ended, cluster, now);
            case LinkInput.Answered(var from, var reply) -> onAnswered(from, reply, step);
            case LinkInput.Served(var to, var request, var reply) -> onServed(to, request, reply, cluster, out);
            case LinkInput.Stored(var reply) -> fetches.onStored(reply, now, step);
            case LinkInput.Ticked(var freeing) -> {
                fetches.tick(now, step);
                tick(freeing, cluster, now, out);
            }
        }
        for (Link link : links.values()) {
            if (link.isSettled(now)) {
                link.outbound.send(cluster, now, out);
            }
        }
        fetches.advance(step, cluster, now, step);
    }

    /// Returns the age of the oldest write of this node's partitions that a linked cluster may lack, or 0.
    public long behindMillis(ClusterId linked, Now now) {
        Link link = links.get(linked);
        return link == null ? 0 : link.outbound.behindNanos(now) / NANOS_PER_MILLI;
    }

    /// Returns whether the first announcements or fetches since a start, a cut or a change of gateway are unfinished.
    public boolean isCatchingUp(ClusterId linked) {
        Link link = links.get(linked);
        return link == null || link.outbound.isCatchingUp() || !link.unfetched.isEmpty();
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
        boolean hasUnlinked = links.keySet().retainAll(cluster.linked().ids());
        for (LinkedCluster linked : cluster.linked().all()) {
            boolean isNew = !links.containsKey(linked.id());
            Link link = links.computeIfAbsent(
                    linked.id(),
                    _ -> new Link(
                            new Outbound(linked, correlations, settings), new LinkSpools(linked.id()), settings, now));
            ClusterState other = linked.state();
            if (!link.isUp) {
                link.settledNanos = now.nanosAfterMillis(settings.settleMillis());
            }
            link.isUp = linked.downSinceMillis() == LinkedCluster.UP;
            link.isComplete = other != null
                    && other.members().stream().allMatch(other::isReachable)
                    && cluster.linked().cutOff().isEmpty();
            link.outbound.follow(linked, cluster);
            link.unfetched.removeIf(partition -> !gateways.get(partition));
            link.uncompared.removeIf(partition -> !gateways.get(partition));
            gateways.stream().forEach(partition -> {
                if (isNew || !before.get(partition)) {
                    link.outbound.takeOver(partition, now);
                    link.unfetched.add(partition);
                } else if (linked.gatewayOf(partition) == null) {
                    link.unfetched.add(partition);
                }
            });
        }
        fetches.stream().forEach(fetch -> fetch.checkPeer(cluster, !hasUnlinked));
        // The next gateway fetches these partitions too.
        before.andNot(gateways);
        fetches.stream()
                .filter(fetch -> fetch.unfetched().stream().anyMatch(before::get))
                .forEach(Fetch::stopFetching);
    }

    private @Nullable Link linkOf(NodeId node, ClusterState cluster) {
        LinkedCluster linked = cluster.linked().clusterOf(node);
        return linked == null ? null : links.get(linked.id());
    }

    private void onChanged(List<Integer> partitions, Now now) {
        for (int partition : partitions) {
            if (gateways.get(partition)) {
                links.values().forEach(link -> link.outbound.add(partition, now.nanos()));
            }
        }
    }

    private void onConfirmed(NodeId from, SyncMessage.PullEnded ended, ClusterState cluster, Now now) {
        Link source = linkOf(from, cluster);
        if (ended.correlation() != Fetch.UNANNOUNCED) {
            links.values().forEach(link -> link.outbound.onEnded(from, ended, now));
        } else if (source != null) {
            ended.failed().stream()
                    .filter(gateways::get)
                    .forEach(partition -> source.outbound.add(partition, now.nanos()));
        }
    }

    private void onNotified(NodeId from, SyncMessage.Unpushed unpushed, @Nullable Offer offer, ClusterState cluster) {
        if (fetches.find(from, unpushed.correlation()) == null
                && unpushed.partitions().stream().allMatch(partition -> cluster.epochOf(partition) != 0)
                && cluster.linked().isConnected(from)
                && cluster.isReachable(from)
                && fetches.size() < FETCHES_MAX) {
            fetches.add(new Fetch(from, unpushed, Fetch.Kind.DELTAS, offer, cluster));
        }
    }

    private void onOffered(NodeId from, SyncMessage.Offered offered, SyncReply.MissingSent page, ClusterState cluster) {
        links.values().forEach(link -> link.outbound.standing().onArrived(page));
        var offer = new Offer(offered.assumed(), page, settings.pulls().safeguards());
        onNotified(from, new SyncMessage.Unpushed(offered.correlation(), offered.partitions()), offer, cluster);
    }

    private void onAnswered(NodeId from, SyncReply reply, FetchStep step) {
        Link source = linkOf(from, step.cluster);
        if (source != null && reply instanceof SyncReply.MissingSent page) {
            source.pageSize.onReply(page, step.now);
            links.values().forEach(link -> link.outbound.standing().onArrived(page));
        }
        fetches.onReply(from, reply, step.now, step);
        if (firstCopy != null) {
            firstCopy.onReply(from, reply, step.cluster);
        }
    }

    private void onServed(NodeId to, SyncRequest request, SyncReply reply, ClusterState cluster, Outputs<?> out) {
        Link requester = linkOf(to, cluster);
        if (request instanceof SyncRequest.SendDeltas(var missing) && reply instanceof SyncReply.DeltasSent deltas) {
            if (requester != null) {
                requester.outbound.standing().onServed(to, missing, deltas.page());
            } else if (to.equals(cluster.self())) {
                links.values().forEach(link -> link.outbound.onRead(missing, deltas, out));
            }
        } else if (requester != null
                && request instanceof SyncRequest.SendMissing missing
                && reply instanceof SyncReply.MissingSent page) {
            requester.outbound.standing().onServed(to, missing, page);
        }
    }

    private void tick(Set<Integer> freeing, ClusterState cluster, Now now, Outputs<LinkNotice> out) {
        for (LinkedCluster linked : cluster.linked().all()) {
            Link link = Objects.requireNonNull(links.get(linked.id()));
            link.outbound.tick(now, out);
            link.overdue = moves.overdueOf(linked);
            if (!link.isSettled(now)) {
                continue;
            }
            if (now.hasReached(link.nextRevocationNanos) && !link.overdue.isEmpty()) {
                link.nextRevocationNanos = now.nanosAfterMillis(settings.resendMillis());
                revoke(link.overdue, linked, out);
            }
            if (now.hasReached(link.nextFetchNanos) && !link.unfetched.isEmpty()) {
                link.nextFetchNanos = now.nanosAfterMillis(settings.resendMillis());
                NavigableSet<Integer> due = new TreeSet<>(link.unfetched);
                fetchesFrom(linked).forEach(fetch -> fetch.unfetched().forEach(due::remove));
                addFetches(due, Integer.MAX_VALUE, Fetch.Kind.DELTAS, linked, cluster);
            }
            if (now.hasReached(link.nextComparisonNanos)) {
                link.nextComparisonNanos = now.nanosAfterMillis(settings.compareMillis());
                gateways.stream()
                        .filter(partition -> !freeing.contains(partition))
                        .forEach(link.uncompared::add);
            }
            if (fetchesFrom(linked).noneMatch(fetch -> fetch.kind() == Fetch.Kind.COMPARISON)) {
                addFetches(link.uncompared, 1, Fetch.Kind.COMPARISON, linked, cluster);
            }
        }
        watchFirstCopy(cluster, now, out);
    }

    private Stream<Fetch> fetchesFrom(LinkedCluster linked) {
        return fetches.stream().filter(fetch -> linked.knows(fetch.peer()));
    }

    /// Turns partitions into tasks. Those without a reachable gateway stay in the set.
    private void addFetches(
            NavigableSet<Integer> partitions,
            int tasksMax,
            Fetch.Kind kind,
            LinkedCluster linked,
            ClusterState cluster) {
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
                    .limit(Outbound.PARTITIONS_MAX)
                    .toList();
            taken.forEach(partitions::remove);
            fetches.add(new Fetch(peer, new SyncMessage.Unpushed(Fetch.UNANNOUNCED, taken), kind, null, cluster));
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

    private ExchangePhase.Context newContext(NodeId peer) {
        ExchangeSettings pulls = settings.pulls();
        var requests = new RequestSender(pulls.retryMillis(), pulls.attemptsMax(), dialogues.open(), peer);
        ClusterState cluster = Objects.requireNonNull(lastSeen);
        return ExchangePhase.Context.forSinglePhase(cluster.self(), peer, pulls, requests, budget)
                .spooling(Objects.requireNonNull(linkOf(peer, cluster)).spools.newSpooler(cluster));
    }

    /// Takes the outputs and the results of the fetches during one step.
    private final class FetchStep implements Outputs<ExchangeNotice>, FetchQueue.Listener {

        private final ClusterState cluster;
        private final Now now;
        private final Outputs<LinkNotice> out;

        FetchStep(ClusterState cluster, Now now, Outputs<LinkNotice> out) {
            this.cluster = cluster;
            this.now = now;
            this.out = out;
        }

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            Message adapted = switch (message) {
                case SyncRequest.SendMissing missing -> adapt(missing, to);
                case SyncRequest.SendDeltas(var missing) -> new SyncRequest.SendDeltas(adapt(missing, to));
                default -> message;
            };
            out.send(to, adapted, timeoutMillis);
        }

        /// Gives a request the page size of its link. Each cluster has its own partition epochs, so the request must
        /// also name those of the peer.
        private SyncRequest.SendMissing adapt(SyncRequest.SendMissing request, NodeId peer) {
            ClusterState other = cluster.linked().stateOf(peer);
            Link link = linkOf(peer, cluster);
            if (other == null || link == null) {
                return request;
            }
            int extraBytes = Math.max(0, request.bytesMax() - settings.pulls().pageBytes());
            return new SyncRequest.SendMissing(
                    request.correlation(),
                    request.known().stream()
                            .map(own -> new ReplicaClock(
                                    own.partition(), other.epochOf(own.partition()), 0, 0, own.clock()))
                            .toList(),
                    link.pageSize.onRequest(request.correlation(), now) + extraBytes);
        }

        @Override
        public void publish(Message progress) {
            // The link counts its own bytes.
        }

        @Override
        public void onPulled(Fetch fetch, Fetch.Ended ended) {
            out.publish(new LinkNotice.Arrived(ended.pulled()));
            Link link = linkOf(fetch.peer(), cluster);
            if (link != null) {
                ended.fetched().forEach(link.unfetched::remove);
            }
        }

        @Override
        public boolean mayCompare(int partition) {
            return moves.mayCompare(partition);
        }

        @Override
        public boolean onIdle(Fetch fetch) {
            if (fetch.announcement() != Fetch.UNANNOUNCED) {
                // Nearly every move is held for a moment. Reporting that would pause the partition's next writes.
                Set<Integer> failed = new TreeSet<>(fetch.unfetched());
                Link link = linkOf(fetch.peer(), cluster);
                if (link != null) {
                    link.overdue.stream().filter(fetch.partitions()::contains).forEach(failed::add);
                }
                out.send(fetch.peer(), new SyncMessage.PullEnded(fetch.announcement(), List.copyOf(failed)));
            }
            return true;
        }
    }
}
