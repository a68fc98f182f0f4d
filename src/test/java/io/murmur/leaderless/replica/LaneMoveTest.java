package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that a lane handles no operation incorrectly while a replica moves.
class LaneMoveTest {

    /// A coordinator that still counts the old replicas must find no quorum among those that know the new ones.
    @Test
    void acknowledgesNothingUnderAnEarlierEpoch() {
        assertInstanceOf(ReplicaReply.StaleEpoch.class, answerToOldMerge(Safeguards.ALL));
        assertInstanceOf(ReplicaReply.Stored.class, answerToOldMerge(Safeguards.without(Safeguard.REFUSE_OTHER_EPOCH)));
    }

    private static ReplicaReply answerToOldMerge(Safeguards safeguards) {
        StoredObject object = new TestLane(0xB).write("k", "v", null);
        var merge = new ReplicaRequest.Merge(new Routing(1, 0, TestLane.EPOCH - 1), Key.of("k"), object, List.of());
        return answerOf(new TestLane(0xA, safeguards), merge);
    }

    /// The node may have seen the operation as a fallback node, whose data was lost later.
    @Test
    void newReplicaDoesNotConfirmEarlierOperations() {
        assertEquals("FORGOTTEN", memoryAfterJoining(Safeguards.ALL));
        assertEquals("SEEN", memoryAfterJoining(Safeguards.without(Safeguard.FORGET_BEFORE_JOINING)));
    }

    private static String memoryAfterJoining(Safeguards safeguards) {
        TestLane lane = new TestLane(0xA, safeguards);
        OperationId earlier = lane.write("k", "v", null).siblings().getFirst().operation();
        lane.write("k", "later", null);
        lane.handle(new ReplicaRequest.Joined(lane.routing()));
        var recall = new ReplicaRequest.Recall(lane.routing(), Key.of("k"), earlier);
        return ((ReplicaReply.Recalled) answerOf(lane, recall)).memory().name();
    }

    private static ReplicaReply answerOf(TestLane lane, ReplicaRequest.Change request) {
        Decision<Recorded, ReplicaReply> decision = lane.handle(request);
        return TestLane.replies(decision.sendNow().isEmpty() ? decision.afterDurable() : decision.sendNow())
                .getFirst();
    }

    /// A forwarded or delayed write must not be applied after the scan for existing keys.
    @Test
    void createsNoEventThatAChangeOfProtocolWouldHide() {
        for (String key : List.of("reserved:k", "led:k")) {
            TestLane lane = new TestLane(0xA);
            assertInstanceOf(ReplicaReply.Refused.class, answerOf(lane, lane.set(key, "v", null)));
            TestLane careless = new TestLane(0xA, Safeguards.without(Safeguard.REFUSE_RESERVED_KEYS));
            assertInstanceOf(ReplicaReply.EventCreated.class, answerOf(careless, careless.set(key, "v", null)));
        }
    }
}
