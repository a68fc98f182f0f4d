package io.murmur.cluster.features;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// Announces the highest feature level that a node's version supports. It is sent while the data directory, and so
/// [LevelAnnouncement], still has a lower level.
public record LevelSupported(int level) implements Message {

    public void writeTo(BytesWriter out) {
        out.u16(level);
    }

    /// Decodes the message.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LevelSupported readFrom(BytesReader in) {
        return new LevelSupported(in.u16());
    }
}
