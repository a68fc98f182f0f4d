package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.linked.RegionHeartbeat;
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
/// @param body a heartbeat, or a message after the tag of its kind. A [Stamp] may precede that tag
public record Relayed(NodeId sender, Peer target, Value body) implements Message {

    /// No kind has this tag. It begins the bodies that 0.7 does not know, and the next byte tells them apart.
    private static final int EXTENDED = 0;

    private static final int STAMPED = 1;
    private static final int HEARTBEAT = 2;
    private static final Peer ALL_MEMBERS = new Peer(new NodeId(0), 0, 0);

    /// The process that has sent a message, and the progress of its data directory at that time. The receiver thus
    /// knows how much that directory must hold from now on.
    public record Stamp(long boot, long progress) {}

    /// Returns the message for a node of a linked cluster, or null if that node is not connected.
    ///
    /// @param stamp null if that cluster does not use heartbeats
    public static @Nullable Relayed of(ClusterState cluster, NodeId to, Message message, @Nullable Stamp stamp) {
        if (!cluster.linked().isConnected(to)) {
            return null;
        }
        MessageKind kind = MessageKind.of(message);
        BytesWriter out = new BytesWriter(256);
        if (stamp != null) {
            out.u8(EXTENDED).u8(STAMPED).i64(stamp.boot()).varint(stamp.progress());
        }
        kind.write(message, out.u8(kind.tag()));
        return new Relayed(
                cluster.self(),
                new Peer(to, cluster.incarnationOf(to), cluster.processIdOf(to)),
                Value.ofOwned(out.toByteArray()));
    }

    /// Returns the form in which a heartbeat reaches the members of the receiving cluster.
    public static Relayed of(RegionHeartbeat heartbeat) {
        return new Relayed(
                heartbeat.sender().node(),
                ALL_MEMBERS,
                Value.ofOwned(new BytesWriter(512)
                        .u8(EXTENDED)
                        .u8(HEARTBEAT)
                        .bytes(heartbeat.encode())
                        .toByteArray()));
    }

    /// Returns a reader that stands after the first two bytes, or null if the body has another form.
    private @Nullable BytesReader open(int form) {
        BytesReader in = new BytesReader(body.bytes());
        return in.u8() == EXTENDED && in.u8() == form ? in : null;
    }

    /// Returns the heartbeat, or null if the body is a message.
    ///
    /// @throws MalformedBytes if the body is invalid
    public @Nullable RegionHeartbeat heartbeat() {
        BytesReader in = open(HEARTBEAT);
        return in == null ? null : RegionHeartbeat.decode(in.bytes());
    }

    /// Returns the stamp of the message, or null if it has none.
    ///
    /// @throws MalformedBytes if the body is invalid
    public @Nullable Stamp stamp() {
        BytesReader in = open(STAMPED);
        return in == null ? null : new Stamp(in.i64(), in.varint());
    }

    /// Returns whether the message comes from a process that the receiver has admitted.
    ///
    /// @param needsStamp whether the sender's cluster uses heartbeats
    /// @throws MalformedBytes if the body is invalid
    public boolean isAdmittedBy(ClusterState receiver, boolean needsStamp) {
        Stamp stamp = stamp();
        return receiver.linked().isConnected(sender)
                && (stamp == null ? !needsStamp : stamp.boot() == receiver.processIdOf(sender));
    }

    /// Decodes the message.
    ///
    /// @throws MalformedBytes if the body is invalid, or if its kind must not cross a link
    public Message message() {
        BytesReader in = open(STAMPED);
        if (in == null) {
            in = new BytesReader(body.bytes());
        } else {
            var _ = new Stamp(in.i64(), in.varint());
        }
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
