package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.Memory;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which operations a refilled replica does not deny.
class InheritStepTest {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final OperationId AHEAD = idAt(1, TestLane.WALL + HOUR_MILLIS);
    private static final OperationId BEHIND = idAt(2, TestLane.WALL - HOUR_MILLIS);

    private final TestLane lane = new TestLane(0xA);

    private static OperationId idAt(long origin, long millis) {
        return new OperationId(origin, OperationId.firstSequenceAt(millis));
    }

    private Memory memoryOf(OperationId operation) {
        return memoryOf("k", operation);
    }

    private Memory memoryOf(String key, OperationId operation) {
        var decision = lane.handle(new ReplicaRequest.Recall(lane.routing(), Key.of(key), operation));
        return ((ReplicaReply.Recalled)
                        TestLane.replies(decision.afterDurable()).getFirst())
                .memory();
    }

    @Test
    void inheritsTheBoundOfEachClientAndKeepsItThroughRestarts() {
        lane.handle(
                new ReplicaRequest.Inherit(lane.routing(), new OperationBounds(0, List.of(AHEAD, BEHIND)), 1, false));
        assertBounds();
        lane.restart(false);
        assertBounds();
        lane.snapshot();
        lane.restart(true);
        assertBounds();
    }

    private void assertBounds() {
        assertEquals(Memory.FORGOTTEN, memoryOf(AHEAD));
        assertEquals(Memory.FORGOTTEN, memoryOf(BEHIND));
        assertEquals(Memory.NEVER, memoryOf(new OperationId(BEHIND.origin(), BEHIND.sequence() + 1)));
        assertEquals(Memory.NEVER, memoryOf(idAt(3, TestLane.WALL)));
    }

    @Test
    void aClientThatIsAheadDoesNotAffectOthersWhenTheWindowIsReset() {
        OperationWindow window = new OperationWindow(4);
        window.add(AHEAD);
        window.add(BEHIND);
        window.forgetAll(0);
        assertEquals(new OperationBounds(0, List.of(AHEAD, BEHIND)), window.bounds());
    }

    @Test
    void boundsCoverMoreClientsThanTheyName() {
        OperationWindow window = new OperationWindow(100);
        window.add(AHEAD);
        for (int origin = 10; origin < 1_000; origin++) {
            window.add(idAt(origin, TestLane.WALL - origin));
        }
        lane.handle(new ReplicaRequest.Inherit(lane.routing(), window.bounds(), 1, false));
        for (int origin = 10; origin < 1_000; origin++) {
            assertEquals(Memory.FORGOTTEN, memoryOf(idAt(origin, TestLane.WALL - origin)));
        }
        assertEquals(Memory.FORGOTTEN, memoryOf(AHEAD));
        assertEquals(Memory.NEVER, memoryOf(idAt(3, TestLane.WALL)));
    }

    @Test
    void usesTheTimeIfTheSourcesAreTooFew() {
        lane.handle(new ReplicaRequest.Inherit(lane.routing(), OperationBounds.NONE, 0, true));
        assertEquals(Memory.FORGOTTEN, memoryOf(BEHIND));
        assertEquals(Memory.NEVER, memoryOf(AHEAD));
    }

    @Test
    void usesTheTimeOnlyForTheNamespacesWithTooFewSources() {
        lane.sharesWith(new NodeId(0xB), new NodeId(0xC));
        lane.handle(new ReplicaRequest.Inherit(lane.routing(), new OperationBounds(0, List.of(AHEAD)), 2, true));
        lane.snapshot();
        lane.restart(true);
        assertEquals(Memory.FORGOTTEN, memoryOf("passive:k", BEHIND));
        assertEquals(Memory.NEVER, memoryOf("k", BEHIND));
        assertEquals(Memory.FORGOTTEN, memoryOf("passive:k", AHEAD));
        assertEquals(Memory.FORGOTTEN, memoryOf("k", AHEAD));
    }

    @Test
    void doesNotUseTheTimeMerelyBecauseAPlanRuns() {
        refillDuringChange(2, 3);
        assertEquals(Memory.NEVER, memoryOf("last:k", BEHIND));
        assertEquals(Memory.FORGOTTEN, memoryOf("passive:k", BEHIND));
    }

    /// A plan that runs back after an abort is a plan with the two numbers swapped.
    @ParameterizedTest
    @CsvSource({"3, 4", "4, 3", "3, 5", "5, 3"})
    void doesNotUseTheTimeWhileTheNumberOfReplicasChanges(int before, int after) {
        refillDuringChange(before, after);
        assertEquals(Memory.NEVER, memoryOf("last:k", BEHIND));
        assertEquals(Memory.FORGOTTEN, memoryOf("passive:k", BEHIND));
    }

    @Test
    void countsItsOwnIdsIfItCatchesUpJustAfterARestart() {
        lane.sharesWith(new NodeId(0xB), new NodeId(0xC));
        lane.changesReplicas(4, 3);
        var request = new ReplicaRequest.Inherit(lane.routing(), OperationBounds.NONE, 3, false);
        lane.become(lane.decide(Refusal.BOOTSTRAPPING, request));
        assertEquals(Memory.NEVER, memoryOf("passive:k", BEHIND));
    }

    /// Refills one of three replicas from the two others, while a plan changes N.
    private void refillDuringChange(int before, int after) {
        lane.sharesWith(new NodeId(0xB), new NodeId(0xC));
        lane.changesReplicas(before, after);
        lane.handle(new ReplicaRequest.Inherit(lane.routing(), OperationBounds.NONE, 2, true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usesTheTimeOfTheClusterIfItsOwnClockIsBehind(boolean isUpgrade) {
        if (isUpgrade) {
            lane.lacks(Feature.OPERATION_COPIES);
        }
        lane.ownClockLeads(-HOUR_MILLIS);
        lane.handle(new ReplicaRequest.Inherit(lane.routing(), OperationBounds.NONE, 0, true));
        assertEquals(Memory.FORGOTTEN, memoryOf(idAt(3, TestLane.WALL)));
    }

    @Test
    void usesTheTimeDuringAnUpgrade() {
        lane.lacks(Feature.OPERATION_COPIES);
        var decision = lane.handle(new ReplicaRequest.Inherit(lane.routing(), OperationBounds.NONE, 0, true));
        assertEquals(
                List.of(new ReplicaEvent.EventsLost(
                        lane.routing().partition(), OperationId.firstSequenceAt(TestLane.WALL + 1))),
                TestLane.events(decision));
    }
}
