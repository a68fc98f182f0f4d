package io.murmur.consensus.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Compares survivors that have no leader and have stopped at different entries of one log.
final class SurvivorComparisonTest {

    private static final int ENTRIES = 300;

    private final AskedReplicas replicas = new AskedReplicas();

    private static ComparedSurvivors compare(AskedReplicas replicas, int survivors) {
        replicas.all.forEach(replica -> replica.leader = null);
        return replicas.run(new SurvivorComparison(
                new GroupId(7), replicas.nodes.subList(0, survivors), new TreeSet<>(), replicas.numbers));
    }

    /// Applies a random log up to a random entry on each replica. The first entry writes the key `old`.
    private static AskedReplicas stoppedAtRandom(Random random) {
        AskedReplicas replicas = new AskedReplicas();
        long logSeed = random.nextLong();
        for (AskedReplicas.Replica replica : replicas.all) {
            Random log = new Random(logSeed);
            int applied = random.nextBoolean() ? ENTRIES : 1 + random.nextInt(ENTRIES);
            replica.apply(1, "old", "right");
            for (int index = 2; index <= applied; index++) {
                replica.apply(index, "key" + log.nextInt(150), log.nextInt(4) == 0 ? null : "value" + index);
            }
            replica.unapplied = random.nextBoolean() ? 0 : ENTRIES - applied;
        }
        return replicas;
    }

    /// Gives one replica a wrong row, and returns whether the decision discards log entries that no other replica
    /// has.
    private static boolean losesEntries(long seed, Safeguards safeguards) {
        Random random = new Random(seed);
        AskedReplicas replicas = stoppedAtRandom(random);
        assertTrue(compare(replicas, 3).rows().areAllEqual(), "seed " + seed);
        AskedReplicas.Replica wrong = replicas.all.get(random.nextInt(3));
        wrong.put(1, "old", "wrong");
        ComparedSurvivors result = compare(replicas, 3);
        assertEquals(List.of(wrong.node), result.outvoted(), "seed " + seed);
        boolean isNewest = replicas.all.stream()
                .allMatch(other ->
                        other.equals(wrong) || other.applied + other.unapplied < wrong.applied + wrong.unapplied);
        assertTrue(isNewest || result.isDecided(safeguards), "seed " + seed);
        return isNewest && result.isDecided(safeguards);
    }

    @Test
    void outvotesOnlyTheWrongReplicaAndKeepsEveryEntry() {
        Seeds.of(30, 1_000).stream().forEach(seed -> assertFalse(losesEntries(seed, Safeguards.ALL), "seed " + seed));
    }

    @Test
    void losesEntriesIfTheNewestLogCanBeOutvoted() {
        Safeguards without = Safeguards.without(Safeguard.OUTVOTE_NEEDS_NEWEST_LOG);
        assertTrue(LongStream.range(0, 100).anyMatch(seed -> losesEntries(seed, without)));
    }

    @Test
    void twoSurvivorsCannotOutvoteEachOther() {
        replicas.applyAll(1, "key", "right");
        replicas.all.getFirst().put(1, "key", "wrong");
        ComparedSurvivors result = compare(replicas, 2);
        assertEquals(Key.of("key"), result.rows().differing().getFirst().key());
        assertEquals(List.of(new NodeId(2)), result.rivalsOf(new NodeId(1)));
        assertEquals(List.of(), result.outvoted());
        assertFalse(result.isDecided(Safeguards.ALL));
    }

    @Test
    void aReplicaThatStoppedBeforeTheWriteHasNoVote() {
        replicas.applyAll(1, "other", "value");
        replicas.all.get(0).apply(2, "key", "right");
        // The second replica has lost the row, and the third has never had it.
        replicas.all.get(1).applied = 2;
        ComparedSurvivors result = compare(replicas, 3);
        assertEquals(List.of(new NodeId(2)), result.rivalsOf(new NodeId(1)));
        assertEquals(List.of(), result.outvoted());
    }

    @Test
    void leavesOutABlankReplicaAndReportsASilentOne() {
        replicas.all.get(0).apply(1, "key", "value");
        replicas.all.get(1).isSilent = true;
        ComparedReplicas rows = compare(replicas, 3).rows();
        assertEquals(List.of(new NodeId(2)), rows.silentReplicas());
        assertFalse(rows.replicas().containsKey(new NodeId(3)));
    }

    @Test
    void aDiscardIsConfirmedOnlyByTheNextGeneration() {
        // The replicas reply with generation 1.
        assertFalse(replicas.run(new ReplicaDiscard(new TreeMap<>(Map.of(new NodeId(1), 7L)), replicas.numbers)));
        assertTrue(replicas.run(new ReplicaDiscard(new TreeMap<>(Map.of(new NodeId(1), 0L)), replicas.numbers)));
    }
}
