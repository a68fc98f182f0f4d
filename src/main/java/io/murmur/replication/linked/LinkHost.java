package io.murmur.replication.linked;

import io.murmur.actor.Outbox;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.bootstrap.durable.Links.Link;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkRules;
import io.murmur.cluster.linked.LinkView;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.config.settings.LinkLogin;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.redis.link.LinkService;
import io.murmur.storage.StateFile;
import io.murmur.transport.wire.LinkStreamReader;
import io.murmur.transport.wire.message.Relayed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this node's connections to the linked clusters, turns their greetings into the state that the protocols read,
/// and routes the messages in both directions. Thread-safe.
public final class LinkHost implements LinkService {

    /// The file with the last greeting of each linked cluster.
    public static final String FILE = "links";

    public static final StateFile.Codec<byte[]> FORM = new StateFile.Codec<>(
            new LinkView(Safeguards.ALL).encode(),
            bytes -> bytes,
            bytes -> LinkView.decode(bytes, Safeguards.ALL).encode(),
            "the age of a cut starts again");

    private static final Logger LOG = LoggerFactory.getLogger(LinkHost.class);
    private static final double MILLIS_PER_SECOND = 1e3;

    /// The node, as this class sees it.
    public interface Node {
        Peer self();

        /// Returns the description of this cluster.
        Greeting greeting();

        /// Returns the number of the last recovery that the node knows.
        long recovery();

        ClusterState cluster();

        void setLinked(LinkedClusters linked);

        long wallMillis();

        /// Returns the free disk space above the reserve.
        long spareDiskBytes();

        /// See [LinkService#hasKeys].
        CompletionStage<Boolean> hasKeys();

        Outbox newOutbox();
    }

    private final Node node;
    private final LinkDialer dialer;
    private final long messageBytesMax;
    private final StateFile<byte[]> file;
    private final LinkView view;
    private final DiskTrend disk = new DiskTrend();
    private final Map<ClusterId, LinkConnection> connections = new ConcurrentHashMap<>();
    private final Map<ClusterId, Long> behindMillis = new ConcurrentHashMap<>();
    private final Map<ClusterId, String> loggedProblems = new HashMap<>();
    private byte[] stored;
    private boolean isOpen;
    private volatile long judgedRecovery;

    /// Publishes the stored state of the links. They are down until [#open].
    public LinkHost(Node node, LinkLogin login, long messageBytesMax, StateFile<byte[]> file) {
        this.node = node;
        this.dialer = new LinkDialer(login);
        this.messageBytesMax = messageBytesMax;
        this.file = file;
        this.stored = file.read();
        this.view = LinkView.decode(stored, Safeguards.ALL);
        refresh();
    }

    public synchronized void open() {
        isOpen = true;
        refresh();
    }

    public synchronized void close() {
        isOpen = false;
        connections.values().forEach(LinkConnection::close);
        connections.clear();
    }

    /// Follows the latest epoch and greetings.
    public synchronized void refresh() {
        Greeting own = node.greeting();
        connections.values().removeIf(connection -> {
            boolean isObsolete = !own.links().current().contains(connection.link());
            if (isObsolete) {
                connection.close();
            }
            return isObsolete;
        });
        for (Link link : isOpen ? own.links().current() : List.<Link>of()) {
            if (!connections.containsKey(link.cluster())) {
                var connection = new LinkConnection(link, dialer, new Results(), node::wallMillis);
                connections.put(link.cluster(), connection);
                connection.start();
            }
        }
        LinkedClusters linked = view.update(own, node.wallMillis());
        store();
        node.setLinked(linked);
        judgedRecovery = own.recovery();
    }

    /// The view is on disk before the node acts on it.
    private void store() {
        byte[] encoded = view.encode();
        if (!Arrays.equals(encoded, stored)) {
            stored = encoded;
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            file.storeAsync(encoded, () -> done.complete(true));
            done.join();
        }
    }

    private final class Results implements LinkConnection.Listener {
        @Override
        public boolean onGreeting(LinkConnection source, Greeting greeting) {
            return record(source, () -> view.onGreeting(source.link(), node.greeting(), greeting));
        }

        @Override
        public void onFailure(LinkConnection source, String reason) {
            var _ = record(source, () -> view.onFailure(source.link().cluster(), reason));
        }
    }

