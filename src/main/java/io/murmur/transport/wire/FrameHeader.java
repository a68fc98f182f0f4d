package io.murmur.transport.wire;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// The header of a frame, which applies to all of its messages.
///
/// @param cluster the sender's cluster; [ClusterId#NONE] if it has none yet
/// @param sender the node that created the frame
/// @param target the intended receiver, as the sender knows it; null if the frame is for any process at the address
/// @param settingsVersion the version of the namespace settings that the sender uses
/// @param hybridTime the sender's hybrid clock, see [io.murmur.leaderless.version.HybridTime]
public record FrameHeader(
        ClusterId cluster, Peer sender, @Nullable Peer target, long settingsVersion, long hybridTime) {

    static final int FLAG_TARGET = 1;
    static final int FLAGS_KNOWN = FLAG_TARGET;

    /// Returns whether the frame is a *greeting*: it has no target or no cluster. A greeting may contain only
    /// messages for [io.murmur.transport.wire.message.Audience#ANYONE].
    public boolean isGreeting() {
        return target == null || cluster.isNone();
    }

    int flags() {
        return target == null ? 0 : FLAG_TARGET;
    }

    void writeTo(BytesWriter out) {
        cluster.writeTo(out);
        writePeer(sender, out);
        if (target != null) {
            writePeer(target, out);
        }
        out.i64(settingsVersion).i64(hybridTime);
    }

    static FrameHeader readFrom(BytesReader in, int flags) {
        ClusterId cluster = ClusterId.readFrom(in);
        Peer sender = readPeer(in);
        Peer target = (flags & FLAG_TARGET) == 0 ? null : readPeer(in);
        return new FrameHeader(cluster, sender, target, in.i64(), in.i64());
    }

    private static void writePeer(Peer peer, BytesWriter out) {
        out.i64(peer.node().bits()).i64(peer.incarnation()).i64(peer.boot());
    }

    private static Peer readPeer(BytesReader in) {
        return new Peer(new NodeId(in.i64()), in.i64(), in.i64());
    }
}
