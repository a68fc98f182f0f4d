package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A value at three replicas that expires because of a separate expiry event. The first replica runs the purge.
/// The next event of the expiry's writer covers the expiry, but not the value, so the value must be deleted
/// before the purge.
class EndedFromBesideTest {

    private static final String KEY = "k";
    private static final long END = TestLane.WALL + 1_000;
    private static final Element FIELD = new Element(KeyType.HASH, Value.of("f"));

    private TestLane first = new TestLane(0xA);
    private TestLane second = new TestLane(0xB);
    private TestLane third = new TestLane(0xC);

    @BeforeEach
    void writeAndSetExpiry() {
        begin(Safeguards.ALL);
    }

    private void begin(Safeguards safeguards) {
        first = new TestLane(0xA, safeguards);
        second = new TestLane(0xB, safeguards);
        third = new TestLane(0xC, safeguards);
        first.requestsFrom(first.self().node());
        second.write(KEY, "old", null);
        deliver(second, first);
        deliver(second, third);
        first.handle(new ReplicaRequest.CreateEvent(
                first.routing(), Key.of(KEY), new Mutation.Expire(END), null, first.operation(), Attempt.FIRST));
        deliver(first, second);
        deliver(first, third);
        for (TestLane lane : List.of(first, second, third)) {
            lane.wallClock(END + 1_000);
        }
    }

    private static Dot[] dots(StoredObject object) {
        return object.siblings().stream().map(Sibling::dot).toArray(Dot[]::new);
    }

    private static void deliver(TestLane from, TestLane to) {
        to.handle(to.merge(KEY, from.row(KEY), dots(from.row(KEY))));
    }

    /// Merges an object that an exchange requested after the last purge.
    private static void fetch(TestLane from, TestLane to) {
        to.handle(new ReplicaRequest.Merge(
                to.routing(),
                Key.of(KEY),
                from.row(KEY),
                List.of(),
                to.replica().purgeEpoch()));
    }

    private Decision<Recorded, ReplicaReply> purge(TestLane lane) {
        return lane.handle(
                new ReplicaRequest.Purge(lane.routing(), Key.of(KEY), ObjectDigest.contentOf(lane.row(KEY))));
    }

    /// Purges the key at two replicas while the third misses it, then writes the key again. Returns the values
    /// that the second replica shows.
    private List<String> valuesAfterNextWrite() {
        purge(first);
        purge(second);
        if (first.row(KEY).isKnown()) {
            deliver(first, second);
            deliver(first, third);
            purge(first);
            purge(second);
        }
        assertEquals(StoredObject.ABSENT, first.row(KEY));
        assertEquals(StoredObject.ABSENT, second.row(KEY));
        fetch(third, second);
        first.write(KEY, "new", VersionVector.EMPTY);
        deliver(first, second);
        return second.row(KEY).siblings().stream()
                .filter(Sibling::isValue)
                .filter(sibling -> second.row(KEY).expiryTimeOf(sibling) > END + 1_000)
                .map(sibling -> String.valueOf(sibling.value()))
                .toList();
    }

    @Test
    void anExpiredValueStaysGoneAfterTheNextWrite() {
        assertEquals(1, valuesAfterNextWrite().size());
    }

    @Test
    void anExpiredValueComesBackWithoutTheSafeguard() {
        begin(Safeguards.without(Safeguard.DELETE_BEFORE_PURGE));
        assertEquals(2, valuesAfterNextWrite().size());
    }

    /// Deletes the key concurrently with an `EXPIRE`, which leaves only that expiry event. The third replica misses
    /// the purge. Returns the expiry time that it gives to an increment that follows the purge.
    private long expiryTimeOfIncrementAfterPurge() {
        first.write(KEY, "1", null);
        deliver(first, second);
        change(first, new Mutation.Expire(END + 9_000));
        change(second, new Mutation.Delete());
        deliver(second, first);
        for (int round = 0; round < 2 && first.row(KEY).isKnown(); round++) {
            deliver(first, second);
            deliver(first, third);
            purge(first);
            purge(second);
        }
        assertEquals(StoredObject.ABSENT, second.row(KEY));
        change(second, new CounterAdd(1));
        deliver(second, third);
        return third.row(KEY).expiresAt();
    }

