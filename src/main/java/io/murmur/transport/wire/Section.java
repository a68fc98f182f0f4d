package io.murmur.transport.wire;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.transport.wire.message.MessageKind;

/// Encodes one message within a frame as a *section*: length, tag, flags, timing and body.
///
/// The position and meaning of the tag and the flags never change, so that nodes can skip or reject unknown messages.
final class Section {

    /// The flag that tells a node that does not know this message to drop the whole frame.
    static final int FLAG_REQUIRED = 1;
    /// The flag that says that a remaining time follows the other times.
    static final int FLAG_HAS_DEADLINE = 2;
    static final int FLAGS_KNOWN = FLAG_REQUIRED | FLAG_HAS_DEADLINE;

    /// The size of the length, the tag and the flags.
    static final int BYTES_MIN = Integer.BYTES + 2;

    /// The maximum size of everything before the body, plus the correlation with which the body begins. The timing
    /// consists of up to three varints of up to five bytes each.
    static final int HEAD_BYTES_MAX = BYTES_MIN + 3 * 5 + Long.BYTES;

    private Section() {}

    static void write(FramedMessage framed, MessageKind kind, BytesWriter out) {
        Timing timing = framed.timing();
        int start = out.size();
        // The 0 is a placeholder for the length, which is filled in at the end.
        out.i32(0).u8(kind.tag());
        out.u8((kind.isRequired() ? FLAG_REQUIRED : 0) | (timing.hasDeadline() ? FLAG_HAS_DEADLINE : 0));
        out.varint(timing.queueMicros()).varint(timing.serviceMicros());
        if (timing.hasDeadline()) {
            out.varint(timing.remainingMillis());
        }
        kind.write(framed.message(), out);
        out.i32At(start, out.size() - start - Integer.BYTES);
    }

    /// A section without its body.
    ///
    /// @param correlation the first field of every body, which matches a reply to its request
    /// @param bodyOffset the offset of the body
    record Head(MessageKind kind, long correlation, int bodyOffset) {}

    /// Decodes the beginning of a section that this node has encoded.
    static Head readHead(ByteSlice section) {
        BytesReader in = section.reader().skip(Integer.BYTES);
        MessageKind kind = MessageKind.ofTag(in.u8());
        int flags = in.u8();
        // Skip the queue time, the service time and, if present, the remaining time.
        in.varint();
        in.varint();
        if ((flags & FLAG_HAS_DEADLINE) != 0) {
            in.varint();
        }
        if (kind == null) {
            throw new InvariantViolation("a section of an unknown kind was written");
        }
        int bodyOffset = in.position() - section.reader().position();
        return new Head(kind, in.i64(), bodyOffset);
    }

    /// Decodes the timing and the body, up to the end of `in`.
    static FramedMessage read(MessageKind kind, int flags, BytesReader in) {
        int queueMicros = in.count(Integer.MAX_VALUE);
        int serviceMicros = in.count(Integer.MAX_VALUE);
        int remainingMillis = (flags & FLAG_HAS_DEADLINE) == 0 ? Timing.UNLIMITED : in.count(Integer.MAX_VALUE);
        Message message = kind.read(in);
        in.expectEnd();
        return new FramedMessage(message, new Timing(queueMicros, serviceMicros, remainingMillis));
    }
}
