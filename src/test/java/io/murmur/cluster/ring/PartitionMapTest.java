package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/// The partition map: its slots, its invariants and its binary format.
class PartitionMapTest {

    @Test
    void dividesSlotsIntoEqualRanges() {
        Partitions partitions = new Partitions(256);
        assertEquals(0, partitions.ofSlot(63));
        assertEquals(1, partitions.ofSlot(64));
        assertEquals(255, partitions.ofSlot(16383));
        assertEquals(12739 / 64, partitions.of(Key.of("123456789")));
        assertEquals(partitions.of(Key.of("{user}a")), partitions.of(Key.of("{user}b")));
    }

    @Test
    void doublingThePartitionsSplitsEachInTwo() {
        for (int slot = 0; slot < 16384; slot++) {
            assertEquals(new Partitions(256).ofSlot(slot), new Partitions(512).ofSlot(slot) / 2);
        }
    }

    @Test
    void refusesTheSameReplicaTwice() {
        NodeId node = new NodeId(1);
        assertThrows(InvariantViolation.class, () -> new PartitionMap.ReplicaSet(1, List.of(node, node)));
    }

    @Test
    void noNodeIsAReplicaOfAnUnknownPartition() {
        NodeId node = new NodeId(1);
        PartitionMap partitionMap = Planner.firstMap(List.of(node), new Partitions(4), 1);
        assertTrue(partitionMap.isReplica(node, 3));
        assertFalse(partitionMap.isReplica(node, 4));
        assertFalse(partitionMap.isReplica(node, -1));
    }

    @Test
    void keepsItsBinaryFormat() {
        PartitionMap partitionMap =
                Planner.firstMap(List.of(new NodeId(1), new NodeId(2), new NodeId(3)), new Partitions(4), 2);
        String golden = HexFormat.of().formatHex(partitionMap.encode());
        assertEquals(GOLDEN, golden);
        assertEquals(partitionMap, PartitionMap.decode(HexFormat.of().parseHex(GOLDEN)));
    }

    @Test
    void refusesEveryDamagedByte() {
        byte[] encoded = Planner.firstMap(PlannerTest.members(3, 1), new Partitions(16), 3)
                .encode();
        assertArrayEquals(encoded, PartitionMap.decode(encoded).encode());
        for (int at = 0; at < encoded.length; at++) {
            byte[] damaged = encoded.clone();
            damaged[at] ^= 0x40;
            assertThrows(MalformedBytes.class, () -> PartitionMap.decode(damaged));
        }
    }

    /// Makes random changes with a valid checksum, as a faulty writer would. Each result must be refused or decode
    /// to a map.
    @Test
    void refusesInvalidMapsWithAValidChecksum() {
        byte[] encoded = Planner.firstMap(PlannerTest.members(3, 1), new Partitions(16), 3)
                .encode();
        Random random = new Random(5);
        for (int i = 0; i < 5_000; i++) {
            byte[] other = encoded.clone();
            other[random.nextInt(other.length - 4)] = (byte) random.nextInt();
            CRC32C checksum = new CRC32C();
            checksum.update(other, 0, other.length - 4);
            ByteBuffer.wrap(other).putInt(other.length - 4, (int) checksum.getValue());
            try {
                assertFalse(PartitionMap.decode(other).nodes().isEmpty());
            } catch (MalformedBytes refused) {
                assertFalse(String.valueOf(refused.getMessage()).isEmpty());
            }
        }
    }

    private static final String GOLDEN =
            "0101040203000000000000000100000000000000020000000000000003010001010102010200010001b9f070ec";
}
