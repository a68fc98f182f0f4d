package io.murmur.transport.wire;

import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import org.apache.pekko.serialization.ByteBufferSerializer;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/// The Pekko serializer for frames. It copies their bytes into and out of Artery's buffer.
///
/// It does not validate the bytes. The actor that decodes frames drops and counts the invalid ones. It must be
/// configured only for [Frame].
public final class FrameSerializer extends SerializerWithStringManifest implements ByteBufferSerializer {

    /// The serializer's id, which must be unique in the actor system and must never change. Pekko reserves 0 to 40.
    public static final int IDENTIFIER = 7355;

    private static final String MANIFEST = "F";

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return MANIFEST;
    }

    @Override
    public void toBinary(Object message, ByteBuffer buffer) {
        buffer.put(bytesOf(message));
    }

    /// Returns the frame's own array, which Pekko does not change.
    @Override
    public byte[] toBinary(Object message) {
        return bytesOf(message);
    }

    @Override
    public Object fromBinary(ByteBuffer buffer, String manifest) throws NotSerializableException {
        requireKnown(manifest);
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return Frame.ofOwned(bytes);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        requireKnown(manifest);
        return Frame.ofOwned(bytes);
    }

    private static byte[] bytesOf(Object message) {
        if (message instanceof Frame frame) {
            return frame.bytes();
        }
        throw new IllegalArgumentException("only frames are sent, not " + message.getClass());
    }

    /// Throws if the manifest is unknown. Pekko then drops and logs the message, and keeps the connection.
    private static void requireKnown(String manifest) throws NotSerializableException {
        if (!manifest.equals(MANIFEST)) {
            throw new NotSerializableException("no frame has the manifest " + manifest);
        }
    }
}
