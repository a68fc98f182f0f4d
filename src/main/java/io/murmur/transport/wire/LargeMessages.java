package io.murmur.transport.wire;

import io.murmur.bytes.ByteChain;
import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.transfer.ChunkReceiver;
import io.murmur.machine.transfer.ChunkSender;
import io.murmur.machine.transfer.Subject;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.machine.transfer.TransferResult;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.StopReason;
import io.murmur.transport.wire.message.MessageKind;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Sends and receives, in pieces, the messages that do not fit into a frame ([EncodedBatch#oversized]). Its memory is
/// limited. Each node has one instance, which is not thread-safe.
///
/// The pieces are sent as [ChunkMessage]s in normal frames. A large message has the same encoding as in a frame, and
/// its remaining time is reduced by the duration of the transfer. If a protocol retries a message while its transfer
/// is still running, the message is not sent twice.
public final class LargeMessages {

    /// The maximum overhead of a piece in a frame: header, section, transfer id, index, length and checksum.
    private static final int PIECE_OVERHEAD_BYTES = 256;

    private static final int SCRATCH_BYTES = 16 * 1024;
    private static final int SCRATCH_BYTES_RETAINED_MAX = 2 << 20;

    private static final List<MessageKind> OBJECT_REPLIES = List.of(
            MessageKind.MISSING_SENT,
            MessageKind.OBJECTS_SENT,
            MessageKind.KEY_SHOWN,
            MessageKind.KEYS_SHOWN,
            MessageKind.KEY_EXPLAINED,
            MessageKind.IN_PIECES,
            MessageKind.HELD);

    private final ChunkSender sender;
    private final ChunkReceiver receiver;

    private BytesWriter scratch = new BytesWriter(SCRATCH_BYTES);

    /// Creates the sender and the receiver of a node.
    ///
    /// @param boot the boot number of this process, as its peers know it
    public LargeMessages(FrameLimits frames, TransferLimits limits, long boot) {
        int pieceBytesMax = frames.frameBytesMax() - PIECE_OVERHEAD_BYTES;
        if (limits.pieceBytes() > pieceBytesMax) {
            throw new IllegalArgumentException("murmur.transfer.piece-bytes is " + limits.pieceBytes()
                    + "; it must be at most " + pieceBytesMax + " to fit into a frame");
        }
        this.sender = new ChunkSender(limits, boot);
        this.receiver = new ChunkReceiver(limits, boot);
    }

    /// See [ChunkSender#setLinkAllowance].
    public void setLinkAllowance(ToLongFunction<NodeId> millis) {
        sender.setLinkAllowance(millis);
    }

    /// Starts to send `message` to the process `to`.
    public void send(Peer to, FramedMessage message, Now now, Outputs<TransferResult> out) {
        MessageKind kind = MessageKind.of(message.message());
        Section.write(message, kind, scratch.reset());
        ByteChain section = scratch.toChain();
        scratch.reset();
        if (scratch.capacity() > SCRATCH_BYTES_RETAINED_MAX) {
            scratch = new BytesWriter(SCRATCH_BYTES);
        }
        Section.Head head = Section.readHead(section.slice(0, Math.min(section.length(), Section.HEAD_BYTES_MAX)));
        int bodyOffset = head.bodyOffset();
        // The subject identifies the message, so that a retry is recognized. It covers only the body, because the
        // timing differs between retries.
        Subject subject = new Subject(
                to.node(),
                to.boot(),
                kind.tag(),
                head.correlation(),
                section.length() - bodyOffset,
                section.crc32c(bodyOffset));
        sender.submit(subject, section, message.timing().remainingMillis(), now, out);
    }

    /// Handles a message about a transfer.
    public void receive(NodeId from, ChunkMessage message, Now now, Outputs<TransferResult> out) {
        switch (message) {
            // Only the sender of a transfer withdraws it, so this message is for the receiving side.
            case ChunkMessage.Stopped stopped
            when stopped.reason() == StopReason.WITHDRAWN -> receiver.on(from, stopped, now, out);
            case ChunkMessage.ToSender toSender -> sender.on(from, toSender, now, out);
            case ChunkMessage.ToReceiver toReceiver -> receiver.on(from, toReceiver, now, out);
        }
    }

    /// Handles timeouts. Must be called several times within [TransferLimits.Timeouts#resendMillis].
    public void tick(Now now, Outputs<TransferResult> out) {
        sender.tick(now, out);
        receiver.tick(now, out);
    }

    /// Reports the replies with objects that have begun to arrive, each with its sender.
    public void forEachArrivingReply(BiConsumer<NodeId, SyncReply.Arriving> listener) {
        receiver.forEachFirstPiece((from, piece) -> {
            SyncReply.Arriving reply = arrivingReplyOf(piece);
            if (reply != null) {
                listener.accept(from, reply);
            }
        });
    }

    private static SyncReply.@Nullable Arriving arrivingReplyOf(ByteSlice firstPiece) {
        try {
            MessageKind kind =
                    MessageKind.ofTag(firstPiece.reader().skip(Integer.BYTES).u8());
            return kind != null && OBJECT_REPLIES.contains(kind)
                    ? new SyncReply.Arriving(Section.readHead(firstPiece).correlation())
                    : null;
        } catch (MalformedBytes _) {
            // The message is reported and dropped when it is complete.
            return null;
        }
    }

    /// Returns whether [#tick] must be called.
    public boolean hasWork() {
        return sender.hasWork() || receiver.hasWork();
    }

    /// Decodes a message that has arrived. Its timing has the time that remains after the transfer.
    ///
    /// @throws MalformedBytes if this version cannot decode the message
    public static FramedMessage decode(TransferResult.Arrived arrived) {
        BytesReader in = arrived.message().reader();
        int length = in.i32();
        if (length != in.remaining()) {
            throw new MalformedBytes("it has " + in.remaining() + " bytes and claims " + length);
        }
        int tag = in.u8();
        int flags = in.u8();
        MessageKind kind = (flags & ~Section.FLAGS_KNOWN) == 0 ? MessageKind.ofTag(tag) : null;
        if (kind == null) {
            throw new MalformedBytes("it has tag " + tag + ", flags " + flags);
        }
        FramedMessage framed = Section.read(kind, flags, in);
        if (framed.message() instanceof ChunkMessage) {
            throw new MalformedBytes("it is a piece itself");
        }
        Timing timing = framed.timing();
        int remainingMillis = timing.hasDeadline() ? arrived.remainingMillis() : Timing.UNLIMITED;
        return new FramedMessage(
                framed.message(), new Timing(timing.queueMicros(), timing.serviceMicros(), remainingMillis));
    }
}
