package io.murmur.leaderless.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.RandomHistory.Reached;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Merge is tested on states that random histories reach. Causality is compared with explicit sets of events.
@Execution(ExecutionMode.CONCURRENT)
class ObjectMergeTest {

    private static final int SEEDS = Tier.choose(200, 1500);
    private static final int STEPS = 30;
    private static final ActorId A = new ActorId(new NodeId(1), 1);
    private static final ActorId B = new ActorId(new NodeId(2), 1);

    private final ObjectMerge merge = new ObjectMerge(Safeguards.ALL);

    @Test
    void mergeIsCommutativeAssociativeAndIdempotent() {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, STEPS);
            for (int i = 0; i < 20; i++) {
                StoredObject a = history.anyReached().object();
                StoredObject b = history.anyReached().object();
                StoredObject c = history.anyReached().object();
                String at = "seed " + seed + ": " + a + ", " + b + ", " + c;
                assertEquals(merge.merge(a, b), merge.merge(b, a), at);
                assertEquals(merge.merge(merge.merge(a, b), c), merge.merge(a, merge.merge(b, c)), at);
                assertEquals(a, merge.merge(a, a), at);
                assertEquals(merge.merge(a, b), merge.merge(merge.merge(a, b), b), at);
                assertEquals(a, merge.merge(a, StoredObject.ABSENT), at);
                assertEquals(a, merge.merge(StoredObject.ABSENT, a), at);
            }
        }
    }

    @Test
    void keepsTheObjectOfAWriteThatSupersedesEverything() {
        StoredObject old = merge.write(
                StoredObject.ABSENT,
                StoredObject.ABSENT.past(),
                new Sibling(new Dot(A, 1), 1, new OperationId(1, 1), Value.of("old")));
        StoredObject written =
                merge.write(old, old.past(), new Sibling(new Dot(B, 1), 2, new OperationId(1, 2), Value.of("new")));

        assertSame(written, merge.merge(old, written));
    }

    @Test
    void aWriteSupersedesExactlyTheEventsInItsContext() {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, STEPS);
            for (Reached reached : history.reached()) {
                String at = "seed " + seed + ": " + reached;
                assertEquals(history.alive(reached.known()), dots(reached.object()), at);
                assertEquals(
                        RandomHistory.contextOf(reached.known()),
                        reached.object().context(),
                        at);
            }
        }
    }

    @Test
    void countsEachIncrementOnceUntilAWriteSupersedesIt() {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, STEPS);
            for (Reached reached : history.reached()) {
                String at = "seed " + seed + ": " + reached;
                assertEquals(history.sum(reached.known(), null), sumOfKey(reached.object()), at);
                for (String name : List.of("x", "y", "z")) {
                    Element element = new Element(KeyType.HASH, Value.of(name));
                    assertEquals(history.sum(reached.known(), name), sumOf(reached.object(), element), at);
                }
            }
        }
    }

    private static BigDecimal sumOfKey(StoredObject object) {
        return numberIn(new Amount(0, 1, 0).combineWith(null, object, Long.MIN_VALUE));
    }

    /// Returns what readers see of the increments of an element, without its value.
    private static BigDecimal sumOf(StoredObject object, Element element) {
        List<Sibling> counts = object.siblings().stream()
                .filter(sibling -> sibling.elementTotal() != null)
                .toList();
        Sibling visible = CollectionView.find(object.withSiblings(counts), element, Long.MIN_VALUE);
        return visible == null ? BigDecimal.ZERO : numberIn(visible.value());
    }

    private static BigDecimal numberIn(@Nullable Value value) {
        return Objects.requireNonNull(Decimals.parse(value)).stripTrailingZeros();
    }

    @Test
    void allOrdersOfDeliveryGiveTheSameState() {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, STEPS);
            List<Reached> forwards = history.reached();
            StoredObject first = StoredObject.ABSENT;
            StoredObject second = StoredObject.ABSENT;
            TreeSet<Dot> known = new TreeSet<>();
            for (int i = 0; i < forwards.size(); i++) {
                first = merge.merge(first, forwards.get(i).object());
                second = merge.merge(
                        second, forwards.get(forwards.size() - 1 - i).object());
                second = merge.merge(second, history.anyReached().object());
                known.addAll(forwards.get(i).known());
            }
            assertEquals(first, second, "seed " + seed);
            assertEquals(history.alive(known), dots(first), "seed " + seed);
        }
    }

    @Test
    void mergeKeepsBothContextsAndAddsNoSibling() {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, STEPS);
            StoredObject a = history.anyReached().object();
            StoredObject b = history.anyReached().object();
            StoredObject both = merge.merge(a, b);
            assertTrue(both.context().dominates(a.context()), "seed " + seed);
            assertTrue(both.context().dominates(b.context()), "seed " + seed);
            for (Sibling sibling : both.siblings()) {
                assertTrue(a.holds(sibling.dot()) || b.holds(sibling.dot()), "seed " + seed);
            }
        }
    }

    private static List<Dot> dots(StoredObject object) {
        return object.siblings().stream().map(Sibling::dot).toList();
    }

    private StoredObject write(StoredObject current, VersionVector known, Dot dot, String value) {
        return merge.write(
                current,
                CausalPast.of(known),
                new Sibling(dot, dot.counter(), new OperationId(9, dot.counter()), Value.of(value)));
    }

    @Test
    void aDeleteSupersedesOnlyTheEventsInItsContext() {
        StoredObject v = write(StoredObject.ABSENT, VersionVector.EMPTY, new Dot(A, 1), "v");
        StoredObject w = write(StoredObject.ABSENT, VersionVector.EMPTY, new Dot(B, 1), "w");
        StoredObject deleted = merge.write(v, v.past(), new Sibling(new Dot(A, 2), 9, new OperationId(9, 3), null));
        assertEquals(List.of(new Dot(A, 2), new Dot(B, 1)), dots(merge.merge(deleted, w)));
        assertEquals(List.of(new Dot(A, 2)), dots(merge.merge(deleted, v)));
    }

    /// Two writers take turns, 10,000 writes each, and each knows only its own last write. They write through
    /// one replica, or through one each with merges now and then. In riak_kv #746 the number of siblings
    /// exploded in this case.
    @Test
    void twoWritersWithStaleContextsMakeAtMostTwoSiblings() {
        for (int period : new int[] {1, 2, 7, 100}) {
            interleave(new ActorId[] {A, A}, period);
            interleave(new ActorId[] {A, B}, period);
        }
    }

    private void interleave(ActorId[] coordinators, int period) {
        List<StoredObject> replicas = new ArrayList<>(List.of(StoredObject.ABSENT, StoredObject.ABSENT));
        List<VersionVector> contexts = new ArrayList<>(List.of(VersionVector.EMPTY, VersionVector.EMPTY));
        int most = 0;
        for (int i = 0; i < 20_000; i++) {
            int writer = i % 2;
            int replica = coordinators[0].equals(coordinators[1]) ? 0 : writer;
            StoredObject before = replicas.get(replica);
            Dot dot = new Dot(coordinators[writer], before.context().counterOf(coordinators[writer]) + 1);
            StoredObject after = write(before, contexts.get(writer), dot, "v" + i);
            replicas.set(replica, after);
            // The context a writer is given with its acknowledgement covers its own write, not the other's.
            contexts.set(writer, contexts.get(writer).with(dot));
            if (i % period == 0) {
                StoredObject both = merge.merge(replicas.get(0), replicas.get(1));
                replicas.set(0, both);
                replicas.set(1, both);
            }
            most = Math.max(
                    most,
                    merge.merge(replicas.get(0), replicas.get(1)).siblings().size());
        }
        assertTrue(most <= 2, most + " siblings with a merge after every " + period + " writes");
    }
}
