package io.murmur.membership.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.NodeClock;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Contact;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.heartbeat.PeerProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.features.RaiseGate;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DurableFile;
import io.murmur.storage.StateFile;
import io.murmur.transport.link.FrameLinks;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how frames are sent to a node that does not read its connection.
final class FrameGreeterTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final Frame LARGE = Frame.ofOwned(new byte[1 << 20]);
    /// A number of large frames that exceeds the buffers of a link and of the kernel together.
    private static final int MORE_THAN_FIT = 100;
    private static final Frame SMALL = Frame.ofOwned(new byte[100]);

    private final ActorTestKit kit = ActorTestKit.create();
    /// Receives the frames that would be sent through Pekko remoting. This actor system has no remoting, so those
    /// frames become dead letters.
    private final TestProbe<DeadLetter> remoting = kit.createDeadLetterProbe();

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    /// Pekko remoting would deliver the heartbeat only if the other node could reach this node by its name.
    @Test
    void sendsHeartbeatsToCommonLinkPort() throws Exception {
        LocalIdentity localIdentity = new LocalIdentity(new Peer(new NodeId(1), 1, 1), NodeClock.SYSTEM);
        FrameGreeter greeter = new FrameGreeter(
                kit.system(),
                localIdentity,
                FrameLimits.DEFAULT,
                new FrameStatistics(),
                new PeerAddresses(List.of(), Network.SYSTEM, Runnable::run));
        BlockingQueue<Frame> taken = new LinkedBlockingQueue<>();
        FrameLinks.Rules rules = new FrameLinks.Rules(() -> 8, LARGE.length(), null);
        try (FrameLinks here = FrameLinks.listen(HOST, 0, rules, () -> _ -> {});
                FrameLinks there = FrameLinks.listen(HOST, 0, rules, () -> taken::add)) {
            greeter.useLinks(here, HOST, here.port(), there.port());
            remoting.awaitAssert(PATIENCE, () -> {
                greeter.sendTo(HOST + ":7355", heartbeat());
                return assertInstanceOf(Frame.class, taken.poll());
            });
        }
    }

    /// Release `b0c0f80f` has feature level 3, and a new cluster has level 0.
    @ParameterizedTest
    @CsvSource({"3, false, false", "3, true, true", "0, false, true", "6, false, true"})
    void unconfirmedNodeDoesNotAnnouncePortToEarlierReleases(
            int level, boolean isConfirmed, boolean isAnnounced, @TempDir Path folder) throws Exception {
        FrameStatistics statistics = new FrameStatistics();
        FrameGreeter greeter = new FrameGreeter(
                kit.system(),
                new LocalIdentity(new Peer(new NodeId(1), 1, 1), NodeClock.SYSTEM),
                FrameLimits.DEFAULT,
                statistics,
                new PeerAddresses(List.of(), Network.SYSTEM, Runnable::run));
        greeter.attachFeatureLevel(trackerAt(level, folder));
        greeter.setConfirmed(isConfirmed);
        try (FrameLinks links =
                FrameLinks.listen(HOST, 0, new FrameLinks.Rules(() -> 8, LARGE.length(), null), () -> _ -> {})) {
            greeter.useLinks(links, null, links.port(), 0);

            greeter.sendTo(HOST + ":7355", heartbeat());

            assertEquals(isAnnounced ? 3 : 2, statistics.messagesOut(), "heartbeat, level, and perhaps the port");
        }
    }

    private static FeatureTracker trackerAt(int level, Path folder) throws IOException {
        DurableFile file = new DurableFile(folder.resolve("features"));
        file.write(FeatureTracker.FORM.encode().apply(new FeatureTracker.StoredState(level, false)));
        FormedCluster formed = FormedCluster.firstEpoch(
                new ClusterId(1, 2),
                new ClusterTerms(List.of("here", "there"), List.of(), 1, 4, "w=1"),
                List.of(
                        new FormedCluster.Member("here", new NodeId(1)),
                        new FormedCluster.Member("there", new NodeId(2))));
        try (var directory = new DataDirectories().opened(folder)) {
            return new FeatureTracker(
                    new NodeId(1), formed, new StateFile<>(file, FeatureTracker.FORM), directory, new RaiseGate(0));
        }
    }

    private static Heartbeat heartbeat() {
        return new Heartbeat(
                new ClusterId(1, 2),
                new Introduction("here", new NodeId(1), 1, 1),
                1,
                new ClientEndpoints(HOST, 7379, 7380),
                new OwnProgress(DataDirectoryStarts.NONE, 0, false),
                new Contact(true, false, Contact.NO_BOOT, PeerProgress.NOTHING));
    }

    @Test
    void dropsOnlyLargeFramesForNodeThatDoesNotRead() throws Exception {
        FrameStatistics statistics = new FrameStatistics();
        LocalIdentity localIdentity = new LocalIdentity(new Peer(new NodeId(1), 1, 1), NodeClock.SYSTEM);
        FrameGreeter greeter = new FrameGreeter(
                kit.system(),
                localIdentity,
                FrameLimits.DEFAULT,
                statistics,
                new PeerAddresses(List.of(), Network.SYSTEM, Runnable::run));
        try (FrameLinks links =
                        FrameLinks.listen(HOST, 0, new FrameLinks.Rules(() -> 8, LARGE.length(), null), () -> _ -> {});
                ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            greeter.useLinks(links, null, links.port(), 0);
            String node = HOST + ":" + deaf.getLocalPort();
            Consumer<Frame> mailbox = greeter.mailboxAt(node);
            mailbox.accept(LARGE);
            assertEquals(LARGE, remoting.receiveMessage(PATIENCE).message(), "there is no link yet");

            links.ensureConnected(node, 1, new FrameLinks.Place(HOST, deaf.getLocalPort(), null), () -> {});
            remoting.awaitAssert(PATIENCE, () -> {
                assertTrue(links.send(node, SMALL));
                return true;
            });
            for (int i = 0; i < MORE_THAN_FIT; i++) {
                mailbox.accept(LARGE);
            }
            assertTrue(statistics.framesCrowdedOut() > 0);
            // The kernel's buffer may still have space for some small frames.
            remoting.awaitAssert(PATIENCE, () -> {
                mailbox.accept(SMALL);
                assertEquals(SMALL, remoting.receiveMessage().message());
                return true;
            });
        }
    }
}
