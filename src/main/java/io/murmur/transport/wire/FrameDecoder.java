package io.murmur.transport.wire;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.transport.wire.message.Audience;
import io.murmur.transport.wire.message.MessageKind;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Validates and decodes the frames that a node receives. It is the only way in which bytes from other nodes become
/// messages.
///
/// It checks the format, the checksum, the cluster and the target, in this order, and then decodes each section. A
/// frame is accepted as a whole or dropped as a whole. Invalid bytes never cause an exception.
///
/// Not thread-safe. Each reader of frames has its own decoder, and creates a new one when the node joins a cluster.
public final class FrameDecoder {

    /// The result of decoding a frame.
    public sealed interface Result {}

    /// The frame is valid, and is meant for this node.
    ///
    /// @param skipped the number of optional sections that were skipped because their kind is unknown
    public record Decoded(FrameHeader header, List<FramedMessage> messages, int skipped) implements Result {
        public Decoded {
            messages = List.copyOf(messages);
        }
    }

    /// The frame was dropped.
    ///
    /// @param header the frame's header; null if it could not be read or trusted
    /// @param detail a message for the log
    public record Dropped(DropReason reason, @Nullable FrameHeader header, String detail) implements Result {}

    /// The size of the format (1 byte), the flags (1 byte) and the number of sections (4 bytes). A section holds
    /// one message.
    private static final int PREAMBLE_BYTES = 6;

    private final FrameLimits limits;
    private final ClusterId cluster;
    private final EnvelopeCheck targetCheck;
    private final CRC32C checksum = new CRC32C();

    /// Creates a decoder.
    ///
    /// @param cluster this node's cluster. With [ClusterId#NONE], only greetings are accepted (see
    ///     [FrameHeader#isGreeting])
    /// @param targetCheck compares a frame's target with this node's incarnation and boot number
    public FrameDecoder(FrameLimits limits, ClusterId cluster, EnvelopeCheck targetCheck) {
        this.limits = limits;
        this.cluster = cluster;
        this.targetCheck = targetCheck;
    }

    public Result decode(Frame frame) {
        Dropped corruption = checkIntegrity(frame);
        if (corruption != null) {
            return corruption;
        }
        int contentLength = frame.length() - FrameEncoder.CHECKSUM_BYTES;
        // Skip the format byte, which has been checked.
        BytesReader in = new BytesReader(frame.bytes(), 0, contentLength).skip(1);
        FrameHeader header = null;
        try {
            int flags = in.u8();
            if ((flags & ~FrameHeader.FLAGS_KNOWN) != 0) {
                return new Dropped(
                        DropReason.NEWER_FORMAT,
                        null,
                        "a frame has flags " + flags + ", which this version does not know");
            }
            int sectionCount = in.i32();
            header = FrameHeader.readFrom(in, flags);
            Dropped rejected = checkHeader(header, sectionCount);
            return rejected != null ? rejected : decodeSections(frame, in, header, sectionCount);
        } catch (MalformedBytes malformed) {
            return new Dropped(DropReason.MALFORMED, header, String.valueOf(malformed.getMessage()));
        }
    }

    /// Checks the format, length and checksum of a frame, and returns null if they are valid. The format is checked
    /// first, because a newer format may have its checksum elsewhere.
    private @Nullable Dropped checkIntegrity(Frame frame) {
        byte[] bytes = frame.bytes();
        int length = bytes.length;
        if (length == 0 || bytes[0] == 0) {
            return new Dropped(DropReason.MALFORMED, null, length + " bytes are not a frame");
        }
        int format = bytes[0] & 0xFF;
        if (format > FrameEncoder.FORMAT) {
            return new Dropped(
                    DropReason.NEWER_FORMAT, null, "frames of format " + format + " are not known to this version");
        }
        if (length > limits.frameBytesMax()) {
            return overLimit(null, length + " bytes", limits.frameBytesMax());
        }
        if (length < PREAMBLE_BYTES + FrameEncoder.CHECKSUM_BYTES) {
            return new Dropped(DropReason.MALFORMED, null, "a frame ends after " + length + " bytes");
        }
        int contentLength = length - FrameEncoder.CHECKSUM_BYTES;
        checksum.reset();
        checksum.update(bytes, 0, contentLength);
        int expected = new BytesReader(bytes, contentLength, FrameEncoder.CHECKSUM_BYTES).i32();
        return expected == (int) checksum.getValue()
                ? null
                : new Dropped(DropReason.BAD_CHECKSUM, null, "the checksum of a frame does not match its bytes");
    }

    /// Checks that the frame is meant for this process and does not have too many messages. Returns null if it
    /// passes.
    private @Nullable Dropped checkHeader(FrameHeader header, int sectionCount) {
        Peer target = header.target();
        if (target != null && !header.cluster().equals(cluster)) {
            return dropped(DropReason.FOREIGN_CLUSTER, header, "its cluster is " + header.cluster());
        }
        if (target != null && !targetCheck.accepts(target)) {
            return dropped(DropReason.WRONG_TARGET, header, "it is for " + target);
        }
        if (sectionCount < 0 || sectionCount > limits.messagesMax()) {
            return overLimit(header, Integer.toUnsignedLong(sectionCount) + " messages", limits.messagesMax());
        }
        return null;
    }

    private Result decodeSections(Frame frame, BytesReader in, FrameHeader header, int sectionCount) {
        // The count is not trusted yet, so allocate no more than the remaining bytes can hold.
        List<FramedMessage> messages = new ArrayList<>(Math.min(sectionCount, in.remaining() / Section.BYTES_MIN));
        int skipped = 0;
        for (int i = 0; i < sectionCount; i++) {
            int length = in.i32();
            int sectionStart = in.position();
            in.skip(length);
            BytesReader section = new BytesReader(frame.bytes(), sectionStart, length);
            int tag = section.u8();
            int flags = section.u8();
            // A section with unknown flags is treated like one with an unknown tag.
            MessageKind kind = (flags & ~Section.FLAGS_KNOWN) == 0 ? MessageKind.ofTag(tag) : null;
            if (kind == null && (flags & Section.FLAG_REQUIRED) != 0) {
                return dropped(DropReason.UNKNOWN_REQUIRED, header, "a section has tag " + tag + ", flags " + flags);
            }
            if (kind == null) {
                skipped++;
            } else if (header.isGreeting() && kind.audience() != Audience.ANYONE) {
                return dropped(DropReason.NOT_A_GREETING, header, "its greeting contains " + kind);
            } else {
                messages.add(Section.read(kind, flags, section));
            }
        }
        in.expectEnd();
        return new Decoded(header, messages, skipped);
    }

    private static Dropped dropped(DropReason reason, FrameHeader header, String detail) {
        return new Dropped(reason, header, "a frame of " + header.sender() + " was dropped: " + detail);
    }

    private static Dropped overLimit(@Nullable FrameHeader header, String actual, int allowed) {
        return new Dropped(
                DropReason.OVER_LIMIT, header, "a frame has " + actual + ", at most " + allowed + " allowed");
    }
}
