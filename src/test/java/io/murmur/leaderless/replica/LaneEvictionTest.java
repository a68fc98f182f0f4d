package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests how a lane decides evictions. The evicting node has the highest id, so its delete would win every tie.
class LaneEvictionTest {

    private static final Routing UNANSWERED = new Routing(Routing.NO_REPLY, 0, TestLane.EPOCH);

    private final TestLane low = new TestLane(1);
    private final TestLane middle = new TestLane(2);
    private final TestLane evicting = new TestLane(3);

    private static ReplicaRequest.Evict eviction(TestLane at, String key) {
        return new ReplicaRequest.Evict(UNANSWERED, Key.of(key), ObjectDigest.contentOf(at.row(key)));
    }

    private static void copy(TestLane from, TestLane to) {
        to.handle(to.merge("k", from.row("k")));
    }

    private void evict() {
        evicting.handle(eviction(evicting, "k"));
    }

    private List<Value> lastWriter() {
        return evicting.row("k").visible(ConflictRule.LAST_WRITER, TestLane.WALL).stream()
                .map(Sibling::value)
                .toList();
    }

    @Test
    void deletesKeyWithoutReplyAndAnnouncesItWhenDurable() {
        evicting.write("passive:k", "v", null);
        var decision = evicting.handle(eviction(evicting, "passive:k"));
        StoredObject tombstone = evicting.row("passive:k");
        assertTrue(PurgeRule.isDeleted(tombstone));
        assertEquals(List.of(), decision.sendNow());
        assertEquals(List.of(), TestLane.replies(decision.afterDurable()));
        assertEquals(
                List.of(
                        new ReplicaNotice.KeyDeleted(0, Key.of("passive:k"), ObjectDigest.contentOf(tombstone)),
                        new ReplicaNotice.KeyEvicted(Key.of("passive:k")),
                        new ReplicaNotice.Unpushed(List.of(0))),
                TestLane.notices(decision.afterDurable()));
    }

    @Test
    void keepsKeyThatWasWrittenAfterItWasExamined() {
        evicting.write("k", "old", null);
        evicting.handle(evicting.set("k", "new", null), eviction(evicting, "k"));
        assertEquals(List.of(Value.of("new")), lastWriter());
    }

    @Test
    void concurrentWriteWithTheSameTimestampSurvives() {
        low.write("k", "evicted", null);
        middle.write("k", "concurrent", null);
        copy(low, evicting);
        evict();
        copy(middle, evicting);
        assertEquals(List.of(Value.of("concurrent")), lastWriter());
    }

    @Test
    void writeBetweenTheValueAndItsExpiryEventSurvives() {
        evicting.write("k", "evicted", null);
        middle.wallClock(TestLane.WALL + 5);
        middle.write("k", "concurrent", null);
        evicting.wallClock(TestLane.WALL + 10);
        OneKey.write(evicting, new Mutation.Expire(TestLane.WALL + 60_000));
        evict();
        copy(middle, evicting);
        assertEquals(List.of(Value.of("concurrent")), lastWriter());
    }

    @Test
    void writeThatReplacedAValueFromTheFutureSurvives() {
        low.wallClock(TestLane.WALL + 60_000);
        low.write("k", "evicted", null);
        copy(low, middle);
        copy(low, evicting);
        middle.write("k", "later", null);
        evict();
        copy(middle, evicting);
        assertEquals(List.of(Value.of("later")), lastWriter());
    }

    @Test
    void writeThatHadLostToTheEvictedValueStaysHidden() {
        low.write("k", "stale", null);
        evicting.wallClock(TestLane.WALL + 10);
        evicting.write("k", "evicted", null);
        evict();
        copy(low, evicting);
        assertEquals(List.of(), lastWriter());
    }

    @Test
    void twoEvictionsOfACounterLeaveOnlyTheConcurrentIncrement() {
        OneKey.write(low, new CounterAdd(5));
        copy(low, middle);
        copy(low, evicting);
        middle.handle(eviction(middle, "k"));
        evict();
        OneKey.write(low, new CounterAdd(2));
        copy(middle, evicting);
        copy(low, evicting);
        assertEquals(List.of(Value.of("2")), lastWriter());
    }

    @Test
    void concurrentAdditionToASetSurvivesAlone() {
        OneKey.write(low, new PutElements(KeyType.SET, List.of(new PutElements.Entry(Value.of("old"), null))));
        copy(low, evicting);
        evict();
        OneKey.write(low, new PutElements(KeyType.SET, List.of(new PutElements.Entry(Value.of("added"), null))));
        copy(low, evicting);
        assertEquals(KeyType.SET, evicting.row("k").typeAt(ConflictRule.LAST_WRITER, TestLane.WALL));
        assertEquals("added".length(), evicting.row("k").valueBytes());
    }

    @Test
    void expiredKeyIsAnnouncedAsExpired() {
        OneKey.write(evicting, new Mutation.Set(Value.of("v"), TestLane.WALL + 1));
        evicting.wallClock(TestLane.WALL + 1);
        var notices = TestLane.notices(evicting.handle(eviction(evicting, "k")).afterDurable());
        assertTrue(notices.contains(new ReplicaNotice.KeyExpired(Key.of("k"))));
        assertFalse(notices.contains(new ReplicaNotice.KeyEvicted(Key.of("k"))));
    }

    @Test
    void evictsBelowTheDiskReserveButNotWithAWrongClockOrIncompleteData() {
        evicting.write("k", "v", null);
        var request = eviction(evicting, "k");
        assertFalse(evicting.decideWhile(Set.of(Refusal.DISK_FULL), true, request)
                .events()
                .isEmpty());
        for (Refusal reason : List.of(Refusal.DISK_FULL, Refusal.CLOCK_AHEAD, Refusal.BOOTSTRAPPING)) {
            assertEquals(List.of(), evicting.decide(reason, request).events());
        }
    }

    @Test
    void evictionsDoNotDisplaceTheOperationIdsOfClients() {
        var write = low.set("k", "v", null);
        low.handle(write);
        for (int i = 0; i < 2 * TestLane.LIMITS.windowSize(); i++) {
            evicting.write("k" + i, "v", null);
            evicting.handle(eviction(evicting, "k" + i));
            var merged =
                    low.handle(new ReplicaRequest.Merge(UNANSWERED, Key.of("k" + i), evicting.row("k" + i), List.of()));
            assertEquals(List.of(), TestLane.replies(merged.afterDurable()));
        }
        assertTrue(low.replica().operations().contains(write.operation()));
    }
}
