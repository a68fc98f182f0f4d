package io.murmur.transport.wire;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Invariant;
import io.murmur.transport.wire.message.Audience;
import io.murmur.transport.wire.message.MessageKind;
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

    private static final int SECTION_COUNT_OFFSET = 2;
    private static final int BUFFER_BYTES = 16 * 1024;

    private final FrameLimits limits;
    private final CRC32C checksum = new CRC32C();

    private BytesWriter out = new BytesWriter(BUFFER_BYTES);
    private int sectionCount;
    private int validLength;

    public FrameEncoder(FrameLimits limits) {
        this.limits = limits;
    }

    /// Encodes `messages`, in their order, for the node that `header` names. An empty list gives no frames.
    public EncodedBatch encode(FrameHeader header, List<FramedMessage> messages) {
        List<Frame> frames = new ArrayList<>(1);
        List<FramedMessage> oversized = new ArrayList<>(0);
        startFrame(header);
        for (FramedMessage message : messages) {
            MessageKind kind = kindOf(message, header);
            if (tryAppend(message, kind)) {
                continue;
            }
            // The message does not fit. Retry it in an empty frame. If that fails too, it is oversized.
            finishFrame(frames);
            startFrame(header);
            if (!tryAppend(message, kind)) {
                oversized.add(message);
                startFrame(header);
            }
        }
        finishFrame(frames);
        shrinkBuffer();
        return new EncodedBatch(frames, oversized);
    }

    private static MessageKind kindOf(FramedMessage message, FrameHeader header) {
        MessageKind kind = MessageKind.of(message.message());
        Invariant.check(
                kind.audience() == Audience.ANYONE || !header.isGreeting(), () -> "a greeting must not carry " + kind);
        return kind;
    }

    private void startFrame(FrameHeader header) {
        // The 0 is a placeholder for the number of sections, which is filled in when the frame is finished.
        out.reset().u8(FORMAT).u8(header.flags()).i32(0);
        header.writeTo(out);
        sectionCount = 0;
        validLength = out.size();
    }

    /// Appends a message, and returns whether it fits into the frame. If it does not, only the bytes before
    /// `validLength` are valid.
    private boolean tryAppend(FramedMessage message, MessageKind kind) {
        if (sectionCount == limits.messagesMax()) {
            return false;
        }
        Section.write(message, kind, out);
        if (out.size() + CHECKSUM_BYTES > limits.frameBytesMax()) {
            return false;
        }
        sectionCount++;
        validLength = out.size();
        return true;
    }

    private void finishFrame(List<Frame> frames) {
        if (sectionCount == 0) {
            return;
        }
        // Cut off the message that did not fit, if there is one.
        out.truncate(validLength);
        out.i32At(SECTION_COUNT_OFFSET, sectionCount);
        // Copy the bytes, with space at the end for the checksum.
        byte[] bytes = out.toByteArray(0, CHECKSUM_BYTES);
        checksum.reset();
        checksum.update(bytes, 0, validLength);
        ByteBuffer.wrap(bytes).putInt(validLength, (int) checksum.getValue());
        frames.add(Frame.ofOwned(bytes));
    }

    /// Replaces an oversized buffer, so that one huge message does not hold its memory forever.
    private void shrinkBuffer() {
        if (out.capacity() > 2 * (long) limits.frameBytesMax()) {
            out = new BytesWriter(BUFFER_BYTES);
        }
    }
}
