package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The state of the connection between the sender of a heartbeat and its receiver. All fields except
/// `rememberedProgress` are only hints.
///
/// @param wantsReply whether the receiver should reply at once, because the sender does not know the receiver's process
///     yet
/// @param joined whether the sender has joined the Pekko cluster
/// @param heardBoot the boot number of the receiver's process if the sender has recently received a heartbeat from it,
///     and otherwise [#NO_BOOT]. It proves that messages arrive in both directions. Because boot numbers are random,
///     it also proves that the heartbeat was sent after the receiver started
/// @param rememberedProgress the progress of the receiver's data directory, as the sender remembers it
public record Contact(boolean wantsReply, boolean joined, long heardBoot, PeerProgress rememberedProgress) {

    /// A boot number that no process has.
    public static final long NO_BOOT = 0;

    private static final int FLAG_WANTS_REPLY = 1;
    private static final int FLAG_JOINED = 2;
    private static final int FLAGS_KNOWN = FLAG_WANTS_REPLY | FLAG_JOINED;

    void writeTo(BytesWriter out) {
        out.u8((wantsReply ? FLAG_WANTS_REPLY : 0) | (joined ? FLAG_JOINED : 0)).i64(heardBoot);
        rememberedProgress.writeTo(out);
    }

    static Contact readFrom(BytesReader in) {
        int flags = in.u8();
        if ((flags & ~FLAGS_KNOWN) != 0) {
            throw new MalformedBytes("a heartbeat has flags " + flags + " that are not known to this version");
        }
        return new Contact(
                (flags & FLAG_WANTS_REPLY) != 0, (flags & FLAG_JOINED) != 0, in.i64(), PeerProgress.readFrom(in));
    }
}
