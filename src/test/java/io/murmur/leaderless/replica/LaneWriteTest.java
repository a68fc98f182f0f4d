package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.CountChange;
import io.murmur.leaderless.replica.event.DigestChange;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how a lane creates events for writes, by checking its decisions.
class LaneWriteTest {

    private final TestLane lane = new TestLane(0xA);

    private Dot dot(long counter) {
        return new Dot(lane.self(), counter);
    }

    @Test
    void reportsPassiveWritesOncePerBatchWhenDurable() {
        var decision = lane.handle(
                lane.set("passive:a", "v", null), lane.delete("passive:b", null), lane.set("active", "v", null));
        assertEquals(List.of(), TestLane.notices(decision.sendNow()));
        assertEquals(
                List.of(new ReplicaNotice.Unpushed(List.of(0))),
                TestLane.notices(decision.afterDurable()).stream()
                        .filter(ReplicaNotice.Unpushed.class::isInstance)
                        .toList());
        assertEquals(
                List.of(),
                TestLane.notices(lane.handle(lane.set("active", "w", null)).afterDurable()));
    }

    @Test
    void createsAnEventWithItsRowAndLease() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.decide(null, set);
        long time = HybridTime.atMillis(TestLane.WALL);
        StoredObject written = StoredObject.of(
                VersionVector.of(dot(1)), List.of(new Sibling(dot(1), time, set.operation(), Value.of("v"))));
        assertEquals(
                List.of(
                        new Recorded(
                                new ReplicaEvent.ObjectChanged(
                                        0,
                                        Key.of("k").hash(),
                                        List.of(dot(1)),
                                        time,
                                        List.of(set.operation()),
                                        new CountChange(0, 1),
                                        new DigestChange(true, 0, ObjectDigest.contentOf(written))),
                                new RowChange(0, Key.of("k"), StoredObject.ABSENT, written)
                                        .withProvenance(Provenance.Source.WRITTEN, new Now(0, TestLane.WALL)),
                                true),
                        new Recorded(new ReplicaEvent.LeaseExtended(0, 11), null, true)),
                decision.events());
        long correlation = set.routing().correlation();
        assertEquals(List.of(), decision.sendNow());
        assertEquals(
                List.of(
                        new ReplicaReply.EventCreated(
                                correlation,
                                written,
                                List.of(dot(1)),
                                new WriteResult(false, 0),
                                StoredObject.ABSENT,
                                TestLane.WALL),
                        new ReplicaReply.Stored(correlation)),
                TestLane.replies(decision.afterDurable()));
    }

    @Test
    void decidingDoesNotChangeTheState() {
        byte[] before = lane.state().toBytes();
        lane.decide(null, lane.set("k", "v", null), lane.delete("k", null));
        assertArrayEquals(before, lane.state().toBytes());
    }

    @Test
    void aPlainWriteSupersedesAllSiblingsOfTheReplica() {
        lane.write("k", "v", null);
        lane.write("k", "w", VersionVector.EMPTY);
        assertEquals(2, lane.row("k").siblings().size());
        var created = created(lane.handle(lane.set("k", "x", null)));
        assertEquals(List.of(dot(3), dot(1), dot(2)), created.applied());
        assertEquals(1, lane.row("k").siblings().size());
        assertTrue(created.result().existed());
    }

    private static ReplicaReply.EventCreated created(Decision<Recorded, ReplicaReply> decision) {
        return assertInstanceOf(
                ReplicaReply.EventCreated.class,
                TestLane.replies(decision.afterDurable()).getFirst());
    }

    @Test
    void aWriteWithAContextSupersedesOnlyWhatItCovers() {
        StoredObject first = lane.write("k", "v", null);
        lane.write("k", "w", VersionVector.EMPTY);
        StoredObject third = lane.write("k", "x", first.context());
        assertEquals(
                List.of(dot(2), dot(3)),
                third.siblings().stream().map(Sibling::dot).toList());
    }

    @Test
    void requestsSeeTheEffectOfEarlierOnesInTheirBatch() {
        Decision<Recorded, ReplicaReply> decision =
                lane.handle(lane.set("k", "v", null), lane.set("k", "w", null), lane.delete("k", null));
        List<Integer> deltas = TestLane.events(decision).stream()
                .filter(ReplicaEvent.ObjectChanged.class::isInstance)
                .map(event -> ((ReplicaEvent.ObjectChanged) event).count().delta())
                .toList();
        assertEquals(List.of(1, 0, -1), deltas);
        assertEquals(0, lane.replica().liveKeyCounts().total());
        assertEquals(
                List.of(dot(3)),
                lane.row("k").siblings().stream().map(Sibling::dot).toList());
        assertEquals(3, lane.replica().lastCounter());
    }

    @Test
    void hybridTimeIncreasesWhileTheWallClockDoesNot() {
        lane.handle(lane.set("a", "v", null), lane.set("b", "v", null));
        lane.wallClock(TestLane.WALL - 3_600_000);
        lane.handle(lane.set("c", "v", null));
        long first = lane.row("a").siblings().getFirst().hybridTime();
        assertEquals(first + 1, lane.row("b").siblings().getFirst().hybridTime());
        assertEquals(first + 2, lane.row("c").siblings().getFirst().hybridTime());
    }

    @Test
    void aDeleteIsAnEventWithItsOwnDot() {
        lane.write("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.delete("k", null));
        assertEquals(List.of(dot(2), dot(1)), created(decision).applied());
        assertFalse(lane.row("k").isAlive());
        assertTrue(lane.row("k").holds(dot(2)));
        assertEquals(0, lane.replica().liveKeyCounts().total());
    }

    @Test
    void doesNotExecuteAnOperationTwice() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        lane.handle(set);
        StoredObject before = lane.row("k");
        Decision<Recorded, ReplicaReply> decision = lane.handle(set);
        assertEquals(List.of(), decision.events());
        assertEquals(
                List.of(new ReplicaReply.Repeated(set.routing().correlation(), before, true)),
                TestLane.replies(decision.afterDurable()));
    }

    @Test
    void twoAttemptsInOneBatchCreateOneEvent() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.handle(set, set);
        assertEquals(1, lane.replica().lastCounter());
        assertInstanceOf(
                ReplicaReply.Repeated.class,
                TestLane.replies(decision.afterDurable()).getLast());
    }

    @Test
    void recognisesTheOperationOfASiblingAfterTheWindow() {
        ReplicaRequest.CreateEvent set = lane.set("k", "v", null);
        lane.handle(set);
        for (int i = 0; i < 20; i++) {
            lane.handle(lane.set("other" + i, "v", null));
        }
        assertFalse(lane.replica().operations().contains(set.operation()));
        assertInstanceOf(
                ReplicaReply.Repeated.class,
                TestLane.replies(lane.handle(set).afterDurable()).getFirst());
    }

    @Test
    void completesAWriteWithANewEvent() {
        Mutation set = Mutation.set(Value.of("v"));
        var created = OneKey.write(lane, set);
        StoredObject reported =
                StoredObject.of(new TestLane(0xB).write("k", "old", null).context(), List.of());
        assertEquals(
                List.of(dot(2), dot(1)),
                OneKey.complete(lane, set, created, reported).applied());
        assertEquals(
                List.of(dot(2)),
                lane.row("k").siblings().stream().map(Sibling::dot).toList());
        assertTrue(lane.row("k").context().dominates(reported.context()));
    }

    private ReplicaRequest.CreateEvent forwarded(OperationId operation) {
        return new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of("passive:k"), new Mutation.Delete(), null, operation, Attempt.FORWARDED);
    }

    private ReplicaRequest.Recall lookUp(OperationId operation) {
        return new ReplicaRequest.Recall(lane.routing(), Key.of("passive:k"), operation);
    }

    /// The lookup was answered "never", so that attempt may have been executed at another node.
    @Test
    void refusesAForwardedAttemptAfterALookupOfAnother() {
        OperationId operation = lane.operation();
        created(lane.handle(forwarded(lane.operation())));
        lane.handle(lookUp(operation));
        assertEquals(Refusal.LOOKED_UP, refusalOf(lane.decide(null, forwarded(operation))));
        var afterLookup = new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of("passive:k"), new Mutation.Delete(), null, operation, Attempt.FIRST);
        created(lane.handle(afterLookup));
        assertInstanceOf(
                ReplicaReply.Repeated.class,
                TestLane.replies(lane.handle(forwarded(operation)).afterDurable())
                        .getFirst());
    }

    @Test
    void countsALookupEarlierInTheSameBatch() {
        OperationId operation = lane.operation();
        var decision = lane.handle(lookUp(operation), forwarded(operation));
        assertEquals(List.of(), decision.events());
        assertEquals(
                Refusal.LOOKED_UP,
                assertInstanceOf(
                                ReplicaReply.Refused.class,
                                TestLane.replies(decision.sendNow()).getFirst())
                        .reason());
    }

    @Test
    void refusesForwardedAttemptsOlderThanItsLookups() {
        OperationId operation = lane.operation();
        lane.handle(lookUp(operation));
        for (int i = 0; i < TestLane.LIMITS.windowSize(); i++) {
            lane.handle(lookUp(lane.operation()));
        }
        assertEquals(Refusal.LOOKED_UP, refusalOf(lane.decide(null, forwarded(operation))));
        created(lane.handle(forwarded(lane.operation())));
    }

    /// In this namespace a lookup asks two of three replicas, and may skip this one. So a recorded lookup would
    /// not exclude a second execution.
    @Test
    void ignoresLookupsThatDoNotAskAllReplicas() {
        OperationId operation = lane.operation();
        lane.handle(new ReplicaRequest.Recall(lane.routing(), Key.of("k"), operation));
        created(lane.handle(forwarded(operation)));
    }

    /// The lane recovers within the same process, so forwarded attempts from before may still arrive.
    @Test
    void keepsLookupsWhenTheStateIsRestored() {
        OperationWindow lookedUp = new OperationWindow(4);
        LaneState state = new LaneState(lane.self(), List.of(0), TestLane.LIMITS, lookedUp);
        state.lookedUpOperations().add(lane.operation());
        state.restore(state.toBytes(), TestLane.LIMITS);
        assertSame(lookedUp, state.lookedUpOperations());
    }

    private Refusal refusalOf(Decision<Recorded, ReplicaReply> decision) {
        assertEquals(List.of(), decision.events());
        assertEquals(List.of(), decision.afterDurable());
        return assertInstanceOf(
                        ReplicaReply.Refused.class,
                        TestLane.replies(decision.sendNow()).getFirst())
                .reason();
    }

    @Test
    void refusesAContextWithOwnEventsItNeverCreated() {
        lane.write("k", "v", null);
        Decision<Recorded, ReplicaReply> decision = lane.decide(null, lane.set("k", "w", VersionVector.of(dot(2))));
        assertEquals(Refusal.FOREIGN_CONTEXT, refusalOf(decision));
        VersionVector others =
                VersionVector.of(new Dot(new ActorId(TestLane.PEER, 1), 99)).with(dot(1));
        assertEquals(
                2,
                created(lane.handle(lane.set("k", "w", others)))
                        .object()
                        .context()
                        .size());
    }

    @Test
    void warnsFromTenSiblingsAndRefusesMoreThanAHundred() {
        for (int i = 1; i <= 100; i++) {
            Decision<Recorded, ReplicaReply> decision = lane.handle(lane.set("k", "v" + i, VersionVector.EMPTY));
            List<ReplicaNotice> expected = i < 10 ? List.of() : List.of(new ReplicaNotice.ManySiblings(0, "k", i));
            assertEquals(expected, TestLane.notices(decision.sendNow()));
        }
        assertEquals(100, lane.row("k").siblings().size());
        Decision<Recorded, ReplicaReply> decision = lane.decide(null, lane.set("k", "w", VersionVector.EMPTY));
        assertEquals(Refusal.TOO_MANY_SIBLINGS, refusalOf(decision));
        assertInstanceOf(
                ReplicaReply.EventCreated.class,
                TestLane.replies(lane.handle(lane.set("k", "w", null)).afterDurable())
                        .getFirst());
        assertEquals(1, lane.row("k").siblings().size());
    }

    @Test
    void createsNoEventWhileClosed() {
        for (Refusal closed : List.of(Refusal.DISK_FULL, Refusal.CLOCK_AHEAD, Refusal.BOOTSTRAPPING)) {
            assertEquals(closed, refusalOf(lane.decide(closed, lane.set("k", "v", null))));
        }
    }

    @Test
    void refusesPartitionsOfOtherLanes() {
        var elsewhere = new ReplicaRequest.CreateEvent(
                new Routing(5, 2, TestLane.EPOCH),
                Key.of("k"),
                new Mutation.Delete(),
                null,
                lane.operation(),
                Attempt.FIRST);
        assertEquals(Refusal.NOT_AN_OWNER, refusalOf(lane.decide(null, elsewhere)));
    }

    @Test
    void answersADifferentEpochWithItsOwn() {
        for (long epoch : new long[] {TestLane.EPOCH - 1, TestLane.EPOCH + 1}) {
            var otherEpoch = new ReplicaRequest.CreateEvent(
                    new Routing(5, 0, epoch),
                    Key.of("k"),
                    new Mutation.Delete(),
                    null,
                    lane.operation(),
                    Attempt.FIRST);
            Decision<Recorded, ReplicaReply> decision = lane.decide(null, otherEpoch);
            assertEquals(List.of(), decision.events());
            assertEquals(
                    List.of(new ReplicaReply.StaleEpoch(5, 0, TestLane.EPOCH)), TestLane.replies(decision.sendNow()));
        }
    }

    @Test
    void doesNotSyncWritesOfANamespaceWithoutSync() {
        lane.handle(lane.set("os:k", "v", null));
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.set("os:k", "w", null));
        assertEquals(
                List.of(false), decision.events().stream().map(Recorded::synced).toList());
        assertEquals(
                List.of(true),
                lane.handle(lane.set("k", "w", null)).events().stream()
                        .map(Recorded::synced)
                        .toList());
    }

    @Test
    void acknowledgesOnlyDurableWrites() {
        assertEquals(List.of(), lane.decide(null, lane.set("k", "v", null)).sendNow());
        TestLane withoutSafeguard = new TestLane(0xA, Safeguards.without(Safeguard.ANSWER_AFTER_SYNC));
        List<Output<ReplicaReply>> early = withoutSafeguard
                .decide(null, withoutSafeguard.set("k", "v", null))
                .sendNow();
        assertEquals(2, TestLane.replies(early).size());
    }

    @Test
    void repliesToTheSenderOfTheRequest() {
        Decision<Recorded, ReplicaReply> decision = lane.handle(lane.set("k", "v", null));
        for (Output<ReplicaReply> output : decision.afterDurable()) {
            assertEquals(
                    TestLane.PEER, assertInstanceOf(Output.Send.class, output).to());
        }
    }

    @Test
    void acceptsOperationIdsOfAnyOrigin() {
        var create = new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of("k"), new Mutation.Delete(), null, new OperationId(-1, -1), Attempt.FIRST);
        created(lane.handle(create));
        assertEquals(
                new NodeId(0xA),
                lane.row("k").siblings().getFirst().dot().actor().node());
        assertInstanceOf(
                ReplicaReply.Repeated.class,
                TestLane.replies(lane.handle(create).afterDurable()).getFirst());
    }
}
