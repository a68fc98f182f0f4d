package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a lane handles no operation incorrectly while a replica moves.
class LaneMoveTest {

    private static final Dot HANDED_OFF = new Dot(new ActorId(new NodeId(0xB), 1), 1);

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

    /// These starts name no unowned partitions, as if the copy had learnt a map in which it is a replica.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newIncarnationClearsClockOfHandedOffRows(boolean hasSnapshot) {
        TestLane lane = handOff(TestLane.ofSubstitute(0xA, Safeguards.ALL));
        if (hasSnapshot) {
            lane.snapshot();
        }
        lane.restart(false);
        assertTrue(lane.replica().clock().covers(HANDED_OFF));

        lane.restartOn(lane.disk(), 2, false);

        assertFalse(lane.replica().clock().covers(HANDED_OFF));
        assertFalse(lane.replica().hasHandedOff());
    }

    @Test
    void newIncarnationKeepsClockOfReplicaThatHasJoinedAgain() {
        TestLane lane = handOff(TestLane.ofSubstitute(0xA, Safeguards.ALL));
        lane.sharesWith(new NodeId(0xB), new NodeId(0xC));
        lane.handle(new ReplicaRequest.Joined(lane.routing()));

        lane.restartOn(lane.disk(), 2, false);

        assertTrue(lane.replica().clock().covers(HANDED_OFF));
    }

    @Test
    void writesNoHandoffMarkDuringAnUpgrade() {
        TestLane lane = TestLane.ofSubstitute(0xA, Safeguards.ALL);
        lane.lacks(Feature.HANDOFF_MARKS);

        assertFalse(handOff(lane).replica().hasHandedOff());
    }

    /// Makes the lane store another node's write, and drop it after a handoff.
    private static TestLane handOff(TestLane lane) {
        StoredObject object = new TestLane(0xB).write("sloppy:k", "v", null);
        lane.handle(lane.merge("sloppy:k", object));
        lane.handle(new ReplicaRequest.Release(lane.routing(), Key.of("sloppy:k"), ObjectDigest.contentOf(object)));
        assertEquals(StoredObject.ABSENT, lane.row("sloppy:k"));
        return lane;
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
