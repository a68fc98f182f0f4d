package io.murmur.replication.linked;

import io.murmur.actor.Outbox;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkFault;
import io.murmur.cluster.linked.LinkHealth;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.linked.LinkView;
import io.murmur.cluster.linked.RegionHeartbeat;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.config.settings.LinkLogin;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.membership.epochs.RegionRebuilds;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.redis.link.LinkService;
import io.murmur.server.redis.session.IncomingLink;
import io.murmur.transport.wire.message.Relayed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this node's connections to the linked clusters, turns their greetings into the state that the protocols read,
/// and routes the messages in both directions. Thread-safe.
public final class LinkHost implements LinkService, RegionRebuilds.Regions {

    private static final Logger LOG = LoggerFactory.getLogger(LinkHost.class);
    private static final double MILLIS_PER_SECOND = 1e3;

    /// How often the links are judged, which also takes in the heartbeats that have arrived.
    private static final long TICK_MILLIS = 200;

    /// The node, as this class sees it.
    public interface Node {
        Introduction self();

        /// Returns the history of this node's data directory.
        OwnProgress progress();

        /// Returns the description of this cluster.
        Greeting greeting();

        /// Returns the number of the last recovery that the node knows.
        long recovery();

        ClusterState cluster();

        void setLinked(LinkedClusters linked);

        Now now();

        /// Returns the free disk space above the reserve.
        long spareDiskBytes();

        /// See [LinkService#content].
        CompletionStage<Content> content();

        Outbox newOutbox();
    }

    /// What the gateway of this node last reported of a linked cluster.
    private record Lag(long behindMillis, boolean isCatchingUp) {
        static final Lag UNKNOWN = new Lag(0, true);
    }

    private final Node node;
    private final LinkDialer dialer;
    private final long messageBytesMax;
    private final LinkFile file;
    private final LinkView view;
    private final DiskTrend disk = new DiskTrend();
    private final Map<ClusterId, LinkConnection> connections = new ConcurrentHashMap<>();
    private final LinkLog log = new LinkLog();
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Thread ticker;
    private boolean isOpen;
    private volatile @Nullable RegionRebuilds rebuilds;
    private LinkedClusters published = LinkedClusters.NONE;

    // The threads of the protocols and of clients must not wait for the lock of this object, which is held while the
    // view is stored. They leave their inputs in these maps, and read the volatile fields.
    private final Map<Introduction, RegionHeartbeat> heartbeats = new ConcurrentHashMap<>();
    private final Map<NodeId, Relayed.Stamp> stamps = new ConcurrentHashMap<>();
    private final Map<ClusterId, Lag> lags = new ConcurrentHashMap<>();
    private volatile Map<ClusterId, LinkHealth> health = Map.of();
    private volatile boolean hasGoneBack;
    private volatile long judgedRecovery;

    /// Publishes the stored state of the links. They are down until [#open].
    public LinkHost(Node node, LinkLogin login, long messageBytesMax, LinkFile file) {
        this.node = node;
        this.dialer = new LinkDialer(login);
        this.messageBytesMax = messageBytesMax;
        this.file = file;
        this.view = file.read();
        refresh();
    }

    public synchronized void open() {
        isOpen = true;
        refresh();
    }

    public synchronized void close() {
        if (isOpen) {
            refresh();
            file.store(view, true);
        }
        isOpen = false;
        closed.countDown();
        connections.values().forEach(LinkConnection::close);
        connections.clear();
    }

    /// Follows the latest epoch, greetings and heartbeats.
    @SuppressWarnings("ReferenceEquality") // A state that does not change stays the same object.
    public synchronized void refresh() {
        Greeting own = node.greeting();
        takeInputs();
        LinkedClusters linked = view.update(own, node.self(), node.now());
        // The view is on disk before the node acts on it.
        file.store(view, linked != published || view.hasGoneBack() != hasGoneBack);
        Map<ClusterId, LinkHealth> judged = new HashMap<>();
        linked.ids().forEach(id -> judged.put(id, Objects.requireNonNull(view.healthOf(id))));
        published = linked;
        hasGoneBack = view.hasGoneBack();
        // No heartbeat may admit a process before its messages are accepted.
        node.setLinked(linked);
        health = judged;
        judgedRecovery = own.recovery();
        if (isOpen) {
            connect(own.links().current());
            judged.values().forEach(link -> log.record(link, node.now()));
        }
    }

    private void takeInputs() {
        Now now = node.now();
        // The stamps come first, because the heartbeats are checked against them.
        stamps.forEach((sender, stamp) -> view.onProgress(sender, stamp.boot(), stamp.progress()));
        heartbeats.forEach((sender, heartbeat) -> {
            heartbeats.remove(sender, heartbeat);
            view.onHeartbeat(heartbeat, now);
        });
        ClusterState cluster = node.cluster();
        lags.keySet().retainAll(cluster.linked().ids());
        lags.forEach((id, lag) ->
                view.onLag(id, lag.behindMillis(), !lag.isCatchingUp() && cluster.isReachable(cluster.self()), now));
    }

