package io.murmur.cluster.bootstrap.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The binary format of the bootstrap record, which must never change.
class BootstrapRecordTest {

    private static final NodeId A = new NodeId(0xA1);
    private static final NodeId B = new NodeId(0xB1);
    private static final ClusterTerms TERMS = new ClusterTerms(List.of("a", "b", "c"), List.of("c"), 2, 2, "w=2");
    private static final Proposal PROPOSAL = new Proposal(new ClusterId(0, 0x77), "a", A);
    private static final FormedCluster FORMED = FormedCluster.firstEpoch(
            new ClusterId(0, 0x77), TERMS, List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("b", B)));

    private static BootstrapRecord record(BootstrapPhase phase) {
        return new BootstrapRecord("a", A, phase);
    }

    private static void assertGolden(String golden, BootstrapPhase phase) {
        assertEquals(golden, HexFormat.of().formatHex(record(phase).encode()));
        assertEquals(record(phase), BootstrapRecord.decode(HexFormat.of().parseHex(golden)));
    }

    @Test
    void keepsItsBinaryFormat() {
        assertGolden("4d55524d5552464f0001016100000000000000a100bb32fc45", new BootstrapPhase.Blank());
        assertGolden(
                "4d55524d5552464f0001016100000000000000a10100000000000000000000000000000077016100"
                        + "000000000000a103016101620163010163020203773d32c1034097",
                new BootstrapPhase.Proposed(PROPOSAL, TERMS));
        assertGolden(
                "4d55524d5552464f0001016100000000000000a10200000000000000000000000000000077016100"
                        + "000000000000a103016101620163010163020203773d3272024ad5",
                new BootstrapPhase.Voted(PROPOSAL, TERMS));
        assertGolden(
                "4d55524d5552464f0001016100000000000000a10300000000000000000000000000000077000000"
                        + "00000000b1a6afe39d",
                new BootstrapPhase.Barred(new ClusterId(0, 0x77), B));
        assertGolden(
                "4d55524d5552464f0001016100000000000000a10400000000000000000000000000000077030161"
                        + "01620163010163020203773d3202016100000000000000a1016200000000000000b11f0101020202"
                        + "00000000000000a100000000000000b10100010101006ff2473e013578d6dc",
                new BootstrapPhase.Member(FORMED));
    }

    @Test
    void refusesDamagedAndTruncatedBytes() {
        byte[] encoded = record(new BootstrapPhase.Member(FORMED)).encode();
        for (int at = 0; at < encoded.length; at++) {
            byte[] damaged = encoded.clone();
            damaged[at] ^= 0x10;
            byte[] torn = Arrays.copyOf(encoded, at);
            assertThrows(MalformedBytes.class, () -> BootstrapRecord.decode(damaged));
            assertThrows(MalformedBytes.class, () -> BootstrapRecord.decode(torn));
        }
    }

    @Test
    void refusesDuplicateNodesAndDataDirectories() {
        ClusterTerms alone = new ClusterTerms(List.of("a", "b"), List.of(), 1, 1, "");
        List<FormedCluster.Member> sameId = List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("b", A));
        List<FormedCluster.Member> sameName =
                List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("a", B));
        assertThrows(InvariantViolation.class, () -> FormedCluster.firstEpoch(new ClusterId(0, 1), alone, sameId));
        assertThrows(InvariantViolation.class, () -> FormedCluster.firstEpoch(new ClusterId(0, 1), alone, sameName));
    }

    @Test
    void readsAClusterId() {
        assertEquals(new ClusterId(0, 0x77), ClusterId.parse("00000000000000000000000000000077"));
        assertThrows(IllegalArgumentException.class, () -> ClusterId.parse("77"));
    }
}
