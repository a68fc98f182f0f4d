package io.murmur.protection;

import com.typesafe.config.ConfigFactory;
import io.murmur.access.Users;
import io.murmur.access.exchange.UserMessage;
import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.PeerDirectory;
import io.murmur.actor.access.UserActor;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.membership.peers.LocalExchange;
import io.murmur.storage.DurableFile;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameDecoder;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.watch.NodeGuardian;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/// Runs the user management of three nodes, with all components between `Users` and the disk. There are no sockets.
final class ThreeUserNodes {

    private static final Duration EVERY = Duration.ofMillis(50);
    private static final List<Peer> PEERS =
            Stream.of(1, 2, 3).map(id -> new Peer(new NodeId(id), 1, 1)).toList();
    private static final FormedCluster CLUSTER = FormedCluster.firstEpoch(
            new ClusterId(1, 2),
            new ClusterTerms(List.of("n1", "n2", "n3"), List.of(), 3, 4, ""),
            PEERS.stream()
                    .map(peer -> new FormedCluster.Member("n" + peer.node().bits(), peer.node()))
                    .toList());

    private record Running(SharedUsers users, PeerDirectory peers, ActorSystem<NodeGuardian.Command> system) {}

    private final Path folder;
    private final CommonFeatures features;
    private final Map<Integer, Running> running = new ConcurrentSkipListMap<>();
    /// Whether the nodes have confirmed that no other node runs under their name.
    final AtomicBoolean isConfirmed = new AtomicBoolean(true);

    ThreeUserNodes(Path folder, CommonFeatures features) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.features = features;
    }

    Path file(int node) {
        return folder.resolve("users" + node);
    }

    Users users(int node) {
        return Objects.requireNonNull(running.get(node)).users().users();
    }

    /// Starts a node. When this method returns, the node is ready to accept clients.
    void start(int node) throws IOException, InterruptedException {
        Peer self = PEERS.get(node);
        SharedUsers users = new SharedUsers(new DurableFile(file(node)), List.of(), self.node());
        LocalIdentity identity = new LocalIdentity(self, NodeClock.SYSTEM);
        identity.setCluster(CLUSTER);
        PeerDirectory peers = new PeerDirectory();
        var ways = new Outbox.Routes(identity, new LocalExchange(), peers, (_, _) -> {}, new FrameStatistics());
        ActorSystem<NodeGuardian.Command> system = ActorSystem.create(
                NodeGuardian.create(_ -> {}),
                "users",
                ConfigFactory.parseString("pekko.actor.provider = local")
                        .withFallback(PekkoSettings.requiredConfig())
                        .withFallback(ConfigFactory.load()));
        running.put(node, new Running(users, peers, system));
        connect();
        users.start(
                system,
                CLUSTER.cluster(),
                () -> others(node),
                other -> running.containsKey((int) other.bits() - 1),
                EVERY,
                new Outbox(ways, FrameLimits.DEFAULT),
                features,
                isConfirmed::get);
        users.fetchUsersFrom(others(node).stream()
                .filter(other -> running.containsKey((int) other.bits() - 1))
                .toList());
    }

    private static List<NodeId> others(int node) {
        return PEERS.stream()
                .map(Peer::node)
                .filter(other -> !other.equals(PEERS.get(node).node()))
                .toList();
    }

    /// Lets all running nodes reach each other.
    private void connect() {
        running.forEach((node, each) -> {
            Map<NodeId, PeerDirectory.Entry> entries = new TreeMap<>();
            running.forEach((other, to) -> {
                if (!other.equals(node)) {
                    Peer peer = PEERS.get(other);
                    entries.put(peer.node(), new PeerDirectory.Entry(peer, frame -> deliver(frame, peer, to)));
                }
            });
            each.peers().replace(entries);
        });
    }

    private static void deliver(Frame frame, Peer to, Running node) {
        var decoder = new FrameDecoder(FrameLimits.DEFAULT, CLUSTER.cluster(), new EnvelopeCheck(to, Safeguards.ALL));
        var decoded = (FrameDecoder.Decoded) decoder.decode(frame);
        decoded.messages()
                .forEach(framed -> node.users()
                        .inbox()
                        .offer(new UserActor.Command.MessageReceived(
                                decoded.header().sender().node(), (UserMessage) framed.message())));
    }

    void stop(int node) throws Exception {
        Running stopped = Objects.requireNonNull(running.remove(node));
        connect();
        stopped.system().terminate();
        stopped.system().getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    void close() throws Exception {
        for (int node : List.copyOf(running.keySet())) {
            stop(node);
        }
    }
}
