package io.murmur.transport.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.message.MessageKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which frames a node accepts, and the reasons that it gives for dropping other frames.
class FrameDecoderTest {

    private static final FramedMessage SMALL =
            new FramedMessage(new ReplicaReply.Counted(1, KeyCounts.of(2)), Timing.NONE);
    private static final int UNKNOWN_TAG = 255;
    private static final int COUNTED_TAG = 23;

    private static Frame frameWith(FrameHeader header) {
        return new FrameEncoder(FrameLimits.DEFAULT)
                .encode(header, List.of(SMALL))
                .frames()
                .getFirst();
    }

    private static FrameHeader from(ClusterId cluster, Peer target) {
        return new FrameHeader(cluster, Frames.SENDER, target, 1, 1);
    }

    private static DropReason refusal(Frame frame) {
        return Frames.refusal(Frames.decoder(), frame);
    }

    private static byte[] section(int tag, int flags, int bodyBytes) {
        return new BytesWriter(64)
                .i32(bodyBytes + 2)
                .u8(tag)
                .u8(flags)
                .raw(new byte[bodyBytes])
                .toByteArray();
    }

    private static byte[] twoSections(byte[] first) {
        byte[] whole = frameWith(Frames.HEADER).bytes();
        int header = 6 + 16 + 24 + 24 + 16;
        return new BytesWriter(256)
                .raw(first)
                .raw(whole, header, whole.length - header - 4)
                .toByteArray();
    }

    @Test
    void dropsFramesOfAnotherCluster() {
        Frame frame = frameWith(from(new ClusterId(1, 1), Frames.TARGET));
        assertEquals(DropReason.FOREIGN_CLUSTER, refusal(frame));
        FrameDecoder blank =
                new FrameDecoder(FrameLimits.DEFAULT, ClusterId.NONE, new EnvelopeCheck(Frames.TARGET, Safeguards.ALL));
        assertEquals(DropReason.FOREIGN_CLUSTER, Frames.refusal(blank, frame));
    }

    @Test
    void dropsFramesForAnotherNodeIncarnationOrBoot() {
        Peer self = Frames.TARGET;
        List<Peer> others = List.of(
                new Peer(new NodeId(9), self.incarnation(), self.boot()),
                new Peer(self.node(), 9, self.boot()),
                new Peer(self.node(), self.incarnation(), 9));
        for (Peer other : others) {
            FrameHeader header = from(Frames.CLUSTER, other);
            var dropped = assertInstanceOf(
                    FrameDecoder.Dropped.class, Frames.decoder().decode(frameWith(header)));
            assertEquals(DropReason.WRONG_TARGET, dropped.reason());
            assertEquals(header, dropped.header());
        }
    }

    @Test
    void acceptsOnlyGreetingsWithoutATargetOrCluster() {
        FrameHeader anybody = new FrameHeader(new ClusterId(1, 1), Frames.SENDER, null, 0, 0);
        byte[] skippable = section(UNKNOWN_TAG, 0, 3);
        assertInstanceOf(FrameDecoder.Decoded.class, Frames.decoder().decode(Frames.frameOf(anybody, 1, skippable)));
        byte[] withMemberMessage = twoSections(skippable);
        assertEquals(DropReason.NOT_A_GREETING, refusal(Frames.frameOf(anybody, 2, withMemberMessage)));
        FrameHeader clusterless = from(ClusterId.NONE, Frames.TARGET);
        assertEquals(DropReason.FOREIGN_CLUSTER, refusal(Frames.frameOf(clusterless, 2, withMemberMessage)));
        FrameDecoder blank =
                new FrameDecoder(FrameLimits.DEFAULT, ClusterId.NONE, new EnvelopeCheck(Frames.TARGET, Safeguards.ALL));
        assertEquals(
                DropReason.NOT_A_GREETING, Frames.refusal(blank, Frames.frameOf(clusterless, 2, withMemberMessage)));
    }

    @Test
    void skipsUnknownSectionsUnlessTheyAreRequired() {
        Frame skippable = Frames.frameOf(Frames.HEADER, 2, twoSections(section(UNKNOWN_TAG, 0, 20)));
        assertEquals(
                new FrameDecoder.Decoded(Frames.HEADER, List.of(SMALL), 1),
                Frames.decoder().decode(skippable));
        Frame required = Frames.frameOf(Frames.HEADER, 2, twoSections(section(UNKNOWN_TAG, 1, 20)));
        assertEquals(DropReason.UNKNOWN_REQUIRED, refusal(required));
    }

