package io.murmur.server.redis.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests which slots node A covers for its clients while time passes and the slots of four partitions move between
/// nodes.
class OldMapsTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final List<NodeId> AT_A = List.of(A, B);
    private static final List<NodeId> AT_B = List.of(B, A);
    private static final List<List<NodeId>> SHARED = List.of(AT_A, AT_A, AT_B, AT_B);
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    private long nanos;

    private static ShownCluster shown(List<List<NodeId>> replicas, boolean reachesB) {
        List<ClusterNode> nodes =
                List.of(new ClusterNode(A, "a", "a", 1, true, true), new ClusterNode(B, "b", "b", 1, false, reachesB));
        return new ShownCluster(
                new ClusterSnapshot("c", 1, nodes, new Partitions(4), replicas, List.of()), ServerMode.CLUSTER);
    }

    private OldMaps opened(ShownCluster first) {
        OldMaps maps = new OldMaps(first, () -> ++nanos);
        maps.open();
        return maps;
    }

    private MapReader connect() {
        return new MapReader("host", ++nanos);
    }

    /// When one leader has all keys, only a client with an outdated slot map contacts another node.
    @Test
    void nodeWithoutSlotsCoversItsFormerSlots() {
        List<List<NodeId>> together = Collections.nCopies(4, AT_B);
        OldMaps maps = opened(shown(together, true));
        assertEquals(List.of(), maps.forListing(connect()).localPartitions());
        maps.update(shown(together, false));
        maps.update(shown(together, true));
        MapReader reader = connect();
        assertEquals(ALL, maps.forListing(reader).localPartitions());
        assertEquals(ALL, maps.forCounting(reader).localPartitions());
        maps.recordMapRead(reader, shown(together, true));
        assertEquals(List.of(), maps.forListing(reader).localPartitions());
    }

    @Test
    void nodesThatStartTogetherCoverNothingForEachOther() {
        OldMaps maps = opened(shown(SHARED, false));
        MapReader early = connect();
        maps.update(shown(SHARED, true));
        assertEquals(List.of(0, 1), maps.forListing(early).localPartitions());
    }

    @Test
    void countsEachKeyOnceAgainForAHostThatKeepsReadingTheMap() {
        OldMaps maps = opened(shown(SHARED, true));
        MapReader old = connect();
        maps.update(shown(SHARED, false));
        maps.update(shown(SHARED, true));
        maps.recordMapRead(connect(), shown(SHARED, true));
        assertEquals(ALL, maps.forCounting(old).localPartitions());
        nanos += TimeUnit.MINUTES.toNanos(1);
        maps.recordMapRead(connect(), shown(SHARED, true));
        assertEquals(List.of(0, 1), maps.forCounting(old).localPartitions());
        assertEquals(ALL, maps.forListing(old).localPartitions());
    }

    /// A partition may move to a node that the client has scanned already.
    @Test
    void scansAllKeysForAnHourAfterReplicasHaveMoved() {
        OldMaps maps = opened(shown(SHARED, true));
        MapReader scanning = connect();
        maps.update(shown(List.of(AT_A, AT_B, AT_B, AT_B), true));
        assertEquals(SlotShare.ALL, maps.forListing(scanning).share());
        assertEquals(List.of(0, 1), maps.forListing(scanning).localPartitions());
        assertEquals(List.of(0), maps.forListing(connect()).localPartitions());
        nanos += TimeUnit.HOURS.toNanos(1);
        assertEquals(List.of(0), maps.forListing(scanning).localPartitions());
    }

    @Test
    void coversTheSlotsOfANodeThatHasJoined() {
        OldMaps maps = opened(shown(Collections.nCopies(4, AT_A), true));
        MapReader old = connect();
        maps.update(shown(SHARED, true));
        nanos += TimeUnit.DAYS.toNanos(1);
        assertEquals(ALL, maps.forListing(old).localPartitions());
    }
}
