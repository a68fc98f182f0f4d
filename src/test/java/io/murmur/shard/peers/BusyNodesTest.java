package io.murmur.shard.peers;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.shard.context.ShardLinks;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BusyNodesTest implements ShardLinks {

    private static final NodeId LEADER = new NodeId(1);
    private static final NodeId CALLER = new NodeId(2);

    private final BusyNodes leader = new BusyNodes(LEADER, () -> Set.of(LEADER, CALLER), this, new Now(0, 0));
    private final BusyNodes caller = new BusyNodes(CALLER, () -> Set.of(LEADER, CALLER), this, new Now(0, 0));
    private long millis;

    private void pass(int times, long each) {
        for (int i = 0; i < times; i++) {
            millis += each;
            caller.onTimeRead(new Now(millis * 1_000_000, millis));
        }
    }

    @Test
    void nodeIsBusyWhileItReportsLateBatches() {
        leader.tick();
        assertFalse(caller.isBusy(LEADER));
        leader.onBatchOverBudget();
        leader.tick();
        pass(9, 100);
        assertTrue(leader.isBusy(LEADER));
        assertTrue(caller.isBusy(LEADER));
        assertFalse(caller.isBusy(CALLER));
        leader.tick();
        pass(1, 100);
        assertFalse(caller.isBusy(LEADER));
    }

    @Test
    void ownStallBrieflyExtendsTimeoutsForOthers() {
        pass(1, 10_000);
        assertTrue(caller.isBusy(LEADER));
        pass(5, 100);
        assertFalse(caller.isBusy(LEADER));
    }

    @Override
    public void send(NodeId to, byte[] frame) {
        caller.receive(LEADER, frame[0]);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return true;
    }
}