    /// A write begins at the replica of its coordinating node. No version sends these messages to another node, so
    /// the decoder refuses them.
    @ParameterizedTest
    @ValueSource(strings = {"mint-write", "minted", "repeated"})
    void refusesToCreateEventsForOtherNodes(String name) throws IOException {
        Path file = Path.of("src/test/resources/golden/refused", name + ".hex");
        assertEquals(DropReason.UNKNOWN_REQUIRED, refusal(GoldenSamples.read(file)));
    }

    /// The sender gets no reply and sends the whole object instead.
    @Test
    void anOlderNodeSkipsChangesOfObjects() throws IOException {
        BytesWriter out = new BytesWriter(256);
        FramedMessage change =
                Frames.decode(GoldenSamples.read("merge-change")).messages().getFirst();
        Section.write(change, MessageKind.MERGE_CHANGE, out);
        byte[] section = out.toByteArray();
        section[Integer.BYTES] = (byte) UNKNOWN_TAG;
        assertEquals(
                new FrameDecoder.Decoded(Frames.HEADER, List.of(SMALL), 1),
                Frames.decode(Frames.frameOf(Frames.HEADER, 2, twoSections(section))));
    }

    @Test
    void treatsUnknownFlagsLikeUnknownSections() {
        Frame skippable = Frames.frameOf(Frames.HEADER, 2, twoSections(section(COUNTED_TAG, 0x80, 20)));
        assertEquals(1, Frames.decode(skippable).skipped());
        Frame required = Frames.frameOf(Frames.HEADER, 2, twoSections(section(COUNTED_TAG, 0x81, 20)));
        assertEquals(DropReason.UNKNOWN_REQUIRED, refusal(required));
    }

    @Test
    void refusesNewerFormats() {
        byte[] newer = frameWith(Frames.HEADER).bytes().clone();
        newer[0] = 2;
        assertEquals(DropReason.NEWER_FORMAT, refusal(Frame.ofOwned(newer)));
        assertEquals(DropReason.NEWER_FORMAT, refusal(Frame.ofOwned(new byte[] {2})));
        byte[] flagged = frameWith(Frames.HEADER).bytes().clone();
        flagged[1] |= 0x40;
        assertEquals(DropReason.NEWER_FORMAT, refusal(Frames.withChecksum(flagged)));
    }

    @Test
    void refusesFramesBeyondTheLimits() {
        Frame frame = Frames.encode(List.of(SMALL, SMALL, SMALL)).getFirst();
        assertEquals(DropReason.OVER_LIMIT, Frames.refusal(Frames.decoder(new FrameLimits(4_096, 2)), frame));
        Frame long2k = Frames.frameOf(Frames.HEADER, 1, section(UNKNOWN_TAG, 0, 2_000));
        assertEquals(DropReason.OVER_LIMIT, Frames.refusal(Frames.decoder(new FrameLimits(1_024, 2)), long2k));
        assertEquals(DropReason.OVER_LIMIT, refusal(Frames.frameOf(Frames.HEADER, Integer.MAX_VALUE, new byte[0])));
        assertEquals(DropReason.OVER_LIMIT, refusal(Frames.frameOf(Frames.HEADER, -1, new byte[0])));
    }

    @Test
    void namesTheSenderOfAMalformedBody() {
        Frame frame = Frames.frameOf(Frames.HEADER, 1, section(COUNTED_TAG, 1, 1));
        var dropped =
                assertInstanceOf(FrameDecoder.Dropped.class, Frames.decoder().decode(frame));
        assertEquals(DropReason.MALFORMED, dropped.reason());
        assertEquals(Frames.HEADER, dropped.header());
    }

    @Test
    void refusesTrailingBytes() {
        assertEquals(DropReason.MALFORMED, refusal(Frames.frameOf(Frames.HEADER, 0, new byte[1])));
        byte[] longer = section(COUNTED_TAG, 1, 40);
        assertEquals(DropReason.MALFORMED, refusal(Frames.frameOf(Frames.HEADER, 1, longer)));
    }

    @Test
    void readsAFrameWithoutMessages() {
        FrameDecoder.Decoded decoded = Frames.decode(Frames.frameOf(Frames.HEADER, 0, new byte[0]));
        assertTrue(decoded.messages().isEmpty());
    }

    @Test
    void ignoresTheHeaderOfADamagedFrame() {
        byte[] damaged = frameWith(Frames.HEADER).bytes().clone();
        damaged[40] ^= 1;
        var dropped =
                assertInstanceOf(FrameDecoder.Dropped.class, Frames.decoder().decode(Frame.ofOwned(damaged)));
        assertEquals(DropReason.BAD_CHECKSUM, dropped.reason());
        assertNull(dropped.header());
    }
}
