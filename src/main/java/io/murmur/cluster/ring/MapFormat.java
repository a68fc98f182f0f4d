package io.murmur.cluster.ring;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.SlotHash;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes a [PartitionMap] (`src/main/java/io/murmur/cluster/FORMATS.md`, "Partition map").
final class MapFormat {

    /// The format of a map without moves, whose replica lists all have the same length. Every version can read it.
    private static final int FORMAT_SETTLED = 1;

    /// The format that also stores the length and the move of each replica list.
    private static final int FORMAT_MOVING = 2;
    private static final int REPLICAS_MAX = 64;
    private static final int NODES_MAX = 4096;
    private static final List<Move.Stage> STAGES = List.of(Move.Stage.COPYING, Move.Stage.JOINT, Move.Stage.LEAVING);

    private MapFormat() {}

    static byte[] encode(PartitionMap map) {
        int replicas = map.replicationFactor();
        boolean isSettled = true;
        TreeSet<NodeId> allNodes = new TreeSet<>(map.nodes());
        for (PartitionMap.ReplicaSet entry : map.replicaSets()) {
            isSettled &= entry.move() == null && entry.nodes().size() == replicas;
            Stream.of(entry.joining(), entry.leaving()).filter(Objects::nonNull).forEach(allNodes::add);
        }
        List<NodeId> nodes = List.copyOf(allNodes);
        BytesWriter out = new BytesWriter(64 + map.replicaSets().size() * (replicas + 2));
        out.u8(isSettled ? FORMAT_SETTLED : FORMAT_MOVING)
                .varint(map.epoch())
                .varint(map.partitions().count())
                .varint(replicas);
        out.varint(nodes.size());
        nodes.forEach(node -> out.i64(node.bits()));
        for (PartitionMap.ReplicaSet entry : map.replicaSets()) {
            out.varint(entry.epoch());
            if (!isSettled) {
                writeMove(entry.move(), nodes, out.varint(entry.nodes().size()));
            }
            // Each id is stored once, in the sorted list above. The replica lists contain indexes into that list.
            entry.nodes().forEach(node -> out.varint(Collections.binarySearch(nodes, node)));
        }
        return out.i32(checksum(out.buffer(), out.size())).toByteArray();
    }

    private static void writeMove(@Nullable Move move, List<NodeId> nodes, BytesWriter out) {
        if (move == null) {
            out.u8(0);
        } else {
            out.u8(1 + STAGES.indexOf(move.stage())).varint(move.startEpoch());
            out.varint(numberOf(move.joining(), nodes)).varint(numberOf(move.leaving(), nodes));
        }
    }

    /// Returns the node's index in `nodes` plus one, or 0 for no node.
    private static int numberOf(@Nullable NodeId node, List<NodeId> nodes) {
        return node == null ? 0 : 1 + nodes.indexOf(node);
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    static PartitionMap decode(byte[] encoded) {
        if (encoded.length < Integer.BYTES) {
            throw new MalformedBytes("a partition map of " + encoded.length + " bytes is too short");
        }
        int bodyLength = encoded.length - Integer.BYTES;
        if (new BytesReader(encoded, bodyLength, Integer.BYTES).i32() != checksum(encoded, bodyLength)) {
            throw new MalformedBytes("the checksum of a partition map does not match its bytes");
        }
        BytesReader in = new BytesReader(encoded, 0, bodyLength);
        int format = in.u8();
        if (format != FORMAT_SETTLED && format != FORMAT_MOVING) {
            throw new MalformedBytes("partition maps of format " + format + " are not known to this version");
        }
        try {
            return readBody(in, format == FORMAT_SETTLED);
        } catch (InvariantViolation | IllegalArgumentException invalid) {
            throw new MalformedBytes("the bytes are not a partition map: " + invalid.getMessage());
        }
    }

    private static PartitionMap readBody(BytesReader in, boolean isSettled) {
        long epoch = in.varint();
        int count = in.count(SlotHash.SLOTS);
        int replicas = in.count(REPLICAS_MAX);
        List<NodeId> nodes = new ArrayList<>();
        for (int remaining = in.count(NODES_MAX); remaining > 0; remaining--) {
            nodes.add(new NodeId(in.i64()));
        }
        if (nodes.isEmpty() || replicas == 0) {
            throw new MalformedBytes("a partition map names no replicas");
        }
        List<PartitionMap.ReplicaSet> replicaSets = new ArrayList<>(count);
        for (int partition = 0; partition < count; partition++) {
            long partitionEpoch = in.varint();
            int size = isSettled ? replicas : in.count(replicas);
            Move move = isSettled ? null : readMove(in, nodes);
            List<NodeId> entry = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                entry.add(nodes.get(in.count(nodes.size() - 1)));
            }
            replicaSets.add(new PartitionMap.ReplicaSet(partitionEpoch, entry, move));
        }
        in.expectEnd();
        return new PartitionMap(epoch, new Partitions(count), replicaSets);
    }

    private static @Nullable Move readMove(BytesReader in, List<NodeId> nodes) {
        int stage = in.count(STAGES.size());
        return stage == 0
                ? null
                : new Move(STAGES.get(stage - 1), in.varint(), readNode(in, nodes), readNode(in, nodes));
    }

    private static @Nullable NodeId readNode(BytesReader in, List<NodeId> nodes) {
        int number = in.count(nodes.size());
        return number == 0 ? null : nodes.get(number - 1);
    }
}
