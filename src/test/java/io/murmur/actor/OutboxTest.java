package io.murmur.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameDecoder;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class OutboxTest {

    private static final ActorTestKit KIT = ActorTestKit.create("OutboxTest");
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);
    private static final Peer OTHER_PEER = new Peer(OTHER, 20, 200);

    private static final FormedCluster FORMED = FormedCluster.firstEpoch(
            new ClusterId(3, 4),
            new ClusterTerms(List.of("a", "b"), List.of(), 2, 4, ""),
            List.of(new FormedCluster.Member("a", SELF), new FormedCluster.Member("b", OTHER)));

    private final List<Message> delivered = new ArrayList<>();
    private final List<Integer> waits = new ArrayList<>();
    private final List<FramedMessage> large = new ArrayList<>();
    private final FrameStatistics statistics = new FrameStatistics();
    private final PeerDirectory peers = new PeerDirectory();
    private boolean full;
    private long nanos;

    private Outbox outbox(FrameLimits limits) {
        LocalIdentity localIdentity = new LocalIdentity(new Peer(SELF, 10, 100), () -> new Now(nanos, 1_000));
        localIdentity.setCluster(FORMED);
        LocalActors local = (_, message, timing) -> {
            waits.add(timing.remainingMillis());
            if (full && message instanceof ReplicaRequest) {
                return false;
            }
            delivered.add(message);
            return true;
        };
        return new Outbox(
                new Outbox.Routes(localIdentity, local, peers, (_, message) -> large.add(message), statistics), limits);
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static ReplicaReply.Counted counted(long correlation) {
        return new ReplicaReply.Counted(correlation, KeyCounts.of(0));
    }

    @Test
    void deliversToItsOwnNodeAtOnce() {
        outbox(FrameLimits.DEFAULT).send(SELF, counted(1));
        assertEquals(List.of(counted(1)), delivered);
    }

    @Test
    void answersOverloadedForAnActorWithAFullInbox() {
        full = true;
        outbox(FrameLimits.DEFAULT).send(SELF, new ReplicaRequest.Count(new Routing(7, 0, 1)));
        assertEquals(List.of(new ReplicaReply.Refused(7, Refusal.OVERLOADED)), delivered);
    }

    @Test
    void sendsAllMessagesToANodeInOneFrame() {
        TestProbe<Frame> probe = KIT.createTestProbe(Frame.class);
        peers.replace(Map.of(OTHER, new PeerDirectory.Entry(OTHER_PEER, probe.getRef()::tell)));
        Outbox outbox = outbox(FrameLimits.DEFAULT);
        outbox.send(OTHER, counted(1));
        outbox.send(OTHER, counted(2));
        outbox.flush();
        outbox.flush();
        FrameDecoder decoder =
                new FrameDecoder(FrameLimits.DEFAULT, FORMED.cluster(), new EnvelopeCheck(OTHER_PEER, Safeguards.ALL));
        var frame = assertInstanceOf(FrameDecoder.Decoded.class, decoder.decode(probe.receiveMessage()));
        probe.expectNoMessage();
        assertEquals(List.of(counted(1), counted(2)), messagesOf(frame));
        assertEquals(OTHER_PEER, frame.header().target());
        assertEquals(1, statistics.framesOut());
        assertEquals(2, statistics.messagesOut());
    }

    @Test
    void addsTheServiceTimeToAnAnswer() {
        TestProbe<Frame> probe = KIT.createTestProbe(Frame.class);
        peers.replace(Map.of(OTHER, new PeerDirectory.Entry(OTHER_PEER, probe.getRef()::tell)));
        Outbox outbox = outbox(FrameLimits.DEFAULT);
        nanos = 9_000_000;
        outbox.answer(OTHER, counted(1), new Outbox.RequestTiming(1_000_000, 3_000_000));
        nanos = 11_000_000;
        outbox.flush();
        FrameDecoder decoder =
                new FrameDecoder(FrameLimits.DEFAULT, FORMED.cluster(), new EnvelopeCheck(OTHER_PEER, Safeguards.ALL));
        var frame = assertInstanceOf(FrameDecoder.Decoded.class, decoder.decode(probe.receiveMessage()));
        assertEquals(
                new Timing(3_000, 7_000, Timing.UNLIMITED),
                frame.messages().getFirst().timing());
    }

    @Test
    void addsTheRemainingTimeToARequest() {
        TestProbe<Frame> probe = KIT.createTestProbe(Frame.class);
        peers.replace(Map.of(OTHER, new PeerDirectory.Entry(OTHER_PEER, probe.getRef()::tell)));
        Outbox outbox = outbox(FrameLimits.DEFAULT);
        var count = new ReplicaRequest.Count(new Routing(7, 0, 1));
        outbox.send(SELF, count, 30);
        outbox.send(OTHER, count, 40);
        outbox.send(OTHER, counted(1));
        outbox.flush();
        FrameDecoder decoder =
                new FrameDecoder(FrameLimits.DEFAULT, FORMED.cluster(), new EnvelopeCheck(OTHER_PEER, Safeguards.ALL));
        var frame = assertInstanceOf(FrameDecoder.Decoded.class, decoder.decode(probe.receiveMessage()));
        assertEquals(List.of(30), waits);
        assertEquals(
                List.of(new FramedMessage(count, new Timing(0, 0, 40)), new FramedMessage(counted(1), Timing.NONE)),
                frame.messages());
    }

    private static List<Message> messagesOf(FrameDecoder.Decoded frame) {
        return frame.messages().stream().map(FramedMessage::message).toList();
    }

    @Test
    void passesOnMessagesTooLargeForAFrame() {
        TestProbe<Frame> probe = KIT.createTestProbe(Frame.class);
        peers.replace(Map.of(OTHER, new PeerDirectory.Entry(OTHER_PEER, probe.getRef()::tell)));
        Outbox outbox = outbox(new FrameLimits(1024, 10));
        var row = new ListedRow(Key.ofOwned(new byte[2_000]), 0, ListedRow.Visibility.LIVING);
        var huge = new ReplicaReply.RowsListed(1, List.of(row), 0, true);
        outbox.send(OTHER, huge);
        outbox.send(OTHER, counted(2));
        outbox.flush();
        probe.receiveMessage();
        probe.expectNoMessage();
        assertEquals(List.of(huge), large.stream().map(FramedMessage::message).toList());
    }

    @Test
    void countsMessagesToUnknownNodes() {
        Outbox outbox = outbox(FrameLimits.DEFAULT);
        outbox.send(OTHER, counted(1));
        outbox.flush();
        assertEquals(1, statistics.unaddressed());
        assertEquals(0, statistics.framesOut());
    }
}
