package io.murmur.cluster.features;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;

/// The feature levels of a node, sent with each heartbeat and each request to join.
/// The first release does not send them, and ignores those of others.
///
/// @param own the highest level that the sender's data directory may hold
/// @param common the common level of all members, as far as the sender knows
/// @param databases whether an operator has switched numbered databases on, as far as the sender knows
public record LevelTold(int own, int common, boolean databases) implements Message {

    /// What a node tells that asks to join.
    public static final LevelTold OF_APPLICANT = new LevelTold(Feature.OWN_LEVEL, 0, false);

    /// The switch is left out while it is off: earlier versions do not know it, and while there are any it stays off.
    public void writeTo(BytesWriter out) {
        out.u16(own).u16(common);
        if (databases) {
            out.u8(1);
        }
    }

    /// Decodes it.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not valid
    public static LevelTold readFrom(BytesReader in) {
        return new LevelTold(in.u16(), in.u16(), in.remaining() > 0 && in.u8() == 1);
    }
}
