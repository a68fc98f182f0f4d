package io.murmur.lab.proxy;

import io.murmur.transport.wire.FrameOutline;
import io.murmur.transport.wire.FrameSerializer;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.pekko.remote.ContainerFormats.SelectionEnvelope;
import org.jspecify.annotations.Nullable;

/// The two kinds of connection between nodes, and how each splits its byte stream into messages.
enum Framing {
    /// A direct link. Each message contains one frame or is empty.
    LINK(0, ByteOrder.BIG_ENDIAN),

    /// Pekko's remoting. The connection begins with a magic number and a stream id, and each message is a Pekko
    /// envelope.
    REMOTING(5, ByteOrder.LITTLE_ENDIAN);

    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    /// The id of Pekko's serializer for messages to an actor selection.
    private static final int SELECTION_SERIALIZER = 6;

    // Offsets of fields in an envelope, counted from the start of its length prefix. See Pekko's EnvelopeBuffer.
    private static final int PROCESS_ID_OFFSET = Integer.BYTES + 4;
    private static final int SERIALIZER_OFFSET = Integer.BYTES + 12;
    private static final int MANIFEST_TAG_OFFSET = Integer.BYTES + 24;

    private final int greetingBytes;
    private final boolean isBigEndian;

    Framing(int greetingBytes, ByteOrder order) {
        this.greetingBytes = greetingBytes;
        this.isBigEndian = order.equals(ByteOrder.BIG_ENDIAN);
    }

    /// Returns the number of bytes that the connecting node sends before its first message.
    int greetingBytes() {
        return greetingBytes;
    }

    /// Reads the next message, including its length prefix.
    byte[] read(DataInputStream in) throws IOException {
        byte[] lengthPrefix = new byte[Integer.BYTES];
        in.readFully(lengthPrefix);
        int length = viewOf(lengthPrefix).getInt();
        if (length < 0 || length > MESSAGE_BYTES_MAX) {
            throw new IOException("a message cannot have " + length + " bytes");
        }
        byte[] message = Arrays.copyOf(lengthPrefix, Integer.BYTES + length);
        in.readFully(message, Integer.BYTES, length);
        return message;
    }

    private ByteBuffer viewOf(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(isBigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    }

    private boolean isEnvelope(byte[] message) {
        return this == REMOTING && message.length >= MANIFEST_TAG_OFFSET + Integer.BYTES;
    }

    /// Returns the random id of the Pekko process that sent the message, or null if the message is not a Pekko
    /// envelope.
    @Nullable
    Long processIdOf(byte[] message) {
        return isEnvelope(message) ? viewOf(message).getLong(PROCESS_ID_OFFSET) : null;
    }

    /// Returns the frame in a message, or null if the message carries something else.
    @Nullable
    FrameOutline frameIn(byte[] message) {
        int start = this == LINK ? Integer.BYTES : payloadOffset(message);
        if (start >= message.length) {
            return null;
        }
        int serializer =
                this == LINK ? FrameSerializer.IDENTIFIER : viewOf(message).getInt(SERIALIZER_OFFSET);
        return switch (serializer) {
            case FrameSerializer.IDENTIFIER -> FrameOutline.tryParse(message, start, message.length - start);
            case SELECTION_SERIALIZER -> frameInSelection(ByteBuffer.wrap(message, start, message.length - start));
            default -> null;
        };
    }

    /// Heartbeats go to an actor selection, and can be the only frames that identify the sender of a connection.
    private static @Nullable FrameOutline frameInSelection(ByteBuffer payload) {
        try {
            SelectionEnvelope selection = SelectionEnvelope.parseFrom(payload);
            byte[] frame = selection.getEnclosedMessage().toByteArray();
            return selection.getSerializerId() == FrameSerializer.IDENTIFIER
                    ? FrameOutline.tryParse(frame, 0, frame.length)
                    : null;
        } catch (IOException malformed) {
            return null;
        }
    }

    /// Returns the offset of the payload in an envelope, or the length of the message if it has none. The payload
    /// follows the manifest, which nodes never compress.
    private int payloadOffset(byte[] message) {
        ByteBuffer view = viewOf(message);
        if (!isEnvelope(message)) {
            return message.length;
        }
        int manifestOffset = view.getInt(MANIFEST_TAG_OFFSET);
        if (manifestOffset < 0 || manifestOffset > message.length - Integer.BYTES - Short.BYTES) {
            return message.length;
        }
        // The manifest is a two-byte length and its text. Its offset does not count the length prefix of the message.
        int manifestBytes = Short.toUnsignedInt(view.getShort(Integer.BYTES + manifestOffset));
        return Integer.BYTES + manifestOffset + Short.BYTES + manifestBytes;
    }
}
