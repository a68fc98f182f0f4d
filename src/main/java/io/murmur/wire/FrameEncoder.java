package io.murmur.wire;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Invariant;
import io.murmur.wire.message.Audience;
import io.murmur.wire.message.MessageKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Encodes a batch of messages for one node into as few frames as the limits allow. It never waits for more messages.
///
/// The encoder reuses its buffer, so it allocates only one byte array per frame. Not thread-safe.
public final class FrameEncoder {

    static final int FORMAT = 1;
    static final int CHECKSUM_BYTES = Integer.BYTES;

    private static final int SECTIONS_AT = 2;
    private static final int BUFFER_BYTES = 16 * 1024;

    private final FrameLimits limits;
    private final CRC32C checksum = new CRC32C();

    private BytesWriter out = new BytesWriter(BUFFER_BYTES);
    private int sections;
    private int end;

    public FrameEncoder(FrameLimits limits) {
        this.limits = limits;
    }

    /// Encodes `messages`, in their order, for the node that `header` names. An empty list gives no frames.
    public EncodedBatch encode(FrameHeader header, List<FramedMessage> messages) {
        List<Frame> frames = new ArrayList<>(1);
        List<FramedMessage> oversized = new ArrayList<>(0);
        begin(header);
        for (FramedMessage message : messages) {
            MessageKind kind = kindOf(message, header);
            if (append(message, kind)) {
                continue;
            }
            // The message does not fit. Retry it in an empty frame. If that fails too, it is oversized.
            sealInto(frames);
            begin(header);
            if (!append(message, kind)) {
                oversized.add(message);
                begin(header);
            }
        }
        sealInto(frames);
        shrinkBuffer();
        return new EncodedBatch(frames, oversized);
    }

    private static MessageKind kindOf(FramedMessage message, FrameHeader header) {
        MessageKind kind = MessageKind.of(message.message());
        Invariant.check(
                kind.audience() == Audience.ANYONE || !header.isGreeting(), () -> "a greeting must not carry " + kind);
        return kind;
    }

    private void begin(FrameHeader header) {
        // The 0 is a placeholder for the number of sections, which is filled in when the frame is finished.
        out.reset().u8(FORMAT).u8(header.flags()).i32(0);
        header.writeTo(out);
        sections = 0;
        end = out.size();
    }

    /// Appends a message, and returns whether it fits into the frame. If it does not, only the bytes before `end`
    /// are valid.
    private boolean append(FramedMessage message, MessageKind kind) {
        if (sections == limits.messagesMax()) {
            return false;
        }
        Section.write(message, kind, out);
        if (out.size() + CHECKSUM_BYTES > limits.frameBytesMax()) {
            return false;
        }
        sections++;
        end = out.size();
        return true;
    }

    private void sealInto(List<Frame> frames) {
        if (sections == 0) {
            return;
        }
        // Cut off the message that did not fit, if there is one.
        out.truncate(end);
        out.i32At(SECTIONS_AT, sections);
        // Copy the bytes, with space at the end for the checksum.
        byte[] bytes = out.toByteArray(0, CHECKSUM_BYTES);
        checksum.reset();
        checksum.update(bytes, 0, end);
        ByteBuffer.wrap(bytes).putInt(end, (int) checksum.getValue());
        frames.add(Frame.ofOwned(bytes));
    }

    /// Replaces an oversized buffer, so that one huge message does not hold its memory forever.
    private void shrinkBuffer() {
        if (out.capacity() > 2 * (long) limits.frameBytesMax()) {
            out = new BytesWriter(BUFFER_BYTES);
        }
    }
}
