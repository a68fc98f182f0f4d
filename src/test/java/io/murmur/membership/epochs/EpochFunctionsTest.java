package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.script.Catalog;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests that a change of the functions is refused before it could stop a member.
final class EpochFunctionsTest {

    private static NodeCondition withFreeDisk(long bytes) {
        return new NodeCondition(1, 1, 0, 0, 0, bytes);
    }

    @Test
    void noticesAFullDiskWhateverItsNodeHasReportedBefore() {
        NodeCondition full = withFreeDisk(Catalog.STORED_BYTES_MAX);
        for (long earlierBytes = 0; earlierBytes < 1L << 30; earlierBytes += 1L << 20) {
            NodeCondition reported = full.ignoringSmallChangesSince(withFreeDisk(earlierBytes));
            assertTrue(reported.freeDiskBytes() < EpochFunctions.FREE_BYTES_MIN, reported::toString);
        }
    }

    private static FormedCluster epochWithLostNodes(int count) {
        var first = FormedCluster.firstEpoch(
                new ClusterId(1, 1),
                new ClusterTerms(List.of("murmur-0"), List.of(), 1, 64, ""),
                List.of(new FormedCluster.Member("murmur-0", new NodeId(1))));
        List<FormedCluster.Lost> lost = IntStream.range(0, count)
                .mapToObj(index -> new FormedCluster.Member("murmur-1", new NodeId(index + 2L))
                        .at("murmur-1.murmur-nodes.production.svc.cluster.local:7355", false))
                .map(member -> new FormedCluster.Lost(member, ""))
                .toList();
        return new FormedCluster(
                first.cluster(),
                first.terms(),
                first.members(),
                first.partitionMap(),
                first.rules(),
                first.stewards(),
                lost,
                first.planning(),
                first.placement(),
                first.functions(),
                Links.NONE);
    }

    @Test
    void librariesLeaveRoomForTheLostNodes() {
        int frameBytes = 240 << 10;
        assertEquals(Catalog.STORED_BYTES_MAX, EpochFunctions.storedBytesMax(epochWithLostNodes(500), frameBytes));
        FormedCluster epoch = epochWithLostNodes(2_000);
        byte[] libraries = new byte[EpochFunctions.storedBytesMax(epoch, frameBytes)];
        assertTrue(libraries.length > 0);
        assertTrue(epoch.nextWithFunctions(Value.ofOwned(libraries)).encode().length < frameBytes);
    }
}
