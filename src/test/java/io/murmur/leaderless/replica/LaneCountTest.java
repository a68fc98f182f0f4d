package io.murmur.leaderless.replica;

import static io.murmur.leaderless.replica.OneKey.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.counter.CounterView;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests how a lane handles increments, by checking its decisions.
class LaneCountTest {

    private static final long SOON = TestLane.WALL + 1_000;
    private static final long LATER = TestLane.WALL + 60_000;

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private static void add(TestLane at, long amount) {
        write(at, new CounterAdd(amount));
    }

    private static Refusal refusal(TestLane at, long amount) {
        return OneKey.refusal(at, new CounterAdd(amount));
    }

    private static void copy(TestLane from, TestLane to) {
        to.handle(to.merge("k", from.row("k")));
    }

    private static Long shownAt(TestLane at, long wallMillis) {
        Long shown = CounterView.visibleNumber(at.row("k"), ConflictRule.SIBLINGS, wallMillis);
        return shown == null ? Long.MIN_VALUE : shown;
    }

    private static Long shown(TestLane at) {
        return shownAt(at, TestLane.WALL);
    }

    @Test
    void keepsOneTotalPerReplica() {
        lane.write("k", "100", null);
        add(lane, 1);
        add(lane, -3);
        assertEquals(98, shown(lane));
        assertEquals(2, lane.row("k").siblings().size());
        copy(lane, peer);
        add(peer, 10);
        assertEquals(108, shown(peer));
        assertEquals(3, peer.row("k").siblings().size());
    }

    @Test
    void refusesIncrementsOfTextAndOverflows() {
        lane.write("k", "x", null);
        assertEquals(Refusal.NOT_A_NUMBER, refusal(lane, 1));
        lane.write("k", Long.toString(Long.MAX_VALUE - 1), null);
        assertEquals(Refusal.OUT_OF_RANGE, refusal(lane, 2));
        add(lane, 1);
        assertEquals(Refusal.OUT_OF_RANGE, refusal(lane, 1));
        assertEquals(Long.MAX_VALUE, shown(lane));
        lane.write("k", Long.toString(Long.MIN_VALUE), null);
        assertEquals(Refusal.OUT_OF_RANGE, refusal(lane, -1));
    }

    @Test
    void aCounterExpiresWithItsKeyAndRestartsAtZero() {
        write(lane, Mutation.of(Value.of("5"), SOON));
        add(lane, 2);
        assertEquals(SOON, lane.row("k").expiresAt());
        write(lane, new Mutation.Expire(LATER));
        assertEquals(7, shownAt(lane, LATER - 1));
        lane.wallClock(LATER);
        add(lane, 1);
        assertEquals(1, shownAt(lane, LATER));
        assertEquals(Expiry.NEVER, lane.row("k").expiresAt());
    }

    /// The value was written concurrently with the expiry, so it stays after the expiry has passed. An
    /// increment of it must not expire at once.
    @Test
    void countsIncrementsBesideAnExpiryThatHasPassed() {
        add(lane, 1);
        copy(lane, peer);
        write(lane, new Mutation.Expire(SOON));
        peer.write("k", "40", null);
        copy(peer, lane);
        lane.wallClock(SOON);
        assertEquals(40, shownAt(lane, SOON));
        add(lane, 2);
        assertEquals(42, shownAt(lane, SOON));
        peer.wallClock(SOON);
        copy(lane, peer);
        assertEquals(42, shownAt(peer, SOON));
    }

    /// A rate limiter. Each time window begins at zero, whatever expiry it gets.
    @Test
    void aLaterExpiryDoesNotReviveAnExpiredCounter() {
        lane.write("k", "100", null);
        add(peer, 50);
        copy(peer, lane);
        for (int window = 1; window < 4 * Addition.EXPIRED_LIVES_MAX; window++) {
            write(lane, new Mutation.Expire(TestLane.WALL + 1_000L * window));
            lane.wallClock(TestLane.WALL + 1_000L * window);
            add(lane, 1);
            write(lane, new Mutation.Expire(LATER));
            assertEquals(1, shownAt(lane, LATER - 1));
            // Each expired life that is kept has a sum and a deadline.
            assertTrue(
                    lane.row("k").siblings().size() <= 2 * Addition.EXPIRED_LIVES_MAX + 6,
                    () -> "it grows: " + lane.row("k"));
        }
    }

    /// The first replica does not know that the expiry was extended. Its earlier increments must still count,
    /// because the other replica knows of the extension.
    @Test
    void keepsIncrementsWhenAnExtensionArrivesLate() {
        write(lane, Mutation.of(Value.of("0"), SOON));
        add(lane, 5);
        copy(lane, peer);
        write(peer, new Mutation.Expire(LATER));
        lane.wallClock(SOON);
        add(lane, 1);
        copy(lane, peer);
        assertEquals(6, shownAt(peer, SOON));
        add(lane, 1);
        copy(peer, lane);
        add(lane, 1);
        copy(lane, peer);
        assertEquals(8, shownAt(peer, SOON));
        assertEquals(8, shownAt(lane, SOON));
    }

    /// Another replica still holds the value to which the expiry applied, and this one does not. The value must
    /// not come back.
    @Test
    void aValueExpiredElsewhereStaysExpired() {
        add(lane, 1);
        StoredObject theirs = peer.write("k", "40", null);
        copy(peer, lane);
        write(lane, new Mutation.Expire(SOON));
        TestLane third = new TestLane(0xC);
        third.handle(third.merge("k", lane.row("k")));
        third.wallClock(SOON);
        add(third, 5);
        third.handle(third.merge("k", theirs));
        assertEquals(5, shownAt(third, SOON));
    }

