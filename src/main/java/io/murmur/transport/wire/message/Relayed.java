package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// A message from a node of a linked cluster. It has this form on the link, and between the node that accepts the
/// connection and the target. Only the target decodes it.
///
/// @param sender the sending node
/// @param target the receiving process, as the sender knows it
/// @param body the tag of the message's kind, and then the message
public record Relayed(NodeId sender, Peer target, Value body) implements Message {

    /// Returns the message for a node of a linked cluster, or null if that node is not connected.
    public static @Nullable Relayed of(ClusterState cluster, NodeId to, Message message) {
        if (!cluster.linked().isConnected(to)) {
            return null;
        }
        MessageKind kind = MessageKind.of(message);
        BytesWriter out = new BytesWriter(256).u8(kind.tag());
        kind.write(message, out);
        return new Relayed(
                cluster.self(),
                new Peer(to, cluster.incarnationOf(to), cluster.processIdOf(to)),
                Value.ofOwned(out.toByteArray()));
    }

    /// Decodes the message.
    ///
    /// @throws MalformedBytes if the body is invalid, or if its kind must not cross a link
    public Message message() {
        BytesReader in = new BytesReader(body.bytes());
        int tag = in.u8();
        MessageKind kind = MessageKind.ofTag(tag);
        if (kind == null || !kind.crossesLinks()) {
            throw new MalformedBytes("a linked cluster must not send messages with the tag " + tag);
        }
        Message message = kind.read(in);
        in.expectEnd();
        return message;
    }

    public void writeTo(BytesWriter out) {
        out.i64(sender.bits())
                .i64(target.node().bits())
                .i64(target.incarnation())
                .i64(target.boot())
                .shared(body.bytes());
    }

    public static Relayed readFrom(BytesReader in) {
        return new Relayed(
                new NodeId(in.i64()), new Peer(new NodeId(in.i64()), in.i64(), in.i64()), Value.ofOwned(in.bytes()));
    }
}
