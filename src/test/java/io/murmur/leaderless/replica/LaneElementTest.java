package io.murmur.leaderless.replica;

import static io.murmur.leaderless.replica.OneKey.beyond;
import static io.murmur.leaderless.replica.OneKey.createEvent;
import static io.murmur.leaderless.replica.OneKey.refusal;
import static io.murmur.leaderless.replica.OneKey.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.DropExpired;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests how a lane handles elements of collections, by checking its decisions.
class LaneElementTest {

    private static final long SOON = TestLane.WALL + 1_000;
    private static final long LATER = TestLane.WALL + 60_000;

    private final TestLane lane = new TestLane(0xA);
    private final TestLane peer = new TestLane(0xB);

    private static Mutation add(String... members) {
        return new PutElements(
                KeyType.SET,
                Stream.of(members)
                        .map(member -> new PutElements.Entry(Value.of(member), null))
                        .toList());
    }

    private static Mutation remove(String... members) {
        return new RemoveElements(KeyType.SET, Stream.of(members).map(Value::of).toList());
    }

    private static Mutation put(String field, String value) {
        return new PutElements(KeyType.HASH, List.of(new PutElements.Entry(Value.of(field), Value.of(value))));
    }

    private static List<String> members(TestLane at, long wallMillis) {
        return CollectionView.of(at.row("k"), KeyType.SET, wallMillis).keySet().stream()
                .map(Value::toString)
                .toList();
    }

    private static List<String> members(TestLane at) {
        return members(at, TestLane.WALL);
    }

    @Test
    void eachElementIsAnEventThatReplacesItsEarlierOne() {
        var first = write(lane, add("x", "y"));
        assertEquals(2, first.applied().size());
        assertEquals(2, first.result().number());
        var second = write(lane, add("y", "z"));
        assertEquals(1, second.result().number());
        assertEquals(List.of("x", "y", "z"), members(lane));
        assertEquals(3, lane.row("k").siblings().size());
        assertTrue(second.applied().contains(first.applied().get(1)), "what it took the place of is accounted for");
    }

    @Test
    void aRemovalLeavesOneEventUntilTheNextChange() {
        write(lane, add("x", "y", "z"));
        var removed = write(lane, remove("x", "q"));
        assertEquals(1, removed.result().number());
        assertEquals(List.of("y", "z"), members(lane));
        write(lane, remove("y"));
        assertEquals(
                1, lane.row("k").siblings().stream().filter(Sibling::isRemoval).count());
        write(lane, add("x"));
        assertEquals(
                0, lane.row("k").siblings().stream().filter(Sibling::isRemoval).count());
        assertEquals(List.of("x", "z"), members(lane));
    }

    @Test
    void aKeyWithoutElementsIsDeleted() {
        write(lane, add("x"));
        write(lane, remove("x"));
        assertFalse(lane.row("k").isAlive());
        assertTrue(PurgeRule.isDeleted(lane.row("k")));
    }

    @Test
    void anElementSupersedesAnEarlierDelete() {
        lane.write("k", "v", null);
        lane.handle(lane.delete("k", null));
        write(lane, add("x"));
        assertEquals(1, lane.row("k").siblings().size());
    }

