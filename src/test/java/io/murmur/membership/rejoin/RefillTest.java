package io.murmur.membership.rejoin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.Moves;
import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests when the replacement of a lost node becomes ready.
final class RefillTest {

    private static final NodeId LOST = new NodeId(3);
    private static final NodeId REPLACEMENT = new NodeId(4);

    private final FormedCluster admitted = Orders.admit(
            Epochs.declaringLost(LOST),
            Epochs.viewWithout(LOST),
            new Orders.Applicant("n3", REPLACEMENT, "c:1", false, false));

    private static FormedCluster afterCatchingUp(FormedCluster formed) {
        Map<Integer, Long> caughtUp = new TreeMap<>();
        for (int partition = 0; partition < Epochs.PARTITIONS; partition++) {
            caughtUp.put(partition, formed.partitionMap().epochOf(partition));
        }
        var progress = new Steps.NodeProgress(new Moves.Done(caughtUp, Map.of()), 0, Steps.KeySearchResult.UNKNOWN);
        return Objects.requireNonNull(Steps.next(formed, Epochs.viewWithout(LOST), REPLACEMENT, progress));
    }

    @Test
    void replacementWaitsExactlyAsLongAsPartitionsLackAReplica() {
        assertEquals("fetches 4 replicas of the node that it replaces", Refill.describe(admitted, REPLACEMENT));
        FormedCluster formed = admitted;
        while (formed.partitionMap().involves(LOST)) {
            assertNotNull(Refill.describe(formed, REPLACEMENT));
            formed = afterCatchingUp(formed);
        }
        assertNull(Refill.describe(formed, REPLACEMENT));
    }

    @Test
    void otherMembersDoNotWait() {
        assertNull(Refill.describe(admitted, Epochs.N1));
    }

    @Test
    void saysThatThePlanIsPaused() {
        assertEquals(
                "fetches 4 replicas of the node that it replaces; murmur plan resume continues the paused plan",
                Refill.describe(Orders.pause(admitted, Epochs.viewWithout(LOST), true), REPLACEMENT));
    }
}
