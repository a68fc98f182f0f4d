package io.murmur.cluster.bootstrap.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlannedCluster;
import io.murmur.cluster.plan.Repairs;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.version.Foreign;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.testing.Seeds;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests the binary format of an epoch, which must never change.
final class ClusterFormatTest {

    private static final NodeId A = new NodeId(0xA1);
    private static final NodeId B = new NodeId(0xB1);
    private static final ClusterId CLUSTER = new ClusterId(0, 0x77);
    private static final ClusterTerms TERMS = new ClusterTerms(List.of("a", "b", "c"), List.of("c"), 2, 2, "w=2");
    private static final String FORMED_AS = "00000000000000000000000000000077" + "03016101620163010163020203773d32";

    private static void assertGolden(String golden, FormedCluster formed) {
        assertEquals(golden, HexFormat.of().formatHex(formed.encode()));
        assertEquals(formed, FormedCluster.decode(HexFormat.of().parseHex(golden)));
    }

    /// These bytes were written by the releases that supported only the first epoch.
    @Test
    void storesTheFirstEpochAsEarlierVersionsDid() {
        assertGolden(
                FORMED_AS + "02" + "016100000000000000a1" + "016200000000000000b1"
                        + "1f010102020200000000000000a100000000000000b10100010101006ff2473e" + "01",
                FormedCluster.firstEpoch(
                        CLUSTER, TERMS, List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("b", B))));
    }

    @Test
    void keepsTheBinaryFormatOfLaterEpochs() {
        PartitionMap map = TestCluster.map(4, List.of(A, B), List.of(B, A));
        PartitionMap target = TestCluster.map(1, List.of(A), List.of(A));
        var rules = new FormedCluster.Rules(1, "w=1");
        var plan = new Planning.Plan(
                List.of(new Planning.Change(Planning.Kind.REPLICAS, "", "1", rules)),
                target,
                rules,
                List.of(A),
                2,
                0x55,
                true,
                null);
        FormedCluster formed = new FormedCluster(
                CLUSTER,
                TERMS,
                List.of(new FormedCluster.Member("a", A, "h:1", true, "z", 300, FormedCluster.State.LEAVING)),
                map,
                new FormedCluster.Rules(2, "w=2"),
                new FormedCluster.Stewards(List.of(A), 0x66, 3),
                List.of(new FormedCluster.Lost(new FormedCluster.Member("b", B), "d")),
                new Planning(List.of(new Planning.Change(Planning.Kind.JOIN, "e", "")), plan, "x"),
                LeaderPlacement.NONE,
                StoredFunctions.NONE,
                Links.NONE);
        String member = "03683a31" + "01" + "017a" + "ac02" + "02";
        String stewards = "01" + "00000000000000a1" + "0000000000000066" + "03";
        String lost = "01" + "016200000000000000b1" + "00" + "00" + "00" + "64" + "01" + "0164";
        String draft = "01" + "046a6f696e" + "0165" + "00" + "00";
        String running = "01" + "01" + "087265706c69636173" + "00" + "0131" + "01" + "0103773d31" + hexOf(target)
                + "0103773d31" + "0100000000000000a1" + "02" + "0000000000000055" + "01";
        assertGolden(
                FORMED_AS + "01" + "016100000000000000a1" + hexOf(map) + "05" + member + "0203773d32" + stewards + lost
                        + draft + running + "0178",
                formed);
    }

    @Test
    void appendsThePlacementOfLeaders() {
        FormedCluster placed = FormedCluster.firstEpoch(
                        CLUSTER, TERMS, List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("b", B)))
                .nextWithSites(PlannedCluster.sitesInALine(List.of(A, B)));
        String members = "02" + "016100000000000000a1" + "016200000000000000b1";
        String stewards = "02" + "00000000000000a1" + "00000000000000b1" + "0000000000000000" + "00";
        String sites = "02" + "904e" + "02" + "00000000000000a1" + "00" + "00000000000000b1" + "01";
        assertGolden(
                FORMED_AS + members + hexOf(placed.partitionMap()) + "02" + "0000006401".repeat(2) + "0203773d32"
                        + stewards + "00" + "00" + "02" + "00" + sites + "01",
                placed);
    }

    @Test
    void appendsTheFunctions() {
        FormedCluster loaded = FormedCluster.firstEpoch(
                        CLUSTER, TERMS, List.of(new FormedCluster.Member("a", A), new FormedCluster.Member("b", B)))
                .nextWithFunctions(Value.of("x"));
        String members = "02" + "016100000000000000a1" + "016200000000000000b1";
        String stewards = "02" + "00000000000000a1" + "00000000000000b1" + "0000000000000000" + "00";
        assertGolden(
                FORMED_AS + members + hexOf(loaded.partitionMap()) + "02" + "0000006401".repeat(2) + "0203773d32"
                        + stewards + "00" + "00" + "04" + "00" + "0178" + "01",
                loaded);
        assertTrue(loaded.isAsFormed());
    }

    @Test
    void appendsTheOriginOfLinksOnlyIfThereIsOne() {
        FormedCluster second = PlannedCluster.history().getFirst().nextWithFunctions(Value.of("x"));
        Links links = Links.NONE.with(new Links.Link("e", "u", CLUSTER, 1, 2)).withCopying(true);
        String asInRelease07 = "01" + "0165" + "0175" + CLUSTER + "01" + "02" + "00" + "00" + "01";
        assertEndsWith("14" + "00" + "0178" + "01" + asInRelease07, second.withLinks(links));

        ClusterId id = new ClusterId(1, 3);
        assertEndsWith(
                "34" + "00" + "0178" + "01" + asInRelease07 + CLUSTER + id + "02",
                second.withLinks(links.withOrigin(new Links.Origin(CLUSTER, id, 2))));
    }

    @Test
    void appendsTheRecordOfSelfRepairOnlyWhileItSaysSomething() {
        FormedCluster first = PlannedCluster.history().getFirst();
        Viewpoint viewpoint = new Viewpoint(_ -> false, _ -> false, Map.of(), 0x55);
        FormedCluster paused = Repairs.pause(first, viewpoint, true);
        assertEndsWith("08" + "00" + "01" + "00" + "00" + "00", paused);
        assertEquals(
                Orders.renewStewards(Orders.renewStewards(first, viewpoint), viewpoint),
                Repairs.pause(paused, viewpoint, false));
        assertEndsWith(
                "00" + "01" + "01" + "0000000000000001" + "01" + "01" + "026e31" + "0000000000000055",
                Repairs.rebuild(first, viewpoint, new NodeId(1)));
    }

    private static void assertEndsWith(String golden, FormedCluster formed) {
        String hex = HexFormat.of().formatHex(formed.encode());
        assertTrue(hex.endsWith(golden), hex);
        assertEquals(formed, FormedCluster.decode(formed.encode()));
    }

    /// A group may hold the version of a change that a recovery has lost, and must run functions nevertheless.
    @Test
    void versionOfFunctionsAfterARecoveryExceedsLostOnes() {
        FormedCluster first = PlannedCluster.history().getFirst();
        FormedCluster lost = first.nextWithFunctions(Value.of("x")).nextWithFunctions(Value.of("y"));
        FormedCluster recovered = first.withStewards(new FormedCluster.Stewards(List.of(A), 1, 1));
        assertTrue(recovered.functionsVersion() > lost.functionsVersion());
    }

    private static String hexOf(PartitionMap map) {
        return HexFormat.of().formatHex(Foreign.bytesOf(out -> out.bytes(map.encode())));
    }

    @Test
    void roundTripsEachEpochAndRejectsTruncatedBytes() {
        for (FormedCluster formed : PlannedCluster.history()) {
            Foreign.assertRoundTrip(
                    formed, out -> ClusterFormat.write(formed, out), ClusterFormat::read, "epoch " + formed.epoch());
        }
    }

    @Test
    void refusesChangedBytesOrReadsAValidEpoch() {
        List<byte[]> epochs =
                PlannedCluster.history().stream().map(FormedCluster::encode).toList();
        for (long seed : Seeds.of(2_000, 10_000).stream().toArray()) {
            FormedCluster formed;
            try {
                formed = FormedCluster.decode(
                        Foreign.changed(epochs.get(Math.floorMod(seed, epochs.size())), new Random(seed)));
            } catch (MalformedBytes refused) {
                continue;
            }
            assertEquals(formed, FormedCluster.decode(formed.encode()), "seed " + seed);
        }
    }
}
