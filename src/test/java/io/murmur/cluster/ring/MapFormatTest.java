package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Move.Stage;
import io.murmur.cluster.ring.PartitionMap.ReplicaSet;
import io.murmur.leaderless.version.Foreign;
import io.murmur.machine.NodeId;
import io.murmur.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/// Tests the binary format of a partition map with moving replicas. The format must never change.
final class MapFormatTest {

    private static final NodeId A = new NodeId(0xA1);
    private static final NodeId B = new NodeId(0xB1);
    private static final NodeId C = new NodeId(0xC1);
    private static final PartitionMap MOVING = new PartitionMap(
            9,
            new Partitions(4),
            List.of(
                    new ReplicaSet(1, List.of(B)),
                    new ReplicaSet(9, List.of(A, B), new Move(Stage.COPYING, 9, C, A)),
                    new ReplicaSet(8, List.of(B, A), new Move(Stage.JOINT, 6, null, A)),
                    new ReplicaSet(7, List.of(A, B), new Move(Stage.LEAVING, 5, null, C))));
    private static final String BODY = "02" + "09" + "04" + "02"
            + "03" + "00000000000000a1" + "00000000000000b1" + "00000000000000c1"
            + "0101" + "00" + "01"
            + "0902" + "01090301" + "0001"
            + "0802" + "02060001" + "0100"
            + "0702" + "03050003" + "0001";

    private static byte[] withChecksum(byte[] body) {
        CRC32C checksum = new CRC32C();
        checksum.update(body);
        return ByteBuffer.allocate(body.length + Integer.BYTES)
                .put(body)
                .putInt((int) checksum.getValue())
                .array();
    }

    @Test
    void keepsItsBinaryFormat() {
        byte[] golden = withChecksum(HexFormat.of().parseHex(BODY));
        assertArrayEquals(golden, MOVING.encode());
        assertEquals(MOVING, PartitionMap.decode(golden));
    }

    @Test
    void writesTheFirstFormatOnlyWhenNothingMovesAndAllListsAreEquallyLong() {
        PartitionMap uneven = TestCluster.map(5, List.of(A, B), List.of(C));
        assertEquals(2, uneven.encode()[0]);
        assertEquals(uneven, PartitionMap.decode(uneven.encode()));
        assertEquals(1, TestCluster.map(5, List.of(A, B), List.of(C, A)).encode()[0]);
    }

    /// The checksum is valid, so that the changed bytes reach the decoder.
    @Test
    void refusesChangedBytesOrReadsAMapThatCanBeUsed() {
        byte[] body = HexFormat.of().parseHex(BODY);
        for (long seed : Seeds.of(4_000, 20_000).stream().toArray()) {
            PartitionMap map;
            try {
                map = PartitionMap.decode(withChecksum(Foreign.changed(body, new Random(seed))));
            } catch (MalformedBytes refused) {
                continue;
            }
            assertEquals(map, PartitionMap.decode(map.encode()), "seed " + seed);
            for (ReplicaSet set : map.replicaSets()) {
                assertTrue(
                        set.nodeToCatchUp() == null || set.nodesAfterMove().contains(set.nodeToCatchUp()),
                        "seed " + seed);
            }
        }
    }
}
