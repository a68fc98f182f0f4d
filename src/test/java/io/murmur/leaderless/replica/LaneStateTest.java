package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.Foreign;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.testing.Tier;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The binary format of a lane's snapshot, which must never change.
class LaneStateTest {

    private static final ActorId SELF = new ActorId(new NodeId(0xA1), 0xA2);
    private static final ReplicaLimits LIMITS = TestLane.LIMITS;

    private static LaneState empty() {
        return new LaneState(SELF, List.of(3), LIMITS);
    }

    private static LaneState changedState() {
        LaneState state = empty();
        state.evolve(new ReplicaEvent.IncarnationBegun(3, SELF.incarnation(), 0));
        state.evolve(new ReplicaEvent.LeaseExtended(3, 300));
        state.evolve(new ReplicaEvent.ObjectChanged(
                3,
                Key.of("k").hash(),
                List.of(new Dot(SELF, 1), new Dot(SELF, 2)),
                0x77,
                List.of(new OperationId(0x11, 0x22)),
                new CountChange(0, 1),
                new DigestChange(true, 0, 0x55)));
        state.evolve(new ReplicaEvent.GapVoided(3, new ActorId(new NodeId(0xB1), 0xB2), 2, 4));
        return state;
    }

    private static String golden(String format) {
        String self = "00000000000000a100000000000000a2";
        return format + self + "01" + "03" + "02" + "ac02" + "0000000000000077" + "01" + "00"
                + "02" + self + "010101" + "00000000000000b100000000000000b2" + "010202"
                + "0000000000000000" + "00" + "01" + "00000000000000110000000000000022";
    }

    private static String goldenBegun() {
        return "01" + "00000000000000a2";
    }

    private static String goldenTree() {
        long hash = Key.of("k").hash();
        BytesWriter tree = new BytesWriter(16).u8(1).u8(1);
        for (int segment = 0; segment < MerkleTree.SEGMENTS; segment++) {
            tree.i64(segment == MerkleTree.segmentOf(hash) ? MerkleTree.itemOf(hash, 0x55) : 0);
        }
        return HexFormat.of().formatHex(tree.toByteArray());
    }

    @Test
    void keepsItsBinaryFormat() {
        String golden = golden("02") + goldenBegun() + goldenTree();
        assertEquals(golden, HexFormat.of().formatHex(changedState().toBytes()));
        LaneState read = empty();
        read.restore(HexFormat.of().parseHex(golden), LIMITS);
        assertEquals(golden, HexFormat.of().formatHex(read.toBytes()));
    }

    @Test
    void readsASnapshotWithoutAMerkleTree() {
        LaneState read = empty();
        assertTrue(Objects.requireNonNull(read.replica(3)).isTreeComplete());
        read.restore(HexFormat.of().parseHex(golden("01")), LIMITS);
        ReplicaState replica = Objects.requireNonNull(read.replica(3));
        assertFalse(replica.isTreeComplete());
        assertEquals(
                golden("02") + "00" + "0000000000000000" + "00", HexFormat.of().formatHex(read.toBytes()));
        MerkleTree rebuilt = new MerkleTree();
        rebuilt.change(Key.of("k").hash(), 0, 0x55);
        replica.replaceTree(rebuilt);
        assertEquals(
                golden("02") + "00" + "0000000000000000" + goldenTree(),
                HexFormat.of().formatHex(read.toBytes()));
    }

    @Test
    void keepsTheNumberOfKeysOfEachDatabase() {
        LaneState state = changedState();
        assertEquals(2, state.toBytes()[0], "earlier versions read snapshots without databases");
        for (int database : new int[] {15, 15, 1}) {
            state.evolve(new ReplicaEvent.ObjectChanged(
                    3, 1, List.of(), 0, List.of(), new CountChange(database, 1), new DigestChange(true, 0, 7)));
        }
        LaneState read = empty();
        read.restore(state.toBytes(), LIMITS);
        KeyCounts counts = Objects.requireNonNull(read.replica(3)).liveKeyCounts();
        assertEquals(List.of(1L, 1L, 2L), List.of(counts.in(0), counts.in(1), counts.in(15)));
        assertEquals(4, counts.total());
    }

    @Test
    void anEventWithoutTheOldDigestInvalidatesTheTree() {
        LaneState state = changedState();
        state.evolve(new ReplicaEvent.ObjectChanged(
                3, 1, List.of(), 0, List.of(), new CountChange(0, 0), DigestChange.withUnknownBefore(7)));
        assertFalse(Objects.requireNonNull(state.replica(3)).isTreeComplete());
    }

    @Test
    void readsRandomStatesAsWritten() {
        for (int seed = 0; seed < 100; seed++) {
            LaneState state = LaneRestartTest.randomLane(seed).state();
            LaneState read = new LaneState(state.self(), List.of(0, 1), LIMITS);
            read.restore(state.toBytes(), LIMITS);
            assertArrayEquals(state.toBytes(), read.toBytes(), "seed " + seed);
        }
    }

    @Test
    void refusesTruncatedBytes() {
        byte[] bytes = changedState().toBytes();
        for (int length = 0; length < bytes.length; length++) {
            byte[] torn = Arrays.copyOf(bytes, length);
            assertThrows(MalformedBytes.class, () -> empty().restore(torn, LIMITS));
        }
    }

    @Test
    void refusesChangedBytesOrReadsAValidState() {
        byte[] bytes = LaneRestartTest.randomLane(1).state().toBytes();
        for (int seed = 0; seed < Tier.choose(4_000, 20_000); seed++) {
            byte[] changedBytes = Foreign.changed(bytes, new Random(seed));
            LaneState read = new LaneState(SELF, List.of(), LIMITS);
            try {
                read.restore(changedBytes, LIMITS);
            } catch (MalformedBytes refused) {
                continue;
            }
            LaneState again = new LaneState(SELF, List.of(), LIMITS);
            again.restore(read.toBytes(), LIMITS);
            assertArrayEquals(read.toBytes(), again.toBytes(), "seed " + seed);
        }
    }

    @Test
    void refusesAnUnknownFormat() {
        byte[] bytes = changedState().toBytes();
        bytes[0] = 7;
        MalformedBytes refused = assertThrows(MalformedBytes.class, () -> empty().restore(bytes, LIMITS));
        assertTrue(String.valueOf(refused.getMessage()).contains("format 7"), refused.getMessage());
    }

    @Test
    void rejectsEventsOfOtherPartitions() {
        assertThrows(InvariantViolation.class, () -> empty().evolve(new ReplicaEvent.LeaseExtended(4, 9)));
    }

    @Test
    void aSmallerOperationWindowDropsTheOldest() {
        LaneState state = new LaneState(SELF, List.of(3), new ReplicaLimits(10, 4, 100, 500, 6));
        for (int i = 1; i <= 4; i++) {
            state.evolve(new ReplicaEvent.ObjectChanged(
                    3,
                    1,
                    List.of(),
                    0,
                    List.of(new OperationId(9, i)),
                    new CountChange(0, 0),
                    DigestChange.withUnknownBefore(0)));
        }
        ReplicaLimits smaller = new ReplicaLimits(10, 2, 100, 500, 6);
        LaneState read = new LaneState(SELF, List.of(3), smaller);
        read.restore(state.toBytes(), smaller);
        OperationWindow window = Objects.requireNonNull(read.replica(3)).operations();
        assertTrue(window.contains(new OperationId(9, 3)) && window.contains(new OperationId(9, 4)));
        assertTrue(!window.contains(new OperationId(9, 2)) && window.mayHaveForgotten(new OperationId(9, 2)));
    }
}