    @Test
    void refusesTheWrongTypeAndTooManyElements() {
        write(lane, put("f", "v"));
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, add("x")));
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, remove("x")));
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, new CounterAdd(1)));
        lane.write("k", "v", null);
        assertEquals(Refusal.WRONG_TYPE, refusal(lane, put("f", "v")));
        lane.handle(lane.delete("k", null));
        write(lane, add("1", "2", "3", "4", "5", "6"));
        assertEquals(Refusal.TOO_MANY_ELEMENTS, refusal(lane, add("7")));
        assertEquals(Refusal.TOO_MANY_ELEMENTS, refusal(lane, add("1", "7")));
        write(lane, add("1", "2"));
        write(lane, remove("1"));
        write(lane, add("7"));
        assertEquals(6, members(lane).size());
    }

    @Test
    void expiredElementsDoNotCountTowardsTheLimit() {
        write(lane, add("1", "2", "3", "4", "5", "6"));
        write(lane, new Mutation.Expire(SOON));
        lane.wallClock(SOON);
        write(lane, add("7"));
        assertEquals(List.of("7"), members(lane, SOON));
    }

    @Test
    void elementsDoNotCountAsSiblings() {
        for (int i = 0; i < 5; i++) {
            write(lane, add("m" + i));
        }
        assertEquals(0, TestLane.notices(createEvent(lane, add("m5")).sendNow()).size());
    }

    @Test
    void aNewElementExpiresWithItsKey() {
        write(lane, add("x"));
        write(lane, new Mutation.Expire(SOON));
        write(lane, add("y"));
        assertEquals(List.of("x", "y"), members(lane, SOON - 1));
        assertEquals(List.of(), members(lane, SOON));
        write(lane, new Mutation.Expire(Lifetime.ENDLESS));
        assertEquals(List.of("x", "y"), members(lane, LATER));
    }

    @Test
    void onlyACleanupSupersedesExpiredElements() {
        write(lane, add("old"));
        write(lane, new Mutation.Expire(SOON));
        lane.wallClock(SOON);
        write(lane, add("new"));
        assertEquals(List.of("new"), members(lane, SOON));
        assertEquals(
                List.of("new", "old"), members(lane, TestLane.WALL), "another replica may know that it does not end");
        OneKey.execute(lane, new DropExpired(SOON));
        assertEquals(List.of("new"), members(lane, TestLane.WALL));
    }

    @Test
    void supersedesExpiredElementsAtOnceWithoutTheSafeguard() {
        TestLane withoutSafeguard = new TestLane(0xC, Safeguards.without(Safeguard.KEEP_EXPIRED_VALUES));
        write(withoutSafeguard, add("old"));
        write(withoutSafeguard, new Mutation.Expire(SOON));
        withoutSafeguard.wallClock(SOON);
        write(withoutSafeguard, add("new"));
        assertEquals(List.of("new"), members(withoutSafeguard, TestLane.WALL));
    }

    @Test
    void removesTheLastElementAndTheExpiryOnTheGeneralRoute() {
        write(lane, add("old"));
        write(lane, new Mutation.Expire(SOON));
        OneKey.assertNeedsQuorum(lane, remove("old"));
        OneKey.execute(lane, remove("old"));
        assertEquals(List.of(), lane.row("k").expiries());
        write(lane, add("new"));
        assertEquals(List.of("new"), members(lane, LATER));
    }

    @Test
    void theExpiryStaysWhileAnElementIsLeft() {
        write(lane, add("x", "y"));
        write(lane, new Mutation.Expire(SOON));
        write(lane, remove("x"));
        assertEquals(List.of("y"), members(lane));
        assertEquals(List.of(), members(lane, LATER));
    }

    @Test
    void reportsItsObjectOnlyIfItKnowsMoreThanTheSender() {
        write(peer, add("x", "y"));
        assertReports(peer, lane, add("z"));
        assertReports(peer, lane, add("x"));
        assertEquals(StoredObject.ABSENT, beyond(lane, write(peer, add("y"))), "it knows no more than that");
    }

    private static void assertReports(TestLane replica, TestLane writer, Mutation change) {
        StoredObject held = replica.row("k");
        assertEquals(held, beyond(replica, write(writer, change)));
    }

    @Test
    void reportsAllEventsForARemovalOrAnUnknownExpiry() {
        write(peer, add("x", "y"));
        assertReports(peer, lane, remove("q"));
        TestLane third = new TestLane(0xC);
        write(third, add("x"));
        write(third, new Mutation.Expire(SOON));
        assertReports(third, new TestLane(0xD), add("w"));
    }

    @Test
    void reportsThatTheKeyHasAnotherType() {
        peer.write("k", "v", null);
        assertReports(peer, lane, add("x"));
    }

    /// The value is hidden by a later delete. If it stayed, it could show again beside elements written by a
    /// clock that is behind.
    @Test
    void supersedesAValueHiddenByADeleteUnderLastWriter() {
        lane.write("last:k", "v", null);
        peer.wallClock(TestLane.WALL + 5);
        peer.handle(peer.delete("last:k", null));
        lane.handle(lane.merge("last:k", peer.row("last:k")));
        assertEquals(2, lane.row("last:k").siblings().size());
        lane.handle(new ReplicaRequest.CreateEvent(
                lane.routing(), Key.of("last:k"), add("x"), null, lane.operation(), Attempt.FIRST));
        assertEquals(1, lane.row("last:k").siblings().size());
    }

    /// The value and the first element were written concurrently, so both are kept.
    @Test
    void anElementIgnoresTheExpiryOfAValueOfAnotherType() {
        peer.handle(new ReplicaRequest.CreateEvent(
                peer.routing(),
                Key.of("k"),
                new Mutation.Set(Value.of("v"), SOON),
                null,
                peer.operation(),
                Attempt.FIRST));
        lane.wallClock(TestLane.WALL + 5);
        write(lane, add("x"));
        lane.handle(lane.merge("k", peer.row("k")));
        write(lane, add("y"));
        assertEquals(List.of("x", "y"), members(lane, LATER));
    }

    /// The new event of the general route is not refused, because the element is newer than the concurrent value.
    @Test
    void theOnlyElementIgnoresTheExpiryOfAValueOfAnotherType() {
        write(peer, new Mutation.Set(Value.of("v"), SOON));
        lane.wallClock(TestLane.WALL + 5);
        write(lane, add("x"));
        lane.handle(lane.merge("k", peer.row("k")));
        OneKey.execute(lane, add("x"));
        assertEquals(List.of("x"), members(lane, LATER));
    }

    /// The value was written by a clock far ahead, whose time is not adopted. The element must still be newer,
    /// or the key would remain a string.
    @Test
    void anElementIsNewerThanKnownValuesOfOtherTypes() {
        TestLane third = new TestLane(0xC);
        peer.wallClock(LATER);
        peer.write("k", "v", null);
        third.wallClock(2 * LATER);
        write(third, add("z"));
        lane.handle(lane.merge("k", peer.row("k")), lane.merge("k", third.row("k")));
        write(lane, add("z"));
        assertEquals(KeyType.SET, lane.row("k").typeAt(ConflictRule.SIBLINGS, TestLane.WALL));
    }

    @Test
    void anExpiredElementOfTheSameNameDoesNotCountAndIsReplaced() {
        write(lane, add("x"));
        write(lane, new Mutation.Expire(SOON));
        lane.wallClock(LATER);
        assertEquals(1, write(lane, add("x")).result().number());
        assertEquals(1, elementsNamed(lane, "x"));
        assertEquals(List.of("x"), members(lane, LATER));
    }

    private static long elementsNamed(TestLane at, String name) {
        return at.row("k").siblings().stream()
                .filter(sibling -> Value.of(name).equals(sibling.elementName()))
                .count();
    }

    /// Executes `change` at this lane, and returns the message that replicates it to the peer.
    private ReplicaRequest.MergeChange sent(Mutation change) {
        var before = lane.row("k").context();
        var created = write(lane, change);
        return Changes.toDelta(
                lane.merge("k", created.object(), created.applied().toArray(new Dot[0])), before);
    }

    @Test
    void appliesAChangeIfItHasTheRestOfTheObject() {
        write(lane, add("x", "y"));
        peer.handle(lane.merge("k", lane.row("k")));
        write(peer, add("z"));
        peer.handle(sent(add("y", "v")));
        peer.handle(sent(remove("x")));
        assertEquals(List.of("v", "y", "z"), members(peer));
        peer.handle(lane.merge("k", lane.row("k")));
        lane.handle(peer.merge("k", peer.row("k")));
        assertEquals(lane.row("k"), peer.row("k"));
    }

    @Test
    void refusesAChangeIfItLacksTheRestOfTheObject() {
        write(lane, add("x"));
        ReplicaRequest.MergeChange change = sent(add("y"));
        var decision = peer.handle(change);
        assertEquals(
                List.of(new ReplicaReply.Refused(change.routing().correlation(), Refusal.BEHIND)),
                TestLane.replies(decision.sendNow()));
        assertEquals(List.of(), decision.events());
        TestLane unsafe = new TestLane(0xC, Safeguards.without(Safeguard.DELTA_NEEDS_BASE));
        unsafe.handle(change);
        unsafe.handle(lane.merge("k", lane.row("k")));
        assertEquals(List.of("y"), members(unsafe), "x counts as removed for ever");
    }

    @Test
    void aDeleteSupersedesAllElements() {
        write(lane, add("x", "y"));
        lane.handle(lane.delete("k", null));
        assertEquals(List.of(), members(lane));
        assertEquals(1, lane.row("k").siblings().size());
    }

    @Test
    void aBatchMakesNoEncodedCopyForEachRequest() {
        write(lane, put("large", "x".repeat(1 << 20)));
        ReplicaRequest.Change[] requests = IntStream.range(0, 50)
                .mapToObj(i -> new ReplicaRequest.CreateEvent(
                        lane.routing(), Key.of("k"), put("small", "v" + i), null, lane.operation(), Attempt.FIRST))
                .toArray(ReplicaRequest.Change[]::new);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        lane.handle(requests);
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 10 << 20);

        lane.restart(false);
        assertEquals(
                MerkleTree.itemOf(Key.of("k").hash(), ObjectDigest.contentOf(lane.row("k"))),
                lane.replica().tree().root());
    }
}
