package io.murmur.consensus.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplicaComparisonTest {

    private static final int KEYS = 200;
    private static final int MANY_KEYS = 3_000;

    private final AskedReplicas replicas = new AskedReplicas();
    private final AskedReplicas.Replica first = replicas.all.getFirst();
    private final AskedReplicas.Replica last = replicas.all.getLast();

    ReplicaComparisonTest() {
        for (int i = 1; i <= KEYS; i++) {
            replicas.applyAll(i, "key" + i, "v");
        }
    }

    private ComparedReplicas compare(boolean reads) {
        return replicas.run(
                new ReplicaComparison(new GroupId(7), true, replicas.nodes, reads, new TreeSet<>(), replicas.numbers));
    }

    private Set<NodeId> outvoted() {
        var comparison =
                new ReplicaComparison(new GroupId(7), true, replicas.nodes, true, new TreeSet<>(), replicas.numbers);
        replicas.run(comparison);
        return comparison.outvoted().keySet();
    }

    private static List<String> keysOf(ComparedReplicas found) {
        return found.differing().stream()
                .map(DifferingKey::key)
                .map(Key::toString)
                .sorted()
                .toList();
    }

    private State stateOf(ComparedReplicas found, AskedReplicas.Replica replica) {
        return found.stateOf(replica.node);
    }

    @Test
    void comparesAllRows() {
        ComparedReplicas found = compare(true);
        assertEquals(List.of(), found.differing());
        assertEquals(KEYS, found.rows());
        assertTrue(found.isFinished());
    }

    @Test
    void reportsMissingExtraAndStaleRows() {
        last.rows.remove(Key.of("key3"));
        last.put(KEYS, "stranger", "v");
        last.put(4, "key4", "other");
        replicas.all.get(1).put(1, "key5", "v");
        ComparedReplicas found = compare(true);
        assertEquals(List.of("key3", "key4", "key5", "stranger"), keysOf(found), found::toString);
        assertEquals(KEYS + 1, found.rows());
    }

    /// A follower applies entries late. Rows that it has not applied yet are not a difference.
    @Test
    void waitsForReplicasThatAreBehind() {
        for (int i = 1; i <= 20; i++) {
            first.apply(KEYS + i, "key" + i, i % 2 == 0 ? null : "new");
        }
        int[] late = {0};
        replicas.meanwhile = () -> {
            for (int step = 0; step < 2 && late[0] < 20; step++) {
                int i = ++late[0];
                replicas.all.get(1).apply(KEYS + i, "key" + i, i % 2 == 0 ? null : "new");
                last.apply(KEYS + i, "key" + i, i % 2 == 0 ? null : "new");
            }
        };
        ComparedReplicas found = compare(true);
        assertEquals(List.of(), found.differing());
        replicas.all.forEach(replica -> assertEquals(State.COMPARED, stateOf(found, replica)));
    }

    /// Clients write and delete continuously, and each replica applies the entries at its own pace. One row is
    /// wrong.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void findsOneWrongRowAmongManyWrites(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        record Entry(String key, @Nullable String value) {}
        List<Entry> log = new ArrayList<>();
        replicas.meanwhile = () -> {
            for (int i = 0; i < 10; i++) {
                log.add(new Entry("key" + (10 + random.nextInt(KEYS)), random.nextBoolean() ? null : "v" + i));
            }
            for (AskedReplicas.Replica replica : replicas.all) {
                int steps = random.nextInt(25);
                for (int i = 0; i < steps && replica.applied < KEYS + log.size(); i++) {
                    Entry next = log.get((int) replica.applied - KEYS);
                    replica.apply(replica.applied + 1, next.key(), next.value());
                }
            }
        };
        assertEquals(List.of(), compare(true).differing());
        last.put(5, "key5", "wrong");
        assertEquals(List.of("key5"), keysOf(compare(true)));
        assertEquals(Set.of(last.node), outvoted());
    }

    private void fillManyRows() {
        for (int i = KEYS + 1; i <= MANY_KEYS; i++) {
            replicas.applyAll(i, "key" + i, "v");
        }
    }

    private ReplicaComparison compareRegularly() {
        var comparison =
                new ReplicaComparison(new GroupId(7), true, replicas.nodes, true, new TreeSet<>(), replicas.numbers);
        comparison.endSoonAfterVerdict();
        replicas.run(comparison);
        return comparison;
    }

    private Key firstKey() {
        return first.rows.readPage(new WantedRows(null, 1)).getFirst().key();
    }

    @Test
    void endsEarlyOnlyIfAReplicaIsOutvoted() {
        fillManyRows();
        assertEquals(MANY_KEYS, compareRegularly().report().rows());

        last.put(1, firstKey().toString(), "wrong");
        ReplicaComparison comparison = compareRegularly();
        assertTrue(comparison.report().rows() < MANY_KEYS / 2);
        assertEquals(Set.of(last.node), comparison.repairable(replicas.nodes).keySet());
    }

    @Test
    void repairsNobodyIfAnotherReplicaIsMarkedMeanwhile() {
        fillManyRows();
        last.put(1, firstKey().toString(), "wrong");
        replicas.meanwhile = () -> first.condition = replicas.asked > 20 ? Condition.FETCHING : Condition.WHOLE;
        ReplicaComparison comparison = compareRegularly();
        assertEquals(Set.of(last.node), comparison.outvoted().keySet());
        assertEquals(Set.of(), comparison.repairable(replicas.nodes).keySet());
    }

    @Test
    void repairsNobodyIfMostReplicasAreOutvoted() {
        first.put(4, "key4", "wrong");
        last.put(5, "key5", "wrong");
        ReplicaComparison comparison = compareRegularly();
        assertEquals(Set.of(first.node, last.node), comparison.outvoted().keySet());
        assertEquals(Set.of(), comparison.repairable(replicas.nodes).keySet());
    }

    @Test
    void outvotesALeaderThatLacksARow() {
        first.rows.remove(Key.of("key3"));
        assertEquals(Set.of(first.node), outvoted());
    }

    @Test
    void outvotesNobodyIfNoVersionHasAMajority() {
        first.put(4, "key4", "one");
        last.put(4, "key4", "other");
        assertEquals(Set.of(), outvoted());

        last.isSilent = true;
        assertEquals(Set.of(), outvoted());
    }

    @Test
    void stopsEarlyIfManyRowsDiffer() {
        last.rows.rows().clear();
        ComparedReplicas found = compare(true);
        assertTrue(found.differing().size() >= 32, found::toString);
        assertTrue(found.rows() < KEYS, found::toString);
    }

    @Test
    void comparesOtherReplicasIfOneIsSilentOrFetching() {
        first.put(1, "key1", "wrong");
        last.isSilent = true;
        assertEquals(State.SILENT, stateOf(compare(true), last));
        last.isSilent = false;
        last.condition = Condition.FETCHING;
        last.rows.rows().clear();
        ComparedReplicas found = compare(true);
        assertEquals(State.FETCHING, stateOf(found, last));
        assertEquals(List.of("key1"), keysOf(found));
    }

    /// Unreadable rows of the leader are reported, and the other replicas are still compared.
    @Test
    void reportsRowsThatCannotBeRead() {
        first.condition = Condition.UNREADABLE;
        ComparedReplicas found = compare(true);
        assertEquals(State.UNREADABLE, stateOf(found, first));
        assertEquals(State.COMPARED, stateOf(found, last));
        assertEquals(KEYS, found.rows());
    }

    @Test
    void reportsMissingLeader() {
        replicas.all.forEach(replica -> replica.leader = null);
        ComparedReplicas found = compare(true);
        assertEquals(State.WITHOUT_LEADER, stateOf(found, first));
        assertEquals(0, found.rows());
    }

    /// The leader that two replicas follow has stopped replying.
    @Test
    void doesNotRelyOnUnreachableLeader() {
        last.leader = new NodeId(1);
        TreeSet<NodeId> away = new TreeSet<>(List.of(first.node));
        ComparedReplicas found =
                replicas.run(new ReplicaComparison(new GroupId(7), true, replicas.nodes, true, away, replicas.numbers));
        assertEquals(State.SILENT, stateOf(found, first));
        assertEquals(State.WITHOUT_LEADER, stateOf(found, last));
    }

    @Test
    void readsNoRowsIfOnlyLogsAreCompared() {
        last.rows.remove(Key.of("key3"));
        ComparedReplicas found = compare(false);
        assertTrue(found.isFinished());
        assertEquals(0, found.rows());
        assertEquals(6, replicas.asked);
        first.applied++;
        assertEquals(State.BEHIND, stateOf(compare(false), last));
    }

    @Test
    void showsOneKey() {
        ShownKey shown = replicas.run(new KeyInquiry(
                new GroupId(7), true, Key.of("key3"), replicas.nodes, new TreeSet<>(), replicas.numbers));
        assertFalse(shown.isContradictory());
        assertEquals(first.node, shown.leader());
        assertEquals(3, shown.rowOf(last.node).index());
        last.rows.remove(Key.of("key3"));
        shown = replicas.run(new KeyInquiry(
                new GroupId(7), true, Key.of("key3"), replicas.nodes, new TreeSet<>(), replicas.numbers));
        assertTrue(shown.isContradictory());
        assertFalse(shown.rowOf(last.node).exists());
    }
}
