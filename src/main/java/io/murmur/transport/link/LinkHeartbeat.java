package io.murmur.transport.link;

import io.murmur.transport.wire.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends heartbeats from the sending end of a link, and closes the connection if the replies stop. A link in use gets
/// one every second.
/// After a network partition, or if a firewall drops packets to this port, frames would otherwise be lost for minutes
/// until TCP notices.
final class LinkHeartbeat extends SimpleChannelInboundHandler<ByteBuf> {

    /// The heartbeat: an empty frame, to which the other end replies with another empty frame.
    static final Frame PING = Frame.ofOwned(new byte[0]);

    private static final Logger LOG = LoggerFactory.getLogger(LinkHeartbeat.class);
    private static final long INTERVAL_MILLIS = 1_000;
    /// The number of missed replies after which the connection is closed. It gives a busy node time to reply,
    /// without making operations wait too long.
    private static final int MISSED_REPLIES_MAX = 3;

    /// The intervals between the heartbeats of an idle link. The other end closes it after twice as long.
    private static final int IDLE_INTERVALS = 5;

    /// The number of frames in an interval from which a link is in use. A watched member gets at least as many.
    private static final int BUSY_FRAMES = 4;

    private final AtomicInteger frames = new AtomicInteger();
    private int quietIntervals;
    private final AtomicInteger missedReplies = new AtomicInteger();
    private @Nullable ScheduledFuture<?> pingTask;

    @Override
    public void channelActive(ChannelHandlerContext context) {
        pingTask = context.executor()
                .scheduleWithFixedDelay(() -> ping(context), INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void ping(ChannelHandlerContext context) {
        if (frames.getAndSet(0) < BUSY_FRAMES && missedReplies.get() == 0 && ++quietIntervals < IDLE_INTERVALS) {
            return;
        }
        quietIntervals = 0;
        if (missedReplies.getAndIncrement() >= MISSED_REPLIES_MAX) {
            LOG.info(
                    "Closing the link to {}: heartbeats get no reply",
                    context.channel().remoteAddress());
            var _ = context.close();
        } else {
            var _ = context.writeAndFlush(PING);
        }
    }

    /// Counts a frame that was sent. May be called from any thread.
    void onFrameSent() {
        if (frames.get() < BUSY_FRAMES) {
            frames.incrementAndGet();
        }
    }

    /// Treats any received data as a reply, because the other end sends nothing else.
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf replies) {
        markAlive();
    }

    /// Resets the count of missed replies, because the other end is known to be alive. May be called from any
    /// thread.
    void markAlive() {
        missedReplies.set(0);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ScheduledFuture<?> task = pingTask;
        if (task != null) {
            task.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Closing the link to {} after an error", context.channel().remoteAddress(), cause);
        var _ = context.close();
    }
}
