package io.murmur.transport.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.machine.Message;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Greetings are the only messages allowed in frames without a target, and from nodes without a cluster.
class GreetingFramesTest {

    private static final FrameHeader ANYBODY = new FrameHeader(new ClusterId(1, 1), Frames.SENDER, null, 0, 0);
    private static final FrameHeader CLUSTERLESS = new FrameHeader(ClusterId.NONE, Frames.SENDER, null, 0, 0);

    private final Random random = new Random(3);
    private final RandomGreetings greetings = new RandomGreetings(random);

    private static void assertAccepted(FrameDecoder decoder, FrameHeader header, Message message) {
        List<FramedMessage> sent = List.of(new FramedMessage(message, Timing.NONE));
        Frame frame = new FrameEncoder(FrameLimits.DEFAULT)
                .encode(header, sent)
                .frames()
                .getFirst();
        assertEquals(
                sent,
                assertInstanceOf(FrameDecoder.Decoded.class, decoder.decode(frame))
                        .messages());
    }

    @Test
    void membersAcceptGreetingsOfAnyCluster() {
        for (int round = 0; round < 200; round++) {
            assertAccepted(Frames.decoder(), ANYBODY, greetings.next());
            assertAccepted(Frames.decoder(), CLUSTERLESS, greetings.next());
        }
    }

    @Test
    void nodesWithoutAClusterAcceptGreetings() {
        FrameDecoder blank =
                new FrameDecoder(FrameLimits.DEFAULT, ClusterId.NONE, new EnvelopeCheck(Frames.TARGET, Safeguards.ALL));
        for (int round = 0; round < 200; round++) {
            assertAccepted(blank, ANYBODY, greetings.next());
            assertAccepted(blank, CLUSTERLESS, greetings.next());
        }
    }
}
