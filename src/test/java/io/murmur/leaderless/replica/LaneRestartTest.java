package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The state of a lane after a restart: counter leases, crashes, snapshots and incarnations.
class LaneRestartTest {

    private final TestLane lane = new TestLane(0xA);

    private static List<Long> ceilings(Decision<Recorded, ReplicaReply> decision) {
        List<Long> ceilings = new ArrayList<>();
        for (Recorded recorded : decision.events()) {
            if (recorded.event() instanceof ReplicaEvent.LeaseExtended(_, var ceiling)) {
                assertTrue(recorded.synced());
                ceilings.add(ceiling);
            }
        }
        return ceilings;
    }

    @Test
    void extendsTheLeaseWhenHalfOfItIsUsed() {
        assertEquals(List.of(11L), ceilings(lane.handle(lane.set("k", "v", null))));
        for (int counter = 2; counter <= 6; counter++) {
            assertEquals(List.of(), ceilings(lane.handle(lane.set("k", "v", null))));
        }
        assertEquals(List.of(17L), ceilings(lane.handle(lane.set("k", "v", null))));
        assertEquals(17, lane.replica().leaseCeiling());
    }

    @Test
    void aBatchLongerThanTheLeaseExtendsItAtOnce() {
        List<ReplicaRequest.Change> batch = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            batch.add(lane.set("k" + i, "v", null));
        }
        Decision<Recorded, ReplicaReply> decision = lane.handle(batch.toArray(ReplicaRequest.Change[]::new));
        assertEquals(List.of(35L), ceilings(decision));
    }

    @Test
    void aMergeNeedsNoLease() {
        TestLane peer = new TestLane(0xB);
        assertEquals(List.of(), ceilings(lane.handle(lane.merge("k", peer.write("k", "v", null)))));
    }

    @Test
    void skipsNoCountersAfterACleanStop() {
        lane.write("k", "v", null);
        Decision<Recorded, ReplicaReply> start = lane.restart(true);
        assertEquals(List.of(), start.events());
        assertEquals(2, lane.write("k", "w", null).siblings().getFirst().dot().counter());
    }

    @Test
    void skipsTheRestOfTheLeaseAfterACrash() {
        lane.write("k", "v", null);
        Decision<Recorded, ReplicaReply> start = lane.restart(false);
        var gap = new ReplicaEvent.GapVoided(0, lane.self(), 2, 11);
        assertEquals(List.of(gap), TestLane.events(start));
        assertEquals(List.of(new ReplicaNotice.VoidFound(gap)), TestLane.notices(start.afterDurable()));
        assertEquals(List.of(), start.sendNow());
        assertEquals(12, lane.write("k", "w", null).siblings().getFirst().dot().counter());
        assertEquals(IntervalSet.EMPTY.with(1, 12), lane.replica().clock().appliedOf(lane.self()));
    }

    @Test
    void handlesACrashDuringTheStart() {
        lane.write("k", "v", null);
        lane.restart(false);
        assertEquals(List.of(), TestLane.events(lane.restart(false)));
        lane.write("k", "w", null);
        assertEquals(List.of(new ReplicaEvent.GapVoided(0, lane.self(), 13, 22)), TestLane.events(lane.restart(false)));
    }

    @Test
    void skipsNothingIfItNeverCreatedAnEvent() {
        TestLane peer = new TestLane(0xB);
        lane.handle(lane.merge("k", peer.write("k", "v", null)));
        assertEquals(List.of(), lane.restart(false).events());
    }

    @Test
    void aNewIncarnationForgetsTheClockOfTheOldOne() {
        TestLane peer = new TestLane(0xB);
        lane.write("k", "v", null);
        lane.handle(lane.merge("k", peer.write("k", "v", null)));
        lane.restart(false);
        ActorId before = lane.self();
        Decision<Recorded, ReplicaReply> start = lane.restartOn(lane.disk(), 2, false);
        assertTrue(TestLane.events(start).stream().anyMatch(LaneRestartTest::beginsIncarnation2));
        assertEquals(IntervalSet.EMPTY, lane.replica().clock().appliedOf(before));
        assertEquals(1, lane.replica().clock().appliedOf(peer.self()).max());
        assertFalse(TestLane.events(lane.restart(false)).stream().anyMatch(LaneRestartTest::beginsIncarnation2));
    }

    /// The record of executed operations was lost with the data. If the replica replied "never", a retried
    /// operation would be executed twice.
    @Test
    void doesNotDenyEarlierOperationsAfterDataLoss() {
        OperationId before = new OperationId(7, OperationId.firstSequenceAt(TestLane.WALL) - 1);
        OperationId after = new OperationId(7, OperationId.firstSequenceAt(TestLane.WALL) + 1);
        assertEquals(ReplicaReply.Memory.NEVER, memory(before));
        lane.restartOn(TestLane.blank(), 2, false);
        lane.handle(new ReplicaRequest.Inherit(lane.routing(), new OperationBounds(0, List.of(before)), 1, false));
        assertEquals(ReplicaReply.Memory.FORGOTTEN, memory(before));
        assertEquals(ReplicaReply.Memory.NEVER, memory(after));
        lane.snapshot();
        lane.restart(true);
        assertEquals(ReplicaReply.Memory.FORGOTTEN, memory(before));
    }

    private ReplicaReply.Memory memory(OperationId operation) {
        var decision = lane.handle(new ReplicaRequest.Recall(lane.routing(), Key.of("k"), operation));
        return ((ReplicaReply.Recalled)
                        TestLane.replies(decision.afterDurable()).getFirst())
                .memory();
    }

    @Test
    void restoresItsStateFromSnapshotAndJournal() {
        for (int seed = 0; seed < 200; seed++) {
            TestLane random = randomLane(seed);
            byte[] before = random.state().toBytes();
            random.restart(true);
            assertArrayEquals(before, random.state().toBytes(), "seed " + seed);
            assertEquals(livingRows(random), random.replica().liveKeyCounts().total(), "seed " + seed);
        }
    }

    static TestLane randomLane(int seed) {
        Random random = new Random(seed);
        TestLane lane = new TestLane(0xA);
        TestLane peer = new TestLane(0xB);
        for (int step = 0; step < 40; step++) {
            String key = (random.nextInt(4) == 0 ? "os:" : "") + "k" + random.nextInt(5);
            switch (random.nextInt(8)) {
                case 0 -> lane.handle(lane.delete(key, null), lane.set(key, "v", null));
                case 1 -> lane.handle(lane.delete(key, null));
                case 2 -> lane.snapshot();
                case 3 -> lane.restart(random.nextBoolean());
                case 4 -> {
                    peer.handle(peer.set(key, "w", null));
                    lane.handle(lane.merge(key, peer.row(key)));
                }
                default ->
                    lane.handle(lane.set(key, "v", peer.row(key).context()), lane.set("other" + step, "v", null));
            }
        }
        return lane;
    }

    private static long livingRows(TestLane lane) {
        return lane.disk().rows().values().stream()
                .filter(object -> object.isAlive())
                .count();
    }

    @Test
    void neverCreatesADotTwiceAfterACrash() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            TestLane crashing = new TestLane(0xA);
            long last = 0;
            for (int step = 0; step < 40; step++) {
                Decision<Recorded, ReplicaReply> decision = crashing.decide(null, crashing.set("os:k", "v", null));
                long created = ((ReplicaEvent.ObjectChanged)
                                TestLane.events(decision).getFirst())
                        .applied()
                        .getFirst()
                        .counter();
                assertTrue(created > last, "seed " + seed + ": " + created + " after " + last);
                last = created;
                // An event without a sync may have been acknowledged and lost in the crash. A synced one cannot
                // be lost.
                boolean synced = decision.events().stream().anyMatch(Recorded::synced);
                if (synced || random.nextInt(4) != 0) {
                    crashing.become(decision);
                } else {
                    crashing.restart(false);
                }
            }
        }
    }

    @Test
    void aNewIncarnationCountsFromOneAndKeepsRows() {
        lane.write("k", "v", null);
        lane.snapshot();
        Dot old = new Dot(lane.self(), 1);
        lane.restartOn(lane.disk(), 2, true);
        assertFalse(lane.replica().clock().covers(old));
        assertEquals(1, lane.replica().liveKeyCounts().total());
        assertEquals(0, lane.replica().lastCounter());
        Dot created = lane.write("k", "w", null).siblings().getFirst().dot();
        assertEquals(new Dot(lane.self(), 1), created);
        assertFalse(created.equals(old));
    }

    private static boolean beginsIncarnation2(ReplicaEvent event) {
        return event instanceof ReplicaEvent.IncarnationBegun(_, var incarnation, _) && incarnation == 2;
    }
}