    private void connect(List<Link> links) {
        connections.values().removeIf(connection -> {
            boolean isObsolete = !links.contains(connection.link());
            if (isObsolete) {
                connection.close();
            }
            return isObsolete;
        });
        for (Link link : links) {
            if (!connections.containsKey(link.cluster())) {
                var connection = new LinkConnection(
                        link, dialer, new Results(), () -> node.now().wallMillis());
                connections.put(link.cluster(), connection);
                connection.start();
            }
        }
        if (ticker == null && !links.isEmpty()) {
            ticker = Thread.ofPlatform().daemon().name("murmur-regions").start(this::tickUntilClosed);
        }
    }

    private void tickUntilClosed() {
        try {
            while (!closed.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
                tick();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void tick() {
        if (!isOpen) {
            return;
        }
        refresh();
        if (health.values().stream().allMatch(LinkHealth::isUp)) {
            disk.clear();
        } else {
            disk.record(System.nanoTime(), node.spareDiskBytes());
        }
    }

    private final class Results implements LinkConnection.Listener {
        @Override
        public boolean onGreeting(LinkConnection source, Greeting greeting) {
            RegionRebuilds proposer = rebuilds;
            if (proposer != null && !greeting.cluster().equals(source.link().cluster())) {
                proposer.onOtherCluster(source.link(), greeting);
            }
            return record(source, () -> view.onGreeting(source.link(), node.greeting(), greeting));
        }

        @Override
        public @Nullable RegionHeartbeat heartbeat(LinkConnection source) {
            LinkHealth link = health.get(source.link().cluster());
            return link != null && link.usesHeartbeats() ? link.heartbeat(node.progress()) : null;
        }

        @Override
        public void onReply(LinkConnection source, @Nullable RegionHeartbeat reply) {
            var _ = record(source, () -> view.onReply(source.link().cluster(), reply));
        }

        @Override
        public void onFailure(LinkConnection source, RegionHeartbeat.Failure failure) {
            var _ = record(source, () -> view.onFailure(source.link().cluster(), failure.cause(), failure.text()));
        }
    }

    /// @return whether the link works
    private synchronized boolean record(LinkConnection source, Runnable change) {
        ClusterId linked = source.link().cluster();
        if (!source.equals(connections.get(linked))) {
            return false;
        }
        change.run();
        refresh();
        LinkHealth link = health.get(linked);
        return link != null && link.isUp();
    }

    private @Nullable RegionHeartbeat heartbeatFor(ClusterId linked) {
        LinkHealth link = health.get(linked);
        return link == null ? null : link.heartbeat(node.progress());
    }

    private boolean usesHeartbeats(@Nullable LinkedCluster linked) {
        LinkHealth link = linked == null ? null : health.get(linked.id());
        return link != null && link.usesHeartbeats();
    }

    /// Sends a message to a node of a linked cluster, and returns false if it was dropped.
    public boolean send(NodeId to, Message message) {
        ClusterState cluster = node.cluster();
        LinkedCluster linked = cluster.linked().clusterOf(to);
        LinkConnection connection = linked == null ? null : connections.get(linked.id());
        if (connection == null) {
            return false;
        }
        Relayed.Stamp stamp = usesHeartbeats(linked)
                ? new Relayed.Stamp(node.self().boot(), node.progress().synced())
                : null;
        Relayed relayed = Relayed.of(cluster, to, message, stamp);
        return relayed != null && connection.send(relayed);
    }

    /// Decodes a message that is meant for this node. Returns null if it must be dropped, or if it is a heartbeat.
    public @Nullable Message accept(Relayed relayed) {
        try {
            RegionHeartbeat heartbeat = relayed.heartbeat();
            if (heartbeat != null && connections.containsKey(heartbeat.cluster())) {
                heartbeats.put(heartbeat.sender(), heartbeat);
            }
            return heartbeat == null && isForThisProcess(relayed) ? open(relayed) : null;
        } catch (MalformedBytes malformed) {
            LOG.debug("Dropped a message of {}: {}", relayed.sender(), malformed.getMessage());
            return null;
        }
    }

    private boolean isForThisProcess(Relayed relayed) {
        ClusterState cluster = node.cluster();
        Introduction self = node.self();
        // A recovery ends the links at once, but they are judged again only with the next tick.
        return node.recovery() == judgedRecovery
                && relayed.target().equals(new Peer(self.node(), self.incarnation(), self.boot()))
                && relayed.isAdmittedBy(cluster, usesHeartbeats(cluster.linked().clusterOf(relayed.sender())));
    }

    private Message open(Relayed relayed) {
        Relayed.Stamp stamp = relayed.stamp();
        if (stamp != null) {
            stamps.merge(
                    relayed.sender(),
                    stamp,
                    (last, next) -> last.boot() == next.boot() && last.progress() > next.progress() ? last : next);
        }
        return relayed.message();
    }

    @Override
    public IncomingLink openIncoming() {
        return new LinkRelay(node::cluster, messageBytesMax, node.newOutbox(), this::heartbeatFor);
    }

    @Override
    public byte[] greeting() {
        return node.greeting().withGoneBack(hasGoneBack).encode();
    }

    @Override
    public CompletionStage<byte[]> claimAsSource() {
        return Objects.requireNonNull(rebuilds).onClaim().thenApply(Greeting::encode);
    }

    @Override
    public CompletionStage<Content> content() {
        return node.content();
    }

    @Override
    public List<String> linkedIds() {
        return node.cluster().linked().ids().stream().map(ClusterId::toString).toList();
    }

    @Override
    public int linkedReplicas() {
        return node.cluster().linked().replicasOf(0).size();
    }

    /// Records the age of the oldest write that a linked cluster may lack.
    public void recordLag(ClusterId linked, long millis, boolean isCatchingUp) {
        lags.put(linked, new Lag(millis, isCatchingUp));
    }

    /// Returns the links after these changes of a plan. Blocks while it asks the other clusters.
    ///
    /// @throws PlanRefused if a change is not possible
    public Links apply(List<Planning.Change> changes) {
        Greeting own = node.greeting().withGoneBack(hasGoneBack);
        for (Planning.Change change : changes) {
            if (change.kind() == Planning.Kind.UNLINK) {
                own = own.withLinks(rules(own).unlink(change.name()));
            } else if (change.kind() == Planning.Kind.LINK) {
                Content content = node.content().toCompletableFuture().join();
                own = own.withLinks(rules(own).link(change.name(), change.value(), content, dialer::probe));
            }
        }
        return own.links();
    }

    /// Sets the proposer of the epochs that the rebuild of another region needs. It is set before the node serves.
    public void setRebuilds(RegionRebuilds proposer) {
        rebuilds = proposer;
    }

    @Override
    public LinkRules rules() {
        return rules(node.greeting().withGoneBack(hasGoneBack));
    }

    @Override
    public Greeting greet(String address) {
        return dialer.greet(address);
    }

    @Override
    public Greeting claim(String address) {
        return dialer.claim(address);
    }

    @Override
    public String idOf(String clusterId) {
        return node.cluster().linked().own().toString();
    }

    private synchronized LinkRules rules(Greeting own) {
        return view.rules(own);
    }

    /// Returns the names of the nodes of all linked clusters, as `link/node`.
    public synchronized Map<NodeId, String> names() {
        Map<NodeId, String> names = new TreeMap<>();
        for (Link link : node.greeting().links().current()) {
            Stream.ofNullable(view.greetingOf(link.cluster()))
                    .flatMap(peer -> peer.nodes().stream())
                    .forEach(member -> names.put(member.id(), link.name() + "/" + member.name()));
        }
        return names;
    }

    public synchronized List<LinkStatus> status() {
        List<LinkStatus> all = new ArrayList<>();
        for (LinkedCluster linked : published.all()) {
            LinkConnection connection = connections.get(linked.id());
            LinkHealth link = health.get(linked.id());
            if (connection != null && link != null) {
                all.add(statusOf(linked, link, connection));
            }
        }
        return all;
    }

    private LinkStatus statusOf(LinkedCluster linked, LinkHealth link, LinkConnection connection) {
        LinkFault fault = link.fault();
        Lag lag = lags.getOrDefault(linked.id(), Lag.UNKNOWN);
        List<LinkFault> faults = fault == null ? link.impairments() : List.of(fault);
        return new LinkStatus(
                link.link().name(),
                link.link().address(),
                linked.id().toString(),
                fault != null ? LinkStatus.DOWN : published.isCopying() ? LinkStatus.COPYING : LinkStatus.UP,
                fault == null ? null : fault.text(),
                Math.max(0, node.now().wallMillis() - linked.downSinceMillis()) / MILLIS_PER_SECOND,
                lag.behindMillis() / MILLIS_PER_SECOND,
                connection.roundTripSeconds(),
                connection.clockOffsetSeconds(),
                connection.sentBytes(),
                connection.uncompressedBytes(),
                fault == null ? null : disk.secondsUntilFull(),
                fault != null ? null : LinkStatus.conditionOf(!faults.isEmpty(), lag.isCatchingUp()),
                faults.stream().map(LinkStatus.Fault::of).toList());
    }
}
