package io.murmur.leaderless.value.type.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.RandomHistory;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the increments in single objects are shown to readers. `ObjectMergeTest` covers histories.
class CounterViewTest {

    private static final ActorId A = new ActorId(new NodeId(1), 1);
    private static final ActorId B = new ActorId(new NodeId(2), 1);
    private static final long NOW = 1000;

    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);

    private static Sibling sibling(Dot dot, String value) {
        return new Sibling(
                dot, dot.counter(), new OperationId(dot.actor().node().bits(), dot.counter()), Value.of(value));
    }

    private static Sibling amount(Dot dot, long total, long since) {
        return new Sibling(
                dot, dot.counter(), new OperationId(8, dot.counter()), null, null, new Amount(total, since, 0));
    }

    private StoredObject set(StoredObject object, Dot dot, String value) {
        return merge.write(object, object.past(), sibling(dot, value));
    }

    private StoredObject add(StoredObject object, Sibling sum) {
        return merge.applyElementChange(object, earlier -> sum.includes(earlier.dot()), List.of(sum));
    }

    private static List<String> shown(StoredObject object) {
        return object.visible(ConflictRule.SIBLINGS, NOW).stream()
                .map(sibling -> String.valueOf(sibling.value()))
                .toList();
    }

    @Test
    void addsIncrementsToEachConcurrentValue() {
        StoredObject one = set(StoredObject.ABSENT, new Dot(A, 1), "10");
        StoredObject two = set(StoredObject.ABSENT, new Dot(B, 1), "-3");
        StoredObject added = add(merge.merge(one, two), amount(new Dot(A, 2), 5, 2));
        assertEquals(List.of("2", "15"), shown(added));
        assertEquals(
                2,
                CounterView.visibleNumber(added, ConflictRule.SIBLINGS, NOW),
                "a plain reader sees the last writer's");
        assertEquals(2, CounterView.visibleNumber(added, ConflictRule.LAST_WRITER, NOW));
    }

    @Test
    void showsTheSumOfIncrementsIfThereIsNoValue() {
        StoredObject added = add(StoredObject.ABSENT, amount(new Dot(A, 1), -4, 1));
        assertEquals(List.of("-4"), shown(added));
        StoredObject both = merge.merge(added, add(StoredObject.ABSENT, amount(new Dot(B, 1), 6, 1)));
        assertEquals(List.of("2"), shown(both));
        assertTrue(both.isAlive());
        assertEquals(0, CounterView.visibleNumber(StoredObject.ABSENT, ConflictRule.SIBLINGS, NOW));
    }

    /// INCR refuses such values, but concurrent writes can still put them beside increments.
    @Test
    void showsValuesThatAreNoNumbersUnchanged() {
        for (String value : List.of("x", "", "1.5", " 1", "+1", "01", "-0", "9223372036854775808", "1".repeat(50))) {
            StoredObject object = set(StoredObject.ABSENT, new Dot(A, 1), value);
            StoredObject added = merge.merge(object, add(StoredObject.ABSENT, amount(new Dot(B, 1), 6, 1)));
            assertEquals(List.of(value), shown(added));
            assertNull(CounterView.visibleNumber(added, ConflictRule.SIBLINGS, NOW));
        }
    }

    @Test
    void sumsWrapAroundOnOverflow() {
        StoredObject object = set(StoredObject.ABSENT, new Dot(A, 1), Long.toString(Long.MAX_VALUE));
        StoredObject added = add(object, amount(new Dot(A, 2), 1, 2));
        assertEquals(List.of(Long.toString(Long.MIN_VALUE)), shown(added));
        StoredObject back = merge.merge(added, add(StoredObject.ABSENT, amount(new Dot(B, 1), -1, 1)));
        assertEquals(List.of(Long.toString(Long.MAX_VALUE)), shown(back), "what comes back into range is right");
    }

    @Test
    void aWriteSupersedesOnlyTheIncrementsItKnew() {
        StoredObject three = add(StoredObject.ABSENT, amount(new Dot(A, 1), 3, 1));
        StoredObject written = set(three, new Dot(B, 1), "100");
        StoredObject seven = add(three, amount(new Dot(A, 2), 7, 1));
        assertEquals(List.of("100"), shown(written));
        assertEquals(List.of("104"), shown(merge.merge(written, seven)), "four of the seven came after");
        assertEquals(List.of("4"), shown(merge.merge(deleted(three), seven)));
        ObjectMerge withoutSafeguard = new ObjectMerge(Safeguards.without(Safeguard.SUBTRACT_SUPERSEDED_INCREMENTS));
        StoredObject wrong = withoutSafeguard.write(three, three.past(), sibling(new Dot(B, 1), "100"));
        assertEquals(List.of("107"), shown(withoutSafeguard.merge(wrong, seven)), "three count although superseded");
    }

    private StoredObject deleted(StoredObject object) {
        Dot dot = new Dot(B, 1);
        return merge.write(object, object.past(), new Sibling(dot, 9, new OperationId(9, 9), null));
    }

    /// The superseded amount of the earlier counter must not be subtracted from the new counter.
    @Test
    void restartedCounterSubtractsNothing() {
        StoredObject three = add(StoredObject.ABSENT, amount(new Dot(A, 1), 3, 1));
        StoredObject anew = add(deleted(three), amount(new Dot(A, 2), 5, 2));
        assertEquals(List.of("5"), shown(anew));
        assertEquals(List.of("5"), shown(merge.merge(anew, three)));
    }

    @Test
    void incrementsExpireWithTheirKeyEvenIfWrittenConcurrently() {
        StoredObject value = set(StoredObject.ABSENT, new Dot(A, 1), "1");
        Sibling expiry =
                new Sibling(new Dot(A, 2), 2, new OperationId(7, 9), null, new Expiry(NOW - 1, 0, value.context()));
        StoredObject ending = merge.applyElementChange(value, _ -> false, List.of(expiry));
        StoredObject added = add(value, amount(new Dot(B, 1), 5, 1));
        assertEquals(List.of(), shown(merge.merge(ending, added)));
    }

    @Test
    void causalPastsMergeInAnyOrder() {
        for (int seed = 0; seed < 300; seed++) {
            RandomHistory history = new RandomHistory(seed, 40);
            CausalPast a = history.anyReached().object().past();
            CausalPast b = history.anyReached().object().past();
            CausalPast c = history.anyReached().object().past();
            assertEquals(a.merge(b), b.merge(a));
            assertEquals(a.merge(b).merge(c), a.merge(b.merge(c)));
            assertEquals(a, a.merge(a));
            assertEquals(a, a.merge(CausalPast.EMPTY));
            assertEquals(a, CausalPast.EMPTY.merge(a));
        }
    }

    @Test
    void aWriteThatKnowsAllIncrementsSupersedesThemAll() {
        for (int seed = 0; seed < 300; seed++) {
            StoredObject object = new RandomHistory(seed, 40).anyReached().object();
            VersionVector context = object.context();
            StoredObject written = set(object, new Dot(new ActorId(new NodeId(77), 1), 1), "1");
            assertEquals(List.of("1"), shown(written), () -> "seed of " + context);
            assertEquals(List.of("1"), shown(merge.merge(written, object)));
        }
    }
}
