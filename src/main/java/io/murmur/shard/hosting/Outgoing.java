package io.murmur.shard.hosting;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardLinks;
import java.util.Map;
import java.util.TreeMap;

/// Collects the outgoing messages of a batch in one frame for each node.
///
/// A message is encoded as its group, its kind and its content. The kind is that of the message's
/// [protocol][GroupProtocol#kind], or 1 for a [GroupMessage].
public final class Outgoing {

    private static final int GROUP_MESSAGE_KIND = 1;
    /// A frame above this size is sent before another message is added. A much longer frame would first have to be
    /// offered to the other node as a large transfer, and later frames would overtake it.
    private static final int FRAME_BYTES = 64 << 10;

    /// Receives the messages of a frame.
    @FunctionalInterface
    public interface Receiver {
        void receive(GroupId group, Message message);
    }

    private final ShardLinks links;
    private final Map<NodeId, BytesWriter> frames = new TreeMap<>();

    Outgoing(ShardLinks links) {
        this.links = links;
    }

    void add(NodeId to, GroupId group, GroupMessage message) {
        GroupFormat.write(message, beginMessage(to, group, GROUP_MESSAGE_KIND));
    }

    void add(NodeId to, GroupId group, Message message, GroupProtocol protocol) {
        protocol.write(message, beginMessage(to, group, protocol.kind()));
    }

    /// Writes the group and the kind of a message to the frame for a node, and returns the writer for the content.
    private BytesWriter beginMessage(NodeId to, GroupId group, int kind) {
        BytesWriter frame = frames.computeIfAbsent(to, _ -> new BytesWriter(1 << 12));
        if (frame.size() > FRAME_BYTES) {
            links.send(to, frame.toByteArray());
            frame.reset();
        }
        return frame.varint(group.number()).u8(kind);
    }

    void sendAll() {
        frames.forEach((node, frame) -> {
            if (frame.size() > 0) {
                links.send(node, frame.toByteArray());
                frame.reset();
            }
        });
    }

    public static void read(byte[] frame, Protocols protocols, Receiver receiver) {
        BytesReader in = new BytesReader(frame);
        while (!in.isAtEnd()) {
            GroupId group = GroupId.readFrom(in);
            int kind = in.u8();
            receiver.receive(
                    group,
                    kind == GROUP_MESSAGE_KIND
                            ? GroupFormat.read(in)
                            : protocols.protocolOfKind(kind).read(in));
        }
    }
}
