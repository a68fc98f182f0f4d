package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests that a node that lost data is rebuilt once it has matched enough other replicas in each partition.
class RebuildTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final NodeId D = new NodeId(4);
    private static final PartitionMap FOUR = Planner.firstMap(List.of(SELF, B, C, D), new Partitions(2), 4);
    private static final PartitionMap THREE = Planner.firstMap(List.of(SELF, B, C), new Partitions(2), 3);

    private static final ClusterState CLUSTER = ClusterState.of(SELF, THREE);

    private static ExchangeNotice.Agreed agreed(NodeId peer, Integer... partitions) {
        return new ExchangeNotice.Agreed(peer, List.of(partitions));
    }

    /// @param isEnough whether no further peer has to be asked
    private static ExchangeNotice.PurgedRemoved weeded(NodeId peer, boolean isEnough, Integer... partitions) {
        return new ExchangeNotice.PurgedRemoved(peer, List.of(partitions), isEnough ? List.of(partitions) : List.of());
    }

    private static ExchangeNotice.OperationsCopied copied(NodeId peer, NodeId... lost) {
        return new ExchangeNotice.OperationsCopied(peer, List.of(0, 1), List.of(lost));
    }

    /// Returns a rebuild with W = 3 that has fetched everything from B and C.
    private static Rebuild afterTwoSources(int readQuorum) {
        var namespaces = new Namespaces(TestNamespace.active("default", 3, readQuorum), List.of());
        Rebuild rebuild = withOperations(Rebuild.of(namespaces::refillQuorum, Safeguards.ALL));
        List.of(B, C).forEach(peer -> rebuild.recordProgress(agreed(peer, 0, 1)));
        return rebuild;
    }

    private static Rebuild withOperations(Rebuild rebuild) {
        List.of(B, C).forEach(peer -> rebuild.recordProgress(copied(peer)));
        return rebuild;
    }

    @Test
    void needsTheOperationIdsOfEachSource() {
        Rebuild rebuild = Rebuild.of(() -> 2, Safeguards.ALL);
        rebuild.recordProgress(agreed(B, 0, 1));
        rebuild.recordProgress(agreed(C, 0, 1));
        rebuild.recordProgress(copied(B));
        assertFalse(rebuild.isDone(CLUSTER));
        rebuild.recordProgress(copied(C));
        assertTrue(rebuild.isDone(CLUSTER));
    }

    /// An operation that was read with R = 2 may have been known only to this node and D.
    @Test
    void needsMoreSourcesIfReadsNeedFewerReplicasThanWrites() {
        ClusterState cluster = ClusterState.of(SELF, FOUR);
        assertTrue(afterTwoSources(3).isDone(cluster));
        Rebuild rebuild = afterTwoSources(2);
        assertFalse(rebuild.isDone(cluster));
        rebuild.recordProgress(copied(D));
        rebuild.recordProgress(agreed(D, 0, 1));
        assertTrue(rebuild.isDone(cluster));
    }

    /// The earlier copies counted on D. Only a copy after its loss makes the replica estimate the missing ids.
    @Test
    void endsAfterAnotherCopyIfANeededSourceIsDeclaredLost() {
        ClusterState cluster = ClusterState.of(SELF, FOUR).withPartitionMap(FOUR, Set.of(D));
        assertTrue(afterTwoSources(3).isDone(cluster));
        Rebuild rebuild = afterTwoSources(2);
        assertFalse(rebuild.isDone(cluster));
        rebuild.recordProgress(copied(B, D));
        assertTrue(rebuild.isDone(cluster));
    }

    @Test
    void doesNotWaitIfAllSourcesAreDeclaredLost() {
        assertTrue(afterTwoSources(2).isDone(ClusterState.of(SELF, FOUR).withPartitionMap(FOUR, Set.of(B, C, D))));
    }

    @Test
    void twoOthersOfThreeMustAgreeWhenWritesNeedTwo() {
        Rebuild bootstrap = withOperations(Rebuild.of(() -> 2, Safeguards.ALL));
        bootstrap.recordProgress(agreed(B, 0, 1));
        bootstrap.recordProgress(agreed(B, 0, 1));
        assertFalse(bootstrap.isDone(CLUSTER));
        bootstrap.recordProgress(agreed(C, 0));
        assertFalse(bootstrap.isDone(CLUSTER));
        bootstrap.recordProgress(agreed(C, 1, 7));
        assertTrue(bootstrap.isDone(CLUSTER));
    }

    /// Data that only this node has keeps the replicas from being equal, and the others may not fetch it yet.
    @Test
    void catchingUpAndCleanupIsEnough() {
        Rebuild bootstrap = withOperations(Rebuild.of(() -> 2, Safeguards.ALL));
        bootstrap.recordProgress(weeded(B, false, 0, 1));
        bootstrap.recordProgress(new ExchangeNotice.Ended(C, 2));
        bootstrap.recordProgress(weeded(C, true, 0));
        bootstrap.recordProgress(agreed(C, 1));
        assertTrue(bootstrap.isDone(CLUSTER));
    }

    /// The node may still hold keys that the others have purged.
    @Test
    void catchingUpAloneIsNotEnough() {
        Rebuild bootstrap = withOperations(Rebuild.of(() -> 2, Safeguards.ALL));
        Rebuild careless = withOperations(Rebuild.of(() -> 2, Safeguards.without(Safeguard.DROP_PURGED_AFTER_LOSS)));
        for (Rebuild each : List.of(bootstrap, careless)) {
            each.recordProgress(new ExchangeNotice.CaughtUp(B, List.of(0, 1)));
            each.recordProgress(new ExchangeNotice.CaughtUp(C, List.of(0, 1)));
        }
        assertFalse(bootstrap.isDone(CLUSTER));
        assertTrue(careless.isDone(CLUSTER));
    }

    /// A key that B has purged was kept, because C had to confirm the purge too. Then W rises, and B alone would be
    /// enough.
    @Test
    void quorumChangeRequiresAnotherCleanup() {
        Rebuild careful = withOperations(Rebuild.of(() -> 3, Safeguards.ALL));
        Rebuild careless = withOperations(Rebuild.of(() -> 3, Safeguards.without(Safeguard.DROP_PURGED_WITH_QUORUM)));
        List.of(careful, careless).forEach(each -> each.recordProgress(weeded(B, false, 0, 1)));
        assertFalse(careful.isDone(CLUSTER));
        assertTrue(careless.isDone(CLUSTER));

        careful.recordProgress(weeded(B, true, 0, 1));
        assertTrue(careful.isDone(CLUSTER));
    }

    @Test
    void oneOtherIsEnoughWhenWritesNeedAll() {
        Rebuild bootstrap = withOperations(Rebuild.of(() -> 3, Safeguards.ALL));
        bootstrap.recordProgress(agreed(C, 0, 1));
        assertTrue(bootstrap.isDone(CLUSTER));
    }

    @Test
    void requiresAtMostAllOtherReplicas() {
        Rebuild bootstrap = withOperations(Rebuild.of(() -> 1, Safeguards.ALL));
        bootstrap.recordProgress(agreed(C, 0, 1));
        assertFalse(bootstrap.isDone(CLUSTER));
        bootstrap.recordProgress(agreed(B, 0, 1));
        assertTrue(bootstrap.isDone(CLUSTER));
    }

    @Test
    void singleNodeIsRebuiltImmediately() {
        PartitionMap alone = Planner.firstMap(List.of(SELF), new Partitions(2), 1);
        assertTrue(Rebuild.of(() -> 1, Safeguards.ALL).isDone(ClusterState.of(SELF, alone)));
    }

    @Test
    void withoutSafeguardOnePeerIsEnough() {
        Rebuild bootstrap = withOperations(Rebuild.of(() -> 2, Safeguards.without(Safeguard.BOOTSTRAP_FROM_ENOUGH)));
        bootstrap.recordProgress(agreed(B, 0, 1));
        assertTrue(bootstrap.isDone(CLUSTER));
    }

    /// The other nodes may lack data too. Rows that the clocks do not cover are found only by waiting until the
    /// nodes agree.
    @Test
    void survivorWaitsForAllOtherSurvivors() {
        Rebuild bootstrap = withOperations(Rebuild.fromSurvivors(Set.of(SELF, B, C), C::equals, Safeguards.ALL));
        Rebuild careless = withOperations(
                Rebuild.fromSurvivors(Set.of(B, C), C::equals, Safeguards.without(Safeguard.RECOVER_FROM_ALL)));
        for (Rebuild each : List.of(bootstrap, careless)) {
            each.recordProgress(weeded(B, true, 0, 1));
            each.recordProgress(weeded(C, true, 0, 1));
        }
        assertFalse(bootstrap.isDone(CLUSTER));
        assertTrue(careless.isDone(CLUSTER));
        bootstrap.recordProgress(agreed(B, 0, 1));
        assertTrue(bootstrap.isDone(CLUSTER));
    }

    @Test
    void soleSurvivorDoesNotWait() {
        assertTrue(
                Rebuild.fromSurvivors(Set.of(SELF), _ -> true, Safeguards.ALL).isDone(CLUSTER));
    }
}
