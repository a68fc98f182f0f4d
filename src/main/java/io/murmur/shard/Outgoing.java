package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.GroupFormat;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.TreeMap;

/// Collects the messages of a turn: one frame for each node, with the number of the group before each message.
final class Outgoing {

    private static final int OF_LOG = 0;
    private static final int OF_PARTITION = 1;
    /// A frame with so much takes no further message. Longer ones would be offered to the other node first, and be
    /// overtaken.
    private static final int FRAME_BYTES = 64 << 10;

    /// Takes the messages of a frame.
    @FunctionalInterface
    interface Receiver {
        void receive(int partition, Message message);
    }

    private final Map<NodeId, BytesWriter> frames = new TreeMap<>();

    void add(NodeId to, int partition, Message message, ShardLinks links) {
        BytesWriter frame = frames.computeIfAbsent(to, _ -> new BytesWriter(1 << 12));
        if (frame.size() > FRAME_BYTES) {
            links.send(to, frame.toByteArray());
            frame.reset();
        }
        frame.varint(partition);
        switch (message) {
            case RaftMessage raft -> RaftFormat.write(raft, frame.u8(OF_LOG));
            case GroupMessage other -> GroupFormat.write(other, frame.u8(OF_PARTITION));
            default -> throw new InvariantViolation("partitions do not send " + message);
        }
    }

    void sendAll(ShardLinks links) {
        frames.forEach((node, frame) -> {
            if (frame.size() > 0) {
                links.send(node, frame.toByteArray());
                frame.reset();
            }
        });
    }

    static void read(byte[] frame, Receiver receiver) {
        BytesReader in = new BytesReader(frame);
        while (!in.isAtEnd()) {
            int partition = in.count(Integer.MAX_VALUE);
            int kind = in.u8();
            switch (kind) {
                case OF_LOG -> receiver.receive(partition, RaftFormat.readMessage(in));
                case OF_PARTITION -> receiver.receive(partition, GroupFormat.read(in));
                default -> throw new MalformedBytes("no message between partitions is of kind " + kind);
            }
        }
    }
}