    private static void change(TestLane lane, Mutation mutation) {
        lane.handle(new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of(KEY), mutation, null, lane.operation(), Attempt.FIRST));
    }

    @Test
    void aPurgedExpiryTimeDoesNotReachALaterAddition() {
        assertEquals(Expiry.NEVER, expiryTimeOfIncrementAfterPurge());
    }

    @Test
    void aPurgedExpiryTimeReachesALaterAdditionWithoutTheSafeguard() {
        begin(Safeguards.without(Safeguard.DELETE_BEFORE_PURGE));
        assertEquals(END + 9_000, expiryTimeOfIncrementAfterPurge());
    }

    @Test
    void onlyThePurgingReplicaDeletesTheExpiredValue() {
        StoredObject before = second.row(KEY);
        purge(second);
        assertEquals(before, second.row(KEY));
        Decision<Recorded, ReplicaReply> decision = purge(first);
        assertTrue(first.row(KEY).siblings().getFirst().isDelete());
        assertEquals(1, first.row(KEY).siblings().size());
        assertEquals(
                List.of(
                        new ReplicaNotice.KeyDeleted(0, Key.of(KEY), ObjectDigest.contentOf(first.row(KEY))),
                        new ReplicaNotice.KeyExpired(Key.of(KEY))),
                TestLane.notices(decision.afterDurable()));
    }

    /// Purges a hash whose only field expires at [#END], and returns what remains.
    private StoredObject purgeHashOf(Part field, @Nullable Value value, boolean hasLifetime) {
        first = new TestLane(0xA);
        first.requestsFrom(first.self().node());
        Dot written = new Dot(second.self(), 1);
        Dot expired = new Dot(second.self(), 2);
        var lifetime = new FieldLifetime(Value.of("f"), END, TestLane.WALL, VersionVector.of(written));
        List<Sibling> events = List.of(
                new Sibling(written, 1, second.operation(), value, null, field),
                new Sibling(expired, 2, second.operation(), null, null, lifetime));
        StoredObject hash = StoredObject.of(VersionVector.of(expired), events.subList(0, hasLifetime ? 2 : 1));
        first.handle(first.merge(KEY, hash, written, expired));
        purge(first);
        assertEquals(hash, first.row(KEY), "the field has not expired yet");
        first.wallClock(END);
        purge(first);
        return first.row(KEY);
    }

    @Test
    void deletesAHashWhoseFieldsHaveExpiredBeforeItsPurge() {
        assertTrue(purgeHashOf(FIELD, Value.of("v"), true).siblings().getFirst().isDelete());
        purge(first);
        assertEquals(StoredObject.ABSENT, first.row(KEY));
    }

    /// Such a count cannot come back without its expiry time.
    @Test
    void purgesACountWithAnInheritedExpiryTimeAtOnce() {
        Part count = new CountedElement(FIELD, new Amount(1, 1, TestLane.WALL), END);
        assertEquals(StoredObject.ABSENT, purgeHashOf(count, null, false));
    }

    /// The delete comes from the purge, not from a client.
    @Test
    void doesNotHideAConcurrentWriteUnderLastWriter() {
        second.write(KEY, "new", null);
        first.wallClock(END + 5_000);
        purge(first);
        deliver(second, first);
        List<Sibling> shown = first.row(KEY).visible(ConflictRule.LAST_WRITER, END + 5_000);
        assertEquals(Value.of("new"), shown.getFirst().value());
    }

    /// A node whose clock is ahead may not create the delete, so it waits.
    @Test
    void keepsTheKeyWhileTheNodeMayNotCreateEvents() {
        StoredObject before = first.row(KEY);
        Decision<Recorded, ReplicaReply> decision = first.decide(
                Refusal.CLOCK_AHEAD,
                new ReplicaRequest.Purge(first.routing(), Key.of(KEY), ObjectDigest.contentOf(before)));
        first.become(decision);
        assertEquals(before, first.row(KEY));
        assertInstanceOf(
                ReplicaReply.Refused.class, TestLane.replies(decision.sendNow()).getFirst());
    }
}
