package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LinkedRenewalsTest {

    /// The feature level of 0.7.
    private static final int OLD_LEVEL = 19;

    @Test
    void regionOfThisReleaseIsAsked() {
        assertTrue(LinkedRenewals.isNeeded(linkedWith(greeted(Feature.ownLevel()))));
    }

    @Test
    void regionThatWouldNeverReplyDoesNotHoldUpCleanups() {
        assertFalse(LinkedRenewals.isNeeded(linkedWith(greeted(OLD_LEVEL))));
    }

    /// That is the state after a restart during a cut.
    @Test
    void regionWithoutAGreetingHoldsUpCleanups() {
        LinkedClusters linked = linkedWith(new LinkedCluster(new ClusterId(0, 2), null, false, 0, 0, 0, false));

        assertTrue(LinkedRenewals.isNeeded(linked));
        assertFalse(LinkedRenewals.isPossible(linked, 0));
    }

    private static LinkedCluster greeted(int level) {
        List<NodeId> only = List.of(new NodeId(9));
        ClusterState state = TestCluster.of(only.getFirst(), TestCluster.map(1, only), _ -> true);
        return new LinkedCluster(new ClusterId(0, 2), state, false, LinkedCluster.UP, level, LinkedCluster.UP, false);
    }

    private static LinkedClusters linkedWith(LinkedCluster region) {
        return new LinkedClusters(new ClusterId(0, 1), List.of(region), Set.of(), false);
    }
}
