package io.murmur.cluster.features;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// The highest feature level of a node's version. It is sent while the data directory, and so [LevelTold], still has a
/// lower one.
public record LevelSupported(int level) implements Message {

    public void writeTo(BytesWriter out) {
        out.u16(level);
    }

    /// Decodes it.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LevelSupported readFrom(BytesReader in) {
        return new LevelSupported(in.u16());
    }
}
