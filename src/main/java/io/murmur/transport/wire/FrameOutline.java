package io.murmur.transport.wire;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.machine.NodeId;
import io.murmur.transport.wire.message.MessageKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The sender of a frame and the kinds of its messages, for programs that watch the traffic between nodes.
///
/// @param linkPort the port that the sender announces in this frame; 0 if it announces none
public record FrameOutline(NodeId sender, List<MessageKind> kinds, int linkPort) {

    public FrameOutline {
        kinds = List.copyOf(kinds);
    }

    /// Reads the frame in a range of `bytes`, or returns null if the range is not a frame. The checksum is not
    /// verified.
    public static @Nullable FrameOutline tryParse(byte[] bytes, int offset, int length) {
        try {
            BytesReader in = new BytesReader(bytes, offset, length);
            return in.u8() == FrameEncoder.FORMAT ? read(in) : null;
        } catch (MalformedBytes _) {
            return null;
        }
    }

    private static FrameOutline read(BytesReader in) {
        int headerFlags = in.u8();
        int sectionCount = in.i32();
        NodeId sender = FrameHeader.readFrom(in, headerFlags).sender().node();
        List<MessageKind> kinds = new ArrayList<>();
        int linkPort = 0;
        for (int i = 0; i < sectionCount; i++) {
            // A section holds one message: its length, a tag, flags, the timing and the body.
            BytesReader section = in.slice(in.i32()).reader();
            MessageKind kind = MessageKind.ofTag(section.u8());
            if (kind != null) {
                kinds.add(kind);
            }
            if (kind == MessageKind.LINK_OFFERED
                    && Section.read(kind, section.u8(), section).message() instanceof LinkOffered(var port)) {
                linkPort = port;
            }
        }
        return new FrameOutline(sender, kinds, linkPort);
    }
}
