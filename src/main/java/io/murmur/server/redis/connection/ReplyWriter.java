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

/// Encodes replies into pooled buffers and flushes them once per batch. Runs on the event loop only.
final class ReplyWriter {

    private static final int FIRST_BYTES = 512;
    private static final int BATCH_BYTES = 64 * 1024;

    private final ChannelHandlerContext context;
    private final ConnectionLoop loop;
    private final LongAdder bytesOut;
    private final Runnable sent;
    private final ByteBufSink sink = new ByteBufSink();
    private @Nullable ByteBuf batch;
    private long forwarded;
    /// Additional room for replies, for a client that sends all commands before it reads any reply.
    private long extraBytes;
    private boolean written;
    private boolean watching;

    /// @param sent called when the client reads again after it had stopped
    ReplyWriter(ChannelHandlerContext context, LongAdder bytesOut, Runnable sent) {
        this.context = context;
        this.loop = new ConnectionLoop(context.channel());
        this.bytesOut = bytesOut;
        this.sent = sent;
    }

    /// Bytes that the client has not read yet.
    long unsentBytes() {
        ChannelOutboundBuffer waiting = context.channel().unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    /// Whether replies still reach the client. If not, they are dropped.
    boolean isHeard() {
        return context.channel().unsafe().outboundBuffer() != null;
    }

    /// Bytes that were sent to the client.
    long sentBytes() {
        return forwarded - unsentBytes();
    }

    /// Whether another reply may be written: the client reads fast enough, or has additional room.
    boolean hasRoom() {
        return isRead() || unsentBytes() < extraBytes;
    }

    /// Whether the client reads fast enough, or has disconnected.
    boolean isRead() {
        return context.channel().isWritable() || !isHeard();
    }

    /// Doubles the room for unread replies. A client may send all of its commands before it reads the first reply, and
    /// would otherwise wait for ever.
    ///
    /// @param bytesMax maximum size of unread replies
    /// @return whether there is room now
    boolean makeRoom(long bytesMax, MemoryBudget budget) {
        long waiting = unsentBytes();
        if (2 * waiting > bytesMax || !budget.hasRoomFor(waiting)) {
            return false;
        }
        extraBytes = 2 * waiting;
        return true;
    }

    /// Takes the additional room back, because the client reads again.
    void endExtraRoom() {
        extraBytes = 0;
    }

    /// Takes bytes for the next flush.
    ByteSink sink() {
        ByteBuf into = batch;
        if (into == null) {
            into = context.alloc().ioBuffer(FIRST_BYTES);
            batch = into;
        }
        sink.into(into);
        return sink;
    }

    void write(Reply reply, RespVersion protocol) {
        ReplyEncoder.write(reply, protocol, sink());
        ByteBuf into = batch;
        if (into != null && into.readableBytes() >= BATCH_BYTES) {
            forward(into);
        }
    }

    private void forward(ByteBuf full) {
        batch = null;
        if (!isHeard()) {
            full.release();
            return;
        }
        bytesOut.add(full.readableBytes());
        forwarded += full.readableBytes();
        var _ = context.write(full, context.voidPromise());
        written = true;
    }

    /// Sends the replies written so far.
    ///
    /// @param closes whether the channel closes after them
    void flush(boolean closes) {
        ByteBuf rest = batch;
        if (rest != null) {
            forward(rest);
        }
        if (written) {
            written = false;
            context.flush();
            watch();
        }
        if (closes) {
            var _ = context.writeAndFlush(context.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /// Reports when the socket has taken the bytes that wait now.
    void watch() {
        if (!watching && unsentBytes() > 0) {
            watching = true;
            var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER)
                    .addListener(_ -> loop.run(() -> {
                        watching = false;
                        sent.run();
                    }));
        }
    }

    void discard() {
        ByteBuf rest = batch;
        if (rest != null) {
            batch = null;
            rest.release();
        }
    }
}
