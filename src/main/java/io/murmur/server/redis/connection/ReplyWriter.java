package io.murmur.server.redis.connection;

import io.murmur.resp.ByteSink;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Encodes the replies of one connection into pooled buffers, and flushes them once per batch. Used only on the
/// connection's event loop.
final class ReplyWriter {

    private static final int INITIAL_BUFFER_BYTES_MIN = 512;
    private static final int INITIAL_BUFFER_BYTES_MAX = 8 * 1024;
    private static final int BATCH_BYTES = 64 * 1024;
    private static final int UNTRACKED_BYTES_MAX = 8 * 1024;

    private final ChannelHandlerContext context;
    private final ConnectionLoop loop;
    private final LongAdder bytesOut;
    private final Runnable onOutputSent;
    private final ByteBufSink sink = new ByteBufSink();
    private @Nullable ByteBuf batch;
    /// The size of the previous batch. The next buffer starts with that size, so that it is rarely copied to grow.
    private int lastBatchBytes;
    /// The total number of bytes that were passed to Netty.
    private long forwardedBytes;
    /// The number of unsent bytes that are allowed while the channel is not writable. It is raised for a client that
    /// sends all its commands before it reads any reply.
    private long raisedLimitBytes;
    private boolean needsFlush;
    private boolean isNotificationPending;

    /// @param onOutputSent called when the socket has accepted output that had to wait
    ReplyWriter(ChannelHandlerContext context, LongAdder bytesOut, Runnable onOutputSent) {
        this.context = context;
        this.loop = new ConnectionLoop(context.channel());
        this.bytesOut = bytesOut;
        this.onOutputSent = onOutputSent;
    }

    /// Returns the number of bytes that Netty could not yet write to the socket.
    long unsentBytes() {
        ChannelOutboundBuffer waiting = context.channel().unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    /// Like [#unsentBytes], but 0 for a few bytes. With io_uring, every flush leaves its bytes until the end of the
    /// event loop's turn, and tracking these would cost a second write.
    long backlogBytes() {
        long bytes = unsentBytes();
        return bytes > UNTRACKED_BYTES_MAX ? bytes : 0;
    }

    /// Returns whether replies can still reach the client. If not, they are dropped.
    boolean isOutputOpen() {
        return context.channel().unsafe().outboundBuffer() != null;
    }

    /// Returns the total number of bytes that were written to the socket.
    long sentBytes() {
        return forwardedBytes - unsentBytes();
    }

    /// Returns whether another reply may be written. That is the case if the client keeps up with reading, or if the
    /// limit for unsent replies was raised.
    boolean mayWrite() {
        return isClientKeepingUp() || unsentBytes() < raisedLimitBytes;
    }

    /// Returns whether the client keeps up with reading its replies. Also returns true if the client has
    /// disconnected.
    boolean isClientKeepingUp() {
        return context.channel().isWritable() || !isOutputOpen();
    }

    /// Raises the limit for unsent replies to twice their current size. A client may send all its commands before it
    /// reads the first reply. Without a higher limit, the client and the server would wait for each other forever.
    ///
    /// @param bytesMax the maximum size of unsent replies
    /// @return whether the limit was raised
    boolean raiseUnsentLimit(long bytesMax, MemoryBudget budget) {
        long waiting = unsentBytes();
        if (2 * waiting > bytesMax || !budget.hasCapacityFor(waiting)) {
            return false;
        }
        raisedLimitBytes = 2 * waiting;
        return true;
    }

    /// Restores the normal limit for unsent replies. Called when the client reads again.
    void resetUnsentLimit() {
        raisedLimitBytes = 0;
    }

    /// Returns a sink for bytes that the next flush will send.
    ByteSink sink() {
        ByteBuf buffer = batch;
        if (buffer == null) {
            buffer = context.alloc()
                    .ioBuffer(Math.clamp(lastBatchBytes, INITIAL_BUFFER_BYTES_MIN, INITIAL_BUFFER_BYTES_MAX));
            batch = buffer;
        }
        sink.setTarget(buffer);
        return sink;
    }

    void write(Reply reply, RespVersion protocol) {
        ReplyEncoder.write(reply, protocol, sink());
        ByteBuf buffer = batch;
        if (buffer != null && buffer.readableBytes() >= BATCH_BYTES) {
            passToChannel(buffer);
        }
    }

    private void passToChannel(ByteBuf filledBuffer) {
        batch = null;
        if (!isOutputOpen()) {
            filledBuffer.release();
            return;
        }
        lastBatchBytes = filledBuffer.readableBytes();
        bytesOut.add(lastBatchBytes);
        forwardedBytes += lastBatchBytes;
        var _ = context.write(filledBuffer, context.voidPromise());
        needsFlush = true;
    }

    /// Sends the replies that were written so far.
    ///
    /// @param closeAfterwards whether to close the channel afterwards
    void flush(boolean closeAfterwards) {
        ByteBuf remainder = batch;
        if (remainder != null) {
            passToChannel(remainder);
        }
        if (needsFlush) {
            needsFlush = false;
            context.flush();
            if (backlogBytes() > 0) {
                notifyWhenSent();
            }
        }
        if (closeAfterwards) {
            var _ = context.writeAndFlush(context.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /// Arranges for the callback to run once the socket has accepted all bytes that are unsent now.
    void notifyWhenSent() {
        if (!isNotificationPending && unsentBytes() > 0) {
            isNotificationPending = true;
            // An empty write completes only after all earlier writes have completed.
            var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER)
                    .addListener(_ -> loop.run(() -> {
                        isNotificationPending = false;
                        onOutputSent.run();
                    }));
        }
    }

    void discard() {
        ByteBuf remainder = batch;
        if (remainder != null) {
            batch = null;
            remainder.release();
        }
    }
}