    private static Mutation field(long amount) {
        return new AddToElement(KeyType.HASH, Value.of("f"), amount);
    }

    private static Mutation set(String value) {
        return new PutElements(KeyType.HASH, List.of(new PutElements.Entry(Value.of("f"), Value.of(value))));
    }

    private static @Nullable String fieldIn(TestLane at) {
        Sibling shown = CollectionView.find(at.row("k"), new Element(KeyType.HASH, Value.of("f")), TestLane.WALL);
        return shown == null ? null : String.valueOf(shown.value());
    }

    private void exchange() {
        copy(lane, peer);
        copy(peer, lane);
        assertEquals(lane.row("k"), peer.row("k"));
    }

    @Test
    void addsConcurrentIncrementsToAFieldValue() {
        write(lane, set("100"));
        exchange();
        write(lane, field(1));
        write(lane, field(2));
        write(peer, field(40));
        exchange();
        assertEquals("143", fieldIn(lane));
        assertEquals(3, lane.row("k").siblings().size(), "one for each that adds, and the value");
    }

    /// The incrementing replica does not know yet that its earlier increments were superseded.
    @Test
    void doesNotCountSupersededFieldIncrementsAgain() {
        Mutation removal = new RemoveElements(KeyType.HASH, List.of(Value.of("f")));
        assertEquals("2", afterConcurrentIncrement(removal, Safeguards.ALL));
        assertEquals("12", afterConcurrentIncrement(set("10"), Safeguards.ALL));
        assertEquals("2", afterConcurrentIncrement(new Mutation.Delete(), Safeguards.ALL));
        assertEquals(
                "9", afterConcurrentIncrement(removal, Safeguards.without(Safeguard.SUBTRACT_SUPERSEDED_INCREMENTS)));
    }

    private static @Nullable String afterConcurrentIncrement(Mutation superseding, Safeguards safeguards) {
        TestLane one = new TestLane(0xA, safeguards);
        TestLane other = new TestLane(0xB, safeguards);
        write(one, field(7));
        copy(one, other);
        write(other, superseding);
        write(one, field(2));
        copy(one, other);
        copy(other, one);
        assertEquals(one.row("k"), other.row("k"));
        return fieldIn(one);
    }

    /// A key whose fields are added and removed repeatedly must not grow without limit.
    @Test
    void dropsSupersededTotalsOnceTheirActorKnows() {
        write(lane, field(7));
        exchange();
        write(peer, new RemoveElements(KeyType.HASH, List.of(Value.of("f"))));
        assertEquals(1, peer.row("k").superseded().ofElements().entries().size());
        exchange();
        write(lane, new AddToElement(KeyType.HASH, Value.of("g"), 1));
        exchange();
        assertTrue(peer.row("k").superseded().isEmpty());
        write(lane, field(1));
        exchange();
        assertEquals("1", fieldIn(peer));
    }

    @Test
    void refusesToIncrementAFieldThatIsNoNumber() {
        write(lane, set("x"));
        assertEquals(Refusal.NOT_A_NUMBER, OneKey.refusal(lane, field(1)));
        write(lane, set(Long.toString(Long.MAX_VALUE)));
        assertEquals(Refusal.OUT_OF_RANGE, OneKey.refusal(lane, field(1)));
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, 1));
    }

    @Test
    void showsTheValueThatReplacedIncrementsAtTheirReplica() {
        add(lane, 1);
        add(lane, 2);
        add(lane, 4);
        write(peer, new Mutation.Delete());
        copy(peer, lane);
        lane.write("k", "100", null);
        exchange();
        assertEquals(100, shown(lane));
    }

    @Test
    void countsOnlyTheRestOfASumThatWasReplacedAndThenContinued() {
        add(lane, 1);
        add(lane, 2);
        copy(lane, peer);
        peer.write("k", "100", null);
        add(lane, 4);
        exchange();
        assertEquals(104, shown(lane));
    }

    @Test
    void dropsTheSumOfAFieldThatWasRemovedAfterTheIncrement() {
        write(lane, field(1));
        write(lane, field(2));
        copy(lane, peer);
        write(peer, new RemoveElements(KeyType.HASH, List.of(Value.of("f"))));
        exchange();
        assertNull(fieldIn(lane));
    }

    /// A writer records no totals for its own sum of a field.
    @Test
    void showsTheFieldValueThatReplacedIncrementsAtTheirReplica() {
        write(lane, set("50"));
        write(lane, field(1));
        write(lane, field(2));
        write(lane, set("100"));
        write(peer, new AddToElement(KeyType.HASH, Value.of("g"), 1));
        exchange();
        assertEquals("100", fieldIn(lane));
    }

    /// A coordinator of 0.7 computes its reply from this report, and must leave out the superseded increments.
    @Test
    void reportsSupersededFieldIncrementsToTheSender() {
        write(lane, field(7));
        copy(lane, peer);
        write(peer, new RemoveElements(KeyType.HASH, List.of(Value.of("f"))));
        write(peer, new AddToElement(KeyType.HASH, Value.of("g"), 1));
        Totals removed = peer.row("k").superseded();
        assertEquals(1, removed.ofElements().entries().size());
        assertEquals(removed, OneKey.beyond(peer, write(lane, field(2))).superseded());
    }
}
