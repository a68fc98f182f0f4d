package io.murmur.cluster.features;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// Announces the feature levels of a node. It is sent with each heartbeat and each request to join. The first release
/// neither sends nor reads it.
///
/// @param own the highest level whose data the sender's data directory may hold
/// @param common the common level of all members, as far as the sender knows
/// @param databases whether an operator has switched numbered databases on, as far as the sender knows
public record LevelAnnouncement(int own, int common, boolean databases) implements Message {

    /// The levels that a node reports when it asks to join.
    public static final LevelAnnouncement OF_APPLICANT = new LevelAnnouncement(Feature.OWN_LEVEL, 0, false);

    /// Encodes the message. The `databases` flag is omitted while it is false, because earlier versions do not know
    /// it. The flag stays false as long as any member runs such a version.
    public void writeTo(BytesWriter out) {
        out.u16(own).u16(common);
        if (databases) {
            out.u8(1);
        }
    }

    /// Decodes the message.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LevelAnnouncement readFrom(BytesReader in) {
        return new LevelAnnouncement(in.u16(), in.u16(), in.remaining() > 0 && in.u8() == 1);
    }
}