    /// @return whether the link works
    private synchronized boolean record(LinkConnection source, Runnable change) {
        Link link = source.link();
        if (!source.equals(connections.get(link.cluster()))) {
            return false;
        }
        change.run();
        refresh();
        String problem = Objects.requireNonNullElse(view.problemOf(link, node.greeting()), "");
        if (!problem.equals(loggedProblems.put(link.cluster(), problem))) {
            if (problem.isEmpty()) {
                LOG.info("The link {} is up", link.name());
            } else {
                LOG.warn("The link {} is down: {}", link.name(), problem);
            }
        }
        if (node.cluster().linked().all().stream().allMatch(linked -> linked.downSinceMillis() == LinkedCluster.UP)) {
            disk.clear();
        } else {
            disk.record(System.nanoTime(), node.spareDiskBytes());
        }
        return problem.isEmpty();
    }

    /// Sends a message to a node of a linked cluster, and returns false if it was dropped.
    public boolean send(NodeId to, Message message) {
        ClusterState cluster = node.cluster();
        LinkedCluster linked = cluster.linked().clusterOf(to);
        LinkConnection connection = linked == null ? null : connections.get(linked.id());
        Relayed relayed = connection == null ? null : Relayed.of(cluster, to, message);
        return connection != null && relayed != null && connection.send(relayed);
    }

    /// Decodes a message that is meant for this node. Returns null if it must be dropped.
    public @Nullable Message accept(Relayed relayed) {
        // A recovery ends the links at once, but they are judged again only with the next greeting.
        boolean isLinked =
                node.recovery() == judgedRecovery && node.cluster().linked().isConnected(relayed.sender());
        try {
            return isLinked && relayed.target().equals(node.self()) ? relayed.message() : null;
        } catch (MalformedBytes malformed) {
            LOG.debug("Dropped a message of {}: {}", relayed.sender(), malformed.getMessage());
            return null;
        }
    }

    @Override
    public Consumer<byte[]> openStream() {
        LinkStreamReader stream = new LinkStreamReader(messageBytesMax);
        Outbox outbox = node.newOutbox();
        return chunk -> {
            stream.read(chunk, relayed -> {
                ClusterState cluster = node.cluster();
                if (cluster.linked().isConnected(relayed.sender())
                        && cluster.members().contains(relayed.target().node())) {
                    outbox.send(relayed.target().node(), relayed);
                }
            });
            outbox.flush();
        };
    }

    @Override
    public byte[] greeting() {
        return node.greeting().encode();
    }

    @Override
    public CompletionStage<Boolean> hasKeys() {
        return node.hasKeys();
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
        behindMillis.put(linked, millis);
    }

    /// Returns the links after these changes of a plan. Blocks while it asks the other clusters.
    ///
    /// @throws PlanRefused if a change is not possible
    public Links apply(List<Planning.Change> changes) {
        Greeting own = node.greeting();
        for (Planning.Change change : changes) {
            if (change.kind() == Planning.Kind.UNLINK) {
                own = own.withLinks(rules(own).unlink(change.name()));
            } else if (change.kind() == Planning.Kind.LINK) {
                LinkDialer.Probe peer = dialer.probe(change.value());
                boolean hasKeys = node.hasKeys().toCompletableFuture().join();
                own = own.withLinks(
                        rules(own).link(change.name(), change.value(), peer.greeting(), hasKeys, peer.hasKeys()));
            }
        }
        return own.links();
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
        Greeting own = node.greeting();
        List<LinkStatus> all = new ArrayList<>();
        for (LinkedCluster linked : node.cluster().linked().all()) {
            LinkConnection connection = connections.get(linked.id());
            if (connection != null) {
                Link link = connection.link();
                String problem = view.problemOf(link, own);
                all.add(new LinkStatus(
                        link.name(),
                        link.address(),
                        link.cluster().toString(),
                        problem != null
                                ? LinkStatus.DOWN
                                : own.links().isCopying() ? LinkStatus.COPYING : LinkStatus.UP,
                        problem,
                        Math.max(0, node.wallMillis() - linked.downSinceMillis()) / MILLIS_PER_SECOND,
                        behindMillis.getOrDefault(linked.id(), 0L) / MILLIS_PER_SECOND,
                        connection.roundTripSeconds(),
                        connection.clockOffsetSeconds(),
                        connection.sentBytes(),
                        connection.uncompressedBytes(),
                        problem == null ? null : disk.secondsUntilFull()));
            }
        }
        return all;
    }
}
