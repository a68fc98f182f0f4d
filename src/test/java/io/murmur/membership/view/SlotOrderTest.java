package io.murmur.membership.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Tests that clients are directed to replicas in the order of the first release until every member knows the new
/// order.
class SlotOrderTest {

    private static final PartitionMap PARTITION_MAP =
            Planner.firstMap(List.of(new NodeId(1), new NodeId(2), new NodeId(3)), new Partitions(64), 3);
    private static final List<List<NodeId>> FORMER = PARTITION_MAP.replicaSets().stream()
            .map(PartitionMap.ReplicaSet::nodes)
            .toList();

    private final AtomicBoolean areUpgraded = new AtomicBoolean();
    private final AtomicLong nanos = new AtomicLong(5);

    private SlotOrder order(boolean hasServed) {
        return new SlotOrder(PARTITION_MAP, _ -> areUpgraded.get(), hasServed, nanos::get);
    }

    @Test
    void keepsFormerOrderForAnHourAfterUpgrade() {
        SlotOrder order = order(true);
        assertEquals(SlotOrder.Phase.BEFORE, order.phase());
        assertEquals(FORMER, order.contacts());
        assertEquals(List.of(), order.former());
        areUpgraded.set(true);
        assertEquals(SlotOrder.Phase.CHANGING, order.phase());
        assertEquals(ContactOrder.of(PARTITION_MAP), order.contacts());
        assertNotEquals(FORMER, order.contacts());
        assertEquals(FORMER, order.former());
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(59));
        assertEquals(SlotOrder.Phase.CHANGING, order.phase());
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertEquals(SlotOrder.Phase.SETTLED, order.phase());
        assertEquals(List.of(), order.former());
    }

    @Test
    void changesAtOnceIfNoClientSawFormerOrder() {
        SlotOrder fresh = order(false);
        assertEquals(SlotOrder.Phase.BEFORE, fresh.phase());
        areUpgraded.set(true);
        assertEquals(SlotOrder.Phase.SETTLED, fresh.phase());
        assertEquals(SlotOrder.Phase.SETTLED, order(true).phase());
    }
}
