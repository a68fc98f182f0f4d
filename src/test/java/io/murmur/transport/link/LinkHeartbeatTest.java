package io.murmur.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Both ends of a connection, without a network and with a simulated clock.
final class LinkHeartbeatTest {

    private final LinkHeartbeat handler = new LinkHeartbeat();
    private final EmbeddedChannel sender = new EmbeddedChannel(new FrameWriter(), handler);

    private void passSecond() {
        for (int frame = 0; frame < 4; frame++) {
            handler.onFrameSent();
        }
        passIdleSecond();
    }

    private void passIdleSecond() {
        sender.advanceTimeBy(1, TimeUnit.SECONDS);
        sender.runScheduledPendingTasks();
    }

    @Test
    void staysOpenWhileItsHeartbeatsAreAnswered() {
        var receiver = new EmbeddedChannel(
                new LengthFieldBasedFrameDecoder(100, 0, 4, 0, 4), new FrameWriter(), new FrameReader(frame -> {
                    throw new AssertionError("a sign of life is no frame: " + frame);
                }));
        sender.freezeTime();
        for (int i = 0; i < 20; i++) {
            passSecond();
            ByteBuf heartbeat = sender.readOutbound();
            assertEquals(0, heartbeat.getInt(0));
            receiver.writeInbound(heartbeat);
            sender.writeInbound(receiver.<ByteBuf>readOutbound());
            assertTrue(sender.isOpen());
        }
    }

    @Test
    void closesAfterThreeSecondsWithoutAnAnswer() {
        sender.freezeTime();
        for (int i = 0; i < 3; i++) {
            passSecond();
            assertTrue(sender.isOpen());
        }
        passSecond();
        assertFalse(sender.isOpen());
    }

    @Test
    void idleLinkAsksAfterFiveSecondsAndThenClosesAsQuickly() {
        sender.freezeTime();
        for (int second = 1; second <= 7; second++) {
            passIdleSecond();
            assertEquals(second >= 5, sender.releaseOutbound());
            assertTrue(sender.isOpen());
        }
        passIdleSecond();
        assertFalse(sender.isOpen());
    }
}
